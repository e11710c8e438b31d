//! `manual FOLDER`: writes a manual page for the program and one for each verb.

use std::fs;
use std::io::Write;
use std::path::PathBuf;

use anyhow::Context;
use clap::Command;

use msf_support::failure::NotWritten;
use msf_support::shell::quote;
use msf_support::stderr::progress;

/// What `--help` prints below the options.
const EXAMPLES: &str = "\
Examples:
  mulstringfuzz manual ~/.local/share/man/man1
  mulstringfuzz manual man && man -l man/mulstringfuzz-fuzz.1";

/// Write a manual page for the program and for each subcommand; `man -l FOLDER/mulstringfuzz.1`
/// shows one.
#[derive(Clone, Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Args {
    /// The output folder, such as ~/.local/share/man/man1; it is created if needed
    #[arg(value_name = "FOLDER")]
    folder: PathBuf,
}

/// Writes them and prints the folder.
pub(crate) fn run(args: &Args, command: &Command, output: &mut dyn Write) -> anyhow::Result<()> {
    let Args { folder } = args;
    let written =
        fs::create_dir_all(folder).and_then(|()| clap_mangen::generate_to(command.clone(), folder));
    written.map_err(|source| NotWritten { path: folder.clone(), source })?;
    writeln!(output, "{}", folder.display()).context("cannot write the result")?;
    progress!("next: man -l {}", quote(&folder.join("mulstringfuzz.1").to_string_lossy()));
    Ok(())
}
