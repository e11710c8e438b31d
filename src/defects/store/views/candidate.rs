//! What became of a run's candidate, and the files of its folder.

use std::collections::BTreeMap;

use super::list::why_dropped;
use super::{CONFIRMATION, CONFIRMED, REPORT, RUNS, SCRIPT};
use crate::defects::oracle::ledger::RunRow;
use crate::defects::reports::Reason;
use crate::defects::reports::candidate::{
    DefectRecord, DefectState, SearchResult, candidate_report, confirmation_lines, runs_table,
};
use crate::defects::reports::names::with_short_names;
use crate::defects::store::{Dismissal, Entry, Folder, Place, Store};

/// A script of a run, as one of its folders shows it.
pub(super) struct Shown<'a> {
    entry: &'a Entry,
    search: &'a SearchResult,
    pub(super) record: DefectRecord,
}

impl<'a> Shown<'a> {
    /// `None` if no search found the entry's script.
    pub(super) fn of(store: &'a Store, id: usize, folder: Folder) -> Option<Self> {
        let entry = &store.entries[id];
        let search = store.entries[store.whole(id)].search.as_deref()?;
        let (state, reason) = match folder {
            Folder::Defect(_) => (DefectState::Confirmed, "confirmed".to_owned()),
            Folder::Candidate(_) => standing(store, id, search),
        };
        let (script_id, class) = entry.found.bred_as.clone()?;
        let record = DefectRecord {
            number: folder.number(),
            id: script_id,
            generation: search.generation,
            state,
            reason,
            class,
            target_seconds: search.target.cpu_seconds,
            reference_seconds: search.reference.cpu_seconds,
            target: search.target.solver.clone(),
            reference: search.reference.solver.clone(),
        };
        Some(Shown { entry, search, record })
    }

    pub(super) fn candidate_files(&self) -> BTreeMap<String, String> {
        let text = &self.entry.found.text;
        let place = self.entry.found.place.as_ref().and_then(Place::describe);
        let report = candidate_report(&self.record, self.search, place.as_deref(), text);
        let report = with_short_names(&report, &[&self.record.target, &self.record.reference]);
        [(SCRIPT, text.clone()), (RUNS, self.table()), (REPORT, report)]
            .map(|(name, text)| (name.into(), text))
            .into()
    }

    /// What the folder of a run's defect has beyond that of a triage's. `script` is the one that
    /// was confirmed.
    pub(super) fn defect_files(&self, script: String) -> BTreeMap<String, String> {
        let mut files = BTreeMap::from([(RUNS.to_owned(), self.table())]);
        if let runs @ [_, ..] = self.confirmation() {
            files.insert(CONFIRMED.to_owned(), script);
            files.insert(CONFIRMATION.to_owned(), confirmation_lines(runs));
        }
        files
    }

    fn confirmation(&self) -> &[RunRow] {
        let judged = self.entry.judged.as_ref();
        judged
            .and_then(|it| it.refusal().map(|it| &it.runs).or(it.evidence().map(|it| &it.runs)))
            .map_or(&[], |it| it)
    }

    fn table(&self) -> String {
        match (self.confirmation(), &self.search.imported) {
            ([], Some(imported)) => runs_table(self.search, imported.runs.iter().cloned()),
            (runs, _) => runs_table(self.search, runs.iter().map(RunRow::record)),
        }
    }
}

/// The state of a candidate that has no folder in `defects/`, and the reason. The reason is empty
/// until that is settled.
fn standing(store: &Store, id: usize, search: &SearchResult) -> (DefectState, String) {
    if let Some(number) = defect_of(store, id) {
        return (DefectState::Candidate, format!("it has the cause of defect {number:03}"));
    }

    let entry = &store.entries[id];
    let reason = why_dropped(store, id).map(|why| why.to_string());
    let imported = search.imported.as_ref().filter(|it| it.state != DefectState::Confirmed);
    if let Some(imported) =
        imported.filter(|it| reason.as_ref().is_none_or(|reason| *reason == it.reason))
    {
        return (imported.state, imported.reason.clone());
    }

    let is_refuted = matches!(
        entry.dismissed,
        Some(Dismissal::Answered | Dismissal::Luck | Dismissal::WrongReference)
    ) || entry.judged.as_ref().is_some_and(|it| it.refutes());
    let state = if is_refuted { DefectState::Refuted } else { DefectState::Candidate };
    (state, reason.unwrap_or_default())
}

/// The number of the confirmed defect that a candidate belongs to.
fn defect_of(store: &Store, id: usize) -> Option<u32> {
    let cause = store.grouping.cause_of(id)?;
    let is_defect = cause.known.is_none() && store.entries[cause.best].is_confirmed();
    if is_defect { cause.number } else { None }
}

/// How many scripts in a run's `candidates/` have the cause of a defect, or a known one.
pub(crate) fn count_with_cause(store: &Store) -> usize {
    let is_known = |it| matches!(it, Reason::KnownPattern(_) | Reason::KnownCause(_));
    let has_cause =
        |id: usize| defect_of(store, id).is_some() || why_dropped(store, id).is_some_and(is_known);
    let folders = store.folders().into_iter();
    folders.filter(|&(folder, id)| matches!(folder, Folder::Candidate(_)) && has_cause(id)).count()
}

/// How many of a run's candidates are not examined, but have a probable cause.
pub(crate) fn count_probable(store: &Store) -> usize {
    store.entries.iter().filter(|entry| entry.like().is_some()).count()
}

/// How many of a run's candidates are examined, and have a cause that is not reduced yet.
pub(crate) fn count_unreduced(store: &Store) -> usize {
    let is_waiting = |&id: &usize| store.unreduced().cause_of(id).is_some();
    store.folders().into_values().filter(is_waiting).count()
}
