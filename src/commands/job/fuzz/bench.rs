//! Evaluates a campaign's scripts, by the ladder if it has one.

use std::time::Duration;

use super::roles::Roles;
use crate::defects::oracle::performance::ConfirmSettings;
use crate::defects::oracle::prover::Prover;
use crate::defects::store::{Session, Solvers};
use crate::fuzzing::campaign::Source;
use crate::fuzzing::config::{Config, Screening};
use crate::fuzzing::screen::{Account, Ladder, Rungs};
use crate::fuzzing::search::Crowding;
use crate::smt::generator::{Generator, Swarm, graded, logic_of};
use crate::smt::smtlib::fragment::Fragment;
use crate::smt::smtlib::script::Script;
use crate::solvers::evaluate::individual::{Individual, Observation, Screened};
use crate::solvers::evaluate::{Evaluate, EvaluateError, Evaluator, Observe};
use crate::solvers::solver::fragments::{LOGIC, shared_fragment};
use crate::solvers::solver::process::Interrupt;
use crate::solvers::solver::provision::{ProvisionError, probe};
use crate::support::random::rng_for;

/// Scripts on which the ladder is calibrated. They are the same for every seed.
const CALIBRATION_SCRIPTS: u32 = 18;

/// The solvers of a run.
pub(super) struct Bench {
    evaluator: Evaluator,
    pub(super) session: Session,
    /// The ladder's limits, if the run has one.
    rungs: Option<Rungs>,
    unknown_counts: bool,
    compares_work: bool,
    account: Account,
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
        let fragment = shared_fragment(&target, &reference, logic_of(&config.generator).unwrap_or(LOGIC))?;
        let solvers = Solvers { target: target.clone(), reference: reference.clone(), further, verifiers, fragment };
        let limits = ConfirmSettings::new(config.confirm.limit, config.limit);
        Ok(Bench {
            session: Session::new(solvers, limits, config.known_patterns(), jobs)?,
            rungs: None,
            unknown_counts: false,
            compares_work: false,
            account: Account::default(),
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
    pub(super) fn calibrated(&self, config: &Config, interrupt: &Interrupt) -> Result<Rungs, EvaluateError> {
        let swarm = swarm(&config.generator, &self.session.fragment, 0);
        let scripts: Vec<Script> =
            (0..CALIBRATION_SCRIPTS).map(|slot| swarm.generate(&mut rng_for(0, 0, slot))).collect();
        let solvers = (self.session.target.screening(interrupt).solver(), self.session.references.screening(interrupt));
        Rungs::calibrated(solvers, &scripts, self.evaluator.limit, interrupt)
    }

    /// How many small scripts a generation has beside its `population`. Z3 takes three times as long for one as cvc5, and answers
    /// most of those that seem slow. This is not calibrated, because which scripts a seed gives must not depend on a clock.
    pub(super) fn small_slots(&self, population: u32) -> u32 {
        match self.session.target.family() {
            "z3seq" | "z3str3" => population.div_ceil(4),
            _ => population.saturating_mul(3) / 2,
        }
    }

    /// Lets it evaluate by a ladder with these limits, if there are any.
    pub(super) fn with_ladder(self, screening: &Screening, interrupt: &Interrupt) -> Self {
        let Screening { ladder: rungs, unknown_counts, compares_work, .. } = *screening;
        if rungs.is_some() {
            // Now, so that the user learns at the start which solver gets no fork server.
            self.session.target.screening(interrupt);
            self.session.references.screening(interrupt);
        }
        Bench { rungs, unknown_counts, compares_work, ..self }
    }

    /// These solvers as the source of a campaign's evaluations.
    pub(super) fn source(&self) -> Source<'_> {
        Source::Solvers { evaluate: self, confirm: None, learn: None }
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
        let (target, references) =
            (self.session.target.screening(interrupt).solver(), self.session.references.screening(interrupt));
        Ladder {
            target,
            references,
            rungs,
            has_versions: self.unknown_counts,
            compares_work: self.compares_work,
            account: &self.account,
            observe: &self.evaluator.observe,
        }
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

/// Small fresh scripts of a generator, each with some of the operators.
pub(super) fn swarm(generator: &str, fragment: &Fragment, seed: u64) -> Box<dyn Generator> {
    if logic_of(generator).is_some() {
        Box::new(Swarm::new(fragment, seed))
    } else {
        Box::new(graded::Easy(graded::families(generator)))
    }
}
