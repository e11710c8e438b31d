//! Explains a confirmed growth defect as any other: by its first bad release and its cures.

use super::diagnosis::Outcome;
use super::onset::Scan;
use super::{Analysis, Result};
use crate::defects::growth::{Demand, Growing};
use crate::defects::oracle::judge::thresholds::clearly_within;
use crate::defects::oracle::verification::Trust;
use crate::defects::reports::{Diagnosis, Onset};
use crate::defects::store::event::Explained;
use crate::defects::store::signature::{Pairing, Signature};
use crate::smt::smtlib::script::Script;

impl Analysis<'_> {
    /// All runs are on the size of the confirmation, which has shown how far to `trust` the answer.
    pub(in crate::defects::store) fn explain_growth(
        self,
        growing: &Growing,
        signature: &Signature,
        trust: Trust,
    ) -> Result<Explained> {
        let analysis = self.fit_to_size(growing);
        let script = growing.script();

        let (diagnosis, onset) = analysis.diagnose_size(&script, trust)?;
        let cures = analysis.find_cures(&script, signature, diagnosis.as_ref())?;
        Ok(Explained { cures, diagnosis, onset, ..Explained::default() })
    }

    /// A growth defect has its own limits. A release or option that is only slower by a constant
    /// factor must pass a trial.
    fn fit_to_size(mut self, growing: &Growing) -> Self {
        let limit = growing.test_limit(Demand(self.thresholds));

        self.fit.reference_limit = Some(self.thresholds.repeated_growth_reference_limit());
        self.fit.least_trial = clearly_within(limit);
        self.thresholds.limit = limit;
        self
    }

    fn diagnose_size(
        &self,
        script: &Script,
        trust: Trust,
    ) -> Result<(Option<Diagnosis>, Option<Onset>)> {
        if self.pairing != Pairing::Releases {
            return Ok((None, None));
        }
        let Some(baseline) = self.measure_baseline(script, self.solvers.reference())? else {
            return Ok((None, None));
        };

        let onset = self.find_onset(&baseline, Scan::ToLastGood)?;
        let Outcome::Fails(failure) = self.observe_target(&baseline)? else {
            return Ok((None, onset));
        };

        let diagnosis = self.diagnose(&baseline, failure, trust, onset.as_ref())?;
        Ok((Some(diagnosis), onset))
    }
}
