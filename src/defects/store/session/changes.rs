//! The changed functions that a candidate runs.

use std::collections::BTreeSet;
use std::sync::PoisonError;

use super::Session;
use super::simplification::question;
use crate::defects::explain::{Change, Changes};
use crate::defects::oracle::OracleError;
use crate::defects::store::examine::Work;
use crate::defects::store::signature::Operators;
use crate::smt::smtlib::script::Script;
use crate::solvers::evaluate::written::text_for;

impl Session {
    /// Those of a short run. With `missing` rewrites the target only simplifies their terms, which
    /// takes far fewer functions.
    pub(super) fn changes_run_by(
        &self,
        script: &Script,
        missing: &Operators,
        work: &Work<'_>,
    ) -> Result<BTreeSet<Change>, OracleError> {
        let Some(changes) = self.changes(work)? else { return Ok(BTreeSet::new()) };
        let text = if missing.is_empty() {
            text_for(script, self.target.solver()).ok()
        } else {
            question(self.target.solver(), script, &self.differing_terms(script, missing, work)?)
        };
        let Some(text) = text else { return Ok(BTreeSet::new()) };
        // The target must get as far as the reference does, or it may stop before the change that
        // counts.
        let limit = self.short_limit().max(work.reference_limit.unwrap_or_default());
        let (run, seconds) = changes.run_by(&text, limit, work.interrupt)?;
        work.meter.charge(seconds);
        Ok(run)
    }

    fn changes(&self, work: &Work<'_>) -> Result<Option<&Changes>, OracleError> {
        let target = self.target.solver();
        // Releases differ in too many functions. With other options, the cause need not be in the
        // code.
        let are_builds = self.has_versions() && !self.has_releases();
        let reference = self
            .references
            .first()
            .filter(|it| are_builds && it.spec.options == target.spec.options);

        let _alone = self.comparing.lock().unwrap_or_else(PoisonError::into_inner);
        if let (Some(reference), None) = (reference, self.changes.get()) {
            let changes = Changes::between(target, reference, work.interrupt);
            // A comparison that was cut short must not stand for the rest of the run.
            if work.interrupt.is_set() {
                return Err(OracleError::Interrupted);
            }
            self.changes.get_or_init(|| changes);
        }
        Ok(self.changes.get().and_then(Option::as_ref))
    }
}
