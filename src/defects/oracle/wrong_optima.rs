//! Checks one solver's optima, whatever other solvers claim.
//!
//! Two plain queries test the claim that 7 is the maximum of `x`:
//!
//! ```text
//! (assert (> x 7))   a model that holds refutes the claim, and so does the solver's own `sat`
//! (assert (>= x 7))  the solver contradicts itself if it says `unsat`
//! ```
//!
//! The solver's model must also have `x` = 7.

use std::cmp::Ordering;
use std::time::Duration;

use num_bigint::BigInt;
use num_rational::BigRational;
use num_traits::Signed;

use super::OracleError;
use super::caveats::has_open_answer;
use super::commands::with_only;
use super::correctness::{Finding, FindingKind};
use super::model::{has_option_of_meaning, lists_optima};
use super::optima::{Optimum, Priority};
use super::prover::Prover;
use super::queries::{plain_query, to_query};
use super::testimony::Testimony;
use super::verification::are_independent;
use super::worth::{ModelVerdict, verdict};
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::expression::children;
use msf_smt::smtlib::parser::{ParseOptions, parse};
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::symbol::Symbol;
use msf_solvers::solver::process::Interrupt;

/// An infinite optimum must reach 10 to this power, and a strict bound comes as near as its inverse.
const FAR_DIGITS: u32 = 30;

/// An objective as a number to be made large or small.
struct Objective {
    term: String,
    /// The side on which the better values lie.
    better: Ordering,
}

/// The objectives among these commands, in the order in which Z3 prints their optima. The soft
/// assertions with one `:id` are one objective: the weight of those that fail. The list ends before
/// one with a negative weight, which Z3 turns round without always saying so.
fn list_objectives(commands: &[Command]) -> Option<Vec<Objective>> {
    let mut all: Vec<(Option<&str>, Objective)> = Vec::new();
    let mut negative = Vec::new();
    for command in commands {
        let Command::Other(text) = command else { return None };
        let [name, term, ref attributes @ ..] = children(text.as_str())?[..] else { return None };
        if command.is_objective() {
            let better = if name == "maximize" { Ordering::Greater } else { Ordering::Less };
            all.push((None, Objective { term: term.to_owned(), better }));
            continue;
        }

        let find = |keys: &[&str]| {
            attributes.array_windows().find(|[key, _]| keys.contains(key)).map(|&[_, it]| it)
        };
        let group = Some(find(&[":id"]).unwrap_or_default().trim_matches('|'));
        let weight = find(&[":weight", ":dweight"]).unwrap_or("1");
        if !weight.starts_with(|it: char| it.is_ascii_digit()) {
            negative.push(group);
        }

        let cost =
            format!("(ite {term} 0.0 {weight}{})", if weight.contains('.') { "" } else { ".0" });
        match all.iter_mut().find(|(id, _)| *id == group) {
            Some((_, sum)) => sum.term.insert_str(sum.term.len() - 1, &format!(" {cost}")),
            None => all.push((
                group,
                Objective { term: format!("(+ 0.0 {cost})"), better: Ordering::Less },
            )),
        }
    }

    let known = all.into_iter().take_while(|(group, _)| !negative.contains(group));
    Some(known.map(|(_, objective)| objective).collect())
}

/// That an objective is equal to a number, or on this side of it.
struct Bound {
    side: Ordering,
    is_strict: bool,
    number: BigRational,
}

impl Bound {
    fn equalling(number: BigRational) -> Self {
        Bound { side: Ordering::Equal, is_strict: false, number }
    }

    /// The values that beat an optimum; `None` if it is infinite.
    fn beating(claimed: &Optimum, side: Ordering) -> Option<Self> {
        let (number, offset) = claimed.split().ok()?;
        Some(Bound { side, is_strict: offset != side.reverse(), number })
    }

    /// Values of which a model must have one, if the optimum is right.
    fn reaching(claimed: &Optimum, side: Ordering) -> Option<Self> {
        let far = BigRational::from(BigInt::from(10).pow(FAR_DIGITS) * side as i8);
        let number = match claimed.split() {
            Ok((number, offset)) if offset == side.reverse() => number - far.recip(),
            Ok((number, _)) => number,
            Err(infinity) => (infinity == side).then_some(far)?,
        };
        Some(Bound { side, is_strict: false, number })
    }

    fn print(&self, term: &str) -> String {
        let relation = match (self.side, self.is_strict) {
            (Ordering::Greater, true) => ">",
            (Ordering::Greater, false) => ">=",
            (Ordering::Less, true) => "<",
            (Ordering::Less, false) => "<=",
            (Ordering::Equal, _) => "=",
        };

        let size = if self.number.is_integer() {
            self.number.numer().abs().to_string()
        } else {
            format!("(/ {}.0 {}.0)", self.number.numer().abs(), self.number.denom())
        };
        let number = if self.number.is_negative() { format!("(- {size})") } else { size };
        format!("({relation} {term} {number})")
    }
}

