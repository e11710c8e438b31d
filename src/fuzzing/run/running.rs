//! A run while it is under way. The modules below this one are the steps of its loop.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use super::clock::Clock;
use super::jobs::{Evaluation, ScreenedTemplate};
use super::monitor::Progress;
use super::population::Known;
use super::preset::Preset;
use super::setup::Setup;
use super::state::State;
use super::templates::Templates;
use crate::defects::store::views::RunFolders;
use crate::defects::store::{Prober, Store};
use crate::fuzzing::record::{ObservationLog, Recorder, ScriptLog};
use msf_solvers::evaluate::evaluation::Observation;

pub(crate) struct FuzzRun<'a> {
    pub(crate) setup: Setup<'a>,
    pub(crate) recorder: Recorder,
    pub(super) clock: Clock,
    /// When this process last wrote the clock to its file.
    pub(super) clock_saved: Option<Instant>,
    /// What earlier processes of the run took after their search: it counts to the budget.
    pub(super) afterwards: Duration,
    pub(crate) preset: Preset<'a>,
    pub(crate) state: State,
    /// The scripts of the run that is replayed, if it recorded them.
    pub(super) replayed: Option<ScriptLog>,
    /// The scripts that the jobs were given, by number. A result waits here until all earlier
    /// generations are over.
    pub(super) submitted: BTreeMap<u32, Option<Box<Evaluation>>>,
    pub(super) phase: Phase,
    /// `None` while a job has it.
    pub(super) prober: Option<Prober>,
    pub(super) templates: Templates,
    /// The slots of the generation of templates that the jobs have, with the results so far.
    pub(super) screened: Vec<Option<ScreenedTemplate>>,
    /// The [failure](crate::defects::growth::Screening::failure) of each of the last generation.
    pub(super) template_failures: Vec<Option<String>>,
    /// The progress as it was last worked out in full.
    pub(super) shown: Progress,
    /// The evaluations with a run of the reference since its answers were last checked.
    pub(super) asked_of_reference: Vec<Observation>,
    /// The defect store; empty until the run begins.
    pub(super) store: Store,
    pub(super) folders: RunFolders,
    pub(super) folders_written: Instant,
    /// Whether the store has facts that the search has not learned from.
    pub(super) has_news: bool,
}

/// What the search does while candidates are examined.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Phase {
    Evaluating,
    /// It waits between two generations, or after the last one.
    Paused,
    /// It has used up its budget.
    Spent,
    /// It has ended for another reason.
    Over,
}

impl Phase {
    pub(super) fn is_searching(self) -> bool {
        matches!(self, Phase::Evaluating | Phase::Paused)
    }
}

impl<'a> FuzzRun<'a> {
    /// A run before its generation 0. What `recorder` holds already is neither bred nor evaluated
    /// again.
    pub(crate) fn new(setup: Setup<'a>, recorder: Recorder) -> Self {
        Self::in_state(setup, recorder, State::new(&setup))
    }

    /// A run that goes on from this state.
    pub(crate) fn in_state(setup: Setup<'a>, recorder: Recorder, state: State) -> Self {
        let root = recorder.directory().root();
        FuzzRun {
            clock: Clock::after(recorder.spent()),
            clock_saved: None,
            afterwards: Duration::try_from_secs_f64(recorder.afterwards().1).unwrap_or_default(),
            preset: Preset::of(&setup),
            state,
            replayed: None,
            submitted: BTreeMap::new(),
            phase: Phase::Evaluating,
            prober: Some(Prober::default()),
            templates: Templates::default(),
            screened: Vec::new(),
            template_failures: Vec::new(),
            shown: Progress::default(),
            asked_of_reference: Vec::new(),
            store: Store::new(root, setup.config.store_setting()),
            folders: RunFolders::new(root),
            folders_written: Instant::now(),
            has_news: true,
            setup,
            recorder,
        }
    }

    /// The log that evaluations are taken from.
    pub(super) fn log(&self) -> &ObservationLog {
        self.setup.source.log(&self.recorder)
    }

    /// Whether something of the next generation is recorded, so that nothing more can be learned
    /// before it.
    pub(super) fn is_next_begun(&self) -> bool {
        self.log().goes_on_with(self.state.next_generation())
            || self.log().has_from(self.state.next_id)
    }

    /// How many generations are evaluated behind the oldest unfinished one: one for each further
    /// job, so that no job waits for a slow script. They are bred from older results, which
    /// Algorithm 1 does not allow. The first generations overlap less, because they bring most
    /// news.
    pub(super) fn overlap(&self) -> usize {
        if !self.setup.config.overlaps_generations() {
            return 0;
        }
        (self.setup.pool.current_num_threads() - 1).min(self.state.next_generation() as usize)
    }

    /// CPU seconds that count towards a budget of solver time.
    pub(super) fn charged_seconds(&self) -> f64 {
        // Without scripts there are no lessons, which would have the time of the store's steps.
        let others = if self.setup.config.searches_only_templates() {
            self.store.learning_seconds()
        } else {
            self.state.totals.charged_seconds
        };
        others + self.templates.solver_seconds
    }

    /// CPU seconds of the evaluations of all finished generations, of scripts and of templates.
    pub(super) fn searched_seconds(&self) -> f64 {
        self.state.totals.charged_seconds - self.state.knowledge.seconds
            + self.templates.solver_seconds
    }

    /// CPU seconds that the search pays for an evaluation: with screening, those of every step.
    pub(super) fn charge(&self, known: &Known) -> f64 {
        let (config, observation) = (self.setup.config, &known.evaluated.observation);
        if config.screens {
            observation.solver_seconds
        } else {
            observation.charged_seconds(config.variant.needs())
        }
    }
}
