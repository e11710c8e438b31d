//! A solver on this machine as a prover.

use std::path::Path;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use super::{
    Form, ModelReply, OracleError, Prover, Question, Reply, Together, UNITS,
    add_only_model_question, one_by_one,
};
use crate::defects::oracle::model::{ask_for_models, without_own_options};
use crate::defects::oracle::refusal::name_command;
use crate::defects::oracle::responses::list_valid_responses;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::outline::find_commands;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::evaluate::written;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::installed::{RunOptions, Solver};
use msf_solvers::solver::process::{Interrupt, Limits};
use msf_support::shell::quote;

/// A solver on this machine, under the name that reports use.
#[derive(Clone, Debug)]
pub(crate) struct InstalledProver {
    name: String,
    solver: Solver,
    /// The same with a fork server, once somebody has asked for it; `None` inside if it can have
    /// none.
    served: OnceLock<Option<Arc<InstalledProver>>>,
    /// The command that it gets after each query.
    work_question: Option<&'static str>,
}

impl InstalledProver {
    /// Asks `solver`.
    pub(crate) fn new(solver: Solver) -> Self {
        InstalledProver {
            name: solver.label(),
            solver,
            served: OnceLock::new(),
            work_question: None,
        }
    }

    /// The same, whose output ends with its resource units after each query, if it counts any.
    pub(crate) fn counting_units(self) -> Self {
        InstalledProver { work_question: self.solver.work_question(), ..self }
    }

    /// The same, where these are messages of its crashes too, and outputs with those texts say
    /// nothing.
    pub(crate) fn with_texts(mut self, crashes: &[String], ignores: &[String]) -> Self {
        self.solver.profile.crashes.extend_from_slice(crashes);
        self.solver.profile.ignores.extend_from_slice(ignores);
        InstalledProver::new(self.solver)
    }

    /// The form of it that screens: with a fork server if it can have one, else itself.
    pub(crate) fn screening(&self, interrupt: &Interrupt) -> &InstalledProver {
        let served = || {
            let solver = self.solver.for_screening(interrupt);
            solver.is_served().then(|| {
                Arc::new(InstalledProver {
                    solver,
                    served: None.into(),
                    name: self.name.clone(),
                    ..*self
                })
            })
        };
        self.served.get_or_init(served).as_deref().unwrap_or(self)
    }

    /// The solver.
    pub(crate) fn solver(&self) -> &Solver {
        &self.solver
    }

    /// The command line as a reader can repeat it: the program's name, or the path of one that the
    /// user has somewhere, and the script as `instance.smt2`.
    fn command_line(&self, text: &str, options: RunOptions) -> String {
        let command = self.solver.command_for(text, Path::new("instance.smt2"), options);
        let is_the_users = self.solver.is_own_build();
        let name = command.program.file_name().filter(|_| !is_the_users);
        let program = name.unwrap_or(command.program.as_os_str());
        let words = std::iter::once(program)
            .chain(command.arguments.iter().map(std::ffi::OsString::as_os_str));
        words.map(|word| quote(&word.to_string_lossy())).collect::<Vec<_>>().join(" ")
    }
}

impl Prover for InstalledProver {
    fn name(&self) -> &str {
        &self.name
    }

    fn version(&self) -> &str {
        self.solver.version.as_str()
    }

    fn family(&self) -> &str {
        self.solver.profile.family()
    }

    fn executable(&self) -> Option<&Path> {
        Some(&self.solver.executable)
    }

    fn dialect(&self) -> Dialect {
        self.solver.profile.dialect
    }

    fn ask(&self, question: &Question<'_>, interrupt: &Interrupt) -> Result<Reply, OracleError> {
        self.run(question, Additions::None, interrupt)
    }

