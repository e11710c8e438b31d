//! A test as Z3's or cvc5's regression suite stores it, and as that suite runs it.

use std::fmt::Write;

use super::export::Format;
use crate::defects::excerpts::MOST_IN_LINE;
use crate::defects::oracle::OracleError;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::printer::{PrintError, PrintOptions, print};
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::symbol::Symbol;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::file_options;
use msf_solvers::solver::installed::{Solver, needs_expert_arrays};
use msf_solvers::solver::process::{Interrupt, Limits, Run};
use msf_solvers::solver::profile::{Profiles, SolverSpec};
use msf_solvers::solver::tactic;
use msf_support::text::shortened;

/// CPU seconds of each run. A suite waits for minutes.
pub(super) const PATIENCE_SECONDS: f64 = 10.0;

/// A further run that cvc5's `run_regression.py` makes of a test by default.
struct Tester {
    name: &'static str,
    /// It applies if the test expects one of these.
    answers: &'static [&'static str],
    arguments: &'static [&'static str],
}

const TESTERS: [Tester; 3] = [
    Tester { name: "unsat-core", answers: &["unsat"], arguments: &["--check-unsat-cores"] },
    Tester {
        name: "proof",
        answers: &["unsat"],
        arguments: &["--check-proofs", "--proof-check=lazy"],
    },
    Tester { name: "model", answers: &["sat", "unknown"], arguments: &["--debug-check-models"] },
];

#[derive(Clone, Debug)]
pub(crate) struct SuiteTest {
    pub(super) format: Format,
    /// The `COMMAND-LINE` of cvc5's suite. Z3's has none.
    pub(super) arguments: Vec<String>,
    /// The testers of cvc5's suite that the good version fails.
    disabled: Vec<&'static str>,
    /// Whether cvc5's `safe` builds must skip it.
    is_unrestricted: bool,
    /// The commands before the script.
    settings: String,
    script: String,
    /// Standard output. Standard error must be empty.
    pub(super) expected: String,
}

/// A solver's run of a test.
pub(super) struct Trial {
    pub(super) answer: Answer,
    pub(super) run: Run,
}

impl SuiteTest {
    /// A test for the solver `found_in`, whose options become part of it.
    pub(super) fn new(
        format: Format,
        script: &Script,
        answers: &[Answer],
        found_in: Option<&SolverSpec>,
    ) -> Result<Self, PrintError> {
        let confined = file_options::remove_from(script);
        let script = confined.as_ref().map_or(script, |(script, _)| script);

        let test = SuiteTest {
            format,
            arguments: Vec::new(),
            disabled: Vec::new(),
            is_unrestricted: false,
            settings: String::new(),
            script: String::new(),
            expected: answers.iter().flat_map(|it| [it.name(), "\n"]).collect(),
        };
        match format {
            Format::Z3 => test.for_z3(script, found_in),
            Format::Cvc5 => test.for_cvc5(script, found_in),
        }
    }

    fn for_z3(mut self, script: &Script, spec: Option<&SolverSpec>) -> Result<Self, PrintError> {
        let profile = spec.and_then(|it| Profiles::built_in().get(it).ok());
        let of_profile = profile.iter().flat_map(|(profile, _)| &profile.arguments);
        let arguments = of_profile.chain(spec.into_iter().flat_map(SolverSpec::arguments));

        let options = arguments.filter(|it| !it.starts_with('-'));
        for (name, value) in options.filter_map(|it| it.split_once('=')) {
            let bar = if value.contains(' ') { "|" } else { "" };
            self = self.with_option(name, format!("{bar}{value}{bar}"));
        }

        let text = script.to_text(Dialect::SmtLib26)?;
        self.script = tactic::asked(&text, spec.and_then(SolverSpec::tactic)).into_owned();
        Ok(self)
    }

    fn for_cvc5(mut self, script: &Script, spec: Option<&SolverSpec>) -> Result<Self, PrintError> {
        let mut script = without_tactics(script);
        // Without a logic cvc5 warns.
        if script.logic().is_none() {
            script.commands.insert(0, Command::SetLogic(Symbol::new("ALL")));
        }
        let logic_names = vec![(Symbol::new("QF_S"), Symbol::new("QF_SLIA"))];
        self.script = print(&script, Dialect::SmtLib26, &PrintOptions { logic_names })?;

        let own = spec.into_iter().flat_map(SolverSpec::arguments);
        self.arguments.extend(own.skip_while(|it| !it.starts_with("--")).cloned());
        if script.is_incremental() {
            self = self.with_argument("--incremental");
        }
        if needs_expert_arrays(&self.script) {
            self = self.with_argument("--arrays-exp");
            self.is_unrestricted = true;
        }
        Ok(self)
    }

