//! Options of `fuzz` that came after the release, whose [`FuzzArgs`](super::FuzzArgs) cannot get further fields.

use std::path::Path;

use clap::{Arg, ArgAction, ArgMatches, Command};

use crate::config::Settings;
use crate::oracle::model_search;
use crate::record::{names, read_screening};

const NO_LADDER: &str = "no-ladder";

/// What they say.
#[derive(Clone, Debug, Default)]
pub(crate) struct Added {
    /// Each `--reference`.
    references: Vec<String>,
    pub(super) no_ladder: bool,
}

impl Added {
    /// Adds them to the subcommand.
    pub(crate) fn augment(fuzz: Command) -> Command {
        let no_ladder = Arg::new(NO_LADDER).long(NO_LADDER).action(ArgAction::SetTrue).help_heading(super::MEASURING);
        fuzz.mut_args(|arg| if arg.get_id() == "reference" { arg.action(ArgAction::Append) } else { arg }).arg(
            no_ladder.help(
                "Run both solvers as new processes on every script, and the target to the whole --limit; no small scripts. Otherwise the \
             default search runs it briefly, and to an eighth of the limit only if a reference answers",
            ),
        )
    }

    pub(crate) fn of(fuzz: &ArgMatches) -> Self {
        let references = fuzz.get_many("reference").into_iter().flatten().cloned().collect();
        Added { references, no_ladder: fuzz.get_flag(NO_LADDER) }
    }

    /// The first solver among the references, and the others. Without any, a run's `config.toml` brings its further ones.
    pub(super) fn references(&self, config: Option<&Path>) -> anyhow::Result<(Option<String>, Vec<String>)> {
        if let (Some(config), []) = (config.filter(|file| file.ends_with(names::CONFIG)), &self.references[..]) {
            return Ok((None, read_screening(config.parent().unwrap_or(config))?.further_references));
        }
        let mut all: Vec<String> = Vec::new();
        for name in &self.references {
            let mut settings = Settings { reference: Some(name.clone()), ..Settings::default() };
            settings.relative_to(Path::new(""));
            all.extend(settings.reference.filter(|name| !all.contains(name)));
        }
        let first = all.iter().position(|name| name != model_search::NAME).map(|place| all.remove(place));
        Ok((first, all))
    }
}
