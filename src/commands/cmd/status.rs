//! `status`: where runs and hunts stand, on one page.

use std::io::Write;
use std::path::PathBuf;

use anyhow::Context;

use crate::commands::job::status::page_of;

/// What `--help` prints below the options.
const EXAMPLES: &str = "\
Examples:
  mulstringfuzz status runs            # all runs and hunts below a folder
  watch -n 10 mulstringfuzz status runs/first";

/// Show the progress of runs and hunts, finished or not.
#[derive(Clone, Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct StatusArgs {
    /// Run directories, hunts, experiments, or folders that hold them
    #[arg(value_name = "DIR", required = true)]
    pub folders: Vec<PathBuf>,
    /// Print as JSON
    #[arg(long)]
    pub json: bool,
}

/// Prints the status to `output`.
pub(crate) fn run(args: &StatusArgs, output: &mut dyn Write) -> anyhow::Result<()> {
    output
        .write_all(page_of(&args.folders, args.json)?.as_bytes())
        .context("cannot write the status")
}
