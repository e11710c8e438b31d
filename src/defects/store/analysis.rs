//! The steps that find a candidate's cause. Each is a function from a script and solvers to facts:
//! it reads no store, so it can run beside any other step. It reaches solvers only through
//! [`SolverAccess`], so its tests start no process.

mod cores;
mod cures;
mod diagnosis;
mod growth;
mod narrowing;
mod onset;
mod query;
mod reduction;
mod rewrites;
#[cfg(test)]
mod tests;

use std::collections::BTreeSet;
use std::time::Duration;

use super::event::Setting;
use super::examine::Work;
use super::signature::{Pairing, Signature};
use crate::defects::cause::MissingRewrites;
use crate::defects::cause::operators::Operators;
use crate::defects::explain::{Change, Sampled};
use crate::defects::known::Pattern;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::forms::Form;
use crate::defects::oracle::judge::{Judge, RunLog, Symptom, Thresholds};
use crate::defects::oracle::prover::Prover;
use crate::defects::oracle::support::Support;
use crate::defects::reduce::property::{Judgement, Property, Rigour, Slow};
use msf_smt::smtlib::fragment::Fragment;
use msf_smt::smtlib::script::Script;
use msf_smt::smtlib::term::TermId;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::settings::OptionChange;

/// Runs that the narrowing of one script, or the search for its cure, may take.
const MOST_CHECKS: usize = 24;

/// Against another version, a pattern or the reduction of a small script may take so many limits.
const ENOUGH_LIMITS: f64 = 4.0;

type Result<T, E = OracleError> = std::result::Result<T, E>;
/// A check of whether a changed script is still slow.
type IsSlow<'a> = &'a dyn Fn(&Script) -> Result<bool>;

/// What an analysis asks of solvers.
pub(super) trait SolverAccess: Sync {
    fn target(&self) -> &dyn Prover;

    /// The first reference.
    fn reference(&self) -> &dyn Prover;

    /// All references as one prover, which gives the first answer.
    fn any_reference(&self) -> &dyn Prover;

    /// The releases between the reference and the target that are set up, oldest first.
    fn releases(&self) -> Vec<&dyn Prover>;

    fn verifiers(&self) -> Vec<&dyn Prover>;

    /// Identifies the target's machine code; `None` if that cannot be found, as behind a wrapper.
    fn target_build(&self, work: &Work<'_>) -> Result<Option<String>>;

    /// The options in which the target differs from the reference.
    fn option_changes(&self, work: &Work<'_>) -> Result<&[OptionChange]>;

    /// The shortest limit under which the target can still be told to be slow.
    fn quick_limit(&self, work: &Work<'_>) -> Result<Duration>;

    fn sample_target(&self, script: &Script, limit: Duration, work: &Work<'_>) -> Result<Sampled>;

    /// What the target and the reference simplify each term to; `None` if one refuses it. The list
    /// ends where a solver has stopped.
    fn simplify(
        &self,
        script: &Script,
        terms: &[TermId],
        work: &Work<'_>,
    ) -> Result<Vec<Option<[String; 2]>>>;

    /// The changed functions that the target runs to simplify these `terms`, or without any to
    /// solve the script. There are none unless two builds differ in few functions.
    fn changes_run(
        &self,
        script: &Script,
        terms: Option<&[TermId]>,
        limit: Duration,
        work: &Work<'_>,
    ) -> Result<BTreeSet<Change>>;
}

/// The solvers and limits of one step on one candidate.
#[derive(Clone, Copy)]
pub(super) struct Analysis<'a> {
    pub(super) solvers: &'a dyn SolverAccess,
    pub(super) setting: &'a Setting,
    pub(super) pairing: Pairing,
    pub(super) log: &'a RunLog,
    pub(super) thresholds: Thresholds,
    pub(super) fit: Fit,
    /// How the target fails on the candidate. No step may change that.
    pub(super) symptom: Symptom,
    /// The patterns of `--known`.
    pub(super) known: &'a [Pattern],
    pub(super) fragment: &'a Fragment,
    pub(super) work: &'a Work<'a>,
}

/// What the runs of one script say about the checks of its smaller forms.
#[derive(Clone, Copy, Default)]
pub(super) struct Fit {
    /// CPU time that is enough for the reference, if that is less than the thresholds allow.
    reference_limit: Option<Duration>,
    /// A shorter check would stop the target before it shows how it fails.
    least_check: Duration,
    /// A release, option or form fails only if it needs longer than this.
    least_trial: Duration,
    /// CPU time of a diagnosis' sampled run, if the usual one could let the target answer.
    sample_limit: Option<Duration>,
    /// Whether the target is known to answer in the end. Its time then falls step by step in a
    /// reduction, which the shortest checks would miss.
    is_gradual: bool,
    /// Whether it is a user's proof. A `sat` example would show another problem than theirs.
    stays_unsat: bool,
}

impl<'a> Analysis<'a> {
    /// Fits the limits of the checks to what both solvers take for this script.
    pub(super) fn fit_limits(self, script: &Script) -> Result<Self> {
        Analysis { fit: self.fit_to_users_script(script)?, ..self }
            .with_symptom(self.symptom, script)
    }

    /// The analysis of a script on which the target is taken to fail in this way.
    fn with_symptom(mut self, symptom: Symptom, script: &Script) -> Result<Self> {
        self.symptom = symptom;
        if symptom.ends_early() {
            let timed = self.run(self.solvers.target(), script, self.thresholds.limit)?;
            if symptom.shows_in(&timed, None, self.thresholds.limit) {
                self.fit.least_check = Duration::from_secs_f64(2.0 * timed.cpu_seconds);
            }
        }
        Ok(self)
    }

    fn fit_to_users_script(&self, script: &Script) -> Result<Fit> {
        let Analysis { thresholds, solvers, .. } = *self;
        if !thresholds.is_users() || !self.setting.conditions.has_reference() {
            return Ok(Fit::default());
        }

        let reference = self.run(solvers.any_reference(), script, thresholds.reference_limit())?;
        if !reference.answer.is_solved() {
            return Ok(Fit::default());
        }

        let target = self.judge().find_run(solvers.target(), script, Form::ORIGINAL, Duration::MAX);
        let is_gradual = target.is_some_and(|run| run.is_solved());
        let seconds = reference.cpu_seconds;
        Ok(Fit {
            reference_limit: Some(thresholds.fit_reference_limit(seconds)),
            least_check: if is_gradual {
                thresholds.limit
            } else {
                thresholds.trial_limit(seconds)
            },
            is_gradual,
            stays_unsat: reference.answer == Answer::Unsat,
            ..Fit::default()
        })
    }

    fn reference_limit(&self) -> Duration {
        self.fit.reference_limit.unwrap_or(self.thresholds.reference_limit())
    }

    pub(super) fn judge(&self) -> Judge<'a> {
        let judge = Judge::new(self.work.interrupt).with_log(self.log);
        judge.with_meter(&self.work.meter, self.solvers.target())
    }

    pub(super) fn run(
        &self,
        prover: &dyn Prover,
        script: &Script,
        limit: Duration,
    ) -> Result<Timed> {
        Ok(self.judge().run(prover, script, limit)?.timed)
    }

    /// The property of failing as the candidate does, with quick checks of the usual length.
    pub(super) fn careful_property(&self) -> Slow<'a> {
        let slow = self.slow().showing(self.symptom);
        let mut slow = slow.with_log(self.log).with_thresholds(self.thresholds);
        slow.settings.reference_limit = self.reference_limit();
        slow.settings.status = self.fit.stays_unsat.then_some(Answer::Unsat);
        if !self.setting.conditions.has_reference() {
            slow = slow.without_reference();
        }

        let needed = self.fit.least_check;
        if needed > slow.look() { slow.with_looks_of(needed) } else { slow }
    }

    /// That property with quick checks that are as short as the target allows.
    fn quick_property(&self) -> Result<Slow<'a>> {
        let slow = self.careful_property();
        if !self.symptom.is_of_time() || self.fit.is_gradual {
            return Ok(slow);
        }
        Ok(slow.with_looks_of(self.solvers.quick_limit(self.work)?))
    }

