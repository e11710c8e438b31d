//! Finds the commands, assertions and operators that a candidate needs. That takes far fewer runs
//! than a reduction.

use super::{Analysis, IsSlow, MOST_CHECKS, Result};
use crate::defects::cause::operators::{Operators, is_specific};
use crate::defects::known::{Numbers, neutralised};
use crate::defects::oracle::all_commands::stuck_query;
use crate::defects::oracle::judge::Symptom;
use crate::defects::oracle::needs::Need;
use crate::defects::reduce::property::{Condition, Judgement, Keeping, Property, Rigour, Slow};
use crate::defects::reduce::size::FEW_TOKENS;
use crate::defects::store::examine::Finding;
use crate::defects::store::masking::{masked, pieces, with_assertions};
use crate::defects::store::signature::{Pairing, Signature};
use crate::defects::store::{Dismissal, Entry, Fact, Form, Stored};
use msf_smt::operator::declarations::assertion_indices;
use msf_smt::operator::normal::{OPENINGS, opened};
use msf_smt::operator::objectives::with_defined_objectives;
use msf_smt::smtlib::script::Script;
use msf_support::note;

struct Narrowed {
    script: Script,
    signature: Signature,
    /// Parts that are slow without what the narrowed script needs.
    parts: Vec<Script>,
}

/// A script, split by what it needs to be slow.
struct Split {
    needed: Script,
    /// What is left without that, if it may hold a second cause.
    rest: Option<Script>,
}

