//! The wrong answers, invalid models and crashes of merged runs, each once.

use std::path::Path;

use crate::commands::job::decisions::in_force;
use crate::commands::job::fuzz::earlier::Earlier;
use crate::commands::job::recorded::read_labels;
use crate::defects::hunt::outcome::Defect;
use crate::defects::hunt::outcome::names::REPORT;
use crate::defects::hunt::unchecked::{Unchecked, read_outcome};
use crate::defects::identity::{Identity, group_by_cause};
use crate::defects::reports::Finding;
use crate::defects::reports::links::link_between;
use crate::defects::results::name_of;
use crate::defects::store::Store;
use msf_support::order::Order;
use msf_support::storage::names;

/// What the hunts of merged runs have come to.
pub(super) struct Hunts {
    /// Those about the runs' targets and references, the most frequent first.
    pub(super) findings: Vec<Finding>,
    /// The suspect answers that are neither checked nor probably a repetition.
    pub(super) unchecked_suspects: usize,
}

impl Hunts {
    pub(super) fn merge(runs: &[&Path], known: &Earlier) -> anyhow::Result<Self> {
        let mut found = Vec::new();
        let mut unchecked_suspects = 0;
        for &run in runs {
            let outcome = read_outcome(run)?;
            unchecked_suspects += Unchecked::of_run(run, &outcome)?.count_open();

            let solvers = read_labels(run)?;
            let own = outcome.defects.into_iter().filter(|it| it.accuses_one_of(&solvers));
            found.extend(own.map(|finding| (run, solvers[0].clone(), finding)));
        }

        let groups = group_by_cause(found, |(.., finding)| Identity::of_finding(finding));
        let mut findings: Vec<Finding> =
            groups.iter().filter_map(|it| summarise(it, known)).collect();
        findings.order_by_key(|it| std::cmp::Reverse(it.runs));
        Ok(Hunts { findings, unchecked_suspects })
    }
}

/// The findings of a store whose view is in `folder`, in the store's order.
pub(super) fn list_own(store: &Store, folder: &Path, known: &Earlier) -> Vec<Finding> {
    let target = &store.setting().conditions.target;
    let reports = store.findings().reports();
    let mut findings: Vec<Finding> =
        reports.iter().map(|it| describe(&it.defect, folder, target, known)).collect();

    for group in group_by_cause(0..reports.len(), |&it| Identity::of_finding(&reports[it].defect)) {
        // An excused finding must not hide an alike one that fails the check.
        let shown = group.iter().min_by_key(|&&it| !findings[it].fails_check);
        for place in &group {
            findings[*place].is_repeat = Some(place) != shown;
        }
    }
    findings
}

/// Links findings from a list in the folder `out`, which must exist.
pub(super) fn link_findings(findings: &mut [Finding], out: &Path) {
    for finding in findings {
        let folder = Path::new(&finding.folder);
        finding.link = format!("[{}]({})", name_of(folder), link_between(out, folder, REPORT));
    }
}

fn describe(defect: &Defect, folder: &Path, target: &String, known: &Earlier) -> Finding {
    let identity = Identity::of_finding(defect);
    let decision = in_force().find(&identity).map(ToString::to_string);
    let excuse = decision.or(known.has_settled(defect).then(|| "known".to_owned()));
    let is_of_target = defect.accuses_one_of(std::slice::from_ref(target));

    Finding {
        because: defect.explain(),
        folder: defect.folder(folder).display().to_string(),
        link: String::new(),
        operators: identity.operators,
        is_repeat: false,
        runs: 1,
        fails_check: is_of_target && !defect.once && excuse.is_none(),
        excuse,
    }
}

/// The findings of a group come in the order of their runs, each with its run's target.
fn summarise(group: &[(&Path, String, Defect)], known: &Earlier) -> Option<Finding> {
    let (run, target, smallest) = group.iter().min_by_key(|(.., it)| (it.once, it.bytes))?;
    let runs = group.chunk_by(|one, other| one.0 == other.0).count();
    Some(Finding { runs, ..describe(smallest, &run.join(names::HUNT), target, known) })
}
