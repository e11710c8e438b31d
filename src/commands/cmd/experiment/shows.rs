//! `experiment shows`: whether a script still shows a defect; the test that reducers of others are
//! given.

use std::path::PathBuf;

use crate::commands::job::experiment::subcommands::Subcommands;
use crate::experiments::hunts::shown::Shown;
use msf_solvers::solver::process::Interrupt;

/// Whether a script still shows a defect.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct ShowsArgs {
    /// The script
    #[arg(value_name = "FILE")]
    script: PathBuf,
    /// The defect to look for.
    #[command(flatten)]
    shown: Shown,
}

/// Fails if the script does not show it.
pub(super) fn run(args: &ShowsArgs, interrupt: &Interrupt) -> anyhow::Result<()> {
    let subcommands = Subcommands { profiles: args.shown.profiles.as_deref(), interrupt };
    args.shown.check(&args.script, &subcommands, interrupt)
}
