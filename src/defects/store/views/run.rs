//! A run's `defects/` and `candidates/`: the folder of each defect has its number, and each candidate says what became of it.

use std::collections::BTreeMap;

use super::files::{OPTIONAL, of_defect};
use super::list::why_dropped;
use super::{HAS_CAUSE, ISSUE, List, REPORT_JSON, WITNESSES};
use crate::defects::store::entries::Store;
use crate::defects::store::event::Dismissal;
use crate::fuzzing::record::format::{DefectRecord, DefectState};
use crate::fuzzing::record::{DefectStore, INSTANCE};
use crate::support::storage::{RecordError, rendered};

/// Brings the folders up to date; `defects/` only `with_defects`.
pub(crate) fn write_run(store: &mut Store, folders: &mut DefectStore, with_defects: bool) -> Result<(), RecordError> {
    if with_defects {
        write_defects(store, folders)?;
    }
    let records = by_individual(folders);
    for (id, entry) in store.entries.iter().enumerate().filter(|(_, entry)| entry.found.part_of.is_none()) {
        let Some(record) = entry.found.individual.as_ref().and_then(|individual| records.get(individual)) else {
            continue;
        };
        let defect =
            store.grouping.cause_of(id).filter(|it| it.known.is_none() && store.entries[it.best].is_confirmed());
        let is_refuted =
            entry.dismissed == Some(Dismissal::Answered) || entry.judged.as_ref().is_some_and(|it| it.refutes());
        let (state, reason) = match (defect.and_then(|cause| cause.number), why_dropped(store, id)) {
            (Some(number), _) => (DefectState::Candidate, format!("{HAS_CAUSE} {number:03}")),
            (None, Some(why)) => {
                (if is_refuted { DefectState::Refuted } else { DefectState::Candidate }, why.to_string())
            }
            (None, None) => continue,
        };
        if record.state != DefectState::Confirmed && record.reason != reason {
            let runs = entry
                .judged
                .as_ref()
                .and_then(|it| it.refusal().map(|it| &it.runs).or(it.evidence().map(|it| &it.runs)));
            folders.restate(DefectRecord { state, reason, ..record.clone() }, runs.map_or(&[], |runs| runs))?;
        }
    }
    Ok(())
}

fn by_individual(folders: &DefectStore) -> BTreeMap<(u32, String), DefectRecord> {
    folders.all().map(|record| ((record.id, record.class.clone()), record.clone())).collect()
}

fn write_defects(store: &mut Store, folders: &mut DefectStore) -> Result<(), RecordError> {
    let home = |best: usize| store.entries[best].found.individual.clone();
    let mut wanted: BTreeMap<u32, _> = store.defects().filter_map(|it| Some((it.number?, home(it.best)?))).collect();
    let confirmed: Vec<DefectRecord> = folders.all().filter(|it| it.state == DefectState::Confirmed).cloned().collect();
    for DefectRecord { number, id, class, .. } in confirmed {
        if wanted.get(&number) == Some(&(id, class)) {
            wanted.remove(&number);
        } else {
            folders.demote(number, "another witness shows its cause".to_owned())?;
            rendered::write(&folders.path(number), &BTreeMap::new(), &[WITNESSES, REPORT_JSON, ISSUE])?;
        }
    }
    // First the numbers, which the reports name. A folder moves to `defects/` only when its report is in it.
    let mut placed = Vec::new();
    for (&number, (id, class)) in &wanted {
        let is_taken = |it: &DefectRecord| it.state == DefectState::Confirmed || placed.contains(&it.number);
        let own = folders.all().filter(|it| it.id == *id && it.class == *class).min_by_key(|it| is_taken(it));
        // A script with two causes needs two folders.
        let Some((from, is_copied)) = own.map(|it| (it.number, is_taken(it))) else { continue };
        folders.renumber(from, number, is_copied)?;
        placed.push(number);
    }
    let records = by_individual(folders);
    for found in store.entries.iter_mut().map(|entry| &mut entry.found) {
        if let Some(record) = found.individual.as_ref().and_then(|individual| records.get(individual)) {
            let state = if placed.contains(&record.number) { DefectState::Confirmed } else { record.state };
            found.name = format!("{:03}", record.number);
            found.path = folders.home(record.number, state).join(INSTANCE).display().to_string();
        }
    }
    let list = List::of(store, None);
    for (index, defect) in list.triage.defects.iter().enumerate() {
        let (number, best) = (defect.number as u32, &store.entries[list.ids[index][0]]);
        let evidence = best.judged.as_ref().and_then(|judged| judged.evidence());
        // The folder of an older run stays as it is until its defect is confirmed again.
        if placed.contains(&number) || (evidence.is_some() && !wanted.contains_key(&number)) {
            rendered::write(&folders.path(number), &of_defect(store, &list, index), &OPTIONAL)?;
            folders.confirm(number, &defect.instance, evidence.map_or(&[], |evidence| &evidence.runs))?;
        }
    }
    Ok(())
}