/// One query without its objectives, with the earlier optima as constraints.
struct Problem {
    script: Script,
    objectives: Vec<Objective>,
}

impl Problem {
    fn of(script: &Script, query: usize) -> Option<Self> {
        let mut script = plain_query(&with_only(script, &[]), query);
        script.remove_logic();
        script.commands.pop();

        let commands: Vec<Command> =
            script.commands.extract_if(.., |it| it.is_optimised()).collect();
        Some(Problem { script, objectives: list_objectives(&commands)? })
    }

    /// The script with a bound on one objective. Z3 reads a bit-vector as an unsigned number.
    fn restrict(&self, place: usize, bound: &Bound) -> Option<Script> {
        let term = &self.objectives.get(place)?.term;
        let read = |term: &str| {
            let mut script = self.script.clone();
            script
                .commands
                .push(Command::Other(Symbol::new(&format!("(assert {})", bound.print(term)))));

            let text = script.to_text(Dialect::SmtLib26).ok()?;
            parse(&text, "", &ParseOptions { dialect: Some(Dialect::SmtLib26) }).ok()
        };
        read(term).or_else(|| read(&format!("(bv2nat {term})")))
    }

    fn ask(&self, place: usize, bound: Option<Bound>) -> Option<(Script, String)> {
        let bound = bound?;
        let mut script = self.restrict(place, &bound)?;
        script.commands.push(Command::CheckSat);
        Some((script, bound.print(&self.objectives[place].term)))
    }

    /// Whether the solver's model, which holds, has another value than its optimum.
    fn is_missed_by(&self, said: &Testimony, claimed: &Optimum, dialect: Dialect) -> bool {
        let Ok((number, Ordering::Equal)) = claimed.split() else { return false };

        said.holds(claimed.query)
            && self.ask(claimed.place, Some(Bound::equalling(number))).is_some_and(|(script, _)| {
                let model = said.model(claimed.query);
                matches!(verdict(model, &script, dialect), ModelVerdict::Refuted(_))
            })
    }

    /// Under the lexicographic order, the later objectives keep this one at its optimum.
    fn fix(&mut self, optimum: &Optimum) -> Option<()> {
        let (number, _) = optimum.split().ok()?;
        self.script = self.restrict(optimum.place, &Bound::equalling(number))?;
        Some(())
    }
}

#[derive(Clone, Copy)]
pub(crate) struct OptimumCheck<'a> {
    /// Whose optima they are.
    pub(crate) solver: &'a dyn Prover,
    /// Who else may find a model.
    pub(crate) others: &'a [&'a dyn Prover],
    pub(crate) limit: Duration,
    pub(crate) interrupt: &'a Interrupt,
}

