//! Which defects are ranked last, and which candidates will likely give such a defect. Those wait
//! while others need the time.

use super::event::Origin;
use super::grouping::Cause;
use super::signature::Signature;
use super::state::Store;
use crate::defects::reports::Doubt;

impl Store {
    /// Why the list ranks this cause last.
    pub(super) fn doubt_of(&self, cause: &Cause) -> Option<Doubt> {
        let best = &self.entries[cause.best];
        let is_probe = best.is_confirmed() && self.is_only_probed(cause);

        best.confirmed_doubt(best.support()).or(is_probe.then_some(Doubt::Probe))
    }

    /// Whether all scripts of a lost rewrite are probes, and the reduced one still needs operators
    /// of the probe's context.
    fn is_only_probed(&self, cause: &Cause) -> bool {
        let needs_context = |it: &Signature| !it.operators.is_subset(&it.key().operators);
        cause.members().all(|(id, _)| self.entries[id].found.origin == Origin::Probe)
            && self.entries[cause.best].signature().is_some_and(needs_context)
    }

    /// Why the defect of a search's candidate will likely be ranked last. Between builds a probe
    /// has no diagnosis, and counts as any script: it is the quickest way to their few changes.
    pub(super) fn expected_doubt(&self, id: usize) -> Option<Doubt> {
        let entry = &self.entries[id];
        let is_probe = entry.found.origin == Origin::Probe && entry.diagnosis().is_some();

        entry.doubt().or(is_probe.then_some(Doubt::Probe)).filter(|_| self.is_of_search(id))
    }

    /// Whether a defect is beyond doubt. Until then no step is postponed for a doubt, because it
    /// may find the one regression that fails a night.
    pub(super) fn has_sure_defect(&self) -> bool {
        let reference = &self.setting().conditions.reference;
        self.defects().any(|cause| {
            let confirmed = self.entries[cause.best].confirmation();
            confirmed.is_none_or(|it| it.reference == *reference)
                && matches!(self.doubt_of(cause), None | Some(Doubt::Probe))
        })
    }
}
