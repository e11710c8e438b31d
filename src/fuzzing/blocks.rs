//! Sets block coverage up for a run: finds the target's blocks, and the functions in which it
//! differs from the reference.

use anyhow::ensure;

use crate::defects::explain::function_of;
use crate::defects::results::name_of;
use crate::fuzzing::search::reach::CodeMap;
use msf_solvers::coverage::code::{Code, Function};
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::{Breakpoints, Interrupt, Limits};

/// CPU seconds for a trivial script with all breakpoints.
const TRIAL_SECONDS: f64 = 20.0;

/// The map and the breakpoints of a target that screens. `other_build` is compared with it.
pub(crate) fn cover(
    target: &Solver,
    other_build: Option<&Solver>,
    interrupt: &Interrupt,
) -> anyhow::Result<(CodeMap, Breakpoints)> {
    ensure!(target.is_served(), "it has no fork server");
    let (own, other) = rayon::join(
        || Code::of(target, interrupt),
        || other_build.and_then(|solver| Code::of(solver, interrupt).ok()),
    );
    let (file, code) = own?;

    let named = |function: &Function| (function.addresses.start, function_of(&function.symbol));
    let changed = other.and_then(|(_, other)| code.compare_with(&other));
    let map = CodeMap {
        file: name_of(&file),
        blocks: code.blocks.len() as u64,
        functions: code.main_functions().map(|it| it.addresses.clone()).collect(),
        changed: changed.map(|functions| functions.into_iter().map(named).collect()),
    };
    let breakpoints = Breakpoints::new(&file, code.blocks)?;
    try_out(target, &breakpoints, interrupt)?;
    Ok((map, breakpoints))
}

fn try_out(
    target: &Solver,
    breakpoints: &Breakpoints,
    interrupt: &Interrupt,
) -> anyhow::Result<()> {
    let script = target.profile.self_test.satisfiable();
    let (answer, _, hit) =
        target.solve_covering(&script, &Limits::cpu(TRIAL_SECONDS), breakpoints, interrupt)?;
    ensure!(
        answer == Answer::Sat,
        "it does not answer a trivial script with breakpoints: {answer}"
    );
    ensure!(!hit.is_empty(), "the system allows no breakpoints in its code");
    Ok(())
}
