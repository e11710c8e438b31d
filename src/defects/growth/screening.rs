//! A search's quick look at a template: the size doubles while the target falls behind.

use std::cell::RefCell;

use super::Result;
use super::function::Function;
use super::growing::Growing;
use super::timer::{Measured, NOTICEABLE, SizedScript, Timer};
use crate::defects::explain::stacks::Stacks;
use crate::defects::oracle::judge::thresholds::{SHORTEST_LIMIT, TRIAL_FACTOR};
use crate::defects::oracle::role::Role;
use msf_smt::template::{MOST_BYTES, Measure, Template};

const FIRST_SIZE: u32 = 6;
/// CPU seconds of a run at the first size. A script that is slow there needs no template.
const FIRST_LIMIT: f64 = 0.1;
/// So many seconds are added to each time, so that noise makes no ratio.
const NOISE: f64 = 0.002;
/// The target gets only so many of those seconds until the reference has answered. Most scripts
/// that turn hard at once do so for both solvers.
const FIRST_WORK: f64 = 0.04;
/// The target is slow if it takes so many seconds, and longer than a trial gets.
pub(super) const SLOW_SECONDS: f64 = 0.2;
/// It must take so many times that if it has turned slow at once, because no trend supports it.
const SUDDEN: f64 = 1.5;
/// A reference that takes longer leaves no room for a confirmation.
const LONGEST_REFERENCE: f64 = 0.15;
/// A confirmation needs up to so many times the slow size, which the reference must answer in so many
/// seconds.
const ROOM: u32 = 4;
const ROOM_LIMIT: f64 = 0.5;
/// The size doubles while the ratio of the times rises by this factor.
const LEAST_RISE: f64 = 1.25;
/// A recursion of this depth overflows a stack of 8 MB if each level takes 256 bytes.
const OVERFLOW_DEPTH: u32 = 32_768;

/// How long the size goes on doubling.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Patience {
    WhileFallingBehind,
    /// Counts have shown growth that a small constant may hide from the clock.
    WhileReferenceIsQuick,
}

/// What a template has shown.
#[derive(Debug, Default)]
pub(crate) struct Screening {
    /// How much faster the target's time has grown than the reference's, as a binary logarithm.
    pub(crate) difference: f64,
    pub(crate) slow: Option<Slow>,
    /// The functions of an instrumented target whose counts grow faster than the size.
    pub(crate) counted: Vec<u32>,
    /// The name of the target's answer, if it has solved no size.
    pub(crate) failure: Option<String>,
}

/// A size at which the target is slow, with both runs.
#[derive(Debug)]
pub(crate) struct Slow {
    pub(crate) growing: Growing,
    pub(crate) target: Measured,
    pub(crate) reference: Measured,
}

/// Both runs at one size.
struct Look {
    size: u32,
    bytes: usize,
    target: Measured,
    reference: Measured,
    /// Of a run that was expected to be the last one.
    stacks: Option<Stacks>,
}

impl Look {
    fn ratio(&self) -> f64 {
        (self.target.seconds + NOISE) / (self.reference.seconds + NOISE)
    }

    /// The seconds from which the target's time on the next script has outgrown both that script
    /// and the reference's time. The seconds of its `start` do not grow with the script.
    fn behind_from(&self, start: f64, bytes: usize, reference: &Measured) -> f64 {
        let longer = bytes as f64 / self.bytes as f64;
        let in_step = self.ratio() * (reference.seconds + NOISE);

        LEAST_RISE * in_step.max(start + longer * (self.target.seconds - start))
    }
}

fn slow_from(reference: &Measured) -> f64 {
    SLOW_SECONDS.max(TRIAL_FACTOR * reference.seconds)
}

pub(crate) fn screen(
    template: &Template,
    patience: Patience,
    timer: &dyn Timer,
) -> Result<Screening> {
    let climb = Climb { template, patience, timer, answered: RefCell::default() };
    let screening = climb.screen()?;
    climb.try_overflow()?;
    Ok(screening)
}

/// No run of the target is longer than its verdict needs, so a look that runs out is slow.
struct Climb<'a> {
    template: &'a Template,
    patience: Patience,
    timer: &'a dyn Timer,
    /// The target's last run that ended with an answer, and its size.
    answered: RefCell<Option<(u32, Measured)>>,
}

