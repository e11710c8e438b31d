//! What one solver says about one script: its answers, its model, and what it makes of its own
//! model when it checks it.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::OracleError;
use super::model::asking_for_model;
use super::prover::{Form, ModelReply, Prover, Question};
use super::worth::{ModelVerdict, model_in, verdict};
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;

/// Bytes that are kept of what was printed before a crash.
const MOST_PRINTED: usize = 1000;

/// What one solver says about one script.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct Testimony {
    /// The solver, as the user names it.
    pub solver: String,
    /// What it says its version is.
    pub version: String,
    /// The command line, with the program's name and `instance.smt2`.
    pub command: String,
    /// What of the script it was asked: all that follows is about that.
    #[serde(default)]
    pub form: Form,
    /// The answer to the script as a whole ([`Answer::of`]), and what it cost.
    pub timed: Timed,
    /// The answers to all questions that it printed before it ended, in order: `sat`, `unsat` or
    /// `unknown`.
    pub answers: Vec<String>,
    /// The model that it printed; empty if it printed none.
    pub model: String,
    /// What that is worth to our evaluator.
    pub verdict: ModelVerdict,
    /// What the solver answers when it is to check its own model; asked only where our evaluator
    /// did not confirm it.
    pub own_check: Option<Answer>,
    /// The command line of that check.
    #[serde(default)]
    pub check_command: Option<String>,
    /// CPU seconds of all runs but the first.
    pub check_seconds: f64,
    /// What the solver printed when it crashed, if it did so once, and not when it was asked the
    /// same again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub crashed_once: Option<String>,
}

/// On which question a solver crashes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum CrashOn {
    /// The script itself.
    Script,
    /// The script with the question for a model, and not without it.
    Model,
    /// The script, while the solver checks its own model.
    OwnCheck,
    /// One that it was asked once more, and did not crash on then: nobody can tell what the crash
    /// is about.
    Once,
}

impl Testimony {
    /// What `prover` said in a run of which nothing more is known.
    fn new(prover: &dyn Prover, timed: Timed) -> Testimony {
        Testimony {
            solver: prover.name().to_owned(),
            version: prover.version().to_owned(),
            command: String::new(),
            form: Form::default(),
            answers: Vec::new(),
            model: String::new(),
            verdict: ModelVerdict::None,
            own_check: None,
            check_command: None,
            check_seconds: 0.0,
            crashed_once: None,
            timed,
        }
    }

    /// What `prover` answered to a script among others, without a model, in so many CPU seconds.
    pub(crate) fn in_passing(prover: &dyn Prover, answer: Answer, cpu_seconds: f64) -> Testimony {
        let answers = vec![answer.name().to_owned()];
        let timed = Timed { answer, cpu_seconds, wall_seconds: 0.0, peak_memory_bytes: 0 };
        Testimony { answers, ..Testimony::new(prover, timed) }
    }

    /// Asks `prover` about `script`, with this CPU time for each run.
    pub(crate) fn of(
        prover: &dyn Prover,
        script: &Script,
        limit: Duration,
        interrupt: &Interrupt,
    ) -> Result<Testimony, OracleError> {
        let ModelReply { reply, form } = prover.ask_for_model(script, limit, interrupt)?;
        let asked = form.of(script);
        // A run that somebody killed says nothing, whatever it printed before; nor does one that is
        // to be ignored.
        let says_nothing = reply.timed.answer.is_refusal()
            || matches!(reply.timed.answer, Answer::Killed | Answer::Ignored(_));
        // More answers than queries are the output of other commands, and nobody can tell which is
        // which.
        let answers = Some(answers_in(&reply.output))
            .filter(|it| !says_nothing && it.len() <= script.queries().count().max(1))
            .unwrap_or_default();
        let mut testimony = Testimony {
            command: reply.command,
            form,
            answers,
            ..Testimony::new(prover, reply.timed)
        };
        if matches!(testimony.timed.answer, Answer::Crash(_)) {
            return testimony.of_crash(prover, script, &reply.output, limit, interrupt);
        }
        if asking_for_model(script).is_none() || testimony.timed.answer != Answer::Sat {
            return Ok(testimony);
        }
        let printed = model_in(&reply.output);
        printed.clone_into(&mut testimony.model);
        testimony.verdict = match printed {
            // The assertions of a script that declares nothing have their values without one.
            "" if script.declarations().next().is_some() => ModelVerdict::None,
            printed => verdict(printed, script, prover.dialect()),
        };
        if testimony.verdict != ModelVerdict::Satisfies && prover.checks_models() {
            let question = Question { script: &asked, seed: None, limit, check_model: true };
            let checked = prover.ask(&question, interrupt)?;
            testimony.check_seconds = checked.timed.cpu_seconds;
            testimony.check_command = Some(checked.command);
            testimony.own_check = Some(checked.timed.answer);
        }
        Ok(testimony)
    }

