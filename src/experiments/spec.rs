//! What an experiment compares: a TOML file with arms, and with scales from minutes on a laptop to
//! the paper's weeks.

mod check;
mod document;

use std::collections::BTreeMap;
use std::path::Path;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::ExperimentError;
use super::arm::Arm;
use super::census::CensusSettings;
use super::compute::Compute;
use super::coverages::CoverageSettings;
use super::defect::Defect;
use super::grid::Grid;
use super::hunt_settings::HuntSettings;
use super::plan_file::PlanFile;
use super::triage::TriageSettings;
use crate::fuzzing::config::RunOptions;
use crate::fuzzing::config::absolute;
pub(super) use document::Document;
use msf_support::duration;

/// How large an experiment is.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct Scale {
    /// Runs of each arm; of hunts, for each defect.
    pub(crate) repeats: u32,
    /// Of searches: CPU time that both solvers have for each member of a result set, after the
    /// search.
    #[serde(with = "duration::optional", default)]
    pub(crate) measure_limit: Option<Duration>,
    /// Of searches: what the triage after each search may spend, over what the experiment says and
    /// under what the arm does; without a `total` or `budget`, there is none.
    #[serde(default)]
    pub(crate) triage: TriageSettings,
    /// Of searches: keys of a run's `config.toml`, over those of the experiment and under those of
    /// the arm.
    #[serde(default)]
    pub(crate) settings: RunOptions,
    /// Of hunts: keys over those of the experiment and under those of the arm.
    #[serde(default)]
    pub(crate) hunt: HuntSettings,
    /// Of coverage: keys over those of the experiment.
    #[serde(default)]
    pub(crate) coverage: CoverageSettings,
}

/// An experiment as its file says it: of hunts if it has `[hunt]`, of coverage if it has
/// `[coverage]`, of searches otherwise.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct Spec {
    /// One line that says what is compared.
    pub(crate) title: String,
    /// Which tables and figures of which paper it reproduces.
    #[serde(default)]
    pub(crate) reproduces: String,
    /// Of searches: the arm that the others are compared with.
    pub(crate) baseline: Option<String>,
    /// Which tables to make.
    pub(crate) compute: Vec<Compute>,
    /// The master seed of the first repeat; each further repeat has the next. All arms of a repeat
    /// share it, so that they begin with the same population.
    #[serde(default = "first_seed")]
    pub(crate) seed: u64,
    /// What all searches have in common: keys of a run's `config.toml`.
    #[serde(default)]
    pub(crate) settings: RunOptions,
    /// What the triages of all searches have in common.
    #[serde(default)]
    pub(crate) triage: TriageSettings,
    /// Of searches: whether each search checks its suspect answers, as `fuzz` does.
    #[serde(default)]
    pub(crate) check_suspects: bool,
    /// Of searches: whether each is a whole run of `fuzz`, with its defaults and its examination.
    #[serde(default)]
    pub(crate) like_fuzz: bool,
    /// Of searches: the census after each search, if there is one.
    pub(crate) census: Option<CensusSettings>,
    /// What all hunts have in common.
    pub(crate) hunt: Option<HuntSettings>,
    /// What is run to measure coverage.
    pub(crate) coverage: Option<CoverageSettings>,
    /// Further arms, which come first in `arm` once the file is read.
    pub(crate) grid: Option<Grid>,
    /// What hunts hunt for.
    #[serde(default)]
    pub(crate) defect: Vec<Defect>,
    pub(crate) scale: BTreeMap<String, Scale>,
    /// What is compared, in the order of the tables.
    #[serde(default)]
    pub(crate) arm: Vec<Arm>,
}

fn first_seed() -> u64 {
    1
}

impl Spec {
    /// Reads and checks a spec.
    pub(crate) fn read(path: &Path) -> Result<Self, ExperimentError> {
        Document::read(path, Spec::of)
    }

    pub(super) fn of(document: Document<'_>) -> Result<Self, ExperimentError> {
        let path = document.path;
        let refuse = |reason| ExperimentError::Spec { path: path.to_owned(), reason };
        let mut spec: Spec = document.into_keys()?;
        spec.add_grid().map_err(refuse)?;

        // Absolute: a run's directory is elsewhere, and so may be the process that goes on with it.
        let path_here = absolute(path);
        let folder = path_here.parent().unwrap_or(Path::new(""));
        let Spec { settings, hunt, coverage, scale, arm, .. } = &mut spec;
        let coverages = scale.values_mut().map(|scale| &mut scale.coverage).chain(coverage);
        coverages.for_each(|settings| settings.relative_to(folder));
        let hunts = scale
            .values_mut()
            .map(|scale| &mut scale.hunt)
            .chain(arm.iter_mut().map(|arm| &mut arm.hunt));
        hunts.chain(hunt).for_each(|settings| settings.relative_to(folder));
        let all = scale
            .values_mut()
            .map(|scale| &mut scale.settings)
            .chain(arm.iter_mut().map(|arm| &mut arm.settings));
        all.chain([settings]).for_each(|settings| settings.relative_to(folder));
        spec.defect.iter_mut().for_each(|defect| defect.relative_to(folder));
        spec.check().map_err(refuse)?;
        Ok(spec)
    }

