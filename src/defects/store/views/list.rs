//! Makes the list of defects, and the report of each, from the store.

use std::collections::{BTreeMap, BTreeSet};

use super::THE_KNOWN;
use crate::defects::explain::Location;
use crate::defects::explain::variants::certain_logic;
use crate::defects::matrix::Matrix;
use crate::defects::matrix::releases::Release;
use crate::defects::oracle::caveats::Caveat;
use crate::defects::oracle::evidence::Instance;
use crate::defects::oracle::performance::Confirmed;
use crate::defects::reduce::size::Size;
use crate::defects::reports::evidence::title;
use crate::defects::reports::severity::Severity;
use crate::defects::reports::{
    CauseReport, DefectReport, Dropped, List, Member, PatternReport, Reason, Stopped, Target,
};
use crate::defects::store::grouping::Cause;
use crate::defects::store::{Dismissal, Entry, Explained, Store};

impl List {
    /// `stopped` says why steps are left, if any are.
    pub(crate) fn of(store: &Store, stopped: Option<Stopped>) -> Self {
        let mut defects: Vec<_> = store
            .causes()
            .filter(|cause| is_listed(store, cause))
            .map(|it| report(store, it))
            .collect();
        defects.sort_by_key(|it| {
            (
                !it.is_confirmed(),
                it.is_unstable_in_both(),
                it.cause.known_limit,
                it.severity.key(),
                it.number,
            )
        });
        // The number of a cause is settled when it is confirmed.
        let unnumbered = defects.iter_mut().filter(|defect| defect.number == 0);
        unnumbered
            .zip(store.last_number() as usize + 1..)
            .for_each(|(defect, number)| defect.number = number);
        tell_apart(&mut defects);
        let listed: BTreeSet<usize> =
            defects.iter().flat_map(|it| &it.ids).map(|&id| store.whole(id)).collect();
        let wholes = || {
            store
                .entries
                .iter()
                .enumerate()
                .filter(|(_, it)| !it.found.is_known && it.found.part_of.is_none())
        };
        let dropped = |(id, entry): (usize, &Entry)| Dropped {
            instance: entry.found.name.clone(),
            reason: why_dropped(store, id)
                .unwrap_or(Reason::NotTried(stopped.unwrap_or(Stopped::Budget))),
            confirmed_by_run: entry.found.confirmed_by_run,
        };
        let setting = store.setting();
        List {
            program: env!("CARGO_PKG_VERSION"),
            instances: wholes().count(),
            withdrawn: withdrawn(store, &defects),
            defects,
            dropped: wholes().filter(|(id, _)| !listed.contains(id)).map(dropped).collect(),
            stopped,
            conditions: setting.conditions.clone(),
            solver_seconds: store.seconds(),
            taken_over: 0,
            spent: store.spent().to_vec(),
            target: Target {
                family: setting.family.clone(),
                has_versions: setting.has_versions,
                machine: setting.machine.clone(),
            },
        }
    }
}

/// Names a further function of each defect that is stuck in the same one as others.
fn tell_apart(defects: &mut [DefectReport]) {
    let own = |defect: &DefectReport| {
        let function = defect.cause.function.as_ref()?;
        let alike = defects.iter().filter(|it| {
            it.number != defect.number && it.cause.function.as_ref() == Some(function)
        });
        let others: Vec<&Location> = alike.filter_map(|it| it.cause.location.as_ref()).collect();
        defect.cause.location.as_ref()?.function_unlike(&others).filter(|it| it != function)
    };
    let functions: Vec<_> = defects.iter().map(own).collect();
    defects
        .iter_mut()
        .zip(functions)
        .for_each(|(defect, function)| defect.cause.own_function = function);
}

