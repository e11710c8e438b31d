//! The installed solvers in their roles: they examine the candidates of a run and of a triage
//! alike.

mod access;
mod confirmation;
mod explanation;
mod growth;
pub(crate) mod widening;

use std::hash::BuildHasher;
use std::sync::Arc;
use std::time::Duration;

use rustc_hash::FxBuildHasher;

use super::analysis::{Analysis, Fit};
use super::entry::Entry;
use super::event::{Explained, Fact, Setting};
use super::examine::{Depth, Error, Examine, Panel, Rewrite, Runs, Work};
use super::signature::Pairing;
use super::state::Store;
use super::steps::Step;
use super::suspect::{Source, Suspect};
use crate::defects::builds::Builds;
use crate::defects::explain::explainer::Explainer;
use crate::defects::explain::{Frames, Sampler, WhereTime};
use crate::defects::known::Pattern;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::comparison::Comparison;
use crate::defects::oracle::each_query::AnswerCheck;
use crate::defects::oracle::evidence::Inputs;
use crate::defects::oracle::judge::thresholds::FEW_FORMS;
use crate::defects::oracle::judge::{self, Judge, RunLog, Symptom, Thresholds};
use crate::defects::oracle::machine::Machine;
use crate::defects::oracle::performance::{ConfirmSettings, Confirmed, Verdict};
use crate::defects::oracle::prover::{InstalledProver, Prover};
use crate::defects::oracle::references::{Reference, References, as_read};
use crate::defects::oracle::suspicion::Suspicion;
use crate::defects::reports::{Conditions, Evidence};
use access::Measured;
use msf_smt::smtlib::fragment::Fragment;
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::Version;
use widening::Widening;

/// The solvers of a session.
#[derive(Debug)]
pub(crate) struct Solvers {
    pub(crate) target: Solver,
    pub(crate) reference: Solver,
    pub(crate) further: Vec<Reference>,
    pub(crate) verifiers: Vec<Solver>,
    /// The releases between the reference and the target, oldest first.
    pub(crate) between: Vec<Solver>,
    /// What target and reference both accept.
    pub(crate) fragment: Fragment,
}

pub(crate) struct Session {
    pub(crate) target: InstalledProver,
    pub(crate) builds: Builds,
    pub(crate) references: References,
    pub(crate) fragment: Fragment,
    /// Other versions, on which each defect is tried.
    pub(crate) also: Vec<InstalledProver>,
    pub(crate) explainer: Option<Explainer>,
    /// Whether any scripts come from a user.
    pub(crate) has_users_scripts: bool,
    /// Whether any scripts come from a search.
    pub(crate) has_fuzzed_scripts: bool,
    pub(crate) log: Arc<RunLog>,
    verifiers: Vec<InstalledProver>,
    between: Vec<InstalledProver>,
    limits: ConfirmSettings,
    /// The patterns of `--known`.
    pub(super) known: Vec<Pattern>,
    setting: Setting,
    sampler: Sampler,
    measured: Measured,
    jobs: usize,
}

impl std::fmt::Debug for Session {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Session").field("setting", &self.setting).finish_non_exhaustive()
    }
}

impl Session {
    pub(crate) fn new(
        solvers: Solvers,
        limits: ConfirmSettings,
        known: Vec<Pattern>,
        jobs: usize,
    ) -> Self {
        let Solvers { target, reference, further, verifiers, between, fragment } = solvers;
        let setting = Setting {
            conditions: Conditions {
                target: target.label(),
                reference: reference.label(),
                limit_seconds: limits.search_limit.as_secs_f64(),
                confirm_limit_seconds: limits.confirm_limit.as_secs_f64(),
                known: known.iter().map(ToString::to_string).collect(),
            },
            builds: Some(format!("{}, {}", build(&target), build(&reference))),
            dialect: target.profile.dialect,
            family: target.profile.family().to_owned(),
            has_versions: target.is_version_of(&reference) && target.label() != reference.label(),
            machine: Machine::this(),
        };
        Session {
            builds: Builds::of(InstalledProver::new(target.clone())),
            target: InstalledProver::new(target),
            references: References::new(InstalledProver::new(reference), further),
            fragment,
            also: Vec::new(),
            explainer: None,
            has_users_scripts: false,
            has_fuzzed_scripts: true,
            log: Arc::default(),
            verifiers: verifiers.into_iter().map(InstalledProver::new).collect(),
            between: between.into_iter().map(InstalledProver::new).collect(),
            limits,
            known,
            setting,
            sampler: Sampler::default(),
            measured: Measured::default(),
            jobs: msf_support::threads::bounded(jobs),
        }
    }

