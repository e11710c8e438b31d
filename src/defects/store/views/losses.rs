//! Notices that a store has lost records.
//!
//! A store is saved before its folders and lists are written. So after a kill it still has all that
//! they show, and if it lacks any of that, the file was cut or replaced by an older one. To go on
//! would give the numbers of those folders to other scripts.

use std::path::{Path, PathBuf};

use serde::Deserialize;
use serde::de::IgnoredAny;

use super::{CLUSTERS, JSON, RECORD};
use crate::defects::reports::Conditions;
use crate::defects::reports::candidate::DefectRecord;
use crate::defects::store::state::ADVICE;
use crate::defects::store::{Folder, Store};
use msf_support::number::counted;
use msf_support::order::Order;
use msf_support::storage::{RecordError, names, read_json};

impl Store {
    /// The store in a folder, if it has one. Nothing is written, so another process may work there.
    pub(crate) fn read(folder: &Path) -> Result<Option<Self>, RecordError> {
        let witnesses = Witnesses::read(folder);
        let Some(store) = Store::read_file(folder)? else { return Ok(None) };

        let lost = witnesses.find_lost(&store);
        let Some(first) = lost.first() else { return Ok(Some(store)) };
        let why = format!(
            "it has lost the records of {}, beginning with {}; {ADVICE}",
            counted(lost.len(), "folder"),
            first.display()
        );
        Err(RecordError::damaged(&folder.join(names::STORE), why))
    }
}

/// What the views beside a store show.
struct Witnesses {
    folders: Vec<Folder>,
    list: Option<Listed>,
}

/// What is needed of `triage.json`.
#[derive(Deserialize)]
struct Listed {
    #[serde(rename = "instances")]
    scripts: usize,
    conditions: Conditions,
    defects: Vec<ListedDefect>,
}

#[derive(Deserialize)]
struct ListedDefect {
    number: u32,
    confirmed: Option<IgnoredAny>,
}

impl Witnesses {
    /// Call this before the store is read, because another process may be adding to both.
    fn read(root: &Path) -> Self {
        Witnesses {
            folders: Folder::list(root).collect(),
            list: read_json(&root.join(JSON)).ok().flatten(),
        }
    }

    /// The folders of which `store` lacks the records, those of defects first.
    fn find_lost(mut self, store: &Store) -> Vec<PathBuf> {
        let last_defect = store.last_number();
        let filed = store.folders();
        // The store of format 4 has examined scripts but no folders, and its candidates are
        // imported. So are those of a store that is cut before its first one.
        let is_unknown = |folder: Folder| match folder {
            Folder::Defect(number) => {
                number > last_defect && (store.has_candidates() || store.bred.is_empty())
            }
            Folder::Candidate(number) => number > store.last_folder && store.has_candidates(),
        };
        // A user's copy has the record of another number.
        let is_ours = |folder: Folder| {
            let record = read_json::<DefectRecord>(&folder.path(&store.root).join(RECORD));
            record.ok().flatten().is_some_and(|it| it.number == folder.number())
        };

        self.folders.retain(|&it| is_unknown(it) && !filed.contains_key(&it) && is_ours(it));
        self.folders.order_by_key(|&it| (matches!(it, Folder::Candidate(_)), it));

        // A triage that is killed early leaves the list of an earlier one with fewer inputs.
        let list = self.list.filter(|it| {
            it.conditions == store.setting().conditions && it.scripts >= store.count_scripts()
        });
        let listed = list.into_iter().flat_map(|it| it.defects);
        let clusters = listed
            .filter(|it| it.confirmed.is_some() && it.number > last_defect)
            .map(|it| Path::new(CLUSTERS).join(format!("{:03}", it.number)));

        self.folders.iter().map(|it| it.path(Path::new(""))).chain(clusters).collect()
    }
}
