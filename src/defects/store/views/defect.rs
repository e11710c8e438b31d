//! Makes the report of one cause from the store.

use std::collections::BTreeSet;

use crate::defects::explain::Location;
use crate::defects::explain::variants::find_quick;
use crate::defects::matrix::Matrix;
use crate::defects::oracle::caveats::Caveat;
use crate::defects::oracle::evidence::PrintedScript;
use crate::defects::oracle::judge::Symptom;
use crate::defects::reduce::size::Size;
use crate::defects::reports::evidence::title;
use crate::defects::reports::growth::{self, GrowthReport};
use crate::defects::reports::severity::Severity;
use crate::defects::reports::{CauseReport, DefectReport, Example, Member, PatternReport};
use crate::defects::store::grouping::Cause;
use crate::defects::store::link::Link;
use crate::defects::store::{Entry, Signature, Store};
use msf_smt::smtlib::logic::certain_logic;
use msf_support::order::Order;

/// `probable` are the unexamined candidates that probably have the cause.
pub(super) fn report(store: &Store, cause: &Cause, probable: Vec<usize>) -> DefectReport {
    let setting = store.setting();
    let best = &store.entries[cause.best];
    let judged = best.judged.as_deref();
    let confirmed = best.confirmation();
    let explained = best.explained.as_deref().cloned().unwrap_or_default();

    let links = listed_members(store, cause);
    let ids: Vec<usize> = links.iter().map(|&(id, _)| id).collect();
    let mut found = ids.iter().map(|&id| &store.entries[id].found);
    let confirmed_by_run = judged.is_some_and(|judged| judged.verdict.is_none())
        || found.any(|it| it.confirmed_by_run && it.part_of.is_none());

    let script = setting.text(best.reported());
    let has_reference = setting.conditions.has_reference();
    let title = match confirmed {
        Some(confirmed) if let Some(growing) = best.growing() => growth::title(confirmed, growing),
        Some(confirmed) => title(confirmed, &script),
        None if !has_reference => {
            format!("{} {}", setting.conditions.target, best.symptom().describe())
        }
        None if best.is_confirmed() => format!("{} is slow", setting.conditions.target),
        None => format!("{} may be slow", setting.conditions.target),
    };

    let other_versions =
        explained.versions.iter().flat_map(Matrix::releases).map(|it| it.total()).sum();
    let complexity = Size::of(best.reported(), setting.dialect).complexity;
    let examples = cause.further_examples(&store.entries);

    DefectReport {
        number: cause.number.unwrap_or(0) as usize,
        title,
        severity: Severity::of(confirmed, other_versions, complexity, ids.len()),
        script,
        members: ids.iter().map(|&id| member(store, cause, id)).collect(),
        examples: examples.into_iter().map(|id| example(store, &store.entries[id])).collect(),
        pattern: pattern_report(store, cause, &ids),
        cause: cause_report(store, cause, &links, &probable),
        confirmed: confirmed.cloned(),
        comparison: judged.and_then(|judged| judged.comparison.clone()).or(explained.comparison),
        is_fuzzed: store.entries[store.whole(cause.best)].found.bred_as.is_some(),
        is_generated: best.found.is_generated,
        public: best.public(setting.dialect),
        has_reference,
        kind: confirmed.map(|it| best.growing().map_or(it.symptom(), |_| Symptom::Growth)),
        answer_verified: confirmed.map(|it| it.verification.is_verified()),
        not_confirmed: judged.and_then(|judged| judged.refusal()).cloned(),
        confirmed_by_run,
        limit_seconds: if explained.variants.is_empty() {
            setting.conditions.limit_seconds
        } else {
            explained.limit_seconds
        },
        variants: explained.variants,
        versions: explained.versions,
        stuck: best.location.as_deref().map(Location::json),
        where_time_goes: explained.where_time_goes,
        growth: explained.growth,
        evidence: judged.filter(|it| it.refusal().is_none()).map(|it| it.report.clone()),
        as_found: PrintedScript {
            dialect: setting.dialect.name().to_owned(),
            text: best.found.text.clone(),
        },
        logic: certain_logic(best.reported()),
        ids,
        probable_ids: probable,
    }
}

/// The `probable` members of a cause, and those of merged runs of which the store has only names.
pub(super) fn count_probable(store: &Store, cause: &Cause, probable: &[usize]) -> usize {
    let ids = cause.members().map(|(id, _)| id).chain(probable.iter().copied());
    probable.len() + ids.map(|id| store.entries[id].found.stands_for.len()).sum::<usize>()
}

/// The reported script comes first. Two parts of one script count once.
fn listed_members(store: &Store, cause: &Cause) -> Vec<(usize, Link)> {
    let mut links: Vec<_> = cause.members().collect();
    links.order_by_key(|&(id, _)| id != cause.best);

    let mut wholes = BTreeSet::new();
    links.retain(|&(id, _)| wholes.insert(store.whole(id)));
    links
}

