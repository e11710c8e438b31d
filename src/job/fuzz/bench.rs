//! What a campaign has its solvers do: evaluate, learn and confirm.

use std::time::Duration;

use anyhow::Context;

use super::roles::{Roles, logic_of};
use crate::campaign::{Confirm, Learn, Learned, Source};
use crate::config::Config;
use crate::evaluate::individual::{Individual, Observation, Screened};
use crate::evaluate::runtime::ran_out;
use crate::evaluate::{Evaluate, EvaluateError, Evaluator, Observe};
use crate::generator::{Generator, Swarm};
use crate::known::Pattern;
use crate::oracle::OracleError;
use crate::oracle::evidence::DefectReport;
use crate::oracle::machine::Machine;
use crate::oracle::performance::{ConfirmSettings, Confirmation, Confirmed, RunRow, Verdict};
use crate::oracle::prover::{InstalledProver, Prover};
use crate::oracle::references::{References, as_read};
use crate::random::rng_for;
use crate::reduce::Ended;
use crate::reduce::property::Meter;
use crate::screen::{Account, Ladder, Rungs};
use crate::search::Crowding;
use crate::smtlib::fragment::Fragment;
use crate::smtlib::script::Script;
use crate::solver::fragments::shared_fragment;
use crate::solver::installed::Solver;
use crate::solver::process::Interrupt;
use crate::solver::provision::{ProvisionError, probe};
use crate::triage::core::Cores;
use crate::triage::widening::Widening;

/// The search waits for a lesson, so its reduction ends with what it has after this many limits of solver time (seconds, if the
/// limit is shorter).
const LESSON_LIMITS: f64 = 60.0;
/// Scripts on which the ladder is calibrated. They are the same for every seed.
const CALIBRATION_SCRIPTS: u32 = 18;

/// Evaluates individuals and confirms candidates.
pub(super) struct Bench {
    evaluator: Evaluator,
    target: InstalledProver,
    references: References,
    /// The ladder's limits, if the run has one.
    rungs: Option<Rungs>,
    account: Account,
    verifiers: Vec<InstalledProver>,
    settings: ConfirmSettings,
    /// Whether the run confirms anything.
    confirms: bool,
    machine: Machine,
    /// What target and reference accept.
    fragment: Fragment,
    pool: rayon::ThreadPool,
}

impl Bench {
    /// Puts the solvers to work as the configuration says.
    pub(super) fn new(roles: Roles, config: &Config, jobs: usize) -> anyhow::Result<Self> {
        // Also asked here, for a run that began before this was recorded.
        let traces =
            config.crowding() == Crowding::Trace && !roles.traced(config.observe_runs).profile.trace.is_empty();
        let Roles { target, reference, further, instrumented, verifiers, .. } = roles;
        let observe = Observe {
            instrumented,
            trace: traces.then_some(config.trace_lines),
            fusion: config.observe_runs,
            limit: config.observe_limit,
            soft_limit: config.observe_soft_limit.filter(|&limit| limit > 0),
            max_trace_lines: config.trace_max_lines,
        };
        let provers = |solver: &Solver| InstalledProver::new(solver.clone());
        Ok(Bench {
            target: provers(&target),
            references: References::new(provers(&reference), further),
            rungs: None,
            account: Account::default(),
            verifiers: verifiers.iter().map(provers).collect(),
            settings: ConfirmSettings::new(config.confirm.limit, config.limit),
            confirms: config.confirm.enabled,
            machine: Machine::this(),
            fragment: shared_fragment(&target, &reference, logic_of(config))?,
            pool: rayon::ThreadPoolBuilder::new().num_threads(jobs).build().context("cannot start threads")?,
            evaluator: Evaluator {
                target,
                reference,
                observe,
                limit: config.limit,
                timings: config.timings,
                frugal: config.variant.is_frugal(),
            },
        })
    }

    /// Limits of a ladder that fit this target and machine.
    pub(super) fn calibrated(&self, interrupt: &Interrupt) -> Result<Rungs, EvaluateError> {
        let swarm = Swarm::new(&self.fragment, 0);
        let scripts: Vec<Script> =
            (0..CALIBRATION_SCRIPTS).map(|slot| swarm.generate(&mut rng_for(0, 0, slot))).collect();
        let solvers = (self.target.screening(interrupt).solver(), self.references.screening(interrupt));
        Rungs::calibrated(solvers, &scripts, self.evaluator.limit, interrupt)
    }

    /// How many small scripts a generation has beside its `population`. Z3 takes three times as long for one as cvc5, and answers
    /// most of those that seem slow. This is not calibrated, because which scripts a seed gives must not depend on a clock.
    pub(super) fn small_slots(&self, population: u32) -> u32 {
        match self.target.family() {
            "z3seq" | "z3str3" => population.div_ceil(4),
            _ => population.saturating_mul(3) / 2,
        }
    }

    /// Lets it evaluate by a ladder with these limits, if there are any.
    pub(super) fn with_ladder(self, rungs: Option<Rungs>, interrupt: &Interrupt) -> Self {
        if rungs.is_some() {
            // Now, so that the user learns at the start which solver gets no fork server.
            self.target.screening(interrupt);
            self.references.screening(interrupt);
        }
        Bench { rungs, ..self }
    }

