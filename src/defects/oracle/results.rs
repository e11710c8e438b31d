//! What one solver has got wrong by itself, in a run that was made for its time: a model, or an
//! optimum.

use serde::{Deserialize, Serialize};

use super::OracleError;
use super::commands::with_only;
use super::correctness::{Truth, judge};
use super::each_query::AnswerCheck;
use super::optima::Optimum;
use super::prover::Prover;
use super::suspicion::Suspicion;
use super::testimony::{ModelCounts, Testimony};
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::answer::Answer;

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct CheckedResults {
    pub(crate) models: ModelCounts,
    /// Why the first unchecked model is so; `None` too for a solver that has no way to print any.
    pub(crate) unchecked: Option<String>,
    /// The first thing that is wrong, as a sentence.
    pub(crate) fault: Option<String>,
    pub(crate) wrong_optimum: Option<Optimum>,
    wrong_models: Vec<usize>,
    /// Whether it crashes when it builds or checks a model.
    crashes: bool,
    /// CPU seconds of the check.
    pub(crate) seconds: f64,
}

impl CheckedResults {
    /// Whether it has a fault that another solver's results lack.
    pub(crate) fn is_worse_than(&self, other: &CheckedResults) -> bool {
        self.wrong_models.iter().any(|it| other.wrong_models.binary_search(it).is_err())
            || (self.wrong_optimum.is_some() && self.wrong_optimum != other.wrong_optimum)
            || (self.crashes && !other.crashes)
    }

    pub(crate) fn suspicion(&self) -> Option<Suspicion> {
        let of_model =
            (self.crashes || !self.wrong_models.is_empty()).then_some(Suspicion::InvalidModel);
        of_model.or(self.wrong_optimum.as_ref().map(|_| Suspicion::WrongOptimum))
    }
}

impl<'a> AnswerCheck<'a> {
    /// Checks the model and the optima of each `sat` among a solver's answers. A fork server does
    /// for right results, and only a new process shows a fault.
    pub(crate) fn check_results(
        self,
        prover: &'a dyn Prover,
        script: &Script,
        answers: &[Answer],
    ) -> Result<CheckedResults, OracleError> {
        if !answers.contains(&Answer::Sat) {
            return Ok(CheckedResults::default());
        }

        let script = &with_only(script, &[]);
        let ask =
            |prover| Testimony::after_run(prover, script, answers, self.limit, self.interrupt);
        let served = prover.for_screening(self.interrupt).map(ask).transpose()?;
        let mut seconds = served.as_ref().map_or(0.0, Testimony::seconds);

        let is_right = |it: &Testimony| {
            it.optima.is_empty()
                && it.crash().is_none()
                && !it.model_is_wrong()
                && it.count_models().unchecked == 0
        };
        let said = match served.filter(is_right) {
            Some(said) => said,
            None => ask(prover).inspect(|it| seconds += it.seconds())?,
        };

        let (wrong_optimum, of_optimum) =
            self.of_optima(prover).find_wrong(script, &said, &mut seconds)?.unzip();
        let findings = judge(Truth::Unknown, None, std::slice::from_ref(&said));

        let unchecked = said.list_unchecked_models().next().filter(|_| said.form.model);
        Ok(CheckedResults {
            models: said.count_models(),
            unchecked: unchecked.map(|(_, why)| why.to_owned()),
            fault: findings.into_iter().chain(of_optimum).next().map(|it| it.because),
            wrong_optimum: wrong_optimum.cloned(),
            wrong_models: said.list_wrong_models(),
            crashes: said.crash().is_some(),
            seconds,
        })
    }
}
