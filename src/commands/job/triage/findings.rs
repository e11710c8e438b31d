//! The wrong answers, invalid models and crashes of merged runs, each once.

use std::path::{Path, PathBuf};

use crate::commands::job::fuzz::mark::{Across, Mark};
use crate::commands::job::fuzz::unchecked::{Unchecked, read_outcome};
use crate::commands::job::recorded::read_labels;
use crate::defects::hunt::outcome::Defect;
use crate::defects::reports::Finding;
use crate::support::storage::names;

/// What the hunts of these runs have found in their targets and references, the most frequent
/// first.
pub(super) fn merge(runs: &[PathBuf]) -> anyhow::Result<Vec<Finding>> {
    let mut groups: Vec<Vec<(&Path, Defect)>> = Vec::new();
    for run in runs {
        let solvers = read_labels(run)?;
        let is_own =
            |it: &Defect| it.kind.is_wrong() && it.solvers.iter().any(|it| solvers.contains(it));

        for finding in read_outcome(run)?.defects.into_iter().filter(is_own) {
            let mark = Mark::of(&finding);
            match groups.iter_mut().find(|group| mark.fits(&group[0].1, Across::Versions)) {
                Some(group) => group.push((run, finding)),
                None => groups.push(vec![(run, finding)]),
            }
        }
    }

    let mut findings: Vec<Finding> = groups.iter().filter_map(|it| summarise(it)).collect();
    findings.sort_by_key(|it| std::cmp::Reverse(it.runs));
    Ok(findings)
}

/// The findings of a group come in the order of their runs.
fn summarise(group: &[(&Path, Defect)]) -> Option<Finding> {
    let (run, smallest) = group.iter().min_by_key(|(_, it)| (it.once, it.bytes))?;
    Some(Finding {
        because: smallest.because.clone(),
        folder: smallest.folder(&run.join(names::HUNT)).display().to_string(),
        runs: group.chunk_by(|one, other| one.0 == other.0).count(),
    })
}

/// The suspect answers of these runs that are neither checked nor probably a repetition.
pub(super) fn count_unchecked(runs: &[PathBuf]) -> anyhow::Result<usize> {
    runs.iter().map(|run| Ok(Unchecked::read(run)?.count_open())).sum()
}
