//! The same scripts on many solvers, mostly versions of one: which are bad on each, since when,
//! and until when.

mod judged;
pub(crate) mod releases;
mod row;
mod scores;
mod table;

use std::time::Duration;

use msf_support::parallel;
use serde::{Deserialize, Serialize};

use crate::defects::oracle::OracleError;
use crate::defects::oracle::all_commands::AllCommands;
use crate::defects::oracle::each_query::AnswerCheck;
use crate::defects::oracle::judge::Judge;
use crate::defects::oracle::model::has_option_of_meaning;
use crate::defects::oracle::omissions::Adaptation;
use crate::defects::oracle::prover::Prover;
use msf_smt::semantics::interpretation::Interpretation;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::evaluate::runtime::{is_starved, ran_out};
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::SolverSpec;
use msf_support::isolate::isolated;
use row::Run;
pub(crate) use scores::Score;

/// What makes a solver bad on a script.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Measure {
    /// That it comes to no answer, in time or at all.
    Time,
    /// That its answer or its model is wrong, or that it crashes.
    Answers,
}

/// What one solver makes of one script.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Verdict {
    /// `sat` or `unsat` within the limit.
    Answers,
    /// `sat` or `unsat`, but the answer or the model is wrong. Only where answers are judged.
    Wrong,
    /// Time or memory ran out.
    Slow,
    /// `unknown` before that.
    GivesUp,
    /// It crashed, or its own check refuted its model.
    Fails,
    /// It does not take the script, or the machine starved it, or somebody killed it: that says
    /// nothing about the defect.
    Unclear,
}

impl Verdict {
    fn of(timed: &Timed, limit: Duration) -> Verdict {
        match &timed.answer {
            _ if ran_out(timed, limit) => Verdict::Slow,
            Answer::Sat | Answer::Unsat => Verdict::Answers,
            answer if answer.gives_up() => Verdict::GivesUp,
            // By a limit of its own.
            Answer::Timeout if !is_starved(timed, limit) => Verdict::GivesUp,
            Answer::Crash(_) | Answer::InvalidModel(_) => Verdict::Fails,
            _ => Verdict::Unclear,
        }
    }

    /// Whether the script shows a defect; `None` if that cannot be said. A solver that comes to
    /// no answer may still be one that would give a wrong one.
    pub(crate) fn is_bad(self, measure: Measure) -> Option<bool> {
        match (self, measure) {
            (Verdict::Answers, _) => Some(false),
            (Verdict::Wrong | Verdict::Fails, _)
            | (Verdict::Slow | Verdict::GivesUp, Measure::Time) => Some(true),
            (Verdict::Slow | Verdict::GivesUp, Measure::Answers) | (Verdict::Unclear, _) => None,
        }
    }
}

/// The result of a run on which this program itself failed.
pub(crate) const INTERNAL_ERROR: &str = "internal-error";

/// The result of a script that has no query, if all its commands end.
const DONE: &str = "done";

/// One run.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct Cell {
    /// The answer's name, as in `evaluations.csv`; [`INTERNAL_ERROR`] if this program itself
    /// failed.
    #[serde(deserialize_with = "msf_smt::smtlib::symbol::interned")]
    pub result: &'static std::primitive::str,
    /// The solver's message, where the answer has one.
    pub detail: String,
    /// CPU seconds.
    pub seconds: f64,
    /// What that amounts to.
    pub verdict: Verdict,
}

impl Cell {
    pub(super) fn of(timed: &Timed, limit: Duration) -> Cell {
        Cell {
            result: timed.answer.name(),
            detail: timed.answer.detail().to_owned(),
            seconds: timed.cpu_seconds,
            verdict: Verdict::of(timed, limit),
        }
    }

    /// That of a script that has no query, but other commands to finish.
    pub(super) fn of_no_query(timed: &Timed, limit: Duration) -> Cell {
        match timed.answer {
            Answer::Unknown(_) => Cell {
                result: DONE,
                detail: String::new(),
                seconds: timed.cpu_seconds,
                verdict: Verdict::Answers,
            },
            _ => Cell::of(timed, limit),
        }
    }

    /// That of a run that could not be made.
    fn failed(detail: String) -> Cell {
        Cell {
            result: Answer::Rejected(String::new()).name(),
            detail,
            seconds: 0.0,
            verdict: Verdict::Unclear,
        }
    }

    /// That of a run on which this program itself failed: no fault of the solver's.
    fn internal(message: String) -> Cell {
        Cell { result: INTERNAL_ERROR, detail: message, seconds: 0.0, verdict: Verdict::Unclear }
    }

    /// Whether this program itself failed.
    pub(crate) fn is_internal_error(&self) -> bool {
        self.result == INTERNAL_ERROR
    }
}

