//! Scripts on which a solver may be wrong, met on the way: one of each structural class is kept for
//! a hunt.

use super::candidates::class_of;
use super::error::FuzzRunError;
use super::population::Known;
use super::running::FuzzRun;
use crate::defects::oracle::caveats::is_beyond_judgement;
use crate::defects::oracle::suspicion::Suspicion;
use crate::fuzzing::record::format::SuspectRow;

impl FuzzRun<'_> {
    /// Keeps the suspects of a generation, in slot order, so that which script of a class is kept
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
            if suspicion != Suspicion::Crash && is_beyond_judgement(&bred.script) {
                continue;
            }
            let class = class_of(&bred.script);
            if !self.recorder.wants_suspect(suspicion, &class) {
                continue;
            }
            // A script that cannot be written in the target's dialect was not read by it.
            let text = bred.script.to_text(self.setup.dialect);
            let Ok(text) = text else { continue };
            // The dialect is said, so that whoever reads the script elsewhere reads the same
            // literals.
            let version = self.setup.dialect.name().trim_start_matches("smtlib-");
            let text = format!("(set-info :smt-lib-version {version})\n{text}");
            let row = SuspectRow {
                id: bred.id.0,
                generation: bred.generation,
                suspicion,
                target_result: target.name().to_owned(),
                reference_result: evaluated.observation.reference.result().to_owned(),
                class,
            };
            self.recorder.suspect(&row, &text)?;
        }
        Ok(())
    }
}
