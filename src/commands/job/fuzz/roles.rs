//! The solvers of a run in their roles.

use std::path::Path;
use std::time::{SystemTime, UNIX_EPOCH};

use crate::commands::job::instrumented::{self, soft_limit};
use crate::commands::job::recorded::{check_same, record};
use crate::commands::job::solvers::{further_references, verifiers};
use crate::defects::oracle::machine::Machine;
use crate::defects::oracle::references::Reference;
use crate::defects::store::Solvers;
use crate::fuzzing::bench::Bench;
use crate::fuzzing::config::{NOT_INSTRUMENTED, Resolved, RunConfig};
use crate::fuzzing::record::format::{Environment, LineTable};
use msf_smt::generator;
use msf_solvers::evaluate::{Fusion, Instrumented};
use msf_solvers::solver::fragments::{LOGIC, rejected, shared_fragment};
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::{Following, Interrupt};
use msf_solvers::solver::profile::SolverSpec;
use msf_solvers::solver::provision::{Cache, find, installed_between, known_profiles, probe};
use msf_support::failure::SolverUnusable;

/// The logic of a run's scripts, which its generator decides.
pub(super) fn logic_of(config: &RunConfig) -> &'static str {
    generator::logic_of(&config.generator).unwrap_or(generator::general::parts::LOGIC)
}

/// Refuses a solver whose profile rejects a theory that the logic is about: it would refuse every
/// script.
fn check_theories(solver: &Solver, logic: &str) -> Result<(), SolverUnusable> {
    /// What a logic's name contains, the theory, what people call it, and a generator of that
    /// theory alone.
    const THEORIES: [[&str; 4]; 5] = [
        ["_S", "Strings", "strings", "strings"],
        ["BV", "BitVectors", "bit-vectors", "qf-bv"],
        ["IA", "Ints", "integers", "qf-lia"],
        ["RA", "Reals", "reals", "qf-lra"],
        ["FP", "FloatingPoint", "floating-point numbers", "qf-fp"],
    ];
    let lacks = |theory: &str| solver.profile.rejects.values().flatten().any(|name| name == theory);
    let Some([_, _, missing, _]) =
        THEORIES.iter().find(|[part, theory, ..]| logic.contains(part) && lacks(theory))
    else {
        return Ok(());
    };
    let other = THEORIES
        .iter()
        .find(|[_, theory, ..]| !lacks(theory))
        .map_or("qf-uf", |[.., generator]| generator);
    Err(SolverUnusable(format!(
        "{} has no {missing}: choose another logic, such as --generator {other}",
        solver.label()
    )))
}

/// The solvers of a run.
pub(super) struct Roles {
    pub(super) target: Solver,
    pub(super) reference: Solver,
    /// Asked where the reference gives no answer.
    pub(super) further: Vec<Reference>,
    pub(super) instrumented: Option<Instrumented>,
    pub(super) verifiers: Vec<Solver>,
    between: Vec<Solver>,
    /// What the user should know of them before the run begins.
    pub(super) notes: Vec<String>,
}

impl Roles {
    /// Finds the solvers that a configuration names, and lets each show that it does all that its
    /// profile says.
    ///
    /// # Errors
    /// A solver that is not installed, or does not work with its options; the instrumented one too,
    /// but as [`instrumented::for_run`] says.
    pub(super) fn find(
        config: &RunConfig,
        profiles: Option<&Path>,
        interrupt: &Interrupt,
    ) -> anyhow::Result<Self> {
        let cache = Cache::locate()?;
        let known = known_profiles(profiles, &cache)?;
        let get = |name: &str| -> anyhow::Result<Solver> {
            let solver = find(&SolverSpec::parse(name)?, &known, &cache)?;
            probe(&solver, interrupt)?;
            Ok(solver)
        };
        let target = get(&config.target)?;
        let reference = get(&config.reference)?;
        check_theories(&target, logic_of(config))?;
        check_theories(&reference, logic_of(config))?;
        let further = further_references(&config.further_references, |name| {
            let solver = get(name)?;
            check_theories(&solver, logic_of(config))?;
            Ok(solver)
        })?;
        let mut notes = Vec::new();
        if target.is_same_as(&reference) {
            notes.push(format!(
                "{} is both target and reference: it cannot be slower than itself",
                target.label()
            ));
        }
        let instrumented = match config.instrumented.as_deref() {
            Some(NOT_INSTRUMENTED) => None,
            Some(name) => Some(get(name)?),
            None if !config.variant.uses_lines() => None,
            None => instrumented::for_run(&target, &known, &cache, &mut notes)?,
        };
        let coverage = cache.folder().join("coverage");
        let instrumented = instrumented
            .map(|solver| Instrumented::open(solver, &coverage, interrupt))
            .transpose()?;
        let verifiers = verifiers(&known, &cache, [&target, &reference]);
        let between = installed_between(&reference, &target, &known, &cache);
        Ok(Roles { target, reference, further, instrumented, verifiers, between, notes })
    }

