//! What has become of the user's seeds on which the target of a search is slow.

use super::entry::Entry;
use super::event::Origin;
use super::grouping::{Cause, TRIES};
use super::state::Store;
use crate::defects::oracle::candidate::is_quick_as_recorded;
use crate::defects::reports::candidate::SearchRun;
use msf_smt::smtlib::script::Script;

impl Store {
    /// The first slow seed that may be a regression which no list shows.
    pub(crate) fn find_unsettled_seed(&self) -> Option<&Entry> {
        let is_open = |&(id, entry): &(usize, &Entry)| {
            entry.found.origin == Origin::Seed && entry.dismissed.is_none() && !self.is_settled(id)
        };
        self.entries.iter().enumerate().find(is_open).map(|(_, it)| it)
    }

    /// Whether its cause is known and that build was asked, or no further step on it would change
    /// the verdict on its cause.
    fn is_settled(&self, id: usize) -> bool {
        let Some(cause) = self.grouping.cause_of(id) else { return false };
        if cause.known.is_some() {
            return cause.list_untried_builds(id, &self.entries).is_empty();
        }

        let best = &self.entries[cause.best];
        let is_decided =
            best.is_confirmed() || (best.judged.is_some() && cause.reduced.len() >= TRIES);
        self.entries[id].judged.is_some()
            || (is_decided && !cause.better_examples(&self.entries).contains(&id))
    }

    /// Whether it is a seed on which the reference takes longer than a search allows.
    pub(super) fn is_demanding_seed(&self, id: usize) -> bool {
        let entry = &self.entries[self.whole(id)];
        let limit = self.setting().conditions.limit_seconds;
        let is_quick = |it: &SearchRun| is_quick_as_recorded(&it.answer, it.cpu_seconds, limit);

        entry.found.origin == Origin::Seed
            && entry.search.as_ref().is_some_and(|it| !is_quick(&it.reference))
    }

    /// The seeds of the defect with this number, as they were found.
    pub(crate) fn list_seeds_of(&self, number: u32) -> impl Iterator<Item = &Script> {
        let cause = self.defects().find(move |it| it.number == Some(number));
        let found = cause.into_iter().flat_map(Cause::members).map(|it| &self.entries[it.0].found);
        found.filter(|it| it.origin == Origin::Seed).map(|it| &it.script.0)
    }
}
