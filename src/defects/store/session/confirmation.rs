//! Confirms a reduced script, and compares the target with another version on it.

use std::time::Duration;

use super::Session;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::comparison::Comparison;
use crate::defects::oracle::judge::thresholds::slower_than;
use crate::defects::oracle::judge::{Difference, Judge, Strength};
use crate::defects::oracle::ledger::RunRow;
use crate::defects::oracle::performance::{ConfirmSettings, Confirmation, Confirmed, Verdict};
use crate::defects::oracle::prover::Prover;
use crate::defects::store::analysis::SolverAccess;
use crate::defects::store::entry::Entry;
use crate::defects::store::examine::{Depth, Runs, Work};
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::installed::SAFE_MODE;
use msf_solvers::solver::process::Interrupt;

impl Session {
    pub(super) fn confirm(
        &self,
        script: &Script,
        depth: Depth,
        runs: Runs<'_>,
        work: &Work<'_>,
    ) -> Result<Verdict, OracleError> {
        let judge = self.judge(work);
        let thresholds = self.thresholds(work);
        // A run of format 2 has left all runs of a full confirmation.
        let is_full = depth == Depth::Full || runs.known.len() >= self.limits.usual_runs() as usize;
        let settings = if is_full { self.limits } else { self.first_limits() };
        let verify_limit = settings.verify_limit.max(thresholds.limit);

        let confirmation = Confirmation {
            target: &self.target,
            reference: self.references.answering(script, self.limit(), judge)?.prover(),
            verifiers: &self.verifiers(),
            settings: ConfirmSettings { search_limit: thresholds.limit, verify_limit, ..settings },
            source: thresholds.source,
            seed_limit: if is_full { thresholds.limit } else { thresholds.short_limit() },
            is_fuzzed: self.has_fuzzed_scripts,
            pool: work.threads,
        };

        // A release confirmed in safe mode too, and its store has those runs.
        let known: Vec<RunRow> =
            runs.known.iter().filter(|run| !run.command.contains(SAFE_MODE)).cloned().collect();
        confirmation.confirm(script, &known, runs.on_run, judge)
    }

    /// Whether the reference gives the confirmed answer to `copy` about as quickly, and the target
    /// has the confirmed symptom. `None` if the runs say nothing.
    pub(super) fn repeat_on_copy(
        &self,
        copy: &Script,
        entry: &Entry,
        work: &Work<'_>,
    ) -> Result<Option<bool>, OracleError> {
        let Some(confirmed) = entry.confirmation() else { return Ok(None) };
        let judge = self.judge(work);

        let reference = self.references.named(&confirmed.reference).prover();
        let answered = judge.run(reference, copy, slower_than(confirmed.reference_seconds()))?;
        if answered.timed.answer != confirmed.answer {
            return Ok((!answered.says_nothing()).then_some(false));
        }

        // The last size of a template may be only just too slow, and noise must not hide it.
        let limit = confirmed.test_limit() / if entry.growing().is_some() { 2 } else { 1 };
        let failed = judge.run(&self.target, copy, limit)?;
        let shows = confirmed.symptom().shows_in(&failed.timed, Some(&answered.timed), limit);
        Ok((shows || !failed.says_nothing()).then_some(shows))
    }

    /// Whether the reference is another version, and the target's failure on a script may be luck.
    pub(crate) fn may_be_luck(
        &self,
        script: &Script,
        interrupt: &Interrupt,
    ) -> Result<bool, OracleError> {
        let judge = Judge::new(interrupt).with_log(&*self.log);
        let difference =
            Difference::new(script, &self.target, self.any_reference(), self.short_limit());
        let strength = Strength::Statistical { least_forms: 0 };
        Ok(self.setting.has_versions
            && judge.test_for_luck(&difference, strength)?.counts.may_be_luck())
    }

    /// Compares the target with the version `other`, which takes `other_seconds` if it is not the
    /// reference. `None` if short runs cannot show the symptom.
    pub(super) fn compare_with(
        &self,
        other: &dyn Prover,
        other_seconds: f64,
        script: &Script,
        confirmed: &Confirmed,
        work: &Work<'_>,
    ) -> Result<Option<Comparison>, OracleError> {
        if confirmed.symptom().needs_whole_limit() {
            return Ok(None);
        }

        // With the limit and the seeds of the profile, the two agree and share their runs.
        let least_forms = confirmed.profile.seeds as u32;
        let mut limit =
            self.thresholds(work).form_limit(confirmed.reference_seconds().max(other_seconds));
        if least_forms > 0 {
            limit = limit.max(Duration::from_secs_f64(confirmed.seed_limit_seconds()));
        }

        let difference = Difference::new(script, &self.target, other, limit);
        let strength = Strength::Statistical { least_forms };
        Ok(Some(self.judge(work).test_for_luck(&difference, strength)?.counts))
    }
}
