//! The triage of a run's candidates, within what the experiment gives it.

use std::path::Path;

use super::task::solvers;
use crate::commands::job::recorded::recorded;
use crate::commands::job::triage::{Extent, TriageRequest, triaged};
use crate::experiments::{TriageSettings, Triaged};
use crate::fuzzing::record::{read_defects, read_summary};
use crate::solvers::solver::process::Interrupt;
use crate::support::storage::{RecordError, RunDirectory, names};

/// Triages the run in `root`, whose search is over, and records what came of it, unless it is interrupted: then the next
/// call goes on.
pub(super) fn run(
    root: &Path,
    profiles: Option<&Path>,
    settings: &TriageSettings,
    interrupt: &Interrupt,
) -> anyhow::Result<()> {
    // A solver that was replaced since would find something else.
    solvers(root, profiles)?;
    let directory = RunDirectory::open(root)?;
    let summary = read_summary(root)?.ok_or(RecordError::NotARun { path: root.to_owned(), missing: names::SUMMARY })?;
    let allowance = settings.allowance(summary.charged_seconds);
    let triage = if read_defects(root)?.is_empty() {
        None
    } else {
        let (config, _) = recorded(root)?;
        // One core: as many tasks as there are cores run side by side.
        let args = TriageRequest {
            confirm_limit: settings.confirm_limit,
            budget: Some(allowance),
            no_explain: true,
            extent: Extent::Counts,
            ..TriageRequest::of_run(root, &config, profiles)?
        };
        Some(triaged(&args, None, interrupt, None)?)
    };
    if !interrupt.is_set() {
        directory.write(names::TRIAGED, &serde_json::to_vec_pretty(&Triaged::of_list(triage.as_ref(), allowance))?)?;
    }
    Ok(())
}
