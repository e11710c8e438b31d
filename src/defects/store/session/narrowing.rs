//! Finds the commands, assertions and operators that a candidate needs. That takes far fewer runs
//! than a reduction.

use super::{Session, careful};
use crate::defects::known::{Numbers, neutralised};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::needs::Need;
use crate::defects::oracle::queries::stuck_query;
use crate::defects::reduce::property::{Judgement, Property, Rigour, Slow, Symptom};
use crate::defects::store::entry::Entry;
use crate::defects::store::event::{Dismissal, Fact, Form, Stored};
use crate::defects::store::examine::Work;
use crate::defects::store::masking::{masked, pieces, with_assertions};
use crate::defects::store::operators::MEMBERSHIP;
use crate::defects::store::signature::{Operators, Signature, is_specific};
use crate::smt::operator::declarations::assertion_indices;
use crate::smt::operator::normal::{OPENINGS, opened};
use crate::smt::operator::objectives::with_defined_objectives;
use crate::smt::smtlib::script::Script;
use crate::support::note;

/// Checks that one candidate may take to drop assertions. A reduction does the rest.
const MOST_CHECKS: usize = 24;

pub(super) type IsSlow<'a> = &'a dyn Fn(&Script) -> Result<bool, OracleError>;

/// A quick check.
pub(super) fn looks_slow(
    slow: &Slow<'_>,
    script: &Script,
    work: &Work<'_>,
) -> Result<bool, OracleError> {
    Ok(slow.judge(script, Rigour::Look, work.interrupt)? == Judgement::Holds)
}

/// Whether the target answers a form of a search's candidate within the limit. The ladder's last
/// step is shorter than that.
pub(super) fn is_answered_after_all(
    entry: &Entry,
    script: &Script,
    slow: &Slow<'_>,
    work: &Work<'_>,
) -> Result<bool, OracleError> {
    if entry.found.individual.is_none() {
        return Ok(false);
    }
    Ok(slow.screen_target(script, None, slow.settings.limit, work.interrupt)?.answer.is_solved())
}

impl Session {
    /// The narrowed form or a dismissal, and the parts that are slow without what it needs.
    pub(super) fn narrowed(
        &self,
        entry: &Entry,
        work: &Work<'_>,
    ) -> Result<(Fact, Vec<Script>), OracleError> {
        let cores = self.cores(work, &|| false);
        let (quick, careful) = (self.slow(&cores, work)?, careful(&cores, work));
        // Most candidates of the ladder are answered soon after its last step, so they get the
        // longer check first.
        let script = match self.opened(
            entry,
            if entry.found.individual.is_some() { &careful } else { &quick },
            work,
        )? {
            Ok(script) => script,
            Err(why) => return Ok((Fact::Dismissed(why), Vec::new())),
        };
        // Short runs on the releases in between say nothing about a script that is only a little
        // slow.
        if !self.between.is_empty()
            && is_answered_after_all(entry, &entry.found.script.0, &quick, work)?
        {
            return Ok((Fact::Dismissed(Dismissal::Answered), Vec::new()));
        }
        let mut narrowed =
            self.needed(&script, &|script| looks_slow(&quick, script, work), work)?;
        let Form { script: Stored(result), signature } = &narrowed.0;
        let is_doubtful =
            *result != script && signature.iter().all(|it| it.missing_rewrites.len() != 1);
        if is_doubtful && careful.look() > quick.look() && !looks_slow(&careful, result, work)? {
            if let Some(why) = dismissal(entry, &careful, &script, work)? {
                return Ok((Fact::Dismissed(why), Vec::new()));
            }
            narrowed = self.needed(&script, &|script| looks_slow(&careful, script, work), work)?;
        }
        if let Some(signature) = &mut narrowed.0.signature {
            // A defect lists the script as it was found, unless it is reduced.
            signature.onset = self.onset(&entry.found.script.0, work)?;
        }
        Ok((Fact::Narrowed(Box::new(narrowed.0)), narrowed.1))
    }

    /// The narrowed form of a script that turned out not to be slow, if the target fails on it in
    /// another way. Quick checks take for slow what needs a while to give up or to fill the memory,
    /// above all on a busy machine.
    pub(super) fn narrowed_otherwise(
        &self,
        entry: &Entry,
        fact: Option<&Fact>,
        work: &mut Work<'_>,
    ) -> Result<Option<(Fact, Vec<Script>)>, OracleError> {
        if work.symptom != Symptom::Time
            || !matches!(fact, Some(Fact::Dismissed(Dismissal::Unfit(_))))
        {
            return Ok(None);
        }
        let others =
            [(Symptom::Memory, self.has_users_scripts), (Symptom::GivesUp, self.has_versions())];
        for (symptom, _) in others.into_iter().filter(|(_, counts)| *counts) {
            work.symptom = symptom;
            if let narrowed @ (Fact::Narrowed(_), _) = self.narrowed(entry, work)? {
                return Ok(Some(narrowed));
            }
        }
        Ok(None)
    }

