//! Who can be asked about a script: a solver, or a table of answers in tests.

mod installed;

use std::borrow::Cow;
use std::fmt;
use std::path::Path;
use std::time::Duration;

pub(crate) use installed::InstalledProver;
use serde::{Deserialize, Serialize};

use super::model::{ask_for_models, without_own_options};
use super::responses::split_output;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::{Interrupt, ProcessError};
use msf_solvers::solver::profile::ModelQuestion;

/// How the line begins in which Z3 prints the resource units that it has used so far.
pub(super) const UNITS: &str = "(:rlimit ";

/// What keeps an oracle from its verdict: our own fault or the user's wish, never a solver's
/// failure.
#[derive(Debug, thiserror::Error)]
pub(crate) enum OracleError {
    /// The user interrupted; what is finished has been delivered.
    #[error("interrupted")]
    Interrupted,
    /// A solver could not be started.
    #[error(transparent)]
    Run(#[from] ProcessError),
}

/// The error of a thread that cannot be started.
pub(crate) fn no_thread(source: std::io::Error) -> OracleError {
    ProcessError::Start { program: "a further thread".into(), source }.into()
}

/// A script to be decided.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Question<'a> {
    /// The script.
    pub script: &'a Script,
    /// The solver's random seed; `None` leaves its default.
    pub seed: Option<u32>,
    /// CPU seconds.
    pub limit: Duration,
    /// Whether the solver is to check its own model of a satisfiable script: one that does not hold
    /// is [`Answer::InvalidModel`].
    pub check_model: bool,
}

impl<'a> Question<'a> {
    pub(crate) fn new(script: &'a Script, limit: Duration) -> Self {
        Question { script, seed: None, limit, check_model: false }
    }
}

/// What came of a question.
#[derive(Clone, Debug)]
pub(crate) struct Reply {
    /// The answer and what it cost.
    pub timed: Timed,
    /// The command line, with the solver's path shortened to the program's name.
    pub command: String,
    /// Standard output.
    pub output: String,
}

/// What of a script a solver was asked when it was asked for its model: what it refuses is left
/// away.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Form {
    /// The script's own options were left away, and `(check-sat)` stood in place of a question with
    /// a tactic.
    pub plain: bool,
    /// It was asked for its models.
    pub model: bool,
}

impl Form {
    /// `script` in this form, without the question for a model.
    pub(crate) fn of(self, script: &Script) -> Cow<'_, Script> {
        let plain = if self.plain { without_own_options(script) } else { None };
        plain.map_or(Cow::Borrowed(script), Cow::Owned)
    }
}

/// What came of asking about a script and for its model.
#[derive(Clone, Debug)]
pub(crate) struct ModelReply {
    /// The reply that counts.
    pub reply: Reply,
    /// What it is the reply to.
    pub form: Form,
}

/// What came of asking about several scripts in one process.
#[derive(Clone, Debug)]
pub(crate) struct Together {
    /// The answer to each script, with what was printed after it; none where that is not known.
    pub answers: Vec<Option<(Answer, String)>>,
    /// CPU seconds of all.
    pub seconds: f64,
}

/// A solver that can be asked.
pub(crate) trait Prover: fmt::Debug + Sync {
    /// The solver's name, as the user names it: `z3str3@4.8.10`.
    fn name(&self) -> &str;

    /// What the solver says its version is.
    fn version(&self) -> &str;

    /// Whose program it is: solvers of one family share their mistakes.
    fn family(&self) -> &str {
        self.name().split(|c: char| c == '@' || c.is_whitespace()).next().unwrap_or_default()
    }

    /// Its executable, if it has one.
    fn executable(&self) -> Option<&Path> {
        None
    }

    /// The arguments that it is started with, beside those in its name.
    fn arguments(&self) -> &[String] {
        &[]
    }

    /// The dialect that the solver reads and writes.
    fn dialect(&self) -> Dialect;

