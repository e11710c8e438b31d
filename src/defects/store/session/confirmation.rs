//! Confirms a witness, and compares the target with another version on it.

use std::time::Duration;

use super::Session;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::candidate::REFERENCE_SHARE;
use crate::defects::oracle::comparison::{Comparison, Versions};
use crate::defects::oracle::performance::{
    Confirmation, Confirmed, PerScript, RunRow, Step, Verdict, longest_reference,
};
use crate::defects::oracle::prover::Prover;
use crate::defects::store::analysis::SolverAccess;
use crate::defects::store::examine::{Depth, Runs, Work};
use crate::smt::smtlib::script::Script;
use crate::solvers::solver::installed::SAFE_MODE;
use crate::solvers::solver::process::Interrupt;

/// A form of a target without a seed profile gets the confirm limit divided by this, so that four
/// add a quarter to one run.
const FORM_SHARE: u32 = 16;
const SHORTEST_FORM: Duration = Duration::from_millis(250);
/// A form gets at least so many times what the reference took, so that noise is no failure.
const LEAST_FACTOR: f64 = 4.0;

impl Session {
    pub(super) fn confirm(
        &self,
        script: &Script,
        depth: Depth,
        runs: Runs<'_>,
        work: &Work<'_>,
    ) -> Result<Verdict, OracleError> {
        let interrupt = work.interrupt;
        // A run of format 2 has left all runs of a full confirmation.
        let is_full = depth == Depth::Full || runs.known.len() >= self.limits.usual_runs() as usize;
        let confirmation = Confirmation {
            target: &self.target,
            reference: self.references.answering(script, self.limit(), interrupt)?.prover(),
            verifiers: &self.verifiers(),
            settings: if is_full { self.limits } else { self.first_limits() },
            pool: work.threads,
        };
        let limits = PerScript {
            seeds: if is_full { self.limit() } else { self.short_limit() },
            reference: self.longest_reference(),
            is_users: !self.has_fuzzed_scripts,
        };

        // A release confirmed in safe mode too, and its store has those runs.
        let known: Vec<RunRow> =
            runs.known.iter().filter(|run| !run.command.contains(SAFE_MODE)).cloned().collect();
        confirmation.confirm_with(script, limits, &known, runs.on_run, interrupt)
    }

    /// The most CPU time that the reference may take. A search finds enough scripts on which it is
    /// quick, but a user has one.
    pub(super) fn longest_reference(&self) -> Duration {
        let tenth = self.limits.search_limit / REFERENCE_SHARE;
        if self.has_users_scripts {
            longest_reference(self.limits.search_limit, self.limits.confirm_limit)
        } else {
            tenth
        }
    }

    /// Whether the reference is another version, and the target's failure on a script may be luck.
    pub(crate) fn may_be_luck(
        &self,
        script: &Script,
        interrupt: &Interrupt,
    ) -> Result<bool, OracleError> {
        let versions = Versions {
            target: &self.target,
            other: &self.references,
            limit: self.short_limit(),
            on_run: &|_| {},
            is_over: &|| false,
            interrupt,
        };
        Ok(self.setting.has_versions && versions.compare(script, None)?.may_be_luck())
    }

    /// Compares the target with the version `other`, which takes `other_seconds` if it is not the
    /// reference. `None` for a defect of memory, which short runs cannot show.
    pub(super) fn compare_with(
        &self,
        other: &dyn Prover,
        other_seconds: f64,
        script: &Script,
        confirmed: &Confirmed,
        work: &Work<'_>,
    ) -> Result<Option<Comparison>, OracleError> {
        if confirmed.gigabytes().is_some() {
            return Ok(None);
        }

        let reference = confirmed.runs.iter().filter(|row| matches!(row.step, Step::Reference(_)));
        let slowest = reference.map(|row| row.timed.cpu_seconds).fold(other_seconds, f64::max);
        let least = Duration::from_millis((1e3 * LEAST_FACTOR * slowest) as u64);
        let share = (self.limits.confirm_limit / FORM_SHARE).max(SHORTEST_FORM);
        let short = self.short_limit().min(share);

        let versions = Versions {
            target: &self.target,
            other,
            limit: short.max(least).min(self.limits.confirm_limit),
            on_run: &|timed| work.meter.add(timed, false),
            is_over: &|| work.is_over(),
            interrupt: work.interrupt,
        };
        versions.compare(script, Some(confirmed)).map(Some)
    }
}
