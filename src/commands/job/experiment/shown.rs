//! `experiment shows`: whether a script still shows a defect.

use std::path::Path;

use super::subcommands::Subcommands;
pub(crate) use crate::experiments::hunts::shown::Shown;
use msf_solvers::solver::process::Interrupt;

impl Shown {
    /// Fails if the file's script does not show it.
    ///
    /// # Errors
    /// Why it does not; also a file that cannot be read, and a solver that cannot be run.
    pub(crate) fn check(&self, file: &Path, interrupt: &Interrupt) -> anyhow::Result<()> {
        self.check_with(
            file,
            &Subcommands { profiles: self.profiles.as_deref(), interrupt },
            interrupt,
        )
    }
}