    fn ask_together(
        &self,
        scripts: &[&Script],
        limit: Duration,
        interrupt: &Interrupt,
    ) -> Result<Together, OracleError> {
        let print = |script: &&Script| {
            let asking = add_only_model_question(self, script);
            written::text_for(asking.as_ref().unwrap_or(script), &self.solver)
        };
        let texts: Result<Vec<String>, Answer> = scripts.iter().map(print).collect();
        let (Ok(texts), true) = (texts, self.solver.profile.resets) else {
            return one_by_one(self, scripts, limit, interrupt);
        };

        let options = RunOptions { model: true, ..RunOptions::default() };
        let text = texts.join("(reset)\n");
        let (answer, run) =
            self.solver.solve_with(&text, &Limits::for_models(limit), interrupt, options)?;
        if answer == Answer::Interrupted {
            return Err(OracleError::Interrupted);
        }

        let output = if run.truncated { String::new() } else { run.stdout_text() };
        let responses = list_valid_responses(&output).into_iter();
        let mut answers: Vec<_> =
            responses.map(|it| Some((it.answer, it.text.to_owned()))).collect();
        answers.resize(scripts.len(), None);
        Ok(Together { answers, seconds: run.cpu_seconds })
    }

    fn add_model_questions(
        &self,
        script: &Script,
        is_asked: &dyn Fn(usize) -> bool,
    ) -> Option<Script> {
        ask_for_models(script, &self.solver.profile.model, is_asked)
    }

    fn print_models(
        &self,
        asking: &Script,
        limit: Duration,
        interrupt: &Interrupt,
    ) -> Result<Reply, OracleError> {
        self.run(&Question::new(asking, limit), Additions::Model, interrupt)
    }

    fn ask_for_model(
        &self,
        script: &Script,
        limit: Duration,
        interrupt: &Interrupt,
    ) -> Result<ModelReply, OracleError> {
        let own_options_away = without_own_options(script);
        let mut refusal = None;
        // The more the solver may refuse the earlier: what is refused takes no time.
        for (script, plain) in
            std::iter::once((script, false)).chain(own_options_away.iter().map(|it| (it, true)))
        {
            let asking =
                add_only_model_question(self, script).map(|asking| (asking, Additions::Model));
            for (script, additions) in asking.into_iter().chain([(script.clone(), Additions::None)])
            {
                let question = Question::new(&script, limit);
                let reply = self.run(&question, additions, interrupt)?;
                let form = Form { plain, model: additions == Additions::Model };
                if !reply.timed.answer.is_refusal() {
                    if let Some(ModelReply { reply: Reply { timed, .. }, .. }) = &refusal {
                        let why = reason_in(timed.answer.detail());
                        msf_support::note::on_script(&format!(
                            "{} runs without the script's options and tactics, which it refuses: \
                             {why}",
                            self.name
                        ));
                    }
                    return Ok(ModelReply { reply, form });
                }
                if additions == Additions::None {
                    refusal.get_or_insert(ModelReply { reply, form });
                }
            }
        }
        if let Some(refusal) = refusal {
            return Ok(refusal);
        }
        let reply = self.ask(&Question::new(script, limit), interrupt)?;
        Ok(ModelReply { reply, form: Form::default() })
    }

    fn reacts_to_seed(&self) -> bool {
        self.solver.reacts_to_seed()
    }

    fn needs_logic(&self) -> bool {
        self.solver.needs_logic()
    }

    fn rename_logic<'a>(&'a self, logic: &'a str) -> &'a str {
        self.solver.logic(logic)
    }

    fn adapted(&self, script: &Script) -> Option<Script> {
        written::adapted(script, &self.solver)
    }

    fn arguments(&self) -> &[String] {
        &self.solver.profile.arguments
    }

    fn with_options(&self, options: &str) -> Option<Box<dyn Prover>> {
        Some(Box::new(InstalledProver::new(self.solver.trying(options))))
    }

    fn in_safe_mode(&self) -> Option<Box<dyn Prover>> {
        Some(Box::new(InstalledProver::new(self.solver.in_safe_mode()?)))
    }

