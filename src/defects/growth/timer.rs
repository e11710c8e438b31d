//! Runs a solver on one size of a template.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::Result;
use crate::defects::explain::profile::Profile;
use crate::defects::explain::stacks::Stacks;
use crate::defects::explain::{Sampler, count_calls};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::judge::meter::Meter;
use crate::defects::oracle::role::Role;
use crate::defects::oracle::suspicion::{Grown, Subject};
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::template::{EXAMPLE_SIZE, Template};
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::evaluate::runtime::ran_out;
use msf_solvers::evaluate::written::text_for;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::installed::{RunOptions, Solver};
use msf_solvers::solver::process::{Interrupt, Limits};

/// CPU seconds beyond those of the first size from which a time says something.
pub(super) const NOTICEABLE: f64 = 0.01;

/// One solver's run on one size.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Measured {
    /// Its answer, as tables name it.
    pub(crate) result: String,
    pub(crate) seconds: f64,
    /// Whether time or memory ran out, so that the seconds are a lower bound.
    pub(crate) ran_out: bool,
    /// Whether it answered `sat` or `unsat`.
    pub(crate) solved: bool,
    /// Its peak memory; 0 if that is not known.
    #[serde(default)]
    pub(crate) megabytes: u64,
}

/// One size of a template.
#[derive(Clone, Copy)]
pub(crate) struct SizedScript<'a> {
    pub(super) template: &'a Template,
    pub(super) size: u32,
}

/// Limits are CPU seconds. A script that is too large is `unsupported`.
pub(crate) trait Timer {
    fn time(&self, role: Role, sized: SizedScript<'_>, limit: f64) -> Result<Measured>;

    /// Runs the target in a new process. Its stacks are empty if it cannot be sampled.
    fn sample(&self, sized: SizedScript<'_>, limit: f64) -> Result<(Measured, Stacks)>;
}

pub(crate) struct SolverTimer<'a> {
    /// The target and the reference, with or without fork servers.
    pub(crate) solvers: [&'a Solver; 2],
    /// The target without a fork server.
    pub(crate) sampled: &'a Solver,
    pub(crate) sampler: &'a Sampler,
    pub(crate) meter: &'a Meter,
    pub(crate) interrupt: &'a Interrupt,
}

impl SolverTimer<'_> {
    /// Counts the target's calls. The inner error says why it cannot.
    pub(super) fn count(&self, sized: SizedScript<'_>) -> Result<Result<Profile, String>> {
        let text = write_for(self.sampled, sized).unwrap_or_default();
        count_calls(self.sampled, &text, self.meter, self.interrupt)
    }

    fn watch(&self, role: Role, sized: SizedScript<'_>, answer: &Answer) {
        let SizedScript { template, size } = sized;
        let digest = || Some(format!("{size} {}", template.text(EXAMPLE_SIZE)?));
        let subject = || Subject::Grown(Grown { template: template.clone(), size });

        self.meter.lookout.note(role == Role::Target, answer, digest, subject);
    }

    fn run(
        &self,
        role: Role,
        solver: &Solver,
        sized: SizedScript<'_>,
        limit: f64,
    ) -> Result<Measured> {
        let Some(text) = write_for(solver, sized) else {
            return Ok(measure(&Timed::new(Answer::Unsupported(String::new()), 0.0), limit));
        };

        let incremental = sized.template.example().is_incremental();
        let options = RunOptions { incremental, ..RunOptions::default() };
        let (answer, run) =
            solver.solve_with(&text, &Limits::cpu(limit), self.interrupt, options)?;
        if answer == Answer::Interrupted {
            return Err(OracleError::Interrupted);
        }

        self.meter.charge(run.cpu_seconds);
        self.watch(role, sized, &answer);
        Ok(measure(&Timed::of(answer, &run), limit))
    }
}

impl Timer for SolverTimer<'_> {
    fn time(&self, role: Role, sized: SizedScript<'_>, limit: f64) -> Result<Measured> {
        self.run(role, self.solvers[role as usize], sized, limit)
    }

    fn sample(&self, sized: SizedScript<'_>, limit: f64) -> Result<(Measured, Stacks)> {
        if let Some(text) = write_for(self.sampled, sized) {
            let duration = Duration::from_secs_f64(limit);
            let sampled =
                self.sampler.sample(self.sampled, &text, duration, self.meter, self.interrupt)?;
            if let Some(run) = sampled.run {
                self.watch(Role::Target, sized, &run.answer);
                return Ok((measure(&run, limit), sampled.stacks.unwrap_or_default()));
            }
        }
        Ok((self.run(Role::Target, self.sampled, sized, limit)?, Stacks::default()))
    }
}

/// Most solvers read the template's own text. That saves parsing and printing megabytes.
fn write_for(solver: &Solver, SizedScript { template, size }: SizedScript<'_>) -> Option<String> {
    let example = template.example();
    if text_for(&example, solver).ok()? == example.to_text(Dialect::SmtLib26).ok()? {
        template.text(size)
    } else {
        text_for(&template.script(size)?, solver).ok()
    }
}

fn measure(timed: &Timed, limit: f64) -> Measured {
    Measured {
        result: timed.answer.name().to_owned(),
        seconds: timed.cpu_seconds,
        ran_out: ran_out(timed, Duration::from_secs_f64(limit)),
        solved: timed.answer.is_solved(),
        megabytes: timed.peak_memory_bytes.div_ceil(1_000_000),
    }
}
