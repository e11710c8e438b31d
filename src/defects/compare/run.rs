//! One solver's run of one query file.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::defects::matrix::{Cell, Verdict};
use crate::defects::oracle::judge::{self, thresholds::slower_than};
use crate::defects::oracle::optima::{Optimum, list_other_optima};
use msf_solvers::solver::answer::Answer;
use msf_support::number::grouped;

/// The fields are the keys of the `runs` of each query in `compare.json`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Run {
    #[serde(flatten)]
    pub(crate) cell: Cell,
    /// One for each `check-sat`. A script that has none has one for its end.
    answers: Vec<Decision>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) optima: Vec<Optimum>,
    /// Z3's resource units for each query that has ended.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) units: Vec<u64>,
    /// The queries after the one in which time or memory ran out.
    #[serde(skip)]
    pub(super) unreached: usize,
    /// The error at a command beside the queries.
    #[serde(skip)]
    pub(super) refusal: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Decision {
    Sat,
    Unsat,
    Done,
    Open,
}

/// Tells whether a run has one kind of fault.
pub(super) type Fault = fn(&Run) -> bool;

impl From<&judge::Run> for Run {
    fn from(measured: &judge::Run) -> Self {
        let decide = |answer: Answer| match answer {
            Answer::Sat => Decision::Sat,
            Answer::Unsat => Decision::Unsat,
            _ => Decision::Open,
        };
        let before = [0].iter().chain(&measured.units);
        let mut run = Run {
            units: measured
                .units
                .iter()
                .zip(before)
                .map(|(it, before)| it.saturating_sub(*before))
                .collect(),
            cell: Cell::of(&measured.timed, measured.limit),
            answers: measured.answers().into_iter().map(decide).collect(),
            optima: measured.optima.clone(),
            unreached: 0,
            refusal: measured.refusal.clone(),
        };

        if let Some(stuck) = measured.find_stuck_query().filter(|_| run.has_run_out()) {
            run.unreached = run.answers.len() - stuck - 1;
        }
        if run.answers.is_empty() {
            run.cell = Cell::of_no_query(&measured.timed, measured.limit);
            run.answers.push(Decision::Done);
        }
        // A command after the last answer may be the one that hangs.
        if !run.has_ended()
            && let Some(last) = run.answers.last_mut()
        {
            *last = Decision::Open;
        }
        run
    }
}

impl Run {
    pub(crate) fn seconds(&self) -> f64 {
        self.cell.seconds
    }

    /// `None` unless the solver counts them, and has come to the end.
    pub(crate) fn sum_units(&self) -> Option<u64> {
        (self.has_ended() && !self.units.is_empty()).then(|| self.units.iter().sum())
    }

    /// Whether the solver came to the end of the script, with or without answers.
    pub(crate) fn has_ended(&self) -> bool {
        matches!(self.cell.verdict, Verdict::Answers | Verdict::GivesUp)
    }

    pub(crate) fn has_run_out(&self) -> bool {
        self.cell.verdict == Verdict::Slow
    }

    pub(super) fn has_crashed(&self) -> bool {
        self.cell.verdict == Verdict::Fails
    }

    pub(super) fn is_refused(&self) -> bool {
        let refusals = [Answer::Rejected(String::new()), Answer::Unsupported(String::new())];
        refusals.iter().any(|it| it.name() == self.cell.result)
    }

    /// Whether it was killed or starved, or its output was cut.
    pub(super) fn says_nothing(&self) -> bool {
        self.cell.verdict == Verdict::Unclear && !self.is_refused()
    }

    pub(super) fn decides(&self, query: usize) -> bool {
        self.answers.get(query).is_some_and(|it| *it != Decision::Open)
    }

    pub(super) fn says_sat(&self, query: usize) -> bool {
        self.answers.get(query) == Some(&Decision::Sat)
    }

    /// Only `sat` and `unsat` are told apart from the rest.
    pub(crate) fn list_answers(&self) -> Vec<Answer> {
        let answer = |decision: &Decision| match decision {
            Decision::Sat => Answer::Sat,
            Decision::Unsat => Answer::Unsat,
            Decision::Done | Decision::Open => Answer::Unknown(String::new()),
        };
        self.answers.iter().map(answer).collect()
    }

    pub(super) fn name_answer(&self, query: usize) -> &'static str {
        match self.answers.get(query) {
            Some(Decision::Sat) => Answer::Sat.name(),
            Some(Decision::Unsat) => Answer::Unsat.name(),
            _ => self.cell.result,
        }
    }

    pub(super) fn ends_with_answers(&self) -> bool {
        self.has_ended() && (0..self.answers.len()).any(|query| self.decides(query))
    }

    /// A verifier's log has queries that nobody decides, so the other solver sets the standard.
    pub(crate) fn solves_as_much_as(&self, other: &Run) -> bool {
        self.ends_with_answers() && self.list_missing(other).next().is_none()
    }

    pub(super) fn count_queries(&self) -> usize {
        self.answers.len()
    }

    pub(super) fn agrees_with(&self, other: &Run) -> bool {
        self.has_ended()
            && other.has_ended()
            && self.answers == other.answers
            && !self.contradicts(other)
    }

    pub(crate) fn contradicts(&self, other: &Run) -> bool {
        self.find_contradiction(other).is_some() || self.find_other_optimum(other).is_some()
    }

    pub(super) fn find_other_optimum<'a>(&'a self, other: &'a Run) -> Option<[&'a Optimum; 2]> {
        list_other_optima(&self.optima, &other.optima).next()
    }

    /// The queries that only the other run decides.
    pub(crate) fn list_missing(&self, other: &Run) -> impl Iterator<Item = usize> {
        (0..self.answers.len()).filter(|&query| other.decides(query) && !self.decides(query))
    }

    pub(super) fn is_slower_than(&self, other: &Run) -> bool {
        self.ends_with_answers()
            && other.ends_with_answers()
            && self.seconds() > slower_than(other.seconds()).as_secs_f64()
    }

    pub(super) fn find_contradiction(&self, other: &Run) -> Option<usize> {
        let mut pairs = self.answers.iter().zip(&other.answers);
        pairs.position(|pair| {
            matches!(pair, (Decision::Sat, Decision::Unsat) | (Decision::Unsat, Decision::Sat))
        })
    }

    /// The first query that it calls `unsat` and the other run `sat`.
    pub(super) fn find_contradicted_unsat(&self, other: &Run) -> Option<usize> {
        let mut pairs = self.answers.iter().zip(&other.answers);
        pairs.position(|pair| matches!(pair, (Decision::Unsat, Decision::Sat)))
    }
}

impl fmt::Display for Run {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Cell { result, seconds, .. } = &self.cell;
        match self.answers.len() {
            count if count > 1 && self.cell.verdict != Verdict::Unclear => {
                let decided = (0..count).filter(|&query| self.decides(query)).count();
                let end = if self.has_ended() { String::new() } else { format!(", {result}") };
                write!(f, "{decided} of {count} answers{end} {seconds:.2} s")?;
            }
            _ => write!(f, "{result} {seconds:.2} s")?,
        }
        self.sum_units()
            .map_or(Ok(()), |units| write!(f, ", {} units", grouped(&units.to_string())))
    }
}
