//! `slow`: the target gives no answer within the limit, the reference does at once.
//!
//! Looks run the target under a small part of the limit, since nearly every script that uses that
//! up uses up the whole limit too; the steps of a reduction are confirmed together, at its
//! milestones, under the whole limit and more. Where a look was wrong, the part grows.

mod lack;

use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, AtomicU32, Ordering};
use std::time::Duration;

use serde::Serialize;

use super::{Judgement, Meter, Property, Rigour};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::candidate::{REFERENCE_SHARE, is_quick};
use crate::defects::oracle::forms::Form;
use crate::defects::oracle::judge::thresholds::{
    SHORT_SHARE, SHORTEST_LIMIT, TRIAL_FACTOR, allow_for_noise,
};
use crate::defects::oracle::judge::{Judge, RunLog, Source, Symptom, Thresholds};
use crate::defects::oracle::prover::{Prover, Question};
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::evaluate::runtime::ran_out;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;

pub(crate) use lack::{not_quick, refusal, tells_of_failed_run};

/// After trusted looks have taken so many limits, the next round ends with a milestone, so that a
/// stop loses little.
const LIMITS_BETWEEN_MILESTONES: u32 = 10;

/// On how many random seeds of the target the property must hold.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub(crate) struct Robustness {
    /// Seeds that are tried: 0, 1, 2…
    pub seeds: u32,
    /// On how many of them the target must be slow.
    pub at_least: u32,
}

/// What exactly is kept.
#[derive(Clone, Debug)]
pub(crate) struct SlowSettings {
    /// CPU time in which the target must fail to answer.
    pub limit: Duration,
    /// CPU time in which the reference must answer; a tenth of the limit by default.
    pub reference_limit: Duration,
    /// Random seeds, if the defect must not hang on one.
    pub robustness: Option<Robustness>,
    /// The reference's answer that must stay, if one must.
    pub status: Option<Answer>,
    /// Whether a `sat` of the reference does not count if its own check refutes its model.
    pub check_models: bool,
    /// Looks begin with the limit divided by this.
    pub look_share: u32,
}

impl SlowSettings {
    /// The defaults at `limit`.
    pub(crate) fn new(limit: Duration) -> Self {
        let reference_limit = limit / REFERENCE_SHARE;
        SlowSettings {
            limit,
            reference_limit,
            robustness: None,
            status: None,
            check_models: false,
            look_share: SHORT_SHARE,
        }
    }
}

/// The property `slow`.
#[derive(Debug)]
pub(crate) struct Slow<'a> {
    /// The solver under test.
    pub target: &'a dyn Prover,
    /// The solver that is quick.
    pub reference: &'a dyn Prover,
    /// What exactly is kept.
    pub settings: SlowSettings,
    /// What was spent.
    pub meter: &'a Meter,
    /// Looks take the limit divided by this.
    share: AtomicU32,
    /// Looks since the last milestone at which the target used up its time.
    unsettled_looks: AtomicU32,
    /// Whether a new process was slow for the whole limit on any script.
    has_held: AtomicBool,
    shortest_look: Duration,
    symptom: Symptom,
    has_reference: bool,
    log: Option<&'a RunLog>,
    /// Those of the confirmation that follows, if one does.
    thresholds: Option<Thresholds>,
    /// With short looks: the reference's limit in them, fitted to its run on the first script that
    /// is slow.
    reference_look: OnceLock<Duration>,
}

impl<'a> Slow<'a> {
    /// The property for these solvers.
    pub(crate) fn new(
        target: &'a dyn Prover,
        reference: &'a dyn Prover,
        settings: SlowSettings,
        meter: &'a Meter,
    ) -> Self {
        let share = AtomicU32::new(settings.look_share);
        Slow {
            target,
            reference,
            settings,
            meter,
            share,
            unsettled_looks: AtomicU32::new(0),
            has_held: false.into(),
            shortest_look: SHORTEST_LIMIT,
            symptom: Symptom::NoAnswer,
            has_reference: true,
            log: None,
            thresholds: None,
            reference_look: OnceLock::new(),
        }
    }

    /// Lets looks begin at this limit, for a caller that knows what a trivial script costs.
    pub(crate) fn with_looks_of(self, shortest_look: Duration) -> Self {
        let share =
            AtomicU32::new(self.settings.limit.div_duration_f64(shortest_look).ceil() as u32);
        Slow { share, shortest_look, ..self }
    }

    pub(crate) fn with_log(self, log: &'a RunLog) -> Self {
        Slow { log: Some(log), ..self }
    }

    pub(crate) fn with_thresholds(self, thresholds: Thresholds) -> Self {
        Slow { thresholds: Some(thresholds), ..self }
    }

    pub(crate) fn showing(self, symptom: Symptom) -> Self {
        let shortest_look =
            if symptom.needs_whole_limit() { self.settings.limit } else { self.shortest_look };
        Slow { shortest_look, symptom, ..self }
    }

    /// Only the target is asked.
    pub(crate) fn without_reference(self) -> Self {
        Slow { has_reference: false, ..self }
    }

    pub(crate) fn has_reference(&self) -> bool {
        self.has_reference
    }

    fn thresholds(&self) -> Thresholds {
        let limit = self.settings.limit;
        self.thresholds.unwrap_or(Thresholds {
            source: Source::Search,
            limit,
            confirm_limit: limit,
        })
    }

    pub(crate) fn judge_for<'b>(&'b self, rigour: Rigour, interrupt: &'b Interrupt) -> Judge<'b> {
        rigour.judge(Judge::new(interrupt).with_log(self.log).with_meter(self.meter, self.target))
    }

    fn fails(&self, target: &Timed, reference: &Timed, limit: Duration) -> bool {
        self.symptom.shows_in(target, Some(reference), limit)
    }