/// One script on all solvers.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct Row {
    /// The script's name.
    #[serde(rename = "instance")]
    pub name: String,
    /// A run for each solver, in their order. Of several queries they show the one where solvers
    /// differ most, and their details name it.
    pub cells: Vec<Cell>,
    /// Whether each solver decides every query that any decides, and contradicts none.
    #[serde(default)]
    pub solved: Vec<bool>,
    /// The first solver, in their order, on which it is bad.
    pub first_bad: Option<String>,
    /// The first solver after that on which it is good again.
    pub first_good: Option<String>,
    /// Whether there is a regression.
    pub regressed: bool,
    /// The first solver on which it is bad while an earlier one of the same name is good: a
    /// regression of that solver.
    pub regressed_on: Option<String>,
    /// Two solvers that answer, and contradict each other.
    pub contradiction: Option<(String, String)>,
}

/// A script that is to be run.
#[derive(Clone, Debug)]
pub(crate) struct Subject {
    /// Its name.
    pub name: String,
    /// The script.
    pub script: Script,
    /// An assignment that is said to satisfy it: whether it does is for our evaluator to say.
    pub assignment: Option<Interpretation>,
}

/// Scripts against solvers.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct Matrix {
    /// What makes a solver bad on a script.
    pub measure: Measure,
    /// The solvers' names, in the order of the columns: from old to new, if they are versions of
    /// one.
    pub solvers: Vec<String>,
    /// CPU seconds of each run.
    pub limit_seconds: f64,
    /// One row for each script.
    pub rows: Vec<Row>,
    /// What was to be run, and is no script.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub left_out: Vec<LeftOut>,
    /// How many scripts not all solvers were run on, because the user interrupted.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub unfinished: usize,
    /// On how many runs this program itself failed.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub internal_errors: usize,
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde wants it so")]
fn is_zero(count: &usize) -> bool {
    *count == 0
}

/// A script that cannot be run.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct LeftOut {
    /// The script's name.
    #[serde(rename = "instance")]
    pub name: String,
    /// Why not.
    pub reason: String,
}

impl Matrix {
    /// Runs every solver on every script, as many at once as `pool` has threads. That a solver
    /// cannot be run on one script is data too. After an interrupt only the scripts are there
    /// that all solvers were run on.
    pub(crate) fn of(
        subjects: &[Subject],
        provers: &[&dyn Prover],
        (measure, limit): (Measure, Duration),
        pool: &rayon::ThreadPool,
        on_run: &(dyn Fn(&str, &str, &Cell) + Sync),
        interrupt: &Interrupt,
    ) -> Matrix {
        let row = |subject: &Subject| {
            let told = |run: Run, prover: &dyn Prover| {
                on_run(&subject.name, prover.name(), &run.summary());
                run
            };
            let runs: Vec<Run> = match measure {
                Measure::Time => {
                    let run = |&prover| {
                        Some(told(timed(&subject.script, prover, limit, interrupt)?, prover))
                    };
                    parallel::map(provers, run).into_iter().collect::<Option<_>>()?
                }
                // Who is wrong is said of all answers together.
                Measure::Answers => {
                    judged::runs(subject, AnswerCheck { provers, limit, interrupt })?
                        .into_iter()
                        .zip(provers)
                        .map(|(run, prover)| told(run, *prover))
                        .collect()
                }
            };
            let mut row = Row::of(subject, &runs, provers, measure);
            if row
                .contradiction
                .take_if(|_| measure == Measure::Time && has_option_of_meaning(&subject.script))
                .is_some()
            {
                msf_support::note::on_script(&format!(
                    "{}: an option changes what it means, so different answers are no \
                     contradiction",
                    subject.name
                ));
            }
            Some(row)
        };
        let rows = pool.install(|| parallel::map(subjects, row));
        let rows: Vec<Row> = rows.into_iter().flatten().collect();
        let solvers: Vec<String> = provers.iter().map(|prover| prover.name().to_owned()).collect();
        let internal_errors =
            rows.iter().flat_map(|row| &row.cells).filter(|cell| cell.is_internal_error()).count();
        let unfinished = subjects.len() - rows.len();
        let limit_seconds = limit.as_secs_f64();
        Matrix {
            measure,
            solvers,
            limit_seconds,
            rows,
            left_out: Vec::new(),
            unfinished,
            internal_errors,
        }
    }
}

/// How long a solver takes for a script; `None` after an interrupt.
fn timed(
    script: &Script,
    prover: &dyn Prover,
    limit: Duration,
    interrupt: &Interrupt,
) -> Option<Run> {
    let all = or_cell(|| AllCommands::of(script, prover, limit, Judge::new(interrupt)))?;
    let mut run = all.map_or_else(Run::from, |all| Run::of_all_commands(script, &all, limit));
    run.notes = Adaptation::of(script, prover).describe("it");
    Some(run)
}

