//! Solvers that a job needs: got and built where they are not there, with the progress on standard
//! error.

use std::path::Path;
use std::sync::Arc;

use crate::commands::console::SetupStatus;
use crate::defects::explain::explainer::{Explainer, Observed};
use crate::defects::oracle::model_search;
use crate::defects::oracle::prover::InstalledProver;
use crate::defects::oracle::references::Reference;
use crate::defects::store::Session;
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::{Profiles, SolverSpec};
use msf_solvers::solver::provision::{
    Cache, ProvisionError, Setup, check_requirements, find, find_any, known_profiles,
    provide_newest, self_test,
};

/// Gets every solver that is asked for. One that cannot be got does not keep the others from being
/// got: the second value is the first one's error, which has been told.
pub(crate) fn set_up(
    wanted: &[SolverSpec],
    profiles: Option<&Path>,
    jobs: usize,
    interrupt: &Interrupt,
) -> anyhow::Result<(Vec<Solver>, Option<ProvisionError>)> {
    let cache = Cache::locate()?;
    let profiles = known_profiles(profiles, &cache)?;
    check_requirements(
        wanted,
        &Setup { profiles: &profiles, cache: &cache, progress: Arc::new(|_| {}), interrupt, jobs },
    )?;
    let mut failure = None;
    let mut ready = Vec::new();
    for spec in wanted {
        let display = SetupStatus::new(spec);
        let setup = Setup {
            profiles: &profiles,
            cache: &cache,
            progress: display.progress(),
            interrupt,
            jobs,
        };
        match provide_newest(spec, &setup) {
            Ok(solver) => {
                display.done("ready");
                ready.push(solver);
            }
            // Whatever it was doing, it was a setup.
            Err(ProvisionError::Interrupted | ProvisionError::InterruptedProbe) => {
                return Err(ProvisionError::Interrupted.into());
            }
            Err(error) => {
                display.done(&format!("failed: {error}"));
                failure = failure.or(Some(error));
            }
        }
    }
    Ok((ready, failure))
}

/// A solver that another job needs: got and built if it is not there, with its progress on standard
/// error.
pub(crate) fn provided(
    spec: &SolverSpec,
    profiles: &Profiles,
    interrupt: &Interrupt,
) -> anyhow::Result<Solver> {
    let cache = Cache::locate()?;
    if let Ok(solver) = find(spec, profiles, &cache) {
        self_test(&solver, interrupt)?;
        return Ok(solver);
    }
    let display = SetupStatus::new(spec);
    let jobs = msf_support::threads::cores().get();
    let setup = Setup { profiles, cache: &cache, progress: display.progress(), interrupt, jobs };
    let solver = provide_newest(spec, &setup)?;
    display.done("ready");
    Ok(solver)
}

/// The same of several, to be asked.
pub(crate) fn provers(
    specs: &[SolverSpec],
    profiles: &Profiles,
    interrupt: &Interrupt,
) -> anyhow::Result<Vec<InstalledProver>> {
    specs
        .iter()
        .map(|spec| Ok(InstalledProver::new(provided(spec, profiles, interrupt)?)))
        .collect()
}

/// Solvers that may verify a reference's answer, if they are installed, in the order in which they
/// are asked. CVC4 1.8 stands before 1.6, which gets `str.<` wrong.
const VERIFIERS: [&str; 5] = ["z3seq", "cvc5", "z3", "cvc4@1.8", "cvc4"];

/// The installed solvers that may verify the answers of a reference, other than these.
pub(crate) fn verifiers(profiles: &Profiles, cache: &Cache, others: [&Solver; 2]) -> Vec<Solver> {
    installed_verifiers(profiles, cache)
        .filter(|solver| {
            !others.iter().any(|other| other.label() == solver.label() || other.is_same_as(solver))
        })
        .map(|mut solver| {
            solver.is_helper = true;
            solver
        })
        .collect()
}

/// The references of these names: the model search, or a solver as `get` finds it.
pub(crate) fn further_references(
    names: &[String],
    get: impl Fn(&str) -> anyhow::Result<Solver>,
) -> anyhow::Result<Vec<Reference>> {
    let reference = |name: &String| match name.as_str() {
        model_search::NAME => Ok(Reference::ModelSearch),
        name => Ok(Reference::Solver(Box::new(InstalledProver::new(get(name)?)))),
    };
    names.iter().map(reference).collect()
}

pub(crate) fn installed_verifiers(
    profiles: &Profiles,
    cache: &Cache,
) -> impl Iterator<Item = Solver> {
    VERIFIERS.into_iter().filter_map(|name| {
        let spec = SolverSpec::parse(name).ok()?;
        // The other names stand for one release each.
        if ["z3", "cvc5"].contains(&name) {
            find_any(&spec, profiles, cache)
        } else {
            find(&spec, profiles, cache).ok()
        }
    })
}

/// What explains the defects of a session; `None` after an interrupt, which the caller will notice.
pub(crate) fn open_explainer(
    session: &Session,
    profiles: Option<&Path>,
    interrupt: &Interrupt,
) -> anyhow::Result<Option<Explainer>> {
    let cache = Cache::locate()?;
    let profiles = known_profiles(profiles, &cache)?;
    let observed = Observed { cpu: session.limit(), soft: 0 };

    let target = session.target.solver();
    match Explainer::open(target, None, observed, &profiles, &cache, interrupt) {
        Err(_) if interrupt.is_set() => Ok(None),
        explainer => explainer.map(Some),
    }
}
