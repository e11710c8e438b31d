//! The last lines of a verb that has written results: the files worth opening, and the next command
//! to type. They go to standard error, so that standard output stays data; `--quiet` leaves them
//! out.

use std::fmt::Display;
use std::path::{Path, PathBuf};

use crate::solvers::solver::profile::SolverSpec;
use crate::support::shell::quote;
use crate::support::stderr::progress;

/// The most files that are named.
const MOST_FILES: usize = 6;

/// Names those of the files that exist, in their order.
pub(super) fn see(files: impl IntoIterator<Item = PathBuf>) {
    for file in files.into_iter().filter(|file| file.exists()).take(MOST_FILES) {
        progress!("see {}", file.display());
    }
}

/// A command line to suggest, without the program's name.
#[must_use]
pub(super) struct Next(String);

impl Next {
    /// A verb, perhaps with options that need no quotes, on a file or folder.
    pub(super) fn on(verb: &str, path: &Path) -> Self {
        Next(format!("{verb} {}", quote(&path.to_string_lossy())))
    }

    /// With an option, once for each value.
    pub(super) fn with(self, option: &str, values: impl IntoIterator<Item = impl Display>) -> Self {
        Next(
            values.into_iter().fold(self.0, |line, value| {
                format!("{line} {option} {}", quote(&value.to_string()))
            }),
        )
    }

    /// With the two solvers of a comparison, from old to new as `matrix` wants them.
    pub(super) fn with_solvers(self, target: &SolverSpec, reference: &SolverSpec) -> Self {
        let is_newer = target.is_path()
            || (target.name == reference.name
                && (target.version.is_none()
                    || (reference.version.is_some() && target.version > reference.version)));
        self.with("--solver", if is_newer { [reference, target] } else { [target, reference] })
    }

    /// Prints it, with the file of profiles that its solvers may need.
    pub(super) fn tell(self, profiles: Option<&Path>) {
        progress!("next: mulstringfuzz {}", self.with("--profiles", profiles.map(Path::display)).0);
    }
}

/// Closes a verb that has written scripts to `out`, if it has.
pub(super) fn close_scripts(out: Option<&Path>) {
    if let Some(out) = out {
        see([out.to_owned()]);
        Next::on("matrix", out).with("--solver", ["z3", "cvc5"]).tell(None);
    }
}
