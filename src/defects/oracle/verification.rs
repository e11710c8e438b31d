//! Whether a reference's answer can be trusted: its model holds by our evaluator, or another solver
//! checks it or agrees.

use serde::{Deserialize, Serialize};

use super::OracleError;
use super::judge::Judge;
use super::ledger::{Ledger, RunRow, Step};
use super::model::{self, Model};
use super::model_search::ModelSearch;
use super::prover::{Prover, Question};
use super::queries;
use super::testimony::Testimony;
use super::worth::{ModelVerdict, model_in, verdict};
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::installed::is_same_file as is_same;
use msf_solvers::solver::process::Interrupt;
use msf_support::order::Order;
use std::time::Duration;

/// Why a reference's answer is trusted, if it is.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(remote = "Self", rename_all = "kebab-case")]
pub(crate) enum Verification {
    /// The reference's model satisfies every assertion by our own evaluator: no solver's word is
    /// needed.
    ModelEvaluated {
        /// The model.
        model: Model,
    },
    /// The reference's model was substituted into the script, and another solver found that it
    /// satisfies it.
    ModelChecked {
        /// The solver that checked.
        by: String,
        /// The model.
        model: Model,
    },
    /// The reference itself checked its model against the script: weaker, and asked only where
    /// nobody else decides.
    ModelCheckedItself {
        /// The configuration that checked.
        by: String,
    },
    /// Another solver gives the same answer.
    Agreed {
        /// The solver that agrees.
        by: String,
    },
    /// The target gives the same answer at smaller sizes of a template: weaker, because the answer
    /// may change with the size.
    AtSmallerSizes,
    /// Only the reference gives the answer.
    Unverified,
}

impl Verification {
    pub(crate) fn trust(&self) -> Trust {
        if self.is_verified() { Trust::Verified } else { Trust::Unverified }
    }

    /// The same for a report that shows the script at another size, where the values do not fit.
    pub(crate) fn without_values(self) -> Self {
        match self {
            Verification::ModelEvaluated { .. } => {
                Verification::ModelEvaluated { model: Model::default() }
            }
            Verification::ModelChecked { by, .. } => Verification::Agreed { by },
            other => other,
        }
    }

    /// Whether the answer is more than the reference's word.
    pub(crate) fn is_verified(&self) -> bool {
        *self != Verification::Unverified
    }
}

/// Two solvers that contradict each other: one of them is wrong. Kept with its evidence, never a
/// performance defect.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct Contradiction {
    /// The run that claims one thing.
    pub claim: RunRow,
    /// The run that claims the other.
    pub counterclaim: RunRow,
    /// The model in question, if `counterclaim` is about the script with this model asserted.
    pub model: Option<Model>,
}

/// What verifying came to.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Verified {
    /// The answer can be trusted.
    Yes(Verification),
    /// Somebody contradicts it.
    Contradicted(Box<Contradiction>),
    /// Nobody could tell.
    Undecided,
}

/// How far a reference's answer can be trusted, without the evidence. The worse is the greater.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Trust {
    Verified,
    Unverified,
    /// Another solver gives the opposite answer.
    Contradicted,
    /// The model of a `sat` is wrong, or an `unsat` has a small model.
    Refuted,
}

/// Who is asked, and for how long.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Verifiers<'a> {
    /// The solver whose answer is in question.
    pub reference: &'a dyn Prover,
    /// Solvers that may decide, in the order in which they are asked.
    pub others: &'a [&'a dyn Prover],
    /// CPU seconds for each.
    pub limit: Duration,
}

/// How much a verifier's word is worth for one reference.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Standing {
    /// Another program: its answers are evidence.
    Independent,
    /// The reference's own program, set to check its models: evidence for `sat` alone.
    ChecksItself,
    /// The reference's own program otherwise: no evidence.
    Dependent,
}

/// Whether one solver's answer is evidence for the other's. Versions of one solver share their
/// mistakes, and so does one file under two names.
pub(crate) fn are_independent(one: &dyn Prover, other: &dyn Prover) -> bool {
    let executables = one.executable().zip(other.executable());
    one.family() != other.family() && !executables.is_some_and(|(one, other)| is_same(one, other))
}

pub(crate) fn has_small_model(
    script: &Script,
    limit: Duration,
    interrupt: &Interrupt,
) -> Result<bool, OracleError> {
    Ok(ModelSearch.ask(&Question::new(script, limit), interrupt)?.timed.answer == Answer::Sat)
}