/// The result of runs, or the cell that says why there is none; `None` after an interrupt.
fn or_cell<T>(runs: impl FnOnce() -> Result<T, OracleError>) -> Option<Result<T, Cell>> {
    match isolated(runs) {
        Ok(Err(OracleError::Interrupted)) => None,
        Ok(result) => Some(result.map_err(|error| Cell::failed(error.to_string()))),
        Err(message) => Some(Err(Cell::internal(message))),
    }
}

/// What versions and configurations of one solver have in common, as far as a label tells: its
/// name, or that of its file.
pub(crate) fn family(solver: &str) -> &str {
    let name = solver.rsplit_once(" like=").map_or(solver, |(_, known)| known);
    name.split('@')
        .next()
        .unwrap_or_default()
        .rsplit('/')
        .next()
        .unwrap_or_default()
        .split(' ')
        .next()
        .unwrap_or_default()
}

/// The options in a solver's label. Only solvers with the same ones are releases of each other.
fn list_options(solver: &str) -> Vec<String> {
    SolverSpec::parse(solver).map_or_default(|spec| spec.arguments().cloned().collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::defects::oracle::scripted::Scripted;

    fn cell(result: &'static str, seconds: f64, verdict: Verdict) -> Cell {
        Cell { result, detail: String::new(), seconds, verdict }
    }

    fn row(verdicts: &[Verdict]) -> Row {
        let solvers: Vec<String> =
            (0..verdicts.len()).map(|number| format!("z3@{number}")).collect();
        let cells = verdicts.iter().map(|&verdict| {
            let result = match verdict {
                Verdict::Answers => "sat",
                Verdict::Slow => "timeout",
                _ => "error",
            };
            cell(result, 0.5, verdict)
        });
        Row::of_cells("a", cells.collect(), &solvers, Measure::Time)
    }

    #[test]
    fn a_regression_and_its_mending_are_found() {
        use Verdict::{Answers, Slow, Unclear};
        let changed = row(&[Unclear, Answers, Slow, Unclear, Slow, Answers]);
        assert_eq!(
            (changed.first_bad.as_deref(), changed.first_good.as_deref()),
            (Some("z3@2"), Some("z3@5"))
        );
        assert!(changed.regressed);
        let always = row(&[Slow, Slow]);
        assert_eq!(
            (always.first_bad.as_deref(), always.first_good, always.regressed),
            (Some("z3@0"), None, false)
        );
        let never = row(&[Unclear, Answers]);
        assert_eq!((never.first_bad, never.regressed), (None, false));
    }

    #[test]
    fn another_solver_that_is_slow_is_no_regression() {
        use Verdict::{Answers, Slow};
        let cells =
            |verdicts: [Verdict; 4]| verdicts.map(|verdict| cell("sat", 0.5, verdict)).to_vec();
        let solvers = ["cvc4@1.6", "z3str3@4.8.10", "z3@4.8.10", "z3@5.4.1"].map(str::to_owned);
        let apart =
            Row::of_cells("a", cells([Answers, Slow, Slow, Answers]), &solvers, Measure::Time);
        assert_eq!((apart.first_bad.as_deref(), apart.regressed_on), (Some("z3str3@4.8.10"), None));
        assert_eq!(apart.first_good, None, "nor does another solver fix it");
        let later =
            Row::of_cells("a", cells([Answers, Slow, Answers, Slow]), &solvers, Measure::Time);
        assert_eq!((later.regressed, later.regressed_on.as_deref()), (true, Some("z3@5.4.1")));
    }

    #[test]
    fn a_fault_of_ours_is_not_told_as_the_solvers() {
        let script = Script::read("(check-sat)");
        let pool = rayon::ThreadPoolBuilder::new().num_threads(1).build().unwrap();
        let subjects = [Subject { name: "a".to_owned(), script, assignment: None }];
        let limit = Duration::from_secs(1);
        let failing = Scripted::new("failing", |_| panic!("a rule is missing"));
        let of = |measure| {
            Matrix::of(
                &subjects,
                &[&failing],
                (measure, limit),
                &pool,
                &|_, _, _| {},
                &Interrupt::new(),
            )
        };
        let matrix = of(Measure::Answers);
        assert_eq!((matrix.rows[0].cells[0].result, matrix.internal_errors), (INTERNAL_ERROR, 1));
        let matrix = of(Measure::Time);
        let cell = &matrix.rows[0].cells[0];
        assert_eq!(
            (cell.result, matrix.internal_errors, cell.verdict),
            (INTERNAL_ERROR, 1, Verdict::Unclear)
        );
        assert!(
            cell.detail.starts_with("a rule is missing (src/defects/matrix.rs:"),
            "{}",
            cell.detail
        );
        let table = matrix.markdown();
        assert!(table.contains("| a | internal-error | - | - |"), "{table}");
        assert!(
            table.contains(
                "\n1 run failed with an internal error in mulstringfuzz: please report it."
            ),
            "{table}"
        );
    }
}