    /// Replaces the patterns of `--known`.
    pub(crate) fn set_known(&mut self, known: Vec<Pattern>) {
        self.setting.conditions.known = known.iter().map(ToString::to_string).collect();
        self.known = known;
    }

    pub(crate) fn short_limit(&self) -> Duration {
        self.limits.thresholds(judge::Source::Search).short_limit()
    }

    pub(crate) fn limit(&self) -> Duration {
        self.limits.search_limit
    }

    fn thresholds(&self, work: &Work<'_>) -> Thresholds {
        match work.limit {
            Some(limit) => {
                Thresholds { limit, ..self.limits.thresholds(judge::Source::Comparison) }
            }
            None if self.has_users_scripts || work.is_users => {
                self.limits.thresholds(judge::Source::User)
            }
            None => self.limits.thresholds(judge::Source::Search),
        }
    }

    fn judge<'a>(&'a self, work: &'a Work<'a>) -> Judge<'a> {
        self.analysis(work).judge()
    }

    fn first_limits(&self) -> ConfirmSettings {
        ConfirmSettings { runs: 1, seeds: FEW_FORMS, ..self.limits }
    }

    /// Whether a store is of these builds. A library, or the program behind a wrapper, can change
    /// while the executable stays the same, so a user's build must also still be slow on each
    /// defect.
    pub(crate) fn has_made(&self, store: &Store, interrupt: &Interrupt) -> bool {
        let stored = Duration::try_from_secs_f64(store.setting().conditions.limit_seconds);
        let limit = self.short_limit().min(stored.unwrap_or_default());
        let judge = Judge::new(interrupt).with_log(&*self.log);
        let is_answered = |best: usize| {
            let entry = &store.entries[best];
            let limit = self.test_limit_of(entry).map_or(limit, |it| it.min(limit));
            let run = judge.run(&self.target, &entry.failing(), limit);
            run.is_ok_and(|run| run.is_solved())
        };

        let has_recovered = |suspect: &Suspect| {
            matches!(suspect.source, Source::Step(Suspicion::Crash))
                && suspect.script().is_ok_and(|script| {
                    judge.run(&self.target, &script, limit).is_ok_and(|it| it.is_solved())
                })
        };
        let has_changed = || {
            store.defects().any(|cause| is_answered(cause.best))
                || store.answers.suspects.iter().any(has_recovered)
        };

        store.setting().has_builds_of(&self.setting)
            && !(self.target.solver().is_own_build() && has_changed())
    }

    fn pairing(&self) -> Pairing {
        if !self.setting.has_versions {
            Pairing::Solvers
        } else if Version::number_in(self.target.version())
            == Version::number_in(self.references.version())
        {
            Pairing::Builds
        } else {
            Pairing::Releases
        }
    }

    /// Whether a user gave this very script: we have neither bred it nor cut it out of another.
    fn is_users_input(&self, entry: &Entry) -> bool {
        self.has_users_scripts && entry.found.bred_as.is_none() && entry.found.part_of.is_none()
    }

    /// Checks the models and optima of a user's script, unless its only query is the slow one.
    fn check_results(
        &self,
        entry: &Entry,
        fact: &Fact,
        work: &Work<'_>,
    ) -> Result<(), OracleError> {
        let found = &entry.found;
        let script = &found.script.0;
        let may_have_sat = matches!(fact, Fact::Dismissed(_)) || script.queries().nth(1).is_some();
        if !self.is_users_input(entry) || !may_have_sat || found.is_known() || work.limit.is_some()
        {
            return Ok(());
        }

        let answers = self.judge(work).run(&self.target, script, self.limit())?.answers();
        let check = AnswerCheck { provers: &[], limit: self.limit(), interrupt: work.interrupt };
        let results = check.check_results(&self.target, script, &answers)?;

        if results.seconds > 0.0 {
            work.meter.charge(results.seconds);
        }
        results.suspicion().inspect(|&it| work.meter.lookout.raise(it, script));
        Ok(())
    }

    /// The analysis of a slow script that is no candidate.
    fn analysis<'a>(&'a self, work: &'a Work<'a>) -> Analysis<'a> {
        Analysis {
            solvers: self,
            setting: &self.setting,
            pairing: self.pairing(),
            log: &self.log,
            thresholds: self.thresholds(work),
            fit: Fit::default(),
            symptom: Symptom::NoAnswer,
            known: &self.known,
            fragment: &self.fragment,
            work,
        }
    }

    fn analysis_of<'a>(&'a self, entry: &Entry, work: &'a Work<'a>) -> Analysis<'a> {
        Analysis { symptom: entry.symptom(), ..self.analysis(work) }
    }
}