    /// The reference's run, with its check of its own model if `checked`.
    pub(crate) fn ask_reference(
        &self,
        script: &Script,
        checked: bool,
        interrupt: &Interrupt,
    ) -> Result<Timed, OracleError> {
        let judge = self.judge_for(Rigour::Whole, interrupt);
        let limit = self.settings.reference_limit;
        if !checked {
            return Ok(judge.run(self.reference, script, limit)?.timed);
        }

        // A check takes time of its own, which says nothing of the answer's.
        let question = Question { check_model: true, ..Question::new(script, 2 * limit) };
        Ok(judge.ask(self.reference, &question)?.timed)
    }

    /// On how many of `seeds` seeds the target is slow under the limit. Ends early once `enough`
    /// are, or can no more be.
    pub(crate) fn slow_seeds(
        &self,
        script: &Script,
        seeds: u32,
        enough: Option<u32>,
        interrupt: &Interrupt,
    ) -> Result<u32, OracleError> {
        let limit = self.settings.limit;
        let judge = self.judge_for(Rigour::Whole, interrupt);

        let mut slow = 0;
        for seed in 0..seeds {
            let run = judge.run_form(self.target, script, Form::with_seed(seed), limit)?;
            slow += u32::from(ran_out(&run.timed, limit));
            if enough.is_some_and(|enough| slow >= enough || slow + (seeds - seed - 1) < enough) {
                break;
            }
        }
        Ok(slow)
    }

    /// The reference's run, if it answers at once and as it must.
    fn reference_answers(
        &self,
        script: &Script,
        rigour: Rigour,
        interrupt: &Interrupt,
    ) -> Result<Option<Timed>, OracleError> {
        if !self.has_reference() {
            return Ok(Some(Timed::skipped()));
        }

        let short = self.reference_look.get().copied().filter(|_| rigour == Rigour::Look);
        let limit = short.unwrap_or(self.settings.reference_limit);
        let timed = self.judge_for(rigour, interrupt).run(self.reference, script, limit)?.timed;
        if !is_quick(&timed, self.settings.reference_limit * REFERENCE_SHARE)
            || self.settings.status.as_ref().is_some_and(|status| *status != timed.answer)
        {
            return Ok(None);
        }
        if rigour == Rigour::Whole && self.settings.check_models && timed.answer == Answer::Sat {
            // A check that comes to no end, or crashes, as CVC4's may, refutes nothing.
            let is_refuted = matches!(
                self.ask_reference(script, true, interrupt)?.answer,
                Answer::InvalidModel(_)
            );
            return Ok((!is_refuted).then_some(timed));
        }
        Ok(Some(timed))
    }

    /// Whether more than a look has shown the property of any script.
    pub(crate) fn has_held(&self) -> bool {
        self.has_held.load(Ordering::Relaxed)
    }

    /// The limit of a look at the target, CPU time.
    pub(crate) fn look(&self) -> Duration {
        let part = self.settings.limit / self.share.load(Ordering::Relaxed).max(1);
        part.max(self.shortest_look).min(self.settings.limit)
    }
}

impl Property for Slow<'_> {
    fn unsat_core(
        &self,
        script: &Script,
        interrupt: &Interrupt,
    ) -> Result<Vec<usize>, OracleError> {
        self.meter.unsat_core(
            self.has_reference().then_some(self.reference),
            script,
            self.settings.limit,
            interrupt,
        )
    }

    fn judge(
        &self,
        script: &Script,
        rigour: Rigour,
        interrupt: &Interrupt,
    ) -> Result<Judgement, OracleError> {
        // The reference is asked first: it always answers soon, or the script is of no use.
        let Some(quick) = self.reference_answers(script, rigour, interrupt)? else {
            return Ok(Judgement::Fails);
        };
        let seconds = quick.cpu_seconds;
        let beyond_reference = Duration::from_secs_f64(TRIAL_FACTOR * seconds).min(SHORTEST_LIMIT);
        let limit = match rigour {
            Rigour::Look => self.look().max(beyond_reference),
            Rigour::Whole => self.thresholds().reduction_limit(seconds),
            Rigour::Input => self.settings.limit,
        };
        let timed = self.judge_for(rigour, interrupt).run(self.target, script, limit)?.timed;
        if !self.fails(&timed, &quick, limit) {
            return Ok(if timed.answer.is_solved() {
                Judgement::TargetAnswers
            } else {
                Judgement::Fails
            });
        }
        if self.shortest_look < SHORTEST_LIMIT {
            let fitted = allow_for_noise(seconds) + self.shortest_look / 4;
            self.reference_look.get_or_init(|| fitted.min(self.settings.reference_limit));
        }
        match rigour {
            Rigour::Look => self.unsettled_looks.fetch_add(1, Ordering::Relaxed),
            Rigour::Whole | Rigour::Input => self.unsettled_looks.swap(0, Ordering::Relaxed),
        };
        if let (Rigour::Whole, Some(Robustness { seeds, at_least })) =
            (rigour, self.settings.robustness)
            && self.slow_seeds(script, seeds, Some(at_least), interrupt)? < at_least
        {
            return Ok(Judgement::Fails);
        }
        self.has_held.fetch_or(rigour != Rigour::Look, Ordering::Relaxed);
        Ok(Judgement::Holds)
    }

    fn is_provisional(&self) -> bool {
        true
    }

    fn is_milestone_due(&self) -> bool {
        self.look() * self.unsettled_looks.load(Ordering::Relaxed)
            >= self.settings.limit * LIMITS_BETWEEN_MILESTONES
    }

    fn distrust(&self) {
        let halved = self.share.load(Ordering::Relaxed) / 2;
        self.share.store(halved.max(1), Ordering::Relaxed);
    }
}

#[cfg(test)]
mod tests;
