//! The released plan of an experiment, which names its kind by an enum. It converts to today's by
//! way of the plan's keys.

use serde::{Deserialize, Serialize};

use super::spec::{Arm, Campaigns, Spec};
use super::tasks::Task;
use crate::experiments::plan_file::PlanFile;
use crate::experiments::{self, Adjustments, Compute, Coverages, ExperimentError, Hunts};

/// The experiment. Its TOML is `experiment.toml` in the experiment's folder.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(try_from = "PlanFile", into = "PlanFile")]
pub struct Plan {
    /// One line that says what is compared.
    pub title: String,
    /// Which tables and figures of which paper it reproduces.
    pub reproduces: String,
    /// Which tables to make.
    pub compute: Vec<Compute>,
    /// The name of the scale.
    pub scale: String,
    /// The master seed of the first repeat.
    pub seed: u64,
    /// Runs of each arm; of hunts, for each defect.
    pub repeats: u32,
    /// What is compared.
    pub arms: Vec<Arm>,
    /// What the runs are.
    pub runs: Runs,
}

/// What the runs of an experiment are.
#[expect(clippy::large_enum_variant, reason = "an experiment has one")]
#[derive(Clone, Debug, PartialEq)]
pub enum Runs {
    /// Searches for slow instances.
    Campaigns(Campaigns),
    /// Hunts for wrong answers.
    Hunts(Hunts),
    /// Measurements of what seeds and mutants cover.
    Coverage(Coverages),
}

impl TryFrom<PlanFile> for Plan {
    type Error = &'static str;

    fn try_from(file: PlanFile) -> Result<Plan, Self::Error> {
        let PlanFile { title, reproduces, compute, scale, seed, repeats, arm: arms, .. } = file;
        let runs = match (file.hunt, file.coverage, file.baseline, file.measure_limit) {
            _ if file.planted.is_some() => {
                return Err("an experiment with plants has no plan of this type");
            }
            (Some(settings), None, None, None) => {
                Runs::Hunts(Hunts { settings, defects: file.defect })
            }
            (None, Some(settings), None, None) => Runs::Coverage(Coverages { settings }),
            (None, None, Some(baseline), Some(measure_limit)) => Runs::Campaigns(Campaigns {
                baseline,
                measure_limit,
                triage: file.triage,
                settings: file.settings.into(),
            }),
            _ => return Err("a plan has [hunt], or [coverage], or `baseline` and `measure-limit`"),
        };
        let arms = arms.into_iter().map(Into::into).collect();
        Ok(Plan { title, reproduces, compute, scale, seed, repeats, arms, runs })
    }
}

impl From<Plan> for PlanFile {
    fn from(plan: Plan) -> PlanFile {
        let Plan { title, reproduces, compute, scale, seed, repeats, arms, runs } = plan;
        let arm = arms.into_iter().map(Into::into).collect();
        let file = PlanFile {
            title,
            reproduces,
            compute,
            scale,
            seed,
            repeats,
            arm,
            ..PlanFile::default()
        };
        match runs {
            Runs::Campaigns(Campaigns { baseline, measure_limit, triage, settings }) => PlanFile {
                baseline: Some(baseline),
                measure_limit: Some(measure_limit),
                triage,
                settings: settings.into(),
                ..file
            },
            Runs::Coverage(Coverages { settings }) => PlanFile { coverage: Some(settings), ..file },
            Runs::Hunts(Hunts { settings, defects }) => {
                PlanFile { hunt: Some(settings), defect: defects, ..file }
            }
        }
    }
}

impl Plan {
    pub(super) fn current(&self) -> experiments::Plan {
        PlanFile::from(self.clone()).plan()
    }

    /// Only planted causes have no released plan.
    pub(super) fn of(plan: experiments::Plan) -> Result<Plan, ExperimentError> {
        Plan::try_from(PlanFile::from(plan))
            .map_err(|reason| ExperimentError::Planted { reason: reason.into() })
    }

    /// All runs (a union of arms has none), repeat by repeat, so that whoever stops early has
    /// complete repeats to compare.
    pub fn tasks(&self) -> impl Iterator<Item = Task<'_>> {
        let defects =
            if let Runs::Hunts(hunts) = &self.runs { hunts.defects.as_slice() } else { &[] };
        let arms = self.arms.iter().filter(|arm| arm.union.is_empty());
        let order = experiments::plan::order(arms, defects, self.repeats);
        order.enumerate().map(|(index, (arm, defect, repeat))| Task { index, arm, defect, repeat })
    }

    /// The task with this index.
    ///
    /// # Errors
    /// [`ExperimentError::NoTask`].
    pub fn task(&self, index: usize) -> Result<Task<'_>, ExperimentError> {
        self.tasks()
            .nth(index)
            .ok_or_else(|| ExperimentError::NoTask { index, count: self.tasks().count() })
    }

    /// The task that is called so, `ARM/NNN` or `ARM/DEFECT/NNN`.
    ///
    /// # Errors
    /// [`ExperimentError::NoSuchRun`].
    pub fn named(&self, name: &str) -> Result<Task<'_>, ExperimentError> {
        self.task(self.current().named(name)?.index)
    }

    /// What decides all that is random in a repeat, the same for all arms.
    pub fn seed_of(&self, repeat: u32) -> u64 {
        self.current().seed_of(repeat)
    }

    /// Checks that there are runs, that each has a seed, and that every arm has settings that are
    /// in range and end a run.
    ///
    /// # Errors
    /// What is wrong.
    pub fn check(&self) -> Result<(), ExperimentError> {
        self.current().check()
    }

    /// Whether runs of `earlier` are runs of this plan: further arms, defects and repeats may come,
    /// and a triage where there was none; nothing else may change.
    ///
    /// # Errors
    /// What has changed.
    pub fn check_continues(&self, earlier: &Plan) -> Result<(), String> {
        self.current().check_continues(&earlier.current())
    }
}

impl Spec {
    /// The experiment at one of its scales.
    ///
    /// # Errors
    /// [`ExperimentError::NoScale`]; [`ExperimentError::Config`] if an arm's settings are out of
    /// range or end no run.
    pub fn plan(&self, scale: &str) -> Result<Plan, ExperimentError> {
        let plan = experiments::Spec::from(self.clone()).keys_at(scale)?.plan();
        plan.check()?;
        Plan::of(plan)
    }
}

#[cfg_attr(test, deprecated = "only for users of a release")]
impl Adjustments {
    /// The plan with them.
    ///
    /// # Errors
    /// One that the experiment's kind of run has no use for, an arm that it does not have, or a
    /// plan that contradicts itself.
    pub fn applied(&self, plan: Plan) -> anyhow::Result<Plan> {
        Ok(Plan::of(self.apply(PlanFile::from(plan).plan(), &[])?)?)
    }
}