fn standing(reference: &dyn Prover, verifier: &dyn Prover) -> Standing {
    let checks_models =
        ["--check-models", "model_validate=true"].iter().any(|it| verifier.name().contains(it));
    match (are_independent(reference, verifier), checks_models) {
        (true, _) => Standing::Independent,
        (false, true) => Standing::ChecksItself,
        (false, false) => Standing::Dependent,
    }
}

/// Whether two families have the same authors, who may have made the same mistake twice.
fn share_authors(one: &str, other: &str) -> bool {
    ["z3", "cvc"].iter().any(|author| one.starts_with(author) && other.starts_with(author))
}

impl Verifiers<'_> {
    /// Runs the reference and checks its answer.
    pub(crate) fn check_answer(
        &self,
        script: &Script,
        judge: Judge<'_>,
    ) -> Result<Trust, OracleError> {
        let ledger = Ledger::new(judge, &[], &|_| {});
        let question = Question::new(script, self.limit);
        let claim = ledger.run(Step::Reference(0), self.reference, &question)?;
        if !claim.timed.answer.is_solved() {
            return Ok(Trust::Unverified);
        }

        Ok(match self.verify(script, &claim, &ledger)? {
            Verified::Yes(_) => Trust::Verified,
            Verified::Contradicted(_) => Trust::Contradicted,
            Verified::Undecided if self.is_refuted(script, &claim, judge.interrupt)? => {
                Trust::Refuted
            }
            Verified::Undecided => Trust::Unverified,
        })
    }

    /// Verifies `claim`, a run in which the reference solved `script`.
    pub(crate) fn verify_run(
        &self,
        script: &Script,
        claim: &RunRow,
        judge: Judge<'_>,
    ) -> Result<Verified, OracleError> {
        self.verify(script, claim, &Ledger::new(judge, &[], &|_| {}))
    }

    /// The same, where the `ledger` keeps the runs.
    pub(super) fn verify(
        &self,
        script: &Script,
        claim: &RunRow,
        ledger: &Ledger<'_>,
    ) -> Result<Verified, OracleError> {
        if claim.timed.answer == Answer::Sat {
            let by_model = self.verify_model(script, claim, ledger)?;
            if by_model != Verified::Undecided {
                return Ok(by_model);
            }
        }

        let by_agreement = self.verify_by_agreement(script, claim, ledger)?;
        let is_open = by_agreement == Verified::Undecided && claim.timed.answer == Answer::Sat;
        if is_open && self.holds_without_values(script, ledger.judge.interrupt)? {
            return Ok(Verified::Yes(Verification::ModelEvaluated { model: Model::default() }));
        }
        Ok(by_agreement)
    }

    /// Whether the last query holds although no list of values shows that. It has no variables, or
    /// its model interprets functions.
    fn holds_without_values(
        &self,
        script: &Script,
        interrupt: &Interrupt,
    ) -> Result<bool, OracleError> {
        let script = &queries::alone(script, script.queries().count().saturating_sub(1));
        if model::has_unknown_meaning(script) {
            return Ok(false);
        }
        if script.declarations().next().is_none() {
            return Ok(verdict("", script, self.reference.dialect()) == ModelVerdict::Satisfies);
        }

        let has_functions = script.declarations().any(|it| !it.parameters.is_empty());
        Ok(has_functions && Testimony::of(self.reference, script, self.limit, interrupt)?.holds(0))
    }

    /// Whether small values satisfy a script that the reference calls `unsat`, or the model of its
    /// `sat` is wrong.
    pub(super) fn is_refuted(
        &self,
        script: &Script,
        claim: &RunRow,
        interrupt: &Interrupt,
    ) -> Result<bool, OracleError> {
        if claim.timed.answer == Answer::Unsat {
            return has_small_model(script, self.limit, interrupt);
        }
        Ok(Testimony::of(self.reference, script, self.limit, interrupt)?.model_is_wrong())
    }

    fn verify_model(
        &self,
        script: &Script,
        claim: &RunRow,
        ledger: &Ledger<'_>,
    ) -> Result<Verified, OracleError> {
        // The claim is about the last query.
        let script = &queries::alone(script, script.queries().count().saturating_sub(1));
        let Some(asking) = model::asking_for_values(script) else { return Ok(Verified::Undecided) };
        let question = Question::new(&asking, self.limit);
        let output = ledger.ask(Step::Values, self.reference, &question)?;
        let Some(model) = Model::read(&output) else { return Ok(Verified::Undecided) };
        if verdict(model_in(&output), script, self.reference.dialect()) == ModelVerdict::Satisfies {
            return Ok(Verified::Yes(Verification::ModelEvaluated { model }));
        }
        let with_model = match model.asserted(script, self.reference.dialect()) {
            Ok(with_model) => with_model,
            Err(reason) => {
                tracing::info!(solver = self.reference.name(), reason, "a model cannot be read");
                return Ok(Verified::Undecided);
            }
        };
        let question = Question::new(&with_model, self.limit);
        for (number, verifier) in self.with_standing(Standing::Independent) {
            let row = ledger.run(Step::ModelCheck(number), verifier, &question)?;
            match row.timed.answer {
                Answer::Sat => {
                    return Ok(Verified::Yes(Verification::ModelChecked { by: row.solver, model }));
                }
                Answer::Unsat => return Ok(contradiction(claim, row, Some(model))),
                _ => {}
            }
        }
        Ok(Verified::Undecided)
    }

    fn verify_by_agreement(
        &self,
        script: &Script,
        claim: &RunRow,
        ledger: &Ledger<'_>,
    ) -> Result<Verified, OracleError> {
        let question = Question::new(script, self.limit);
        for (number, verifier) in self.with_standing(Standing::Independent) {
            let row = ledger.run(Step::Agreement(number), verifier, &question)?;
            if row.timed.answer == claim.timed.answer {
                return Ok(Verified::Yes(Verification::Agreed { by: row.solver }));
            }
            if row.timed.answer.is_solved() {
                return Ok(contradiction(claim, row, None));
            }
        }
        if claim.timed.answer == Answer::Sat {
            for (number, verifier) in self.with_standing(Standing::ChecksItself) {
                let row = ledger.run(Step::Agreement(number), verifier, &question)?;
                if row.timed.answer == Answer::Sat {
                    return Ok(Verified::Yes(Verification::ModelCheckedItself { by: row.solver }));
                }
            }
        }
        Ok(Verified::Undecided)
    }

    /// The verifiers of this standing, each with its number; those of other authors come first.
    fn with_standing(&self, wanted: Standing) -> impl Iterator<Item = (u32, &dyn Prover)> {
        let numbered = (0..).zip(self.others.iter().copied());
        let mut found: Vec<(u32, &dyn Prover)> = numbered
            .filter(|(_, verifier)| standing(self.reference, *verifier) == wanted)
            .collect();
        found.order_by_key(|(_, verifier)| {
            share_authors(self.reference.family(), verifier.family())
        });
        found.into_iter()
    }
}

