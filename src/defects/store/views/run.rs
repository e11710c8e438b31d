//! Writes a run's `defects/` and `candidates/` from its store.
//!
//! The store is saved first, and a folder appears, moves and disappears as a whole. So a kill
//! neither removes a script nor shows it twice, and the next process completes the folders.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use super::answers::{HuntFolder, write_suspects};
use super::candidate::Shown;
use super::files::{list_optional, of_defect, reduced_text};
use super::own::own_names;
use super::{
    CONFIRMATION, CONFIRMED, EXAMPLES, ISSUE, List, PROBABLE, RECORD, REPORT_JSON, SCRIPT, json,
};
use crate::defects::reports::candidate::{DefectRecord, DefectState};
use crate::defects::store::{Candidate, Fact, Folder, Form, Store};
use msf_support::storage::{RecordError, names, rendered};

/// Where a folder lies while it is made or removed.
const UNFINISHED: &str = "folder.new";

/// The folders of a run, counted by state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Tally {
    pub(crate) defects: u64,
    pub(crate) candidates: u64,
    /// The candidates whose cause is known.
    pub(crate) explained: u64,
    pub(crate) refuted: u64,
}

/// Which folders are written.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Extent {
    Candidates,
    All,
}

/// Writes the folders of a run whose lock the caller holds.
#[derive(Debug)]
pub(crate) struct RunFolders {
    root: PathBuf,
    /// What this process has made each folder say.
    written: BTreeMap<Folder, DefectRecord>,
    /// How many suspects it has written.
    suspects: Option<usize>,
    pub(crate) hunt: HuntFolder,
}

impl RunFolders {
    pub(crate) fn new(root: &Path) -> Self {
        let hunt = HuntFolder::new(root.join(names::HUNT));
        RunFolders { root: root.to_owned(), written: BTreeMap::new(), suspects: None, hunt }
    }

    pub(crate) fn root(&self) -> &Path {
        &self.root
    }

    /// `None` if this process has written no folder.
    pub(crate) fn tally(&self) -> Option<Tally> {
        let mut tally = Tally::default();
        for record in self.written.values() {
            match record.state {
                DefectState::Confirmed => tally.defects += 1,
                DefectState::Refuted => tally.refuted += 1,
                DefectState::Candidate => {
                    tally.candidates += 1;
                    tally.explained += u64::from(!record.reason.is_empty());
                }
            }
        }
        (!self.written.is_empty()).then_some(tally)
    }

    /// Saves a candidate of the search in the store, unless it is there, and writes its folder.
    /// `narrowed` is its smaller form, if the search knows one.
    pub(crate) fn add(
        &mut self,
        store: &mut Store,
        candidate: Candidate,
        narrowed: Option<Form>,
    ) -> Result<(), RecordError> {
        let Some(id) = store.add_candidate(candidate) else { return Ok(()) };
        if let Some(form) = narrowed {
            store.note(id, Fact::Narrowed(Box::new(form)));
        }

        store.save()?;
        store.entries[id].folder.map_or(Ok(()), |folder| self.write_candidate(store, id, folder))
    }

    /// Saves the store and brings all folders up to date.
    pub(crate) fn update(&mut self, store: &mut Store) -> Result<(), RecordError> {
        store.assign_defect_folders();
        self.write(store, Extent::All)
    }

    /// Saves the store and updates `candidates/`. `defects/` stays unless a folder is missing.
    pub(crate) fn update_candidates(&mut self, store: &mut Store) -> Result<(), RecordError> {
        let is_missing = |folder: Folder| {
            matches!(folder, Folder::Defect(_)) && !folder.path(&self.root).is_dir()
        };
        if store.folders().into_keys().any(is_missing) {
            self.update(store)
        } else {
            self.write(store, Extent::Candidates)
        }
    }

    /// Saves the store and updates `suspects/`.
    pub(crate) fn update_suspects(&mut self, store: &mut Store) -> Result<(), RecordError> {
        if store.has_answers() {
            store.save()?;
        }
        write_suspects(store, &self.root, &mut self.suspects)
    }

    fn write(&mut self, store: &mut Store, extent: Extent) -> Result<(), RecordError> {
        self.update_suspects(store)?;
        if !store.has_candidates() {
            return Ok(());
        }
        store.save()?;
        let folders = store.folders();
        let has_changed = !self.written.keys().eq(folders.keys());
        let list = (extent == Extent::All).then(|| List::of(store, None));
        // Candidates come first, so a replaced script has left the folder of its defect before the
        // next one moves in.
        for (&folder, &id) in &folders {
            match folder {
                Folder::Candidate(_) => self.write_candidate(store, id, folder)?,
                Folder::Defect(_) => self.write_defect(store, list.as_ref(), id, folder)?,
            }
        }
        self.written.retain(|folder, _| folders.contains_key(folder));
        if has_changed { self.remove_others(store) } else { Ok(()) }
    }