    /// What a crash is about: the script itself, which a reader asks first, or the question for a
    /// model, or nobody can tell, because it does not come again. `output` is what was printed when
    /// it came.
    fn of_crash(
        mut self,
        prover: &dyn Prover,
        script: &Script,
        output: &str,
        limit: Duration,
        interrupt: &Interrupt,
    ) -> Result<Testimony, OracleError> {
        let asked = self.form.of(script);
        let again = prover.ask(&Question::new(&asked, limit), interrupt)?;
        self.check_seconds = again.timed.cpu_seconds;
        if matches!(again.timed.answer, Answer::Crash(_)) {
            self.timed.answer = again.timed.answer;
            self.command = again.command;
            self.form.model = false;
            return Ok(self);
        }
        if self.form.model {
            // Without the question it was fine: because of the question, or because it seldom
            // crashes?
            let ModelReply { reply, form } = prover.ask_for_model(script, limit, interrupt)?;
            self.check_seconds += reply.timed.cpu_seconds;
            if form.model && matches!(reply.timed.answer, Answer::Crash(_)) {
                return Ok(self);
            }
        }
        self.crashed_once = Some(beginning_of(output));
        Ok(self)
    }

    /// The message of a crash, and what was asked when it came.
    pub(crate) fn crash(&self) -> Option<(&str, CrashOn)> {
        match (&self.timed.answer, &self.own_check) {
            (Answer::Crash(message), _) if self.crashed_once.is_some() => {
                Some((message, CrashOn::Once))
            }
            (Answer::Crash(message), _) if self.form.model => Some((message, CrashOn::Model)),
            (Answer::Crash(message), _) => Some((message, CrashOn::Script)),
            (_, Some(Answer::Crash(message))) => Some((message, CrashOn::OwnCheck)),
            _ => None,
        }
    }

    /// Whether this is its answer to that query.
    pub(super) fn says(&self, query: usize, answer: &str) -> bool {
        self.answers.get(query).is_some_and(|it| it == answer)
    }

    /// Its answers, whether its model is wrong, and whether it crashes.
    pub(crate) fn symptom(&self) -> (&[String], bool, bool) {
        (&self.answers, self.model_is_wrong(), self.crash().is_some())
    }

    /// CPU seconds of all runs.
    pub(crate) fn seconds(&self) -> f64 {
        self.timed.cpu_seconds + self.check_seconds
    }

    /// Whether the solver says `sat` with a model that does not hold, by our evaluator or by its
    /// own check.
    pub(crate) fn model_is_wrong(&self) -> bool {
        matches!(self.verdict, ModelVerdict::Refuted(_)) || self.own_refutation().is_some()
    }

    /// What the solver's own check says against its model.
    pub(super) fn own_refutation(&self) -> Option<&str> {
        match (&self.timed.answer, &self.own_check) {
            (Answer::InvalidModel(why), _) | (_, Some(Answer::InvalidModel(why))) => Some(why),
            _ => None,
        }
    }
}

/// What is kept of an output as evidence.
fn beginning_of(output: &str) -> String {
    output[..output.floor_char_boundary(MOST_PRINTED)].trim_end().to_owned()
}

/// The answers among the lines of an output.
fn answers_in(output: &str) -> Vec<String> {
    output.lines().filter_map(Answer::said).map(|it| it.name().to_owned()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::defects::oracle::model::without_own_options;
    use crate::defects::oracle::prover::Reply;
    use msf_smt::smtlib::dialect::Dialect;

    /// Refuses scripts with options, and finds its own models wrong.
    #[derive(Debug)]
    struct Picky;

    impl Picky {
        fn reply(answer: Answer, output: &str) -> Reply {
            let timed = Timed::new(answer, 0.0);
            Reply { timed, command: "picky".to_owned(), output: output.to_owned() }
        }
    }

    impl Prover for Picky {
        fn name(&self) -> &'static str {
            "picky"
        }

        fn version(&self) -> &'static str {
            "1"
        }

        fn dialect(&self) -> Dialect {
            Dialect::SmtLib26
        }

        fn ask(&self, question: &Question<'_>, _: &Interrupt) -> Result<Reply, OracleError> {
            let refused = without_own_options(question.script).is_some();
            let answer = if refused {
                Answer::Rejected("no".to_owned())
            } else {
                Answer::InvalidModel("wrong".to_owned())
            };
            Ok(Picky::reply(answer, ""))
        }

        fn ask_for_model(
            &self,
            _: &Script,
            _: Duration,
            _: &Interrupt,
        ) -> Result<ModelReply, OracleError> {
            let reply = Picky::reply(Answer::Sat, "sat\n");
            Ok(ModelReply { reply, form: Form { plain: true, model: false } })
        }
    }

    #[test]
    fn a_solver_checks_its_model_of_what_it_was_asked() {
        let own =
            Script::read("(set-option :mine true)(declare-const x Int)(assert (> x 0))(check-sat)");
        let testimony = Testimony::of(&Picky, &own, Duration::from_secs(1), &Interrupt::new())
            .expect("nothing is run");
        assert_eq!(testimony.own_check, Some(Answer::InvalidModel("wrong".to_owned())));
    }
}
