//! The released `Campaign`, `Setup` and `Source`, by which a program runs the loop on parts of its
//! own.

use std::time::Duration;

use super::config::Config;
use super::examiner::{Confirm, Learn, Released};
use crate::compat::convert;
use crate::fuzzing::campaign::{
    self as engine, CampaignError, CompareTraces, Examiner, Extensions, Monitor, Pace, Report,
    Setup as EngineSetup, State, restore,
};
use crate::fuzzing::record::format::LineTable;
use crate::fuzzing::record::{Checkpoint, ObservationLog, Recorder};
use crate::smt::generator::general::General;
use crate::smt::generator::{Generator, Grammar};
use crate::smt::smtlib::dialect::Dialect;
use crate::smt::smtlib::fragment::Fragment;
use crate::smt::smtlib::script::Script;
use crate::solvers::evaluate::Evaluate;
use crate::solvers::solver::process::Interrupt;

/// The parts of a budget of wall time that a search leaves to what comes after it: 0 to 1, together
/// less than 1.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Reserve {
    /// For the triage of candidates and defects.
    pub triage: f64,
    /// For the hunt among suspects.
    pub hunt: f64,
}

/// How far past its budget of wall time a program may go with what comes after its search: half of
/// the budget, and 3 s at most.
pub fn grace(budget: Duration) -> Duration {
    Duration::from_secs(3).min(budget / 2)
}

/// Where evaluations come from.
#[derive(Clone, Copy)]
pub enum Source<'a> {
    /// The solvers, and for what this run's log holds already, the log.
    Solvers {
        /// Evaluates individuals.
        evaluate: &'a dyn Evaluate,
        /// Confirms candidates; none to leave them candidates.
        confirm: Option<&'a dyn Confirm>,
        /// Learns what makes candidates slow; none to learn nothing.
        learn: Option<&'a dyn Learn>,
    },
    /// The log of another run.
    Replay(&'a ObservationLog),
}

impl std::fmt::Debug for Source<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Source::Solvers { .. } => "Solvers",
            Source::Replay(_) => "Replay",
        })
    }
}

/// What a campaign works with.
#[derive(Clone, Copy)]
pub struct Setup<'a> {
    /// Everything that decides the run.
    pub config: &'a Config,
    /// What is bred stays within it.
    pub fragment: &'a Fragment,
    /// Makes fresh scripts: as [`Variant::uses_swarm`](crate::search::Variant::uses_swarm) has it,
    /// a swarm.
    pub fresh: &'a dyn Generator,
    /// Makes what mutation adds to scripts.
    pub grammar: &'a dyn Grammar,
    /// The target's dialect, in which scripts are written for people.
    pub dialect: Dialect,
    /// The user's seeds, by file name, normalised and admitted.
    pub seeds: &'a [(String, Script)],
    /// Which line each slot of recorded counts is.
    pub lines: &'a LineTable,
    /// Where evaluations come from.
    pub source: Source<'a>,
    /// Eq. 3: [`trace::similarity`](crate::solvers::trace::similarity()), unless another way is to
    /// be measured beside it.
    pub similarity: CompareTraces<'a>,
    /// The part of the budget of wall time that is kept for what comes after the search.
    pub reserve: Reserve,
    /// Evaluations in flight: as many as the pool has threads.
    pub pool: &'a rayon::ThreadPool,
    /// The user's wish to stop.
    pub interrupt: &'a Interrupt,
    /// Who watches.
    pub monitor: &'a dyn Monitor,
}

impl std::fmt::Debug for Setup<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Setup")
            .field("config", self.config)
            .field("source", &self.source)
            .finish_non_exhaustive()
    }
}

impl Setup<'_> {
    /// Lends `work` the same as the engine takes it, for the run that `recorder` records.
    fn converted<T>(
        self,
        recorder: Recorder,
        work: impl FnOnce(EngineSetup<'_>, Recorder) -> T,
    ) -> T {
        let mut config = self.config.completed_by_run(recorder.directory().root());
        let share = (1.0 - self.reserve.triage - self.reserve.hunt).max(0.0);
        config.stop.budget = config.stop.budget.map(|budget| budget.mul_f64(share));
        let config = &config;

        let released;
        let source = match self.source {
            Source::Solvers { evaluate, confirm, learn } => {
                let learn = learn.filter(|_| config.learn);
                released = Released { learn, confirm, config, dialect: self.dialect };
                let examiner = Examiner {
                    solvers: &released,
                    learns: learn.is_some(),
                    confirms: confirm.is_some(),
                    reports: false,
                    suspects: None,
                    templates: None,
                    pace: Pace::BetweenGenerations,
                };
                engine::Source::Solvers { evaluate, separately: None, examiner }
            }
            Source::Replay(log) => engine::Source::Replay(log),
        };
        let extensions = &Extensions::default();
        let general = &General::unasked(&config.generator, self.fragment);
        let (code, breakpoints) = (None, None);
        let setup = convert!(
            EngineSetup,
            self,
            [fragment, fresh, grammar, dialect, seeds, lines, similarity, pool, interrupt, monitor],
            config,
            source,
            extensions,
            general,
            code,
            breakpoints
        );
        work(setup, recorder)
    }
}

/// A run.
pub struct Campaign<'a> {
    setup: Setup<'a>,
    recorder: Recorder,
    /// Of a run that is resumed.
    state: Option<State>,
}

impl std::fmt::Debug for Campaign<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Campaign").field("setup", &self.setup).finish_non_exhaustive()
    }
}

impl<'a> Campaign<'a> {
    /// A new run, to be recorded by `recorder`.
    pub fn new(setup: Setup<'a>, recorder: Recorder) -> Self {
        Campaign { setup, recorder, state: None }
    }

    /// An earlier run, from its checkpoint if there is one that fits the record, else from the
    /// beginning on recorded evaluations.
    ///
    /// # Errors
    /// [`CampaignError`] if the record cannot be read or written, or an evaluation that is lost
    /// cannot be made again.
    pub fn resumed(
        setup: Setup<'a>,
        recorder: Recorder,
        checkpoint: Option<&Checkpoint>,
    ) -> Result<Self, CampaignError> {
        setup.converted(recorder, |converted, mut recorder| {
            let state = Some(restore::resumed(checkpoint, &converted, &mut recorder)?);
            Ok(Campaign { setup, recorder, state })
        })
    }

    /// Runs until there is a reason to stop, and writes the results.
    ///
    /// # Errors
    /// [`CampaignError`], which is never a solver's failure; what was recorded before stays.
    pub fn run(self) -> Result<Report, CampaignError> {
        self.setup.converted(self.recorder, |setup, recorder| match self.state {
            Some(state) => engine::Campaign::in_state(setup, recorder, state).run(),
            None => engine::Campaign::new(setup, recorder).run(),
        })
    }
}
