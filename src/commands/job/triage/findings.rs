//! The wrong answers, invalid models and crashes of merged runs, each once.

use std::path::Path;

use crate::commands::job::decisions::in_force;
use crate::commands::job::fuzz::earlier::Earlier;
use crate::commands::job::recorded::read_labels;
use crate::defects::hunt::outcome::Defect;
use crate::defects::hunt::unchecked::{Unchecked, read_outcome};
use crate::defects::identity::{Identity, group_by_cause};
use crate::defects::reports::Finding;
use crate::defects::store::Store;
use msf_support::storage::names;

/// What the hunts of merged runs have come to.
pub(super) struct Hunts {
    /// Those about the runs' targets and references, the most frequent first.
    pub(super) findings: Vec<Finding>,
    /// The suspect answers that are neither checked nor probably a repetition.
    pub(super) unchecked_suspects: usize,
}

impl Hunts {
    pub(super) fn merge(runs: &[&Path]) -> anyhow::Result<Self> {
        let mut found = Vec::new();
        let mut unchecked_suspects = 0;
        for &run in runs {
            let outcome = read_outcome(run)?;
            unchecked_suspects += Unchecked::of_run(run, &outcome)?.count_open();

            let solvers = read_labels(run)?;
            let own = outcome.defects.into_iter().filter(|it| it.accuses_one_of(&solvers));
            found.extend(own.map(|finding| (run, finding)));
        }

        let groups = group_by_cause(found, |(_, finding)| Identity::of_finding(finding));
        let mut findings: Vec<Finding> = groups.iter().filter_map(|it| summarise(it)).collect();
        findings.sort_by_key(|it| std::cmp::Reverse(it.runs));
        Ok(Hunts { findings, unchecked_suspects })
    }
}

/// The findings of a store whose view is in `folder`.
pub(super) fn list_own(store: &Store, folder: &Path, known: &Earlier) -> Vec<Finding> {
    let target = std::slice::from_ref(&store.setting().conditions.target);
    let describe = |defect: &Defect| {
        let decision = in_force().find(&Identity::of_finding(defect)).map(ToString::to_string);
        let excuse = decision.or(known.has_settled(defect).then(|| "known".to_owned()));
        Finding {
            because: defect.explain(),
            folder: defect.folder(folder).display().to_string(),
            runs: 1,
            fails_check: defect.accuses_one_of(target) && !defect.once && excuse.is_none(),
            excuse,
        }
    };

    store.findings().reports().iter().map(|it| describe(&it.defect)).collect()
}

/// The findings of a group come in the order of their runs.
fn summarise(group: &[(&Path, Defect)]) -> Option<Finding> {
    let (run, smallest) = group.iter().min_by_key(|(_, it)| (it.once, it.bytes))?;
    Some(Finding {
        because: smallest.explain(),
        fails_check: false,
        excuse: in_force().find(&Identity::of_finding(smallest)).map(ToString::to_string),
        folder: smallest.folder(&run.join(names::HUNT)).display().to_string(),
        runs: group.chunk_by(|one, other| one.0 == other.0).count(),
    })
}
