//! The released functions around a triage, which take or return the released list.

use std::path::{Path, PathBuf};
use std::time::Duration;

use super::overview::Triage;
use crate::commands::job::triage::{TriageRequest, listed};
use crate::defects::store::views;
use crate::experiments::Triaged;
use crate::solvers::solver::process::Interrupt;

/// Triages the instances.
///
/// # Errors
/// An input that cannot be read, a solver that is missing, or a result that cannot be written.
pub fn run(request: &TriageRequest, interrupt: &Interrupt) -> anyhow::Result<Triage> {
    Ok(listed(request, interrupt)?.into())
}

/// The files of the triage in `out` that people read: the list, then each defect's report, the
/// worst first.
pub fn pages(triage: &Triage, out: &Path) -> Vec<PathBuf> {
    views::pages(triage.defects.iter().map(|defect| defect.number), out)
}

#[cfg_attr(test, deprecated = "only for users of a release")]
impl Triaged {
    /// What a finished triage came to that was allowed so much.
    pub fn of(triage: &Triage, allowance: Duration) -> Self {
        Triaged {
            instances: triage.instances,
            defects: triage.defects.len(),
            distinct: triage.confirmed(),
            distinct_unlike: triage.unlike(),
            allowed_seconds: allowance.as_secs_f64(),
            solver_seconds: triage.solver_seconds,
            complete: triage.stopped.is_none(),
        }
    }
}
