//! Whether a solver with its options works at all: small scripts whose answers are known.

use super::ProvisionError;
use crate::solver::answer::Answer;
use crate::solver::installed::{RunOptions, Solver};
use crate::solver::process::{Interrupt, Limits, Run};
use crate::solver::profile::SelfTest;

/// CPU seconds for each question: much more than any solver needs.
const LIMIT: f64 = 20.0;
/// A soft limit that no solver reaches on scripts as small as these, in the units of each.
const AMPLE: u64 = 100_000_000;

/// The question for a model, in words.
const MODEL: &str = "a satisfiable script that asks for a model";
/// What to do about a solver that has no model to print.
const NO_MODEL: &str = "if it prints no models, say so in its profile: model = { command = \"\" } \
                        (in a file that --profiles names)";
/// What to do about a wrapper that writes outside its scratch folder.
const NOT_WRITABLE: &str = "a solver may write only to its scratch folder, which is its $TMPDIR, \
                            and not use the network; allow more in its profile: writable = \
                            [\"FOLDER\"] or network = true (in a file that --profiles names). \
                            Java's temporary files need /tmp, and Python's multiprocessing \
                            /dev/shm";

/// Lets the solver decide a satisfiable and an unsatisfiable script.
///
/// # Errors
/// [`ProvisionError::Unhealthy`] in the solver's own words when it does not.
pub fn self_test(solver: &Solver, interrupt: &Interrupt) -> Result<(), ProvisionError> {
    // A tactic may leave open what the solver decides.
    let solver = &solver.without_tactic();

    match decide(solver, solver.profile.self_test, interrupt) {
        // An option such as `--force-logic` may exclude the theory of the usual scripts.
        Err(error @ ProvisionError::Unhealthy { .. })
            if solver.spec.arguments().next().is_some() =>
        {
            decide(solver, SelfTest::Booleans, interrupt).map_err(|_| error)
        }
        decided => decided,
    }
}

fn decide(solver: &Solver, scripts: SelfTest, interrupt: &Interrupt) -> Result<(), ProvisionError> {
    for (what, expected, text) in [
        ("a satisfiable script", Answer::Sat, scripts.satisfiable()),
        ("an unsatisfiable script", Answer::Unsat, scripts.unsatisfiable()),
    ] {
        expect(solver, what, &expected, &text, RunOptions::default(), interrupt)?;
    }

    Ok(())
}

/// The same, and whatever else its profile says that it takes: a random seed, the question for a
/// model, the check of its own model, a limit of its own. A run of hours must not find out at its
/// end that one of these was refused each time.
pub fn probe(solver: &Solver, interrupt: &Interrupt) -> Result<(), ProvisionError> {
    let solver = &solver.without_tactic();
    decide(solver, solver.profile.self_test, interrupt)?;

    let profile = &solver.profile;
    let script = profile.self_test.satisfiable();
    let sat = |what: &'static str, text: &str, options: RunOptions| {
        expect(solver, what, &Answer::Sat, text, options, interrupt)
    };
    if !profile.seed.is_empty() {
        let options = RunOptions { seed: Some(1), ..RunOptions::default() };
        sat("a satisfiable script with the `seed` of its profile", &script, options)?;
    }
    if !profile.check_model.is_empty() {
        let options = RunOptions { check_model: true, ..RunOptions::default() };
        sat("a satisfiable script with the `check_model` of its profile", &script, options)?;
    }
    if !profile.soft_limit.is_empty() {
        let options = RunOptions { soft_limit: Some(AMPLE), ..RunOptions::default() };
        sat("a satisfiable script with the `soft_limit` of its profile", &script, options)?;
    }
    if profile.model.can_be_asked() {
        let asking = format!("{}\n{script}{}\n", profile.model.option, profile.model.command);
        let run = sat(MODEL, &asking, RunOptions { model: true, ..RunOptions::default() })?;
        let printed = run.stdout_text();
        // The script declares `x`.
        if !printed.split_once("sat").is_some_and(|(_, model)| model.contains('x')) {
            return Err(unhealthy(solver, MODEL, printed.trim(), &run));
        }
    }
    Ok(())
}

/// Runs a script to which this is the answer.
fn expect(
    solver: &Solver,
    what: &'static str,
    expected: &Answer,
    text: &str,
    options: RunOptions,
    interrupt: &Interrupt,
) -> Result<Run, ProvisionError> {
    let (answer, run) = solver.solve_with(text, &Limits::cpu(LIMIT), interrupt, options)?;
    match answer {
        // A quick solver ends before its run looks at the interrupt.
        _ if interrupt.is_set() => Err(ProvisionError::InterruptedProbe),
        answer if answer == *expected => Ok(run),
        answer => Err(unhealthy(solver, what, &answer.to_string(), &run)),
    }
}

fn unhealthy(solver: &Solver, what: &'static str, answer: &str, run: &Run) -> ProvisionError {
    let is_denied = run.stderr_text().contains("Permission denied");
    let hint = is_denied.then_some(NOT_WRITABLE).or((what == MODEL).then_some(NO_MODEL));
    ProvisionError::Unhealthy {
        spec: solver.spec.to_string(),
        what,
        answer: answer.to_owned(),
        hint,
    }
}
