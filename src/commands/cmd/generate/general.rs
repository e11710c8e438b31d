//! The kinds of the general generator, a subcommand for each of its names.

use clap::{ArgMatches, Command, FromArgMatches, Subcommand};

use crate::smt::generator::Preset;
use crate::smt::generator::general::parts::{self, ALL, MIXED};

/// A name that selects parts of the general generator.
#[derive(Clone, Debug)]
pub(super) struct GeneralKind(pub(super) String);

/// A name that the layered formulas have too stays theirs, as it was released.
fn names() -> impl Iterator<Item = &'static str> {
    parts::generator_names()
        .into_iter()
        .filter(|name| !parts::of(name).is_empty() && Preset::named(name).is_none())
}

fn about(name: &str) -> String {
    match (name, &parts::of(name)[..]) {
        (ALL, _) => "General: any of the general kinds".to_owned(),
        (MIXED, _) => "General: several theories in one script".to_owned(),
        ("incremental", _) => "General: several theories, with push and pop".to_owned(),
        (_, parts) => format!(
            "General: {}",
            parts.iter().map(|part| part.logic).collect::<Vec<_>>().join(", ")
        ),
    }
}

impl FromArgMatches for GeneralKind {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, clap::Error> {
        let name = matches.subcommand_name().map(str::to_owned);
        name.map(GeneralKind)
            .ok_or_else(|| clap::Error::new(clap::error::ErrorKind::MissingSubcommand))
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), clap::Error> {
        *self = Self::from_arg_matches(matches)?;
        Ok(())
    }
}

impl Subcommand for GeneralKind {
    fn augment_subcommands(command: Command) -> Command {
        command.subcommands(names().map(|name| Command::new(name).about(about(name))))
    }

    fn augment_subcommands_for_update(command: Command) -> Command {
        Self::augment_subcommands(command)
    }

    fn has_subcommand(name: &str) -> bool {
        names().any(|it| it == name)
    }
}
