//! What an explanation takes for granted, asked before it begins: the script is slow, the reference
//! answers it, and the relative is fast.

use anyhow::bail;

use super::ExplainRequest;
use crate::defects::oracle::judge::Judge;
use crate::defects::oracle::judge::thresholds::slower_than;
use crate::defects::oracle::prover::{InstalledProver, Prover};
use crate::defects::reduce::property::refusal;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::evaluate::runtime::ran_out;

/// Warns of what is not as an explanation takes it to be. Gives the target's run on the script.
pub(super) fn check(
    args: &ExplainRequest,
    script: &Script,
    relative: Option<&Script>,
    target: &InstalledProver,
    reference: &InstalledProver,
    judge: Judge<'_>,
) -> anyhow::Result<Timed> {
    let file = args.file.display();
    let ask = |prover, script| judge.run(prover, script, args.limit).map(|run| run.timed);
    let slow = ask(target, script)?;
    if let Some(refusal) = refusal(target.name(), &slow.answer) {
        bail!("{file}: {refusal}");
    }

    // An unstable script is explained with one solver.
    let quick = (reference.name() != target.name()).then(|| ask(reference, script)).transpose()?;
    let is_slower = quick.as_ref().is_some_and(|it| {
        it.answer.is_solved() && slow.cpu_seconds > slower_than(it.cpu_seconds).as_secs_f64()
    });
    // It may end in `unknown`, and its other form in an answer.
    if !ran_out(&slow, args.limit) && !is_slower && (slow.answer.is_solved() || relative.is_none())
    {
        let Timed { answer, cpu_seconds, .. } = &slow;
        tracing::warn!(
            "{file} is not slow for {}: {answer} after {cpu_seconds:.2} s of CPU time",
            target.name()
        );
    }
    if let Some(Timed { answer, cpu_seconds, .. }) = quick
        && !answer.is_solved()
    {
        tracing::warn!(
            "{} does not answer {file}: {answer} after {cpu_seconds:.2} s of CPU time",
            reference.name()
        );
    }
    let Some((relative, against)) = relative.zip(args.against.as_ref()) else { return Ok(slow) };
    let against = against.display();
    if relative == script {
        tracing::warn!("{against} is the same script as {file}: there is nothing to compare");
        return Ok(slow);
    }
    let fast = ask(target, relative)?;
    if let Some(refusal) = refusal(target.name(), &fast.answer) {
        bail!("{against}: {refusal}");
    }
    if !fast.answer.is_solved() {
        let Timed { answer, cpu_seconds, .. } = &fast;
        tracing::warn!(
            "{against} is not fast for {}: {answer} after {cpu_seconds:.2} s of CPU time",
            target.name()
        );
    }
    Ok(slow)
}
