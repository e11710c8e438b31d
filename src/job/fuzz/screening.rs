//! What a user asks of a run's screening, and what the run then gets.

use anyhow::ensure;

use crate::campaign::preset::Named;
use crate::config::{Config, ConfigError, Screening, is_another};
use crate::generator::{self, graded};
use crate::oracle::model_search;
use crate::search::Variant;

/// What is asked. The default is what experiments get, whose arms must be measured alike.
#[derive(Clone, Debug, Default)]
pub(crate) struct ScreeningAsked {
    /// References beside the first.
    pub(crate) further_references: Vec<String>,
    /// Whether the default search uses the ladder of limits and the smallest-first source.
    pub(crate) ladder: bool,
    /// Whether the other variants use the ladder too.
    pub(crate) ladder_for_all: bool,
    pub(crate) variant: Option<&'static Named>,
}

impl ScreeningAsked {
    /// Whether a new run has a ladder.
    ///
    /// # Errors
    /// References that it could not use.
    pub(super) fn has_ladder(&self, config: &Config) -> anyhow::Result<bool> {
        let has_ladder = self.ladder_for_all || (self.ladder && config.variant == Variant::Diverse);
        if let Some(Named { name, .. }) = self.variant {
            ensure!(has_ladder, "--variant {name} needs the ladder of limits: leave out --no-ladder");
            ensure!(
                !graded::is_scheduled(&config.generator),
                "--generator {} makes all scripts itself: leave out --variant {name}",
                config.generator
            );
        }
        ensure!(
            config.reference != model_search::NAME,
            "{} cannot say unsat, so it needs a solver beside it: add --reference SOLVER",
            model_search::NAME
        );
        ensure!(
            has_ladder || self.further_references.is_empty(),
            "only the ladder of limits asks several references: name one, or use the variant diverse without --no-ladder"
        );
        ensure!(
            has_ladder || generator::logic_of(&config.generator).is_some(),
            "--generator {} needs the variant diverse without --no-ladder",
            config.generator
        );
        ensure!(config.generator != graded::SEEDS || config.seeds.is_some(), "--generator seeds needs --seeds");
        Ok(has_ladder)
    }

    /// Refuses what would change a run that is resumed.
    pub(super) fn check_same_as(&self, run: &Screening) -> Result<(), ConfigError> {
        let is_same = |(asked, recorded): (&String, &String)| !is_another(Some(asked), recorded);
        let (asked, recorded) = (&self.further_references, &run.further_references);
        let differ = asked.len() != recorded.len() || !asked.iter().zip(recorded).all(is_same);
        match () {
            () if !asked.is_empty() && differ => Err(ConfigError::FixedOnResume { key: "reference" }),
            () if !self.ladder && run.ladder.is_some() => Err(ConfigError::FixedOnResume { key: "no-ladder" }),
            () if self.ladder_for_all && run.ladder.is_none() => Err(ConfigError::FixedOnResume { key: "ladder" }),
            () if self.variant.is_some_and(|it| run.variant.as_deref() != Some(it.name)) => {
                Err(ConfigError::FixedOnResume { key: "variant" })
            }
            () => Ok(()),
        }
    }
}
