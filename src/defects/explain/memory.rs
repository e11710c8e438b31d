//! How fast a solver's memory grows while it is stuck.

use std::fmt;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::defects::oracle::OracleError;
use crate::defects::oracle::judge::Judge;
use crate::defects::oracle::prover::Prover;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::evaluation::Timed;

/// Allocators and a solver's start explain smaller changes.
const LEAST_MEGABYTES: u64 = 32;
/// The early run takes a third of the late one's time, and at most this.
const LONGEST_EARLY_RUN: Duration = Duration::from_secs(1);

/// The peaks of an early and a late stop of the same run.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct MemoryGrowth {
    seconds: [f64; 2],
    megabytes: [u64; 2],
}

impl MemoryGrowth {
    /// Stops the target earlier than in its `late` run. `None` if the memory hardly grows.
    pub(crate) fn measure(
        script: &Script,
        target: &dyn Prover,
        late: &Timed,
        judge: Judge<'_>,
    ) -> Result<Option<Self>, OracleError> {
        if count_megabytes(late) < 2 * LEAST_MEGABYTES {
            return Ok(None);
        }

        let limit = Duration::from_secs_f64(late.cpu_seconds / 3.0).min(LONGEST_EARLY_RUN);
        let early = judge.without_log().run(target, script, limit)?.timed;
        Ok(MemoryGrowth::between(&early, late))
    }

    fn between(early: &Timed, late: &Timed) -> Option<Self> {
        let seconds = [early.cpu_seconds, late.cpu_seconds];
        let megabytes = [early, late].map(count_megabytes);

        // A peak of 0 was not measured.
        let grows = megabytes[0] > 0 && megabytes[1] >= megabytes[0] + LEAST_MEGABYTES;
        (grows && seconds[1] > seconds[0]).then_some(MemoryGrowth { seconds, megabytes })
    }

    /// As in "78 MB a second".
    pub(crate) fn rate(self) -> String {
        let gain = (self.megabytes[1] - self.megabytes[0]) as f64;
        let rate = gain / (self.seconds[1] - self.seconds[0]);
        format!("{rate:.0$} MB a second", usize::from(rate < 10.0))
    }
}

fn count_megabytes(run: &Timed) -> u64 {
    run.peak_memory_bytes.div_ceil(1_000_000)
}

/// A sentence.
impl fmt::Display for MemoryGrowth {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let MemoryGrowth { seconds: [early, late], megabytes: [first, last] } = self;
        write!(
            f,
            "The memory grows by {}: {first} MB after {early:.1} s, and {last} MB after {late:.1} s.",
            self.rate()
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use msf_solvers::solver::answer::Answer;

    fn stop(seconds: f64, megabytes: u64) -> Timed {
        Timed { peak_memory_bytes: megabytes * 1_000_000, ..Timed::new(Answer::Timeout, seconds) }
    }

    #[test]
    fn growth_is_told_with_its_rate() {
        let growth = MemoryGrowth::between(&stop(0.7, 138), &stop(2.2, 255)).expect("it grows");
        assert_eq!(
            growth.to_string(),
            "The memory grows by 78 MB a second: 138 MB after 0.7 s, and 255 MB after 2.2 s."
        );
    }

    #[test]
    fn memory_that_is_large_from_the_start_or_unmeasured_does_not_grow() {
        assert_eq!(MemoryGrowth::between(&stop(1.0, 500), &stop(9.0, 510)), None);
        assert_eq!(MemoryGrowth::between(&stop(0.001, 0), &stop(9.0, 510)), None);
    }
}
