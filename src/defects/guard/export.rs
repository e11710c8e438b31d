//! Which tests can go into Z3's or cvc5's regression suite, and with which answers.

use std::collections::BTreeSet;

use super::suite_test::without_tactics;
use super::test::Test;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::each_query::AnswerCheck;
use crate::defects::oracle::judge::thresholds::SHORTEST_LIMIT;
use crate::defects::oracle::model::lists_optima;
use crate::defects::oracle::prover::{Prover, Question};
use crate::defects::oracle::queries::{has_warm_up, plain_query};
use crate::defects::oracle::testimony::Testimony;
use msf_smt::anonymous::Renaming;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::Profiles;

#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub(crate) enum Format {
    /// NAME.smt2 and NAME.expected.out, for regressions/smt2 of z3test
    Z3,
    /// NAME.smt2 with EXPECT lines, for test/regress/cli
    Cvc5,
}

impl Test {
    /// The right answer to each query; `None` if one is not known. A `sat` needs a model that
    /// holds, or two solvers of different families, and an `unsat` the latter. A warm-up that
    /// nobody decides gets `unknown`.
    pub(crate) fn verified_answers(
        &self,
        judge: AnswerCheck<'_>,
    ) -> Result<Option<Vec<Answer>>, OracleError> {
        let script = self.queries_alone();
        let verified = |query| {
            if query > 0 && lists_optima(&script, "") {
                return Ok(None);
            }

            let single = plain_query(&script, query);
            let mut said = BTreeSet::new();
            for prover in judge.provers {
                let testimony = Testimony::of(*prover, &single, judge.limit, judge.interrupt)?;
                if testimony.holds(0) {
                    return Ok(Some(Answer::Sat));
                }
                if testimony.timed.answer.is_solved() && !testimony.model_is_wrong() {
                    said.insert((testimony.timed.answer.name(), prover.family()));
                }
            }
            if query == 0 && said.is_empty() && has_warm_up(&script) {
                return Ok(Some(Answer::Unknown(String::new())));
            }

            let [(answer, _), .., (last, _)] = Vec::from_iter(said)[..] else { return Ok(None) };
            Ok(Answer::said(answer).filter(|_| answer == last))
        };
        self.expected
            .iter()
            .enumerate()
            .map(|(query, known)| known.clone().map_or_else(|| verified(query), |it| Ok(Some(it))))
            .collect()
    }

    /// Whether the answers are still these under a renaming.
    pub(super) fn keeps_answers(
        &self,
        renaming: &mut Renaming,
        answers: &[Answer],
        judge: AnswerCheck<'_>,
    ) -> Result<bool, OracleError> {
        let script = renaming.rename_script(&self.script);
        if !renaming.may_change_answers() {
            return Ok(true);
        }
        let Some(script) = script else { return Ok(false) };

        let renamed = Test { script, expected: vec![None; answers.len()], ..self.clone() };
        Ok(renamed.verified_answers(judge)?.is_some_and(|it| it == answers))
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

        let script = without_tactics(&self.queries_alone());
        let question = Question::new(&script, SHORTEST_LIMIT);
        Ok(own.ask(&question, interrupt)?.timed.answer.is_refusal())
    }
}
