//! Options of `fuzz` that came after the release, whose [`FuzzArgs`](super::FuzzArgs) cannot get further fields.

use std::path::Path;

use clap::{Arg, ArgAction, ArgMatches, Command};

use crate::defects::oracle::model_search;
use crate::fuzzing::campaign::preset::{Named, named, variant_named};
use crate::fuzzing::config::{Screening, Settings};
use crate::fuzzing::record::read_screening;
use crate::support::storage::names;

const LADDER: &str = "ladder";
const NO_LADDER: &str = "no-ladder";

/// What they say.
#[derive(Clone, Debug, Default)]
pub(crate) struct Added {
    /// Each `--reference`.
    references: Vec<String>,
    pub(super) no_ladder: bool,
    pub(super) ladder: bool,
    /// The `--variant`, if the released type has no name for it.
    pub(super) variant: Option<&'static Named>,
}

impl Added {
    /// Adds them to the subcommand.
    pub(crate) fn augment(fuzz: Command) -> Command {
        let no_ladder = Arg::new(NO_LADDER).long(NO_LADDER).action(ArgAction::SetTrue).help_heading(super::MEASURING);
        let ladder = no_ladder.clone().id(LADDER).long(LADDER).conflicts_with(NO_LADDER);
        let fuzz = fuzz.mut_args(|arg| match arg.get_id().as_str() {
            "reference" => arg.action(ArgAction::Append),
            "variant" => arg.value_parser(|name: &str| variant_named(name).map(|(variant, _)| variant)),
            _ => arg,
        });
        fuzz.arg(ladder.help("Give a variant of the paper the fork servers and short limits of the default search")).arg(
            no_ladder.help(
                "Run both solvers as new processes on every script, and the target to the whole --limit; no small scripts. Otherwise the \
             default search runs it briefly, and to an eighth of the limit only if a reference answers",
            ),
        )
    }

    pub(crate) fn of(fuzz: &ArgMatches) -> Self {
        let references = fuzz.get_many("reference").into_iter().flatten().cloned().collect();
        let variant = fuzz.get_raw("variant").into_iter().flatten().find_map(|name| named(name.to_str()?));
        Added { references, variant, ladder: fuzz.get_flag(LADDER), no_ladder: fuzz.get_flag(NO_LADDER) }
    }

    /// The variant of the run whose `config.toml` this is, if that file cannot name it.
    pub(super) fn variant_of(config: Option<&Path>) -> anyhow::Result<Option<&'static Named>> {
        Ok(screening_beside(config)?.variant.as_deref().and_then(named))
    }

    /// The first solver among the references, and the others. Without any, a run's `config.toml` brings its further ones.
    pub(super) fn references(&self, config: Option<&Path>) -> anyhow::Result<(Option<String>, Vec<String>)> {
        if self.references.is_empty() {
            return Ok((None, screening_beside(config)?.further_references));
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

/// The screening of the run whose `config.toml` this is; the default for any other file.
fn screening_beside(config: Option<&Path>) -> anyhow::Result<Screening> {
    let run = config.filter(|file| file.ends_with(names::CONFIG)).and_then(Path::parent);
    Ok(run.map(read_screening).transpose()?.unwrap_or_default())
}
