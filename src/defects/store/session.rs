//! The installed solvers in their roles: they examine the candidates of a run and of a triage
//! alike.

mod changes;
mod confirmation;
pub(crate) mod cores;
mod cures;
mod explanation;
mod onset;
mod narrowing;
mod reduction;
mod rewrites;
mod simplification;
pub(crate) mod widening;

use std::hash::BuildHasher;
use std::sync::{Mutex, OnceLock};
use std::time::Duration;

use rustc_hash::FxBuildHasher;

use super::entry::Entry;
use super::event::{Explained, Fact, Setting};
use super::examine::{Error, Examine, Runs, Work};
use super::probes::Rewrite;
use super::state::Store;
use super::steps::Step;
use crate::defects::explain::explainer::Explainer;
use crate::defects::explain::{Changes, Location, Sampler, WhereTime};
use crate::defects::known::Pattern;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::comparison::Comparison;
use crate::defects::oracle::evidence::Inputs;
use crate::defects::oracle::machine::Machine;
use crate::defects::oracle::performance::{ConfirmSettings, Confirmed, Verdict};
use crate::defects::oracle::prover::{InstalledProver, Prover, Question};
use crate::defects::oracle::references::{Reference, References, as_read};
use crate::defects::reduce::property::{Slow, Symptom};
use crate::defects::reports::Conditions;
use crate::defects::reports::Evidence;
use crate::smt::smtlib::fragment::Fragment;
use crate::smt::smtlib::script::Script;
use crate::solvers::solver::installed::Solver;
use crate::solvers::solver::process::Interrupt;
use crate::solvers::solver::profile::Source;
use cores::Cores;
use widening::Widening;

/// Quick checks on a fork server get the limit divided by this, and at least so many times a
/// trivial script.
const QUICK_SHARE: u32 = 16;
const TRIVIAL_FACTOR: f64 = 5.0;
const SHORTEST_QUICK: Duration = Duration::from_millis(60);
/// Short runs get the limit divided by this: samples, variants, and the seeds of a first
/// confirmation.
const SHORT_SHARE: u32 = 4;
const SHORTEST_SHORT: Duration = Duration::from_millis(125);
/// CPU time for which a witness is sampled. It does not depend on the limit, so that stacks of
/// different runs compare.
const SAMPLED: Duration = Duration::from_millis(250);
/// Random seeds of a first confirmation, which should be quick. Spare time extends it to the whole
/// profile.
const FIRST_SEEDS: u32 = 4;
/// Limits that a pattern, or the reduction of a small script, may take against another version.
const ENOUGH_LIMITS: f64 = 4.0;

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
    pub(crate) references: References,
    pub(crate) fragment: Fragment,
    /// Other versions, on which each defect is tried.
    pub(crate) also: Vec<InstalledProver>,
    pub(crate) explainer: Option<Explainer>,
    /// Whether any scripts come from a user.
    pub(crate) has_users_scripts: bool,
    /// Whether any come from a search.
    pub(crate) has_fuzzed_scripts: bool,
    verifiers: Vec<InstalledProver>,
    between: Vec<InstalledProver>,
    limits: ConfirmSettings,
    /// The patterns of `--known`.
    pub(super) known: Vec<Pattern>,
    setting: Setting,
    sampler: Sampler,
    changes: OnceLock<Option<Changes>>,
    /// Held by the job that finds the changes, so that the others wait for its result.
    comparing: Mutex<()>,
    quick: OnceLock<Duration>,
    pool: rayon::ThreadPool,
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
    ) -> anyhow::Result<Self> {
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
            has_versions: target.is_version_of(&reference),
            machine: Machine::this(),
        };
        Ok(Session {
            target: InstalledProver::new(target),
            references: References::new(InstalledProver::new(reference), further),
            fragment,
            also: Vec::new(),
            explainer: None,
            has_users_scripts: false,
            has_fuzzed_scripts: true,
            verifiers: verifiers.into_iter().map(InstalledProver::new).collect(),
            between: between.into_iter().map(InstalledProver::new).collect(),
            limits,
            known,
            setting,
            sampler: Sampler::default(),
            changes: OnceLock::new(),
            comparing: Mutex::new(()),
            quick: OnceLock::new(),
            pool: crate::support::threads::thread_pool(jobs)?,
        })
    }

    pub(crate) fn short_limit(&self) -> Duration {
        (self.limits.search_limit / SHORT_SHARE).max(SHORTEST_SHORT).min(self.limits.search_limit)
    }

    pub(crate) fn limit(&self) -> Duration {
        self.limits.search_limit
    }

    fn first_limits(&self) -> ConfirmSettings {
        ConfirmSettings { runs: 1, seeds: FIRST_SEEDS, ..self.limits }
    }

    /// Whether a store is of these builds. A library, or the program behind a wrapper, can change
    /// while the executable stays the same, so a user's build must also still be slow on each
    /// defect.
    pub(crate) fn has_made(&self, store: &Store, interrupt: &Interrupt) -> bool {
        let limit = self.short_limit().min(
            Duration::try_from_secs_f64(store.setting().conditions.limit_seconds)
                .unwrap_or_default(),
        );
        let is_answered = |best: usize| {
            let question = Question {
                script: store.entries[best].reported(),
                seed: None,
                limit,
                check_model: false,
            };
            self.target.ask(&question, interrupt).is_ok_and(|reply| reply.timed.answer.is_solved())
        };
        store.setting().has_builds_of(&self.setting)
            && !(is_own_build(self.target.solver())
                && store.defects().any(|cause| is_answered(cause.best)))
    }

    /// Whether a step may end early. That is only so against another version, where rewrites and
    /// stacks tell causes apart.
    fn has_spent_enough(&self, work: &Work<'_>) -> bool {
        let seconds = ENOUGH_LIMITS * self.limits.search_limit.as_secs_f64().max(0.5);
        self.compares_rewrites() && work.meter.spent().solver_seconds > seconds
    }

    /// Whether the reference is another version or build of the target.
    fn has_versions(&self) -> bool {
        self.setting.has_versions
    }

    /// Whether that has another version number too.
    fn has_releases(&self) -> bool {
        self.has_versions() && self.target.version() != self.references.version()
    }

    fn cores<'a>(
        &'a self,
        work: &'a Work<'_>,
        is_over: &'a (dyn Fn() -> bool + Sync),
    ) -> Cores<'a> {
        Cores {
            target: &self.target,
            reference: &self.references,
            limit: self.limits.search_limit,
            check_models: self.references.checks_models(),
            fragment: &self.fragment,
            dialect: self.setting.dialect,
            pool: &self.pool,
            meter: &work.meter,
            is_over,
            interrupt: work.interrupt,
        }
    }

    /// The property of being slow, with quick checks that are as short as this target allows.
    fn slow<'a>(&self, cores: &'a Cores<'_>, work: &Work<'_>) -> Result<Slow<'a>, OracleError> {
        let slow = careful(cores, work);
        if work.symptom != Symptom::Time {
            return Ok(slow);
        }
        if self.quick.get().is_none() {
            let text = self.target.solver().profile.self_test.satisfiable();
            let trivial = crate::smt::smtlib::parser::parse(
                &text,
                "",
                &crate::smt::smtlib::parser::ParseOptions::default(),
            );
            let (trivial, mut least) = (trivial.unwrap_or_default(), f64::INFINITY);
            // The first runs of a fork server are new processes.
            for _ in 0..6 {
                least = least.min(
                    slow.screen_target(&trivial, None, cores.limit, cores.interrupt)?.cpu_seconds,
                );
            }
            let quick =
                Duration::from_secs_f64(TRIVIAL_FACTOR * least).max(cores.limit / QUICK_SHARE);
            self.quick.get_or_init(|| quick.max(SHORTEST_QUICK));
        }
        Ok(slow.with_looks_of(self.quick.get().copied().unwrap_or(SHORTEST_SHORT)))
    }
}

