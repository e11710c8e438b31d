//! The released ways into an experiment's folder, which take and give the released plan.

use std::path::{Path, PathBuf};

use super::plan::Plan;
use super::spec::{Arm, Campaigns};
use crate::experiments::plan_file::PlanFile;
use crate::experiments::tables::{self, Measure};
use crate::experiments::{ExperimentError, ExperimentFolder, RunMeasures};

#[cfg_attr(test, deprecated = "only for users of a release")]
impl ExperimentFolder {
    /// Makes the folder of a plan, or goes on in one that holds runs of it.
    ///
    /// # Errors
    /// [`ExperimentError::Differs`] if it holds runs of another plan; [`ExperimentError::Occupied`]
    /// if it holds anything else; [`ExperimentError::Record`] if it cannot be written.
    pub fn create(root: &Path, plan: Plan) -> Result<Self, ExperimentError> {
        Self::begin(root, PlanFile::from(plan).plan())
    }

    /// Opens the folder of an experiment that was begun.
    ///
    /// # Errors
    /// [`ExperimentError::NotAnExperiment`], [`ExperimentError::Read`], [`ExperimentError::Parse`];
    /// [`ExperimentError::Planted`] for planted causes, which [`Plan`] cannot describe.
    pub fn open(root: &Path) -> Result<Self, ExperimentError> {
        let folder = Self::read(root)?;
        Plan::of(folder.plan.clone()).map(|_| folder)
    }

    /// What it holds runs of.
    #[expect(
        clippy::missing_panics_doc,
        reason = "no public function returns a folder of planted causes"
    )]
    pub fn plan(&self) -> &Plan {
        let convert =
            || Box::new(Plan::of(self.plan.clone()).expect("a kind that was released")) as _;
        self.released
            .get_or_init(convert)
            .downcast_ref()
            .expect("only this function fills the cell")
    }
}

/// The finished runs of one arm.
#[derive(Clone, Debug)]
pub struct ArmRuns<'a> {
    /// The arm.
    pub arm: &'a Arm,
    /// Its runs: the repeat, the run directory, the numbers.
    pub runs: Vec<(u32, PathBuf, RunMeasures)>,
}

impl ArmRuns<'_> {
    /// The values of a measure, one for each run that measured it.
    pub fn values(&self, measure: &Measure) -> Vec<f64> {
        self.runs.iter().filter_map(|(_, _, run)| (measure.of)(run)).collect()
    }
}

/// The finished runs of an experiment.
#[derive(Clone, Debug)]
pub struct Collected<'a> {
    /// What they are runs of.
    pub plan: &'a Plan,
    /// What they have in common.
    pub campaigns: &'a Campaigns,
    /// All arms, in the order of the plan, also those without a finished run.
    pub arms: Vec<ArmRuns<'a>>,
}

impl<'a> Collected<'a> {
    /// Reads them.
    ///
    /// # Errors
    /// [`ExperimentError::NothingFinished`], [`ExperimentError::Record`].
    pub fn read(
        folder: &'a ExperimentFolder,
        campaigns: &'a Campaigns,
    ) -> Result<Self, ExperimentError> {
        let (plan, current) = (folder.plan(), campaigns.current());
        let read = tables::Collected::read(folder, &current)?.arms;
        let arms = plan
            .arms
            .iter()
            .zip(read)
            .map(|(arm, read)| ArmRuns { arm, runs: read.runs })
            .collect();
        Ok(Collected { plan, campaigns, arms })
    }

    /// The arm that the others are compared with.
    pub fn baseline(&self) -> &ArmRuns<'a> {
        self.arms
            .iter()
            .find(|arm| arm.arm.name == self.campaigns.baseline)
            .unwrap_or(&self.arms[0])
    }

    /// How many runs are finished, of how many.
    pub fn finished(&self) -> String {
        let arms: Vec<_> = self.arms.iter().map(|it| it.arm.current()).collect();
        let arms = arms
            .iter()
            .zip(&self.arms)
            .map(|(arm, it)| tables::ArmRuns { arm, runs: it.runs.clone(), censuses: [].into() })
            .collect();
        tables::Collected { plan: &self.plan.current(), campaigns: &self.campaigns.current(), arms }
            .finished()
    }
}

#[cfg(test)]
mod tests {
    use super::super::plan::Runs;
    use super::super::spec::Spec;
    use super::*;
    use crate::experiments::{self, Adjustments};

    fn built_in(name: &str) -> std::path::PathBuf {
        Path::new(env!("CARGO_MANIFEST_DIR")).join("experiments").join(name).with_extension("toml")
    }

    #[test]
    fn each_released_kind_comes_back_from_its_folder_with_the_same_runs() {
        let scratch = tempfile::tempdir().unwrap();
        for name in ["distinct", "table1", "storm", "storm-coverage"] {
            let plan = Spec::read(&built_in(name)).unwrap().plan("smoke").unwrap();
            let plan =
                Adjustments { repeats: Some(2), ..Adjustments::default() }.applied(plan).unwrap();
            ExperimentFolder::create(&scratch.path().join(name), plan.clone()).unwrap();
            let folder = ExperimentFolder::open(&scratch.path().join(name)).unwrap();
            assert_eq!(folder.plan(), &plan);
            assert_eq!(matches!(plan.runs, Runs::Hunts(_)), name == "storm");
            for task in folder.plan.tasks() {
                assert_eq!(plan.named(&task.to_string()).unwrap().index, task.index);
            }
        }
    }

    #[test]
    fn a_folder_of_planted_causes_is_refused() {
        let scratch = tempfile::tempdir().unwrap();
        ExperimentFolder::begin(
            scratch.path(),
            experiments::Plan::specified(&built_in("planted"), "smoke").unwrap(),
        )
        .unwrap();
        assert!(matches!(
            ExperimentFolder::open(scratch.path()),
            Err(ExperimentError::Planted { .. })
        ));
    }
}
