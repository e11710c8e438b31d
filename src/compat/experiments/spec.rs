//! The released specification of an experiment, whose runs have the released [`Settings`].

use std::collections::BTreeMap;
use std::path::Path;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::compat::convert;
use crate::compat::run::config::Config;
use crate::compat::run::settings::Settings;
use crate::defects::hunt::choices::StrategyName;
use crate::experiments::{
    self as engine, Compute, CoverageSettings, Defect, ExperimentError, Grid, HuntConfig,
    HuntSettings, Hunts, PaperRow, Published, TriageSettings,
};

/// One of the ways to search, to hunt, or to cover, that are compared.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(from = "engine::Arm", into = "engine::Arm")]
pub struct Arm {
    /// Its name, also of its folder: letters, digits, `-`, `_` and `.`.
    pub name: String,
    /// How tables call it; its name if absent.
    pub label: Option<String>,
    /// What the paper found.
    pub paper: Option<PaperRow>,
    /// What distinguishes it among campaigns: keys of a run's `config.toml`.
    pub settings: Settings,
    /// What its triage may spend, where it is not what that of all others may.
    pub triage: TriageSettings,
    /// What distinguishes it among hunts.
    pub hunt: HuntSettings,
    /// Of hunts that compare solvers: what the paper says of its own.
    pub published: Option<Published>,
    /// Of coverage: what is made of the seeds, and run.
    pub strategy: Option<StrategyName>,
    /// Of coverage by STORM: which part of a seed's instances it runs, from 1; each part has as
    /// many as a seed has mutants.
    pub part: Option<u32>,
    /// Of coverage: the arms whose runs count together as this one's, which has none of its own.
    pub union: Vec<String>,
}

/// How large an experiment is.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(from = "engine::Scale", into = "engine::Scale")]
pub struct Scale {
    /// Runs of each arm; of hunts, for each defect.
    pub repeats: u32,
    /// Of campaigns: CPU time that both solvers have for each member of a result set, after the
    /// search.
    pub measure_limit: Option<Duration>,
    /// Of campaigns: what the triage after each search may spend, over what the experiment says and
    /// under what the arm does; without a `total` or `budget`, there is none.
    pub triage: TriageSettings,
    /// Of campaigns: keys of a run's `config.toml`, over those of the experiment and under those of
    /// the arm.
    pub settings: Settings,
    /// Of hunts: keys over those of the experiment and under those of the arm.
    pub hunt: HuntSettings,
    /// Of coverage: keys over those of the experiment.
    pub coverage: CoverageSettings,
}

/// An experiment as its file says it: of hunts if it has `[hunt]`, of coverage if it has
/// `[coverage]`, of campaigns otherwise.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(from = "engine::Spec", into = "engine::Spec")]
pub struct Spec {
    /// One line that says what is compared.
    pub title: String,
    /// Which tables and figures of which paper it reproduces.
    pub reproduces: String,
    /// Of campaigns: the arm that the others are compared with.
    pub baseline: Option<String>,
    /// Which tables to make.
    pub compute: Vec<Compute>,
    /// The master seed of the first repeat; each further repeat has the next. All arms of a repeat
    /// share it, so that they begin with the same population.
    pub seed: u64,
    /// What all campaigns have in common: keys of a run's `config.toml`.
    pub settings: Settings,
    /// What the triages of all campaigns have in common.
    pub triage: TriageSettings,
    /// What all hunts have in common.
    pub hunt: Option<HuntSettings>,
    /// What is run to measure coverage.
    pub coverage: Option<CoverageSettings>,
    /// Arms of hunts, by STORM's bounds.
    pub grid: Option<Grid>,
    /// What hunts hunt for.
    pub defect: Vec<Defect>,
    /// The scales, by name.
    pub scale: BTreeMap<String, Scale>,
    /// What is compared, in the order of the tables.
    pub arm: Vec<Arm>,
}

/// What an experiment of campaigns has besides its arms.
#[derive(Clone, Debug, PartialEq)]
pub struct Campaigns {
    /// The arm that the others are compared with.
    pub baseline: String,
    /// CPU time of both solvers for each member of a result set.
    pub measure_limit: Duration,
    /// What the triage after each search may spend, if there is one.
    pub triage: TriageSettings,
    /// What all runs have in common.
    pub settings: Settings,
}

impl From<Arm> for engine::Arm {
    fn from(it: Arm) -> Self {
        convert!(Self, it, [name, label, paper, triage, hunt, published, strategy, part, union],
            settings: it.settings.into())
    }
}