impl Analysis<'_> {
    /// Narrows a candidate, or dismisses it.
    pub(in crate::defects::store) fn narrow(&self, entry: &Entry) -> Result<Finding> {
        let analysis = self.fit_limits(&self.cut_to_stuck_query(entry)?)?;
        let finding = analysis.narrow_for_symptom(entry)?;
        Ok(analysis.try_other_symptoms(entry, &finding.fact)?.unwrap_or(finding))
    }

    /// Narrows a script that `fact` dismisses as not slow, if the target fails on it in another
    /// way. Quick checks mistake a target for slow that needs a while to give up or to fill the
    /// memory.
    pub(super) fn try_other_symptoms(&self, entry: &Entry, fact: &Fact) -> Result<Option<Finding>> {
        if !self.symptom.is_of_time() || !matches!(fact, Fact::Dismissed(Dismissal::Unfit(_))) {
            return Ok(None);
        }

        let memory = self.thresholds.is_users().then_some(Symptom::Memory);
        // A search would collect all that one solver can do and the other cannot.
        let may_give_up = self.thresholds.is_users() || self.pairing != Pairing::Solvers;
        let giving_up = may_give_up.then_some(Symptom::GivesUp);
        for symptom in memory.into_iter().chain(giving_up) {
            let finding =
                self.with_symptom(symptom, &entry.found.script.0)?.narrow_for_symptom(entry)?;
            if matches!(finding.fact, Fact::Narrowed(_)) {
                return Ok(Some(finding));
            }
        }
        Ok(None)
    }

    fn narrow_for_symptom(&self, entry: &Entry) -> Result<Finding> {
        let quick = self.quick_property()?;
        let careful = self.careful_property();

        // Most candidates of a search are answered soon after screening's last step, so they get
        // the longer check first.
        let first_check = if entry.found.bred_as.is_some() { &careful } else { &quick };
        let script = match self.normalise(entry, first_check)? {
            Ok(script) => script,
            Err(why) => return Ok(why.into()),
        };

        // Any part of a sum saves time, so none of them tells the cause.
        let query = self.find_query(entry)?;
        if let Some(query) = &query
            && self.is_slow_in_sum(query)?
        {
            let mut signature = self.measure_signature(query, Operators::new())?;
            self.diagnose_query(query, &mut signature)?;

            let form = Form { script: Stored(query.clone()), signature: Some(signature) };
            return Ok(Fact::Narrowed(Box::new(form)).into());
        }

        if let Some(query) = query.as_ref().filter(|it| it.tokens() > FEW_TOKENS)
            && let Some(diagnosed) = entry.signature().filter(|it| it.diagnosis.is_some())
            && diagnosed.rewrites.is_empty()
        {
            let signature =
                Signature { is_rough: true, symptom: self.symptom, ..diagnosed.clone() };
            let form = Form { script: Stored(query.clone()), signature: Some(signature) };
            return Ok(Fact::Narrowed(Box::new(form)).into());
        }

        // Without its patterns, a query is often slow for another cause.
        let cause = self.keep_cause(entry, query.as_ref())?;
        let script = match &query {
            Some(query) if *query != script && !self.has_cause(&script, &cause)? => query.clone(),
            _ => script,
        };

        let mut narrowed = self.find_required_parts(&script, &quick, &cause)?;
        let is_doubtful = narrowed.script != script
            && narrowed.signature.rewrites.operators.len() != 1
            && careful.look() > quick.look();
        if is_doubtful && !self.looks_slow(&careful, &narrowed.script)? {
            if let Some(why) = self.find_dismissal(entry, &careful, &script)? {
                return Ok(why.into());
            }
            narrowed = self.find_required_parts(&script, &careful, &cause)?;
        }

        // A defect lists an unreduced script as it was found, so the diagnosis of that still holds.
        let Narrowed { mut script, mut signature, parts } = narrowed;
        if let Some(diagnosis) = entry.diagnosis() {
            signature.set_diagnosis(diagnosis.clone());
            signature.onset = entry.signature().and_then(|it| it.onset.clone());
        }

        if let Some(query) = query {
            self.diagnose_query(&query, &mut signature)?;
            // The normal form writes out what the query shares.
            if self.setting.text(&query).len() < self.setting.text(&script).len() {
                script = query;
            }
        }

        let form = Form { script: Stored(script), signature: Some(signature) };
        Ok(Finding { fact: Fact::Narrowed(Box::new(form)), parts })
    }

    /// Brings the candidate into normal form and removes the known patterns, as far as it stays
    /// slow.
    pub(super) fn normalise(
        &self,
        entry: &Entry,
        slow: &Slow<'_>,
    ) -> Result<Result<Script, Dismissal>> {
        let found = self.cut_to_stuck_query(entry)?;
        let defined = with_defined_objectives(&found);
        let script = match opened(defined.as_ref().unwrap_or(&found), &OPENINGS) {
            Some(normal) if normal != found && self.looks_slow(slow, &normal)? => normal,
            _ => match self.find_dismissal(entry, slow, &found)? {
                Some(why) => return Ok(Err(why)),
                None => found,
            },
        };
        if entry.found.is_known() {
            return Ok(Ok(script));
        }

        Ok(match neutralised(&script, self.known, Numbers::Same) {
            None => Ok(script),
            Some((without, _)) if self.looks_slow(slow, &without)? => Ok(without),
            Some((_, patterns)) => Err(Dismissal::Known(patterns[0].0.name.to_string())),
        })
    }

    pub(super) fn cut_to_stuck_query(&self, entry: &Entry) -> Result<Script> {
        let whole = &entry.found.script.0;
        let target = self.solvers.target();
        let reference = self.solvers.any_reference();
        let stuck = stuck_query(whole, target, reference, self.thresholds.limit, self.judge())?;
        let Some((query, script)) = stuck else { return Ok(whole.clone()) };

        note::on_script(&format!(
            "{}: the target is stuck in query {} of {}",
            entry.found.name,
            query + 1,
            whole.queries().count()
        ));
        Ok(script)
    }

    fn find_required_parts(
        &self,
        script: &Script,
        slow: &Slow<'_>,
        cause: &[Condition<'_>],
    ) -> Result<Narrowed> {
        let keeping = Keeping::new(slow, cause);
        let is_slow = &|script: &Script| self.looks_slow(&keeping, script);

        // A condition that was lost is tested at each step of the next round.
        let mut rounds = 0..cause.len();
        let (assertions, operators) = loop {
            let assertions = split_assertions(&drop_unneeded_commands(script, is_slow)?, is_slow)?;
            let operators = split_operators(&assertions.needed, is_slow)?;

            let is_last = rounds.next().is_none() || operators.needed == *script;
            if is_last || self.has_cause(&operators.needed, cause)? {
                break (assertions, operators);
            }
        };

        let mut parts = self.keep_slow(assertions.rest.clone())?;
        // Assertions that have nothing to do with a second cause may make the rest hard for the
        // reference.
        if parts.is_empty() {
            parts = self.keep_slow(assertions.rest.iter().flat_map(pieces))?;
        }
        parts.extend(self.keep_slow(operators.rest)?);

        let (script, missing) = self.find_missing_rewrites(operators.needed, is_slow)?;
        let signature = self.measure_signature(&script, missing)?;
        Ok(Narrowed { script, signature, parts })
    }

    fn keep_slow(&self, parts: impl IntoIterator<Item = Script>) -> Result<Vec<Script>> {
        let mut slow = Vec::new();
        for part in parts {
            // Each gets a new property, because the reference may need longer for a part than for
            // the whole.
            let property = if self.thresholds.is_users() {
                self.careful_property()
            } else {
                self.quick_property()?
            };
            if self.looks_slow(&property, &part)? {
                slow.push(part);
            }
        }
        Ok(slow)
    }

    /// Why a quick check does not find a script slow; `None` if it does.
    fn find_dismissal(
        &self,
        entry: &Entry,
        slow: &Slow<'_>,
        script: &Script,
    ) -> Result<Option<Dismissal>> {
        let interrupt = self.work.interrupt;
        Ok(match slow.judge(script, Rigour::Look, interrupt)? {
            Judgement::Holds => None,
            Judgement::TargetAnswers if entry.found.bred_as.is_some() => Some(Dismissal::Answered),
            // Only new processes dismiss a user's script. The log may have their runs.
            _ if self.thresholds.is_users() => {
                match slow.judge(script, Rigour::Input, interrupt)? {
                    Judgement::Holds => None,
                    _ => Some(Dismissal::Unfit(slow.lack(script, interrupt)?)),
                }
            }
            _ => slow.lack_at_first_look(script, interrupt)?.map(Dismissal::Unfit),
        })
    }
}

