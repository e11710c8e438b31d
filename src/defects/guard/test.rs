//! One regression test, and what a solver makes of it.

use std::borrow::Cow;
use std::path::PathBuf;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::defects::decisions::{Decision, Decisions};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::all_commands::{AllCommands, SlowCommand};
use crate::defects::oracle::commands::with_only;
use crate::defects::oracle::each_query::AnswerCheck;
use crate::defects::oracle::judge::{Judge, Symptom};
use crate::defects::oracle::model::{has_option_of_meaning, lists_optima};
use crate::defects::oracle::model_search::ModelSearch;
use crate::defects::oracle::omissions::Adaptation;
use crate::defects::oracle::performance::Confirmed;
use crate::defects::oracle::prover::{Prover, Question};
use crate::defects::oracle::queries::{alone, has_warm_up, listed, to_query};
use crate::defects::results::PathKind;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::SolverSpec;
use msf_support::duration::round_seconds;

/// Options whose work is done for every script that needs it.
const IMPLIED: [&str; 5] = ["--incremental", "-i", "--arrays-exp", "--check-models", "--quiet"];
/// The shortest elapsed time after which Z3 leaves a tactic.
const SHORTEST_SLICE_SECONDS: f64 = 2.0;
/// Runs of a test whose passing may be due to that.
const ATTEMPTS: u32 = 3;

#[derive(Clone, Debug, Default)]
pub(crate) struct Test {
    pub(crate) name: String,
    pub(crate) file: PathBuf,
    /// With the commands beside the queries that may take long.
    pub(crate) script: Script,
    /// The right answer to each query, where it is known.
    pub(crate) expected: Vec<Option<Answer>>,
    /// The solver options for which the script states those answers.
    pub(crate) options: Vec<String>,
    /// What of its file is not run.
    pub(crate) omission: Option<String>,
    pub(crate) limit: Duration,
    /// Whether the model of a `sat` is part of the test.
    pub(crate) checks_model: bool,
    /// Whether a solver fails that takes much memory.
    pub(crate) checks_memory: bool,
    /// Whether it is known to have nothing from a user's file.
    pub(crate) is_generated: bool,
    /// The solver that the defect was found in.
    pub(crate) found_in: Option<SolverSpec>,
    /// The solver that answered the defect's script.
    pub(crate) answered_by: Option<SolverSpec>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Outcome {
    Pass,
    Fail,
    /// The run says nothing about the defect: the solver refused the script, or was killed or
    /// starved.
    Error,
}

#[derive(Clone, Debug)]
pub(crate) struct Tested {
    pub(crate) outcome: Outcome,
    pub(crate) detail: String,
    /// Whether it fails by a wrong answer or a crash.
    pub(crate) is_wrong: bool,
    /// CPU seconds.
    pub(crate) seconds: f64,
}

/// Whether Z3 may have left a tactic only because the machine was busy: it does so by the clock.
fn may_be_cut_short(run: &Timed) -> bool {
    run.wall_seconds >= SHORTEST_SLICE_SECONDS && run.wall_seconds > 1.5 * run.cpu_seconds
}

impl Test {
    /// Makes this the test of a confirmed defect.
    pub(super) fn fit_to(&mut self, confirmed: &Confirmed) {
        self.limit = confirmed.test_limit();
        self.checks_memory = confirmed.symptom() == Symptom::Memory;
    }