/// Its claims are about the best script, which need not be the one that began the cause.
fn cause_report(
    store: &Store,
    cause: &Cause,
    links: &[(usize, Link)],
    probable: &[usize],
) -> CauseReport {
    let best = &store.entries[cause.best];
    let explained = best.explained.as_deref();
    let key = cause.reported_key(&store.entries).unwrap_or_default();
    let measured = if best.reports_smallest_form() { best.signature() } else { None };
    // If a larger form is reported, the script as it was found is nearer to that.
    let as_found = best.diagnosed.as_deref().filter(|_| measured.is_none());
    let diagnosis = measured.or(as_found).and_then(|it| it.diagnosis.clone());
    let onset = measured.and_then(|it| it.onset.clone());

    let mut caveats: Vec<String> =
        Caveat::all_of(best.reported()).iter().map(Caveat::to_string).collect();
    if best.is_partly_reduced() {
        caveats.push("The reduction is not finished, so the failure may need less.".to_owned());
    }

    let compared_key = cause.key.clone().unwrap_or_default();
    CauseReport {
        summary: key.summarise(best.signature(), best.reported()),
        caveats,
        missing_rewrite: !key.rewrites.is_empty(),
        // That test is about time, so it says nothing of a target that gives up.
        sufficient: best.has_sufficient_rewrite() && !best.symptom().ends_early(),
        operators: if key.is_rough { BTreeSet::new() } else { key.operators },
        needs: if key.is_rough { BTreeSet::new() } else { key.needs },
        is_rough: key.is_rough,
        known_limit: key.known_limit,
        theory: key.theory,
        support: best.support(),
        doubt: store.doubt_of(cause),
        diagnosis: diagnosis.or_else(|| explained?.diagnosis.clone()),
        onset: onset.or_else(|| explained?.onset.clone()),
        onset_as_found: as_found.and_then(|it| it.onset.clone()),
        cures: explained.map_or_default(|it| it.cures.clone()),
        quick_twin: explained
            .zip(best.confirmation())
            .and_then(|(it, confirmed)| find_quick(&it.variants, &confirmed.answer))
            .map(str::to_owned),
        culprit: links.iter().find_map(|&(id, _)| store.entries[id].culprit.clone()),
        function: match best.growing() {
            Some(growing) => growing.looping_function().map(str::to_owned),
            None => best.location.as_deref().and_then(Location::function).map(str::to_owned),
        },
        growth: best.growing().and_then(|it| GrowthReport::of(it, store.setting().dialect)),
        changed_function: best
            .signature()
            .and_then(Signature::only_change)
            .map(|it| it.function.clone()),
        fails_in_safe_mode: explained.and_then(|it| it.fails_in_safe_mode),
        joined: links.iter().map(|(_, link)| link.explain(&compared_key)).collect(),
        probable: count_probable(store, cause, probable),
        location: best.location.as_deref().cloned(),
        // The list fills in what depends on the other defects.
        ..CauseReport::default()
    }
}

/// The learned pattern that the cause's best script has, and how many of these members have it.
fn pattern_report(store: &Store, cause: &Cause, members: &[usize]) -> Option<PatternReport> {
    let best = &store.entries[cause.best];
    let mut patterns = cause.reduced_ids().filter_map(|id| store.entries[id].pattern.as_ref());
    let (learned, pattern) = patterns.find(|(_, pattern)| pattern.occurs(best.script()))?;

    let unreduced = members.iter().map(|&id| &store.entries[id]).filter(|it| it.reduced.is_none());
    let explains = unreduced.filter(|entry| pattern.occurs(entry.script())).count();
    Some(PatternReport {
        text: learned.text.clone(),
        slow: learned.slow,
        tried: learned.tried,
        explains,
    })
}

fn member(store: &Store, cause: &Cause, id: usize) -> Member {
    let setting = store.setting();
    let entry = &store.entries[id];
    let whole = &store.entries[store.whole(id)].found;
    let reduced = entry.reduced.is_some().then(|| entry.reported());
    let is_part = entry.found.part_of.is_some_and(|whole| cause.members().all(|it| it.0 != whole));

    Member {
        name: entry.found.name.clone(),
        path: entry.found.path.clone(),
        is_part,
        is_stray: is_part && entry.found.is_stray,
        found: Size::of(&whole.script.0, setting.dialect),
        reduced: reduced.map(|script| Size::of(script, setting.dialect)),
        unfinished: entry.is_partly_reduced(),
        text: reduced.map(|script| setting.text(script)),
    }
}

fn example(store: &Store, entry: &Entry) -> Example {
    let place = entry.diagnosis().and_then(|it| it.place.as_deref());
    let symptom = format!("the target {}", entry.symptom().describe_at(place));

    // This is the script that was diagnosed.
    let reduced = entry.reduced.is_some();
    let script = if reduced { entry.script() } else { &entry.found.script.0 };
    Example { name: entry.found.name.clone(), symptom, reduced, text: store.setting().text(script) }
}
