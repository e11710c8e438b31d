//! Experiments of searches for slow scripts, with the measurement of their result sets, their
//! triage and their census.

mod run;

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use super::compute::SEARCHES;
use super::estimate::Estimate;
use super::kind::ExperimentKind;
use super::plan_file::PlanFile;
use super::tables::{Choice, Tables};
use super::task::{Jobs, TaskRun};
use super::{
    Adjustments, Arm, CensusSettings, ExperimentError, ExperimentFolder, Phase, Plan, Task,
    TaskState, TriageSettings,
};
use crate::fuzzing::config::{ConfirmSettings, RunConfig, RunOptions};
use crate::fuzzing::search::Variant;
use msf_solvers::solver::profile::SolverSpec;
use msf_solvers::solver::provision::{Cache, ProvisionError, find, known_profiles};
use msf_support::failure::SolverUnusable;

/// A guess at the CPU time of a census, as a share of the search's.
const CENSUS_SHARE: f64 = 0.4;

/// What an experiment of searches has besides its arms.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Searches {
    /// The arm that the others are compared with.
    pub(crate) baseline: String,
    /// CPU time of both solvers for each member of a result set.
    pub(crate) measure_limit: Duration,
    /// What the triage after each search may spend, if there is one.
    pub(crate) triage: TriageSettings,
    /// Whether each search checks its suspect answers.
    pub(crate) check_suspects: bool,
    /// Whether each is a whole run of `fuzz`.
    pub(crate) like_fuzz: bool,
    pub(crate) census: Option<CensusSettings>,
    /// What all runs have in common.
    pub(crate) settings: RunOptions,
}

impl Searches {
    /// What a run of an arm is told. Unless it is like `fuzz`, it confirms no candidates: the CPU
    /// time is for the search, and every member of the result set is measured afterwards.
    pub(crate) fn options(&self, arm: &Arm, seed: u64) -> RunOptions {
        let fixed = RunOptions {
            seed: Some(seed),
            confirm: ConfirmSettings {
                enabled: Some(self.like_fuzz),
                ..ConfirmSettings::default()
            },
            ..RunOptions::default()
        };
        let options = fixed.or(arm.settings.clone()).or(self.settings.clone());
        if self.like_fuzz {
            return options.with_defaults();
        }

        // Arms are measured alike, so only a variant that needs screening gets it unasked.
        let needs_screening = options.variant.is_some_and(Variant::needs_screening);
        RunOptions { screens: options.screens.or(Some(needs_screening)), ..options }
    }

    /// The configuration of a run, as far as it is known before solvers are asked.
    pub(crate) fn config(&self, arm: &Arm, seed: u64) -> Result<RunConfig, ExperimentError> {
        let config = RunConfig::resolve(self.options(arm, seed));
        config.map_err(|source| ExperimentError::Config { arm: arm.name.clone(), source })
    }

    /// What the triage of an arm's runs may spend; none if there is none.
    pub(crate) fn triage(&self, arm: &Arm) -> Option<TriageSettings> {
        Some(arm.triage.or(self.triage)).filter(TriageSettings::is_wanted)
    }

    /// Whether runs are triaged: those of all arms, or of none.
    pub(crate) fn triages(&self) -> bool {
        self.triage.is_wanted()
    }
}

