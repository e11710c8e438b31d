//! The installed solvers in their roles: they examine the candidates of a run and of a triage alike.

pub(crate) mod cores;
mod cures;
mod onset;
mod narrowing;
mod reduction;
mod rewrites;
pub(crate) mod widening;

use std::hash::BuildHasher;
use std::sync::OnceLock;
use std::time::Duration;

use rustc_hash::FxBuildHasher;

use super::entry::Entry;
use super::event::{Dismissal, Explained, Fact, Setting};
use super::examine::{Error, Examine, Runs, Work};
use super::state::Store;
use super::steps::Step;
use crate::defects::explain::explainer::Explainer;
use crate::defects::explain::variants;
use crate::defects::explain::{Location, Sampler, WhereTime, are_versions};
use crate::defects::known::Pattern;
use crate::defects::matrix::{Matrix, Measure, Subject};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::evidence::Inputs;
use crate::defects::oracle::machine::Machine;
use crate::defects::oracle::performance::{ConfirmSettings, Confirmation, Confirmed, RunRow, Verdict};
use crate::defects::oracle::prover::{InstalledProver, Prover, Question};
use crate::defects::oracle::references::{Reference, References, as_read};
use crate::defects::reduce::property::Slow;
use crate::defects::reports::Conditions;
use crate::defects::reports::Evidence;
use crate::smt::smtlib::fragment::Fragment;
use crate::smt::smtlib::script::Script;
use crate::solvers::solver::installed::{SAFE_MODE, Solver};
use crate::solvers::solver::process::Interrupt;
use crate::solvers::solver::profile::Source;
use cores::Cores;
use widening::Widening;