impl From<engine::Arm> for Arm {
    fn from(it: engine::Arm) -> Self {
        convert!(Self, it, [name, label, paper, triage, hunt, published, strategy, part, union],
            settings: it.settings.into())
    }
}

impl From<Scale> for engine::Scale {
    fn from(it: Scale) -> Self {
        convert!(Self, it, [repeats, measure_limit, triage, hunt, coverage],
            settings: it.settings.into())
    }
}

impl From<engine::Scale> for Scale {
    fn from(it: engine::Scale) -> Self {
        convert!(Self, it, [repeats, measure_limit, triage, hunt, coverage],
            settings: it.settings.into())
    }
}

impl From<Spec> for engine::Spec {
    fn from(it: Spec) -> Self {
        convert!(Self, it, [
            title, reproduces, baseline, compute, seed, triage, hunt, coverage, grid, defect
        ],
            check_suspects: false, census: None, settings: it.settings.into(),
            arm: it.arm.into_iter().map(Into::into).collect(),
            scale: it.scale.into_iter().map(|(name, scale)| (name, scale.into())).collect())
    }
}

impl From<engine::Spec> for Spec {
    fn from(it: engine::Spec) -> Self {
        convert!(Self, it, [
            title, reproduces, baseline, compute, seed, triage, hunt, coverage, grid, defect
        ],
            settings: it.settings.into(), arm: it.arm.into_iter().map(Into::into).collect(),
            scale: it.scale.into_iter().map(|(name, scale)| (name, scale.into())).collect())
    }
}

impl From<Campaigns> for engine::Campaigns {
    fn from(it: Campaigns) -> Self {
        convert!(Self, it, [baseline, measure_limit, triage],
            check_suspects: false, census: None, settings: it.settings.into())
    }
}

impl From<engine::Campaigns> for Campaigns {
    fn from(it: engine::Campaigns) -> Self {
        convert!(Self, it, [baseline, measure_limit, triage],
            settings: it.settings.into())
    }
}

impl Arm {
    /// What tables call it.
    pub fn label(&self) -> &str {
        self.label.as_deref().unwrap_or(&self.name)
    }

    pub(super) fn current(&self) -> engine::Arm {
        self.clone().into()
    }
}

impl Spec {
    /// Reads and checks a specification. Relative paths in it are relative to it.
    ///
    /// # Errors
    /// [`ExperimentError`] if it cannot be read, is not sound, or asks for a search that
    /// [`Settings`] cannot name.
    pub fn read(path: &Path) -> Result<Self, ExperimentError> {
        let whole =
            super::built_in::released_spec(path)?.map_or_else(|| engine::Spec::read(path), Ok)?;
        let spec = Spec::from(whole.clone());
        if engine::Spec::from(spec.clone()) != whole {
            let reason = "this type cannot hold its variants or options: use `mulstringfuzz \
                          experiment run`"
                .to_owned();
            return Err(ExperimentError::Spec { path: path.to_owned(), reason });
        }
        Ok(spec)
    }
}

impl Campaigns {
    /// What a run of an arm is told.
    pub fn settings(&self, arm: &Arm, seed: u64) -> Settings {
        self.current().options(&arm.current(), seed).into()
    }

    /// The configuration of a run, as far as it is known before solvers are asked.
    ///
    /// # Errors
    /// [`ExperimentError::Config`].
    pub fn config(&self, arm: &Arm, seed: u64) -> Result<Config, ExperimentError> {
        self.current().config(&arm.current(), seed).map(Into::into)
    }

    /// What the triage of an arm's runs may spend; none if there is none.
    pub fn triage(&self, arm: &Arm) -> Option<TriageSettings> {
        self.current().triage(&arm.current())
    }

    /// Whether runs are triaged: those of all arms, or of none.
    pub fn triages(&self) -> bool {
        self.current().triages()
    }

    pub(super) fn current(&self) -> engine::Campaigns {
        self.clone().into()
    }
}

#[cfg_attr(test, deprecated = "only for users of a release")]
impl Hunts {
    /// How the runs of an arm hunt.
    ///
    /// # Errors
    /// [`ExperimentError::Hunt`] if a key is out of range.
    pub fn config(&self, arm: &Arm) -> Result<HuntConfig, ExperimentError> {
        self.config_of(&arm.current())
    }

    /// Whether something makes the instances of this arm small after the hunt.
    pub fn reduces(&self, arm: &Arm) -> bool {
        self.has_reducer(&arm.current())
    }

    /// Whether two arms hunt alike, and differ in what comes after the hunt at most.
    pub fn hunt_alike(&self, one: &Arm, other: &Arm) -> bool {
        self.are_alike(&one.current(), &other.current())
    }
}