/// The property of failing as the candidate does, with the usual quick checks.
fn careful<'a>(cores: &'a Cores<'_>, work: &Work<'_>) -> Slow<'a> {
    let mut slow = cores.slow().showing(work.symptom);
    slow.settings.reference_limit = work.reference_limit.unwrap_or(slow.settings.reference_limit);
    slow
}

/// The label of a released solver; of a user's build also a checksum of its file.
fn build(solver: &Solver) -> String {
    let bytes = is_own_build(solver).then(|| std::fs::read(&solver.executable).ok()).flatten();
    solver.label()
        + &bytes.map(|bytes| format!(" {:x}", FxBuildHasher.hash_one(bytes))).unwrap_or_default()
}

fn is_own_build(solver: &Solver) -> bool {
    matches!(solver.profile.source, Source::Path { .. })
}

impl Examine for Session {
    fn setting(&self) -> Setting {
        self.setting.clone()
    }

    fn jobs(&self) -> usize {
        self.pool.current_num_threads()
    }

    fn narrow(&self, entry: &Entry, work: &mut Work<'_>) -> Result<(), Error> {
        self.follow_reference(entry, work)?;
        let slow = self.narrowed(entry, work)?;
        let (fact, parts) = self.narrowed_otherwise(entry, Some(&slow.0), work)?.unwrap_or(slow);
        work.facts.push(fact);
        work.parts = parts;
        Ok(())
    }

    fn reduce(&self, entry: &Entry, work: &mut Work<'_>) -> Result<(), Error> {
        self.follow_reference(entry, work)?;
        let fact = self.reduced(entry, work)?;
        if let Some((narrowed, _)) = self.narrowed_otherwise(entry, fact.as_ref(), work)? {
            work.facts.push(narrowed);
            return Ok(());
        }
        let is_stopped = matches!(fact, Some(Fact::Narrowed(_)));
        work.facts.extend(fact);
        if is_stopped { Err(OracleError::Interrupted.into()) } else { Ok(()) }
    }