impl OptimumCheck<'_> {
    /// The first of the solver's optima that is wrong, and the finding about it. The CPU seconds of
    /// the runs are added to `seconds`.
    pub(crate) fn find_wrong<'o>(
        self,
        script: &Script,
        said: &'o Testimony,
        seconds: &mut f64,
    ) -> Result<Option<(&'o Optimum, Finding)>, OracleError> {
        if said.optima.is_empty()
            || has_open_answer(script)
            || has_option_of_meaning(script)
            || script.commands.iter().any(Command::is_unknown)
        {
            return Ok(None);
        }

        // If the priority changes within the script, only a first objective has one meaning.
        let is_ordered = !lists_optima(script, self.solver.name());
        let is_independent = Priority::of(script, self.solver.name()) == Priority::Independent;
        let most = if is_ordered || is_independent { usize::MAX } else { 1 };

        for of_query in said.optima.chunk_by(|one, other| one.query == other.query) {
            let Some(mut problem) = Problem::of(script, of_query[0].query) else { continue };
            for claimed in of_query.iter().take(most) {
                let by_own_model = || {
                    let lines = said.model(claimed.query).lines().map(str::to_owned).collect();
                    (is_ordered && problem.is_missed_by(said, claimed, self.solver.dialect()))
                        .then_some(("its own model has another value", lines))
                };

                let refutation = self.refute(&problem, claimed, seconds)?.or_else(by_own_model);
                if let Some((why, evidence)) = refutation {
                    let place = to_query(claimed.query, script.queries().count());
                    let does = format!("gives a wrong optimum{place}: {why}");
                    let claim =
                        format!("the optimum of {} is {}", claimed.objective, claimed.value);

                    let evidence = [vec![format!("it says that {claim}")], evidence].concat();
                    let kind = FindingKind::WrongOptimum;
                    return Ok(Some((
                        claimed,
                        Finding::new(kind, self.solver.name(), &does, evidence),
                    )));
                }
                if is_ordered && problem.fix(claimed).is_none() {
                    break;
                }
            }
        }
        Ok(None)
    }

    /// Why an optimum is wrong, and the lines that show it.
    fn refute(
        self,
        problem: &Problem,
        claimed: &Optimum,
        seconds: &mut f64,
    ) -> Result<Option<(&'static str, Vec<String>)>, OracleError> {
        let Some(&Objective { better, .. }) = problem.objectives.get(claimed.place) else {
            return Ok(None);
        };

        if let Some((script, bound)) = problem.ask(claimed.place, Bound::beating(claimed, better)) {
            let said = self.seek_model(&script, seconds)?;

            if let Some(holder) = said.last().filter(|it| it.holds(0)) {
                let intro = format!(
                    "this model of {} satisfies the assertions and {bound}:",
                    holder.solver
                );
                let lines = [intro.as_str()].into_iter().chain(holder.model(0).lines());
                return Ok(Some((
                    "a model has a better value",
                    lines.map(str::to_owned).collect(),
                )));
            }
            if said[0].says(0, "sat")
                && !said[0].model_is_wrong()
                && !said.iter().any(|it| it.says(0, "unsat"))
            {
                let evidence = vec![format!("it answers sat to the assertions with {bound}")];
                return Ok(Some(("it says sat when it is asked for a better value", evidence)));
            }
        }

        let Some((script, bound)) = problem.ask(claimed.place, Bound::reaching(claimed, better))
        else {
            return Ok(None);
        };
        let said = self.seek_model(&script, seconds)?;
        let contradicts_itself =
            said[0].says(0, "unsat") && !said.iter().any(|it| it.says(0, "sat"));
        let evidence = || vec![format!("it answers unsat to the assertions with {bound}")];
        Ok(contradicts_itself
            .then(|| ("it says unsat when it is asked for that value", evidence())))
    }

    /// What the solver and then the others say, until a model holds or an independent one finds none.
    fn seek_model(self, script: &Script, seconds: &mut f64) -> Result<Vec<Testimony>, OracleError> {
        let others = self.others.iter().copied().filter(|it| it.name() != self.solver.name());
        let mut all = Vec::new();

        for prover in std::iter::once(self.solver).chain(others) {
            let said = Testimony::of(prover, script, self.limit, self.interrupt)?;
            *seconds += said.seconds();

            let is_settled =
                said.holds(0) || (said.says(0, "unsat") && are_independent(self.solver, prover));
            all.push(said);
            if is_settled {
                break;
            }
        }
        Ok(all)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::defects::oracle::optima::read_optima;

    /// The bounds that beat and that reach the last of these optima.
    fn list_bounds(objectives: &str, printed: &str) -> [Option<String>; 2] {
        let declarations =
            "(declare-const x Real)(declare-const b (_ BitVec 4))(declare-const p Bool)";
        let script = Script::read(&format!("{declarations}{objectives}(check-sat)"));
        let optima = read_optima(&script, "z3", &format!("sat\n(objectives {printed})\n"));
        let (claimed, earlier) = optima.split_last().expect("an optimum");

        let mut problem = Problem::of(&script, 0).expect("objectives");
        earlier.iter().try_for_each(|it| problem.fix(it)).expect("finite optima");
        let better = problem.objectives[claimed.place].better;

        [Bound::beating, Bound::reaching].map(|bound| {
            let (script, _) = problem.ask(claimed.place, bound(claimed, better))?;
            let text = script.print();
            Some(text.lines().filter_map(|it| it.strip_prefix("(assert ")).collect())
        })
    }

    #[test]
    fn a_better_value_keeps_the_earlier_objectives_at_their_optima() {
        let [better, _] = list_bounds("(minimize (- x))(maximize b)", "(a (- 2.5)) (b 7)");
        assert_eq!(better.as_deref(), Some("(= (- x) (- (/ 5.0 2.0))))(> (bv2nat b) 7))"));
    }

    #[test]
    fn a_strict_bound_is_beaten_by_itself_and_an_infinity_by_nothing() {
        let [better, reached] = list_bounds("(minimize x)", "(x epsilon)").map(Option::unwrap);
        assert!(
            better.starts_with("(<= x 0") && reached.starts_with("(<= x (/ 1.0 10000"),
            "{reached}"
        );

        let [better, reached] = list_bounds("(maximize x)", "(x oo)");
        assert!(better.is_none() && reached.is_some_and(|it| it.starts_with("(>= x 10000")));
    }

    #[test]
    fn soft_assertions_of_one_group_are_one_sum() {
        let soft = "(assert-soft p :weight 2)(assert-soft false :id other)(assert-soft (not p))";
        let [better, _] = list_bounds(soft, "( 1)").map(Option::unwrap);
        assert!(
            better.starts_with("(< (+ 0.0 (ite p 0.0 2.0) (ite (not p) 0.0 1.0)) 1"),
            "{better}"
        );
    }
}
