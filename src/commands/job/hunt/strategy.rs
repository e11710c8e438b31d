//! What is made of the seeds.

use super::HuntRequest;
use super::models::Models;
use crate::defects::hunt::chains::Chains;
use crate::defects::hunt::choices::StrategyName;
use crate::defects::hunt::fresh::Fresh;
use crate::defects::hunt::seeds::Seeds;
use crate::defects::hunt::source::{FirstAssignment, Source, Storm, StormSettings, Themselves};
use crate::defects::oracle::prover::InstalledProver;
use msf_smt::generator::Layered;
use msf_smt::smtlib::fragment::Fragment;
use msf_solvers::solver::fragments::readable_fragment;
use msf_solvers::solver::profile::Profile;

/// What makes scripts of `seeds` for these solvers; STORM's first assignments come from `models`,
/// if there are any.
pub(super) fn source<'a>(
    args: &HuntRequest,
    seeds: &'a dyn Seeds,
    provers: &[InstalledProver],
    models: Option<&'a Models<'_>>,
) -> anyhow::Result<Box<dyn Source + 'a>> {
    Ok(match (args.strategy, args.strategy.way()) {
        (StrategyName::Storm, _) => {
            let settings = StormSettings {
                bounds: args.storm.bounds(),
                incremental: args.storm.incremental,
                scripts: None,
                seed: args.seed,
            };
            let mut storm = Storm::new(seeds, settings);
            storm.first = models.map(|it| it as &dyn FirstAssignment);
            Box::new(storm)
        }
        (StrategyName::Fuzzsmt, _) => {
            let fragment = readable_by(provers)?;
            let preset = args.fuzzsmt.preset();
            let generator = Layered::new(preset, args.fuzzsmt.parameters, &fragment)?;
            let together = args.fuzzsmt.together.get();
            Box::new(Fresh { generator, name: preset.name, together, seed: args.seed })
        }
        (_, None) => Box::new(Themselves(seeds)),
        (_, Some(way)) => Box::new(Chains::new(
            seeds,
            readable_by(provers)?,
            args.mutants.settings(way, args.seed)?,
        )),
    })
}

/// What all of them read, in any logic.
fn readable_by(provers: &[InstalledProver]) -> anyhow::Result<Fragment> {
    let solvers: Vec<&Profile> = provers.iter().map(|prover| &prover.solver().profile).collect();
    Ok(readable_fragment(&solvers)?)
}
