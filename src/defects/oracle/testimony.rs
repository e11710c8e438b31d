//! What one solver says about one script: its answers, its models and optima, and what it makes
//! of its own models when it checks them.

use std::collections::BTreeMap;
use std::ops::AddAssign;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::OracleError;
use super::optima::{Optimum, read_optima};
use super::prover::{Form, ModelReply, Prover, Question, Reply};
use super::queries::{spread, up_to};
use super::responses::{Response, list_valid_responses};
use super::worth::{CheckedModel, ModelVerdict, check_models};
use msf_smt::semantics::evaluate::Limits;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;

/// Bytes that are kept of what was printed before a crash.
const MOST_PRINTED: usize = 1000;
/// A run that only adds the models to known answers gets so many times their limit.
const MODEL_FACTOR: u32 = 2;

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
    /// One for each `sat`, in order.
    #[serde(flatten, with = "super::model_keys")]
    pub models: Vec<CheckedModel>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub optima: Vec<Optimum>,
    /// What the solver answers when it is to check its own models; asked only where our evaluator
    /// did not confirm them all.
    pub own_check: Option<Answer>,
    /// The query whose model the solver itself has refuted, if it has.
    #[serde(default, skip_serializing_if = "num_traits::Zero::is_zero")]
    pub refuted_query: usize,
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
            models: Vec::new(),
            optima: Vec::new(),
            own_check: None,
            refuted_query: 0,
            check_command: None,
            check_seconds: 0.0,
            crashed_once: None,
            timed,
        }
    }

    /// What `prover` said of a script among others, in so many CPU seconds.
    pub(crate) fn in_passing(
        prover: &dyn Prover,
        script: &Script,
        response: Response<'_>,
        cpu_seconds: f64,
    ) -> Testimony {
        let answer = response.answer.clone();
        let answers = vec![answer.name().to_owned()];
        let models = check_models(script, &[response], prover.dialect(), Limits::SMALL);

        let timed = Timed { answer, cpu_seconds, wall_seconds: 0.0, peak_memory_bytes: 0 };
        Testimony { answers, models, ..Testimony::new(prover, timed) }
    }

    /// The models and optima behind the answers of an earlier run, whose time is not counted.
    pub(crate) fn after_run(
        prover: &dyn Prover,
        script: &Script,
        answers: &[Answer],
        limit: Duration,
        interrupt: &Interrupt,
    ) -> Result<Testimony, OracleError> {
        let answers = answers.iter().map(|it| it.name().to_owned()).collect();
        let testimony =
            Testimony { answers, ..Testimony::new(prover, Timed::new(Answer::Sat, 0.0)) };
        testimony.ask_again_for_models(prover, script, limit, interrupt)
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
            command: reply.command.clone(),
            form,
            answers,
            ..Testimony::new(prover, reply.timed.clone())
        };

        match testimony.timed.answer {
            Answer::Crash(_) => testimony.of_crash(prover, script, &reply.output, limit, interrupt),
            Answer::InvalidModel(_) => {
                testimony.refuted_query = find_refuted_query(prover, script, &reply);
                Ok(testimony)
            }
            _ if script.queries().nth(1).is_some() => {
                testimony.ask_again_for_models(prover, &asked, limit, interrupt)
            }
            Answer::Sat => {
                testimony.read_models(prover, &asked, &reply);
                testimony.ask_for_own_check(prover, &asked, limit, interrupt)
            }
            _ => Ok(testimony),
        }
    }

    /// Runs the script up to its last `sat` once more, with the question for each model.
    fn ask_again_for_models(
        mut self,
        prover: &dyn Prover,
        script: &Script,
        limit: Duration,
        interrupt: &Interrupt,
    ) -> Result<Testimony, OracleError> {
        let Some(last) = self.answers.iter().rposition(|it| it == "sat") else { return Ok(self) };
        let script = &up_to(script, last, |_| true);
        let Some(asking) = prover.add_model_questions(script, &|it| self.says(it, "sat")) else {
            self.add_models(Vec::new());
            return self.ask_for_own_check(prover, script, limit, interrupt);
        };

        let ask = || prover.print_models(&asking, MODEL_FACTOR * limit, interrupt);
        let is_crash = |reply: &Reply| matches!(reply.timed.answer, Answer::Crash(_));
        let mut reply = ask()?;
        self.check_seconds += reply.timed.cpu_seconds;

        // A crash counts if it comes twice.
        if is_crash(&reply) {
            reply = ask()?;
            self.check_seconds += reply.timed.cpu_seconds;
        }
        self.form.model = true;
        self.command.clone_from(&reply.command);
        if is_crash(&reply) {
            self.timed.answer = reply.timed.answer;
            return Ok(self);
        }

        self.read_models(prover, script, &reply);
        self.ask_for_own_check(prover, script, limit, interrupt)
    }

    fn read_models(&mut self, prover: &dyn Prover, script: &Script, reply: &Reply) {
        let says_nothing = matches!(reply.timed.answer, Answer::Killed | Answer::Ignored(_));
        let responses = if says_nothing { Vec::new() } else { list_valid_responses(&reply.output) };
        self.add_models(check_models(script, &responses, prover.dialect(), Limits::default()));

        let mut optima = read_optima(script, &reply.command, &reply.output);
        optima.retain(|it| it.query < responses.len() && self.says(it.query, "sat"));
        self.optima = optima;
    }

    /// Gives each `sat` its model among these, or else an empty one.
    fn add_models(&mut self, printed: Vec<CheckedModel>) {
        let mut printed: BTreeMap<usize, CheckedModel> =
            printed.into_iter().map(|it| (it.query, it)).collect();
        let missing =
            |query| CheckedModel { query, text: String::new(), verdict: ModelVerdict::None };

        let satisfied = (0..self.answers.len()).filter(|&it| self.says(it, "sat"));
        self.models =
            satisfied.map(|it| printed.remove(&it).unwrap_or_else(|| missing(it))).collect();
    }

    fn ask_for_own_check(
        mut self,
        prover: &dyn Prover,
        script: &Script,
        limit: Duration,
        interrupt: &Interrupt,
    ) -> Result<Testimony, OracleError> {
        if self.models.iter().all(|it| it.verdict == ModelVerdict::Satisfies)
            || !prover.checks_models()
        {
            return Ok(self);
        }

        let checked =
            prover.ask(&Question { script, seed: None, limit, check_model: true }, interrupt)?;
        self.check_seconds += checked.timed.cpu_seconds;
        self.refuted_query = find_refuted_query(prover, script, &checked);

        // Where both have looked at a model, our evaluator decides.
        let is_overruled = matches!(checked.timed.answer, Answer::InvalidModel(_))
            && (self.holds(self.refuted_query) || !self.says(self.refuted_query, "sat"));
        // A run that ends well but has lost a `sat` has not checked that model.
        let answers =
            spread(script.queries().count(), checked.output.lines(), &checked.timed.answer);
        let has_ended = checked.timed.answer.is_given();
        let lacks_model =
            has_ended && self.models.iter().any(|it| answers.get(it.query) != Some(&Answer::Sat));

        if !is_overruled && !lacks_model {
            self.check_command = Some(checked.command);
            self.own_check = Some(checked.timed.answer);
        }
        Ok(self)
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
    pub(crate) fn says(&self, query: usize, answer: &str) -> bool {
        self.answers.get(query).is_some_and(|it| it == answer)
    }

    pub(crate) fn find_model(&self, query: usize) -> Option<&CheckedModel> {
        Some(&self.models[self.models.binary_search_by_key(&query, |it| it.query).ok()?])
    }

    /// The model that it has printed for a query; empty if there is none.
    pub(crate) fn model(&self, query: usize) -> &str {
        self.find_model(query).map_or("", |it| &it.text)
    }

    /// Whether its model proves that a query is satisfiable.
    pub(crate) fn holds(&self, query: usize) -> bool {
        self.find_model(query).is_some_and(|it| it.verdict == ModelVerdict::Satisfies)
    }

    /// Whether it says `sat` to each query, and proves that.
    pub(crate) fn proves_all(&self) -> bool {
        !self.answers.is_empty() && (0..self.answers.len()).all(|query| self.holds(query))
    }

    /// Its answers and optima, the queries with a wrong model, and whether it crashes.
    pub(crate) fn symptom(&self) -> (&[String], Vec<&str>, Vec<usize>, bool) {
        let optima = self.optima.iter().map(|it| it.value.as_str()).collect();
        (&self.answers, optima, self.list_wrong_models(), self.crash().is_some())
    }

    /// CPU seconds of all runs.
    pub(crate) fn seconds(&self) -> f64 {
        self.timed.cpu_seconds + self.check_seconds
    }

    /// Whether the solver says `sat` to a query with a model that does not hold, by our evaluator
    /// or by its own check.
    pub(crate) fn has_wrong_model(&self, query: usize) -> bool {
        self.find_model(query).is_some_and(|it| matches!(it.verdict, ModelVerdict::Refuted(_)))
            || (self.own_refutation().is_some() && self.refuted_query == query)
    }

    /// The queries with such a model.
    pub(crate) fn list_wrong_models(&self) -> Vec<usize> {
        let queries = 0..self.answers.len().max(self.refuted_query + 1);
        queries.filter(|&query| self.has_wrong_model(query)).collect()
    }

    pub(crate) fn model_is_wrong(&self) -> bool {
        !self.list_wrong_models().is_empty()
    }

    /// How many of its models were checked, and by whom.
    pub(crate) fn count_models(&self) -> ModelCounts {
        let is_evaluated = |it: &&CheckedModel| {
            matches!(it.verdict, ModelVerdict::Satisfies | ModelVerdict::Refuted(_))
        };
        let evaluated = self.models.iter().filter(is_evaluated).count();
        let unchecked = self.list_unchecked_models().count();

        let by_solver = self.models.len() - evaluated - unchecked;
        ModelCounts { evaluated, by_solver, unchecked }
    }

    /// The query of each model that nobody has checked, and why our evaluator has not.
    pub(crate) fn list_unchecked_models(&self) -> impl Iterator<Item = (usize, &str)> {
        // The solver's own check ends at the first model that it refutes.
        let checked_before = match &self.own_check {
            Some(Answer::InvalidModel(_)) => self.refuted_query + 1,
            Some(answer) if answer.is_given() => usize::MAX,
            _ => 0,
        };

        self.models.iter().filter(move |it| it.query >= checked_before).filter_map(|it| {
            match &it.verdict {
                ModelVerdict::Satisfies | ModelVerdict::Refuted(_) => None,
                ModelVerdict::None => Some((it.query, "the solver printed no model")),
                ModelVerdict::Open(why) | ModelVerdict::Unreadable(why) => {
                    Some((it.query, why.as_str()))
                }
            }
        })
    }

    /// What the solver's own check says against its model.
    pub(super) fn own_refutation(&self) -> Option<&str> {
        match (&self.timed.answer, &self.own_check) {
            (Answer::InvalidModel(why), _) | (_, Some(Answer::InvalidModel(why))) => Some(why),
            _ => None,
        }
    }
}

/// Who has checked the models of some `sat` answers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ModelCounts {
    /// Our evaluator has decided these.
    pub(crate) evaluated: usize,
    /// Only the solver itself has checked these.
    pub(crate) by_solver: usize,
    pub(crate) unchecked: usize,
}

impl AddAssign for ModelCounts {
    fn add_assign(&mut self, other: Self) {
        self.evaluated += other.evaluated;
        self.by_solver += other.by_solver;
        self.unchecked += other.unchecked;
    }
}

/// The query at which a solver's own check has failed. Z3 prints the answer first, and the others
/// fail in its place.
fn find_refuted_query(prover: &dyn Prover, script: &Script, reply: &Reply) -> usize {
    let Answer::InvalidModel(message) = &reply.timed.answer else { return 0 };
    let before = reply.output.lines().take_while(|line| !line.trim().starts_with(message));
    let answered = before.filter_map(Answer::said).count();

    let query = answered.saturating_sub(usize::from(prover.family().starts_with("z3")));
    query.min(script.queries().count().saturating_sub(1))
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
