//! The candidates of a run, and the numbers of their folders. Candidates and defects share one
//! range of numbers, and the defects have the lowest.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use super::entry::Entry;
use super::event::{Candidate, Event, Fact, Found};
use super::folder::{Folder, SCRIPT};
use super::state::Store;

impl Found {
    fn name_after(&mut self, folder: Folder, root: &Path) {
        self.name = folder.name();
        self.path = folder.path(root).join(SCRIPT).display().to_string();
    }
}

impl Store {
    /// Adds a candidate of the search and returns its entry; `None` if the store has it already.
    pub(crate) fn add_candidate(&mut self, candidate: Candidate) -> Option<usize> {
        if self.bred.contains(&candidate.bred_as) {
            return None;
        }
        let folder = Folder::Candidate(self.last_folder + 1);
        self.append(Event::Candidate(folder.number(), Box::new(candidate)));

        let id = self.entries.iter().rposition(|entry| entry.folder == Some(folder))?;
        self.dismiss_if_unprintable(id);
        Some(id)
    }

    /// Evaluations end in any order, so the candidates that arrive between two steps are sorted by
    /// script. The order of the entries breaks ties, and must not depend on the number of jobs.
    pub(super) fn insert_candidate(&mut self, number: u32, candidate: Candidate) {
        let Candidate { bred_as, script, text, search, origin, is_generated, place } = candidate;
        self.bred.insert(bred_as.clone());
        let mut found = Found {
            text,
            script,
            origin,
            is_generated,
            place,
            bred_as: Some(bred_as),
            ..Found::default()
        };
        let folder = Folder::Candidate(number);
        found.name_after(folder, &self.root);
        self.last_folder = self.last_folder.max(number);

        let arrived = &self.entries[self.fixed_entries..];
        let id =
            self.fixed_entries + arrived.partition_point(|it| it.found.bred_as < found.bred_as);
        let search = Some(Box::new(search));
        self.entries.insert(id, Entry { search, folder: Some(folder), ..Entry::of(found) });
        self.probable_causes.note_insertion(id);
    }

    /// Whether it has a candidate of a search.
    pub(crate) fn has_candidates(&self) -> bool {
        self.last_folder > 0
    }

    /// The entry of which this one is a part, or else itself.
    pub(crate) fn whole(&self, id: usize) -> usize {
        self.entries[id].found.part_of.unwrap_or(id)
    }

    /// The folders of the run, each with the entry that it shows.
    pub(crate) fn folders(&self) -> BTreeMap<Folder, usize> {
        let entries = self.entries.iter().enumerate();
        entries.filter_map(|(id, entry)| Some((entry.folder?, id))).collect()
    }

    /// Gives the best script of each defect the folder with the defect's number. A candidate that
    /// had this number gets a new one.
    pub(super) fn assign_defect_folders(&mut self) {
        self.group();
        let of_run =
            self.defects().filter(|cause| self.entries[self.whole(cause.best)].search.is_some());
        let defects: BTreeMap<usize, u32> =
            of_run.filter_map(|cause| Some((cause.best, cause.number?))).collect();
        let shown: BTreeSet<usize> = defects.keys().map(|&id| self.whole(id)).collect();
        let taken: BTreeSet<u32> = defects.values().copied().collect();

        let mut last = self.last_folder.max(self.last_number());
        for id in 0..self.entries.len() {
            let entry = &self.entries[id];
            let folder = match (defects.get(&id), entry.folder.map(Folder::number)) {
                (Some(&number), _) => Some(Folder::Defect(number)),
                _ if entry.search.is_none() || shown.contains(&id) => None,
                (None, Some(number)) if !taken.contains(&number) => Some(Folder::Candidate(number)),
                (None, _) => {
                    last += 1;
                    Some(Folder::Candidate(last))
                }
            };
            if folder != entry.folder {
                self.note(id, Fact::Folder(folder));
            }
        }
        self.name_by_folders();
    }

    /// Lets each entry be called as its folder. One without a folder is called as another part of
    /// its script.
    pub(crate) fn name_by_folders(&mut self) {
        let of_script: BTreeMap<usize, Folder> = (0..self.entries.len())
            .rev()
            .filter_map(|id| Some((self.whole(id), self.entries[id].folder?)))
            .collect();
        for (id, entry) in self.entries.iter_mut().enumerate() {
            if let Some(folder) =
                entry.folder.or_else(|| of_script.get(&entry.found.part_of.unwrap_or(id)).copied())
            {
                entry.found.name_after(folder, &self.root);
            }
        }
    }
}
