//! The solvers of a run as its source of evaluations: with screening, if the run screens.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::defects::growth::{self, CountedGrowth, Patience};
use crate::defects::oracle::candidate::is_quick;
use crate::defects::oracle::performance::ConfirmSettings;
use crate::defects::oracle::prover::Prover;
use crate::defects::oracle::references::References;
use crate::defects::reduce::property::Meter;
use crate::defects::store::{self, Examine, Session, Solvers};
use crate::fuzzing::blocks;
use crate::fuzzing::config::{RunConfig, Screening};
use crate::fuzzing::run::{Examiner, Pace, ScreenTemplates, Source};
use crate::fuzzing::screen::{Account, Comparing, Screener, ScreeningLimits};
use crate::fuzzing::search::reach::CodeMap;
use crate::fuzzing::vocabulary::Answers;
use msf_smt::generator::general::{General, parts};
use msf_smt::generator::{Generator, Swarm, logic_of};
use msf_smt::smtlib::script::Script;
use msf_smt::template::Template;
use msf_solvers::evaluate::evaluation::{BredScript, Observation, Screened};
use msf_solvers::evaluate::runtime::ran_out;
use msf_solvers::evaluate::{Evaluate, EvaluateError, Evaluator, Instrumented, Observe};
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::{Breakpoints, Interrupt};
use msf_solvers::solver::provision::{ProvisionError, probe};
use msf_support::failure::SolverUnusable;
use msf_support::note;
use msf_support::random::rng_for;
use msf_support::threads::thread_pool;

/// Scripts on which screening is calibrated. They are the same for every random seed.
const CALIBRATION_SCRIPTS: u32 = 18;
/// A guided search takes one part in so many of the small scripts that `diverse` takes.
const GUIDED_SMALL_ONE_IN: u32 = 4;

pub(crate) struct Bench {
    evaluator: Evaluator,
    pub(crate) session: Session,
    screening: Option<Screening>,
    account: Account,
    pub(crate) breakpoints: Option<Breakpoints>,
    /// Those may look at the counters.
    has_added_objectives: bool,
    /// Whether the search has a use for the reference's work.
    follows_work: bool,
    /// Whether only candidates have a trace, which is cut down to its names.
    traces_names: bool,
}

impl Bench {
    /// Puts the solvers to work as the configuration says.
    pub(crate) fn new(
        solvers: Solvers,
        instrumented: Option<Instrumented>,
        config: &RunConfig,
        jobs: usize,
    ) -> Self {
        // A run of format 1 has not recorded whether its target writes traces.
        let traced = config.observe_runs.traced(&solvers.target, instrumented.as_ref());
        let is_traced = !traced.profile.trace.is_empty();
        let traces_names = config.variant.has_niches() && !solvers.target.profile.trace.is_empty();
        let observe = Observe {
            instrumented,
            trace: (config.crowds_by_traces() && is_traced && !config.variant.has_niches())
                .then_some(config.trace_lines),
            fusion: config.observe_runs,
            limit: config.observe_limit,
            soft_limit: config.observe_soft_limit.filter(|&limit| limit > 0),
            max_trace_lines: config.trace_max_lines,
        };
        let evaluator = Evaluator {
            target: solvers.target.clone(),
            reference: solvers.reference.clone(),
            observe,
            limit: config.limit,
            timings: config.timings,
            frugal: config.variant.screens(),
        };
        let limits = ConfirmSettings::new(config.confirm.limit, config.limit);
        let session = Session::new(solvers, limits, config.known_patterns(), jobs);
        Bench {
            evaluator,
            session,
            screening: None,
            account: Account::default(),
            breakpoints: None,
            has_added_objectives: !config.added.objectives.is_empty(),
            follows_work: false,
            traces_names,
        }
    }

    /// The forms of the target and the references that screen.
    fn screening_solvers(&self, interrupt: &Interrupt) -> (&Solver, &References) {
        let Session { target, references, .. } = &self.session;
        (target.screening(interrupt).solver(), references.screening(interrupt))
    }

    /// The general generator for the parts that the run's generator names, with what its solvers
    /// accept.
    fn general(
        &self,
        config: &RunConfig,
        answers: &mut Answers,
        interrupt: &Interrupt,
    ) -> anyhow::Result<General> {
        let (parts, session) = (parts::of(&config.generator), &self.session);
        if parts.is_empty() || !config.screens {
            return Ok(General::default());
        }
        let (target, references) = self.screening_solvers(interrupt);
        let solvers = [target, references.first().unwrap_or(target)];
        let shared = answers.vocabulary(solvers, &session.fragment, &parts, interrupt)?;
        let general = General::new(&shared, &parts, &session.fragment);
        anyhow::ensure!(!interrupt.is_set(), EvaluateError::Interrupted);
        let [target, reference] = solvers.map(Solver::label);
        let generator = &config.generator;
        let advice = if parts.len() > 1 {
            "check the solvers' options"
        } else {
            "choose another, such as all"
        };
        anyhow::ensure!(
            !general.families.is_empty(),
            SolverUnusable(format!(
                "{target} and {reference} do not both read the scripts of --generator \
                 {generator}: {advice}"
            ))
        );
        Ok(general)
    }

