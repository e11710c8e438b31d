//! The solvers of a hunt: each in the configurations that the user names, and none twice.

use std::path::Path;

use anyhow::Context;

use super::HuntRequest;
use crate::commands::job::solvers::provers;
use crate::defects::hunt::configurations::{Configurations, OptionSets};
use crate::defects::hunt::lists::Lists;
use crate::defects::oracle::prover::{InstalledProver, Prover};
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::{Profiles, SolverSpec};
use msf_solvers::solver::tactic;
use msf_support::stderr::say;

/// Solvers that can be asked.
#[derive(Debug)]
pub(super) struct Solvers {
    pub(super) provers: Vec<InstalledProver>,
    /// Which of them are configurations of one, where the user names such.
    pub(super) configurations: Option<Configurations>,
}

impl Solvers {
    /// Those of the command line, tried with their options.
    pub(super) fn of(
        args: &HuntRequest,
        profiles: &Profiles,
        lists: &Lists,
        interrupt: &Interrupt,
    ) -> anyhow::Result<Solvers> {
        let sets = option_sets(args.options.as_deref(), &args.solvers)?;
        let share = args.check_sat_using;
        let mut wanted = Vec::new();
        for (number, solver) in args.solvers.iter().enumerate() {
            let mut specs = sets.of(solver);
            if share > 0.0 {
                specs.extend(by_tactics(&specs, profiles));
            }
            wanted.extend(provers(&specs, profiles, interrupt)?.into_iter().map(|it| (number, it)));
        }

        let mut numbers = Vec::new();
        let mut provers = Vec::new();
        for (number, prover) in distinct(wanted) {
            let texts = lists.of(&prover.solver().spec);
            numbers.push((number, prover.solver().spec.tactic().is_some()));
            provers.push(prover.with_texts(&texts.crash, &texts.ignore));
        }
        let configurations = (args.options.is_some() || share > 0.0)
            .then(|| Configurations::new(&numbers, share, args.seed));
        Ok(Solvers { provers, configurations })
    }
}

/// These configurations of a solver with each of the tactics that its profile lists.
fn by_tactics(plain: &[SolverSpec], profiles: &Profiles) -> Vec<SolverSpec> {
    let with = |spec: &SolverSpec| -> Vec<SolverSpec> {
        let Ok((profile, _)) = profiles.get(spec) else { return Vec::new() };
        let with = |tactic: &String| {
            let options = spec.options.iter().cloned().chain([tactic::option(tactic)]).collect();
            SolverSpec { options, ..spec.clone() }
        };
        profile.tactics.iter().map(with).collect()
    };
    plain.iter().filter(|spec| spec.tactic().is_none()).flat_map(with).collect()
}

fn option_sets(file: Option<&Path>, solvers: &[SolverSpec]) -> anyhow::Result<OptionSets> {
    let Some(file) = file else { return Ok(OptionSets::default()) };
    let name = file.display().to_string();
    let text = msf_smt::text::read_settings(file).with_context(|| format!("cannot read {name}"))?;
    Ok(OptionSets::read(&text, &name, solvers)?)
}

/// The solvers without those that are another one under a second name: a program that agrees with
/// itself says nothing.
fn distinct(provers: Vec<(usize, InstalledProver)>) -> Vec<(usize, InstalledProver)> {
    let mut kept: Vec<(usize, InstalledProver)> = Vec::new();
    for (number, prover) in provers {
        match kept.iter().find(|(_, other)| other.solver().is_same_as(prover.solver())) {
            Some((_, other)) => say!(
                "warning: {} is the same program with the same options as {}: it runs once, as {}",
                prover.name(),
                other.name(),
                other.name()
            ),
            None => kept.push((number, prover)),
        }
    }
    kept
}