    fn verdict(
        &self,
        script: &Script,
        is_full: bool,
        runs: Runs<'_>,
        interrupt: &Interrupt,
    ) -> Result<Verdict, OracleError> {
        self.confirmation(script, is_full, runs, interrupt)
    }

    fn usual_runs(&self) -> Option<u32> {
        Some(self.first_limits().usual_runs())
    }

    fn evidence(&self, script: &Script, confirmed: &Confirmed) -> Evidence {
        Evidence::Inputs(Box::new(Inputs {
            for_target: as_read(script, &self.target),
            for_reference: self.references.named(&confirmed.reference).instance(script),
            machine: self.setting.machine.clone(),
        }))
    }

    fn compare(
        &self,
        script: &Script,
        confirmed: &Confirmed,
        work: &Work<'_>,
    ) -> Result<Option<Comparison>, OracleError> {
        if !self.has_versions() || confirmed.reference != self.references.name() {
            return Ok(None);
        }
        self.compared(
            script,
            confirmed,
            (self.references.named(&confirmed.reference).prover(), 0.0),
            work,
        )
    }

    fn widened(&self, script: &Script, work: &Work<'_>) -> Result<Option<Script>, OracleError> {
        let cores = self.cores(work, &|| false);
        Widening { slow: &cores.slow(), limit: self.limits.confirm_limit, known: &self.known }
            .wider(script, work.interrupt)
    }

    fn compares_rewrites(&self) -> bool {
        self.has_versions()
            && ["z3", "cvc5"].iter().any(|family| self.setting.family.starts_with(family))
    }

    fn rewrites(
        &self,
        script: &Script,
        is_wanted: &dyn Fn(&str) -> bool,
        work: &Work<'_>,
    ) -> Result<Vec<Rewrite>, OracleError> {
        self.lost_rewrites(script, is_wanted, work)
    }

    fn answers_soon(&self, script: &Script, work: &Work<'_>) -> Result<bool, OracleError> {
        let cores = self.cores(work, &|| false);
        Ok(cores
            .slow()
            .screen_target(script, None, self.short_limit(), work.interrupt)?
            .answer
            .is_solved())
    }

    fn locates(&self) -> bool {
        true
    }

    fn can_explain_more(&self, entry: &Entry) -> bool {
        let Some(Explained { versions, growth, where_time_goes, .. }) = entry.explained.as_deref()
        else {
            return true;
        };
        let was_asked =
            |name: &str| versions.iter().any(|matrix| matrix.solvers.iter().any(|it| it == name));
        let is_counted = matches!(where_time_goes, Some(WhereTime::Counted(_)));
        !self.also.iter().all(|prover| was_asked(prover.name()))
            || self
                .explainer
                .as_ref()
                .is_some_and(|explainer| growth.is_none() || explainer.counts() && !is_counted)
    }

    fn describe(&self, step: Step, entry: &Entry, work: &Work<'_>) -> Result<Option<Fact>, Error> {
        Ok(Some(match step {
            // Patterns are tested by the time of fresh scripts without quantifiers and commands.
            Step::Generalise
                if work.symptom != Symptom::Time
                    || entry.signature().is_some_and(|it| {
                        !it.needs.is_empty() || it.regression && it.has_few_operators()
                    }) =>
            {
                Fact::Generalised(None)
            }
            Step::Generalise => {
                let is_over = || work.is_over() || self.has_spent_enough(work);
                let cores = self.cores(work, &is_over);
                match cores.learned_by(
                    &self.slow(&cores, work)?,
                    entry.script(),
                    &entry.found.pattern_name(),
                    None,
                ) {
                    Err(OracleError::Interrupted) if !work.interrupt.is_set() => return Ok(None),
                    trial => Fact::Generalised(trial?.map(Into::into)),
                }
            }
            Step::Locate => {
                let target = self.target.solver();
                let reference = self.references.first().unwrap_or(target);
                let limit = self.short_limit().max(SAMPLED);
                let script = entry.reported();
                let mut location = if work.symptom == Symptom::GivesUp {
                    Location::of_giving_up(script, target, &work.meter, work.interrupt)?
                } else {
                    Location::of(
                        script,
                        target,
                        reference,
                        &self.sampler,
                        limit,
                        &work.meter,
                        work.interrupt,
                    )?
                };
                if let Some(signature) =
                    entry.signature().filter(|it| !it.missing_rewrites.is_empty())
                {
                    location.rewrites = self.examples(script, &signature.missing_rewrites, work)?;
                }
                Fact::Located(Box::new(location))
            }
            _ => Fact::Explained(Box::new(self.explain(entry, work)?)),
        }))
    }
}
