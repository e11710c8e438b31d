//! Finds the solvers of a triage.

use super::TriageRequest;
use super::gather::Runs;
use crate::commands::job::solvers::{further_references, open_explainer, provers, verifiers};
use crate::defects::known::Pattern;
use crate::defects::oracle::performance::ConfirmSettings;
use crate::defects::results::holds_defects;
use crate::defects::store::{Session, Solvers};
use crate::migrations::read_config;
use msf_solvers::solver::fragments::{LOGIC, shared_fragment};
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::SolverSpec;
use msf_solvers::solver::provision::{
    Cache, ProvisionError, find, find_working, installed_between, known_profiles,
};

/// The confirm limit by default, as a multiple of the limit.
const CONFIRM_FACTOR: u32 = 4;

pub(super) fn limits_of(args: &TriageRequest) -> ConfirmSettings {
    ConfirmSettings::new(args.confirm_limit.unwrap_or(args.limit * CONFIRM_FACTOR), args.limit)
}

pub(super) fn session(
    args: &TriageRequest,
    known: Vec<Pattern>,
    interrupt: &Interrupt,
) -> anyhow::Result<Session> {
    let cache = Cache::locate()?;
    let profiles = known_profiles(args.profiles.as_deref(), &cache)?;
    let working = |spec: &SolverSpec| match find_working(spec, &profiles, &cache, interrupt) {
        // The list is written after an interrupt, too.
        Err(ProvisionError::Interrupted | ProvisionError::InterruptedProbe) => {
            find(spec, &profiles, &cache)
        }
        found => found,
    };
    let (target, reference) = (working(&args.target)?, working(&args.reference)?);
    // The candidates of a run may be quick for one of its further references alone.
    let mut names = Vec::new();
    for (run, _) in Runs::among_inputs(args).configs {
        let mut of_run = read_config(run)?.further_references;
        of_run.retain(|name| !names.contains(name));
        names.extend(of_run);
    }
    let solvers = Solvers {
        further: further_references(&names, |name| Ok(working(&SolverSpec::parse(name)?)?))?,
        fragment: shared_fragment(&target, &reference, LOGIC)?,
        verifiers: verifiers(&profiles, &cache, [&target, &reference]),
        between: installed_between(&reference, &target, &profiles, &cache),
        target,
        reference,
    };
    let mut session = Session::new(solvers, limits_of(args), known, args.jobs.get());
    session.has_users_scripts = !args.inputs.iter().all(|input| holds_defects(input));
    session.has_fuzzed_scripts = args.inputs.iter().any(|input| holds_defects(input));
    session.also = provers(&args.also, &profiles, interrupt)?;
    if !args.no_explain {
        session.explainer = open_explainer(&session, args.profiles.as_deref(), interrupt)?;
    }
    Ok(session)
}