    fn write_candidate(
        &mut self,
        store: &Store,
        id: usize,
        folder: Folder,
    ) -> Result<(), RecordError> {
        let Some(shown) = Shown::of(store, id, folder) else { return Ok(()) };
        if self.written.get(&folder) != Some(&shown.record) {
            // The record is written last, so a folder that has it is complete.
            if !self.has_file(folder, RECORD, &json(&shown.record)) {
                self.write_folder(store, id, &shown.candidate_files(), &shown.record)?;
            }
            self.written.insert(folder, shown.record);
        }
        Ok(())
    }

    fn write_defect(
        &mut self,
        store: &Store,
        list: Option<&List>,
        id: usize,
        folder: Folder,
    ) -> Result<(), RecordError> {
        let entry = &store.entries[id];
        let Some(shown) = Shown::of(store, id, folder) else { return Ok(()) };
        // The store lacks the evidence of an imported defect, so its folder stays until it is
        // confirmed again.
        let is_imported = entry.judged.as_ref().is_some_and(|judged| judged.verdict.is_none());
        let listed =
            list.and_then(|list| Some((list, list.defects.iter().find(|it| it.ids[0] == id)?)));
        if let Some((list, defect)) = listed
            && !(is_imported && self.has_file(folder, SCRIPT, &entry.found.text))
        {
            let mut files = of_defect(store, list, defect);
            files.extend(shown.defect_files(reduced_text(store, defect)));
            self.write_folder(store, id, &files, &shown.record)?;
        }
        self.written.insert(folder, shown.record);
        Ok(())
    }

    fn has_file(&self, folder: Folder, name: &str, text: &str) -> bool {
        fs::read(folder.path(&self.root).join(name)).is_ok_and(|there| there == text.as_bytes())
    }

    /// The folder that still shows an entry's script, although the store has given the script
    /// another one.
    fn left_behind(&self, store: &Store, id: usize) -> Option<Folder> {
        let whole = store.whole(id);
        let text = &store.entries[id].found.text;
        let is_kept = |folder: Folder| {
            store.folders().get(&folder).is_some_and(|&other| store.whole(other) == whole)
        };
        let mut former = store.entries[whole].former_folders.iter().rev().copied();
        former.find(|&folder| self.has_file(folder, SCRIPT, text) && !is_kept(folder))
    }

    fn write_folder(
        &self,
        store: &Store,
        id: usize,
        files: &BTreeMap<String, String>,
        record: &DefectRecord,
    ) -> Result<(), RecordError> {
        let Some(folder) = store.entries[id].folder else { return Ok(()) };
        let optional = match folder {
            Folder::Defect(_) => {
                [&list_optional(files)[..], &[names::REDUCED, CONFIRMATION, CONFIRMED]].concat()
            }
            // A former defect keeps its evidence, which the store lacks if it was imported.
            Folder::Candidate(_) => vec![EXAMPLES, PROBABLE, REPORT_JSON, ISSUE],
        };
        let is_ours = own_names(store);
        let fill = |path: &Path| {
            rendered::write(path, files, &optional, &is_ours)?;
            rendered::write_if_changed(&path.join(RECORD), json(record).as_bytes())
        };
        let path = folder.path(&self.root);
        if path.is_dir() {
            return fill(&path);
        }
        let move_here = |from: &Path| {
            let parent = path.parent().filter(|parent| !parent.is_dir());
            parent
                .map_or(Ok(()), fs::create_dir)
                .and_then(|()| fs::rename(from, &path))
                .map_err(RecordError::write(&path))
        };
        // A folder in `defects/` must have the report of a defect at any moment.
        let from = match self.left_behind(store, id) {
            Some(former @ Folder::Defect(_)) => {
                return move_here(&former.path(&self.root)).and_then(|()| fill(&path));
            }
            Some(former) => former.path(&self.root),
            None => self.cleared()?,
        };
        fill(&from)?;
        move_here(&from)
    }

    /// Removes the folders that the store has given up, or sets them aside if they have files of
    /// the user. One with a number that the store never had is the user's, and stays.
    fn remove_others(&self, store: &Store) -> Result<(), RecordError> {
        let others = Folder::list(&self.root)
            .filter(|it| it.number() <= store.last_folder && !self.written.contains_key(it));

        let is_ours = own_names(store);
        for path in others.map(|it| it.path(&self.root)).filter(|it| it.is_dir()) {
            if rendered::is_all_ours(&path, &is_ours) {
                // No reader must see half a folder.
                fs::rename(&path, self.cleared()?).map_err(RecordError::write(&path))?;
            } else {
                rendered::give_up(&path, &is_ours)?;
            }
        }
        self.cleared().map(drop)
    }

    /// The place of an unfinished folder, without what lay there.
    fn cleared(&self) -> Result<PathBuf, RecordError> {
        let path = self.root.join(UNFINISHED);
        if path.exists() {
            fs::remove_dir_all(&path).map_err(RecordError::write(&path))?;
        }
        Ok(path)
    }
}