impl ExperimentKind for Searches {
    fn name(&self) -> &'static str {
        SEARCHES
    }

    fn store(&self, file: &mut PlanFile) {
        file.baseline = Some(self.baseline.clone());
        file.measure_limit = Some(self.measure_limit);
        file.triage = self.triage;
        file.check_suspects = self.check_suspects;
        file.like_fuzz = self.like_fuzz;
        file.census.clone_from(&self.census);
        file.settings = self.settings.clone();
    }

    fn baseline(&self) -> Option<&str> {
        Some(&self.baseline)
    }

    fn check_plan(&self, plan: &Plan) -> Result<(), ExperimentError> {
        for arm in &plan.arms {
            let config = self.config(arm, plan.seed)?;
            let stop = config.stop;
            let ends = stop.solver_budget.is_some()
                || stop.budget.is_some()
                || stop.evaluations.is_some()
                || stop.generations.is_some();
            if !ends {
                return Err(ExperimentError::Endless { arm: arm.name.clone() });
            }
            let checked = match self.triage(arm) {
                Some(_) if !self.triages() => {
                    Err("only the scale can enable `triage`, which then applies to all arms".into())
                }
                Some(triage) => triage.check(&stop, config.limit),
                None => Ok(()),
            };
            checked.map_err(|reason| ExperimentError::Arm { arm: arm.name.clone(), reason })?;
        }
        Ok(())
    }

    fn adjusted(&self, adjustments: &Adjustments) -> anyhow::Result<Arc<dyn ExperimentKind>> {
        adjustments.only(
            &["--target", "--reference", "--instrumented", "--limit", "--solver-budget"],
            SEARCHES,
        )?;
        let Adjustments { target, reference, instrumented, limit, solver_budget, .. } =
            adjustments.clone();
        // The releases beside the specification's target say nothing about another.
        let is_other = target.is_some() && target != self.settings.target;
        let census = self
            .census
            .clone()
            .map(|census| if is_other { CensusSettings::default() } else { census });
        let given = RunOptions {
            target,
            reference,
            instrumented,
            limit,
            solver_budget,
            ..RunOptions::default()
        };
        Ok(Arc::new(Searches { settings: given.or(self.settings.clone()), census, ..self.clone() }))
    }

    /// A triage may come where there was none, and the census may change.
    fn continues(&self, plan: &Plan, earlier: &Plan) -> Result<(), String> {
        let before: &Searches = plan.at_same_scale(earlier)?;
        if self.measure_limit != before.measure_limit {
            return Err("the measure limit".into());
        }
        if self.check_suspects != before.check_suspects {
            return Err("`check-suspects`".into());
        }
        plan.check_extends(earlier, |now, then| {
            let triaged = before.triage(then);
            self.options(now, plan.seed) == before.options(then, earlier.seed)
                && (triaged.is_none() || self.triage(now) == triaged)
        })
    }

    fn state(&self, root: &Path, task: &Task<'_>) -> Result<TaskState, ExperimentError> {
        let mut state = TaskState::of(root, self.measure_limit, self.triage(task.arm).is_some())?;
        if let Some(census) = &self.census
            && state.phase == Phase::Finished
            && !census.is_done(root)?
        {
            state.phase = Phase::Triaging;
        }
        Ok(state)
    }

    fn estimate(
        &self,
        plan: &Plan,
        task: &Task<'_>,
        _: &TaskState,
    ) -> Result<Estimate, ExperimentError> {
        let config = self.config(task.arm, plan.seed_of(task.repeat))?;
        let search =
            config.stop.solver_budget.or(config.stop.budget).map(|budget| budget.as_secs_f64());
        // A guess: the target answers half of a result set at once, and the other half not at all.
        let measurement = f64::from(config.population) / 2.0 * self.measure_limit.as_secs_f64();
        let triage = self
            .triage(task.arm)
            .map(|triage| triage.allowance(search.unwrap_or(0.0)).as_secs_f64());
        let census = self.census.as_ref().and(search).map(|search| CENSUS_SHARE * search);
        Ok(Estimate {
            search,
            is_elapsed: config.stop.solver_budget.is_none() && search.is_some(),
            measurement,
            triage: triage.unwrap_or(0.0) + census.unwrap_or(0.0),
        })
    }

    /// Names all missing solvers in one command, and fetches the releases of the census.
    fn prepare(&self, plan: &Plan, jobs: &dyn Jobs) -> anyhow::Result<()> {
        let cache = Cache::locate()?;
        let profiles = known_profiles(jobs.profiles(), &cache)?;
        let is_missing = |name: &String| {
            let found = SolverSpec::parse(name).map(|spec| find(&spec, &profiles, &cache));
            matches!(found, Ok(Err(ProvisionError::NotInstalled { .. })))
        };
        let mut missing = BTreeSet::new();
        for arm in &plan.arms {
            let RunConfig { target, reference, instrumented, .. } = self.config(arm, plan.seed)?;
            missing.extend([target, reference].into_iter().chain(instrumented).filter(is_missing));
        }
        if missing.is_empty() {
            let mut releases =
                self.census.iter().flat_map(|census| census.before.iter().chain(&census.after));
            return releases.try_for_each(|release| jobs.solver(release).map(drop));
        }
        let names: Vec<String> = missing.iter().map(|name| format!("\"{name}\"")).collect();
        Err(SolverUnusable(format!(
            "solvers are not installed; run: mulstringfuzz setup {}",
            names.join(" ")
        ))
        .into())
    }

    fn run(&self, run: &TaskRun<'_>) -> anyhow::Result<()> {
        run::run(self, run)
    }

    fn tables(
        &self,
        folder: &ExperimentFolder,
        choice: &Choice,
    ) -> Result<Tables, ExperimentError> {
        Tables::of_searches(folder, self, choice)
    }
}
