//! A prover for tests, which answers by a rule.

use super::OracleError;
use super::prover::{Prover, Question, Reply};
use crate::smt::smtlib::dialect::Dialect;
use crate::smt::smtlib::printer::{PrintOptions, print};
use crate::solvers::evaluate::individual::Timed;
use crate::solvers::solver::answer::Answer;
use crate::solvers::solver::process::Interrupt;

/// Answers what the rule makes of the script's text, and prints the answer, or a text of its own.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Scripted {
    name: &'static str,
    rule: fn(&str) -> Answer,
    prints: Option<&'static str>,
    seconds: f64,
    reacts_to_seed: bool,
    keeps_limits: bool,
}

impl Scripted {
    /// A prover of this name that prints its answers, after a tenth of a second.
    pub(crate) const fn new(name: &'static str, rule: fn(&str) -> Answer) -> Self {
        Scripted {
            name,
            rule,
            prints: None,
            seconds: 0.1,
            reacts_to_seed: true,
            keeps_limits: false,
        }
    }

    /// The same, which is tested for luck by renamings and orders.
    pub(crate) const fn ignoring_seeds(self) -> Self {
        Scripted { reacts_to_seed: false, ..self }
    }

    /// The same, which times out if the limit is below its time.
    pub(crate) const fn keeping_limits(self) -> Self {
        Scripted { keeps_limits: true, ..self }
    }

    /// The same, which prints this, whatever it is asked.
    pub(crate) const fn printing(self, text: &'static str) -> Self {
        Scripted { prints: Some(text), ..self }
    }

    /// The same, which takes so many CPU seconds for an answer.
    pub(crate) const fn taking(self, seconds: f64) -> Self {
        Scripted { seconds, ..self }
    }
}

impl Prover for Scripted {
    fn name(&self) -> &str {
        self.name
    }

    fn version(&self) -> &'static str {
        "1"
    }

    fn dialect(&self) -> Dialect {
        Dialect::SmtLib26
    }

    fn checks_models(&self) -> bool {
        false
    }

    fn reacts_to_seed(&self) -> bool {
        self.reacts_to_seed
    }

    fn ask(&self, question: &Question<'_>, _: &Interrupt) -> Result<Reply, OracleError> {
        let text =
            print(question.script, Dialect::SmtLib26, &PrintOptions::default()).expect("it prints");
        let is_late = self.keeps_limits && self.seconds > question.limit.as_secs_f64();
        let answer = if is_late { Answer::Timeout } else { (self.rule)(&text) };
        let output = self.prints.map_or_else(|| format!("{}\n", answer.name()), str::to_owned);
        let cpu_seconds =
            if answer == Answer::Timeout { question.limit.as_secs_f64() } else { self.seconds };
        let timed = Timed { answer, cpu_seconds, wall_seconds: cpu_seconds, peak_memory_bytes: 0 };
        Ok(Reply { timed, command: self.name.to_owned(), output })
    }
}