/// The label of a released solver; of a user's build also a checksum of its file.
fn build(solver: &Solver) -> String {
    if solver.is_own_build()
        && let Ok(bytes) = std::fs::read(&solver.executable)
    {
        return format!("{} {}", solver.label(), checksum(&bytes));
    }
    solver.label()
}

fn checksum(bytes: &[u8]) -> String {
    format!("{:x}", FxBuildHasher.hash_one(bytes))
}

impl Examine for Session {
    fn setting(&self) -> Setting {
        self.setting.clone()
    }

    fn jobs(&self) -> usize {
        self.jobs
    }

    fn may_report_whole(&self, script: &Script) -> bool {
        self.has_users_scripts && !self.known.iter().any(|pattern| pattern.occurs(script))
    }

    fn diagnoses(&self) -> bool {
        self.pairing() == Pairing::Releases
    }

    fn attribute(&self, entry: &Entry, work: &mut Work<'_>) -> Result<(), Error> {
        let finding = match self.recognise_growth(entry, work)? {
            Some(fact) => fact.into(),
            None => self.analysis_of(entry, work).attribute(entry)?,
        };
        self.check_results(entry, &finding.fact, work)?;
        work.note(finding);
        Ok(())
    }

    fn narrow(&self, entry: &Entry, work: &mut Work<'_>) -> Result<(), Error> {
        let finding = match self.recognise_growth(entry, work)? {
            Some(fact) => fact.into(),
            None => self.analysis_of(entry, work).narrow(entry)?,
        };
        work.note(finding);
        Ok(())
    }

    fn reduce(&self, entry: &Entry, work: &mut Work<'_>) -> Result<(), Error> {
        let Some(finding) = self.analysis_of(entry, work).reduce(entry)? else { return Ok(()) };
        let is_stopped = work.interrupt.is_set() && matches!(finding.fact, Fact::Narrowed(_));
        work.note(finding);
        if is_stopped { Err(OracleError::Interrupted.into()) } else { Ok(()) }
    }

    fn verdict(
        &self,
        script: &Script,
        depth: Depth,
        runs: Runs<'_>,
        work: &Work<'_>,
    ) -> Result<Verdict, OracleError> {
        self.confirm(script, depth, runs, work)
    }

    fn evidence(&self, script: &Script, confirmed: &Confirmed) -> Evidence {
        Evidence::Inputs(Box::new(Inputs {
            for_target: as_read(script, &self.target),
            for_reference: self.references.named(&confirmed.reference).printed(script),
            machine: self.setting.machine.clone(),
        }))
    }

    fn compare(
        &self,
        script: &Script,
        confirmed: &Confirmed,
        work: &Work<'_>,
    ) -> Result<Option<Comparison>, OracleError> {
        if !self.setting.has_versions || confirmed.reference != self.references.name() {
            return Ok(None);
        }
        let reference = self.references.named(&confirmed.reference).prover();
        self.compare_with(reference, 0.0, script, confirmed, work)
    }

