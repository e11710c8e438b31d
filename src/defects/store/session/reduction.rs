//! Reduces a narrowed candidate without letting it slip to another cause, and samples the result's
//! stacks.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use super::narrowing::{is_answered_after_all, looks_slow, needed_commands};
use super::{SAMPLED, Session};
use crate::defects::known::{Modulo, Pattern};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::references::as_read;
use crate::defects::reduce::concatenations::flattened;
use crate::defects::reduce::property::{Judgement, Property, Rigour, Slow};
use crate::defects::reduce::{Ended, Reduction, reduce};
use crate::defects::store::entry::Entry;
use crate::defects::store::event::{Dismissal, Fact, Form, Reduced, Stored};
use crate::defects::store::examine::{Examine, Work};
use crate::defects::store::operators::has_named;
use crate::defects::store::signature::{Operators, Signature};
use crate::smt::smtlib::script::Script;
use crate::solvers::solver::process::Interrupt;

/// CPU time in which a fork server answers a trivial script.
const AT_ONCE: Duration = Duration::from_millis(15);

/// Against another version, a reduction may end early if its script has at most so many bytes. The
/// last steps cost most, gain little, and often end in a script that needs several changes of the
/// solver at once.
const SMALL_BYTES: usize = 220;
/// The same if its changed function is known. A smaller script then tells no more about the cause.
const SMALL_BYTES_OF_CHANGE: usize = 1000;

impl Session {
    /// The reduced form or a dismissal. After an interrupt it is a narrowed form, from which the
    /// next reduction goes on.
    pub(super) fn reduced(
        &self,
        entry: &Entry,
        work: &Work<'_>,
    ) -> Result<Option<Fact>, OracleError> {
        let cores = self.cores(work, &|| false);
        let slow = self.slow(&cores, work)?;
        let ended_early = &AtomicBool::new(false);
        let mut result = self.reduction(entry.script(), entry, ended_early, work)?;
        // Narrowing relies on quick checks, which may have misled it.
        if result.is_err()
            && entry.reduced.is_none()
            && entry.found.script.0.tokens() != entry.script().tokens()
            && let Ok(whole) = self.opened(entry, &slow, work)?
        {
            result = self.reduction(&whole, entry, ended_early, work)?;
        }
        let Reduction { script, ended, unsure, nearest, .. } = match result {
            Ok(reduction) => reduction,
            Err(why) => return Ok(entry.reduced.is_none().then_some(Fact::Dismissed(why))),
        };
        let describe = || -> Result<_, OracleError> {
            // A command that the larger script needed may do nothing for the reduced one.
            let holds = |it: &Script| {
                slow.judge(it, Rigour::Whole, work.interrupt).map(|it| it == Judgement::Holds)
            };
            let is_slow = |it: &Script| Ok(looks_slow(&slow, it, work)? && holds(it)?);
            let script = needed_commands(&script, &is_slow)?;
            let (_, missing) =
                self.missing_rewrites(script.clone(), &|it| looks_slow(&slow, it, work), work)?;
            let (target, text) = (self.target.solver(), as_read(&script, &self.target).text);
            let stacks = self.sampler.sample(
                target,
                &text,
                SAMPLED.min(cores.limit),
                &work.meter,
                work.interrupt,
            )?;
            let signature = self.signature(&script, missing, work)?;
            let signature = Some(Signature { onset: self.onset(&script, work)?, ..signature });
            Ok((stacks, Form { script: Stored(script), signature }))
        };
        let Some(described) =
            (!work.interrupt.is_set()).then(describe).filter(|_| !work.interrupt.is_set())
        else {
            let script = Stored(unsure.map_or(script, |(reached, _)| reached));
            return Ok(Some(Fact::Narrowed(Box::new(Form {
                script,
                signature: entry.signature().cloned(),
            }))));
        };
        let (stacks, form) = described?;
        Ok(Some(Fact::Reduced(Box::new(Reduced {
            form,
            unfinished: ended != Ended::Fixpoint,
            ended_early: ended_early.load(Ordering::Relaxed),
            nearest: nearest.map(Stored),
            widened: None,
            stacks: stacks.map(|stacks| stacks.shares()).unwrap_or_default(),
        }))))
    }

