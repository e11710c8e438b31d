//! The wrong answers, invalid models and crashes of merged runs, each once.

use std::path::Path;
use std::time::Duration;

use crate::commands::job::decisions::in_force;
use crate::commands::job::excuses::{Excuses, Hearings};
use crate::commands::job::fuzz::earlier::Earlier;
use crate::commands::job::recorded::{read_answers, read_labels};
use crate::defects::cause::{Identity, group_by_cause};
use crate::defects::excuse::Trial;
use crate::defects::hunt::outcome::names::REPORT;
use crate::defects::hunt::outcome::{Defect, read_outcome};
use crate::defects::identity::read_build;
use crate::defects::reports::Finding;
use crate::defects::reports::links::link_between;
use crate::defects::results::name_of;
use crate::defects::store::Store;
use msf_solvers::solver::process::Interrupt;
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
    pub(super) fn merge(
        runs: &[&Path],
        known: &Earlier,
        interrupt: &Interrupt,
    ) -> anyhow::Result<Self> {
        // The builds of those runs may be gone, so nothing is run.
        let trial = Trial { builds: None, limit: Duration::ZERO, interrupt };
        let excuses = Excuses { earlier: known, decisions: in_force(), trial };

        let mut found = Vec::new();
        let mut unchecked_suspects = 0;
        for &run in runs {
            let outcome = read_outcome(run)?;
            unchecked_suspects += read_answers(run)?.unchecked().count_open();

            let solvers = read_labels(run)?;
            let own = outcome.defects.into_iter().filter(|it| it.accuses_one_of(&solvers));
            found.extend(own.map(|finding| (run, solvers[0].clone(), finding)));
        }

        let groups = group_by_cause(found, |(.., finding)| Identity::of_finding(finding));
        let mut findings: Vec<Finding> =
            groups.iter().filter_map(|it| summarise(it, excuses)).collect();
        findings.order_by_key(|it| std::cmp::Reverse(it.runs));
        Ok(Hunts { findings, unchecked_suspects })
    }
}

/// The findings of a store, in its order.
pub(super) fn list_own(
    store: &Store,
    hearings: Hearings<'_>,
    excuses: Excuses<'_>,
) -> Vec<Finding> {
    let reports = store.findings().reports();
    let mut findings: Vec<Finding> =
        reports.iter().map(|it| describe(&it.defect, hearings, excuses)).collect();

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

fn describe(defect: &Defect, hearings: Hearings<'_>, excuses: Excuses<'_>) -> Finding {
    let failure = hearings.describe(defect);
    let decision = excuses.find_decision(&failure).map(ToString::to_string);
    let excuse = decision.or_else(|| excuses.find_known(&failure).map(|_| "known".to_owned()));
    let is_of_target = defect.accuses_one_of(std::slice::from_ref(hearings.target));

    Finding {
        because: defect.explain(),
        folder: defect.folder(hearings.folder).display().to_string(),
        link: String::new(),
        operators: Some(&failure.identity)
            .filter(|it| !it.is_unreduced)
            .map_or_default(|it| it.operators.clone()),
        is_repeat: false,
        runs: 1,
        fails_check: is_of_target && !defect.once && excuse.is_none(),
        excuse,
    }
}

/// The findings of a group come in the order of their runs, each with its run's target. One that
/// fails the check stands for all, because another build's may be excused.
fn summarise(group: &[(&Path, String, Defect)], excuses: Excuses<'_>) -> Option<Finding> {
    let described = group.iter().map(|(run, target, defect)| {
        let build = read_build(run);
        let folder = &run.join(names::HUNT);
        let hearings = Hearings { folder, store: None, target, build: build.as_deref() };
        (describe(defect, hearings, excuses), defect)
    });

    let (shown, _) =
        described.min_by_key(|(it, defect)| (!it.fails_check, defect.once, defect.bytes))?;
    Some(Finding { runs: group.chunk_by(|one, other| one.0 == other.0).count(), ..shown })
}