    fn shows_defect(
        &self,
        copy: &Script,
        entry: &Entry,
        work: &Work<'_>,
    ) -> Result<Option<bool>, OracleError> {
        self.repeat_on_copy(copy, entry, work)
    }

    fn widen(&self, script: &Script, work: &Work<'_>) -> Result<Option<Script>, OracleError> {
        let slow = self.analysis(work).fit_limits(script)?.careful_property();
        Widening { slow: &slow, limit: self.limits.confirm_limit, known: &self.known }
            .wider(script, work.interrupt)
    }

    fn find_lost_rewrites(
        &self,
        script: &Script,
        is_wanted: &dyn Fn(&str) -> bool,
        work: &Work<'_>,
    ) -> Result<Vec<Rewrite>, OracleError> {
        self.analysis(work).find_lost_rewrites(script, is_wanted)
    }

    fn answers_soon(&self, script: &Script, work: &Work<'_>) -> Result<bool, OracleError> {
        self.analysis(work).target_answers(script, self.short_limit())
    }

    fn find_builds(&self, entry: &Entry, work: &Work<'_>) -> Option<(&Builds, Duration)> {
        let limit = self.test_limit_of(entry).unwrap_or(self.thresholds(work).short_limit());
        Some((&self.builds, limit))
    }

    fn examine_growth(&self, step: Step, entry: &Entry, work: &mut Work<'_>) -> Result<(), Error> {
        Ok(self.do_step_on_template(step, entry, work)?)
    }

    fn panel(&self) -> Panel<'_> {
        let mut provers: Vec<&dyn Prover> = vec![&self.target];
        provers.extend(self.references.solvers().filter(|it| it.name() != self.target.name()));

        let mut helpers = Vec::new();
        for verifier in &self.verifiers {
            if provers.iter().all(|it| {
                it.executable() != verifier.executable() || it.arguments() != verifier.arguments()
            }) {
                helpers.push(verifier.name());
                provers.push(verifier);
            }
        }

        let reference = self.references.solvers().take(usize::from(self.setting.has_versions));
        let between = self.between.iter().map(|it| it as &dyn Prover);
        // A wrong answer to a user's script may take longer than the slow ones are given.
        let ConfirmSettings { search_limit, confirm_limit, .. } = self.limits;
        let limit = if self.has_users_scripts { confirm_limit } else { search_limit };

        let version = |it: &dyn Prover| Version::number_in(it.version());
        let releases = reference.chain(between).filter(|it| version(*it) <= version(&self.target));
        Panel { provers, helpers, releases: releases.collect(), limit }
    }

    fn read_samples(&self, samples: &str) -> Option<Frames> {
        self.sampler.read(samples)
    }

    fn locates(&self) -> bool {
        true
    }

    fn can_explain_more(&self, entry: &Entry) -> bool {
        if let Some(growing) = entry.growing() {
            // Any option or release may change the time of a hard problem.
            let lacks_cures = entry.explained.is_none() && !growing.function.is_sat_search();
            return lacks_cures || self.lacks_other_versions(entry);
        }
        let Some(Explained { where_time_goes, .. }) = entry.explained.as_deref() else {
            return true;
        };

        let lacks_counts = |explainer: &Explainer| match where_time_goes {
            Some(WhereTime::Counted(_)) => false,
            Some(WhereTime::NotCounted { .. }) => explainer.counts(),
            None => true,
        };
        self.lacks_other_versions(entry) || self.explainer.as_ref().is_some_and(lacks_counts)
    }

    fn learn_pattern(&self, entry: &Entry, work: &Work<'_>) -> Result<Option<Fact>, Error> {
        Ok(self.analysis_of(entry, work).learn_pattern(entry)?)
    }

    fn locate(&self, entry: &Entry, work: &Work<'_>) -> Result<Option<Fact>, Error> {
        Ok(Some(Fact::Located(Box::new(self.find_location(entry, work)?))))
    }

    fn explain(&self, entry: &Entry, work: &Work<'_>) -> Result<Option<Fact>, Error> {
        Ok(Some(Fact::Explained(Box::new(self.complete_explanation(entry, work)?))))
    }
}
