//! The judge of the question "is the target worse on this script?".
//!
//! A step asks a [`Judge`] for runs, which come from the [`RunLog`] if another step has made them.
//! A [`Symptom`] says how the target is worse, the [`thresholds`] say by how much it must be, and
//! [`Judge::test_for_luck`] tries the difference on equivalent forms of the script. The budget
//! comes with the interrupt, so it also covers the runs that are not timed here.

pub(crate) mod whole;
mod log;
mod luck;
pub(crate) mod meter;
mod run;
mod symptom;
#[cfg(test)]
mod tests;
pub(crate) mod thresholds;

use std::time::Duration;

pub(crate) use log::{Key, RunLog, digest_script, name_build};
pub(crate) use luck::{Difference, Strength};
pub(crate) use run::Run;
pub(crate) use symptom::Symptom;
pub(crate) use thresholds::{Source, Thresholds};

use super::OracleError;
use super::forms::Form;
use super::prover::{Prover, Question, Reply};
use super::suspicion::Subject;
use meter::Meter;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::runtime::ran_out;
use msf_solvers::solver::process::Interrupt;

type Result<T> = std::result::Result<T, OracleError>;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Judge<'a> {
    pub(crate) interrupt: &'a Interrupt,
    log: Option<&'a RunLog>,
    /// It comes with the target's name, because it counts the target's timeouts apart.
    meter: Option<(&'a Meter, &'a str)>,
    process: Process,
}

/// Where a solver runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Process {
    New,
    Forked,
}

impl<'a> Judge<'a> {
    /// A judge that makes every run, in a new process.
    pub(crate) fn new(interrupt: &'a Interrupt) -> Self {
        Judge { interrupt, log: None, meter: None, process: Process::New }
    }

    pub(crate) fn with_log(self, log: impl Into<Option<&'a RunLog>>) -> Self {
        Judge { log: log.into(), ..self }
    }

    /// For a run that is meant to repeat another one.
    pub(crate) fn without_log(self) -> Self {
        self.with_log(None)
    }

    /// The meter counts the runs that are made, and not those from the log.
    pub(crate) fn with_meter(self, meter: &'a Meter, target: &'a dyn Prover) -> Self {
        Judge { meter: Some((meter, target.name())), ..self }
    }

    /// Lets fork servers make the runs. Those are cheaper, but no evidence.
    pub(crate) fn with_fork_servers(self) -> Self {
        Judge { process: Process::Forked, ..self }
    }

    pub(crate) fn run(self, prover: &dyn Prover, script: &Script, limit: Duration) -> Result<Run> {
        self.run_form(prover, script, Form::ORIGINAL, limit)
    }

    pub(crate) fn run_form(
        self,
        prover: &dyn Prover,
        script: &Script,
        form: Form,
        limit: Duration,
    ) -> Result<Run> {
        if self.interrupt.is_set() {
            return Err(OracleError::Interrupted);
        }

        let (runner, process) = match self.process {
            Process::Forked if let Some(server) = prover.for_screening(self.interrupt) => {
                (server, Process::Forked)
            }
            _ => (prover, Process::New),
        };
        let place = self.log.and_then(|log| Some((log, Key::new(prover, script, form, process)?)));
        if let Some(run) = place.as_ref().and_then(|(log, key)| log.find(key, limit)) {
            return Ok(run);
        }

        let script = &form.script(script);
        let question = Question { seed: form.seed(), ..Question::new(script, limit) };
        let run = Run::new(&question, self.ask(runner, &question)?);
        if let Some((log, key)) = place.filter(|_| !run.says_nothing()) {
            log.add(key, run.clone());
        }
        Ok(run)
    }

    /// Makes a run that is about a model. The log keeps no models.
    pub(crate) fn ask(self, prover: &dyn Prover, question: &Question<'_>) -> Result<Reply> {
        let reply = prover.ask(question, self.interrupt)?;
        if let Some((meter, target)) = self.meter {
            let is_target = prover.name() == target;
            meter.add(&reply.timed, is_target && ran_out(&reply.timed, question.limit));

            let digest = || digest_script(question.script);
            let subject = || Subject::Script(question.script.compacted());
            meter.lookout.note(is_target, &reply.timed.answer, digest, subject);
        }
        Ok(reply)
    }

    /// The run of a new process, if the log has it.
    pub(crate) fn find_run(
        self,
        prover: &dyn Prover,
        script: &Script,
        form: Form,
        limit: Duration,
    ) -> Option<Run> {
        self.log?.find(&Key::new(prover, script, form, Process::New)?, limit)
    }
}
