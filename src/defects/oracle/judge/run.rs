//! One solver's run of one script.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::thresholds::MUCH_MEMORY;
use crate::defects::oracle::optima::{Optimum, read_optima};
use crate::defects::oracle::prover::{Question, Reply, UNITS};
use crate::defects::oracle::queries::spread;
use msf_solvers::evaluate::behaviour::work_in;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::evaluate::runtime::{is_starved, ran_out};
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::statistics::statistics;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Run {
    pub(crate) timed: Timed,
    pub(crate) limit: Duration,
    pub(crate) command: String,
    /// The solver's count of its work, if the script asks for statistics.
    pub(super) work: Option<u64>,
    /// The resource units that it had used after each query, if it was asked for them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) units: Vec<u64>,
    queries: usize,
    /// The lines of its output that are answers.
    said: String,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) optima: Vec<Optimum>,
    /// The error at a command beside the queries, if the answers are of a run without those.
    #[serde(skip)]
    pub(crate) refusal: Option<String>,
}

impl Run {
    pub(crate) fn new(question: &Question<'_>, reply: Reply) -> Self {
        let Reply { timed, command, output } = reply;
        let said: Vec<&str> = output.lines().filter(|line| Answer::said(line).is_some()).collect();
        let read_units = |line: &str| line.strip_prefix(UNITS)?.strip_suffix(')')?.parse().ok();

        Run {
            timed,
            units: output.lines().filter_map(read_units).collect(),
            limit: question.limit,
            optima: read_optima(question.script, &command, &output),
            refusal: None,
            command,
            work: work_in(&statistics(&output)),
            queries: question.script.queries().count(),
            said: said.join("\n"),
        }
    }

    /// One for each query.
    pub(crate) fn answers(&self) -> Vec<Answer> {
        spread(self.queries, self.said.lines(), &self.timed.answer)
    }

    /// The query in which time or memory ran out.
    pub(crate) fn find_stuck_query(&self) -> Option<usize> {
        self.answers().iter().position(|it| matches!(it, Answer::Timeout | Answer::MemoryOut))
    }

    pub(crate) fn seconds(&self) -> f64 {
        self.timed.cpu_seconds
    }

    pub(crate) fn is_solved(&self) -> bool {
        self.timed.answer.is_solved()
    }

    pub(crate) fn is_refused(&self) -> bool {
        self.timed.answer.is_refusal()
    }

    pub(crate) fn has_run_out(&self) -> bool {
        ran_out(&self.timed, self.limit)
    }

    /// Whether it was killed or starved, or its output was cut or is to be ignored.
    pub(crate) fn says_nothing(&self) -> bool {
        matches!(self.timed.answer, Answer::Killed | Answer::Ignored(_))
            || self.timed.answer.is_cut()
            || is_starved(&self.timed, self.limit)
    }

    /// What this run would have been under another limit, if that follows from it.
    pub(super) fn under(&self, limit: Duration) -> Option<Run> {
        if limit == self.limit {
            return Some(self.clone());
        }

        // An error about an earlier command hides a timeout in the answer, so the time decides.
        let as_timeout = Timed { answer: Answer::Timeout, ..self.timed.clone() };
        let was_stopped = !self.is_solved() && ran_out(&as_timeout, self.limit);
        let seconds = limit.as_secs_f64();
        if self.seconds() <= seconds {
            return (!was_stopped).then(|| Run { limit, ..self.clone() });
        }

        // The run does not tell when it gave each answer or error, or when it took its memory.
        let is_plain =
            self.queries <= 1 && !self.is_refused() && self.timed.peak_memory_bytes < MUCH_MEMORY;
        let wall_seconds = self.timed.wall_seconds * seconds / self.seconds();
        let timed = Timed { cpu_seconds: seconds, wall_seconds, ..as_timeout };
        is_plain.then(|| Run { timed, limit, work: None, units: Vec::new(), ..self.clone() })
    }
}