impl Climb<'_> {
    fn screen(&self) -> Result<Screening> {
        let target = self.time_target(FIRST_SIZE, FIRST_LIMIT)?;
        if !target.solved {
            return Ok(Screening { failure: Some(target.result), ..Screening::default() });
        }

        let reference = self.timer.time(Role::Reference, self.at(FIRST_SIZE), FIRST_LIMIT)?;
        let first = Look { size: FIRST_SIZE, bytes: 0, target, reference, stacks: None };
        let noticeable = if first.reference.solved { self.find_noticeable(&first)? } else { None };
        let Some(noticeable) = noticeable else { return Ok(Screening::default()) };

        let last = self.follow(noticeable, first.target.seconds)?;
        let difference = libm::log2(last.ratio() / first.ratio());
        if !last.target.ran_out {
            return Ok(Screening { difference, ..Screening::default() });
        } else if !(self.is_patient() || self.has_room(last.size)?) {
            return Ok(Screening::default());
        }
        Ok(Screening { difference, slow: Some(self.name_function(last)?), ..Screening::default() })
    }

    /// Whether the reference stays quick beyond this size. If both solvers grow, a reduction is dear
    /// and mostly ends at a constant factor.
    fn has_room(&self, size: u32) -> Result<bool> {
        let factor = if self.count_bytes(ROOM / 2 * size).is_some() { ROOM } else { ROOM / 2 };
        Ok(self.timer.time(Role::Reference, self.at(factor * size), ROOM_LIMIT)?.solved)
    }

    /// Most sizes get no run of the reference. One at which the target changes its answer does, so
    /// that the timer sees a contradiction.
    fn time_target(&self, size: u32, limit: f64) -> Result<Measured> {
        let target = self.timer.time(Role::Target, self.at(size), limit)?;

        if target.solved
            && let Some((_, before)) = self.answered.replace(Some((size, target.clone())))
            && before.result != target.result
        {
            self.timer.time(Role::Reference, self.at(size), LONGEST_REFERENCE)?;
        }
        Ok(target)
    }

    /// Runs the target on a term that is deep enough to crash it, unless that would take too long.
    fn try_overflow(&self) -> Result<()> {
        let Some((size, run)) = self.answered.take() else { return Ok(()) };
        let expected = run.seconds * f64::from(OVERFLOW_DEPTH) / f64::from(size);

        let is_deeper = self.template.measure() == Measure::Depth && size < OVERFLOW_DEPTH;
        if is_deeper && expected <= 2.0 * SHORTEST_LIMIT.as_secs_f64() {
            self.timer.time(Role::Target, self.at(OVERFLOW_DEPTH), SHORTEST_LIMIT.as_secs_f64())?;
        }
        Ok(())
    }

    fn at(&self, size: u32) -> SizedScript<'_> {
        SizedScript { template: self.template, size }
    }

    /// `None` if a confirmation would have no room for a further doubling.
    fn count_bytes(&self, size: u32) -> Option<usize> {
        let bytes = self.template.text(size)?.len();
        (bytes.max(size as usize) <= MOST_BYTES / 2).then_some(bytes)
    }

    fn is_patient(&self) -> bool {
        self.patience == Patience::WhileReferenceIsQuick
    }

    /// The first size at which the target takes a noticeable time, unless the reference does too.
    fn find_noticeable(&self, first: &Look) -> Result<Option<Look>> {
        let start = first.target.seconds;
        let mut size = first.size;
        let mut work = 0.0;

        loop {
            let factor = if work < NOTICEABLE / 2.0 { 4 } else { 2 };
            size *= factor;
            let Some(bytes) = self.count_bytes(size) else { return Ok(None) };

            let target = self.time_target(size, start + FIRST_WORK)?;
            let linear = f64::from(factor) * work;
            work = target.seconds - start;
            if !(target.solved || target.ran_out) {
                return Ok(None);
            } else if work < NOTICEABLE {
                continue;
            }

            // A time that has only kept up with the size must be far above the reference's.
            let lead =
                if target.ran_out || work > linear { LEAST_RISE } else { TRIAL_FACTOR / 2.0 };
            let limit = if self.is_patient() { LONGEST_REFERENCE } else { target.seconds / lead };
            let reference = self.timer.time(Role::Reference, self.at(size), limit)?;

            let look = Look { size, bytes, target, reference, stacks: None };
            return if look.reference.solved { self.finish(look) } else { Ok(None) };
        }
    }

    /// Gives the target enough time to be slow, if it has run out of the first short limit.
    fn finish(&self, look: Look) -> Result<Option<Look>> {
        if look.target.solved {
            return Ok(Some(look));
        }

        let limit = SUDDEN * slow_from(&look.reference);
        let (target, stacks) = self.timer.sample(self.at(look.size), limit)?;
        let is_usable = target.solved || target.ran_out;
        Ok(is_usable.then_some(Look { target, stacks: Some(stacks), ..look }))
    }

    /// Doubles the size while the target falls behind.
    fn follow(&self, mut last: Look, start: f64) -> Result<Look> {
        let mut has_trend = false;

        while last.target.solved {
            let size = 2 * last.size;
            let Some(bytes) = self.count_bytes(size) else { break };

            let longest = if self.is_patient() { 2.0 } else { 1.0 } * LONGEST_REFERENCE;
            let reference = self.timer.time(Role::Reference, self.at(size), longest)?;
            if !reference.solved {
                break;
            }

            let behind = last.behind_from(start, bytes, &reference);
            let limit = behind.max(slow_from(&reference));
            let (target, stacks) = if has_trend {
                let (target, stacks) = self.timer.sample(self.at(size), limit)?;
                (target, Some(stacks))
            } else {
                (self.time_target(size, limit)?, None)
            };

            has_trend = target.ran_out || (target.solved && target.seconds >= behind);
            if !(has_trend || (self.is_patient() && target.solved)) {
                break;
            }
            last = Look { size, bytes, target, reference, stacks };
        }
        Ok(last)
    }

    fn name_function(&self, look: Look) -> Result<Slow> {
        let Look { size, target, reference, stacks, .. } = look;
        let mut growing = Growing {
            template: self.template.clone(),
            size,
            reference_seconds: reference.seconds,
            ..Growing::default()
        };

        let stacks = match stacks {
            Some(stacks) => stacks,
            None => self.timer.sample(self.at(size), growing.sample_limit())?.1,
        };
        growing.function = Function::of(&stacks);
        Ok(Slow { growing, target, reference })
    }
}