    /// The decision on its defect. A further example lies one folder deeper.
    pub(crate) fn find_decision<'a>(&self, decisions: &'a Decisions) -> Option<&'a Decision> {
        let mut folders = self.file.ancestors().skip(1).take(2);
        decisions.find_in(folders.find(|it| PathKind::of(it) == PathKind::Defect)?)
    }

    /// Expects the answers of a solver that is said to be good, where the script states none.
    /// Returns whether any has come from that solver.
    pub(crate) fn expect_answers_of(
        &mut self,
        good: &dyn Prover,
        interrupt: &Interrupt,
    ) -> Result<bool, OracleError> {
        if self.found_in.is_some() || self.expected.iter().all(Option::is_some) {
            return Ok(false);
        }

        let answers = Judge::new(interrupt).run(good, &self.queries_alone(), self.limit)?.answers();
        let before = self.expected.clone();
        for (expected, answer) in self.expected.iter_mut().zip(answers) {
            *expected = expected.take().or(Some(answer).filter(Answer::is_solved));
        }
        Ok(self.expected != before)
    }

    /// The script without those commands that compute something beside the queries.
    pub(super) fn queries_alone(&self) -> Cow<'_, Script> {
        with_only(&self.script, &[])
    }

    pub(crate) fn run(
        &self,
        solver: &dyn Prover,
        interrupt: &Interrupt,
    ) -> Result<Tested, OracleError> {
        let is_had = |option: &str| {
            IMPLIED.contains(&option) || solver.name().split_whitespace().any(|it| it == option)
        };
        if let Some(option) = self.options.iter().find(|it| !is_had(it)) {
            let detail = format!("its COMMAND-LINE has {option}: add that to the solver's options");
            return Ok(Tested { outcome: Outcome::Error, detail, is_wrong: false, seconds: 0.0 });
        }
        let mut seconds = 0.0;
        for _ in 0..ATTEMPTS {
            let all = AllCommands::of(&self.script, solver, self.limit, Judge::new(interrupt))?;
            let is_doubtful = solver.family().starts_with("z3") && may_be_cut_short(&all.run.timed);
            let mut tested = self.judged(all, solver, interrupt)?;
            let adapted = Adaptation::of(&self.script, solver).describe("the solver");
            for note in self.omission.iter().chain(&adapted) {
                tested.detail = format!("{}; {note}", tested.detail);
            }

            if tested.outcome != Outcome::Pass || !is_doubtful {
                return Ok(tested);
            }
            seconds = tested.seconds;
        }
        let detail = "it passed, but Z3 changes tactics by the clock, and the machine is too busy"
            .to_owned();
        Ok(Tested { outcome: Outcome::Error, detail, is_wrong: false, seconds })
    }

    fn judged(
        &self,
        all: AllCommands,
        solver: &dyn Prover,
        interrupt: &Interrupt,
    ) -> Result<Tested, OracleError> {
        let script = &*self.queries_alone();
        let limit = self.limit;
        let seconds = round_seconds(limit.as_secs_f64());
        let AllCommands { run, slow } = all;
        let answers = run.answers();
        let ended = |outcome, detail| {
            let is_wrong = matches!(run.timed.answer, Answer::Crash(_) | Answer::InvalidModel(_));
            Ok(Tested { outcome, detail, is_wrong, seconds: run.seconds() })
        };
        let wrong = |detail| ended(Outcome::Fail, detail).map(|it| Tested { is_wrong: true, ..it });
        let has_small_model = |query| {
            let single = alone(script, query);
            let question = Question::new(&single, limit / (4 * answers.len() as u32));
            ModelSearch.ask(&question, interrupt).map(|reply| reply.timed.answer.is_solved())
        };
        let checks_results = self.checks_model && !has_option_of_meaning(script);
        let is_judged = checks_results && !lists_optima(script, solver.name());
        // A defect's reference has decided all its queries.
        let is_warm_up_open = self.found_in.is_none()
            && answers.first().is_some_and(Answer::gives_up)
            && has_warm_up(script);

        for (query, (answer, expected)) in answers.iter().zip(&self.expected).enumerate() {
            let place = to_query(query, answers.len());
            match (answer, expected) {
                (_, Some(expected)) if answer.name() == expected.name() => {}
                (Answer::Sat | Answer::Unsat, Some(expected)) if expected.is_solved() => {
                    return wrong(format!("{answer}{place}, expected {expected}"));
                }
                (Answer::Unsat, _) if is_judged && has_small_model(query)? => {
                    return wrong(format!("unsat{place}, but small values satisfy it"));
                }
                (Answer::Sat | Answer::Unsat, _) => {}
                (_, None) if query == 0 && is_warm_up_open => {}
                (Answer::Timeout, _) if run.has_run_out() => {
                    return ended(Outcome::Fail, format!("no answer{place} in {seconds} s"));
                }
                (Answer::Timeout, _) if run.says_nothing() => {
                    return ended(Outcome::Error, "the solver slept, or got no CPU time".into());
                }
                _ if answer.is_refusal() || answer.is_cut() || *answer == Answer::Killed => {
                    return ended(Outcome::Error, answer.to_string());
                }
                _ => return ended(Outcome::Fail, format!("{answer}{place}")),
            }
        }
        if self.checks_memory && Symptom::Memory.shows_in(&run.timed, None, limit) {
            let megabytes = run.timed.peak_memory_bytes / 1_000_000;
            return ended(Outcome::Fail, format!("takes {megabytes} MB"));
        }
        if let Some(SlowCommand { text, stopped: Some(run), .. }) = &slow {
            let why = match &run.answer {
                Answer::Timeout => format!("{text} does not end in {seconds} s"),
                other => format!("{other} in {text}"),
            };
            return ended(Outcome::Fail, why);
        }
        if answers.is_empty() {
            let is_done = matches!(run.timed.answer, Answer::Unknown(_));
            let detail = if is_done { "done".to_owned() } else { run.timed.answer.to_string() };
            return ended(if is_done { Outcome::Pass } else { Outcome::Error }, detail);
        }
        if checks_results {
            let check = AnswerCheck { provers: &[], limit, interrupt };
            if let Some(fault) = check.check_results(solver, script, &answers)?.fault {
                return wrong(fault);
            }
        }
        if is_warm_up_open {
            return ended(Outcome::Pass, format!("{}; query 1 has only axioms", listed(&answers)));
        }
        if answers.len() > 1 && !run.timed.answer.is_solved() {
            return ended(Outcome::Pass, listed(&answers));
        }
        ended(Outcome::Pass, run.timed.answer.name().to_owned())
    }
}