    /// Runs a quick check.
    fn looks_slow(&self, slow: &dyn Property, script: &Script) -> Result<bool> {
        Ok(slow.judge(script, Rigour::Look, self.work.interrupt)? == Judgement::Holds)
    }

    /// Whether the target answers a script within this limit. A fork server may make the run.
    pub(super) fn target_answers(&self, script: &Script, limit: Duration) -> Result<bool> {
        Ok(self.judge().with_fork_servers().run(self.solvers.target(), script, limit)?.is_solved())
    }

    /// Whether a step may end early. That is only so against another version, where rewrites and
    /// stacks tell causes apart.
    fn has_spent_enough(&self) -> bool {
        let seconds = ENOUGH_LIMITS * self.thresholds.limit.as_secs_f64().max(0.5);
        self.setting.compares_rewrites() && self.work.meter.spent().solver_seconds > seconds
    }

    /// Measures the signature of a script that needs these missing rewrites.
    fn measure_signature(&self, script: &Script, missing: Operators) -> Result<Signature> {
        let sufficient = self.is_rewrite_sufficient(script, &missing)?;
        let plain = Signature::of(script);
        Ok(Signature {
            symptom: self.symptom,
            pairing: self.pairing,
            is_users: self.thresholds.is_users(),
            support: Support::measure(script, self.solvers.target(), self.judge())?,
            changes: self.find_changes(script, &missing)?,
            rewrites: MissingRewrites { sufficient, ..MissingRewrites::of(missing) },
            // A search makes endless products that one solver happens to simplify. A user's script
            // is one case, and what another version answers is a regression.
            known_limit: plain.known_limit
                && self.pairing == Pairing::Solvers
                && !self.thresholds.is_users(),
            ..plain
        })
    }

    /// The changed functions of a short run. With `missing` rewrites the target only simplifies
    /// their terms, which takes far fewer functions.
    fn find_changes(&self, script: &Script, missing: &Operators) -> Result<BTreeSet<Change>> {
        // Releases differ in too many functions.
        if self.pairing != Pairing::Builds {
            return Ok(BTreeSet::new());
        }

        let terms =
            if missing.is_empty() { None } else { Some(self.differing_terms(script, missing)?) };
        // The target must get as far as the reference does, or it may stop before the change.
        let limit = self.thresholds.short_limit().max(self.reference_limit());
        self.solvers.changes_run(script, terms.as_deref(), limit, self.work)
    }
}
