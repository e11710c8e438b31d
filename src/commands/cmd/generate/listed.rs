//! The kinds that tables list: a subcommand for each preset of layered formulas, and for each name
//! of the general generator.

use clap::error::ErrorKind;
use clap::{ArgMatches, Args, Command, FromArgMatches, Subcommand};

use msf_smt::generator::general::parts::{self, ALL, MIXED};
use msf_smt::generator::layered::parameters::Parameters;
use msf_smt::generator::{PRESETS, Preset};

/// The parameters of layered formulas that `-h` shows.
const USUAL: [&str; 4] = ["max-variables", "max-width", "division", "boolean"];

#[derive(Clone, Debug)]
pub(super) enum ListedKind {
    /// A logic, and how its formulas are shaped.
    Layered(&'static Preset, Parameters),
    /// A name that selects parts of the general generator.
    General(String),
}

fn layered_command(preset: &Preset) -> Command {
    Parameters::augment_args(Command::new(preset.name)).about(preset.about).mut_args(|argument| {
        let is_usual = argument.get_long().is_some_and(|name| USUAL.contains(&name));
        argument.hide_short_help(!is_usual)
    })
}

/// A name that the layered formulas have too stays theirs, as it was released.
fn general_names() -> impl Iterator<Item = &'static str> {
    parts::generator_names()
        .into_iter()
        .filter(|&name| name != parts::GROWTH)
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

impl FromArgMatches for ListedKind {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, clap::Error> {
        let Some((name, arguments)) = matches.subcommand() else {
            return Err(clap::Error::new(ErrorKind::MissingSubcommand));
        };
        Ok(match Preset::named(name) {
            Some(preset) => ListedKind::Layered(preset, Parameters::from_arg_matches(arguments)?),
            None => ListedKind::General(name.to_owned()),
        })
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), clap::Error> {
        *self = Self::from_arg_matches(matches)?;
        Ok(())
    }
}

impl Subcommand for ListedKind {
    fn augment_subcommands(command: Command) -> Command {
        command
            .subcommands(PRESETS.iter().map(layered_command))
            .subcommands(general_names().map(|name| Command::new(name).about(about(name))))
    }

    fn augment_subcommands_for_update(command: Command) -> Command {
        Self::augment_subcommands(command)
    }

    fn has_subcommand(name: &str) -> bool {
        Preset::named(name).is_some() || general_names().any(|it| it == name)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_brief_help_of_a_layered_kind_has_only_the_usual_parameters() {
        let mut command = layered_command(Preset::named("qf-bv").expect("a preset"));
        let brief = command.render_help().to_string();
        assert!(USUAL.iter().all(|name| brief.contains(&format!("--{name}"))), "{brief}");
        assert!(!brief.contains("--min-reads"), "{brief}");
        assert!(command.render_long_help().to_string().contains("--min-reads"));
    }
}
