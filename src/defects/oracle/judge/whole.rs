//! Runs a script with all its commands.

use std::time::Duration;

use super::{Judge, Run};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::commands::{further_commands, with_only};
use crate::defects::oracle::forms::Form;
use crate::defects::oracle::prover::Prover;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::evaluate::runtime::ran_out_as_recorded;
use msf_solvers::solver::answer::Answer;

/// Runs all commands once. If the solver refuses one, such as a `get-model` after `unsat`, the
/// answers come from a second run of the queries alone.
pub(crate) fn run_whole(
    judge: Judge<'_>,
    prover: &dyn Prover,
    script: &Script,
    form: Form,
    limit: Duration,
) -> Result<Run, OracleError> {
    let whole = judge.run_form(prover, script, form, limit)?;
    if !whole.is_refused()
        || script.queries().next().is_none()
        || further_commands(script).is_empty()
    {
        return Ok(whole);
    }

    let mut run = judge.run_form(prover, &with_only(script, &[]), form, limit)?;
    match stopped(&whole.timed, limit) {
        Some(stopped) if !run.timed.answer.is_refusal() => run.timed = stopped,
        _ => run.timed.cpu_seconds = run.timed.cpu_seconds.max(whole.timed.cpu_seconds),
    }
    run.refusal = (!run.is_refused()).then(|| whole.timed.answer.detail().to_owned());
    run.optima = whole.optima;
    Ok(run)
}

/// The run, if it did not end. An error about an earlier command hides a timeout in the answer, so
/// the time decides.
pub(crate) fn stopped(run: &Timed, limit: Duration) -> Option<Timed> {
    match run.answer {
        Answer::Crash(_) | Answer::MemoryOut => Some(run.clone()),
        _ if run.answer != Answer::Timeout && !run.answer.is_refusal() => None,
        _ => ran_out_as_recorded(Answer::Timeout.name(), run.cpu_seconds, limit.as_secs_f64())
            .then(|| Timed { answer: Answer::Timeout, ..run.clone() }),
    }
}