    /// Puts them to work.
    pub(super) fn into_bench(self, config: &RunConfig, jobs: usize) -> anyhow::Result<Bench> {
        let Roles { target, reference, further, instrumented, verifiers, between, .. } = self;
        let fragment = shared_fragment(
            &target,
            &reference,
            generator::logic_of(&config.generator).unwrap_or(LOGIC),
        )?;
        let solvers = Solvers { target, reference, further, verifiers, between, fragment };
        Ok(Bench::new(solvers, instrumented, config, jobs))
    }

    /// Writes the versions of target and references into a configuration where a name alone may
    /// mean another one tomorrow.
    pub(super) fn pin(&self, config: &mut RunConfig) {
        for (solver, name) in
            [(&self.target, &mut config.target), (&self.reference, &mut config.reference)]
        {
            if solver.profile.follows.is_some() {
                *name = solver.label();
            }
        }
        for (reference, name) in self.further.iter().zip(&mut config.further_references) {
            if let Reference::Solver(prover) = reference
                && prover.solver().profile.follows.is_some()
            {
                *name = prover.solver().label();
            }
        }
    }

    /// The instrumented solver's name, or the word for none: what the run goes on with when it is
    /// resumed.
    pub(super) fn instrumented_name(&self) -> String {
        self.instrumented
            .as_ref()
            .map_or_else(|| NOT_INSTRUMENTED.to_owned(), |it| it.solver.spec.to_string())
    }

    /// The limit that observed runs give themselves; 0 for none.
    ///
    /// # Errors
    /// When a limit is asked for and the solver has none.
    pub(super) fn soft_limit(&self, config: &RunConfig) -> anyhow::Result<u64> {
        let solver = self.instrumented.as_ref().map_or(&self.target, |it| &it.solver);
        soft_limit(solver, config.observe_soft_limit, config.observe_limit)
    }

    /// What both solvers accept, and whether observed `runs` write traces.
    pub(super) fn resolved(&self, config: &RunConfig) -> Resolved {
        let rejected = rejected(&self.target, &self.reference);
        Resolved {
            target_dialect: self.target.profile.dialect,
            reference_dialect: self.reference.profile.dialect,
            logic: logic_of(config).to_owned(),
            rejected,
            traceless: self.traced(config.observe_runs).profile.trace.is_empty(),
        }
    }

    /// The solver that writes the traces: the instrumented one if one run yields both, else the
    /// target.
    pub(super) fn traced(&self, runs: Fusion) -> &Solver {
        runs.traced(&self.target, self.instrumented.as_ref())
    }

    /// The instrumented solver's lines; an empty table without one.
    pub(super) fn lines(&self) -> LineTable {
        self.instrumented
            .as_ref()
            .map_or_else(LineTable::default, |instrumented| LineTable::from(&*instrumented.map))
    }

    /// What the results are measured with.
    pub(super) fn environment(&self, jobs: usize) -> Environment {
        let seconds =
            SystemTime::now().duration_since(UNIX_EPOCH).map_or(0, |since| since.as_secs());
        Environment {
            version: env!("CARGO_PKG_VERSION").to_owned(),
            command: std::env::args().collect(),
            jobs,
            machine: Machine::this(),
            following: Some(Following::here()),
            started_at: seconds,
            solvers: self.solvers().map(|(role, solver)| (role, record(solver))).collect(),
        }
    }

    /// The solvers with the names of their roles.
    fn solvers(&self) -> impl Iterator<Item = (String, &Solver)> {
        let mut all = vec![("target".to_owned(), &self.target)];
        all.push(("reference".to_owned(), &self.reference));
        all.extend(self.instrumented.iter().map(|it| ("instrumented".to_owned(), &it.solver)));
        for (reference, number) in self.further.iter().zip(2_u32..) {
            if let Reference::Solver(prover) = reference {
                all.push((format!("reference-{number}"), prover.solver()));
            }
        }
        all.into_iter()
    }

    /// Checks that the solvers are those of an earlier run: measurements of different versions do
    /// not mix.
    ///
    /// # Errors
    /// Names the role that differs.
    pub(super) fn check_same_as(&self, environment: &Environment) -> anyhow::Result<()> {
        self.solvers().try_for_each(|(role, solver)| check_same(environment, &role, solver))
    }
}
