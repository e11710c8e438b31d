//! Checks an answer that only one solver gives, so that a wrong answer counts as no gain and makes
//! no loss.

use std::cmp::Reverse;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::run::Run;
use super::verdict::{Outcome, Pair, Verdict};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::caveats::Caveat;
use crate::defects::oracle::commands::with_only;
use crate::defects::oracle::each_query::MOST_ASKED_AGAIN;
use crate::defects::oracle::model::{has_option_of_meaning, lists_optima, without_own_options};
use crate::defects::oracle::optima::{Optimum, ask_for_better, list_other_optima};
use crate::defects::oracle::prover::Prover;
use crate::defects::oracle::queries::alone;
use crate::defects::oracle::role::Role;
use crate::defects::oracle::testimony::Testimony;
use crate::defects::oracle::verification::{Trust, are_independent, has_small_model};
use crate::defects::oracle::worth::ModelVerdict;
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
        self.verdict = match (self.verdict, check.result) {
            (Verdict::Won | Verdict::Lost, Trust::Refuted) => Verdict::Wrong,
            (Verdict::Won, Trust::Contradicted) => Verdict::Opposite,
            (verdict, _) => verdict,
        };
        self.check = Some(check);
    }
}

impl Checker<'_> {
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
            (Verdict::Opposite, None) => self.check_optima(script, runs),
            (Verdict::Opposite, Some(_)) if is_listing => Ok(None),
            (Verdict::Opposite, Some(query)) => self.check_contradiction(script, runs, query),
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
        Ok((said.verdict == ModelVerdict::Satisfies).then(check))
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
            if own.verdict == ModelVerdict::Satisfies {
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
                _ if said.verdict == ModelVerdict::Satisfies => {
                    (Trust::Refuted, format!("but a model of {name} satisfies the query"))
                }
                Trust::Refuted => without_helpers,
                _ => (Trust::Contradicted, format!("but {name} says {other}")),
            });
        }
        Ok(without_helpers)
    }

    /// Only the first difference can excuse the target, because the later ones may follow from it.
    fn check_optima(&self, script: &Script, runs: &Pair<Run>) -> Result<Option<Check>> {
        let differences = || list_other_optima(&runs.target.optima, &runs.reference.optima);
        let of_target = differences().take(MOST_ASKED_AGAIN).map(|[own, _]| (Role::Target, own));
        let of_reference = differences().take(1).map(|[_, own]| (Role::Reference, own));

        for (solver, claimed) in of_target.chain(of_reference) {
            if self.has_better_model(script, runs, solver, claimed)? {
                let name = self.solvers.get(solver).name();
                let reason = format!(
                    "{name} is wrong, because a model has a better value of {}",
                    claimed.objective
                );
                return Ok(Some(Check { solver, result: Trust::Refuted, reason }));
            }
        }

        let reason = "no check shows which optimum is wrong".to_owned();
        Ok(Some(Check { solver: Role::Target, result: Trust::Unverified, reason }))
    }

    /// Whether the other solver finds a better value, and our evaluator accepts its model.
    fn has_better_model(
        &self,
        script: &Script,
        runs: &Pair<Run>,
        solver: Role,
        claimed: &Optimum,
    ) -> Result<bool> {
        let Some(better) = ask_for_better(script, &runs.get(solver).optima, claimed) else {
            return Ok(false);
        };
        Ok(self.ask(*self.solvers.get(solver.other()), &better)?.verdict == ModelVerdict::Satisfies)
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
