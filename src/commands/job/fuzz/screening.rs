//! What a user asks of a run's screening, and what the run then gets.

use anyhow::ensure;

use crate::defects::oracle::model_search;
use crate::fuzzing::campaign::Objective;
use crate::fuzzing::campaign::preset::{Named, WORK};
use crate::fuzzing::config::{Config, ConfigError, Screening, is_another};
use crate::fuzzing::search::{Strategy, Variant};
use crate::smt::generator::{self, graded};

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
    /// Whether the user named no variant, so that the run may choose one.
    pub(crate) chooses_variant: bool,
    pub(crate) objectives: Vec<Objective>,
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
            "only the ladder of limits asks several references: name one, or leave out --variant and --no-ladder"
        );
        ensure!(
            has_ladder || generator::logic_of(&config.generator).is_some(),
            "--generator {} needs the variant diverse without --no-ladder",
            config.generator
        );
        ensure!(config.generator != graded::SEEDS || config.seeds.is_some(), "--generator seeds needs --seeds");
        Ok(has_ladder)
    }

    /// The variant of a new run, if the released type cannot name it. The default is `work` where both solvers
    /// count their work, and where there are added objectives, which `diverse` ignores.
    ///
    /// # Errors
    /// Added objectives that the search would ignore.
    pub(super) fn variant(&self, config: &Config, counts_work: bool) -> anyhow::Result<Option<&'static Named>> {
        let breeds = self.ladder && !graded::is_scheduled(&config.generator);
        let prefers_work = self.chooses_variant && breeds && (counts_work || !self.objectives.is_empty());
        let named = self.variant.or(prefers_work.then_some(&WORK));
        ensure!(
            self.objectives.is_empty()
                || named.map_or(config.variant.strategy() == Strategy::Nsga2, |it| it.compares_work),
            "this variant or generator does not breed by objectives, so it cannot take further ones: use the default of both"
        );
        Ok(named)
    }

    pub(super) fn objective_names(&self) -> Vec<String> {
        self.objectives.iter().map(|it| it.name.clone()).collect()
    }

    /// Refuses to resume or replay a run with other objectives than it began with.
    pub(super) fn check_objectives(&self, run: &Screening) -> anyhow::Result<()> {
        ensure!(
            self.objective_names() == run.objectives,
            "the run began with the added objectives {:?}, and goes on only with the same: resume it from the program that began it",
            run.objectives
        );
        Ok(())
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
