//! Many small scripts asked about in one process: where all solvers agree, that is all that is
//! asked.
//!
//! Most of what a small formula costs is the start of a process. What a solver refuses, does not
//! come to, answers otherwise than the others, or gives no valid model for is asked about once
//! more, on its own.

use std::time::Duration;

use super::hearing::Heard;
use super::source::Case;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::prover::{Prover, Together};
use crate::defects::oracle::responses::Response;
use crate::defects::oracle::testimony::Testimony;
use msf_solvers::solver::process::Interrupt;

/// What was heard of scripts that all provers agree on; none of the others. With it, the CPU
/// seconds of all runs.
pub(super) fn agreed(
    cases: &[Case],
    provers: &[&dyn Prover],
    limit: Duration,
    interrupt: &Interrupt,
) -> Result<(Vec<Option<Heard>>, f64), OracleError> {
    let scripts: Vec<&_> = cases.iter().map(|case| &case.script).collect();
    let mut all = Vec::with_capacity(provers.len());
    for prover in provers {
        all.push(prover.ask_together(&scripts, limit, interrupt)?);
    }
    let seconds = all.iter().fold(0.0, |sum, each| sum + each.seconds);
    let heard = (0..cases.len()).map(|place| {
        let testify = |(prover, said): (&&dyn Prover, &Together)| {
            let (answer, text) = said.answers[place].as_ref()?;
            let response = Response { answer: answer.clone(), text };
            let share = said.seconds / cases.len() as f64;
            Some(Testimony::in_passing(*prover, scripts[place], response, share))
        };
        let testimonies: Vec<Testimony> =
            provers.iter().zip(&all).map(testify).collect::<Option<_>>()?;

        let is_disputed =
            ["sat", "unsat"].iter().all(|it| testimonies.iter().any(|each| each.says(0, it)));
        let lacks_proof = |(prover, said): (&&dyn Prover, &Testimony)| {
            said.says(0, "sat")
                && !said.holds(0)
                && prover.add_model_questions(scripts[place], &|_| true).is_some()
        };
        if is_disputed || provers.iter().zip(&testimonies).any(lacks_proof) {
            return None;
        }

        let seconds = testimonies.iter().map(Testimony::seconds).sum();
        Some(Heard { testimonies, seconds, ..Heard::default() })
    });
    Ok((heard.collect(), seconds))
}
