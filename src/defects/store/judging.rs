//! Confirms a reduced script: which of its forms are tried, and which judgement stands.

use std::collections::BTreeSet;

use parking_lot::Mutex;

use super::entry::Entry;
use super::event::{Fact, Judgement};
use super::examine::{Depth, Examine, Runs, Work};
use super::stored::Stored;
use crate::defects::cause::Robustness;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::ledger::RunRow;
use crate::defects::oracle::performance::{Reason, Verdict};
use crate::defects::oracle::support::Support;
use crate::defects::reports::Evidence;
use msf_smt::smtlib::canonical::canonical_hash;
use msf_smt::smtlib::script::Script;

pub(super) struct Judging<'a, 'w> {
    pub(super) entry: &'a Entry,
    pub(super) examiner: &'a dyn Examine,
    pub(super) work: &'a mut Work<'w>,
}

impl<'a> Judging<'a, '_> {
    pub(super) fn confirm(mut self) -> Result<Fact, OracleError> {
        let entry = self.entry;
        let judged = self.judge_best_form()?;
        Ok(Fact::Judged(match &entry.judged {
            Some(earlier) if entry.is_confirmed() && stands(earlier, entry, &judged) => {
                earlier.clone()
            }
            _ => Box::new(judged),
        }))
    }

    /// Extends a first confirmation to a full one. A doubtful result leaves the first one standing.
    pub(super) fn repeat(mut self) -> Result<Option<Fact>, OracleError> {
        let judged = self.judge(self.entry.reported(), Depth::Full)?;
        let is_clear = judged.evidence().is_some() || is_disproved(&judged);
        Ok(is_clear.then(|| Fact::Judged(Box::new(judged))))
    }

    /// A reduction can end just above its limit, at an answer that nobody verifies, or where the
    /// reference is quick only by luck. Then a wider copy is tried, and then the script before the
    /// reduction. A search's whole candidate is not, because it may be slow for another cause and
    /// the search finds others. A user's script is also tried as it came.
    fn judge_best_form(&mut self) -> Result<Judgement, OracleError> {
        let entry = self.entry;
        let widened = entry.reduced.as_ref().and_then(|reduced| reduced.widened.as_ref());
        let script = widened.map_or(entry.script(), |widened| &widened.0);
        let first = self.judge(script, Depth::First)?;

        let is_weakened = self.is_weakened(&first);
        let is_settled = first.refusal().is_none_or(|refusal| !refusal.contradictions.is_empty());
        if is_settled && !is_weakened {
            return Ok(first);
        }

        let narrowed = entry.narrowed.as_ref().map_or(&entry.found.script.0, |form| &form.script.0);
        // A comparison has already shown that its script is no luck.
        let may_help = !is_weakened || entry.found.limit.is_some();
        let whole = Some(&entry.found.script.0).filter(|whole| {
            may_help && entry.found.part_of.is_none() && self.examiner.may_report_whole(whole)
        });
        let wider =
            if is_answered(&first) { self.examiner.widen(script, self.work)? } else { None };

        // Narrowing declares variables, which can make a script longer.
        let mut unreduced: Vec<&Script> = [narrowed].into_iter().chain(whole).collect();
        unreduced.sort_by_cached_key(|script| self.examiner.setting().text(script).len());

        let mut tried = BTreeSet::from([canonical_hash(script)]);
        let others = wider.iter().chain(unreduced);
        for other in others.filter(|it| tried.insert(canonical_hash(it))) {
            let judged = self.judge(other, Depth::First)?;
            if judged.evidence().is_some() && !(is_weakened && self.is_weakened(&judged)) {
                return Ok(judged);
            }
        }
        Ok(first)
    }

    /// Whether a judgement has a doubt that the candidate did not have before its reduction.
    fn is_weakened(&self, judged: &Judgement) -> bool {
        // A missing rewrite does not depend on the seed.
        let lacks_rewrite = self.entry.signature().is_some_and(|it| !it.rewrites.is_empty());
        let was_clear = self.entry.diagnosed.as_ref().is_some_and(|it| {
            it.doubt.is_none() && it.diagnosis.iter().all(|it| it.robustness == Robustness::Stable)
        });

        (lacks_rewrite && judged.is_luck())
            || (was_clear && judged.doubt(Support::Standard).is_some())
    }

    /// If this is stopped, the finished runs are noted, and the next confirmation reuses them.
    fn judge(&mut self, script: &Script, depth: Depth) -> Result<Judgement, OracleError> {
        let known = self.earlier_runs(script);
        let runs = Mutex::new(known.to_vec());
        let on_run = |run: &RunRow| runs.lock().push(run.clone());

        let judged = self.run_solvers(script, depth, Runs { known, on_run: &on_run });
        if judged.is_err() {
            let runs = runs.into_inner();
            self.work.facts.push(Fact::Ran(Box::new((Stored(script.clone()), runs))));
        }
        judged
    }

    fn run_solvers(
        &self,
        script: &Script,
        depth: Depth,
        runs: Runs<'_>,
    ) -> Result<Judgement, OracleError> {
        let verdict = self.examiner.verdict(script, depth, runs, self.work)?;

        let mut report = Evidence::default();
        let mut comparison = None;
        if let Verdict::Confirmed(confirmed) = &verdict {
            comparison = match self.examiner.compare(script, confirmed, self.work) {
                Err(OracleError::Interrupted) if self.may_skip_luck(script) => None,
                comparison => comparison?,
            };
            report = self.examiner.evidence(script, confirmed);
        }
        Ok(Judgement { script: Stored(script.clone()), verdict: Some(verdict), report, comparison })
    }

    /// Whether a first confirmation stands if the budget ends in its test for luck. A user's script
    /// then has the quick test of its diagnosis, and the next triage makes the full one.
    fn may_skip_luck(&self, script: &Script) -> bool {
        self.entry.judged.is_none()
            && self.examiner.may_report_whole(script)
            && self.entry.diagnosis().is_some_and(|it| it.robustness == Robustness::Stable)
    }

    /// The runs of a stopped or finished confirmation of this script.
    fn earlier_runs(&self, script: &Script) -> &'a [RunRow] {
        let stopped = self.entry.ran.as_deref().map(|(script, runs)| (&script.0, runs));
        let finished = self.entry.confirmation().map(|it| (self.entry.reported(), &it.runs));

        let setting = self.examiner.setting();
        let mut all = stopped.into_iter().chain(finished);
        all.find(|(of, _)| setting.text(of) == setting.text(script)).map_or(&[], |(_, runs)| runs)
    }
}

/// Whether an earlier confirmation outlasts a later judgement. A smaller form takes back neither a
/// confirmation nor a regression.
pub(super) fn stands(earlier: &Judgement, entry: &Entry, later: &Judgement) -> bool {
    let is_regression = |it: &Judgement| {
        it.comparison.as_ref().is_some_and(|it| !it.may_be_luck())
            && it.doubt(Support::Standard).is_none()
    };
    match later.refusal() {
        Some(_) => entry.is_judgement_old || !is_disproved(later),
        None => entry.is_judgement_old && is_regression(earlier) && !is_regression(later),
    }
}

/// Whether it takes back an earlier confirmation of the same script. A reference that is late once
/// on a busy machine does not.
fn is_disproved(judged: &Judgement) -> bool {
    judged.refutes()
        && !judged
            .refusal()
            .is_some_and(|refusal| matches!(refusal.reason, Reason::ReferenceNotQuick(_)))
}

fn is_answered(judged: &Judgement) -> bool {
    judged.refusal().is_some_and(
        |refusal| matches!(&refusal.reason, Reason::TargetEnds(answer) if answer.is_solved()),
    )
}
