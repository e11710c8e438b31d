//! Single runs of a solver, for properties of a reduction.

use std::time::Duration;

use crate::commands::job::solvers::provided;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::time;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::provision::{Cache, known_profiles};

/// The solver of this name, as the command line takes it: `z3@5.4.2`, or `./build/z3`. A released
/// solver that is not in the cache folder is downloaded first.
///
/// # Errors
/// The name is unknown, or the solver cannot be installed or does not work.
pub fn find_solver(name: &str) -> anyhow::Result<Solver> {
    provided(&name.parse()?, &known_profiles(None, &Cache::locate()?)?, &Interrupt::new())
}

/// Runs `solver` on `script` for at most `limit` of CPU time. A timeout, a crash and a refusal are
/// answers too.
///
/// # Errors
/// The machine could not start the solver.
pub fn solve(script: &Script, solver: &Solver, limit: Duration) -> anyhow::Result<Answer> {
    Ok(time(script, solver, limit, &Interrupt::new())?.answer)
}
