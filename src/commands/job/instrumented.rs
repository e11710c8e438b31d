//! The instrumented build of a target, which counts the lines that the target executes.

use std::time::Duration;

use anyhow::Context;

use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::profile::Profiles;
use msf_solvers::solver::provision::{Cache, ProvisionError, find};
use msf_support::stderr::say;

/// What to do without it.
const NO_COVERAGE: &str = "coverage needs an instrumented target (or choose --variant no-coverage)";

/// The instrumented build that goes with a target; none if no profile describes one.
///
/// # Errors
/// One that is described, and not installed.
fn instrumented_twin(
    target: &Solver,
    profiles: &Profiles,
    cache: &Cache,
) -> Result<Option<Solver>, ProvisionError> {
    let twin = target.instrumented_twin();
    if twin.is_path() || profiles.get(&twin).is_err() {
        return Ok(None);
    }
    match find(&twin, profiles, cache) {
        // The lines of another version are not the target's, unless the user says so.
        Err(ProvisionError::OneVersion { .. }) => Ok(None),
        found => found.map(Some),
    }
}

fn describe_lack(target: &Solver, consequence: &str) -> String {
    format!(
        "no instrumented build of {} is known: {consequence} (pass --instrumented SOLVER to \
         measure coverage)",
        target.label()
    )
}

/// The same for `evaluate`, which says why there is none and what to do about it.
pub(crate) fn for_evaluation(
    target: &Solver,
    profiles: &Profiles,
    cache: &Cache,
) -> Result<Option<Solver>, ProvisionError> {
    let twin = target.instrumented_twin();
    match instrumented_twin(target, profiles, cache) {
        Ok(None) => say!("{}", describe_lack(target, "coverage is not measured")),
        Err(ProvisionError::NotInstalled { .. }) => say!(
            "{twin} is not built: coverage is not measured (mulstringfuzz setup {twin} builds it, \
             once)"
        ),
        found => return found,
    }
    Ok(None)
}

/// The same for a run that names none; a run that goes on without says so in `notes`.
///
/// # Errors
/// One that is described, and not installed: a run of the paper's that lacked an objective
/// would be compared with runs that had it.
pub(crate) fn for_run(
    target: &Solver,
    profiles: &Profiles,
    cache: &Cache,
    notes: &mut Vec<String>,
) -> anyhow::Result<Option<Solver>> {
    let twin = instrumented_twin(target, profiles, cache).context(NO_COVERAGE)?;
    if twin.is_none() {
        notes.push(describe_lack(target, "the run continues without coverage"));
    }
    Ok(twin)
}

/// The limit that observed runs of `solver` give themselves: the one `asked` for, or what it
/// usually does `within` their CPU time; 0 for none.
///
/// # Errors
/// When a limit is asked for and the solver has none.
pub(crate) fn soft_limit(
    solver: &Solver,
    asked: Option<u64>,
    within: Duration,
) -> anyhow::Result<u64> {
    let limit = asked.unwrap_or_else(|| solver.profile.soft_limit_within(within));
    anyhow::ensure!(
        limit == 0 || !solver.profile.soft_limit.is_empty(),
        "{} has no limit of its own: leave --observe-soft-limit out, or give its profile a \
         `soft_limit`",
        solver.label()
    );
    Ok(limit)
}