    /// Asks once. A script that cannot be written in the solver's dialect is answered
    /// `Unsupported`.
    fn ask(&self, question: &Question<'_>, interrupt: &Interrupt) -> Result<Reply, OracleError>;

    /// Asks about several scripts in as few processes as the solver can be asked in, and for
    /// their models. What is not answered with `sat`, `unsat` or `unknown` has no answer here.
    fn ask_together(
        &self,
        scripts: &[&Script],
        limit: Duration,
        interrupt: &Interrupt,
    ) -> Result<Together, OracleError> {
        one_by_one(self, scripts, limit, interrupt)
    }

    /// The script that asks for the models of these queries, as the solver is asked; `None` if the
    /// solver prints no model.
    fn add_model_questions(
        &self,
        script: &Script,
        is_asked: &dyn Fn(usize) -> bool,
    ) -> Option<Script> {
        ask_for_models(script, &ModelQuestion::default(), is_asked)
    }

    /// Asks about a script with such questions.
    fn print_models(
        &self,
        asking: &Script,
        limit: Duration,
        interrupt: &Interrupt,
    ) -> Result<Reply, OracleError> {
        self.ask(&Question::new(asking, limit), interrupt)
    }

    /// Asks about the script, and for its model, if the script has only one query. What the
    /// solver refuses of that, but not of the script, does not count: the answer stands, and the
    /// output then holds no model.
    fn ask_for_model(
        &self,
        script: &Script,
        limit: Duration,
        interrupt: &Interrupt,
    ) -> Result<ModelReply, OracleError> {
        let asking = add_only_model_question(self, script);
        let form = Form { plain: false, model: asking.is_some() };
        let script = asking.as_ref().unwrap_or(script);
        let reply = self.ask(&Question::new(script, limit), interrupt)?;
        Ok(ModelReply { reply, form })
    }

    /// Whether it can be made to check its own models.
    fn checks_models(&self) -> bool {
        true
    }

    /// Whether another random seed makes another search.
    fn reacts_to_seed(&self) -> bool {
        true
    }

    /// Whether it refuses a script without `set-logic`.
    fn needs_logic(&self) -> bool {
        false
    }

    /// The logic that it gets in place of this one.
    fn rename_logic<'a>(&'a self, logic: &'a str) -> &'a str {
        logic
    }

    /// The script without the options and tactics that it does not know, as it is asked; `None` if
    /// it knows all.
    fn adapted(&self, _script: &Script) -> Option<Script> {
        None
    }

    /// The same with further options, which blanks separate.
    fn with_options(&self, _options: &str) -> Option<Box<dyn Prover>> {
        None
    }

    /// The same in the mode that its maintainers want defects confirmed in, if it has one.
    fn in_safe_mode(&self) -> Option<Box<dyn Prover>> {
        None
    }

    /// That mode without the user's options, which it may refuse. It tells which features are
    /// experimental.
    fn in_default_safe_mode(&self) -> Option<Box<dyn Prover>> {
        self.in_safe_mode()
    }

    /// A faster form of it, whose replies are no evidence ([`Solver::for_screening`]); `None` if it
    /// has none.
    ///
    /// [`Solver::for_screening`]: msf_solvers::solver::installed::Solver::for_screening
    fn for_screening(&self, _interrupt: &Interrupt) -> Option<&dyn Prover> {
        None
    }
}

/// `None` for a script with several queries. Its answers come from a run as it is, because building
/// one model can change the answers after it.
fn add_only_model_question<P: Prover + ?Sized>(prover: &P, script: &Script) -> Option<Script> {
    script.queries().nth(1).is_none().then(|| prover.add_model_questions(script, &|_| true))?
}

/// Asks about each script in a process of its own, as [`Prover::ask_together`] does where it cannot
/// do better.
fn one_by_one<P: Prover + ?Sized>(
    prover: &P,
    scripts: &[&Script],
    limit: Duration,
    interrupt: &Interrupt,
) -> Result<Together, OracleError> {
    let mut together = Together { answers: Vec::with_capacity(scripts.len()), seconds: 0.0 };
    for script in scripts {
        let Reply { timed, output, .. } = prover.ask_for_model(script, limit, interrupt)?.reply;
        together.seconds += timed.cpu_seconds;
        let is_one = matches!(timed.answer, Answer::Sat | Answer::Unsat | Answer::Unknown(_));

        let printed = split_output(&output).1.first().map_or("", |it| it.text);
        together.answers.push(is_one.then(|| (timed.answer, printed.to_owned())));
    }
    Ok(together)
}

/// The prover that screens for this one: itself if it has no faster form.
pub(crate) fn screening<'a>(prover: &'a dyn Prover, interrupt: &Interrupt) -> &'a dyn Prover {
    prover.for_screening(interrupt).unwrap_or(prover)
}
