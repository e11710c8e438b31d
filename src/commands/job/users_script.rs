//! A user's own script: all of its commands, also those that only a solver can read.

use std::path::Path;
use std::sync::OnceLock;
use std::time::Duration;

use anyhow::ensure;

use super::input::{dialect_in_run, with_query};
use super::solvers::provided;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::all_commands::AllCommands;
use crate::defects::oracle::commands::{asks_anything, computes, further_commands, with_only};
use crate::defects::oracle::judge::Judge;
use crate::defects::oracle::model::remove_idle_printing;
use crate::defects::oracle::omissions::{describe_idle_printing, describe_queries_after_exit};
use crate::defects::oracle::optima::ask_for_optima;
use crate::defects::oracle::prover::{InstalledProver, Prover, Question};
use msf_smt::smtlib::expression::children;
use msf_smt::smtlib::parser::{ParseOptions, parse_keeping};
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::symbol::Symbol;
use msf_smt::text::log::place_in_file;
use msf_smt::text::spelling::check_spelling;
use msf_solvers::evaluate::written::with_needed_logic;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::SolverSpec;
use msf_solvers::solver::provision::{Cache, find, find_any, known_profiles};
use msf_support::note;

/// CPU time in which a solver reads a script.
const READING: Duration = Duration::from_secs(5);

/// A user's script as solvers get it.
#[derive(Debug)]
pub(crate) struct Runnable {
    pub(crate) script: Script,
    /// A sentence for each kind of command that is left out.
    pub(crate) omissions: Vec<String>,
}

/// Reads scripts for some solvers. It looks for them only when a script needs their word.
#[derive(Debug)]
pub(crate) struct Reader<'a> {
    /// Without any, the installed Z3 and cvc5 are asked.
    specs: &'a [SolverSpec],
    profiles: Option<&'a Path>,
    interrupt: &'a Interrupt,
    /// It times the commands of a script.
    judge: Judge<'a>,
    solvers: OnceLock<Vec<InstalledProver>>,
}

impl<'a> Reader<'a> {
    pub(crate) fn new(
        specs: &'a [SolverSpec],
        profiles: Option<&'a Path>,
        interrupt: &'a Interrupt,
    ) -> Self {
        Reader {
            specs,
            profiles,
            interrupt,
            judge: Judge::new(interrupt),
            solvers: OnceLock::new(),
        }
    }

    pub(crate) fn with_judge(self, judge: Judge<'a>) -> Self {
        Reader { judge, ..self }
    }

    /// The script with all commands that may take time. Our parser's error stands unless a solver
    /// reads the script.
    pub(crate) fn whole(&self, file: &Path, text: &str) -> anyhow::Result<Script> {
        Ok(self.read(file, text)?.script)
    }

    fn read(&self, file: &Path, text: &str) -> anyhow::Result<Runnable> {
        let options = ParseOptions { dialect: dialect_in_run(file, text) };
        let (mut script, unchecked) =
            parse_keeping(text, &file.display().to_string(), options).map_err(place_in_file)?;
        check_spelling(file, text, &script)?;

        let omissions = [describe_queries_after_exit(text), describe_idle_printing(&script)];
        let omissions = omissions.into_iter().flatten().collect();
        remove_idle_printing(&mut script);

        if let Some(error) = unchecked.map(place_in_file) {
            let unasked = without_work(&script);
            let question = Question::new(&unasked, READING);
            let reads = |solver: &&InstalledProver| {
                solver.ask(&question, self.interrupt).is_ok_and(|reply| {
                    !reply.timed.answer.is_refusal() && reply.timed.answer != Answer::Killed
                })
            };
            let Some(solver) = self.solvers().iter().find(reads) else { return Err(error.into()) };
            note::on_script(&format!(
                "{error}. {} does not refuse its declarations and terms, so the script runs as it \
                 is written",
                solver.name()
            ));
        }
        Ok(Runnable { script, omissions })
    }

    /// The whole script, if it gives a solver anything to do. It asks for its optima.
    pub(crate) fn runnable(&self, file: &Path, text: &str) -> anyhow::Result<Runnable> {
        let Runnable { script, omissions } = self.read(file, text)?;
        // Solvers say something of nothing, too.
        ensure!(
            !script.commands.is_empty(),
            "{}: it holds no command, so it is no script",
            file.display()
        );

        let mut script = if asks_anything(&script) { script } else { with_query(file, script)? };
        ask_for_optima(&mut script);
        Ok(Runnable { script, omissions })
    }

    /// The script without the commands that only print, unless one of them is what the first solver
    /// is slow on.
    pub(crate) fn slow_part(
        &self,
        file: &Path,
        text: &str,
        limit: Duration,
    ) -> anyhow::Result<Script> {
        self.up_to_slow_command(file, &with_query(file, self.whole(file, text)?)?, limit)
    }

    pub(crate) fn up_to_slow_command(
        &self,
        file: &Path,
        whole: &Script,
        limit: Duration,
    ) -> anyhow::Result<Script> {
        let target = self.solvers().first();
        // The reduced script must run as it is written.
        let with_logic = target.and_then(|target| with_needed_logic(whole, target.solver()));
        let whole = with_logic.as_ref().unwrap_or(whole);

        let target = target.filter(|_| !further_commands(whole).is_empty());
        let slow = match target.map(|target| AllCommands::of(whole, target, limit, self.judge)) {
            Some(Err(OracleError::Interrupted)) if !self.interrupt.is_set() => {
                note::on_script(&format!(
                    "{}: commands such as get-value are left out, because --budget is too short \
                     to time them",
                    file.display()
                ));
                None
            }
            run => run.transpose()?.and_then(|run| run.slow),
        };

        let Some(slow) = slow else {
            return Ok(with_only(whole, &[]).into_owned());
        };
        note::on_script(&format!("{}: the slow command is {}", file.display(), slow.text));
        Ok(slow.script)
    }

    fn solvers(&self) -> &[InstalledProver] {
        self.solvers.get_or_init(|| {
            let solvers = self.find_solvers().unwrap_or_default();
            solvers.into_iter().map(InstalledProver::new).collect()
        })
    }

    /// The job that needs a solver tests it, and reports it if it is missing or broken.
    fn find_solvers(&self) -> Option<Vec<Solver>> {
        let cache = Cache::locate().ok()?;
        let profiles = known_profiles(self.profiles, &cache).ok()?;

        if self.specs.is_empty() {
            let usual = ["z3", "cvc5"].into_iter().filter_map(|name| SolverSpec::parse(name).ok());
            return Some(usual.filter_map(|spec| find_any(&spec, &profiles, &cache)).collect());
        }

        let named = self.specs.iter().filter_map(|spec| {
            let installed = find(spec, &profiles, &cache).ok();
            installed.or_else(|| provided(spec, &profiles, self.interrupt).ok())
        });
        Some(named.collect())
    }
}

/// The script that a solver only has to read. A query that does not check stays. The terms of such
/// a `get-value` are asserted, because the solver has no model to print.
fn without_work(script: &Script) -> Script {
    let assert = |term| Command::Other(Symbol::new(&format!("(assert (= {term} {term}))")));
    let replace = |command: &Command| match command {
        Command::Other(text) if command.is_other("get-value") => {
            let terms = children(text.as_str()).and_then(|parts| children(parts.get(1)?));
            terms.into_iter().flatten().map(assert).collect()
        }
        _ if computes(command) || (command.is_query() && !command.is_unread_query()) => Vec::new(),
        _ => vec![command.clone()],
    };
    Script {
        commands: script.commands.iter().flat_map(replace).collect(),
        terms: script.terms.clone(),
    }
}
