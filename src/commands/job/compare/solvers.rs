//! The solvers of a comparison, and what tells one build from another.

use std::path::Path;

use anyhow::ensure;
use sha2::{Digest, Sha256};

use super::CompareRequest;
use crate::commands::job::solvers::{provided, verifiers};
use crate::defects::compare::Pair;
use crate::defects::oracle::machine::Machine;
use crate::defects::oracle::prover::InstalledProver;
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::provision::{Cache, known_profiles};
use msf_support::digest::half_of;

/// A smaller file is no solver, but starts one.
const LEAST_SOLVER_BYTES: u64 = 1 << 20;
/// A saved run is used only with this number. It rises when a run records more.
const RUN_FORMAT: u8 = 3;

#[derive(Debug)]
pub(super) struct Build {
    pub(super) prover: InstalledProver,
    /// It changes with the solver's files and arguments, the processor, and our version.
    pub(super) identity: String,
    /// Whether the solver is behind a wrapper, so that it can change unseen.
    pub(super) is_hidden: bool,
}

impl Build {
    pub(super) fn find_both(
        request: &CompareRequest,
        interrupt: &Interrupt,
    ) -> anyhow::Result<Pair<Build>> {
        let profiles = known_profiles(request.profiles.as_deref(), &Cache::locate()?)?;
        let target = provided(&request.solvers.target, &profiles, interrupt)?;
        let reference = provided(&request.solvers.reference, &profiles, interrupt)?;
        ensure!(
            target.label() != reference.label(),
            "--target and --reference are both {}: name two versions, builds or sets of options",
            target.label()
        );

        let (target, reference) =
            rayon::join(|| Build::new(target, interrupt), || Build::new(reference, interrupt));
        Ok(Pair { target, reference })
    }

    fn new(solver: Solver, interrupt: &Interrupt) -> Self {
        let prover = InstalledProver::new(solver).counting_units();
        let solver = prover.screening(interrupt).solver();
        let arguments = solver.command(Path::new(""), None).arguments;

        let mut hash = Sha256::new();
        hash.update(env!("CARGO_PKG_VERSION"));
        hash.update([RUN_FORMAT]);
        hash.update(Machine::this().processor);
        hash.update(solver.label());
        hash.update(format!("{arguments:?}"));

        let mut is_hidden = false;
        if solver.is_own_build() {
            let files = [solver.executable.clone(), solver.code_file(interrupt)];
            let files: Vec<_> = files.iter().filter_map(|it| it.metadata().ok()).collect();
            for file in &files {
                hash.update(format!("{} {:?}", file.len(), file.modified().ok()));
            }
            is_hidden = files.iter().all(|it| it.len() < LEAST_SOLVER_BYTES);
        }
        Build { identity: half_of(hash), prover, is_hidden }
    }

    pub(super) fn with_option(&self, option: &str, interrupt: &Interrupt) -> Self {
        Build::new(self.prover.solver().trying(option), interrupt)
    }
}

/// The other installed solvers, which verify answers.
pub(super) fn find_helpers(
    request: &CompareRequest,
    builds: &Pair<Build>,
) -> anyhow::Result<Vec<InstalledProver>> {
    let cache = Cache::locate()?;
    let profiles = known_profiles(request.profiles.as_deref(), &cache)?;
    let solvers = builds.both().map(|build| build.prover.solver());
    Ok(verifiers(&profiles, &cache, solvers).into_iter().map(InstalledProver::new).collect())
}
