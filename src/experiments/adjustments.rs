//! What a user says of an experiment instead of its specification.

use std::path::PathBuf;
use std::time::Duration;

use anyhow::{bail, ensure};

use super::Plan;
use crate::fuzzing::config::RunOptions;
use msf_support::duration::parse_duration;

/// What is to be otherwise than the specification and the scale say.
#[derive(Clone, Debug, Default, clap::Args)]
pub(crate) struct Adjustments {
    /// Arms of the specification to run, separated by commas. The baseline is always run, and so
    /// are arms that were started earlier [default: all]
    #[arg(long, value_name = "NAMES", value_delimiter = ',')]
    pub arms: Vec<String>,
    /// Runs per arm; overrides the scale. More can be added later
    #[arg(long, value_name = "N")]
    pub repeats: Option<u32>,
    /// The solver under test; overrides the specification
    #[arg(long, value_name = "SOLVER")]
    pub target: Option<String>,
    /// The reference solver; overrides the specification
    #[arg(long, value_name = "SOLVER")]
    pub reference: Option<String>,
    /// The instrumented build of the target, or the solver whose coverage is measured; overrides
    /// the specification
    #[arg(long, value_name = "SOLVER")]
    pub instrumented: Option<String>,
    /// Seed scripts, or folders of them, for a coverage experiment; overrides the specification
    #[arg(long, short = 'i', value_name = "PATH", num_args = 1..)]
    pub seeds: Option<Vec<PathBuf>>,
    /// CPU time limit of each solver run in a search, hunt or coverage measurement; overrides the
    /// scale
    #[arg(long, value_name = "TIME", value_parser = parse_duration)]
    pub limit: Option<Duration>,
    /// Solver CPU time for each run; overrides the scale
    #[arg(long, value_name = "TIME", value_parser = parse_duration)]
    pub solver_budget: Option<Duration>,
    /// The random seed of the first repeat; overrides the specification
    #[arg(long, value_name = "N")]
    pub seed: Option<u64>,
}

type IsSet = fn(&RunOptions) -> bool;

impl Adjustments {
    /// The plan with them, for a folder that holds the arms `begun`.
    ///
    /// # Errors
    /// One that the experiment's kind of run has no use for, an arm that it does not have, or a
    /// plan that contradicts itself.
    pub(crate) fn apply(&self, mut plan: Plan, begun: &[String]) -> anyhow::Result<Plan> {
        plan.kind = plan.kind.adjusted(self)?;
        if !self.arms.is_empty() {
            plan.arms = plan.kind.chosen_arms(&plan, &self.arms, begun)?;
        }
        self.refuse_overridden(&plan)?;
        plan.repeats = self.repeats.unwrap_or(plan.repeats);
        plan.seed = self.seed.unwrap_or(plan.seed);
        plan.check()?;
        Ok(plan)
    }

    /// The keys of the given options that only some kinds have, each with the test whether an arm
    /// sets that key itself.
    fn list_given(&self) -> impl Iterator<Item = (&'static str, IsSet)> {
        let options: [(_, _, IsSet); 6] = [
            ("target", self.target.is_some(), |it| it.target.is_some()),
            ("reference", self.reference.is_some(), |it| it.reference.is_some()),
            ("instrumented", self.instrumented.is_some(), |it| it.instrumented.is_some()),
            ("seeds", self.seeds.is_some(), |_| false),
            ("limit", self.limit.is_some(), |it| it.limit.is_some()),
            ("solver-budget", self.solver_budget.is_some(), |it| it.solver_budget.is_some()),
        ];
        options.into_iter().filter_map(|(key, is_given, is_set)| is_given.then_some((key, is_set)))
    }

    /// An arm's own setting wins, so an option does nothing if every arm has one.
    fn refuse_overridden(&self, plan: &Plan) -> anyhow::Result<()> {
        for (key, is_set) in self.list_given() {
            ensure!(
                plan.arms.is_empty() || !plan.arms.iter().all(|arm| is_set(&arm.settings)),
                "--{key} would change nothing, because every arm sets `{key}`: edit a copy of the \
                 specification"
            );
        }
        Ok(())
    }

    /// Refuses the options, of those that only some kinds have, that are not `taken`.
    pub(super) fn only(&self, taken: &[&str], kind: &str) -> anyhow::Result<()> {
        let mut given = self.list_given().map(|(key, _)| format!("--{key}"));
        let Some(option) = given.find(|it| !taken.contains(&it.as_str())) else { return Ok(()) };

        let taken = if taken.is_empty() { "no such option".to_owned() } else { taken.join(", ") };
        bail!("{option} does not apply to an experiment of {kind}, which takes {taken}")
    }
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;

    /// One of the project's experiments.
    fn plan(file: &str) -> Plan {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("experiments").join(file);
        Plan::specified(&path, "smoke").unwrap()
    }

    fn arms_left(file: &str, named: &[&str]) -> anyhow::Result<Vec<String>> {
        let arms = named.iter().map(|&name| name.to_owned()).collect();
        let plan = Adjustments { arms, ..Adjustments::default() }.apply(plan(file), &[])?;
        Ok(plan.arms.into_iter().map(|arm| arm.name).collect())
    }

    #[test]
    fn named_arms_and_the_baseline_stay_in_the_order_of_the_specification() {
        assert_eq!(
            arms_left("distinct.toml", &["swarm", "random"]).unwrap(),
            ["random", "swarm", "diverse-learn"]
        );
        assert_eq!(arms_left("distinct.toml", &[]).unwrap().len(), 10);
    }

    #[test]
    fn an_option_of_another_kind_is_refused() {
        let adjustments = Adjustments { reference: Some("z3".into()), ..Adjustments::default() };
        let apply = |name: &str| adjustments.apply(plan(&format!("{name}.toml")), &[]);
        assert!(apply("table1").is_ok());
        for (name, kind) in
            [("storm", "hunts"), ("storm-coverage", "coverage"), ("planted", "planted causes")]
        {
            let said = apply(name).unwrap_err().to_string();
            let expected = format!("--reference does not apply to an experiment of {kind},");
            assert!(said.starts_with(&expected), "{said}");
        }
    }

    #[test]
    fn an_option_that_every_arm_overrides_is_refused() {
        let adjustments = Adjustments { target: Some("z3".into()), ..Adjustments::default() };
        let said = adjustments.apply(plan("long-run.toml"), &[]).unwrap_err().to_string();
        assert!(said.starts_with("--target would change nothing"), "{said}");
    }

    #[test]
    fn a_union_brings_its_parts() {
        assert_eq!(
            arms_left("storm-coverage.toml", &["after-100"]).unwrap(),
            ["seeds", "part-1", "after-100"]
        );
    }

    #[test]
    fn an_unknown_arm_is_refused_with_the_choices() {
        let error = arms_left("storm-known.toml", &["strom"]).unwrap_err();
        assert_eq!(error.to_string(), "the experiment has no arm `strom`; choose from: storm");
    }
}
