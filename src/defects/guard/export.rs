//! A test in the formats of Z3's and cvc5's regression suites.

use std::collections::BTreeSet;
use std::fmt::Write;
use std::time::Duration;

use super::test::Test;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::each_query::{Judge, plain_query};
use crate::defects::oracle::prover::{Prover, Question};
use crate::defects::oracle::testimony::Testimony;
use crate::defects::oracle::worth::ModelVerdict;
use crate::smt::smtlib::canonical::canonical_hash;
use crate::smt::smtlib::dialect::Dialect;
use crate::smt::smtlib::printer::{PrintError, PrintOptions, print};
use crate::smt::smtlib::script::{Command, Script};
use crate::smt::smtlib::symbol::Symbol;
use crate::solvers::solver::answer::Answer;
use crate::solvers::solver::process::Interrupt;
use crate::solvers::solver::profile::{Profiles, SolverSpec};
use crate::solvers::solver::tactic;

/// CPU time in which a solver reads a test.
const READING: Duration = Duration::from_millis(250);

#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub(crate) enum Format {
    /// NAME.smt2 and NAME.expected.out, for regressions/smt2 of z3test
    Z3,
    /// NAME.smt2 with EXPECT lines, for test/regress/cli
    Cvc5,
}

impl Test {
    /// The right answer to each query; `None` if one is not known. A `sat` needs a model that
    /// holds, or two solvers of different families, and an `unsat` the latter.
    pub(crate) fn verified_answers(
        &self,
        judge: Judge<'_>,
    ) -> Result<Option<Vec<Answer>>, OracleError> {
        let script = self.queries_alone();
        let verified = |query| {
            let single = plain_query(&script, query);
            let mut said = BTreeSet::new();
            for prover in judge.provers {
                let testimony = Testimony::of(*prover, &single, judge.limit, judge.interrupt)?;
                if testimony.verdict == ModelVerdict::Satisfies {
                    return Ok(Some(Answer::Sat));
                }
                if testimony.timed.answer.is_solved() && !testimony.model_is_wrong() {
                    said.insert((testimony.timed.answer.name(), prover.family()));
                }
            }
            let agreed = said
                .first()
                .zip(said.last())
                .filter(|(one, other)| one != other && one.0 == other.0);
            Ok(agreed.and_then(|((answer, _), _)| Answer::said(answer)))
        };
        self.expected
            .iter()
            .enumerate()
            .map(|(query, known)| known.clone().map_or_else(|| verified(query), |it| Ok(Some(it))))
            .collect()
    }

    /// Whether the format can state the options for which the answers hold.
    pub(crate) fn fits(&self, format: Format) -> bool {
        format == Format::Cvc5 || self.options.is_empty()
    }

    /// Whether it was found in another solver than the suite's, and the suite's refuses it.
    pub(crate) fn is_foreign_to(
        &self,
        own: &dyn Prover,
        interrupt: &Interrupt,
    ) -> Result<bool, OracleError> {
        let profile = self.found_in.as_ref().and_then(|it| Profiles::built_in().get(it).ok());
        if profile.is_none_or(|(profile, _)| profile.family() == own.family()) {
            return Ok(false);
        }
        let question = Question {
            script: &self.without_tactics(),
            seed: None,
            limit: READING,
            check_model: false,
        };
        Ok(own.ask(&question, interrupt)?.timed.answer.is_refusal())
    }

    fn without_tactics(&self) -> Script {
        let mut script = self.queries_alone().into_owned();
        script
            .commands
            .iter_mut()
            .filter(|it| it.has_tactic())
            .for_each(|it| *it = Command::CheckSat);
        script
    }

    /// The name of its files. Numbers of defects repeat from run to run, and the tests of all runs
    /// go into one suite.
    pub(crate) fn exported_name(&self) -> String {
        format!("fuzz-{:08x}", canonical_hash(&self.queries_alone()) as u32)
    }

    /// The files of the test, each by the end of its name.
    pub(crate) fn exported(
        &self,
        format: Format,
        answers: &[Answer],
    ) -> Result<Vec<(&'static str, String)>, PrintError> {
        let profile = self.found_in.as_ref().and_then(|it| Profiles::built_in().get(it).ok());
        let checks_model = self.checks_model && self.found_in.is_some() && answers == [Answer::Sat];
        let arguments = self.found_in.iter().flat_map(SolverSpec::arguments).map(String::as_str);
        let mut head = String::new();
        if format == Format::Z3 {
            let arguments = profile
                .iter()
                .flat_map(|(it, _)| &it.arguments)
                .map(String::as_str)
                .chain(arguments)
                .chain(checks_model.then_some("model_validate=true"));
            for (name, value) in
                arguments.filter(|it| !it.starts_with('-')).filter_map(|it| it.split_once('='))
            {
                let bar = if value.contains(' ') { "|" } else { "" };
                let _ = writeln!(head, "(set-option :{name} {bar}{value}{bar})");
            }
            let text = print(&self.queries_alone(), Dialect::SmtLib26, &PrintOptions::default())?;
            let text = tactic::asked(&text, self.found_in.as_ref().and_then(SolverSpec::tactic));
            return Ok(vec![
                ("smt2", head + &text),
                ("expected.out", answers.iter().flat_map(|it| [it.name(), "\n"]).collect()),
            ]);
        }
        let mut script = self.without_tactics();
        // Without a logic cvc5 warns, and its suite compares standard error too.
        if script.logic().is_none() {
            script.commands.insert(0, Command::SetLogic(Symbol::new("ALL")));
        }
        let text = print(
            &script,
            Dialect::SmtLib26,
            &PrintOptions { logic_names: vec![(Symbol::new("QF_S"), Symbol::new("QF_SLIA"))] },
        )?;
        let needed = [
            (script.is_incremental(), "--incremental"),
            (text.contains("(as const "), "--arrays-exp"),
            (checks_model, "--check-models"),
        ];
        let line: Vec<&str> = arguments
            .skip_while(|it| !it.starts_with("--"))
            .chain(self.options.iter().map(String::as_str))
            .chain(needed.into_iter().filter_map(|(is_needed, it)| is_needed.then_some(it)))
            .collect();
        if !line.is_empty() {
            let _ = writeln!(head, "; COMMAND-LINE: {}", line.join(" "));
        }
        head.extend(answers.iter().flat_map(|it| ["; EXPECT: ", it.name(), "\n"]));
        Ok(vec![("smt2", head + &text)])
    }
}
