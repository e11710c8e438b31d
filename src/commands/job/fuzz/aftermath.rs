//! What came of a run after its search, as its folders have it: of this process, or of an earlier one.

use std::collections::BTreeMap;
use std::path::Path;

use super::earlier::Earlier;
use super::job_summary;
use crate::commands::job::recorded::recorded;
use crate::defects::hunt::outcome::{Defect, Outcome, names as hunt_names};
use crate::defects::store::views::{LIST, Tally};
use crate::fuzzing::record::format::{Aftermath, Environment, Summary};
use crate::solvers::solver::profile::SolverSpec;
use crate::support::storage::{RunDirectory, names, read_json};

/// Completes a run's summary by its triage and hunt, and writes it. `tally` has the counts if the store has changed since the search.
/// Returns how many new wrong answers, wrong models and crashes of the run's two solvers its hunt found, plus the fixed defects
/// that fail again.
///
/// # Errors
/// When a record cannot be read or written.
pub(in crate::commands::job) fn recount(
    run: &RunDirectory,
    summary: &mut Summary,
    tally: Option<Tally>,
) -> anyhow::Result<u64> {
    let (root, mut aftermath) = (run.root(), Aftermath::default());
    if let Some(Tally { defects, candidates, refuted, .. }) = tally {
        (summary.defects, summary.candidates, summary.refuted) = (defects, candidates, refuted);
    }
    if root.join(names::TRIAGE).join(LIST).is_file() {
        (aftermath.distinct_defects, aftermath.untriaged_defects) = (Some(summary.defects), Some(0));
        aftermath.triage = Some(format!("{}/{LIST}", names::TRIAGE));
    }
    let (earlier, mut own) = (Earlier::read(root)?, Vec::new());
    if let Some(outcome) = read_json::<Outcome>(&root.join(names::HUNT).join(hunt_names::HUNT))? {
        let (config, environment) = recorded(root)?;
        let solvers =
            [label(&config.target, "target", &environment)?, label(&config.reference, "reference", &environment)?];
        // The hunt of an older run has findings about helper solvers among the others.
        let is_own = |defect: &&Defect| defect.kind.is_wrong() && defect.solvers.iter().any(|it| solvers.contains(it));
        own = outcome.defects.iter().filter(is_own).filter(|it| !earlier.has_finding(it)).cloned().collect();
        aftermath.wrong_answers = Some(outcome.wrong_answers() as u64);
        aftermath.other_findings = Some(outcome.other_findings() as u64);
        aftermath.alike_findings = Some(outcome.alike_findings() as u64);
        aftermath.unjudged_suspects = Some(super::suspects::unjudged(root)?.len() as u64);
        aftermath.hunt = Some(names::HUNT.to_owned());
    }
    summary.aftermath = aftermath;
    run.write(names::SUMMARY, &serde_json::to_vec_pretty(summary)?)?;
    job_summary::write(run, summary, &own, &earlier)?;
    Ok((own.len() + earlier.returned().count()) as u64)
}

/// What the run's solver in this role is called in the record of a hunt: its name with its version and options.
pub(in crate::commands::job) fn label(named: &str, role: &str, environment: &Environment) -> anyhow::Result<String> {
    let mut spec = SolverSpec::parse(named)?;
    if let Some(solver) = environment.solvers.get(role) {
        spec.version = Some(solver.version.parse()?);
    }
    Ok(spec.to_string())
}

/// Whom the wrong results of a run's hunt are about, in words.
pub(super) fn whose(root: &Path) -> Option<String> {
    let outcome = read_json::<Outcome>(&root.join(names::HUNT).join(hunt_names::HUNT)).ok()??;
    let (config, environment) = recorded(root).ok()?;
    let target = label(&config.target, "target", &environment).ok()?;
    let mut counts = BTreeMap::<&String, usize>::new();
    for solver in outcome.defects.iter().filter(|it| it.like.is_none() && it.kind.is_wrong()).flat_map(|it| &it.solvers)
    {
        *counts.entry(solver).or_default() += 1;
    }
    let own = counts.remove(&target).map_or_else(|| "none".to_owned(), |count| count.to_string());
    Some(
        counts
            .iter()
            .fold(format!("{own} in your target"), |said, (solver, count)| format!("{said}, {count} in {solver}")),
    )
}
