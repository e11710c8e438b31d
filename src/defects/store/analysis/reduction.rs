//! Reduces a narrowed candidate without letting it slip to another cause, and describes the result.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use super::narrowing::drop_unneeded_commands;
use super::onset::Scan;
use super::query::restore_diagnosis;
use super::{Analysis, Result};
use crate::defects::cause::operators::{Operators, has_named};
use crate::defects::explain::stacks::Shares;
use crate::defects::known::{Modulo, Pattern};
use crate::defects::oracle::judge::Source;
use crate::defects::oracle::judge::thresholds::SHORTEST_LIMIT;
use crate::defects::reduce::concatenations::flattened;
use crate::defects::reduce::property::{Condition, Judgement, Keeping, Property, Rigour, Slow};
use crate::defects::reduce::{Ended, Reduction, reduce};
use crate::defects::store::examine::Finding;
use crate::defects::store::signature::{Pairing, Signature};
use crate::defects::store::{Dismissal, Entry, Fact, Form, Reduced, Stored};
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::process::Interrupt;

/// CPU time in which a fork server answers a trivial script.
const AT_ONCE: Duration = Duration::from_millis(15);

/// Against another build, a first reduction may end early at a script of so many bytes. The last
/// steps cost most, and are worth it only for the script that is reported.
const SMALL_BYTES: usize = 220;
/// The size at which it may end if the changed function is known. A smaller script then tells no
/// more about the cause.
const SMALL_BYTES_OF_CHANGE: usize = 1000;

/// A reduction, and whether it left its last steps to spare time.
struct Attempt {
    reduction: Reduction,
    ended_early: bool,
    /// A script on the way that was slow for another cause.
    stray: Option<Script>,
}