    fn add_grid(&mut self) -> Result<(), String> {
        let Some(grid) = &self.grid else { return Ok(()) };
        if self.coverage.is_some() {
            return Err("[grid] is for searches and hunts, and it has [coverage]".into());
        }

        self.arm.splice(0..0, grid.arms(self.hunt.is_some())?);
        if self.hunt.is_none() {
            self.baseline.get_or_insert_with(|| self.arm[0].name.clone());
        }
        Ok(())
    }

    /// The keys of the plan at a scale.
    pub(crate) fn keys_at(&self, name: &str) -> Result<PlanFile, ExperimentError> {
        let scale = scale_named(&self.scale, name)?;
        Ok(PlanFile {
            title: self.title.clone(),
            reproduces: self.reproduces.clone(),
            baseline: self.baseline.clone(),
            compute: self.compute.clone(),
            scale: name.to_owned(),
            seed: self.seed,
            repeats: scale.repeats,
            measure_limit: scale.measure_limit,
            triage: scale.triage.or(self.triage),
            check_suspects: self.check_suspects,
            like_fuzz: self.like_fuzz,
            census: self.census.clone(),
            settings: scale.settings.clone().or(self.settings.clone()),
            hunt: self.hunt.clone().map(|hunt| scale.hunt.clone().or(hunt)),
            coverage: self.coverage.clone().map(|coverage| scale.coverage.clone().or(coverage)),
            planted: None,
            reported: None,
            defect: self.defect.clone(),
            arm: self.arm.clone(),
        })
    }
}

pub(super) fn scale_named<'a, S>(
    scales: &'a BTreeMap<String, S>,
    name: &str,
) -> Result<&'a S, ExperimentError> {
    scales.get(name).ok_or_else(|| ExperimentError::NoScale {
        scale: name.to_owned(),
        scales: scales.keys().cloned().collect::<Vec<_>>().join(", "),
    })
}

/// The plan at the scale `small` of a specification that lies beside an empty `seed.smt2`.
#[cfg(test)]
pub(super) fn plan_beside_a_seed(text: &str) -> Result<super::Plan, ExperimentError> {
    let folder = tempfile::tempdir().expect("a folder");
    std::fs::write(folder.path().join("seed.smt2"), "").expect("a file");
    std::fs::write(folder.path().join("spec.toml"), text).expect("a file");
    super::Plan::specified(&folder.path().join("spec.toml"), "small")
}

/// Each case replaces a text of the specification once, and has what the complaint then says.
#[cfg(test)]
pub(super) fn assert_complaints(spec: &str, cases: &[(&str, &str, &str)]) {
    for &(from, to, expected) in cases {
        assert!(spec.contains(from), "{from}");
        let said = plan_beside_a_seed(&spec.replacen(from, to, 1)).expect_err(to).to_string();
        assert!(said.contains(expected), "{to}: {said}");
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::experiments::{Plan, Searches};

    pub(super) const SPEC: &str = "title = 'T'\nbaseline = 'a'\ncompute = ['results']\n[settings]\n\
         population = 40\n[scale.small]\nrepeats = 2\nmeasure-limit = '2s'\n\
         settings = { solver-budget = '10s', population = 8 }\n[[arm]]\nname = 'a'\n[[arm]]\n\
         name = 'b'\nsettings = { variant = 'random', population = 4 }\n";

    pub(super) fn read(text: &str) -> Result<Spec, ExperimentError> {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("spec.toml");
        std::fs::write(&path, text).unwrap();
        Spec::read(&path)
    }

    #[test]
    fn an_arm_wins_over_the_scale_and_the_scale_over_the_experiment() {
        let plan = plan_beside_a_seed(SPEC).unwrap();
        let searches: &Searches = plan.kind_as().unwrap();
        let population = |arm: usize| searches.config(&plan.arms[arm], 1).unwrap().population;
        assert_eq!((population(0), population(1)), (8, 4));
        assert_eq!(plan.tasks().count(), 4);
        let seeds: Vec<u64> = plan.tasks().map(|task| plan.seed_of(task.repeat)).collect();
        assert_eq!(
            seeds,
            [1, 1, 2, 2],
            "repeat by repeat, so that an early end leaves whole repeats"
        );
    }

    #[test]
    fn seed_folders_are_those_beside_the_file_wherever_it_is_read_from() {
        let spec = read(&SPEC.replace("[settings]", "[settings]\nseeds = 'mine'")).unwrap();
        let seeds = spec.keys_at("small").unwrap().settings.seeds.unwrap();
        assert!(seeds.is_absolute() && seeds.ends_with("mine"), "{}", seeds.display());
    }

    #[test]
    fn a_triage_may_come_later_but_is_then_as_it_is() {
        let plan = |triage: &str| {
            let text = SPEC.replace("repeats = 2", &format!("repeats = 2\n{triage}"));
            plan_beside_a_seed(&text).unwrap()
        };
        let (none, first, second) =
            (plan(""), plan("triage = { total = '20s' }"), plan("triage = { total = '30s' }"));
        assert!(first.check_continues(&none).is_ok());
        assert_eq!(none.check_continues(&first), Err("the settings of arm a".into()));
        assert_eq!(second.check_continues(&first), Err("the settings of arm a".into()));
        let written: Plan = toml::from_str(&toml::to_string_pretty(&first).unwrap()).unwrap();
        assert_eq!(written, first);
        let searches: &Searches = first.kind_as().unwrap();
        let allowance = searches.triage(&first.arms[1]).unwrap().allowance(12.5);
        assert_eq!(allowance, Duration::from_millis(7500));
    }
}