    pub(super) fn with_option(mut self, name: &str, value: impl std::fmt::Display) -> Self {
        let _ = writeln!(self.settings, "(set-option :{name} {value})");
        self
    }

    pub(super) fn with_argument(mut self, argument: &str) -> Self {
        if !self.arguments.iter().any(|it| it == argument) {
            self.arguments.push(argument.to_owned());
        }
        self
    }

    pub(super) fn with_last_command(mut self, command: &str) -> Self {
        let _ = writeln!(self.script, "{command}");
        self
    }

    fn text(&self) -> String {
        let mut text = String::new();
        if self.format == Format::Cvc5 {
            if self.is_unrestricted {
                text += "; REQUIRES: unrestricted-mode\n";
            }
            if !self.arguments.is_empty() {
                let _ = writeln!(text, "; COMMAND-LINE: {}", self.arguments.join(" "));
            }
            text.extend(self.disabled.iter().flat_map(|name| ["; DISABLE-TESTER: ", name, "\n"]));
            text.extend(self.expected.lines().flat_map(|line| ["; EXPECT: ", line, "\n"]));
        }
        text + &self.settings + &self.script
    }

    /// Its files, each by the end of its name.
    pub(crate) fn files(&self) -> Vec<(&'static str, String)> {
        let expected = (self.format == Format::Z3).then(|| ("expected.out", self.expected.clone()));
        [("smt2", self.text())].into_iter().chain(expected).collect()
    }

    /// The solver gets the file and the suite's arguments, and nothing that we would add.
    pub(super) fn run(&self, solver: &Solver, interrupt: &Interrupt) -> Result<Trial, OracleError> {
        let mut plain = solver.clone();
        plain.profile.epilogue.clear();
        plain.profile.incremental.clear();
        plain.spec.options = match self.format {
            Format::Z3 => vec!["model_validate=true".to_owned()],
            Format::Cvc5 => self.arguments.clone(),
        };

        let (answer, run) = plain.solve(&self.text(), &Limits::cpu(PATIENCE_SECONDS), interrupt)?;
        if answer == Answer::Interrupted {
            return Err(OracleError::Interrupted);
        }
        Ok(Trial { answer, run })
    }

    /// Runs the good version in safe mode and with the suite's further testers, and exempts the test
    /// from those that it fails.
    pub(super) fn add_exemptions(
        &mut self,
        good: &Solver,
        interrupt: &Interrupt,
    ) -> Result<(), OracleError> {
        if self.format != Format::Cvc5 {
            return Ok(());
        }

        if let Some(safe) = good.in_safe_mode() {
            self.is_unrestricted |= self.find_failure(&self.run(&safe, interrupt)?).is_some();
        }

        for tester in TESTERS {
            if !self.expected.split_whitespace().any(|it| tester.answers.contains(&it)) {
                continue;
            }

            let test =
                tester.arguments.iter().fold(self.clone(), |test, it| test.with_argument(it));
            if test.find_failure(&test.run(good, interrupt)?).is_some() {
                self.disabled.push(tester.name);
            }
        }
        Ok(())
    }

    /// Why the suite would fail this run; `None` if it passes. Both suites compare both streams.
    pub(super) fn find_failure(&self, Trial { answer, run }: &Trial) -> Option<String> {
        let Some([output, errors]) = run.whole_output() else {
            return Some(format!("it ends in {answer}"));
        };

        let mut expected = self.expected.lines();
        let unexpected = output.lines().find(|line| expected.next() != Some(line));
        match unexpected.or(errors.lines().next()) {
            Some(line) => Some(format!("it prints `{}`", shortened(line, MOST_IN_LINE))),
            None if expected.next().is_none() && run.succeeded() => None,
            None => Some(format!("it ends in {answer}")),
        }
    }
}

pub(super) fn without_tactics(script: &Script) -> Script {
    let mut script = script.clone();
    for command in script.commands.iter_mut().filter(|it| it.has_tactic()) {
        *command = Command::CheckSat;
    }
    script
}
