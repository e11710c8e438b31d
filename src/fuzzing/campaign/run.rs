//! A campaign while it runs. The modules below this one are the steps of its loop.

use std::time::Duration;

use super::clock::Clock;
use super::monitor::Progress;
use super::population::Known;
use super::preset::Preset;
use super::setup::Setup;
use super::state::State;
use super::workers::Ahead;
use crate::defects::store::Store;
use crate::defects::store::views::RunFolders;
use crate::fuzzing::record::{ObservationLog, Recorder, ScriptLog};
use crate::solvers::evaluate::individual::Observation;

/// A run.
pub(crate) struct Campaign<'a> {
    pub(crate) setup: Setup<'a>,
    pub(crate) recorder: Recorder,
    pub(super) clock: Clock,
    /// What earlier processes of the run took after their search: it counts to the budget.
    pub(super) afterwards: Duration,
    pub(crate) preset: Preset<'a>,
    pub(crate) state: State,
    /// The scripts of the run that is replayed, if it recorded them.
    pub(super) replayed: Option<ScriptLog>,
    pub(super) ahead: Ahead,
    /// The progress as it was last worked out in full.
    pub(super) shown: Progress,
    /// The evaluations with a run of the reference since its answers were last checked.
    pub(super) asked_of_reference: Vec<Observation>,
    /// The defect store; empty until the run begins.
    pub(super) store: Store,
    pub(super) folders: RunFolders,
    /// Whether this process has examined candidates.
    pub(super) has_examined: bool,
}

impl<'a> Campaign<'a> {
    /// A run before its generation 0. What `recorder` holds already is neither bred nor evaluated
    /// again.
    pub(crate) fn new(setup: Setup<'a>, recorder: Recorder) -> Self {
        Self::in_state(setup, recorder, Preset::of(&setup).first_state(&setup))
    }

    /// A run that goes on from this state.
    pub(crate) fn in_state(setup: Setup<'a>, recorder: Recorder, state: State) -> Self {
        let root = recorder.directory().root();
        Campaign {
            clock: Clock::after(recorder.spent()),
            afterwards: Duration::try_from_secs_f64(recorder.afterwards().1).unwrap_or_default(),
            preset: Preset::of(&setup),
            state,
            replayed: None,
            ahead: Ahead::default(),
            shown: Progress::default(),
            asked_of_reference: Vec::new(),
            store: Store::new(root, setup.config.store_setting()),
            folders: RunFolders::new(root),
            has_examined: false,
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

    /// CPU seconds that the search pays for an evaluation: with a ladder, those of every step.
    pub(super) fn charge(&self, known: &Known) -> f64 {
        let (config, observation) = (self.setup.config, &known.evaluated.observation);
        if config.ladder {
            observation.solver_seconds
        } else {
            observation.charged_seconds(config.variant.needs())
        }
    }
}