    /// The candidate in normal form and without the known patterns, as far as it stays slow.
    pub(super) fn opened(
        &self,
        entry: &Entry,
        slow: &Slow<'_>,
        work: &Work<'_>,
    ) -> Result<Result<Script, Dismissal>, OracleError> {
        let whole = &entry.found.script.0;
        let stuck =
            stuck_query(whole, slow.target, slow.reference, slow.settings.limit, work.interrupt)?;
        if let Some((query, _)) = &stuck {
            work.meter.charge(slow.settings.limit.as_secs_f64());
            note::once(&format!(
                "{}: the target is stuck in query {} of {}",
                entry.found.name,
                query + 1,
                whole.queries().count()
            ));
        }
        let found = stuck.as_ref().map_or(whole, |(_, script)| script);
        let defined = with_defined_objectives(found);
        let open =
            opened(defined.as_ref().unwrap_or(found), &OPENINGS).filter(|open| open != found);
        let script = match open {
            Some(open) if looks_slow(slow, &open, work)? => open,
            _ => match dismissal(entry, slow, found, work)? {
                Some(why) => return Ok(Err(why)),
                None => found.clone(),
            },
        };
        Ok(
            match neutralised(&script, &self.known, Numbers::Same).filter(|_| !entry.found.is_known)
            {
                None => Ok(script),
                Some((without, _)) if looks_slow(slow, &without, work)? => Ok(without),
                Some((_, patterns)) => Err(Dismissal::Known(patterns[0].0.name.to_string())),
            },
        )
    }

    fn needed(
        &self,
        script: &Script,
        is_slow: IsSlow<'_>,
        work: &Work<'_>,
    ) -> Result<(Form, Vec<Script>), OracleError> {
        let (asserted, rest) = needed_assertions(&needed_commands(script, is_slow)?, is_slow)?;
        let mut narrowed = asserted.clone();
        let mut without_needed = Some(asserted.clone());
        for operator in
            Signature::of(&asserted).operators.iter().filter(|operator| is_specific(operator))
        {
            match masked(&narrowed, operator) {
                Some(without) if is_slow(&without)? => narrowed = without,
                Some(_) if without_needed.as_ref() == Some(&asserted) => {
                    without_needed = masked(&asserted, operator);
                }
                _ => {}
            }
        }
        // An operator that was not needed may be a cause of its own.
        let without_needed =
            without_needed.filter(|without| narrowed != asserted && *without != asserted);
        // A check of its own, because the reference may need longer for a part than for the whole.
        let if_slow = |part: Script| -> Result<_, OracleError> {
            Ok(looks_slow(&self.slow(&self.cores(work, &|| false), work)?, &part, work)?
                .then_some(part))
        };
        let mut parts = Vec::new();
        if let Some(rest) = rest {
            parts.extend(if_slow(rest.clone())?);
            // Assertions that have nothing to do with a second cause may make the rest hard for the
            // reference.
            for piece in if parts.is_empty() { pieces(&rest) } else { Vec::new() } {
                parts.extend(if_slow(piece)?);
            }
        }
        parts.extend(without_needed.map(if_slow).transpose()?.flatten());
        let (narrowed, missing_rewrites) = self.missing_rewrites(narrowed, is_slow, work)?;
        let signature = Some(self.signature(&narrowed, missing_rewrites, work)?);
        Ok((Form { script: Stored(narrowed), signature }, parts))
    }

    /// What another version of the target answers quickly is a regression, and no known limit.
    pub(super) fn signature(
        &self,
        script: &Script,
        missing_rewrites: Operators,
        work: &Work<'_>,
    ) -> Result<Signature, OracleError> {
        let (Signature { operators, needs, known_limit, theory, .. }, regression) =
            (Signature::of(script), self.has_versions());
        let sufficient = self.is_sufficient(script, &missing_rewrites, work)?;
        Ok(Signature {
            operators,
            needs,
            changes: self.changes_run_by(script, &missing_rewrites, work)?,
            membership_only: missing_rewrites.contains(MEMBERSHIP),
            missing_rewrites,
            sufficient,
            regression,
            across_releases: self.has_releases(),
            is_luck: false,
            onset: None,
            theory,
            gives_up: work.symptom == Symptom::GivesUp,
            takes_memory: work.symptom == Symptom::Memory,
            known_limit: known_limit && !regression,
        })
    }
}

/// Why a quick check does not find a script slow.
fn dismissal(
    entry: &Entry,
    slow: &Slow<'_>,
    script: &Script,
    work: &Work<'_>,
) -> Result<Option<Dismissal>, OracleError> {
    Ok(match slow.judge(script, Rigour::Look, work.interrupt)? {
        Judgement::Holds => None,
        Judgement::TargetAnswers if entry.found.individual.is_some() => Some(Dismissal::Answered),
        _ => slow.lack_at_first_look(script, work.interrupt)?.map(Dismissal::Unfit),
    })
}

/// The script without the options, objectives and the like that it does not need.
pub(super) fn needed_commands(script: &Script, is_slow: IsSlow<'_>) -> Result<Script, OracleError> {
    Need::all_of(script).iter().take(MOST_CHECKS).try_fold(script.clone(), |script, need| {
        let without = need.removed_from(&script);
        Ok(if is_slow(&without)? { without } else { script })
    })
}

/// The script with the assertions that it needs, and the script with only the others, if there are
/// any.
fn needed_assertions(
    script: &Script,
    is_slow: IsSlow<'_>,
) -> Result<(Script, Option<Script>), OracleError> {
    let with = |is_kept: &dyn Fn(&usize) -> bool| with_assertions(script, is_kept);
    let all = assertion_indices(script);
    let (mut kept, mut chunk, mut checks) = (all.clone(), all.len(), 0);
    while chunk > 1 {
        chunk = chunk.div_ceil(2);
        let mut start = 0;
        while start < kept.len() && chunk < kept.len() && checks < MOST_CHECKS {
            let fewer = [&kept[..start], &kept[kept.len().min(start + chunk)..]].concat();
            checks += 1;
            if is_slow(&with(&|index| fewer.binary_search(index).is_ok()))? {
                kept = fewer;
            } else {
                start += chunk;
            }
        }
    }
    if kept == all {
        return Ok((script.clone(), None));
    }
    Ok((
        with(&|index| kept.binary_search(index).is_ok()),
        Some(with(&|index| kept.binary_search(index).is_err())),
    ))
}
