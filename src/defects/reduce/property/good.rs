//! Another property, while a good version still answers. Without it a regression may be reduced to
//! an older defect.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use super::{Judgement, Meter, Property, Rigour};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::prover::{Prover, Question};
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::solver::process::Interrupt;

/// A quick check gives the good version so many times what the input took, and the least time at
/// least.
const PATIENCE: f64 = 3.0;
const LEAST_TIME: Duration = Duration::from_millis(250);

pub(crate) struct StillGood<'a> {
    property: &'a dyn Property,
    good: &'a dyn Prover,
    limit: Duration,
    quick_limit: Duration,
    meter: &'a Meter,
    /// A good version that needs long is only asked at milestones, until it has failed one.
    is_always_asked: AtomicBool,
    has_just_failed: AtomicBool,
}

impl<'a> StillGood<'a> {
    /// `Err` inside is the run of a version that does not answer the `input`.
    pub(crate) fn of(
        input: &Script,
        property: &'a dyn Property,
        good: &'a dyn Prover,
        limit: Duration,
        meter: &'a Meter,
        interrupt: &Interrupt,
    ) -> Result<Result<Self, Timed>, OracleError> {
        let timed = good.ask(&Question::new(input, limit), interrupt)?.timed;
        meter.add(&timed, false);
        let quick_limit =
            Duration::from_secs_f64(PATIENCE * timed.cpu_seconds).max(LEAST_TIME).min(limit);
        let (is_always_asked, has_just_failed) = ((quick_limit <= LEAST_TIME).into(), false.into());
        let kept = StillGood {
            property,
            good,
            limit,
            quick_limit,
            meter,
            is_always_asked,
            has_just_failed,
        };
        Ok(if timed.answer.is_solved() { Ok(kept) } else { Err(timed) })
    }
}

impl Property for StillGood<'_> {
    fn unsat_core(
        &self,
        script: &Script,
        interrupt: &Interrupt,
    ) -> Result<Vec<usize>, OracleError> {
        self.property.unsat_core(script, interrupt)
    }

    fn judge(
        &self,
        script: &Script,
        rigour: Rigour,
        interrupt: &Interrupt,
    ) -> Result<Judgement, OracleError> {
        self.has_just_failed.store(false, Ordering::Relaxed);
        let judgement = self.property.judge(script, rigour, interrupt)?;
        if judgement != Judgement::Holds
            || (rigour == Rigour::Look && !self.is_always_asked.load(Ordering::Relaxed))
        {
            return Ok(judgement);
        }
        let limit = if rigour == Rigour::Look { self.quick_limit } else { self.limit };
        let timed = self.good.ask(&Question::new(script, limit), interrupt)?.timed;
        self.meter.add(&timed, false);
        self.has_just_failed.store(!timed.answer.is_solved(), Ordering::Relaxed);
        Ok(if timed.answer.is_solved() { Judgement::Holds } else { Judgement::Fails })
    }

    fn is_provisional(&self) -> bool {
        true
    }

    fn is_milestone_due(&self) -> bool {
        self.property.is_milestone_due()
    }

    fn distrust(&self) {
        if self.has_just_failed.load(Ordering::Relaxed) {
            self.is_always_asked.store(true, Ordering::Relaxed);
        } else {
            self.property.distrust();
        }
    }
}