/// Removes the options, objectives and the like without which the script stays slow.
pub(super) fn drop_unneeded_commands(script: &Script, is_slow: IsSlow<'_>) -> Result<Script> {
    Need::all_of(script).iter().take(MOST_CHECKS).try_fold(script.clone(), |script, need| {
        let without = need.removed_from(&script);
        Ok(if is_slow(&without)? { without } else { script })
    })
}

/// Removes ever smaller chunks of assertions while the script stays slow.
fn split_assertions(script: &Script, is_slow: IsSlow<'_>) -> Result<Split> {
    let with_only =
        |kept: &[usize]| with_assertions(script, &|index| kept.binary_search(index).is_ok());
    let all = assertion_indices(script);

    let mut kept = all.clone();
    let mut chunk = all.len();
    let mut checks = 0;
    while chunk > 1 {
        chunk = chunk.div_ceil(2);
        let mut start = 0;
        while start < kept.len() && chunk < kept.len() && checks < MOST_CHECKS {
            let fewer = [&kept[..start], &kept[kept.len().min(start + chunk)..]].concat();
            checks += 1;
            if is_slow(&with_only(&fewer))? {
                kept = fewer;
            } else {
                start += chunk;
            }
        }
    }

    if kept == all {
        return Ok(Split { needed: script.clone(), rest: None });
    }
    let rest = with_assertions(script, &|index| kept.binary_search(index).is_err());
    Ok(Split { needed: with_only(&kept), rest: Some(rest) })
}

/// Masks each operator without which the script stays slow. Such an operator may be a cause of its
/// own, so the rest has it, and lacks the first needed one.
fn split_operators(script: &Script, is_slow: IsSlow<'_>) -> Result<Split> {
    let mut needed = script.clone();
    let mut rest = None;
    for operator in Signature::of(script).operators.iter().filter(|it| is_specific(it)) {
        let Some(without) = masked(&needed, operator) else { continue };
        if is_slow(&without)? {
            needed = without;
        } else if rest.is_none() {
            rest = masked(script, operator);
        }
    }

    if needed == *script {
        rest = None;
    }
    Ok(Split { needed, rest })
}
