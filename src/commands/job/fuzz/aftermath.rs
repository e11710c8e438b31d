//! What came of a run after its search, as its folders have it: of this process, or of an earlier
//! one.

use std::collections::BTreeMap;
use std::path::Path;

use super::earlier::Earlier;
use super::job_summary;
use super::news::{self, Pair};
use crate::commands::job::decisions::in_force;
use crate::commands::job::recorded::read_labels;
use crate::defects::hunt::outcome::{Defect, Outcome, names as hunt_names};
use crate::defects::hunt::unchecked::{SuspectRow, Unchecked};
use crate::defects::identity::Identity;
use crate::defects::store::views::{LIST, Tally};
use crate::fuzzing::record::format::{Aftermath, Summary};
use msf_support::storage::{RunDirectory, names, read_json};

/// What may fail a job. Nothing that is marked counts.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Failures {
    /// New defects, new findings about the run's two solvers, and fixed ones that fail again.
    pub(crate) all: usize,
    /// New defects and findings in which the target is worse than the reference, and fixed defects
    /// that fail again.
    pub(crate) regressions: usize,
    /// A crash or a contradiction waits for its check, and the run has no finding.
    pub(crate) has_unchecked_fault: bool,
}

/// Completes a run's summary by its triage and hunt, and writes it. `tally` has the counts if the
/// store has changed since the search.
pub(in crate::commands::job) fn recount(
    run: &RunDirectory,
    summary: &mut Summary,
    tally: Option<Tally>,
) -> anyhow::Result<Failures> {
    let (root, mut aftermath) = (run.root(), Aftermath::default());
    if let Some(Tally { defects, candidates, refuted, .. }) = tally {
        (summary.defects, summary.candidates, summary.refuted) = (defects, candidates, refuted);
    }
    if root.join(names::TRIAGE).join(LIST).is_file() {
        aftermath.triage = Some(format!("{}/{LIST}", names::TRIAGE));
    }
    let earlier = Earlier::read(root)?;
    let solvers = read_labels(root)?;
    let (pair, mut new) = (Pair { target: &solvers[0], reference: &solvers[1] }, Vec::new());
    let (mut wrong, mut unreduced) = (0, 0);
    let mut has_unchecked_fault = false;
    if let Some(outcome) = read_json::<Outcome>(&root.join(names::HUNT).join(hunt_names::HUNT))? {
        // The hunt of an older run has findings about helper solvers among the others.
        let own: Vec<&Defect> =
            outcome.defects.iter().filter(|it| it.accuses_one_of(&solvers)).collect();
        let is_excused = |it: &Defect| in_force().find(&Identity::of_finding(it)).is_some();
        wrong = own.iter().filter(|it| !earlier.has_finding(it) && !is_excused(it)).count();
        unreduced =
            own.iter().filter(|it| it.is_unreduced() && news::may_be_known(it, &earlier)).count();
        new = news::findings(&run.path(names::HUNT), &own, pair, &earlier);
        aftermath.wrong_answers = Some(outcome.wrong_answers() as u64);
        aftermath.other_findings = Some(outcome.other_findings() as u64);
        aftermath.alike_findings = Some(outcome.alike_findings() as u64);
        let unchecked = Unchecked::of_run(root, &outcome)?;
        unchecked.write_probable(root)?;
        has_unchecked_fault =
            outcome.defects.is_empty() && unchecked.suspects.iter().any(SuspectRow::is_fault);
        aftermath.unjudged_suspects = Some(unchecked.notable as u64);
        aftermath.hunt = Some(names::HUNT.to_owned());
    }
    summary.aftermath = aftermath;
    run.write(names::SUMMARY, &serde_json::to_vec_pretty(summary)?)?;

    let defects = if summary.defects > 0 { news::defects(run, pair)? } else { Vec::new() };
    let slow = defects.iter().filter(|it| it.find_decision().is_none()).count();
    new.extend(defects);
    job_summary::write(run, summary, &new, unreduced, has_unchecked_fault, &earlier)?;

    new.retain(|it| it.no_regression.is_none() && it.find_decision().is_none());
    Ok(Failures {
        all: slow + wrong + earlier.returned().count(),
        regressions: new.len() + earlier.regressed().count(),
        has_unchecked_fault,
    })
}

/// Whom the wrong results of a run's hunt are about, in words.
pub(super) fn whose(root: &Path) -> Option<String> {
    let outcome = read_json::<Outcome>(&root.join(names::HUNT).join(hunt_names::HUNT)).ok()??;
    let [target, _] = read_labels(root).ok()?;
    let mut counts = BTreeMap::<&String, usize>::new();
    for solver in outcome
        .defects
        .iter()
        .filter(|it| it.like.is_none() && it.kind.is_wrong())
        .flat_map(|it| &it.solvers)
    {
        *counts.entry(solver).or_default() += 1;
    }
    let own = counts.remove(&target).map_or_else(|| "none".to_owned(), |count| count.to_string());
    Some(counts.iter().fold(format!("{own} in your target"), |said, (solver, count)| {
        format!("{said}, {count} in {solver}")
    }))
}