    fn in_default_safe_mode(&self) -> Option<Box<dyn Prover>> {
        Some(Box::new(InstalledProver::new(self.solver.in_default_safe_mode()?)))
    }

    fn checks_models(&self) -> bool {
        !self.solver.profile.check_model.is_empty()
    }

    fn for_screening(&self, interrupt: &Interrupt) -> Option<&dyn Prover> {
        let screening = self.screening(interrupt);
        (!std::ptr::eq(screening, self)).then_some(screening)
    }
}

/// What of a script is ours, and not the user's.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Additions {
    /// Nothing.
    None,
    /// The questions for models, and what they need before.
    Model,
}

impl InstalledProver {
    fn run(
        &self,
        question: &Question<'_>,
        additions: Additions,
        interrupt: &Interrupt,
    ) -> Result<Reply, OracleError> {
        let Question { seed, check_model, script, limit } = *question;
        let incremental = script.is_incremental();
        let model = additions == Additions::Model;
        let text = written::text_for(script, &self.solver);
        let command = self.command_line(
            text.as_deref().unwrap_or_default(),
            RunOptions { seed, check_model, model, incremental, ..RunOptions::default() },
        );
        let text = match text {
            Ok(text) if !model && let Some(question) = self.work_question => {
                ask_after_queries(&text, question)
            }
            Ok(text) => text,
            Err(answer) => {
                let timed = Timed::new(answer, 0.0);
                return Ok(Reply { timed, command, output: String::new() });
            }
        };
        let limits =
            if model { Limits::for_models(limit) } else { Limits::cpu(limit.as_secs_f64()) };
        let options = RunOptions { seed, check_model, model, incremental, ..RunOptions::default() };
        let (answer, run) = self.solver.solve_with(&text, &limits, interrupt, options)?;
        if answer == Answer::Interrupted {
            return Err(OracleError::Interrupted);
        }
        let stands = (model && answer.is_refusal() && script.queries().nth(1).is_none())
            .then(|| Answer::before_refusal(&run, &self.solver.profile.crashes))
            .flatten();
        let (mut answer, mut output) = stands.unwrap_or_else(|| (answer, run.stdout_text()));
        // An error would hide that a part is missing, and the models would go to the wrong queries.
        if model && run.truncated {
            output.clear();
        }
        if let Answer::Rejected(message) = &mut answer {
            *message = name_command(message, &text);
        }

        // Readers of models and optima expect those right after an answer.
        let (units, rest): (String, String) = output
            .split_inclusive('\n')
            .partition(|line| line.starts_with(UNITS) && line.ends_with('\n'));
        Ok(Reply {
            timed: Timed::of(self.solver.within_own_limit(answer, &text, &run), &run),
            command,
            output: if units.is_empty() { rest } else { format!("{}\n{units}", rest.trim_end()) },
        })
    }
}

fn ask_after_queries(text: &str, question: &str) -> String {
    let commands = find_commands(text).into_iter();
    let queries = commands.filter(|it| it.name.is_some_and(|name| name.starts_with("check-sat")));

    let mut asked = String::new();
    let mut start = 0;
    for end in queries.map(|it| it.bytes.end) {
        asked.extend([&text[start..end], "\n", question]);
        start = end;
    }
    asked + &text[start..]
}

/// The words of a solver's error message, without the place, which differs between scripts.
fn reason_in(message: &str) -> &str {
    let line = message.lines().next().unwrap_or_default();
    let text = line.trim_start_matches("(error \"").trim_end_matches("\")");
    let text = text.trim_start_matches("Parse Error: ");
    text.split_once(": ").map_or(text, |(_, reason)| reason)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reason_has_no_place_and_no_brackets() {
        assert_eq!(reason_in("(error \"line 2 column 9: unknown tactic\")"), "unknown tactic");
        assert_eq!(reason_in("(error \"not implemented\nin f()\")"), "not implemented");
        assert_eq!(reason_in("(error \"Parse Error: a.smt2:2.15: no symbol\")"), "no symbol");
    }
}