    /// The screening of a new run, whose earlier runs have tried so many small
    /// scripts.
    pub(crate) fn calibrated(
        &self,
        config: &RunConfig,
        general: &General,
        small_skipped: u16,
        interrupt: &Interrupt,
    ) -> Result<Screening, EvaluateError> {
        let swarm = logic_of(&config.generator).map(|_| Swarm::new(&self.session.fragment, 0));
        let fresh = swarm.as_ref().map_or(general as &dyn Generator, |swarm| swarm);
        let scripts: Vec<Script> =
            (0..CALIBRATION_SCRIPTS).map(|slot| fresh.generate(&mut rng_for(0, 0, slot))).collect();
        let (target, references) = self.screening_solvers(interrupt);
        let (variant, scheduled) = (config.variant, parts::is_scheduled(&config.generator));
        let ranks_by_difference = !variant.ignores_reference() && !variant.screens();
        Ok(Screening {
            small_slots: if scheduled { 0 } else { self.small_slots(config) },
            small_skipped,
            scheduled,
            unknown_counts: self.session.setting().has_versions,
            compares_work: variant.is_work() || ranks_by_difference,
            limits: ScreeningLimits::calibrated(
                target,
                references,
                &scripts,
                config.limit,
                interrupt,
            )?,
        })
    }

    /// How many small scripts a generation has beside its population. Z3 takes three times as long
    /// for one as cvc5, and answers most of those that seem slow. This is not calibrated, because
    /// which scripts a seed gives must not depend on a clock.
    fn small_slots(&self, config: &RunConfig) -> u32 {
        let slots = match self.session.target.family() {
            "z3seq" | "z3str3" => config.population.div_ceil(4),
            _ => config.population.saturating_mul(3) / 2,
        };
        if config.variant.takes_any_theory() { slots.div_ceil(GUIDED_SMALL_ONE_IN) } else { slots }
    }

    /// Lets it screen scripts, if the run does.
    pub(crate) fn screening(self, config: &RunConfig, interrupt: &Interrupt) -> Self {
        if config.screening.is_some() {
            // Now, so that the user learns at the start which solver gets no fork server.
            self.screening_solvers(interrupt);
        }
        Bench { screening: config.screening, follows_work: config.variant.follows_work(), ..self }
    }

    /// Asks the solvers of a new run what they accept, and meanwhile sets breakpoints in the target
    /// if the run wants block coverage. The user is told if it cannot have any.
    pub(crate) fn prepare(
        &mut self,
        config: &RunConfig,
        answers: &mut Answers,
        interrupt: &Interrupt,
    ) -> anyhow::Result<(General, Option<CodeMap>)> {
        let prepared =
            self.prepare_with(config.wants_blocks(), None, config, answers, interrupt)?;

        // Or the run would go without blocks for good.
        anyhow::ensure!(!(config.wants_blocks() && interrupt.is_set()), EvaluateError::Interrupted);
        Ok(prepared)
    }

    /// The same for a run that goes on, and has this map.
    pub(crate) fn prepare_again(
        &mut self,
        config: &RunConfig,
        answers: &mut Answers,
        recorded: Option<&CodeMap>,
        interrupt: &Interrupt,
    ) -> anyhow::Result<General> {
        Ok(self.prepare_with(recorded.is_some(), recorded, config, answers, interrupt)?.0)
    }

    fn prepare_with(
        &mut self,
        covers: bool,
        recorded: Option<&CodeMap>,
        config: &RunConfig,
        answers: &mut Answers,
        interrupt: &Interrupt,
    ) -> anyhow::Result<(General, Option<CodeMap>)> {
        let cover = || {
            let (target, references) = self.screening_solvers(interrupt);
            let compares = recorded.is_none() && self.session.setting().has_versions;
            let other_build = references.first().filter(|_| compares);
            let (code, breakpoints) = blocks::cover(target, other_build, interrupt)?;
            anyhow::ensure!(
                recorded.is_none_or(|it| it.functions == code.functions),
                "its code has changed since the run began"
            );
            anyhow::Ok((code, breakpoints))
        };
        let (general, covered) = thread_pool(self.session.jobs())?
            .join(|| self.general(config, answers, interrupt), || covers.then(cover));
        let general = general?;

        if let (Some(Err(why)), false) = (&covered, interrupt.is_set()) {
            let target = self.session.target.solver().label();
            note::once(&format!("{target} gets no block coverage: {why:#}"));
        }
        let code;
        (code, self.breakpoints) = covered.and_then(Result::ok).unzip();
        Ok((general, code))
    }

