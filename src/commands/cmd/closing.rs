//! The last lines of a verb that has written results: the files worth opening, and the next command
//! to type. They go to standard error, so that standard output stays data; `--quiet` leaves them
//! out.

use std::path::{Path, PathBuf};

use msf_solvers::solver::profile::SolverSpec;
use msf_support::offer::Offer;
use msf_support::stderr::progress;

/// The most files that are named.
const MOST_FILES: usize = 6;

/// Names those of the files that exist, in their order.
pub(super) fn see(files: impl IntoIterator<Item = PathBuf>) {
    for file in files.into_iter().filter(|file| file.exists()).take(MOST_FILES) {
        progress!("see {}", file.display());
    }
}

pub(super) fn offer(next: &Offer) {
    progress!("next: {next}");
}

/// The solvers of a comparison, from old to new as `matrix` wants them. One that has both roles is
/// named once.
pub(super) fn from_old_to_new<'a>(
    target: &'a SolverSpec,
    reference: &'a SolverSpec,
) -> Vec<&'a SolverSpec> {
    let is_older = target.name == reference.name
        && target.version.is_some()
        && target.version < reference.version;

    let mut solvers = if is_older { vec![target, reference] } else { vec![reference, target] };
    solvers.dedup();
    solvers
}

/// Closes a verb that has written scripts to `out`, if it has.
pub(super) fn close_scripts(out: Option<&Path>) {
    if let Some(out) = out {
        see([out.to_owned()]);
        offer(&Offer::of("matrix").on([out]).with("--solver", ["z3", "cvc5"]));
    }
}
