//! Scripts on which a solver may be wrong, met on the way, are kept for a hunt.

use super::error::FuzzRunError;
use super::population::Known;
use super::running::FuzzRun;
use crate::defects::oracle::caveats::is_beyond_judgement;
use crate::defects::oracle::suspicion::{Incident, Subject, Suspicion};
use crate::defects::store::Owner;
use crate::fuzzing::screen::is_users_seed;

impl FuzzRun<'_> {
    /// Keeps the suspects of a generation, in slot order, so that which of them are kept
    /// does not depend on who was ready first.
    pub(super) fn save_suspects<'a>(
        &mut self,
        evaluated: impl Iterator<Item = &'a Known>,
    ) -> Result<(), FuzzRunError> {
        for known in evaluated {
            let evaluated = &known.evaluated;
            let (target, reference) =
                (&evaluated.observation.target.answer, &evaluated.observation.reference.answer);
            let Some(suspicion) = Suspicion::of(target, reference) else { continue };
            // Screening leaves the reference out after a `sat` only if the model holds, but for a
            // comparison of work.
            let is_compared = known.behaviour.work.is_some() && evaluated.bred.generation > 0;
            if suspicion == Suspicion::UnseenModel
                && (evaluated.observation.reference.is_skipped() || is_compared)
            {
                continue;
            }
            let bred = &evaluated.bred;
            if suspicion != Suspicion::Crash
                && !is_users_seed(bred)
                && is_beyond_judgement(&bred.script)
            {
                continue;
            }

            let results = [target.name(), evaluated.observation.reference.result()];
            let subject = Subject::Script(bred.script.clone());
            let incident = Incident { subject, suspicion, results: results.map(str::to_owned) };
            let bred_as = (bred.id.0, bred.generation);
            let owner =
                if is_users_seed(bred) { Owner::Seed } else { Owner::of(self.setup.is_generated) };
            self.store.add_incident(incident, bred_as, owner);
        }
        Ok(self.folders.update_suspects(&mut self.store)?)
    }
}
