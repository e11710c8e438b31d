//! No subcommand replaces one of its own inputs.

use std::path::PathBuf;

use anyhow::ensure;
use clap::ArgMatches;

use crate::commands::job::place::check_not_input;
use msf_smt::text::is_compressed;

/// The options that name a place for results. Every other path on a command line is read.
const OUTPUTS: [&str; 2] = ["out", "junit"];

/// The paths on a command line.
#[derive(Debug, Default)]
pub(super) struct Paths {
    inputs: Vec<PathBuf>,
    /// Each with its option.
    outputs: Vec<(&'static str, PathBuf)>,
}

impl Paths {
    pub(super) fn of(matches: &ArgMatches) -> Self {
        let mut paths = matches.subcommand().map_or_default(|(_, verb)| Paths::of(verb));

        for id in matches.ids() {
            let Ok(Some(values)) = matches.try_get_many::<PathBuf>(id.as_str()) else { continue };
            match OUTPUTS.into_iter().find(|option| id == option) {
                Some(option) => paths.outputs.extend(values.map(|it| (option, it.clone()))),
                None => paths.inputs.extend(values.cloned()),
            }
        }
        paths
    }

    pub(super) fn check(&self) -> anyhow::Result<()> {
        for (option, out) in &self.outputs {
            check_not_input(option, out, &self.inputs)?;
            ensure!(
                !is_compressed(out),
                "--{option} {} would be read as compressed, but is not written so: choose another \
                 ending",
                out.display()
            );
        }
        Ok(())
    }
}
