//! The suspects of a run that no hunt has judged, in the order in which they are worth a check.

use std::collections::BTreeSet;
use std::path::Path;

use crate::defects::hunt::outcome::{Outcome, names as hunt_names};
use crate::defects::oracle::suspicion::Suspicion;
use crate::fuzzing::record::format::SuspectRow;
use crate::fuzzing::record::{read_suspects, suspect_path};
use crate::support::storage::{names, read_json};

pub(super) struct Unchecked {
    /// The strongest suspicions first, and within each the first of every group.
    pub(super) suspects: Vec<SuspectRow>,
    /// How many of them the user should be told of. Nothing speaks against an unseen model, so one
    /// script stands for its group.
    pub(super) notable: usize,
}

impl Unchecked {
    /// Those of the run in `root`.
    pub(super) fn read(root: &Path) -> anyhow::Result<Self> {
        let judged = read_outcome(root)?.tally.asked;
        let (checked, unchecked) = read_suspects(root)?
            .into_iter()
            .partition::<Vec<_>, _>(|row| judged.contains_key(&name_of(root, row)));

        Ok(Unchecked::grouped(&checked, unchecked))
    }

    /// A suspect begins a group if it has an operator that no earlier one of its suspicion has.
    fn grouped(checked: &[SuspectRow], unchecked: Vec<SuspectRow>) -> Self {
        let mut seen = BTreeSet::new();
        let mut begins_group = |row: &SuspectRow| {
            let before = seen.len();
            // The empty name stands for a script without operators.
            seen.extend(operators_of(row).chain([""]).map(|name| (row.suspicion, name.to_owned())));
            seen.len() > before
        };
        for row in checked {
            begins_group(row);
        }

        let mut rows: Vec<(bool, SuspectRow)> =
            unchecked.into_iter().map(|row| (begins_group(&row), row)).collect();
        rows.sort_by_key(|(is_first, row)| (row.suspicion, !is_first, row.id));

        let is_notable = |(is_first, row): &&(bool, SuspectRow)| {
            *is_first || row.suspicion != Suspicion::UnseenModel
        };
        let notable = rows.iter().filter(is_notable).count();
        Unchecked { suspects: rows.into_iter().map(|(_, row)| row).collect(), notable }
    }
}

/// A class is written as `2 assertions: and*1 div*3`.
fn operators_of(row: &SuspectRow) -> impl Iterator<Item = &str> {
    row.class.split(' ').filter_map(|counted| Some(counted.rsplit_once('*')?.0))
}

pub(super) fn read_outcome(root: &Path) -> anyhow::Result<Outcome> {
    Ok(read_json(&root.join(names::HUNT).join(hunt_names::HUNT))?.unwrap_or_default())
}

/// What a suspect is called: its path in the run directory.
pub(super) fn name_of(root: &Path, row: &SuspectRow) -> String {
    let path = suspect_path(root, row.id);
    path.strip_prefix(root).unwrap_or(&path).display().to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn row(id: u32, suspicion: Suspicion, operators: &str) -> SuspectRow {
        SuspectRow {
            id,
            generation: 0,
            suspicion,
            target_result: "sat".into(),
            reference_result: "sat".into(),
            class: format!("1 assertions: {operators}"),
        }
    }

    #[test]
    fn a_script_with_a_new_operator_comes_first_and_every_crash_is_notable() {
        let checked = [row(1, Suspicion::UnseenModel, "=*1 div*2")];
        let unchecked = vec![
            row(2, Suspicion::UnseenModel, "div*5"),
            row(3, Suspicion::UnseenModel, "**1 div*1"),
            row(4, Suspicion::UnseenModel, "**2 =*1"),
            row(5, Suspicion::Crash, "div*1"),
            row(6, Suspicion::Crash, "div*2"),
            row(7, Suspicion::Crash, "mod*1"),
        ];

        let Unchecked { suspects, notable } = Unchecked::grouped(&checked, unchecked);
        let order: Vec<u32> = suspects.iter().map(|row| row.id).collect();
        assert_eq!(order, [5, 7, 6, 3, 2, 4]);
        assert_eq!(notable, 4);
    }
}