    /// Runs the solvers on a script, with screening if the run screens.
    fn run(
        &self,
        bred: &BredScript,
        is_known: bool,
        interrupt: &Interrupt,
    ) -> Result<Screened, EvaluateError> {
        let Some(screening) = self.screening else {
            return self.evaluator.screen(bred, is_known, interrupt);
        };
        let (target, references) = self.screening_solvers(interrupt);
        let reads_counters =
            screening.compares_work && (self.breakpoints.is_none() || self.has_added_objectives);
        let comparing = match (self.follows_work, reads_counters) {
            (true, _) => Comparing::Costliest,
            (false, true) => Comparing::Costly,
            (false, false) => Comparing::Never,
        };
        Screener {
            target,
            references,
            limits: screening.limits,
            whole_limit: self.limit(),
            has_versions: screening.unknown_counts,
            comparing,
            reads_counters,
            account: &self.account,
            breakpoints: self.breakpoints.as_ref(),
            observe: &self.evaluator.observe,
        }
        .screen(bred, is_known, interrupt)
    }

    /// These solvers as the source of a run's evaluations.
    pub(crate) fn source(&self, config: &RunConfig, hunts: bool) -> Source<'_> {
        let examiner = Examiner {
            solvers: &self.session,
            learns: config.learn,
            confirms: config.confirm.enabled,
            reports: self.session.explainer.is_some(),
            hunts,
            templates: Some(self),
            pace: Pace::BesideSearch,
        };
        let is_plain = self.screening.is_none() && !self.evaluator.frugal && !self.traces_names;
        Source::Solvers {
            evaluate: self,
            separately: is_plain.then_some(&self.evaluator),
            examiner,
        }
    }
}

impl Evaluate for Bench {
    fn observe(
        &self,
        bred: &BredScript,
        interrupt: &Interrupt,
    ) -> Result<Observation, EvaluateError> {
        Ok(self.screen(bred, false, interrupt)?.observation)
    }

    fn screen(
        &self,
        bred: &BredScript,
        is_known: bool,
        interrupt: &Interrupt,
    ) -> Result<Screened, EvaluateError> {
        let mut screened = self.run(bred, is_known, interrupt)?;
        let observation = &mut screened.observation;
        let slow_after = self.screening.map_or(self.limit(), |it| it.limits.first);
        let is_slow = ran_out(&observation.target, slow_after)
            && is_quick(&observation.reference, self.limit());
        if self.traces_names && is_slow && !is_known {
            let names =
                self.evaluator.observe.names(&bred.script, &self.evaluator.target, interrupt)?;
            observation.trace = names.trace;
            observation.solver_seconds += names.cpu_seconds;
        }
        Ok(screened)
    }

    fn limit(&self) -> Duration {
        self.evaluator.limit()
    }

    fn check_solvers(&self, interrupt: &Interrupt) -> Result<(), EvaluateError> {
        let solvers = [&self.evaluator.target, &self.evaluator.reference];
        solvers.into_iter().try_for_each(|solver| probe(solver, interrupt)).map_err(|error| {
            match error {
                ProvisionError::Interrupted | ProvisionError::InterruptedProbe => {
                    EvaluateError::Interrupted
                }
                error => EvaluateError::Unusable(error),
            }
        })
    }
}

impl ScreenTemplates for Bench {
    fn screen_template(
        &self,
        template: &Template,
        counted: Option<&BTreeSet<u32>>,
        meter: &Meter,
        interrupt: &Interrupt,
    ) -> Result<growth::Screening, store::Error> {
        let count = |_| CountedGrowth::measure(template, &self.evaluator.observe, meter, interrupt);
        let growth = counted.map_or(Ok(None), count)?;
        if growth.as_ref().is_some_and(|it| it.functions.is_empty()) {
            return Ok(growth::Screening::default());
        }

        let CountedGrowth { functions, lead } = growth.unwrap_or_default();
        let patience = if counted.is_none_or(|known| functions.iter().all(|it| known.contains(it)))
        {
            Patience::WhileFallingBehind
        } else {
            Patience::WhileReferenceIsQuick
        };

        let timer = self.session.timer_with_fork_servers(meter, interrupt);
        let timed = growth::screen(template, patience, &timer)?;
        Ok(growth::Screening { difference: timed.difference + lead, counted: functions, ..timed })
    }
}