    fn reduction(
        &self,
        script: &Script,
        entry: &Entry,
        ended_early: &AtomicBool,
        work: &Work<'_>,
    ) -> Result<Result<Reduction, Dismissal>, OracleError> {
        let is_over = || work.is_over();
        let cores = self.cores(work, &is_over);
        let slow = self.slow(&cores, work)?;
        if entry.reduced.is_none() && is_answered_after_all(entry, script, &slow, work)? {
            return Ok(Err(Dismissal::Answered));
        }
        let differing = self.differing_operators(script, work)?;
        let needs_one =
            entry.signature().is_some_and(|it| !it.missing_rewrites.is_disjoint(&differing));
        let narrowed = entry.signature().filter(|it| it.sufficient && script == entry.script());
        let sufficient = narrowed.map(|it| &it.missing_rewrites);
        let pattern = entry
            .pattern
            .as_ref()
            .map(|(_, pattern)| pattern)
            .filter(|pattern| pattern.occurs(script));
        let may_end_early = entry.reduced.is_none() && self.compares_rewrites();
        let has_change = entry.signature().is_some_and(|it| it.only_change().is_some());
        let small_bytes = if has_change { SMALL_BYTES_OF_CHANGE } else { SMALL_BYTES };
        let is_small = &AtomicBool::new(false);
        let on_best = |best: &Script, _: &_, _: &_| {
            is_small.store(
                may_end_early && self.setting.text(best).len() <= small_bytes,
                Ordering::Relaxed,
            );
        };
        let same_cause = SameCause {
            is_small,
            ended_early,
            slow: &slow,
            session: self,
            work,
            differing,
            needs_one,
            sufficient,
            pattern,
        };
        let property = Modulo { property: &same_cause, known: &self.known };
        // The reducer does this late, and might end before.
        let flat = self
            .compares_rewrites()
            .then(|| flattened(script))
            .filter(|flat| flat.tokens() < script.tokens());
        let script = match &flat {
            Some(flat)
                if property.judge(flat, Rigour::Look, work.interrupt)? == Judgement::Holds =>
            {
                flat
            }
            _ => script,
        };
        Ok(match reduce(script, &property, &cores.plan(), &on_best, work.interrupt)? {
            Some(reduction) => Ok(reduction),
            None => Err(match self.known.iter().find(|pattern| pattern.occurs(script)) {
                Some(pattern) => Dismissal::Known(pattern.name.to_string()),
                None => Dismissal::Unfit(slow.lack(script, work.interrupt)?),
            }),
        })
    }
}

/// Being slow for the input's cause. A reducer puts in literals, and so readily meets other missing
/// rewrites.
struct SameCause<'a> {
    slow: &'a Slow<'a>,
    session: &'a Session,
    /// Whether the best script of a first reduction is small.
    is_small: &'a AtomicBool,
    ended_early: &'a AtomicBool,
    work: &'a Work<'a>,
    /// The operators at which target and reference simplify the input differently.
    differing: Operators,
    /// Whether one of them is its cause.
    needs_one: bool,
    /// What was learned of the input, if its reduction was paused.
    pattern: Option<&'a Pattern>,
    /// The missing rewrite that is all that the input needs, if there is one.
    sufficient: Option<&'a Operators>,
}

impl SameCause<'_> {
    fn has_same_rewrites(&self, script: &Script) -> Result<bool, OracleError> {
        let differing = self.session.differing_operators(script, self.work)?;
        Ok(differing.is_subset(&self.differing) && !(self.needs_one && differing.is_empty()))
    }
}

impl Property for SameCause<'_> {
    fn unsat_core(
        &self,
        script: &Script,
        interrupt: &Interrupt,
    ) -> Result<Vec<usize>, OracleError> {
        self.slow.unsat_core(script, interrupt)
    }

    fn judge(
        &self,
        script: &Script,
        rigour: Rigour,
        interrupt: &Interrupt,
    ) -> Result<Judgement, OracleError> {
        if rigour == Rigour::Look
            && self.is_small.load(Ordering::Relaxed)
            && self.session.has_spent_enough(self.work)
        {
            self.ended_early.store(true, Ordering::Relaxed);
            return Ok(Judgement::Fails);
        }
        let lacks_operator =
            self.needs_one && !self.differing.iter().any(|name| has_named(script, name));
        if lacks_operator || self.pattern.is_some_and(|pattern| !pattern.occurs(script)) {
            return Ok(Judgement::Fails);
        }
        // The target answers most scripts at once, and then the up to three runs of the other
        // checks are saved.
        if rigour == Rigour::Look
            && self.session.compares_rewrites()
            && self
                .slow
                .screen_target(script, None, self.slow.look().min(AT_ONCE), interrupt)?
                .answer
                .is_solved()
        {
            return Ok(Judgement::TargetAnswers);
        }
        if self.needs_one && !self.has_same_rewrites(script)? {
            return Ok(Judgement::Fails);
        }
        if let Some(rewrite) = self.sufficient.filter(|_| rigour == Rigour::Look)
            && !self.session.is_sufficient(script, rewrite, self.work)?
        {
            return Ok(Judgement::Fails);
        }
        Ok(match self.slow.judge(script, rigour, interrupt)? {
            Judgement::Holds if !self.needs_one && !self.has_same_rewrites(script)? => {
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
