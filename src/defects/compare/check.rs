//! Checks each solver's models and optima, and an answer that only one solver gives. So a wrong
//! result solves nothing, counts as no gain, and makes no loss.

use std::cmp::Reverse;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::run::Run;
use super::verdict::{Outcome, Pair, Verdict};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::caveats::Caveat;
use crate::defects::oracle::commands::with_only;
use crate::defects::oracle::each_query::{AnswerCheck, MOST_ASKED_AGAIN};
use crate::defects::oracle::model::{has_option_of_meaning, lists_optima, without_own_options};
use crate::defects::oracle::prover::Prover;
use crate::defects::oracle::queries::alone;
use crate::defects::oracle::results::CheckedResults;
use crate::defects::oracle::role::Role;
use crate::defects::oracle::testimony::Testimony;
use crate::defects::oracle::verification::{Trust, are_independent, has_small_model};
use msf_smt::smtlib::script::{Command, Script};
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;

type Result<T> = std::result::Result<T, OracleError>;

/// The fields are the keys of a query's `check` in `compare.json`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Check {
    /// Whose answer it is about.
    pub(crate) solver: Role,
    pub(crate) result: Trust,
    pub(crate) reason: String,
}

impl Check {
    pub(super) fn refuting(solver: Role, name: &str) -> Self {
        Check { solver, result: Trust::Refuted, reason: format!("{name} is wrong") }
    }
}

#[derive(Debug)]
pub(crate) struct Checker<'a> {
    pub(crate) solvers: Pair<&'a dyn Prover>,
    /// The other installed solvers.
    pub(crate) helpers: &'a [&'a dyn Prover],
    /// CPU time of each run.
    pub(crate) limit: Duration,
    pub(crate) interrupt: &'a Interrupt,
}

impl Outcome {
    pub(crate) fn needs_check(&self) -> bool {
        matches!(self.verdict, Verdict::Won | Verdict::Lost | Verdict::Opposite)
    }

    pub(crate) fn apply_check(&mut self, check: Check) {
        if check.result == Trust::Refuted {
            self.wrong.get_mut(check.solver).get_or_insert_with(|| check.reason.clone());
        }

        self.verdict = match (self.verdict, check.result) {
            (Verdict::Won | Verdict::Lost, Trust::Refuted) => Verdict::Wrong,
            (Verdict::Won, Trust::Contradicted) => Verdict::Opposite,
            (verdict, _) => verdict,
        };
        self.check = Some(check);
    }

    /// Takes in what each solver has got wrong by itself. A fault that both have is no regression.
    pub(crate) fn apply_results(&mut self, results: &Pair<CheckedResults>, names: Pair<&str>) {
        self.models = results.map(|it| it.models);
        self.lacks_check |= results.target.unchecked.is_some();
        self.is_newly_wrong = results.target.is_worse_than(&results.reference);

        for role in Role::BOTH {
            let CheckedResults { fault, unchecked, .. } = results.get(role);
            let wrong = self.wrong.get_mut(role);
            *wrong = wrong.take().or_else(|| fault.clone());

            let name = names.get(role);
            self.notes.extend(
                unchecked.as_ref().map(|why| format!("a model of {name} is not checked: {why}")),
            );
        }

        let has_fault = results.both().iter().any(|it| it.fault.is_some());
        match self.verdict {
            Verdict::Opposite => {
                self.check = self.check.take().or_else(|| self.judge_optima(results));
            }
            Verdict::Crash | Verdict::Refused => {}
            // A wrong model of the reference does not show that its answer is wrong.
            Verdict::Lost | Verdict::Slower | Verdict::Unsettled if !self.is_newly_wrong => {}
            _ if has_fault => self.verdict = Verdict::Wrong,
            _ => {}
        }
    }

    /// Only the first difference can excuse the target, because the later ones may follow from it.
    fn judge_optima(&self, results: &Pair<CheckedResults>) -> Option<Check> {
        let Pair { target, reference } = self.runs.as_ref()?;
        let [_, of_reference] = target.find_other_optimum(reference)?;

        let solver = match results.map(|it| it.wrong_optimum.as_ref()) {
            _ if target.find_contradiction(reference).is_some() => return None,
            Pair { target: Some(_), .. } => Role::Target,
            Pair { reference: Some(wrong), .. } if wrong == of_reference => Role::Reference,
            _ => {
                let reason = "no check shows which optimum is wrong".to_owned();
                return Some(Check { solver: Role::Target, result: Trust::Unverified, reason });
            }
        };
        Some(Check { solver, result: Trust::Refuted, reason: results.get(solver).fault.clone()? })
    }
}

