//! What has become of the user's seeds on which the target of a search is slow.

use super::entry::Entry;
use super::event::Origin;
use super::state::Store;
use msf_smt::smtlib::script::Script;

impl Store {
    /// The first slow seed that may be a regression which no list shows.
    pub(crate) fn find_unsettled_seed(&self) -> Option<&Entry> {
        let is_open = |&(id, entry): &(usize, &Entry)| {
            entry.found.origin == Origin::Seed && entry.dismissed.is_none() && !self.is_settled(id)
        };
        self.entries.iter().enumerate().find(is_open).map(|(_, it)| it)
    }

    /// Whether its cause is judged, or is known and its build was asked.
    fn is_settled(&self, id: usize) -> bool {
        self.grouping.cause_of(id).is_some_and(|cause| match cause.known {
            Some(_) => cause.list_untried_builds(id, &self.entries).is_empty(),
            None => self.entries[cause.best].judged.is_some(),
        })
    }

    /// The seeds of the defect with this number, as they were found.
    pub(crate) fn list_seeds_of(&self, number: u32) -> impl Iterator<Item = &Script> {
        let cause = self.defects().find(move |it| it.number == Some(number));
        let found =
            cause.into_iter().flat_map(|it| it.members()).map(|it| &self.entries[it.0].found);
        found.filter(|it| it.origin == Origin::Seed).map(|it| &it.script.0)
    }
}
