//! What a store takes in: the candidates of a run, the facts of another store, and the folders of formats 1 and 2.

mod released;

use std::collections::{BTreeMap, HashMap, HashSet};
use std::path::Path;

use super::entries::{Entry, Store};
use super::event::{Dismissal, Fact, Found, Setting, Stored};
use crate::defects::known::Pattern;
use crate::fuzzing::record::format::DefectRecord;
use crate::fuzzing::record::{DefectStore, INSTANCE};
use crate::smt::smtlib::canonical::canonical_hash;
use crate::smt::smtlib::parser::{ParseOptions, parse};
use crate::support::storage::RecordError;
pub(crate) use released::from_list;

/// The store of a run with every candidate in its folders. That of an older run is made of its folders. Nothing is written.
pub(crate) fn of_run(root: &Path, setting: &Setting) -> Result<Store, RecordError> {
    let mut store = begun(root, setting)?;
    from_folders(&mut store, &DefectStore::read(root)?, u32::MAX)?;
    Ok(store)
}

/// The same without the candidates that nobody has examined.
pub(crate) fn begun(root: &Path, setting: &Setting) -> Result<Store, RecordError> {
    Store::read(root)?.map_or_else(|| released::of_run(root, setting), Ok)
}

/// Takes in the new candidates of the generations before this one. They are ordered by
/// individual, because folders are numbered in the order in which evaluations end.
pub(crate) fn from_folders(store: &mut Store, folders: &DefectStore, before: u32) -> Result<(), RecordError> {
    let is_new = |store: &Store, it: &DefectRecord| !store.individuals.contains(&(it.id, it.class.clone()));
    let mut new: Vec<&DefectRecord> = folders.all().filter(|it| it.generation < before && is_new(store, it)).collect();
    new.sort_by_key(|record| record.id);
    new.iter().try_for_each(|record| add_folder(store, folders, record).map(drop))
}

fn add_folder(store: &mut Store, folders: &DefectStore, record: &DefectRecord) -> Result<usize, RecordError> {
    let (text, path) =
        (folders.instance(record.number)?, folders.path(record.number).join(INSTANCE).display().to_string());
    let script = parse(&text, &path, &ParseOptions { dialect: Some(store.setting().dialect) });
    let unreadable = script.as_ref().err().map(|error| Dismissal::Unfit(error.to_string()));
    let (name, individual) = (format!("{:03}", record.number), Some((record.id, record.class.clone())));
    let id = store.add(Found {
        name,
        path,
        text,
        script: Stored(script.unwrap_or_default()),
        individual,
        ..Found::default()
    });
    if let Some(why) = unreadable {
        store.note(id, Fact::Dismissed(why));
    }
    Ok(id)
}

/// Copies what `other` found out about the same scripts, as far as it holds under our limits. The caller has checked that the
/// solvers have the same names. `known` are our known patterns.
pub(crate) fn adopt(store: &mut Store, other: &Store, known: &[Pattern]) {
    let (ours, theirs) = (store.setting().conditions.clone(), &other.setting().conditions);
    if !store.setting().has_builds_of(other.setting()) || theirs.limit_seconds < ours.limit_seconds {
        return;
    }
    let has_limit = theirs.limit_seconds == ours.limit_seconds;
    let has_limits = has_limit && theirs.confirm_limit_seconds == ours.confirm_limit_seconds;
    let has_known = theirs.known == ours.known;
    let keeps_numbers = store.last_number() == 0;
    let new = store
        .entries
        .iter()
        .enumerate()
        .filter(|(_, it)| it.is_new() && !it.found.is_known && it.found.part_of.is_none());
    let mut by_text: HashMap<String, usize> = new.map(|(id, entry)| (entry.found.text.clone(), id)).collect();
    let mut wholes: BTreeMap<usize, usize> = BTreeMap::new();
    for (their_id, entry) in other.entries.iter().enumerate().filter(|(_, entry)| !entry.found.is_known) {
        let id = match entry.found.part_of {
            None => by_text.remove(&entry.found.text),
            Some(whole) => wholes.get(&whole).map(|&whole| {
                let found = store.entries[whole].found.clone();
                store.add(Found { script: entry.found.script.clone(), part_of: Some(whole), ..found })
            }),
        };
        // Known patterns decide what is left of a script.
        let Some(id) = id.filter(|_| has_known || !known.iter().any(|it| it.occurs(&entry.found.script.0))) else {
            continue;
        };
        wholes.insert(their_id, id);
        let holds = |fact: &Fact| match fact {
            Fact::Dismissed(Dismissal::Answered | Dismissal::Unfit(_)) => has_limit,
            Fact::Dismissed(Dismissal::Known(_)) => has_known,
            Fact::Dismissed(_) => false,
            Fact::Narrowed(_) | Fact::Reduced(_) | Fact::Generalised(_) | Fact::Ran(_) | Fact::Bisected(_) => true,
            Fact::Numbered(_) => keeps_numbers,
            Fact::Judged(_) | Fact::Located(_) | Fact::Explained(_) => has_limits,
        };
        facts(entry).filter(holds).for_each(|fact| store.note(id, fact));
    }
}

/// Makes all that `other` has met known: its witnesses, and the candidates that none of those covers. What it has refuted is not
/// slow, and must not hide a later defect.
pub(crate) fn as_known(store: &mut Store, other: &Store, source: &Path) {
    // A run has what its own known runs had, so each night would double the list.
    let mut seen: HashSet<u128> =
        store.entries.iter().filter(|it| it.found.is_known).map(|it| canonical_hash(it.script())).collect();
    for (id, entry) in other.entries.iter().enumerate() {
        let cause = other.grouping.cause_of(id);
        let is_covered = cause.is_some_and(|cause| !entry.is_witness() && !other.entries[cause.best].is_refuted());
        if !is_covered
            && (entry.is_confirmed() || !entry.is_refuted())
            && (seen.insert(canonical_hash(entry.script())) || entry.is_confirmed())
        {
            let name = match cause.and_then(|cause| cause.number) {
                _ if entry.found.is_known => entry.found.name.clone(),
                Some(number) => format!("defect {number:03} of {}", source.display()),
                None => format!("candidate {} of {}", entry.found.name, source.display()),
            };
            let id =
                store.add(Found { name, script: Stored(entry.script().clone()), is_known: true, ..Found::default() });
            let forms = facts(entry).filter(|fact| matches!(fact, Fact::Narrowed(_) | Fact::Reduced(_)));
            forms.for_each(|fact| store.note(id, fact));
        }
    }
}

/// Copies only what `other` was told is known.
pub(crate) fn known_to(store: &mut Store, other: &Store) {
    for entry in other.entries.iter().filter(|entry| entry.found.is_known) {
        let id = store.add(Found { part_of: None, ..entry.found.clone() });
        facts(entry).for_each(|fact| store.note(id, fact));
    }
}

fn facts(entry: &Entry) -> impl Iterator<Item = Fact> + use<> {
    let Entry {
        dismissed, narrowed, reduced, is_generalised, pattern, ran, judged, number, location, explained, ..
    } = entry.clone();
    [
        narrowed.map(Fact::Narrowed),
        reduced.map(Fact::Reduced),
        is_generalised.then(|| Fact::Generalised(pattern.map(|(learned, _)| learned))),
        judged.map(Fact::Judged),
        ran.map(Fact::Ran),
        number.map(Fact::Numbered),
        entry.culprit.clone().map(Fact::Bisected),
        location.map(Fact::Located),
        explained.map(Fact::Explained),
        dismissed.map(Fact::Dismissed),
    ]
    .into_iter()
    .flatten()
}