/// What became of each defect that was confirmed under a number which the list no longer has.
fn withdrawn(store: &Store, defects: &[DefectReport]) -> BTreeMap<u32, String> {
    let numbered =
        store.entries.iter().enumerate().filter_map(|(id, entry)| Some((entry.number?, id)));
    let gone =
        numbered.filter(|(number, _)| defects.iter().all(|it| it.number != *number as usize));
    let why = |id: usize| match store
        .grouping
        .cause_of(id)
        .filter(|it| is_listed(store, it))
        .and_then(|it| it.number)
    {
        Some(other) => format!("it has the cause of defect {other:03}"),
        None => why_dropped(store, id)
            .map_or_else(|| "its cause is no longer confirmed".to_owned(), |it| it.to_string()),
    };
    gone.map(|(number, id)| (number, why(id))).collect()
}

/// A cause whose witnesses are all refuted is not listed, unless solvers contradict each other on
/// it.
fn is_listed(store: &Store, cause: &Cause) -> bool {
    let judged = store.entries[cause.best].judged.as_ref();
    judged.is_none_or(|it| {
        !it.refutes() || it.refusal().is_some_and(|refusal| !refusal.contradictions.is_empty())
    })
}

/// Why a candidate is in no confirmed defect; `None` if that is not settled.
pub(super) fn why_dropped(store: &Store, id: usize) -> Option<Reason> {
    let refusal =
        |id: usize| Some(store.entries[id].judged.as_ref()?.refusal()?.reason.to_string());
    Some(match (&store.entries[id].dismissed, store.grouping.cause_of(id)) {
        (Some(Dismissal::Answered), _) => Reason::Unfit("not slow at the whole limit".to_owned()),
        (Some(Dismissal::Known(name)), _) => {
            Reason::Unfit(format!("explained by {THE_KNOWN} pattern {name}"))
        }
        (Some(Dismissal::SameAs(name)), _) => Reason::SameAs(name.clone()),
        (Some(Dismissal::Unfit(why)), _) => Reason::Unfit(why.clone()),
        (Some(Dismissal::Internal(message)), _) => Reason::Internal(message.clone()),
        (None, Some(&Cause { known: Some(known), .. })) => Reason::Unfit(format!(
            "the same defect as {THE_KNOWN} {}",
            store.entries[known].found.name
        )),
        (None, cause) => Reason::Unfit(match refusal(id) {
            Some(refusal) => refusal,
            None => format!("a witness of its cause was not confirmed: {}", refusal(cause?.best)?),
        }),
    })
}

