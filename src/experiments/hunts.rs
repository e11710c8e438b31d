//! Experiments of hunts: defects to be found, and how each run hunts for them.

mod external;
mod kind;
mod ours;
mod rediscovered;
mod run;
pub(crate) mod shown;

use std::path::Path;

use super::ExperimentError;
use super::arm::Arm;
use super::defect::Defect;
use super::hunt_settings::{HuntConfig, HuntSettings, ReducerChoice, Words};
use crate::defects::hunt::chains::CHAIN;
use crate::defects::hunt::choices::{INCREMENTAL, SCRIPTS, StrategyName};
use crate::defects::oracle::correctness::FindingKind;
use msf_smt::generator::{PRESETS, Preset};
use msf_smt::operator::storm::Bounds;

/// What an experiment of hunts has besides its arms.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Hunts {
    /// What all runs have in common.
    pub settings: HuntSettings,
    /// What is hunted; nothing where solvers are compared on fresh formulas, to the end.
    pub defects: Vec<Defect>,
}

impl Hunts {
    /// How the runs of an arm hunt.
    pub(crate) fn config_of(&self, arm: &Arm) -> Result<HuntConfig, ExperimentError> {
        resolved(self.settings_of(arm))
            .map_err(|reason| ExperimentError::Arm { arm: arm.name.clone(), reason })
    }

    /// Checks the arms together with the defects.
    fn check(&self, arms: &[Arm]) -> Result<(), ExperimentError> {
        for arm in arms {
            let config = self.config_of(arm)?;
            let wrong =
                |reason: String| Err(ExperimentError::Arm { arm: arm.name.clone(), reason });
            let (is_fresh, compares) =
                (config.strategy == StrategyName::Fuzzsmt, self.defects.is_empty());
            if compares == config.solvers.is_empty() || compares && !is_fresh {
                return wrong(
                    "`solvers` are compared on fresh formulas only: set `strategy = \"fuzzsmt\"`, \
                     or give a [[defect]]"
                        .into(),
                );
            }
            let key = match config.reducer {
                Some(ReducerChoice::Strategy(_)) => "reduce-by",
                _ => "minimise-with",
            };
            if compares && config.reducer.is_some() {
                return wrong(format!("`{key}` needs a [[defect]]"));
            }
            for defect in &self.defects {
                let name = &defect.name;
                if defect.fixed.is_some() && defect.kind != FindingKind::RefutationUnsoundness {
                    return wrong(format!(
                        "`fixed` of `{name}` applies only to a wrong unsat, but the defect is of \
                         the kind {}",
                        defect.kind
                    ));
                }
                let lack = defect.lack_of_test().filter(|_| config.reducer.is_some());
                match (lack, is_fresh) {
                    (Some(lack), _) => return wrong(format!("`{key}` {lack}")),
                    (None, false) if defect.seeds.is_empty() => {
                        return wrong(format!("the defect `{name}` has no `seeds`"));
                    }
                    (None, _) => {}
                }
            }
        }
        Ok(())
    }

    /// Whether something makes the scripts of this arm small after the hunt.
    pub(crate) fn has_reducer(&self, arm: &Arm) -> bool {
        let settings = self.settings_of(arm);
        settings.minimise_with.is_some() || settings.reduce_by.is_some()
    }

    /// Whether two arms hunt alike, and differ in what comes after the hunt at most.
    pub(crate) fn are_alike(&self, one: &Arm, other: &Arm) -> bool {
        let alone =
            |arm| HuntSettings { minimise_with: None, reduce_by: None, ..self.settings_of(arm) };
        alone(one) == alone(other)
    }

    fn settings_of(&self, arm: &Arm) -> HuntSettings {
        arm.hunt.clone().or(self.settings.clone())
    }
}

fn resolved(settings: HuntSettings) -> Result<HuntConfig, String> {
    let default = Bounds::default();
    let reducer = match (settings.minimise_with, settings.reduce_by) {
        (Some(_), Some(_)) => {
            return Err("`minimise-with` and `reduce-by`: give only one of them".into());
        }
        (Some(Words(words)), None) => Some(ReducerChoice::Command(words)),
        (None, strategy) => strategy.map(ReducerChoice::Strategy),
    };
    let preset = settings.generator.as_deref().map_or(Some(&PRESETS[0]), Preset::named);
    let config = HuntConfig {
        strategy: settings.strategy.unwrap_or_default(),
        solvers: settings.solvers.unwrap_or_default(),
        preset: preset
            .ok_or("`generator` must be one of the logics of `generate`: qf-bv, qf-abv, …")?,
        formulas: settings.formulas.unwrap_or_default(),
        bounds: Bounds {
            depth: settings.depth.unwrap_or(default.depth),
            assertions: settings.assertions.unwrap_or(default.assertions),
        },
        incremental: settings.incremental.unwrap_or(INCREMENTAL),
        chain: settings.chain.unwrap_or(CHAIN),
        check_sat_using: settings.check_sat_using.unwrap_or(0.0),
        limit: settings.limit.unwrap_or_else(|| settings.strategy.unwrap_or_default().limit()),
        scripts: settings.scripts.unwrap_or(SCRIPTS),
        minimise: settings.minimise.unwrap_or_default(),
        reducer,
    };
    let range = |fits: bool, what: &str| if fits { Ok(()) } else { Err(what.to_owned()) };
    config.formulas.check().map_err(|error| error.to_string())?;
    range(config.bounds.assertions > 0, "`assertions` must be 1 or more")?;
    range((0.0..=1.0).contains(&config.incremental), "`incremental` must be from 0 to 1")?;
    range((0.0..=1.0).contains(&config.check_sat_using), "`check-sat-using` must be from 0 to 1")?;
    range(!config.limit.is_zero(), "`limit` must be above 0")?;
    range(config.chain > 0, "`chain` must be 1 or more")?;
    range(config.scripts > 0, "`instances` must be 1 or more")?;
    let is_command = match &config.reducer {
        Some(ReducerChoice::Command(words)) => {
            words.first().is_some_and(|program| !program.is_empty())
        }
        _ => true,
    };
    range(is_command, "`minimise-with` needs a command")?;
    Ok(config)
}

impl Defect {
    pub(super) fn relative_to(&mut self, folder: &Path) {
        self.seeds.iter_mut().for_each(|seed| *seed = folder.join(&*seed));
    }
}

#[cfg(test)]
mod tests;
