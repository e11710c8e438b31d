//! Finds the release at which a script turns slow, by halving those between the reference and the target.

use super::Session;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::prover::{InstalledProver, Prover, Question};
use crate::defects::reports::Onset;
use crate::defects::store::examine::Work;
use crate::smt::smtlib::script::Script;
use crate::solvers::evaluate::individual::Timed;
use crate::solvers::evaluate::runtime::ran_out;

impl Session {
    /// `None` if no release between the two is set up, or if only a further reference answers the script.
    pub(super) fn onset(&self, script: &Script, work: &Work<'_>) -> Result<Option<Onset>, OracleError> {
        let Some(reference) = self.references.first().filter(|_| !self.between.is_empty()) else { return Ok(None) };
        let (mut good, mut bad) = (None, self.target.solver().version.clone());
        let question = Question { script, seed: None, limit: self.short_limit(), check_model: false };
        let run = |release: &dyn Prover| -> Result<Timed, OracleError> {
            let timed = release.ask(&question, work.interrupt)?.timed;
            work.meter.add(&timed, false);
            Ok(timed)
        };
        let answers = |timed: &Timed| timed.answer.is_solved() && !ran_out(timed, question.limit);
        let mut open: Vec<&InstalledProver> = self.between.iter().collect();
        while !open.is_empty() {
            let middle = open.len() / 2;
            let release = open.remove(middle);
            let timed = run(release)?;
            // A refusal tells nothing, and neither does an `unknown` on a slow script.
            if answers(&timed) {
                good = Some(release.solver().version.clone());
                open.drain(..middle);
            } else if ran_out(&timed, question.limit) || (work.gives_up && !timed.answer.is_refusal()) {
                bad = release.solver().version.clone();
                open.truncate(middle);
            }
        }
        if good.is_none() && answers(&run(&InstalledProver::new(reference.clone()))?) {
            good = Some(reference.version.clone());
        }
        Ok(good.map(|good| Onset { good, bad }))
    }
}
