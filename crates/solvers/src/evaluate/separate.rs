//! The three solver runs of one evaluation as separate jobs. They give the observation that they
//! would give one after the other, but a slow script takes one limit and not three.

use std::sync::Arc;

use parking_lot::Mutex;

use super::evaluation::{BredScript, Observation, Timed};
use super::evaluator::{EvaluateError, Evaluator, time};
use super::observed::Observed;
use super::runtime::is_valid;
use crate::solver::process::Interrupt;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Target,
    Observed,
    Reference,
}

impl Role {
    /// The runs that tend to take longest come first.
    pub const ALL: [Role; 3] = [Role::Target, Role::Observed, Role::Reference];
}

/// One evaluation, whose runs may be made in any order and on any threads.
#[derive(Debug)]
pub struct SeparateRuns<'a> {
    /// It must not be frugal, because its target's limit would depend on the reference's answer.
    evaluator: &'a Evaluator,
    pub bred: Arc<BredScript>,
    ended: Mutex<Ended>,
}

#[derive(Debug, Default)]
struct Ended {
    /// With the CPU seconds of all its timings.
    target: Option<Result<(Timed, f64), EvaluateError>>,
    observed: Option<Result<Observed, EvaluateError>>,
    reference: Option<Result<Timed, EvaluateError>>,
}

impl<'a> SeparateRuns<'a> {
    pub fn new(evaluator: &'a Evaluator, bred: Arc<BredScript>) -> Self {
        SeparateRuns { evaluator, bred, ended: Mutex::default() }
    }

    /// Makes one run. The last of the three to end returns the observation.
    pub fn run(
        &self,
        role: Role,
        interrupt: &Interrupt,
    ) -> Option<Result<Observation, EvaluateError>> {
        let Evaluator { target, reference, observe, limit, .. } = self.evaluator;
        let script = &self.bred.script;
        let may_begin = if interrupt.is_set() { Err(EvaluateError::Interrupted) } else { Ok(()) };
        let ended = || self.ended.lock();

        match role {
            Role::Target => {
                let run =
                    may_begin.and_then(|()| self.evaluator.time_target(script, *limit, interrupt));
                ended().target = Some(run);
            }
            Role::Observed => {
                let run = may_begin.and_then(|()| observe.run(script, target, interrupt));
                ended().observed = Some(run);
            }
            Role::Reference => {
                let run = may_begin.and_then(|()| time(script, reference, *limit, interrupt));
                ended().reference = Some(run);
            }
        }
        ended().take_observation()
    }
}

impl Ended {
    fn take_observation(&mut self) -> Option<Result<Observation, EvaluateError>> {
        match std::mem::take(self) {
            Ended {
                target: Some(target),
                observed: Some(observed),
                reference: Some(reference),
            } => Some(combine(target, observed, reference)),
            unfinished => {
                *self = unfinished;
                None
            }
        }
    }
}

/// The observed run of a script that the target refuses does not count, even if it failed.
fn combine(
    target: Result<(Timed, f64), EvaluateError>,
    observed: Result<Observed, EvaluateError>,
    reference: Result<Timed, EvaluateError>,
) -> Result<Observation, EvaluateError> {
    let reference = reference?;
    let (target, target_seconds) = target?;
    let observed = if is_valid(&target) { observed? } else { Observed::default() };

    Ok(observed.with_timings(target, target_seconds, reference))
}
