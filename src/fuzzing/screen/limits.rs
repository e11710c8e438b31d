//! The limits of screening, and their calibration on this solver and machine.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::{failure, target};
use crate::defects::oracle::candidate::REFERENCE_SHARE;
use crate::defects::oracle::prover::Question;
use crate::defects::oracle::references::References;
use msf_smt::smtlib::parser::{ParseOptions, parse};
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::EvaluateError;
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::Interrupt;
use msf_support::order::Order;

/// The last limit is the run's divided by this. Many candidates are answered within the whole
/// limit after all, but a longer run would slow every search.
const LAST_SHARE: u32 = 8;
/// The shortest last limit, unless the run's is shorter.
const SHORTEST_LAST: Duration = Duration::from_millis(125);
/// The first limit is this many times the target's median run, and the last one at least twice
/// that.
const FACTOR: f64 = 3.0;
/// About what a reference costs: below that, it is cheaper to let the target go on.
const SHORTEST_FIRST: Duration = Duration::from_millis(25);
/// The short limit of the references is their quickest run and the run's limit divided by this.
const SHORT_REFERENCE_SHARE: u32 = 40;
/// The longest run of the calibration.
const LONGEST_CALIBRATION: Duration = Duration::from_millis(250);
/// Runs of a trivial script of which the quickest is a solver's start. The first ones are new
/// processes.
const TRIVIAL_RUNS: usize = 6;
/// A run that did less work than this says little about the solver's rate.
const LEAST_WORK: u64 = 2000;

/// The limits of screening. Times are CPU time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct ScreeningLimits {
    /// After which the target is paused.
    #[serde(with = "seconds")]
    pub(crate) first: Duration,
    /// Of each reference, where the references often give no answer.
    #[serde(with = "seconds")]
    pub(crate) reference_short: Duration,
    /// Of each reference otherwise.
    #[serde(with = "seconds")]
    pub(crate) reference_long: Duration,
    /// Of the target's whole run. A script that uses it up is a candidate.
    #[serde(with = "seconds")]
    pub(crate) last: Duration,
    /// The same in the target's own units, if it counts its work. Some loops never look at it, so
    /// both limits hold.
    pub(crate) last_work: Option<u64>,
}

impl ScreeningLimits {
    /// Those of a run with this `limit`, from the solvers' runs on a trivial script and the
    /// target's on a few of the run's.
    pub(crate) fn calibrated(
        solver: &Solver,
        references: &References,
        scripts: &[Script],
        limit: Duration,
        interrupt: &Interrupt,
    ) -> Result<Self, EvaluateError> {
        let run = |script: &Script, limit| {
            target::run(
                solver,
                script,
                target::Step { limit, ..target::Step::default() },
                interrupt,
            )
        };
        let longest = (limit / 4).min(LONGEST_CALIBRATION);
        let trivial = parse(&solver.profile.self_test.satisfiable(), "", &ParseOptions::default())
            .unwrap_or_default();
        let question = Question::new(&trivial, longest);
        let (mut start, mut of_references) = (f64::INFINITY, f64::INFINITY);
        for _ in 0..TRIVIAL_RUNS {
            start = start.min(run(&trivial, longest)?.timed.cpu_seconds);
            of_references =
                of_references.min(references.slowest(&question, interrupt).map_err(failure)?);
        }
        // Only the median counts, so a run far above a trivial one need not end.
        let patience = milliseconds(2.0 * FACTOR * start).max(SHORTEST_LAST / 2).min(longest);
        let mut runs = vec![(start, None)];
        for script in scripts {
            let run = run(script, patience)?;
            // A script that is not run says nothing.
            runs.extend((run.timed.cpu_seconds > 0.0).then_some((run.timed.cpu_seconds, run.work)));
        }
        Ok(ScreeningLimits::fitted(runs, milliseconds(of_references), limit))
    }

    /// The limits for these CPU seconds and counts of work of the target, and this quickest run of
    /// the references.
    fn fitted(mut runs: Vec<(f64, Option<u64>)>, of_references: Duration, limit: Duration) -> Self {
        runs.order_by(|one, other| one.0.total_cmp(&other.0));
        let [start, median] =
            [0, runs.len() / 2].map(|place| runs.get(place).map_or(0.0, |(seconds, _)| *seconds));
        let first = milliseconds(FACTOR * median).max(SHORTEST_FIRST);
        // A solver that is slow to start must not seem slow on every script.
        let last = (limit / LAST_SHARE).max(SHORTEST_LAST).max(2 * first).min(limit);
        let rate = |&(seconds, work): &(f64, Option<u64>)| {
            Some(
                work.filter(|work| *work >= LEAST_WORK)? as f64
                    / (seconds - start).max(seconds / 2.0),
            )
        };
        let fastest = runs.iter().filter_map(rate).reduce(f64::max);
        let reference_long = limit / REFERENCE_SHARE;
        ScreeningLimits {
            first: first.min(last / 2),
            reference_short: (of_references + limit / SHORT_REFERENCE_SHARE).min(reference_long),
            reference_long,
            last,
            last_work: fastest.map(|rate| {
                ((rate * last.as_secs_f64()) as u64).clamp(LEAST_WORK, u32::MAX.into())
            }),
        }
    }
}

/// Rounded up to whole milliseconds, one at least.
fn milliseconds(seconds: f64) -> Duration {
    Duration::from_millis(((seconds * 1e3 - 1e-6).ceil() as u64).max(1))
}

/// Durations as seconds.
mod seconds {
    use std::time::Duration;

    use serde::{Deserialize, Deserializer, Serializer};

    pub(super) fn serialize<S: Serializer>(
        time: &Duration,
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        serializer.serialize_f64(time.as_secs_f64())
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(
        deserializer: D,
    ) -> Result<Duration, D::Error> {
        let time = Duration::try_from_secs_f64(f64::deserialize(deserializer)?).ok();
        time.filter(|time| !time.is_zero())
            .ok_or_else(|| serde::de::Error::custom("expected seconds above 0"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fitted(runs: &[(f64, Option<u64>)]) -> (u128, u128, Option<u64>) {
        let limits = ScreeningLimits::fitted(
            runs.to_vec(),
            Duration::from_millis(3),
            Duration::from_secs(1),
        );
        assert_eq!(
            [limits.reference_short, limits.reference_long],
            [28, 100].map(Duration::from_millis)
        );
        (limits.first.as_millis(), limits.last.as_millis(), limits.last_work)
    }

    #[test]
    fn the_limits_follow_the_median_run_within_bounds() {
        assert_eq!(fitted(&[(0.05, None), (0.01, None), (0.004, None)]), (30, 125, None));
        assert_eq!(fitted(&[(0.001, None)]), (25, 125, None));
        assert_eq!(fitted(&[(0.05, None)]), (150, 300, None));
        assert_eq!(fitted(&[(0.25, None)]), (500, 1000, None));
        assert_eq!(fitted(&[]), (25, 125, None));
    }

    #[test]
    fn a_solver_that_counts_its_work_gets_what_it_does_in_the_last_limit() {
        let unit = 1.0 / 256.0;
        let runs = [(unit, Some(20)), (2.0 * unit, Some(900)), (9.0 * unit, Some(8000))];
        assert_eq!(fitted(&runs), (25, 125, Some(32_000)));
    }
}
