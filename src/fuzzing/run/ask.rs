//! Ask: the scripts of the next generations, from the record if it has them, else bred and
//! recorded.

use std::sync::Arc;

use super::breeding;
use super::error::FuzzRunError;
use super::running::FuzzRun;
use super::setup::Source;
use msf_solvers::evaluate::evaluation::BredScript;
use msf_support::storage::RecordError;

impl FuzzRun<'_> {
    /// The next generation, no larger than the limit of evaluations allows. It is empty if nothing
    /// new can be bred.
    pub(super) fn ask(&mut self) -> Result<Vec<Arc<BredScript>>, FuzzRunError> {
        if self.state.unfinished.is_empty() {
            self.breed()?;
        }

        // The record knows where the run stopped, whatever it was told when it was resumed.
        let is_recorded = matches!(self.setup.source, Source::Replay(_))
            || self.log().offspring(self.state.next_generation()).is_some();
        let allowed = if is_recorded { usize::MAX } else { self.evaluations_left() };

        let Some(next) = self.state.unfinished.front_mut() else { return Ok(Vec::new()) };
        next.truncate(allowed);
        Ok(next.clone())
    }

    pub(super) fn evaluations_left(&self) -> usize {
        let left = |limit: u64| limit.saturating_sub(self.state.totals.evaluations) as usize;
        self.setup.config.stop.evaluations.map_or(usize::MAX, left)
    }

    /// Adds one more unfinished generation, and says whether there was any script for it.
    pub(super) fn breed(&mut self) -> Result<bool, FuzzRunError> {
        let generation = self.state.generation_to_breed();
        let recorded = self.recorded(generation)?;
        let is_in_own_record =
            recorded.is_some() && matches!(self.setup.source, Source::Solvers { .. });

        let mut scripts = recorded.unwrap_or_else(|| {
            let bred = breeding::generation(&self.setup, &self.preset, &self.state);
            self.state.knowledge.probes.clear();
            bred
        });
        self.compare_with_record(generation, &scripts)?;
        if !is_in_own_record {
            self.recorder.bred(generation, &scripts)?;
        }

        if let Some(size) = self.log().offspring(generation) {
            scripts.truncate(size as usize);
        }
        if scripts.is_empty() {
            return Ok(false);
        }
        self.state.note_bred(scripts);
        Ok(true)
    }

    /// The recorded scripts of a generation, if breeding it again could give others: because
    /// some are evaluated already, or because it was bred from older results.
    fn recorded(&self, generation: u32) -> Result<Option<Vec<Arc<BredScript>>>, FuzzRunError> {
        let scripts = self.replayed.as_ref().unwrap_or_else(|| self.recorder.scripts());
        let is_binding = self.setup.config.overlaps_generations() || self.is_next_begun();
        if !scripts.has(generation) || !is_binding {
            return Ok(None);
        }

        let goes_on_here = |all: &Vec<Arc<BredScript>>| {
            all.first().is_some_and(|first| first.id.0 == self.state.first_free_id())
        };
        Ok(scripts.generation(generation)?.filter(goes_on_here))
    }

    /// Looks whether the generation that was bred is the one that is recorded, where one is. It can
    /// be another one where its scripts are not recorded. What is recorded by numbers is of others
    /// then.
    fn compare_with_record(
        &mut self,
        generation: u32,
        scripts: &[Arc<BredScript>],
    ) -> Result<(), FuzzRunError> {
        let log = self.log();
        let recorded = log.offspring(generation).map_or(0, |offspring| offspring as usize);
        let size = if recorded == 0 { scripts.len() } else { recorded };
        let other = scripts
            .iter()
            .take(size)
            .find(|each| !log.agrees([(each.id.0, each.fingerprint)]))
            .or_else(|| scripts.last().filter(|_| scripts.len() < recorded));
        let Some(other) = other else { return Ok(()) };
        if let Source::Replay(log) = self.setup.source {
            if let Some(replayed) = &self.replayed {
                replayed.check_has(generation)?;
            }
            return Err(
                RecordError::NotRecorded { path: log.path(), id: other.id.0, generation }.into()
            );
        }
        self.setup.warn(&format!(
            "the scripts of generation {generation} are not recorded and come out differently \
             now, so the run takes another course from there"
        ));
        self.recorder.rebred(generation, self.state.first_free_id(), self.clock.spent())?;
        Ok(())
    }
}
