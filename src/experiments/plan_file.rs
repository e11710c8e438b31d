//! The keys of a plan, those of all kinds side by side, and the one place where they choose the
//! kind.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::arm::is_default;
use super::kind::ExperimentKind;
use super::planted::{self, Planted};
use super::reported::{self, Reported};
use super::spec::Document;
use super::{
    Arm, CensusSettings, Compute, CoverageSettings, Coverages, Defect, ExperimentError,
    HuntSettings, Hunts, Plan, Searches, Spec, TriageSettings,
};
use crate::fuzzing::config::RunOptions;
use msf_support::duration;

/// The keys of `experiment.toml`.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct PlanFile {
    pub(crate) title: String,
    pub(crate) reproduces: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) baseline: Option<String>,
    pub(crate) compute: Vec<Compute>,
    pub(crate) scale: String,
    pub(crate) seed: u64,
    pub(crate) repeats: u32,
    #[serde(with = "duration::optional", default, skip_serializing_if = "Option::is_none")]
    pub(crate) measure_limit: Option<Duration>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub(crate) triage: TriageSettings,
    #[serde(default, skip_serializing_if = "is_default")]
    pub(crate) check_suspects: bool,
    #[serde(default, skip_serializing_if = "is_default")]
    pub(crate) like_fuzz: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) census: Option<CensusSettings>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub(crate) settings: RunOptions,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) hunt: Option<HuntSettings>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) coverage: Option<CoverageSettings>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) planted: Option<Planted>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) reported: Option<Reported>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) defect: Vec<Defect>,
    pub(crate) arm: Vec<Arm>,
}

impl PlanFile {
    /// The keys that the specification in `path` has at a scale.
    pub(crate) fn specified(path: &Path, scale: &str) -> Result<PlanFile, ExperimentError> {
        // Plants and reports have keys of their own. The other kinds share those of `Spec`.
        Document::read(path, |document| {
            if document.has("plants") {
                planted::keys_at(document, scale)
            } else if document.has("reports") {
                reported::keys_at(document, scale)
            } else {
                Spec::of(document)?.keys_at(scale)
            }
        })
    }

    /// The kind of experiment that the keys describe.
    fn kind(&self) -> Arc<dyn ExperimentKind> {
        if let Some(planted) = self.planted.clone() {
            Arc::new(planted)
        } else if let Some(reported) = self.reported.clone() {
            Arc::new(reported)
        } else if let Some(settings) = self.hunt.clone() {
            Arc::new(Hunts { settings, defects: self.defect.clone() })
        } else if let Some(settings) = self.coverage.clone() {
            Arc::new(Coverages { settings })
        } else {
            Arc::new(Searches {
                baseline: self.baseline.clone().unwrap_or_default(),
                measure_limit: self.measure_limit.unwrap_or_default(),
                triage: self.triage,
                check_suspects: self.check_suspects,
                like_fuzz: self.like_fuzz,
                census: self.census.clone(),
                settings: self.settings.clone(),
            })
        }
    }

    /// The plan, not yet checked.
    pub(crate) fn plan(self) -> Plan {
        let kind = self.kind();
        let PlanFile { title, reproduces, compute, scale, seed, repeats, arm: arms, .. } = self;
        Plan { title, reproduces, compute, scale, seed, repeats, arms, kind }
    }
}

impl Plan {
    /// The experiment that the specification in `path` describes at a scale.
    pub(crate) fn specified(path: &Path, scale: &str) -> Result<Plan, ExperimentError> {
        let plan = PlanFile::specified(path, scale)?.plan();
        plan.check().map(|()| plan)
    }
}

impl TryFrom<PlanFile> for Plan {
    type Error = &'static str;

    fn try_from(file: PlanFile) -> Result<Plan, Self::Error> {
        let kinds = [
            file.planted.is_some(),
            file.reported.is_some(),
            file.hunt.is_some(),
            file.coverage.is_some(),
            file.baseline.is_some(),
        ];
        if kinds.into_iter().filter(|&has| has).count() != 1
            || file.baseline.is_some() != file.measure_limit.is_some()
        {
            return Err("a plan has [hunt], or [coverage], or [planted], or [reported], or \
                        `baseline` and `measure-limit`");
        }
        Ok(file.plan())
    }
}

impl From<Plan> for PlanFile {
    fn from(plan: Plan) -> PlanFile {
        let Plan { title, reproduces, compute, scale, seed, repeats, arms: arm, kind } = plan;
        let mut file = PlanFile {
            title,
            reproduces,
            compute,
            scale,
            seed,
            repeats,
            arm,
            ..PlanFile::default()
        };
        kind.store(&mut file);
        file
    }
}