/// Quick checks on a fork server get the limit divided by this, and at least so many times a trivial script.
const QUICK_SHARE: u32 = 16;
const TRIVIAL_FACTOR: f64 = 5.0;
const SHORTEST_QUICK: Duration = Duration::from_millis(60);
/// Short runs get the limit divided by this: samples, variants, and the seeds of a first confirmation.
const SHORT_SHARE: u32 = 4;
const SHORTEST_SHORT: Duration = Duration::from_millis(125);
/// CPU time for which a witness is sampled. It does not depend on the limit, so that stacks of different runs compare.
const SAMPLED: Duration = Duration::from_millis(250);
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
    verifiers: Vec<InstalledProver>,
    between: Vec<InstalledProver>,
    limits: ConfirmSettings,
    /// The patterns of `--known`.
    pub(super) known: Vec<Pattern>,
    setting: Setting,
    sampler: Sampler,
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
            has_versions: are_versions(&target, &reference),
            machine: Machine::this(),
        };
        Ok(Session {
            target: InstalledProver::new(target),
            references: References::new(InstalledProver::new(reference), further),
            fragment,
            also: Vec::new(),
            explainer: None,
            verifiers: verifiers.into_iter().map(InstalledProver::new).collect(),
            between: between.into_iter().map(InstalledProver::new).collect(),
            limits,
            known,
            setting,
            sampler: Sampler::default(),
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

    /// Whether a store is of these builds. A library, or the program behind a wrapper, can change while the executable stays the
    /// same, so a user's build must also still be slow on each defect.
    pub(crate) fn has_made(&self, store: &Store, interrupt: &Interrupt) -> bool {
        let limit = self
            .short_limit()
            .min(Duration::try_from_secs_f64(store.setting().conditions.limit_seconds).unwrap_or_default());
        let is_answered = |best: usize| {
            let question = Question { script: store.entries[best].reported(), seed: None, limit, check_model: false };
            self.target.ask(&question, interrupt).is_ok_and(|reply| reply.timed.answer.is_solved())
        };
        store.setting().has_builds_of(&self.setting)
            && !(is_own_build(self.target.solver()) && store.defects().any(|cause| is_answered(cause.best)))
    }

    /// Whether a step may end early. That is only so against another version, where rewrites and stacks tell causes apart.
    fn has_spent_enough(&self, work: &Work<'_>) -> bool {
        let seconds = ENOUGH_LIMITS * self.limits.search_limit.as_secs_f64().max(0.5);
        self.compares_rewrites() && work.meter.spent().solver_seconds > seconds
    }

    /// Whether the reference is another version or build of the target.
    fn has_versions(&self) -> bool {
        self.setting.has_versions
    }

    fn cores<'a>(&'a self, work: &'a Work<'_>, is_over: &'a (dyn Fn() -> bool + Sync)) -> Cores<'a> {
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
        let slow = cores.slow().giving_up(work.gives_up);
        if work.gives_up {
            return Ok(slow);
        }
        if self.quick.get().is_none() {
            let text = self.target.solver().profile.self_test.script();
            let trivial =
                crate::smt::smtlib::parser::parse(text, "", &crate::smt::smtlib::parser::ParseOptions::default());
            let (trivial, mut least) = (trivial.unwrap_or_default(), f64::INFINITY);
            // The first runs of a fork server are new processes.
            for _ in 0..6 {
                least = least.min(slow.screen_target(&trivial, None, cores.limit, cores.interrupt)?.cpu_seconds);
            }
            let quick = Duration::from_secs_f64(TRIVIAL_FACTOR * least).max(cores.limit / QUICK_SHARE);
            self.quick.get_or_init(|| quick.max(SHORTEST_QUICK));
        }
        Ok(slow.with_looks_of(self.quick.get().copied().unwrap_or(SHORTEST_SHORT)))
    }

    fn explain(&self, entry: &Entry, work: &Work<'_>) -> Result<Explained, Error> {
        let (Session { target, pool, .. }, Work { meter, interrupt, .. }) = (self, work);
        let (script, limit) = (entry.reported(), self.limits.search_limit);
        let mut explained = entry.explained.as_deref().cloned().unwrap_or_default();
        if explained.variants.is_empty() {
            explained.variants = variants::run(script, target, self.short_limit(), pool, interrupt)?;
            explained.cures = self.cures(entry, work)?;
            explained.limit_seconds = self.short_limit().as_secs_f64();
            explained.variants.iter().for_each(|variant| meter.add(&variant.timed, false));
        }
        if !self.also.is_empty() {
            let provers: Vec<&dyn Prover> = self.also.iter().map(|prover| prover as &dyn Prover).collect();
            let subject = Subject { name: "reduced".to_owned(), script: script.clone(), assignment: None };
            let matrix = Matrix::of(&[subject], &provers, (Measure::Time, limit), pool, &|_, _, _| {}, interrupt);
            matrix.rows.iter().flat_map(|row| &row.cells).for_each(|cell| meter.charge(cell.seconds));
            explained.versions = Some(matrix).filter(|matrix| !matrix.rows.is_empty());
        }
        if let Some(explainer) = &self.explainer {
            let nearest = entry.reduced.as_ref().and_then(|reduced| reduced.nearest.as_ref());
            let place = explainer.where_time_goes(script, nearest.map(|nearest| &nearest.0), interrupt)?;
            if let WhereTime::Counted(hot) = &place {
                meter.charge(hot.slow.cpu_seconds + hot.fast.map_or(0.0, |run| run.cpu_seconds));
            }
            let reference = self.references.answering(script, limit, interrupt)?.prover();
            let growth = explainer.growth(script, target, reference, pool, interrupt)?;
            let points = growth.dimensions.iter().flat_map(|along| &along.points);
            points.for_each(|point| meter.charge(point.target.seconds + point.reference.seconds));
            (explained.where_time_goes, explained.growth) = (Some(place), Some(growth));
        }
        Ok(explained)
    }
}

/// The label of a released solver; of a user's build also a checksum of its file.
fn build(solver: &Solver) -> String {
    let bytes = is_own_build(solver).then(|| std::fs::read(&solver.executable).ok()).flatten();
    solver.label() + &bytes.map(|bytes| format!(" {:x}", FxBuildHasher.hash_one(bytes))).unwrap_or_default()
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
        let (mut fact, mut parts) = self.narrowed(entry, work)?;
        if matches!(fact, Fact::Dismissed(Dismissal::Unfit(_))) && self.has_versions() {
            work.gives_up = true;
            if let narrowed @ (Fact::Narrowed(_), _) = self.narrowed(entry, work)? {
                (fact, parts) = narrowed;
            }
        }
        work.facts.push(fact);
        work.parts = parts;
        Ok(())
    }

    fn reduce(&self, entry: &Entry, work: &mut Work<'_>) -> Result<(), Error> {
        let fact = self.reduced(entry, work)?;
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
        let verifiers: Vec<&dyn Prover> = self.verifiers.iter().map(|prover| prover as &dyn Prover).collect();
        let reference = self.references.answering(script, self.limits.search_limit, interrupt)?.prover();
        // A run of format 2 has left all runs of a full one.
        let (settings, seed_limit) = if is_full || runs.known.len() >= self.limits.usual_runs() as usize {
            (self.limits, self.limits.search_limit)
        } else {
            (self.first_limits(), self.short_limit())
        };
        let confirm = |target: &dyn Prover, is_safe: bool| {
            let is_of_mode = |run: &&RunRow| run.solver != target.name() || run.command.contains(SAFE_MODE) == is_safe;
            let known: Vec<RunRow> = runs.known.iter().filter(is_of_mode).cloned().collect();
            Confirmation { target, reference, verifiers: &verifiers, settings, pool: &self.pool }.confirm_with(
                script,
                seed_limit,
                &known,
                runs.on_run,
                interrupt,
            )
        };
        // The target as the user runs it comes first: safe mode alone may be what makes a script slow.
        match (confirm(&self.target, false)?, self.target.in_safe_mode()) {
            (Verdict::Confirmed(usual), Some(safe)) => Ok(match confirm(safe.as_ref(), true)? {
                Verdict::Confirmed(safe) if safe.failing == usual.failing => Verdict::Confirmed(safe),
                _ => Verdict::Confirmed(usual),
            }),
            (verdict, _) => Ok(verdict),
        }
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

    fn widened(&self, script: &Script, work: &Work<'_>) -> Result<Option<Script>, OracleError> {
        let cores = self.cores(work, &|| false);
        Widening { slow: &cores.slow(), limit: self.limits.confirm_limit, known: &self.known }
            .wider(script, work.interrupt)
    }

    fn compares_rewrites(&self) -> bool {
        self.has_versions() && ["z3", "cvc5"].iter().any(|family| self.setting.family.starts_with(family))
    }

    fn probes(&self, script: &Script, work: &Work<'_>) -> Result<Vec<(&'static str, Script)>, OracleError> {
        self.probes_of(script, work)
    }

    fn locates(&self) -> bool {
        true
    }

    fn can_explain_more(&self, entry: &Entry) -> bool {
        let Some(Explained { versions, growth, where_time_goes, .. }) = entry.explained.as_deref() else { return true };
        let was_asked = |name: &str| versions.iter().any(|matrix| matrix.solvers.iter().any(|it| it == name));
        let is_counted = matches!(where_time_goes, Some(WhereTime::Counted(_)));
        !self.also.iter().all(|prover| was_asked(prover.name()))
            || self.explainer.as_ref().is_some_and(|explainer| growth.is_none() || explainer.counts() && !is_counted)
    }

    fn describe(&self, step: Step, entry: &Entry, work: &Work<'_>) -> Result<Option<Fact>, Error> {
        Ok(Some(match step {
            // Patterns are tested by the time of fresh scripts without quantifiers and commands.
            Step::Generalise
                if work.gives_up
                    || entry
                        .signature()
                        .is_some_and(|it| !it.needs.is_empty() || it.regression && it.has_few_operators()) =>
            {
                Fact::Generalised(None)
            }
            Step::Generalise => {
                let is_over = || work.is_over() || self.has_spent_enough(work);
                let cores = self.cores(work, &is_over);
                match cores.learned_by(&self.slow(&cores, work)?, entry.script(), &entry.found.pattern_name(), None) {
                    Err(OracleError::Interrupted) if !work.interrupt.is_set() => return Ok(None),
                    trial => Fact::Generalised(trial?.map(Into::into)),
                }
            }
            Step::Locate => {
                let target = self.target.solver();
                let reference = self.references.first().unwrap_or(target);
                let limit = self.short_limit().max(SAMPLED);
                let mut location = Location::of(
                    entry.reported(),
                    target,
                    reference,
                    &self.sampler,
                    limit,
                    &work.meter,
                    work.interrupt,
                )?;
                if let Some(signature) = entry.signature().filter(|it| !it.missing_rewrites.is_empty()) {
                    location.rewrites = self.examples(entry.reported(), &signature.missing_rewrites, work)?;
                }
                Fact::Located(Box::new(location))
            }
            _ => Fact::Explained(Box::new(self.explain(entry, work)?)),
        }))
    }
}