fn report(store: &Store, cause: &Cause) -> DefectReport {
    let (setting, best) = (store.setting(), &store.entries[cause.best]);
    let mut links: Vec<_> = cause.members().collect();
    links.sort_by_key(|&(id, _)| id != cause.best);
    // Two parts of one script can have the same cause.
    let mut wholes = BTreeSet::new();
    links.retain(|&(id, _)| wholes.insert(store.whole(id)));
    let ids: Vec<usize> = links.iter().map(|&(id, _)| id).collect();
    let judged = best.judged.as_deref();
    let evidence = judged.and_then(|judged| judged.evidence());
    let Explained {
        variants,
        cures,
        fails_in_safe_mode,
        comparison,
        limit_seconds,
        versions,
        where_time_goes,
        growth,
    } = best.explained.as_deref().cloned().unwrap_or_default();
    let other_versions =
        versions.iter().flat_map(Matrix::releases).map(|it| Release::total(&it)).sum();

    let key = cause.key.clone().unwrap_or_default();
    let is_reported_as_reduced = best.reported().compacted() == best.script().compacted();
    let cause_report = CauseReport {
        summary: key.summary(best.signature(), best.reported()),
        operators: key.operators,
        needs: key.needs,
        caveats: Caveat::all_of(best.reported()).iter().map(Caveat::to_string).collect(),
        missing_rewrite: !key.missing_rewrites.is_empty(),
        // That test is about time, so it says nothing of a target that gives up.
        sufficient: best.is_sufficient() && best.signature().is_some_and(|it| !it.gives_up),
        known_limit: key.known_limit,
        theory: key.theory,
        cures,
        culprit: ids.iter().find_map(|&id| store.entries[id].culprit.clone()),
        onset: best.signature().and_then(|it| it.onset.clone()).filter(|_| is_reported_as_reduced),
        function: best
            .location
            .as_ref()
            .and_then(|location| location.function())
            .map(str::to_owned),
        own_function: None,
        changed_function: cause.change().map(|it| it.function.clone()),
        fails_in_safe_mode,
        joined: links.into_iter().map(|(_, link)| cause.joined(link)).collect(),
        location: best.location.as_deref().cloned(),
    };
    let state = if best.is_confirmed() { "is" } else { "may be" };
    let instance = setting.text(best.reported());
    DefectReport {
        number: cause.number.unwrap_or(0) as usize,
        title: evidence.map_or_else(
            || format!("{} {state} slow", setting.conditions.target),
            |it| title(it, &instance),
        ),
        severity: Severity::of(
            evidence,
            other_versions,
            Size::of(best.reported(), setting.dialect).complexity,
            ids.len(),
        ),
        instance,
        members: ids.iter().map(|&id| member(store, &store.entries[id])).collect(),
        pattern: pattern_report(store, cause, &ids),
        cause: cause_report,
        like: (),
        confirmed: evidence.cloned(),
        comparison: judged.and_then(|judged| judged.comparison.clone()).or(comparison),
        is_fuzzed: store.entries[store.whole(cause.best)].found.individual.is_some(),
        kind: evidence.map(Confirmed::kind),
        answer_verified: evidence.map(|it| it.verification.is_verified()),
        not_confirmed: judged.and_then(|judged| judged.refusal()).cloned(),
        confirmed_by_run: judged.is_some_and(|judged| judged.verdict.is_none())
            || ids.iter().any(|&id| {
                store.entries[id].found.confirmed_by_run
                    && store.entries[id].found.part_of.is_none()
            }),
        limit_seconds: if variants.is_empty() {
            setting.conditions.limit_seconds
        } else {
            limit_seconds
        },
        variants,
        versions,
        stuck: best.location.as_deref().map(Location::json),
        where_time_goes,
        growth,
        evidence: judged.filter(|_| best.is_confirmed()).map(|judged| judged.report.clone()),
        as_found: Instance {
            dialect: setting.dialect.name().to_owned(),
            text: best.found.text.clone(),
        },
        logic: certain_logic(best.reported()),
        ids,
    }
}

/// The learned pattern that the cause's best witness has, and how many of these members have it.
fn pattern_report(store: &Store, cause: &Cause, members: &[usize]) -> Option<PatternReport> {
    let best = &store.entries[cause.best];
    let (learned, pattern) = cause
        .witnesses
        .iter()
        .filter_map(|&(id, _)| store.entries[id].pattern.as_ref())
        .find(|(_, pattern)| pattern.occurs(best.script()))?;

    let unreduced = members.iter().map(|&id| &store.entries[id]).filter(|it| it.reduced.is_none());
    let explains = unreduced.filter(|entry| pattern.occurs(entry.script())).count();
    Some(PatternReport {
        text: learned.text.clone(),
        slow: learned.slow,
        tried: learned.tried,
        explains,
    })
}

fn member(store: &Store, entry: &Entry) -> Member {
    let (setting, reduced) = (store.setting(), entry.reduced.as_ref().map(|_| entry.reported()));
    let whole = &entry.found.part_of.map_or(entry, |whole| &store.entries[whole]).found;
    Member {
        name: entry.found.name.clone(),
        path: entry.found.path.clone(),
        found: Size::of(&whole.script.0, setting.dialect),
        reduced: reduced.map(|script| Size::of(script, setting.dialect)),
        unfinished: entry
            .reduced
            .as_ref()
            .is_some_and(|reduced| reduced.unfinished || reduced.ended_early),
        text: reduced.map(|script| setting.text(script)),
    }
}
