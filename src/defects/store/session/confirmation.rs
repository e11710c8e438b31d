//! Confirms a witness, and compares the target with another version on it.

use std::time::Duration;

use super::Session;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::candidate::REFERENCE_SHARE;
use crate::defects::oracle::comparison::Comparison;
use crate::defects::oracle::performance::{
    Confirmation, Confirmed, PerScript, RunRow, Step, Verdict,
};
use crate::defects::oracle::prover::{Prover, Question};
use crate::defects::store::entry::Entry;
use crate::defects::store::examine::{Runs, Work};
use crate::smt::smtlib::script::Script;
use crate::solvers::solver::installed::SAFE_MODE;
use crate::solvers::solver::process::Interrupt;

/// A form of a target without a seed profile gets the confirm limit divided by this, so that four
/// add a quarter to one run.
const FORM_SHARE: u32 = 16;
/// But it gets so many times what the reference took, so that noise is no failure.
const LEAST_FACTOR: f64 = 4.0;

impl Session {
    pub(super) fn confirmation(
        &self,
        script: &Script,
        is_full: bool,
        runs: Runs<'_>,
        interrupt: &Interrupt,
    ) -> Result<Verdict, OracleError> {
        let verifiers: Vec<&dyn Prover> =
            self.verifiers.iter().map(|prover| prover as &dyn Prover).collect();
        let reference =
            self.references.answering(script, self.limits.search_limit, interrupt)?.prover();
        // A run of format 2 has left all runs of a full one.
        let (settings, seed_limit) =
            if is_full || runs.known.len() >= self.limits.usual_runs() as usize {
                (self.limits, self.limits.search_limit)
            } else {
                (self.first_limits(), self.short_limit())
            };
        // A release confirmed in safe mode too, and its store has those runs.
        let known: Vec<RunRow> =
            runs.known.iter().filter(|run| !run.command.contains(SAFE_MODE)).cloned().collect();
        Confirmation {
            target: &self.target,
            reference,
            verifiers: &verifiers,
            settings,
            pool: &self.pool,
        }
        .confirm_with(
            script,
            PerScript {
                seeds: seed_limit,
                reference: self.longest_reference(),
                is_users: !self.has_fuzzed_scripts,
            },
            &known,
            runs.on_run,
            interrupt,
        )
    }

    /// The most CPU time that the reference may take. A search finds enough scripts on which it is
    /// quick, but a user has one.
    fn longest_reference(&self) -> Duration {
        let tenth = self.limits.search_limit / REFERENCE_SHARE;
        if self.has_users_scripts {
            self.limits.search_limit.min(self.limits.confirm_limit / 2)
        } else {
            tenth
        }
    }

    /// Lets the reference take half as much again as it needs for a user's script, as `reduce`
    /// does.
    pub(super) fn follow_reference(
        &self,
        entry: &Entry,
        work: &mut Work<'_>,
    ) -> Result<(), OracleError> {
        if !self.has_users_scripts {
            return Ok(());
        }
        let (limit, tenth) = (self.longest_reference(), self.limits.search_limit / REFERENCE_SHARE);
        let question = Question { script: entry.script(), seed: None, limit, check_model: false };
        let timed = self.references.ask(&question, work.interrupt)?.timed;
        work.meter.add(&timed, false);
        let needed = if timed.answer.is_solved() {
            Duration::from_secs_f64(1.5 * timed.cpu_seconds)
        } else {
            limit
        };
        work.reference_limit = Some(needed.min(limit)).filter(|it| *it > tenth);
        Ok(())
    }

    /// Whether the target's failure on a script may be luck: it is not significantly worse than
    /// another version as the reference.
    pub(crate) fn may_be_luck(
        &self,
        script: &Script,
        interrupt: &Interrupt,
    ) -> Result<bool, OracleError> {
        let compare = || {
            Comparison::of(
                (script, None),
                [&self.target, &self.references],
                self.short_limit(),
                &|_| {},
                interrupt,
            )
        };
        Ok(self.has_versions() && !compare()?.significant)
    }

    /// `None` for a defect of memory, which the forms' short runs cannot show. `its_seconds` are
    /// what `other` takes, if it is not the reference.
    pub(super) fn compared(
        &self,
        script: &Script,
        confirmed: &Confirmed,
        (other, its_seconds): (&dyn Prover, f64),
        work: &Work<'_>,
    ) -> Result<Option<Comparison>, OracleError> {
        if confirmed.gigabytes().is_some() {
            return Ok(None);
        }
        let reference = confirmed.runs.iter().filter(|row| matches!(row.step, Step::Reference(_)));
        let milliseconds = 1e3
            * LEAST_FACTOR
            * reference.map(|row| row.timed.cpu_seconds).fold(its_seconds, f64::max);
        let short = self.short_limit().min(self.limits.confirm_limit / FORM_SHARE);
        let limit =
            short.max(Duration::from_millis(milliseconds as u64)).min(self.limits.confirm_limit);
        let on_run = |timed: &_| work.meter.add(timed, false);
        Comparison::of(
            (script, Some(confirmed)),
            [&self.target, other],
            limit,
            &on_run,
            work.interrupt,
        )
        .map(Some)
    }
}
