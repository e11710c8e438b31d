//! A search's quick look at a template: the size doubles while the target falls behind.

use super::Result;
use super::function::Function;
use super::growing::Growing;
use super::timer::{Measured, SizedScript, Timer};
use crate::defects::oracle::role::Role;
use msf_smt::template::{MOST_BYTES, Template};

const FIRST_SIZE: u32 = 6;
/// CPU seconds of a run at the first size. A script that is slow there needs no template.
const FIRST_LIMIT: f64 = 0.1;
/// CPU seconds beyond those of the first size from which a time says something. This is added to
/// each time a tenth, so that noise makes no ratio.
const NOTICEABLE: f64 = 0.02;
/// The target gets only so many of those seconds until the reference has answered. Most scripts
/// that turn hard at once do so for both solvers.
const FIRST_WORK: f64 = 0.06;
/// The target is slow if it takes so many seconds, and so many times the reference's.
const SLOW_SECONDS: f64 = 0.3;
const SLOW_RATIO: f64 = 6.0;
/// A reference that takes longer leaves no room for a confirmation.
const LONGEST_REFERENCE: f64 = 0.3;
/// The size doubles while the ratio of the times rises by this factor.
const LEAST_RISE: f64 = 1.25;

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
}

impl Look {
    fn ratio(&self) -> f64 {
        (self.target.seconds + NOTICEABLE / 10.0) / (self.reference.seconds + NOTICEABLE / 10.0)
    }

    fn is_slow(&self) -> bool {
        self.target.seconds >= SLOW_SECONDS && self.ratio() >= SLOW_RATIO
    }

    /// The limit at which the target is slow on the next script, and has fallen behind.
    fn next_limit(&self, bytes: usize) -> f64 {
        let longer = (bytes as f64 / self.bytes as f64).max(2.0);
        let behind = LEAST_RISE * self.target.seconds;
        LEAST_RISE * longer * behind.max(SLOW_RATIO * self.reference.seconds)
    }

    /// Whether the target's time has outgrown both the reference's and the script.
    fn has_fallen_behind(&self, before: &Look) -> bool {
        let longer = self.bytes as f64 / before.bytes as f64;
        self.ratio() >= LEAST_RISE * before.ratio()
            && self.target.seconds >= LEAST_RISE * longer * before.target.seconds
    }
}

pub(crate) fn screen(
    template: &Template,
    patience: Patience,
    timer: &dyn Timer,
) -> Result<Screening> {
    let at = |size| SizedScript { template, size };
    let target = timer.time(Role::Target, at(FIRST_SIZE), FIRST_LIMIT)?;
    if !target.solved {
        return Ok(Screening { failure: Some(target.result), ..Screening::default() });
    }

    let reference = timer.time(Role::Reference, at(FIRST_SIZE), FIRST_LIMIT)?;
    let first = Look { size: FIRST_SIZE, bytes: 0, target, reference };
    let last =
        if first.reference.solved { climb(template, &first, patience, timer)? } else { None };
    let Some(last) = last else { return Ok(Screening::default()) };

    let difference = libm::log2(last.ratio() / first.ratio());
    if !last.is_slow() {
        return Ok(Screening { difference, ..Screening::default() });
    }

    let Look { size, target, reference, .. } = last;
    let mut growing = Growing {
        template: template.clone(),
        size,
        reference_seconds: reference.seconds,
        ..Growing::default()
    };
    growing.function = Function::of(&timer.sample(at(size), growing.sample_limit())?.1);
    Ok(Screening {
        difference,
        slow: Some(Slow { growing, target, reference }),
        ..Screening::default()
    })
}

/// The last size at which the target has taken a noticeable time, and fallen behind.
fn climb(
    template: &Template,
    first: &Look,
    patience: Patience,
    timer: &dyn Timer,
) -> Result<Option<Look>> {
    let mut size = first.size;
    let mut work = 0.0;
    let mut last: Option<Look> = None;

    loop {
        size *= if work < NOTICEABLE / 4.0 { 4 } else { 2 };
        // A confirmation needs room for a further doubling.
        let bytes = template.text(size).map_or(MOST_BYTES, |it| it.len());
        if bytes.max(size as usize) > MOST_BYTES / 2 {
            return Ok(last);
        }

        let sized = SizedScript { template, size };
        let short = first.target.seconds + FIRST_WORK;
        let limit = last.as_ref().map_or(short, |it| it.next_limit(bytes).max(SLOW_SECONDS));
        let mut target = timer.time(Role::Target, sized, limit)?;
        work = target.seconds - first.target.seconds;
        if !(target.solved || target.ran_out) {
            return Ok(last);
        } else if work < NOTICEABLE {
            continue;
        }

        let is_patient = patience == Patience::WhileReferenceIsQuick;
        let limit = if is_patient { f64::INFINITY } else { target.seconds / LEAST_RISE };
        let limit = limit.min(LONGEST_REFERENCE);
        let reference = timer.time(Role::Reference, sized, limit)?;
        if last.is_none() && target.ran_out && reference.solved {
            let slow = SLOW_SECONDS.max(LEAST_RISE * SLOW_RATIO * reference.seconds);
            target = timer.time(Role::Target, sized, slow)?;
        }

        let look = Look { size, bytes, target, reference };
        let keeps_up = last.as_ref().is_some_and(|it| !look.has_fallen_behind(it));
        if !look.reference.solved || (keeps_up && (!is_patient || look.is_slow())) {
            return Ok(last);
        } else if look.is_slow() || look.target.ran_out {
            return Ok(Some(look));
        }
        last = Some(look);
    }
}
