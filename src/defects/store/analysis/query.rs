//! A user's query keeps its cause. Its report speaks of the query, so a smaller script counts only
//! while the query's cure, release and place hold for it too.

use super::onset::Scan;
use super::{Analysis, Result};
use crate::defects::cause::Robustness;
use crate::defects::explain::KeptCause;
use crate::defects::oracle::all_commands::stuck_query;
use crate::defects::reduce::property::{Condition, Keeping, Rigour};
use crate::defects::store::Entry;
use crate::defects::store::signature::{Pairing, Signature};
use msf_smt::smtlib::script::Script;

impl<'a> Analysis<'a> {
    /// A user's script up to its slow query. `None` if the report is about something else: any
    /// defect in a search's script, or one beside a known pattern.
    pub(super) fn find_query(&self, entry: &Entry) -> Result<Option<Script>> {
        if !self.thresholds.is_users() || entry.found.is_known() || entry.found.bred_as.is_some() {
            return Ok(None);
        }

        let query = self.cut_to_stuck_query(entry)?;
        Ok(Some(query).filter(|query| !self.known.iter().any(|it| it.occurs(query))))
    }

    /// The conditions that keep the cause of a query, or of a form of it that has kept it.
    pub(super) fn keep_cause(
        self,
        entry: &Entry,
        query: Option<&Script>,
    ) -> Result<Vec<Condition<'a>>> {
        // Two builds differ in so few functions that a reduction seldom meets a second change.
        let Some(query) = query.filter(|_| self.pairing != Pairing::Builds) else {
            return Ok(Vec::new());
        };
        let Analysis { solvers, work, .. } = self;
        let mut cause = self.begin_cause(query)?;

        // Any option may cure a script that any seed cures, so only one that is reported is kept.
        let diagnosis = entry.diagnosis();
        let cure = diagnosis.and_then(|it| Some(it.cure.as_ref()?.argument.as_str()));
        if cure.is_some() || diagnosis.is_none_or(|it| it.robustness != Robustness::Luck) {
            cause.keep_cure(query, solvers.target(), cure)?;
        }
        cause.keep_release(query, &solvers.releases())?;

        // A script that lacks a rewrite is stuck wherever its context is costly.
        if self.symptom.is_of_time() && entry.signature().is_none_or(|it| it.rewrites.is_empty()) {
            cause.keep_place(query, move |script, limit| {
                Ok(solvers.sample_target(script, limit, work)?.stacks.unwrap_or_default())
            })?;
        }
        Ok(cause.conditions)
    }

    /// A cause without conditions, which knows the reference's answer to the query.
    fn begin_cause(self, query: &Script) -> Result<KeptCause<'a>> {
        let ask_reference =
            || self.run(self.solvers.any_reference(), query, self.reference_limit());
        let reference = self.setting.conditions.has_reference().then(ask_reference).transpose()?;

        Ok(KeptCause::new(reference, self.thresholds.limit, self.judge()))
    }

    /// Those cures of a reduced script that its query has too. The query may need what such an
    /// option turns off, although the reduced script does not.
    pub(in crate::defects::store) fn check_cures_on_query(
        &self,
        entry: &Entry,
        cures: Vec<String>,
    ) -> Result<Vec<String>> {
        let query = if cures.is_empty() { None } else { self.find_query(entry)? };
        let Some(query) = query else { return Ok(cures) };

        let cause = self.begin_cause(&query)?;
        let mut checked = Vec::new();
        for cure in cures {
            let Some(target) = self.solvers.target().with_options(&cure) else { continue };
            if cause.is_answered(&self.run(target.as_ref(), &query, self.thresholds.limit)?) {
                checked.push(cure);
            }
        }
        Ok(checked)
    }

    /// Whether the queries of a script are slow only together.
    pub(super) fn is_slow_in_sum(&self, query: &Script) -> Result<bool> {
        let Analysis { solvers, thresholds, .. } = self;
        let (target, reference) = (solvers.target(), solvers.any_reference());

        Ok(self.symptom.is_of_time()
            && query.queries().count() > 1
            && stuck_query(query, target, reference, thresholds.limit, self.judge())?.is_none())
    }

    pub(super) fn has_cause(&self, script: &Script, cause: &[Condition<'_>]) -> Result<bool> {
        Keeping::new(&self.slow(), cause).meets_conditions(script, Rigour::Whole)
    }

    /// Gives the signature of a narrowed form the diagnosis of its query, unless it has that.
    pub(super) fn diagnose_query(&self, query: &Script, signature: &mut Signature) -> Result<()> {
        if self.pairing != Pairing::Releases || signature.diagnosis.is_some() {
            return Ok(());
        }

        let diagnosed = self.diagnose_slow_script(query, Scan::ToLastGood, None)?;
        signature.onset = diagnosed.onset;
        if let Some(diagnosis) = diagnosed.diagnosis {
            signature.set_diagnosis(diagnosis);
        }
        Ok(())
    }
}

/// Puts what is known of the query in the place of what its reduced script has shown. That script
/// may have further cures, and is tried with other limits.
pub(super) fn restore_diagnosis(entry: &Entry, reduced: &mut Signature) {
    let Some(of_query) = entry.signature() else { return };

    let find_range = |it: &Signature| it.onset.as_ref().map(|it| (it.good.clone(), it.bad.clone()));
    if find_range(reduced) != find_range(of_query) {
        reduced.onset.clone_from(&of_query.onset);
    }

    reduced.diagnosis = None;
    if let Some(diagnosis) = &of_query.diagnosis {
        reduced.set_diagnosis(diagnosis.clone());
    }
}
