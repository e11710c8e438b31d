//! A finding as the configuration with the fewest options shows it: a defect that needs no option
//! is worse, and whoever mends it wants to know which options it needs.

use std::time::Duration;

use super::findings::Sighting;
use super::found::Found;
use super::hearing::findings;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::correctness::{Finding, options, program};
use crate::defects::oracle::prover::Prover;
use crate::defects::oracle::testimony::{CrashOn, Testimony};
use msf_solvers::solver::process::Interrupt;
use msf_support::order::Order;

/// The finding, if possible of a configuration of the same program with fewer options, and the CPU
/// seconds that asking took. `provers` are asked in the order of the number of their options, until
/// more than `allowance` is spent. One that was not asked before must show the same twice: a
/// finding that can be repeated is worth more than one with fewer options.
pub(crate) fn plainest(
    found: &Found,
    provers: &[&dyn Prover],
    (limit, allowance): (Duration, Duration),
    interrupt: &Interrupt,
) -> Result<(Found, f64), OracleError> {
    let mut seconds = 0.0;
    let Some(guilty) = found.finding.solvers.first().filter(|_| found.finding.kind.is_wrong())
    else {
        return Ok((found.clone(), seconds));
    };
    let is_plainer = |prover: &&&dyn Prover| {
        program(prover.name()) == program(guilty) && options(prover.name()) < options(guilty)
    };
    let mut plainer: Vec<&&dyn Prover> = provers.iter().filter(is_plainer).collect();
    plainer.order_by_key(|prover| options(prover.name()));
    for prover in plainer {
        let mut shown = None;
        for _ in 0..2 {
            if seconds > allowance.as_secs_f64() {
                return Ok((found.clone(), seconds));
            }
            let testimony = Testimony::of(*prover, &found.case.script, limit, interrupt)?;
            seconds += testimony.seconds();
            shown = shown_by(found, guilty, &testimony);
            if shown.is_none() {
                break;
            }
        }
        if let Some(shown) = shown {
            return Ok((shown, seconds));
        }
    }
    Ok((found.clone(), seconds))
}

/// The same finding of the solver of `testimony` in place of the guilty one, if that shows it.
fn shown_by(found: &Found, guilty: &str, testimony: &Testimony) -> Option<Found> {
    let solver = testimony.solver.clone();
    let is_other = |each: &&Testimony| each.solver != guilty && each.solver != solver;
    let testimonies: Vec<Testimony> =
        found.testimonies.iter().filter(is_other).cloned().chain([testimony.clone()]).collect();
    let is_once =
        |testimony: &Testimony| testimony.crash().is_some_and(|(_, on)| on == CrashOn::Once);
    let of_solver = |finding: &Finding| finding.solvers.contains(&solver);
    let finding = findings(&found.case, &testimonies).into_iter().find(of_solver)?;
    let shown = Found { case: found.case.clone(), testimonies, finding };
    (Sighting::of(&shown) == Sighting::of(found) && !is_once(testimony)).then_some(shown)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::defects::hunt::source::Case;
    use crate::defects::oracle::correctness::FindingKind;
    use crate::defects::oracle::scripted::Scripted;
    use msf_smt::smtlib::script::Script;
    use msf_solvers::solver::answer::Answer;

    fn crashing(name: &'static str) -> Scripted {
        Scripted::new(name, |_| Answer::Crash("ASSERTION VIOLATION".into()))
    }

    #[test]
    fn a_crash_is_reported_of_the_configuration_with_the_fewest_options() {
        let script = Script::read("(assert false)(check-sat)");
        let case = Case::open("seed".into(), 1, script);
        let three = crashing("z3@1 a=1 b=2 c=3");
        let (limit, interrupt) = (Duration::from_secs(1), Interrupt::new());
        let testimonies =
            vec![Testimony::of(&three, &case.script, limit, &interrupt).expect("an answer")];
        let finding = findings(&case, &testimonies).remove(0);
        let found = Found { case, testimonies, finding };
        let ask = |found: &Found, provers: &[&dyn Prover], allowance| {
            plainest(found, provers, (limit, allowance), &interrupt).expect("a finding")
        };
        let [none, one, other] = ["z3@1", "z3@1 b=2", "cvc5@1"].map(crashing);
        let with = |none: &Scripted| {
            let (found, seconds) = ask(&found, &[&three, &one, none, &other], limit * 9);
            (found.finding.solvers.join(","), found.testimonies.len(), seconds > 0.0)
        };
        assert_eq!(with(&none), ("z3@1".into(), 1, true));
        assert_eq!(with(&Scripted::new("z3@1", |_| Answer::Unsat)), ("z3@1 b=2".into(), 1, true));

        let (spent, _) = ask(&found, &[&none], Duration::ZERO);
        assert_eq!(spent.finding, found.finding, "it would have to be asked twice");

        let mut of_two = found.clone();
        of_two.finding.kind = FindingKind::Disagreement;
        let (same, seconds) = ask(&of_two, &[&three], limit);
        assert_eq!((same.finding, seconds), (of_two.finding, 0.0), "nobody is accused of it");
    }
}