impl Analysis<'_> {
    /// Reduces a candidate, or dismisses it. After an interrupt the fact is a narrowed form, from
    /// which the next reduction goes on. A script that cannot be reduced further gets no fact.
    pub(in crate::defects::store) fn reduce(&self, entry: &Entry) -> Result<Option<Finding>> {
        let is_first = entry.reduced.is_none();
        let query = self.find_query(entry)?;
        let with_cause = query.as_ref().map(|query| if is_first { query } else { entry.script() });

        let mut analysis = self.fit_limits(with_cause.unwrap_or(entry.script()))?;
        let cause = &analysis.keep_cause(entry, with_cause)?;
        // An interrupt leaves a script of which only a look has shown the cause.
        let start = match with_cause {
            Some(query) if query != entry.script() && !self.has_cause(entry.script(), cause)? => {
                query
            }
            _ => entry.script(),
        };
        let mut attempt = analysis.run_reducer(start, entry, cause)?;

        // Narrowing relies on quick checks. If they have misled it, the whole script is reduced,
        // for which the reference may need longer.
        if attempt.is_err() && is_first && entry.found.script.0 != *start {
            analysis = self.fit_limits(&self.cut_to_stuck_query(entry)?)?;
            attempt = analysis.reduce_whole(entry, cause)?;
        }

        match attempt {
            Ok(mut attempt) => {
                // Each stray needs a reduction too, so a query gets one, and that gets none. The
                // time of a comparison is for the causes of its queries.
                let has_time = self.thresholds.source == Source::User;
                let may_stray = has_time && is_first && entry.found.part_of.is_none();
                let stray = attempt.stray.take().filter(|_| may_stray);

                let fact = analysis.conclude(entry, attempt, query.map(|_| &cause[..]))?;
                Ok(Some(Finding { fact, parts: stray.into_iter().collect() }))
            }
            Err(_) if !is_first => Ok(None),
            Err(why) => {
                let dismissed = Fact::Dismissed(why);
                let other = analysis.try_other_symptoms(entry, &dismissed)?;
                Ok(Some(other.map_or(dismissed, |finding| finding.fact).into()))
            }
        }
    }

    fn reduce_whole(
        &self,
        entry: &Entry,
        cause: &[Condition<'_>],
    ) -> Result<Result<Attempt, Dismissal>> {
        // The normal form may be quick too, and the reducer tries it by itself.
        let whole = self.cut_to_stuck_query(entry)?;
        if self.thresholds.is_users() && !self.known.iter().any(|it| it.occurs(&whole)) {
            return self.run_reducer(&whole, entry, cause);
        }

        match self.normalise(entry, &self.quick_property()?)? {
            Ok(normal) => self.run_reducer(&normal, entry, cause),
            Err(why) => Ok(Err(why)),
        }
    }

    /// `cause` is that of a user's query.
    fn conclude(
        &self,
        entry: &Entry,
        attempt: Attempt,
        cause: Option<&[Condition<'_>]>,
    ) -> Result<Fact> {
        let Reduction { script, ended, unsure, nearest, .. } = attempt.reduction;

        // What is left of a large query tells no more than the query, until its reduction ends.
        let is_rough = entry.signature().is_some_and(|it| it.is_rough) && ended != Ended::Fixpoint;
        let described = match cause {
            Some(_) if is_rough => self.describe_roughly(&script),
            _ => self.describe_reduced(&script, cause.unwrap_or_default()),
        };
        if self.work.interrupt.is_set() {
            let script = Stored(unsure.map_or(script, |(reached, _)| reached));
            let form = Form { script, signature: entry.signature().cloned() };
            return Ok(Fact::Narrowed(Box::new(form)));
        }

        let (mut form, stacks) = described?;
        match &mut form.signature {
            Some(signature) if cause.is_some() => restore_diagnosis(entry, signature),
            Some(signature) => keep_grouping(entry, signature),
            None => {}
        }

        Ok(Fact::Reduced(Box::new(Reduced {
            form,
            unfinished: ended != Ended::Fixpoint,
            ended_early: attempt.ended_early,
            nearest: nearest.map(Stored),
            widened: None,
            stacks,
        })))
    }

    fn describe_roughly(&self, script: &Script) -> Result<(Form, Shares)> {
        let measured = self.measure_signature(script, Operators::new())?;
        let signature = Some(Signature { is_rough: true, ..measured });
        Ok((Form { script: Stored(script.clone()), signature }, Shares::new()))
    }

    /// Measures what a reduced script is grouped by.
    pub(super) fn describe_reduced(
        &self,
        script: &Script,
        cause: &[Condition<'_>],
    ) -> Result<(Form, Shares)> {
        let quick = self.quick_property()?;
        let slow = Keeping::new(&quick, cause);
        let looks_slow = |script: &Script| self.looks_slow(&slow, script);
        let is_slow = |script: &Script| -> Result<bool> {
            Ok(looks_slow(script)?
                && slow.judge(script, Rigour::Whole, self.work.interrupt)? == Judgement::Holds)
        };

        // A command that the larger script needed may do nothing for the reduced one.
        let mut script = drop_unneeded_commands(script, &is_slow)?;
        let (rewritten, mut missing) = self.find_missing_rewrites(script.clone(), &looks_slow)?;
        // A reduced script must contain the rewrite that it is named after.
        if !missing.iter().all(|operator| has_named(&script, operator)) {
            if is_slow(&rewritten)? {
                script = rewritten;
            } else {
                missing.clear();
            }
        }

        let mut signature = self.measure_signature(&script, missing)?;
        let mut shares = Shares::new();
        if self.pairing == Pairing::Releases {
            // A search's candidate may have slipped to another change.
            let diagnosed = self.diagnose_slow_script(&script, Scan::All, None)?;
            signature.onset = diagnosed.onset;
            if let Some(diagnosis) = diagnosed.diagnosis {
                signature.set_diagnosis(diagnosis);
            }
        } else {
            let sampled = self.solvers.sample_target(
                &script,
                SHORTEST_LIMIT.min(self.thresholds.limit),
                self.work,
            )?;
            shares = sampled.stacks.unwrap_or_default().shares();
        }
        Ok((Form { script: Stored(script), signature: Some(signature) }, shares))
    }

    fn run_reducer(
        &self,
        script: &Script,
        entry: &Entry,
        cause: &[Condition<'_>],
    ) -> Result<Result<Attempt, Dismissal>> {
        // Screening's last step, which found a search's candidate, is shorter than the limit.
        let is_untested = entry.reduced.is_none() && entry.found.bred_as.is_some();
        if is_untested && self.target_answers(script, self.thresholds.limit)? {
            return Ok(Err(Dismissal::Answered));
        }

        let same_cause = SameCause::new(self, script, entry)?;
        let keeping = Keeping::new(&same_cause, cause);
        let property = Modulo { property: &keeping, known: self.known };
        let script = self.flatten(script, &property)?;

        let small_bytes = self.size_to_end_early(entry);
        let on_best = |best: &Script, _: &_, _: &_| {
            let is_small = small_bytes.is_some_and(|most| self.setting.text(best).len() <= most);
            same_cause.is_small.store(is_small, Ordering::Relaxed);
        };
        let is_over = || self.work.is_over();
        let plan = self.plan(&is_over);
        if let Some(reduction) = reduce(&script, &property, &plan, &on_best, self.work.interrupt)? {
            let ended_early = same_cause.ended_early.load(Ordering::Relaxed);
            return Ok(Ok(Attempt { reduction, ended_early, stray: keeping.take_stray() }));
        }

        Ok(Err(match self.known.iter().find(|pattern| pattern.occurs(&script)) {
            Some(pattern) => Dismissal::Known(pattern.name.to_string()),
            None => Dismissal::Unfit(same_cause.slow.lack(&script, self.work.interrupt)?),
        }))
    }

    /// Between releases, most reduced scripts are shown in a report, so none ends early.
    fn size_to_end_early(&self, entry: &Entry) -> Option<usize> {
        if entry.reduced.is_some() || self.pairing != Pairing::Builds {
            return None;
        }
        let has_change = entry.signature().is_some_and(|it| it.only_change().is_some());
        Some(if has_change { SMALL_BYTES_OF_CHANGE } else { SMALL_BYTES })
    }

    /// Joins nested concatenations. The reducer does that late, and may end before.
    fn flatten(&self, script: &Script, property: &dyn Property) -> Result<Script> {
        if self.setting.compares_rewrites() {
            let flat = flattened(script);
            let rigour = if self.thresholds.is_users() { Rigour::Whole } else { Rigour::Look };
            if flat.tokens() < script.tokens()
                && property.judge(&flat, rigour, self.work.interrupt)? == Judgement::Holds
            {
                return Ok(flat);
            }
        }
        Ok(script.clone())
    }
}

/// Lets a reduced script be grouped by the same kind of evidence as before.
fn keep_grouping(entry: &Entry, signature: &mut Signature) {
    match entry.diagnosis() {
        // One disturbed run must not part a reduced script from those that were diagnosed like it.
        Some(earlier) if signature.diagnosis.is_none() => signature.set_diagnosis(earlier.clone()),
        // The other reduced scripts of an older store have no diagnosis to compare with.
        None if entry.reduced.is_some() => signature.diagnosis = None,
        _ => {}
    }
}

/// The property of being slow for the input's cause. A reducer puts in literals, and so readily
/// meets other missing rewrites.
struct SameCause<'a> {
    analysis: &'a Analysis<'a>,
    slow: Slow<'a>,
    /// Whether the best script so far is small enough to end early.
    is_small: AtomicBool,
    ended_early: AtomicBool,
    /// The operators at which target and reference simplify the input differently.
    differing: Operators,
    /// Whether the rewrite of one of those operators is the input's cause.
    needs_rewrite: bool,
    /// The pattern that was learned of the input while its reduction was paused.
    pattern: Option<&'a Pattern>,
    /// The missing rewrite that is all that the input needs, if there is one.
    sufficient: Option<&'a Operators>,
}

impl<'a> SameCause<'a> {
    fn new(analysis: &'a Analysis<'a>, script: &Script, entry: &'a Entry) -> Result<Self> {
        let differing = analysis.differing_operators(script)?;
        let rewrites = entry.signature().map(|it| &it.rewrites);
        let sufficient = rewrites.filter(|it| it.sufficient && script == entry.script());
        let pattern = entry.pattern.as_ref().map(|(_, pattern)| pattern);

        Ok(SameCause {
            analysis,
            slow: analysis.quick_property()?,
            is_small: AtomicBool::new(false),
            ended_early: AtomicBool::new(false),
            needs_rewrite: rewrites.is_some_and(|it| !it.operators.is_disjoint(&differing)),
            differing,
            pattern: pattern.filter(|pattern| pattern.occurs(script)),
            sufficient: sufficient.map(|it| &it.operators),
        })
    }

    fn has_same_rewrites(&self, script: &Script) -> Result<bool> {
        let differing = self.analysis.differing_operators(script)?;
        Ok(differing.is_subset(&self.differing) && !(self.needs_rewrite && differing.is_empty()))
    }
}

impl Property for SameCause<'_> {
    fn unsat_core(&self, script: &Script, interrupt: &Interrupt) -> Result<Vec<usize>> {
        self.slow.unsat_core(script, interrupt)
    }

    fn judge(&self, script: &Script, rigour: Rigour, interrupt: &Interrupt) -> Result<Judgement> {
        let analysis = self.analysis;
        let is_quick_check = rigour == Rigour::Look;
        if is_quick_check && self.is_small.load(Ordering::Relaxed) && analysis.has_spent_enough() {
            self.ended_early.store(true, Ordering::Relaxed);
            return Ok(Judgement::Fails);
        }

        let lacks_operator =
            self.needs_rewrite && !self.differing.iter().any(|name| has_named(script, name));
        if lacks_operator || self.pattern.is_some_and(|pattern| !pattern.occurs(script)) {
            return Ok(Judgement::Fails);
        }

        // The target answers most scripts at once, which saves the runs of the checks below.
        if is_quick_check && analysis.setting.compares_rewrites() {
            let limit = self.slow.look().min(AT_ONCE);
            if analysis.target_answers(script, limit)? {
                return Ok(Judgement::TargetAnswers);
            }
        }

        if self.needs_rewrite && !self.has_same_rewrites(script)? {
            return Ok(Judgement::Fails);
        }
        if is_quick_check
            && let Some(rewrite) = self.sufficient
            && !analysis.is_rewrite_sufficient(script, rewrite)?
        {
            return Ok(Judgement::Fails);
        }

        Ok(match self.slow.judge(script, rigour, interrupt)? {
            Judgement::Holds if !self.needs_rewrite && !self.has_same_rewrites(script)? => {
                Judgement::Fails
            }
            judgement => judgement,
        })
    }

    fn is_provisional(&self) -> bool {
        self.slow.is_provisional()
    }

    fn is_milestone_due(&self) -> bool {
        self.slow.is_milestone_due()
    }

    fn distrust(&self) {
        self.slow.distrust();
    }
}
