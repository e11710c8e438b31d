//! A finding's script made small, and what is to be said where it could not be.

use super::findings::Progress;
use super::found::Found;
use super::kept::KeptFinding;
use super::source::Case;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::prover::Prover;
use crate::defects::oracle::suspicion::Grown;
use crate::defects::reduce::property::{Judgement, Property, Rigour};
use crate::defects::reduce::size::FEW_TOKENS;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::script::Script;
use msf_smt::template::Template;
use msf_solvers::solver::process::Interrupt;

/// The reasons in a note for which more time would give a smaller script.
pub(super) const BUDGET_USED_UP: &str = "the budget was used up";
pub(super) const STOPPED: &str = "its examination was stopped";

/// The smallest script that shows a finding.
#[derive(Debug)]
pub(super) struct Small {
    pub(super) script: Script,
    /// Its template, if the finding needs its size.
    pub(super) grown: Option<Grown>,
    /// Why it is no smaller, where that is not for want of a smaller one.
    pub(super) note: Option<String>,
    /// Whether more time may make it smaller.
    pub(super) is_paused: bool,
}

impl Small {
    /// The script as it was found.
    pub(super) fn not_at_all(case: &Case, why: Option<&str>) -> Small {
        Small {
            script: case.script.clone(),
            grown: case.grown.clone().filter(|_| case.script.tokens() > FEW_TOKENS),
            note: why.map(|why| format!("not reduced: {why}")),
            is_paused: false,
        }
    }

    /// `smaller` if it is smaller than the case's script when it is printed, or else that.
    pub(super) fn of(
        case: &Case,
        smaller: Script,
        kept: &KeptFinding<'_>,
        dialect: Dialect,
    ) -> Small {
        let bytes = |script: &Script| script.to_text(dialect).map_or(usize::MAX, |it| it.len());
        let why = kept.is_spent().then_some(BUDGET_USED_UP);
        let unreduced = Small { is_paused: why.is_some(), ..Small::not_at_all(case, why) };

        if bytes(&smaller) >= bytes(&case.script) {
            return unreduced;
        }
        let note = why.map(|why| format!("only partly reduced: {why}"));
        Small { script: smaller, grown: None, note, ..unreduced }
    }

    pub(super) fn save_progress(&self, found: &Found, provers: &[&dyn Prover]) -> Option<Progress> {
        let witness = found.case.assignment.as_ref().and_then(|_| found.witness(provers));
        Some(Progress {
            script: self.script.to_text(Dialect::SmtLib26).ok()?,
            assignment: witness.and_then(|it| Some(it.carried_to(&self.script)?.model())),
            grown: self.grown.clone(),
        })
    }
}

/// The simplest template of a large script that shows the finding, at its least size. Sizes are
/// only halved, because a stack may or may not overflow near the least depth.
pub(super) fn reduce_template(
    script: &Script,
    known: Option<&Grown>,
    kept: &KeptFinding<'_>,
    interrupt: &Interrupt,
) -> Result<Option<Grown>, OracleError> {
    let find_holding = |candidates: &mut dyn Iterator<Item = Grown>| {
        for grown in candidates.take_while(|_| !kept.is_spent()) {
            match kept.judge(&grown.script(), Rigour::Whole, interrupt) {
                Ok(Judgement::Holds) => return Ok(Some(grown)),
                Ok(_) => {}
                Err(OracleError::Interrupted) => break,
                Err(error) => return Err(error),
            }
        }
        Ok(None)
    };

    let first = match known {
        Some(known) => Some(known.clone()),
        None if script.tokens() <= FEW_TOKENS => None,
        None => {
            // One disturbed run must not leave a huge script to the reducer, so each is tried twice.
            let inferred = Template::find_in(script).into_iter();
            let twice = inferred.clone().chain(inferred);
            find_holding(&mut twice.map(|(template, size)| Grown { template, size }))?
        }
    };
    let Some(mut best) = first else { return Ok(None) };

    loop {
        let Grown { template, size } = best.clone();
        let simpler = template.simpler().into_iter().map(|template| Grown { template, size });
        let half = (size > 1).then_some(Grown { template, size: size / 2 });

        match find_holding(&mut half.into_iter().chain(simpler))? {
            Some(smaller) => best = smaller,
            None => return Ok(Some(best)),
        }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicUsize, Ordering};
    use std::time::Duration;

    use super::*;
    use crate::defects::oracle::correctness::FindingKind;
    use crate::defects::oracle::scripted::Scripted;
    use crate::defects::oracle::testimony::Testimony;
    use msf_solvers::solver::answer::Answer;

    /// Crashes always.
    const FRAGILE: Scripted = Scripted::new("fragile", |_| Answer::Crash("signal 11".to_owned()));

    #[test]
    fn a_result_that_is_not_smaller_gives_way_to_the_script_as_found() {
        let limit = Duration::from_secs(1);
        let original = Script::read("(declare-const p Bool)(assert p)(check-sat)");
        let larger = Script::read("(declare-const p Bool)(assert (and p p))(check-sat)");
        let testimony =
            Testimony::of(&FRAGILE, &original, limit, &Interrupt::new()).expect("nothing is run");
        let found = Found::made_up(FindingKind::Crash, "fragile", "", &original);
        let found = Found { testimonies: vec![testimony], ..found };
        let kept =
            |left| KeptFinding::of(&found, &[&FRAGILE], limit, left).expect("its solver is there");
        let small = |one: &Script, other: &Script, left| {
            let case = Case::open(String::new(), 1, one.clone());
            let small = Small::of(&case, other.clone(), &kept(left), Dialect::SmtLib26);
            (small.script == *other, small.note)
        };
        let spent = Some(Duration::ZERO);
        let unreduced = Some("not reduced: the budget was used up".to_owned());
        assert_eq!(small(&original, &larger, spent), (false, unreduced));
        assert_eq!(small(&original, &larger, None), (false, None));
        assert_eq!(small(&larger, &original, None), (true, None));
        let (_, note) = small(&larger, &original, spent);
        assert!(note.is_some_and(|note| note.starts_with("only partly reduced")));
    }

    #[test]
    fn one_disturbed_run_does_not_lose_the_template() {
        static RUNS: AtomicUsize = AtomicUsize::new(0);
        static DISTURBED: AtomicUsize = AtomicUsize::new(0);
        let disturbed = Scripted::new("fragile", |_| {
            if RUNS.fetch_add(1, Ordering::Relaxed) < DISTURBED.load(Ordering::Relaxed) {
                Answer::Timeout
            } else {
                Answer::Crash("signal 11".to_owned())
            }
        });

        let nested = format!("{}p{}", "(not ".repeat(2000), ")".repeat(2000));
        let script = Script::read(&format!("(declare-const p Bool)(assert {nested})(check-sat)"));
        DISTURBED.store(Template::find_in(&script).len(), Ordering::Relaxed);

        let (limit, interrupt) = (Duration::from_secs(1), Interrupt::new());
        let testimony =
            Testimony::of(&FRAGILE, &script, limit, &interrupt).expect("nothing is run");
        let found = Found::made_up(FindingKind::Crash, "fragile", "", &script);
        let found = Found { testimonies: vec![testimony], ..found };
        let kept =
            KeptFinding::of(&found, &[&disturbed], limit, None).expect("its solver is there");

        let grown = reduce_template(&script, None, &kept, &interrupt).expect("no error");
        assert_eq!(grown.map(|it| it.size), Some(1));
    }
}
