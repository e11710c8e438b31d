//! A target with planted faults, and an examiner that runs it.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use crate::defects::builds::{Builds, Built};
use crate::defects::guard::recheck::Retest;
use crate::defects::oracle::performance::{Confirmed, Verdict};
use crate::defects::oracle::prover::{Prover, Question, Reply};
use crate::defects::oracle::{OracleError, model_search};
use crate::defects::reports::issue::tests::confirmed;
use crate::defects::reports::{Conditions, Evidence};
use crate::defects::store::{
    Depth, Dismissal, Entry, Error, Examine, Fact, Panel, Reduced, Runs, Setting, Work,
};
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;

pub(super) const OPERATORS: [&str; 3] = ["div", "mod", "*"];
pub(super) const TARGET: &str = "z3@5.5.0";
pub(super) const REFERENCE: &str = "z3@5.4.2";
pub(super) const LIMIT: Duration = Duration::from_secs(1);
/// A narrow fault needs this argument.
const NARROW: &str = " 77)";

#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Serialize, serde::Deserialize,
)]
pub(super) enum Harm {
    /// All crashes have one message.
    Crash,
    Unsat,
    Loop,
}

#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Serialize, serde::Deserialize,
)]
pub(super) struct Fault {
    pub(super) operator: usize,
    pub(super) harm: Harm,
    pub(super) is_wide: bool,
}

impl Fault {
    pub(super) fn is_part_of_one_with(&self, other: &Fault) -> bool {
        (self.operator, self.harm) == (other.operator, other.harm)
    }
}

pub(super) fn make_seed(operator: usize, is_wide: bool) -> Script {
    let term = format!("({} x{}", OPERATORS[operator], if is_wide { " 5)" } else { NARROW });
    Script::read(&format!("(declare-const x Int)(assert (distinct {term} 1001))(check-sat)"))
}

/// Its faults are its name.
#[derive(Clone, Debug, Default)]
pub(super) struct Build {
    faults: BTreeSet<Fault>,
    is_reference: bool,
    /// Whether the cache has none of the earlier builds.
    pub(super) is_alone: bool,
}

impl Build {
    pub(super) fn reference() -> Self {
        Build { is_reference: true, ..Build::default() }
    }

    pub(super) fn add(&mut self, fault: Fault) {
        self.faults.remove(&Fault { is_wide: false, ..fault });
        if self.faults.iter().all(|it| it.operator != fault.operator) {
            self.faults.insert(fault);
        }
    }

    pub(super) fn fix(&mut self, operator: usize) {
        self.faults.retain(|it| it.operator != operator);
    }

    pub(super) fn list_parts(&self) -> BTreeSet<Fault> {
        self.faults.iter().flat_map(|&it| [it, Fault { is_wide: false, ..it }]).collect()
    }

    /// The part of a fault that a script shows.
    pub(super) fn find_part(&self, script: &Script) -> Option<Fault> {
        let text = script.print();
        let is_wide = !text.contains(NARROW);
        let shows = |it: &&Fault| {
            text.contains(&format!("({} ", OPERATORS[it.operator])) && (it.is_wide || !is_wide)
        };
        self.faults.iter().find(shows).map(|it| Fault { is_wide, ..*it })
    }
}

impl Prover for Build {
    fn name(&self) -> &str {
        if self.is_reference { REFERENCE } else { TARGET }
    }

    fn version(&self) -> &str {
        &self.name()["z3@".len()..]
    }

    fn dialect(&self) -> Dialect {
        Dialect::SmtLib26
    }

    fn checks_models(&self) -> bool {
        false
    }

    fn ask(&self, question: &Question<'_>, _: &Interrupt) -> Result<Reply, OracleError> {
        let (answer, output) = match self.find_part(question.script).map(|it| it.harm) {
            Some(Harm::Crash) => (Answer::Crash("index out of bounds".into()), String::new()),
            Some(Harm::Unsat) => (Answer::Unsat, "unsat\n".into()),
            Some(Harm::Loop) => (Answer::Timeout, String::new()),
            None => model_search::answer(question.script, &|| true),
        };

        let seconds = if answer == Answer::Timeout { question.limit.as_secs_f64() } else { 0.001 };
        Ok(Reply { timed: Timed::new(answer, seconds), command: "z3".into(), output })
    }
}

impl Built for Build {
    fn name_build(&self) -> Option<String> {
        serde_json::to_string(&self.faults).ok()
    }

    fn open_build(&self, name: &str) -> Option<Arc<dyn Built>> {
        let faults = serde_json::from_str(name).ok().filter(|_| !self.is_alone)?;
        Some(Arc::new(Build { faults, ..Build::default() }))
    }
}

/// It takes each slow script as reduced already.
pub(super) struct Examiner {
    target: Build,
    reference: Build,
    builds: Builds,
}

impl Examiner {
    pub(super) fn of(target: &Build) -> Self {
        let builds = Builds::of(target.clone());
        Examiner { target: target.clone(), reference: Build::reference(), builds }
    }
}

impl std::fmt::Debug for Examiner {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.target.fmt(f)
    }
}

impl Examine for Examiner {
    fn setting(&self) -> Setting {
        let conditions = Conditions {
            target: TARGET.into(),
            reference: REFERENCE.into(),
            limit_seconds: LIMIT.as_secs_f64(),
            confirm_limit_seconds: LIMIT.as_secs_f64(),
            known: Vec::new(),
        };
        Setting::of(conditions, Dialect::SmtLib26)
    }

    fn narrow(&self, entry: &Entry, work: &mut Work<'_>) -> Result<(), Error> {
        work.facts.push(match self.target.find_part(entry.script()) {
            Some(_) => Fact::Narrowed(Box::new(Reduced::imported(entry.script().clone()).form)),
            None => Fact::Dismissed(Dismissal::Answered),
        });
        Ok(())
    }

    fn reduce(&self, entry: &Entry, work: &mut Work<'_>) -> Result<(), Error> {
        work.facts.push(Fact::Reduced(Box::new(Reduced::imported(entry.script().clone()))));
        Ok(())
    }

    fn verdict(
        &self,
        _: &Script,
        _: Depth,
        _: Runs<'_>,
        _: &Work<'_>,
    ) -> Result<Verdict, OracleError> {
        let reference = REFERENCE.to_owned();
        let confirmed = Confirmed { reference, answer: Answer::Sat, ..confirmed(TARGET) };
        Ok(Verdict::Confirmed(Box::new(confirmed)))
    }

    fn evidence(&self, _: &Script, _: &Confirmed) -> Evidence {
        Evidence::default()
    }

    fn find_builds(&self, _: &Entry, _: &Work<'_>) -> Option<(&Builds, Duration)> {
        Some((&self.builds, LIMIT))
    }

    fn panel(&self) -> Panel<'_> {
        Panel { provers: vec![&self.target, &self.reference], limit: LIMIT, ..Panel::default() }
    }
}

impl Retest for Examiner {
    fn builds(&self) -> &Builds {
        &self.builds
    }

    fn reference(&self) -> &dyn Prover {
        &self.reference
    }

    fn limit(&self) -> Duration {
        LIMIT
    }

    fn limit_for(&self, _: &Entry, _: bool) -> Duration {
        LIMIT
    }

    fn may_be_luck(&self, _: &Script, _: &Interrupt) -> Result<bool, OracleError> {
        Ok(false)
    }
}
