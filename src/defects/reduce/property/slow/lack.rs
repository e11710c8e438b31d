//! Why a script is not slow, in words: who answered what, in which time, and where it should have
//! been otherwise.

use std::time::Duration;

use super::{Slow, Symptom};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::candidate::{REFERENCE_SHARE, is_quick};
use crate::defects::reduce::property::Rigour;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;
use msf_support::duration::round_seconds;

const REFUSES: &str = "does not accept the script";

impl Slow<'_> {
    /// Asks both solvers once more, and says why `script`, which was judged to lack the property,
    /// lacks it.
    pub(crate) fn lack(
        &self,
        script: &Script,
        interrupt: &Interrupt,
    ) -> Result<String, OracleError> {
        let limit = self.settings.limit;
        Ok(match self.lack_within(script, limit, Rigour::Input, interrupt)? {
            Ok(timed) => {
                let Timed { answer, cpu_seconds, .. } = timed;
                format!(
                    "the runs do not agree: now {} ends in {answer} after {cpu_seconds:.2} s of \
                     CPU time, unlike in an earlier run. A solver may be near its limit: try \
                     another --limit",
                    self.target.name()
                )
            }
            Err(lack) => lack,
        })
    }

    /// Looks at a script for the first time: why it lacks the property; none if it seems to have
    /// it.
    pub(crate) fn lack_at_first_look(
        &self,
        script: &Script,
        interrupt: &Interrupt,
    ) -> Result<Option<String>, OracleError> {
        Ok(self.lack_within(script, self.look(), Rigour::Look, interrupt)?.err())
    }

    /// The reference's run, if it is quick; else why it is not, in words.
    fn run_quick_reference(
        &self,
        script: &Script,
        rigour: Rigour,
        interrupt: &Interrupt,
    ) -> Result<Result<Timed, String>, OracleError> {
        if !self.has_reference() {
            return Ok(Ok(Timed::skipped()));
        }

        let name = self.reference.name();
        let limit = self.settings.reference_limit;
        let timed = self.judge_for(rigour, interrupt).run(self.reference, script, limit)?.timed;
        Ok(match refusal(name, &timed.answer) {
            Some(refusal) => Err(refusal),
            None if is_quick(&timed, limit * REFERENCE_SHARE) => Ok(timed),
            None => Err(not_quick(name, &timed, limit.as_secs_f64())),
        })
    }

    /// The target's run under a limit, if it is slow; else why it is not, in words.
    fn lack_within(
        &self,
        script: &Script,
        limit: Duration,
        rigour: Rigour,
        interrupt: &Interrupt,
    ) -> Result<Result<Timed, String>, OracleError> {
        let (target, reference) = (self.target.name(), self.reference.name());
        let quick = match self.run_quick_reference(script, rigour, interrupt)? {
            Ok(quick) => quick,
            lack => return Ok(lack),
        };

        let timed = self.judge_for(rigour, interrupt).run(self.target, script, limit)?.timed;
        if let Some(refusal) = refusal(target, &timed.answer) {
            return Ok(Err(refusal));
        }
        if self.fails(&timed, &quick, limit) {
            return Ok(Ok(timed));
        }
        if self.symptom == Symptom::Memory {
            let [ours, theirs] = [&timed, &quick].map(|run| run.peak_memory_bytes / 1_000_000);
            return Ok(Err(if self.has_reference() {
                format!(
                    "{target} takes {ours} MB and {reference} {theirs} MB, where it must take \
                     1000 MB and ten times as much"
                )
            } else {
                format!("{target} takes {ours} MB, where it must take 1000 MB")
            }));
        }
        if timed.answer == Answer::Timeout && self.symptom.is_of_time() {
            return Ok(Err(format!(
                "{target} stopped after {:.2} s of CPU time: remove the solver's own time limit, \
                 such as the script's :timeout",
                timed.cpu_seconds
            )));
        }
        if let Answer::Crash(_) = timed.answer {
            return Ok(Err(format!("{target} ends in a {}", timed.answer)));
        }

        let (answer, seconds, limit) =
            (&timed.answer, timed.cpu_seconds, round_seconds(self.settings.limit.as_secs_f64()));
        Ok(Err(format!(
            "{target} is not slow: {answer} after {seconds:.2} s of CPU time (the limit is \
             {limit} s)"
        )))
    }
}

/// Whether one of these sentences says that a solver refused the script or was killed. Stores keep
/// only the sentence.
pub(crate) fn tells_of_failed_run(lack: &str) -> bool {
    lack.contains(REFUSES) || lack.contains(&format!(": {} after ", Answer::Killed))
}

/// That the solver of this name does not take the script, if that is what it answers.
pub(crate) fn refusal(solver: &str, answer: &Answer) -> Option<String> {
    answer.is_refusal().then(|| format!("{solver} {REFUSES}: {answer}"))
}

/// That the reference of this name does not answer within so many seconds.
pub(crate) fn not_quick(reference: &str, timed: &Timed, within: f64) -> String {
    let Timed { answer, cpu_seconds, .. } = timed;
    let within = round_seconds(within);
    format!(
        "{reference} is not quick: {answer} after {cpu_seconds:.2} s of CPU time, where it must \
         answer sat or unsat within {within} s"
    )
}
