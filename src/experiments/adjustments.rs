//! What a user says of an experiment instead of its specification.

use std::path::PathBuf;
use std::time::Duration;

use anyhow::{bail, ensure};

use super::{CoverageSettings, Coverages, Plan, Runs};
use crate::fuzzing::config::{Settings, absolute};

/// What is to be otherwise than the specification and the scale say.
#[derive(Clone, Debug, Default)]
pub struct Adjustments {
    /// The solver under test.
    pub target: Option<String>,
    /// The solver that its times are compared with.
    pub reference: Option<String>,
    /// The instrumented build of the target, or the solver whose coverage is measured.
    pub instrumented: Option<String>,
    /// Of coverage: scripts and folders of scripts to be the seeds.
    pub seeds: Option<Vec<PathBuf>>,
    /// CPU time of target and reference in the search, or of each run of a hunt or for coverage.
    pub limit: Option<Duration>,
    /// CPU time of solvers that each run has.
    pub solver_budget: Option<Duration>,
    /// The names of the arms to run; all arms if it is empty. The baseline and the parts of a union need not be named.
    pub arms: Vec<String>,
    /// Runs of each arm.
    pub repeats: Option<u32>,
    /// The master seed of the first repeat.
    pub seed: Option<u64>,
}

impl Adjustments {
    /// The plan with them.
    ///
    /// # Errors
    /// One that the experiment's kind of run has no use for, an arm that it does not have, or a plan that contradicts itself.
    pub fn applied(&self, mut plan: Plan) -> anyhow::Result<Plan> {
        let own = Settings {
            target: self.target.clone(),
            reference: self.reference.clone(),
            instrumented: self.instrumented.clone(),
            limit: self.limit,
            solver_budget: self.solver_budget,
            ..Settings::default()
        };
        ensure!(self.seeds.is_none() || matches!(plan.runs, Runs::Coverage(_)), "--seeds is for coverage experiments");
        match &mut plan.runs {
            Runs::Coverage(Coverages { settings }) => {
                let (instrumented, limit) = (self.instrumented.clone(), self.limit);
                let own_alone = Settings { instrumented, limit, ..Settings::default() };
                ensure!(own == own_alone, "--target, --reference and --solver-budget are for campaigns");
                let solver = self.instrumented.as_deref().map(str::parse).transpose()?;
                let seeds = self.seeds.as_ref().map(|seeds| seeds.iter().map(|seed| absolute(seed)).collect());
                let own = CoverageSettings { solver, limit, seeds, ..CoverageSettings::default() };
                *settings = own.or(std::mem::take(settings));
            }
            Runs::Campaigns(campaigns) => campaigns.settings = own.or(std::mem::take(&mut campaigns.settings)),
            Runs::Hunts(hunts) => {
                let limit_alone = Settings { limit: self.limit, ..Settings::default() };
                ensure!(
                    own == limit_alone,
                    "--target, --reference, --instrumented and --solver-budget are for campaigns"
                );
                hunts.settings.limit = self.limit.or(hunts.settings.limit);
            }
        }
        if !self.arms.is_empty() {
            keep_arms(&mut plan, &self.arms)?;
        }
        plan.repeats = self.repeats.unwrap_or(plan.repeats);
        plan.seed = self.seed.unwrap_or(plan.seed);
        plan.check()?;
        Ok(plan)
    }
}

/// Leaves the plan with the named arms, and with those that their tables need.
fn keep_arms(plan: &mut Plan, names: &[String]) -> anyhow::Result<()> {
    let mut kept = names.to_vec();
    for name in names {
        let Some(arm) = plan.arms.iter().find(|arm| arm.name == *name) else {
            let all: Vec<&str> = plan.arms.iter().map(|arm| arm.name.as_str()).collect();
            bail!("the experiment has no arm `{name}`; choose from: {}", all.join(", "));
        };
        kept.extend_from_slice(&arm.union);
    }
    if let Runs::Campaigns(campaigns) = &plan.runs {
        kept.push(campaigns.baseline.clone());
    }
    plan.arms.retain(|arm| kept.contains(&arm.name));
    Ok(())
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;
    use crate::experiments::Spec;

    /// The arms that are left of one of the project's experiments.
    fn arms_left(file: &str, named: &[&str]) -> anyhow::Result<Vec<String>> {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("experiments").join(file);
        let arms = named.iter().map(|&name| name.to_owned()).collect();
        let plan = Adjustments { arms, ..Adjustments::default() }.applied(Spec::read(&path)?.plan("smoke")?)?;
        Ok(plan.arms.into_iter().map(|arm| arm.name).collect())
    }

    #[test]
    fn named_arms_and_the_baseline_stay_in_the_order_of_the_specification() {
        assert_eq!(arms_left("distinct.toml", &["swarm", "random"]).unwrap(), ["random", "swarm", "diverse-learn"]);
        assert_eq!(arms_left("distinct.toml", &[]).unwrap().len(), 10);
    }

    #[test]
    fn a_union_brings_its_parts() {
        assert_eq!(arms_left("storm-coverage.toml", &["after-100"]).unwrap(), ["seeds", "part-1", "after-100"]);
    }

    #[test]
    fn an_unknown_arm_is_refused_with_the_choices() {
        let error = arms_left("storm-known.toml", &["strom"]).unwrap_err();
        assert_eq!(error.to_string(), "the experiment has no arm `strom`; choose from: storm");
    }
}
