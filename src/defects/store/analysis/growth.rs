//! Explains a confirmed growth defect as any other: by its first bad release and its cures.

use super::diagnosis::Diagnosed;
use super::onset::Scan;
use super::{Analysis, Result};
use crate::defects::cause::operators::Operators;
use crate::defects::growth::{Demand, Growing};
use crate::defects::oracle::judge::thresholds::clearly_within;
use crate::defects::oracle::verification::Trust;
use crate::defects::store::event::{Explained, Form};
use crate::defects::store::signature::{Pairing, Signature};

impl Analysis<'_> {
    /// All runs are on the size of the confirmation, which has shown how far to `trust` the answer.
    pub(in crate::defects::store) fn explain_growth(
        self,
        growing: &Growing,
        signature: &Signature,
        functions: &[String],
        trust: Trust,
    ) -> Result<Explained> {
        let analysis = self.fit_to_size(growing);
        let script = growing.script();

        let Diagnosed { onset, diagnosis } = if analysis.pairing == Pairing::Releases {
            analysis.diagnose_slow_script(&script, Scan::ToLastGood, Some(trust))?
        } else {
            Diagnosed::default()
        };

        let cures = analysis.find_cures(&script, signature, functions, diagnosis.as_ref())?;
        Ok(Explained { cures, diagnosis, onset, ..Explained::default() })
    }

    /// The form of a reduced template, with the changed functions that it runs.
    pub(in crate::defects::store) fn describe_template(self, growing: Growing) -> Result<Form> {
        // The script may have megabytes, and only two builds have changed functions.
        if self.pairing != Pairing::Builds {
            return Ok(Form::of_template(growing));
        }

        let changes = self.find_changes(&growing.script(), &Operators::new())?;
        let mut form = Form::of_template(growing);
        if let Some(signature) = &mut form.signature {
            signature.changes = changes;
        }
        Ok(form)
    }

    /// A growth defect has its own limits. A release or option that is only slower by a constant
    /// factor must pass a trial.
    fn fit_to_size(mut self, growing: &Growing) -> Self {
        let limit = growing.test_limit(Demand(self.thresholds));

        self.fit.reference_limit = Some(self.thresholds.repeated_growth_reference_limit());
        self.fit.least_trial = clearly_within(limit);
        // The size may only just pass its limit, so noise could let the target answer within that.
        self.fit.sample_limit = Some(self.fit.least_trial);
        self.thresholds.limit = limit;
        self
    }
}
