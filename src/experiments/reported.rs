//! The experiment of real regressions: does `fuzz --generator all` find what users have reported
//! between two releases?
//!
//! Only this experiment knows the reports. It runs `fuzz` as a user would, and compares the defects
//! with them afterwards.

mod feature;
mod kind;
mod run;
mod tables;

use std::collections::BTreeMap;
use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::plan_file::PlanFile;
use super::spec::{Document, scale_named};
use super::{Arm, ExperimentError};
use feature::Feature;
use msf_support::duration;

/// In the folder of a run: what became of each report.
const OUTCOMES: &str = "outcomes.json";

/// What such an experiment has besides its arms. An arm is a pair of releases.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Reported {
    /// Wall time of each run.
    #[serde(with = "duration::required")]
    budget: Duration,
    /// The `--jobs` of each run; one unless it is given.
    jobs: Option<NonZeroUsize>,
    /// Another `mulstringfuzz` to measure, such as an earlier release.
    program: Option<PathBuf>,
    reports: Vec<Report>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
struct Report {
    link: String,
    /// A scale takes the reports of one set.
    set: String,
    solver: String,
    /// The report's script is slow from `bad` to `last_bad`, and quick on the releases beside
    /// these.
    good: String,
    bad: String,
    last_bad: String,
    good_again: Option<String>,
    /// Without these the script is quick.
    needs: Vec<Feature>,
}

impl Report {
    fn arm(&self) -> String {
        format!("{}-{}-{}", self.solver, self.good, self.bad)
    }

    fn release(&self, version: &str) -> String {
        format!("{}@{version}", self.solver)
    }
}

/// A specification with `reports`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Spec {
    title: String,
    reports: Vec<Report>,
    scale: BTreeMap<String, Scale>,
}

#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
struct Scale {
    set: String,
    #[serde(with = "duration::required")]
    budget: Duration,
    #[serde(default)]
    seed: u64,
    repeats: Option<u32>,
    jobs: Option<NonZeroUsize>,
    program: Option<PathBuf>,
    /// The pairs of releases to run; all if empty.
    #[serde(default)]
    arms: Vec<String>,
}

/// The keys of the plan that a specification with `reports` has at a scale.
pub(super) fn keys_at(document: Document<'_>, name: &str) -> Result<PlanFile, ExperimentError> {
    let Spec { title, mut reports, scale } = document.into_keys()?;
    let Scale { set, budget, seed, repeats, jobs, program, arms } =
        scale_named(&scale, name)?.clone();
    reports.retain(|report| report.set == set && (arms.is_empty() || arms.contains(&report.arm())));
    let mut pairs: Vec<String> = reports.iter().map(Report::arm).collect();
    pairs.sort_unstable();
    pairs.dedup();
    if pairs.is_empty() || arms.iter().any(|arm| !pairs.contains(arm)) {
        let reason = format!(
            "the set {set} lacks a report for an arm of the scale {name}: an arm is \
             SOLVER-GOOD-BAD"
        );
        return Err(ExperimentError::Refused(reason));
    }
    Ok(PlanFile {
        title,
        scale: name.to_owned(),
        seed,
        repeats: repeats.unwrap_or(1),
        arm: pairs.into_iter().map(Arm::named).collect(),
        reported: Some(Reported { budget, jobs, program, reports }),
        ..PlanFile::default()
    })
}

impl Reported {
    fn reports_of(&self, arm: &Arm) -> impl Iterator<Item = &Report> {
        self.reports.iter().filter(|report| report.arm() == arm.name)
    }
}