fn contradiction(claim: &RunRow, counterclaim: RunRow, model: Option<Model>) -> Verified {
    Verified::Contradicted(Box::new(Contradiction { claim: claim.clone(), counterclaim, model }))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::defects::oracle::scripted::Scripted;

    fn named(name: &'static str) -> Scripted {
        Scripted::new(name, |_| Answer::Sat)
    }

    #[test]
    fn the_same_file_is_no_second_opinion_whatever_it_is_called() {
        let folder = tempfile::tempdir().expect("a folder");
        let install = |name, file: &str, text: &str| {
            let path = folder.path().join(file);
            std::fs::write(&path, text).expect("a file");

            let mut solver = named(name);
            solver.executable = Some(Box::leak(path.into_boxed_path()));
            solver
        };

        let reference = install("mine@4.8.10", "z3old", "program");
        let copied = install("z3@4.8.10", "copy", "program");
        let distinct = install("z3@5.4.1", "z3", "another");
        assert!(standing(&reference, &copied) == Standing::Dependent);
        assert!(standing(&reference, &distinct) == Standing::Independent);
        assert!(
            standing(&copied, &distinct) == Standing::Dependent,
            "they share an author's mistakes"
        );
        let checks = install("z3@5.4.1 model_validate=true", "z3", "another");
        assert!(standing(&copied, &checks) == Standing::ChecksItself);
    }

    #[test]
    fn solvers_of_other_authors_are_asked_first() {
        let [reference, first, second] = ["cvc4", "cvc5", "z3"].map(named);
        let verifiers = Verifiers {
            reference: &reference,
            others: &[&first, &second],
            limit: Duration::from_secs(1),
        };
        let order: Vec<u32> =
            verifiers.with_standing(Standing::Independent).map(|(number, _)| number).collect();
        assert_eq!(order, [1, 0]);
    }
}
