//! Ask: the individuals of the next generation, from the record if it has them, else bred and
//! recorded.

use std::sync::Arc;

use super::breeding;
use super::error::CampaignError;
use super::run::Campaign;
use super::setup::Source;
use crate::fuzzing::record::TOLD;
use crate::solvers::evaluate::individual::Individual;
use crate::support::storage::RecordError;

impl Campaign<'_> {
    /// The next generation, no larger than a recorded one was or the limit of evaluations allows.
    pub(super) fn ask(&mut self) -> Result<Vec<Arc<Individual>>, CampaignError> {
        let generation = self.state.next_generation();
        let recorded = self.recorded(generation)?;
        let is_in_own_record =
            recorded.is_some() && matches!(self.setup.source, Source::Solvers { .. });
        let mut individuals = recorded
            .unwrap_or_else(|| breeding::generation(&self.setup, &self.preset, &self.state));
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

    /// The recorded individuals of a generation of which something was evaluated.
    fn recorded(&self, generation: u32) -> Result<Option<Vec<Arc<Individual>>>, CampaignError> {
        let scripts = self.replayed.as_ref().unwrap_or_else(|| self.recorder.scripts());
        if !scripts.has(generation) || !self.is_next_begun() {
            return Ok(None);
        }
        let goes_on_here = |all: &Vec<Arc<Individual>>| {
            all.first().is_some_and(|first| first.id.0 == self.state.next_id)
        };
        Ok(scripts.generation(generation)?.filter(goes_on_here))
    }

    /// Looks whether the generation that was bred is the one that is recorded, where one is. It can
    /// be another one where its scripts are not recorded. What is recorded by numbers is of others
    /// then.
    fn compare_with_record(
        &mut self,
        generation: u32,
        individuals: &[Arc<Individual>],
    ) -> Result<(), CampaignError> {
        let log = self.log();
        let recorded = log.offspring(generation).map_or(0, |offspring| offspring as usize);
        let size = if recorded == 0 { individuals.len() } else { recorded };
        let other = individuals
            .iter()
            .take(size)
            .find(|each| !log.agrees([(each.id.0, each.fingerprint)]))
            .or_else(|| individuals.last().filter(|_| individuals.len() < recorded));
        let Some(other) = other else { return Ok(()) };
        if let Source::Replay(log) = self.setup.source {
            return Err(
                RecordError::NotRecorded { path: log.path(), id: other.id.0, generation }.into()
            );
        }
        let note = format!(
            "the scripts of generation {generation} are not recorded and come out differently \
             now, so the run takes another course from there"
        );
        tracing::warn!(target: TOLD, "{note}");
        self.setup.monitor.note(&note);
        self.recorder.rebred(generation, self.state.next_id, self.clock.spent())?;
        Ok(())
    }
}
