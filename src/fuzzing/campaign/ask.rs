//! Ask: the individuals of the next generation, from the record if it has them, else bred and recorded.

use std::sync::Arc;

use super::{Campaign, CampaignError, Source, breeding};
use crate::fuzzing::record::{ObservationLog, Recorder};
use crate::solvers::evaluate::individual::Individual;

impl<'a> Source<'a> {
    /// The log that evaluations are taken from: that of the replayed run, else the recorder's.
    pub(super) fn log(self, recorder: &'a Recorder) -> &'a ObservationLog {
        match self {
            Source::Replay(log) => log,
            Source::Solvers { .. } => recorder.log(),
        }
    }
}

impl Campaign<'_> {
    /// The next generation, no larger than a recorded one was or the limit of evaluations allows.
    pub(super) fn ask(&mut self) -> Result<Vec<Arc<Individual>>, CampaignError> {
        let generation = self.state.next_generation();
        let recorded = self.recorded(generation)?;
        let is_in_own_record = recorded.is_some() && matches!(self.setup.source, Source::Solvers { .. });
        let mut individuals = recorded.unwrap_or_else(|| breeding::generation(&self.setup, &self.state));
        self.compare_with_record(generation, &individuals)?;
        if !is_in_own_record {
            self.recorder.bred(generation, &individuals)?;
        }
        let left = match self.setup.source {
            // The record knows where the run stopped, whatever it was told when it was resumed.
            Source::Replay(_) => None,
            Source::Solvers { .. } => {
                let limit = self.setup.config.stop.evaluations;
                limit.map(|limit| limit.saturating_sub(self.state.totals.evaluations))
            }
        };
        let size = self.log().offspring(generation).map(u64::from).or(left);
        individuals.truncate(size.map_or(usize::MAX, |size| size as usize));
        self.state.note_bred(&individuals);
        Ok(individuals)
    }

    /// The log that evaluations are taken from.
    pub(super) fn log(&self) -> &ObservationLog {
        self.setup.source.log(&self.recorder)
    }

    /// Whether something of the next generation is recorded, so that nothing more can be learned before it.
    pub(super) fn is_next_begun(&self) -> bool {
        self.log().goes_on_with(self.state.next_generation()) || self.log().has_from(self.state.next_id)
    }

    /// The recorded individuals of a generation of which something was evaluated.
    fn recorded(&self, generation: u32) -> Result<Option<Vec<Arc<Individual>>>, CampaignError> {
        let scripts = self.replayed.as_ref().unwrap_or_else(|| self.recorder.scripts());
        if !scripts.has(generation) || !self.is_next_begun() {
            return Ok(None);
        }
        let goes_on_here =
            |all: &Vec<Arc<Individual>>| all.first().is_some_and(|first| first.id.0 == self.state.next_id);
        Ok(scripts.generation(generation)?.filter(goes_on_here))
    }
}
