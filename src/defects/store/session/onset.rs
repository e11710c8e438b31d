//! Finds the releases between the reference and the target in which a script fails.

use super::Session;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::prover::{InstalledProver, Prover, Question};
use crate::defects::reduce::property::Symptom;
use crate::defects::reports::Onset;
use crate::defects::store::examine::Work;
use crate::smt::smtlib::script::Script;
use crate::solvers::evaluate::individual::Timed;
use crate::solvers::evaluate::runtime::ran_out;

impl Session {
    /// `None` if no release between the two is set up, or if only a further reference answers the
    /// script.
    pub(super) fn onset(
        &self,
        script: &Script,
        work: &Work<'_>,
    ) -> Result<Option<Onset>, OracleError> {
        let Some(reference) = self.references.first().filter(|_| !self.between.is_empty()) else {
            return Ok(None);
        };
        let question =
            Question { script, seed: None, limit: self.short_limit(), check_model: false };
        let run = |release: &dyn Prover| -> Result<Timed, OracleError> {
            let timed = release.ask(&question, work.interrupt)?.timed;
            work.meter.add(&timed, false);
            Ok(timed)
        };
        let (mut answering, mut failing) = (Vec::new(), Vec::new());
        // Halving would miss a release that fails between two that answer.
        for release in &self.between {
            let (timed, version) = (run(release)?, release.solver().version.clone());
            // A refusal tells nothing, and neither does an `unknown` on a slow script.
            if timed.answer.is_solved() {
                answering.push(version);
            } else if ran_out(&timed, question.limit)
                || (work.symptom == Symptom::GivesUp && !timed.answer.is_refusal())
            {
                failing.push(version);
            }
        }
        if answering.is_empty() && run(&InstalledProver::new(reference.clone()))?.answer.is_solved()
        {
            answering.push(reference.version.clone());
        }
        Ok(answering.pop().map(|good| {
            let bad = failing
                .iter()
                .find(|&it| *it > good)
                .unwrap_or(&self.target.solver().version)
                .clone();
            failing.retain(|it| *it < good);
            Onset { good, bad, also_good: answering, also_bad: failing }
        }))
    }
}
