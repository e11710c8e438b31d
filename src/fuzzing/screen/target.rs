//! The target's run in screening: its answer, what its model is worth, and its count of work.

use std::cell::Cell;
use std::collections::BTreeMap;
use std::time::Duration;

use crate::defects::oracle::model::ask_for_models;
use crate::defects::oracle::responses::{list_valid_responses, split_output};
use crate::defects::oracle::worth::{ModelVerdict, check_models};
use msf_smt::semantics::evaluate;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::EvaluateError;
use msf_solvers::evaluate::behaviour::work_in;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::evaluate::written::{text_for, undecided_operator};
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::installed::{RunOptions, Solver, Watching};
use msf_solvers::solver::process::{
    Breakpoints, Covering, Interrupt, Limits, Pause, Run, Sampling,
};
use msf_solvers::solver::statistics::statistics;

/// What the run showed.
pub(super) struct TargetRun {
    /// Reaching the limit of work is a timeout, and a `sat` whose model our evaluator refutes is an
    /// invalid model.
    pub(super) timed: Timed,
    /// Its count of work, if the solver has one and came to print it.
    pub(super) work: Option<u64>,
    /// What it has printed for each query.
    pub(super) answers: Vec<Answer>,
    /// Whether it printed a model for each query, and all of them hold.
    pub(super) model_holds: bool,
    pub(super) counters: BTreeMap<String, u64>,
    /// The breakpoints that it has hit.
    pub(super) blocks: Vec<u32>,
    /// The stack sampler's text.
    pub(super) samples: String,
}

impl TargetRun {
    /// Its work in the solver's own units, if it has printed that.
    pub(super) fn counted_work(&self) -> Option<u64> {
        work_in(&self.counters).or(self.work)
    }

    /// The same, or else its CPU microseconds.
    pub(super) fn work_or_time(&self) -> u64 {
        self.counted_work().unwrap_or((1e6 * self.timed.cpu_seconds) as u64)
    }
}

/// How one run in screening is limited and observed.
#[derive(Clone, Copy, Default)]
pub(super) struct Step<'a> {
    /// CPU time.
    pub(super) limit: Duration,
    /// The limit in the solver's own units.
    pub(super) most_work: Option<u64>,
    pub(super) pause: Option<Pause<'a>>,
    /// Whether the solver is asked for its counters.
    pub(super) counts: bool,
    pub(super) breakpoints: Option<&'a Breakpoints>,
    /// Whether its stacks are sampled after the pause.
    pub(super) is_sampled: bool,
}

/// Runs the target with the question for each model.
pub(super) fn run(
    target: &Solver,
    script: &Script,
    step: Step<'_>,
    interrupt: &Interrupt,
) -> Result<TargetRun, EvaluateError> {
    let Step { limit, most_work, pause, counts, breakpoints, is_sampled } = step;
    let asking = ask_for_models(script, &target.profile.model, &|_| true);
    let unsupported =
        undecided_operator(script, target).map(|operator| Answer::Unsupported(operator.to_owned()));
    let text = match unsupported
        .map_or_else(|| text_for(asking.as_ref().unwrap_or(script), target), Err)
    {
        Ok(text) => {
            text + target.work_question().unwrap_or_default()
                + target.statistics_question().filter(|_| counts).unwrap_or_default()
        }
        Err(answer) => {
            return Ok(TargetRun {
                timed: Timed { answer, ..Timed::skipped() },
                work: None,
                answers: Vec::new(),
                model_holds: false,
                counters: BTreeMap::new(),
                blocks: Vec::new(),
                samples: String::new(),
            });
        }
    };
    let options =
        RunOptions { model: asking.is_some(), soft_limit: most_work, ..RunOptions::default() };
    let hit = Cell::default();
    let samples = Cell::default();
    let watching = Watching {
        pause,
        covering: breakpoints.map(|breakpoints| Covering { breakpoints, hit: &hit }),
        sampling: is_sampled.then_some(Sampling(&samples)),
    };
    let (answer, run) =
        target.solve_watching(&text, &Limits::for_models(limit), watching, interrupt, options)?;
    let output = run.stdout_text();
    let work =
        output.lines().rev().find_map(|line| line.strip_circumfix("(:rlimit ", ')')?.parse().ok());
    let counters =
        output.find("\n(:").filter(|_| counts).map_or_default(|at| statistics(&output[at..]));
    let has_used_up = work.zip(most_work).is_some_and(|(work, most)| work >= most);
    let responses = list_valid_responses(&output);
    let refuses_only_models = responses.len() == split_output(&output).1.len();
    let answer = if asking.is_some() && answer.is_refusal() && refuses_only_models {
        without_model(target, &run, &output)
    } else {
        answer
    };

    let models = match &asking {
        Some(asking) if answer.is_given() => {
            check_models(asking, &responses, target.profile.dialect, evaluate::Limits::SMALL)
        }
        _ => Vec::new(),
    };
    let model_holds = !models.is_empty()
        && models.len() == responses.len()
        && models.iter().all(|it| it.verdict == ModelVerdict::Satisfies);
    let refutation = models.into_iter().find_map(|it| match it.verdict {
        ModelVerdict::Refuted(lines) => lines.into_iter().next(),
        _ => None,
    });

    let answer = match answer {
        Answer::Interrupted => return Err(EvaluateError::Interrupted),
        _ if let Some(why) = refutation => Answer::InvalidModel(why),
        Answer::Unknown(_) | Answer::Rejected(_) if has_used_up => Answer::Timeout,
        answer => answer,
    };
    Ok(TargetRun {
        timed: Timed::of(answer, &run),
        work,
        answers: responses.into_iter().map(|it| it.answer).collect(),
        model_holds,
        counters,
        blocks: hit.take(),
        samples: samples.take(),
    })
}

/// The answer without the errors behind it: a solver has no model to print after `unsat`.
fn without_model(target: &Solver, run: &Run, output: &str) -> Answer {
    let mut has_answered = false;
    let kept = output.split_inclusive('\n').filter(|line| {
        has_answered |= Answer::said(line).is_some();
        !(has_answered && line.starts_with("(error"))
    });
    Answer::with_crashes(
        &Run { stdout: kept.collect::<String>().into_bytes(), ..run.clone() },
        &target.profile.crashes,
    )
}