    /// These solvers as the source of a campaign's evaluations, and of its confirmations if the configuration wants them.
    pub(super) fn source(&self, config: &Config) -> Source<'_> {
        Source::Solvers {
            evaluate: self,
            confirm: self.confirms.then_some(self as &dyn Confirm),
            learn: config.learn.then_some(self as &dyn Learn),
        }
    }

    /// A core with wider bit-vectors, if its confirmation needs that.
    fn widened(&self, core: &Script, cores: &Cores<'_>, known: &[Pattern]) -> Result<Option<Script>, OracleError> {
        if !self.confirms {
            return Ok(None);
        }
        let widening = Widening { slow: &cores.slow(), limit: self.settings.confirm_limit, known };
        match widening.wider_if_needed(core, cores.interrupt) {
            // The lesson stands, and a triage can widen it.
            Err(OracleError::Interrupted) => Ok(None),
            result => result,
        }
    }
}

impl Evaluate for Bench {
    fn observe(&self, individual: &Individual, interrupt: &Interrupt) -> Result<Observation, EvaluateError> {
        Ok(self.screen(individual, false, interrupt)?.observation)
    }

    fn screen(
        &self,
        individual: &Individual,
        is_known: bool,
        interrupt: &Interrupt,
    ) -> Result<Screened, EvaluateError> {
        let Some(rungs) = self.rungs else { return self.evaluator.screen(individual, is_known, interrupt) };
        let (target, references) = (self.target.screening(interrupt).solver(), self.references.screening(interrupt));
        Ladder { target, references, rungs, account: &self.account, observe: &self.evaluator.observe }
            .climb(individual, is_known, interrupt)
    }

    fn limit(&self) -> Duration {
        self.evaluator.limit()
    }

    fn check_solvers(&self, interrupt: &Interrupt) -> Result<(), EvaluateError> {
        let solvers = [&self.evaluator.target, &self.evaluator.reference];
        solvers.into_iter().try_for_each(|solver| probe(solver, interrupt)).map_err(|error| match error {
            ProvisionError::Interrupted | ProvisionError::InterruptedProbe => EvaluateError::Interrupted,
            error => EvaluateError::Unusable(error),
        })
    }
}

impl Learn for Bench {
    fn learn(
        &self,
        script: &Script,
        name: &str,
        known: &[Pattern],
        interrupt: &Interrupt,
    ) -> Result<Learned, OracleError> {
        let meter = Meter::default();
        let cores = Cores {
            target: &self.target,
            reference: &self.references,
            limit: self.evaluator.limit(),
            check_models: self.references.checks_models(),
            fragment: &self.fragment,
            dialect: self.target.dialect(),
            pool: &self.pool,
            meter: &meter,
            is_over: &|| interrupt.is_set(),
            interrupt,
        };
        let most = LESSON_LIMITS * cores.limit.as_secs_f64().max(1.0);
        let bounded = Cores { is_over: &|| interrupt.is_set() || meter.spent().solver_seconds > most, ..cores };
        // The ladder's last step is shorter than the limit, and a reduction of what is not slow would be in vain.
        if self.rungs.is_some() {
            let run = cores.slow().screen_target(script, None, cores.limit, interrupt)?;
            if !ran_out(&run, cores.limit) {
                let unfinished = !run.answer.is_solved();
                return Ok(Learned { unfinished, solver_seconds: meter.spent().solver_seconds, ..Learned::default() });
            }
        }
        let learned = match bounded.reduced(script, known, None)? {
            Err(lack) => {
                tracing::info!(name, lack, "nothing is to be learned");
                Learned { unfinished: self.rungs.is_some(), ..Learned::default() }
            }
            Ok(reduction) if reduction.ended != Ended::Fixpoint && interrupt.is_set() => {
                return Err(OracleError::Interrupted);
            }
            Ok(reduction) => Learned {
                trial: cores.learned(&reduction.script, name, None)?,
                widened: self.widened(&reduction.script, &cores, known)?,
                unfinished: reduction.ended != Ended::Fixpoint,
                core: Some(reduction.script),
                ..Learned::default()
            },
        };
        Ok(Learned { solver_seconds: meter.spent().solver_seconds, ..learned })
    }
}

impl Confirm for Bench {
    fn confirm(
        &self,
        script: &Script,
        known: &[RunRow],
        on_run: &(dyn Fn(&RunRow) + Sync),
        interrupt: &Interrupt,
    ) -> Result<Verdict, OracleError> {
        let verifiers: Vec<&dyn Prover> = self.verifiers.iter().map(|prover| prover as &dyn Prover).collect();
        let confirmation = Confirmation {
            target: &self.target,
            reference: self.references.answering(script, self.evaluator.limit, interrupt)?.prover(),
            verifiers: &verifiers,
            settings: self.settings,
            pool: &self.pool,
        };
        confirmation.confirm(script, known, on_run, interrupt)
    }

    fn usual_runs(&self) -> Option<u32> {
        Some(self.settings.usual_runs())
    }

    fn report(&self, script: &Script, confirmed: &Confirmed) -> String {
        let (for_target, for_reference) =
            (as_read(script, &self.target), self.references.named(&confirmed.reference).instance(script));
        DefectReport { confirmed, for_target: &for_target, for_reference: &for_reference, machine: &self.machine }
            .markdown()
    }
}
