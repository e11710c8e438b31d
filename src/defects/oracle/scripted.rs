//! Provers for tests, which answer by a rule.

use std::fmt;
use std::path::Path;
use std::sync::Mutex;
use std::time::Duration;

use super::OracleError;
use super::prover::{Prover, Question, Reply};
use msf_smt::smtlib::dialect::Dialect;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;

/// Answers what the rule makes of the script's text, and prints the answer, or a text of its own.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Scripted {
    name: &'static str,
    rule: fn(&str) -> Answer,
    prints: Option<&'static str>,
    seconds: f64,
    reacts_to_seed: bool,
    keeps_limits: bool,
    pub(super) executable: Option<&'static Path>,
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
            executable: None,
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

    fn executable(&self) -> Option<&Path> {
        self.executable
    }

    fn checks_models(&self) -> bool {
        false
    }

    fn reacts_to_seed(&self) -> bool {
        self.reacts_to_seed
    }

    fn ask(&self, question: &Question<'_>, _: &Interrupt) -> Result<Reply, OracleError> {
        let text = question.script.print();
        let is_late = self.keeps_limits && self.seconds > question.limit.as_secs_f64();
        let answer = if is_late { Answer::Timeout } else { (self.rule)(&text) };
        let output = self.prints.map_or_else(|| format!("{}\n", answer.name()), str::to_owned);
        let cpu_seconds =
            if answer == Answer::Timeout { question.limit.as_secs_f64() } else { self.seconds };
        let timed = Timed::new(answer, cpu_seconds);
        Ok(Reply { timed, command: self.name.to_owned(), output })
    }
}

/// The limit, the seed, and whether a model was to be checked.
pub(crate) type Asked = (Duration, Option<u32>, bool);
/// The answer to a question, and the CPU seconds that it needs.
type Rule = dyn Fn(&Question<'_>) -> (Answer, f64) + Sync;

/// Takes the time that its rule says, unless the limit is lower, and remembers the questions.
pub(crate) struct Simulated {
    rule: Box<Rule>,
    asked: Mutex<Vec<Asked>>,
}

impl Simulated {
    pub(crate) fn new(rule: impl Fn(&Question<'_>) -> (Answer, f64) + Sync + 'static) -> Self {
        Simulated { rule: Box::new(rule), asked: Mutex::default() }
    }

    /// The questions since the last call.
    pub(crate) fn take_asked(&self) -> Vec<Asked> {
        std::mem::take(&mut self.asked.lock().expect("no panic"))
    }
}

impl fmt::Debug for Simulated {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl Prover for Simulated {
    fn name(&self) -> &'static str {
        "simulated"
    }

    fn version(&self) -> &'static str {
        "1"
    }

    fn dialect(&self) -> Dialect {
        Dialect::SmtLib26
    }

    fn ask(&self, question: &Question<'_>, _: &Interrupt) -> Result<Reply, OracleError> {
        let &Question { limit, seed, check_model, .. } = question;
        self.asked.lock().expect("no panic").push((limit, seed, check_model));

        let (answer, seconds) = (self.rule)(question);
        let timed = if seconds > limit.as_secs_f64() {
            Timed::new(Answer::Timeout, limit.as_secs_f64())
        } else {
            Timed::new(answer, seconds)
        };
        Ok(Reply { timed, command: String::new(), output: String::new() })
    }
}
