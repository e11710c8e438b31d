//! A finding with the script that shows it. The fields are private, and each constructor takes the
//! answers from runs on that very script, so a report cannot show one script with the answers of
//! another.

use super::found::Found;
use super::witness::Witness;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::correctness::{Finding, FindingKind, Truth};
use crate::defects::oracle::each_query::AnswerCheck;
use crate::defects::oracle::prover::Prover;
use crate::defects::oracle::testimony::{CrashOn, Testimony};
use msf_smt::smtlib::script::Script;

pub(crate) mod report;
mod page;
mod public;

#[derive(Debug)]
pub(crate) struct Shown<'a> {
    found: &'a Found,
    script: Script,
    testimonies: Vec<Testimony>,
    finding: Finding,
    witness: Option<Witness>,
    /// What all said when they were asked once more, if that did not show it.
    denied: Option<Vec<Testimony>>,
}

impl<'a> Shown<'a> {
    /// The finding on the script on which it was found.
    pub(crate) fn as_found(found: &'a Found, provers: &[&dyn Prover]) -> Self {
        let Found { case, testimonies, finding } = found.clone();
        let witness = found.witness(provers);
        Shown { found, script: case.script, testimonies, finding, witness, denied: None }
    }

    /// Asks the solvers about `script`, and adds their CPU seconds to `seconds`. `None` if it is
    /// another script than the one that was found, and does not show the finding.
    pub(crate) fn asked(
        found: &'a Found,
        script: &Script,
        check: AnswerCheck<'_>,
        seconds: &mut f64,
    ) -> Result<Option<Self>, OracleError> {
        let Some(mut shown) = Shown::ask_again(found, script, check, seconds)? else {
            return Ok(None);
        };

        // An incremental script has no witness to carry over, but its reduced form may.
        if shown.witness.is_none() && !shown.is_once() {
            shown.witness = Witness::among(&shown.testimonies, script, check.provers);
        }
        Ok(Some(shown))
    }

    /// Whether `script` shows the finding when its solvers are asked.
    pub(crate) fn is_shown_by(
        found: &'a Found,
        script: &Script,
        check: AnswerCheck<'_>,
        seconds: &mut f64,
    ) -> Result<bool, OracleError> {
        Ok(Shown::ask_again(found, script, check, seconds)?.is_some_and(|it| !it.is_once()))
    }

    fn ask_again(
        found: &'a Found,
        script: &Script,
        check: AnswerCheck<'_>,
        seconds: &mut f64,
    ) -> Result<Option<Self>, OracleError> {
        let was_asked = |prover: &&dyn Prover| {
            found.testimonies.iter().any(|each| each.solver == prover.name())
        };
        let provers: Vec<&dyn Prover> = check.provers.iter().copied().filter(was_asked).collect();
        let check = AnswerCheck { provers: &provers, ..check };
        let testimonies = check.testimonies(script)?;
        *seconds += testimonies.iter().map(Testimony::seconds).sum::<f64>();
        let witness = found.witness(&provers).and_then(|witness| witness.carried_to(script));
        // The model that proved it may satisfy the smaller script, although no solver gives one for
        // that.
        let mut truths = if witness.is_some() {
            vec![found.case.truth(), Truth::Satisfied]
        } else {
            vec![Truth::Unknown]
        };
        truths.dedup();
        for truth in truths {
            let findings = match found.finding.kind.finder() {
                Some(find) => find(check, script, &testimonies, seconds)?,
                None => check.accuse(script, truth, &testimonies, seconds)?,
            };
            let is_same =
                |it: &Finding| found.finding.is_like(it) && !crashed_once(it, &testimonies);
            if let Some(finding) = findings.into_iter().find(is_same) {
                let script = script.clone();
                return Ok(Some(Shown {
                    found,
                    script,
                    testimonies,
                    finding,
                    witness,
                    denied: None,
                }));
            }
        }
        Ok((*script == found.case.script).then(|| Shown {
            finding: not_again(found),
            denied: Some(testimonies),
            ..Shown::as_found(found, &provers)
        }))
    }

    pub(crate) fn script(&self) -> &Script {
        &self.script
    }

    pub(crate) fn finding(&self) -> &Finding {
        &self.finding
    }

    pub(super) fn testimonies(&self) -> &[Testimony] {
        &self.testimonies
    }

    /// Whether it did not show when all were asked again.
    pub(crate) fn is_once(&self) -> bool {
        self.denied.is_some()
    }
}

/// Whether the finding is a crash that did not come when the solver was asked again.
fn crashed_once(finding: &Finding, testimonies: &[Testimony]) -> bool {
    let guilty = testimonies.iter().find(|each| finding.solvers.first() == Some(&each.solver));
    finding.kind == FindingKind::Crash
        && guilty.and_then(Testimony::crash).is_some_and(|(_, on)| on == CrashOn::Once)
}

fn not_again(found: &Found) -> Finding {
    let mut finding = found.finding.clone();
    match finding.kind {
        // It says so already.
        _ if crashed_once(&finding, &found.testimonies) => {}
        FindingKind::Crash => finding.because += ", but not in every run",
        _ => finding.because += ": seen once, and not reproduced",
    }
    finding
}