impl Checker<'_> {
    /// The models and optima of one solver's run.
    pub(crate) fn check_results(
        &self,
        script: &Script,
        role: Role,
        run: &Run,
    ) -> Result<CheckedResults> {
        let provers = [&self.solvers.both().map(|it| *it), self.helpers].concat();
        let check = AnswerCheck { provers: &provers, limit: self.limit, interrupt: self.interrupt };
        check.check_results(*self.solvers.get(role), script, &run.list_answers())
    }

    /// `None` if the outcome has no answer to check.
    pub(crate) fn check(&self, script: &Script, outcome: &Outcome) -> Result<Option<Check>> {
        let Some(runs) = &outcome.runs else { return Ok(None) };
        let solver = if outcome.verdict == Verdict::Lost { Role::Reference } else { Role::Target };

        if script.queries().next().is_none() {
            return Ok(None);
        }
        let is_listing = lists_optima(script, self.solvers.get(solver).name());
        if is_ambiguous(script) || (is_listing && outcome.verdict != Verdict::Opposite) {
            let reason = "solvers may rightly disagree about it, so it is not checked".to_owned();
            return Ok(Some(Check { solver, result: Trust::Unverified, reason }));
        }

        match (outcome.verdict, runs.target.find_contradiction(&runs.reference)) {
            (Verdict::Opposite, Some(query)) if !is_listing => {
                self.check_contradiction(script, runs, query)
            }
            (Verdict::Opposite, _) => Ok(None),
            _ => self.check_answers(script, runs, solver),
        }
    }

    /// A model of the query by itself refutes the `unsat`. The target's comes before the `first`
    /// contradiction, because a wrong reference must not excuse it.
    fn check_contradiction(
        &self,
        script: &Script,
        runs: &Pair<Run>,
        first: usize,
    ) -> Result<Option<Check>> {
        let query = runs.target.find_contradicted_unsat(&runs.reference).unwrap_or(first);
        let right = if runs.target.says_sat(query) { Role::Target } else { Role::Reference };
        let single = alone(&with_only(script, &[]), query);
        let said = Testimony::of(*self.solvers.get(right), &single, self.limit, self.interrupt)?;

        let solver = right.other();
        let check = || Check::refuting(solver, self.solvers.get(solver).name());
        Ok(said.holds(0).then(check))
    }

    /// The check that is worst for the target. One wrong answer spoils a win, and one right answer
    /// of the reference is a loss.
    fn check_answers(
        &self,
        script: &Script,
        runs: &Pair<Run>,
        solver: Role,
    ) -> Result<Option<Check>> {
        let run = runs.get(solver);
        let name = self.solvers.get(solver).name();
        let queries = with_only(script, &[]);
        let missing: Vec<usize> = runs.get(solver.other()).list_missing(run).collect();

        let mut checks = Vec::new();
        for &number in missing.iter().take(MOST_ASKED_AGAIN) {
            let mut query = alone(&queries, number);
            query.commands.retain(|it| !it.is_optimised());
            let answer = if run.says_sat(number) { Answer::Sat } else { Answer::Unsat };
            let (result, why) = self.check_answer(&query, solver, &answer)?;

            let place = match run.count_queries() {
                1 => String::new(),
                _ => format!(" to check-sat {}", number + 1),
            };
            let reason = format!("{name} says {answer}{place}, {why}");
            checks.push(Check { solver, result, reason });
        }

        if missing.len() > MOST_ASKED_AGAIN {
            let reason = format!("only {MOST_ASKED_AGAIN} of the answers of {name} are checked");
            checks.push(Check { solver, result: Trust::Unverified, reason });
        }
        Ok(match solver {
            Role::Target => checks.into_iter().min_by_key(|it| Reverse(it.result)),
            Role::Reference => checks.into_iter().min_by_key(|it| it.result),
        })
    }

    /// How far an answer can be trusted, and the end of a sentence that says why.
    fn check_answer(&self, query: &Script, role: Role, answer: &Answer) -> Result<(Trust, String)> {
        let solver = *self.solvers.get(role);
        let mut without_helpers = (Trust::Unverified, "and no check confirms that".to_owned());
        if *answer == Answer::Sat {
            let own = self.ask(solver, query)?;
            if own.holds(0) {
                return Ok((Trust::Verified, "and its model holds".to_owned()));
            }
            if own.model_is_wrong() {
                // Its `sat` may be right all the same, so this does not excuse a loss.
                let result = if role == Role::Target { Trust::Refuted } else { Trust::Unverified };
                without_helpers = (result, "but its model is wrong".to_owned());
            }
        } else if has_small_model(query, self.limit, self.interrupt)? {
            return Ok((Trust::Refuted, "but small values satisfy the query".to_owned()));
        }

        let plain = without_own_options(query);
        for helper in self.helpers.iter().filter(|it| are_independent(solver, **it)) {
            let said = self.ask(*helper, plain.as_ref().unwrap_or(query))?;
            let other = &said.timed.answer;
            let name = helper.name();

            return Ok(match without_helpers.0 {
                _ if !other.is_solved() || said.model_is_wrong() => continue,
                _ if other == answer => (Trust::Verified, format!("and {name} agrees")),
                _ if said.holds(0) => {
                    (Trust::Refuted, format!("but a model of {name} satisfies the query"))
                }
                Trust::Refuted => without_helpers,
                _ => (Trust::Contradicted, format!("but {name} says {other}")),
            });
        }
        Ok(without_helpers)
    }

    fn ask(&self, prover: &dyn Prover, query: &Script) -> Result<Testimony> {
        Testimony::of(prover, query, self.limit, self.interrupt)
    }
}

/// Whether the assertions alone do not decide the answer.
fn is_ambiguous(script: &Script) -> bool {
    has_option_of_meaning(script)
        || script.commands.iter().any(Command::is_unknown)
        || Caveat::all_of(script).iter().any(|it| matches!(it, Caveat::Recursion(_)))
}
