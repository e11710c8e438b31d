//! Single runs of a solver, for properties of a reduction.

use std::time::Duration;

use crate::commands::job::solvers::provided;
use crate::smt::smtlib::script::Script;
use crate::solvers::evaluate::time;
use crate::solvers::solver::answer::Answer;
use crate::solvers::solver::installed::Solver;
use crate::solvers::solver::process::Interrupt;
use crate::solvers::solver::provision::{Cache, known_profiles};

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
