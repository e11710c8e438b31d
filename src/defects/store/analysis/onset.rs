//! Finds the releases between the reference and the target in which a script fails.

use super::diagnosis::Baseline;
use super::{Analysis, Result};
use crate::defects::cause::Onset;
use crate::defects::oracle::judge::thresholds::slower_than;
use crate::defects::oracle::prover::Prover;
use msf_solvers::evaluate::runtime::ran_out;
use msf_solvers::solver::profile::Version;

/// How far back the releases are tried.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Scan {
    /// Grouping needs no more.
    ToLastGood,
    /// A report also lists the earlier releases.
    All,
}

impl Analysis<'_> {
    /// The onset of a script that the reference answers; `None` if no release between the two
    /// solvers is set up.
    pub(super) fn find_onset(&self, baseline: &Baseline<'_>, scan: Scan) -> Result<Option<Onset>> {
        // A user is told that the release is slower, so it must be as much slower as in `compare`.
        // A growth defect has its own limit.
        let limit = if self.thresholds.is_users() && self.fit.least_trial.is_zero() {
            slower_than(baseline.run.cpu_seconds).min(self.thresholds.limit)
        } else {
            baseline.trial_limit
        };

        let releases = self.solvers.releases();
        if releases.is_empty() {
            return Ok(None);
        }

        let mut answering = Vec::new();
        let mut failing = Vec::new();
        // Bisection would miss a release that answers between two that fail.
        for release in releases.into_iter().rev() {
            let timed = self.run(release, baseline.script, limit)?;
            // A refusal tells nothing. Neither does the opposite answer, nor an `unknown` on a slow
            // script.
            let is_telling = !timed.answer.is_refusal() && !timed.answer.is_solved();
            let gives_up = self.symptom.ends_early() && is_telling;
            if timed.answer == baseline.run.answer {
                answering.extend(version_of(release));
                if scan == Scan::ToLastGood {
                    break;
                }
            } else if gives_up || ran_out(&timed, limit) {
                failing.extend(version_of(release));
            }
        }
        answering.reverse();
        failing.reverse();

        let Some(good) = answering.pop().or_else(|| version_of(self.solvers.reference())) else {
            return Ok(None);
        };
        let later = failing.split_off(failing.partition_point(|it| *it < good));
        let bad = later.into_iter().next().or_else(|| version_of(self.solvers.target()));
        Ok(bad.map(|bad| Onset { good, bad, also_good: answering, also_bad: failing }))
    }
}

fn version_of(prover: &dyn Prover) -> Option<Version> {
    prover.version().parse().ok()
}
