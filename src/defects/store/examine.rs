//! What the steps ask of solvers, and the order in which the forms of a witness are confirmed.

use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use super::entry::Entry;
use super::event::{Fact, Judgement, Setting, Stored};
use super::probes::Rewrite;
use super::steps::Step;
use crate::defects::known::Pattern;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::comparison::Comparison;
use crate::defects::oracle::performance::{Confirmed, Reason, RunRow, Verdict};
use crate::defects::reduce::property::{Meter, Symptom};
use crate::defects::reports::Evidence;
use crate::defects::reports::expenses::Purpose;
use crate::smt::smtlib::canonical::canonical_hash;
use crate::smt::smtlib::script::Script;
use crate::solvers::evaluate::EvaluateError;
use crate::solvers::solver::process::Interrupt;
use crate::support::storage::RecordError;

/// Our own fault, the machine's, or an interrupt; never a solver's failure.
#[derive(Debug, thiserror::Error)]
pub(crate) enum Error {
    #[error(transparent)]
    Record(#[from] RecordError),
    #[error(transparent)]
    Oracle(#[from] OracleError),
    #[error(transparent)]
    Evaluate(#[from] EvaluateError),
}

impl Error {
    pub(super) fn is_interrupt(&self) -> bool {
        matches!(
            self,
            Error::Oracle(OracleError::Interrupted) | Error::Evaluate(EvaluateError::Interrupted)
        )
    }
}

/// The runs of a confirmation.
#[derive(Clone, Copy)]
pub(crate) struct Runs<'a> {
    /// Those that need not be made again.
    pub(crate) known: &'a [RunRow],
    /// Receives each new one.
    pub(crate) on_run: &'a (dyn Fn(&RunRow) + Sync),
}

/// Runs solvers for the steps: a [`Session`](super::Session), or the released traits of a campaign.
pub(crate) trait Examine: Sync + std::fmt::Debug {
    fn setting(&self) -> Setting;

    /// Candidates that are examined at once.
    fn jobs(&self) -> usize {
        1
    }

    /// Notes the narrowed form of a candidate or dismisses it, and adds the parts of it that are
    /// slow for another cause.
    fn narrow(&self, entry: &Entry, work: &mut Work<'_>) -> Result<(), Error>;

    /// Notes the reduced form of a candidate, or dismisses it.
    fn reduce(&self, entry: &Entry, work: &mut Work<'_>) -> Result<(), Error>;

    /// One confirmation. A full one has three runs and ten seeds.
    fn verdict(
        &self,
        script: &Script,
        is_full: bool,
        runs: Runs<'_>,
        interrupt: &Interrupt,
    ) -> Result<Verdict, OracleError>;

    /// How many runs a first confirmation usually has.
    fn usual_runs(&self) -> Option<u32>;

    /// What the report of a confirmation needs beside its runs.
    fn evidence(&self, script: &Script, confirmed: &Confirmed) -> Evidence;

    /// The same forms of a confirmed script on the target and the reference, if that is another
    /// version.
    fn compare(
        &self,
        _script: &Script,
        _confirmed: &Confirmed,
        _work: &Work<'_>,
    ) -> Result<Option<Comparison>, OracleError> {
        Ok(None)
    }

    /// The script with bit-vectors that are wide enough for a confirmation.
    fn widened(&self, _script: &Script, _work: &Work<'_>) -> Result<Option<Script>, OracleError> {
        Ok(None)
    }

    /// Whether the reference is another version of the target, and both can simplify terms.
    fn compares_rewrites(&self) -> bool {
        false
    }

    /// The rewrites of wanted operators in a script that only the reference makes.
    fn rewrites(
        &self,
        _script: &Script,
        _is_wanted: &dyn Fn(&str) -> bool,
        _work: &Work<'_>,
    ) -> Result<Vec<Rewrite>, OracleError> {
        Ok(Vec::new())
    }

    /// Whether the target answers a script in a short run.
    fn answers_soon(&self, _script: &Script, _work: &Work<'_>) -> Result<bool, OracleError> {
        Ok(false)
    }

    fn locates(&self) -> bool {
        false
    }

    fn can_explain_more(&self, _entry: &Entry) -> bool {
        false
    }

    /// The result of [`Step::Generalise`], [`Step::Locate`] or [`Step::Explain`].
    fn describe(
        &self,
        _step: Step,
        _entry: &Entry,
        _work: &Work<'_>,
    ) -> Result<Option<Fact>, Error> {
        Ok(None)
    }
}

/// One step on one candidate. What it has noted is stored even if it is interrupted.
pub(crate) struct Work<'a> {
    /// The patterns that were learned so far.
    pub(crate) learned: &'a [Pattern],
    pub(crate) interrupt: &'a Interrupt,
    pub(crate) meter: Meter,
    pub(crate) facts: Vec<Fact>,
    pub(super) parts: Vec<Script>,
    pub(super) most_seconds: f64,
    /// How the target fails on the candidate. That must stay what it is.
    pub(super) symptom: Symptom,
    /// CPU time within which the reference must answer, if that is more than a tenth of the limit.
    pub(super) reference_limit: Option<Duration>,
    /// Is told how many runs of a confirmation have ended.
    pub(super) on_runs: &'a (dyn Fn(u32) + Sync),
}

impl<'a> Work<'a> {
    pub(super) fn new(learned: &'a [Pattern], most_seconds: f64, interrupt: &'a Interrupt) -> Self {
        Work {
            learned,
            interrupt,
            meter: Meter::default(),
            facts: Vec::new(),
            parts: Vec::new(),
            most_seconds,
            symptom: Symptom::Time,
            reference_limit: None,
            on_runs: &|_| {},
        }
    }

    pub(super) fn is_over(&self) -> bool {
        self.interrupt.is_set() || self.meter.spent().solver_seconds > self.most_seconds
    }

    pub(super) fn run(
        &mut self,
        step: Step,
        entry: &Entry,
        examiner: &dyn Examine,
    ) -> Result<(), Error> {
        self.symptom = entry.symptom();
        let fact = match step.purpose() {
            Purpose::Attribution => return examiner.narrow(entry, self),
            Purpose::Reductions => return examiner.reduce(entry, self),
            Purpose::Confirmation if step == Step::Confirm => {
                let judged = self.confirm(entry, examiner)?;
                let earlier = entry
                    .judged
                    .clone()
                    .filter(|it| entry.is_confirmed() && stands(it, entry, &judged));
                Some(Fact::Judged(earlier.unwrap_or_else(|| Box::new(judged))))
            }
            Purpose::Confirmation => {
                let judged = self.judge(entry.reported(), true, entry, examiner)?;
                (judged.evidence().is_some() || is_disproved(&judged))
                    .then(|| Fact::Judged(Box::new(judged)))
            }
            _ => examiner.describe(step, entry, self)?,
        };
        self.facts.extend(fact);
        Ok(())
    }

    /// A reduction can end just above its limit, at an answer that nobody verifies, or where the
    /// reference is quick only by luck. Then a wider copy is tried, and then the script before the
    /// reduction. The whole candidate may be slow for another cause.
    fn confirm(&mut self, entry: &Entry, examiner: &dyn Examine) -> Result<Judgement, OracleError> {
        let widened = entry.reduced.as_ref().and_then(|reduced| reduced.widened.as_ref());
        let script = widened.map_or(entry.script(), |widened| &widened.0);
        let first = self.judge(script, false, entry, examiner)?;
        // A missing rewrite does not depend on the seed, so the script before the reduction is
        // worth its runs.
        let is_weakened =
            first.is_luck() && entry.signature().is_some_and(|it| !it.missing_rewrites.is_empty());
        if !is_weakened && first.refusal().is_none_or(|refusal| !refusal.contradictions.is_empty())
        {
            return Ok(first);
        }
        let before = entry.narrowed.as_ref().map_or(&entry.found.script.0, |form| &form.script.0);
        let before = Some(before).filter(|before| canonical_hash(before) != canonical_hash(script));
        let wider = if is_answered(&first) { examiner.widened(script, self)? } else { None };
        for other in wider.iter().chain(before) {
            let judged = self.judge(other, false, entry, examiner)?;
            if judged.evidence().is_some() && !(is_weakened && judged.is_luck()) {
                return Ok(judged);
            }
        }
        Ok(first)
    }

    fn judge(
        &mut self,
        script: &Script,
        is_full: bool,
        entry: &Entry,
        examiner: &dyn Examine,
    ) -> Result<Judgement, OracleError> {
        let setting = examiner.setting();
        let stopped = entry.ran.as_ref().map(|ran| (&ran.0, &ran.1));
        let ended = entry
            .judged
            .as_ref()
            .and_then(|judged| Some((&judged.script, &judged.evidence()?.runs)));
        let earlier = stopped
            .into_iter()
            .chain(ended)
            .find(|(of, _)| setting.text(&of.0) == setting.text(script));
        let known = earlier.map_or(&[][..], |(_, runs)| runs);
        let runs = Mutex::new(known.to_vec());
        let on_run = |run: &RunRow| {
            self.meter.add(&run.timed, false);
            let mut runs = runs.lock().unwrap_or_else(PoisonError::into_inner);
            runs.push(run.clone());
            (self.on_runs)(runs.len() as u32);
        };
        let mut comparison = None;
        let verdict = examiner
            .verdict(script, is_full, Runs { known, on_run: &on_run }, self.interrupt)
            .and_then(|verdict| {
                if let Verdict::Confirmed(confirmed) = &verdict {
                    comparison = examiner.compare(script, confirmed, self)?;
                }
                Ok(verdict)
            });
        let script = Stored(script.clone());
        let report = match &verdict {
            Ok(Verdict::Confirmed(confirmed)) => examiner.evidence(&script.0, confirmed),
            Ok(Verdict::NotConfirmed(_)) => Evidence::default(),
            Err(_) => {
                let runs = runs.into_inner().unwrap_or_else(PoisonError::into_inner);
                self.facts.push(Fact::Ran(Box::new((script.clone(), runs))));
                Evidence::default()
            }
        };
        Ok(Judgement { script, verdict: Some(verdict?), report, comparison })
    }
}

/// Whether an earlier confirmation outlasts a later judgement. A smaller form takes back neither a
/// confirmation nor a regression.
pub(super) fn stands(earlier: &Judgement, entry: &Entry, later: &Judgement) -> bool {
    let is_regression = |it: &Judgement| it.comparison.as_ref().is_some_and(|it| it.significant);
    match later.refusal() {
        Some(_) => entry.is_judgement_old || !is_disproved(later),
        None => entry.is_judgement_old && is_regression(earlier) && !is_regression(later),
    }
}

/// Whether it takes back an earlier confirmation of the same script. A reference that is late once
/// on a busy machine does not.
fn is_disproved(judged: &Judgement) -> bool {
    judged.refutes()
        && !judged
            .refusal()
            .is_some_and(|refusal| matches!(refusal.reason, Reason::ReferenceNotQuick(_)))
}

fn is_answered(judged: &Judgement) -> bool {
    judged.refusal().is_some_and(
        |refusal| matches!(&refusal.reason, Reason::TargetEnds(answer) if answer.is_solved()),
    )
}
