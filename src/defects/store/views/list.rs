//! Makes the list of defects from the store.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::defect::{count_probable, report};
use crate::defects::explain::Location;
use crate::defects::oracle::queries::NO_QUERY;
use crate::defects::reduce::property::tells_of_failed_run;
use crate::defects::reports::rank::rank;
use crate::defects::reports::{
    DefectReport, Dropped, List, Reason, Stopped, Target, UnreducedCause,
};
use crate::defects::store::grouping::Cause;
use crate::defects::store::{Dismissal, Found, Store};
use msf_support::order::Order;

impl List {
    /// `stopped` says why steps are left, if any are.
    pub(crate) fn of(store: &Store, stopped: Option<Stopped>) -> Self {
        let causes = store.grouping.with_probable(&store.entries).into_iter();
        let listed = causes.filter(|(cause, _)| cause.known.is_none() && is_listed(store, cause));
        let mut defects: Vec<_> = listed.map(|(cause, ids)| report(store, cause, ids)).collect();
        rank(&mut defects);

        // The number of a cause is settled only when it is confirmed.
        let unnumbered = defects.iter_mut().filter(|defect| defect.number == 0);
        for (defect, number) in unnumbered.zip(store.last_number() as usize + 1..) {
            defect.number = number;
        }
        tell_apart(&mut defects);

        let setting = store.setting();
        List {
            program: env!("CARGO_PKG_VERSION"),
            scripts: store.count_scripts(),
            withdrawn: withdrawn(store, &defects),
            dropped: list_dropped(store, &defects, stopped.unwrap_or(Stopped::Budget)),
            defects,
            unreduced: list_unreduced(store),
            marked: BTreeMap::new(),
            uncovered: BTreeSet::new(),
            findings: Vec::new(),
            unchecked_suspects: 0,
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

fn list_unreduced(store: &Store) -> Vec<UnreducedCause> {
    let describe = |(cause, probable): (&Cause, Vec<usize>)| {
        // One script that would not be ranked last is enough for the defect.
        let best =
            cause.reduced_ids().min_by_key(|&id| (store.expected_doubt(id), id != cause.best))?;
        let wholes: BTreeSet<usize> = cause.reduced_ids().map(|id| store.whole(id)).collect();

        Some(UnreducedCause {
            summary: store.entries[best].signature()?.headline(),
            doubt: store.expected_doubt(best),
            members: wholes.iter().map(|&id| store.entries[id].found.name.clone()).collect(),
            probable: count_probable(store, cause, &probable),
            example: store.entries[best].found.path.clone(),
        })
    };

    let causes = store.unreduced().with_probable(&store.entries);
    let mut listed: Vec<UnreducedCause> = causes.into_iter().filter_map(describe).collect();
    listed.order_by_key(|it| (it.doubt, Reverse(it.members.len() + it.probable)));
    listed
}

/// The scripts that are members of none of these defects.
fn list_dropped(store: &Store, defects: &[DefectReport], stopped: Stopped) -> Vec<Dropped> {
    let listed: BTreeSet<usize> =
        defects.iter().flat_map(|it| &it.ids).map(|&id| store.whole(id)).collect();
    let numbers: BTreeMap<usize, usize> = defects.iter().map(|it| (it.ids[0], it.number)).collect();

    let reason_of_one_like = |id: usize| {
        let examined = store.entries[id].like().unwrap_or(id);
        let number = store.grouping.cause_of(examined).and_then(|it| numbers.get(&it.best));
        match number {
            Some(&number) => Reason::Probably(number),
            None if store.entries[examined].is_new() => Reason::NotTried(stopped),
            None => Reason::Resembles(store.entries[examined].found.name.clone()),
        }
    };

    let mut dropped = Vec::new();
    for (id, entry) in store.entries.iter().enumerate().filter(|(_, it)| it.found.is_counted()) {
        let Found { ref name, confirmed_by_run, ref stands_for, .. } = entry.found;
        if !listed.contains(&id) {
            let reason = match why_dropped(store, id) {
                Some(reason) => reason,
                None if entry.like().is_some() => reason_of_one_like(id),
                None if store.unreduced().cause_of(id).is_some() => Reason::Unreduced,
                None => Reason::NotTried(stopped),
            };
            dropped.push(Dropped { name: name.clone(), reason, confirmed_by_run });
        }

        dropped.extend(stands_for.iter().map(|name| Dropped {
            name: name.clone(),
            reason: reason_of_one_like(id),
            confirmed_by_run: false,
        }));
    }
    dropped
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
    for (defect, function) in defects.iter_mut().zip(functions) {
        defect.cause.own_function = function;
    }
}

/// What became of each defect that was confirmed under a number which the list no longer has.
fn withdrawn(store: &Store, defects: &[DefectReport]) -> BTreeMap<u32, String> {
    let numbered =
        store.entries.iter().enumerate().filter_map(|(id, entry)| Some((entry.number?, id)));
    let gone =
        numbered.filter(|(number, _)| defects.iter().all(|it| it.number != *number as usize));
    let number_of = |id| store.grouping.cause_of(id).filter(|it| is_listed(store, it))?.number;
    let why = |id: usize| match number_of(id) {
        Some(other) => format!("it has the cause of defect {other:03}"),
        None => why_dropped(store, id)
            .map_or_else(|| "its cause is no longer confirmed".to_owned(), |it| it.to_string()),
    };
    gone.map(|(number, id)| (number, why(id))).collect()
}

/// A cause whose reduced scripts are all refuted is not listed, unless solvers contradict each
/// other on it.
fn is_listed(store: &Store, cause: &Cause) -> bool {
    let judged = store.entries[cause.best].judged.as_ref();
    judged.is_none_or(|it| {
        !it.refutes() || it.refusal().is_some_and(|refusal| !refusal.contradictions.is_empty())
    })
}

/// A file that cannot be read is stored with an empty script.
fn was_not_run(found: &Found, why: &str) -> bool {
    let is_unreadable = found.script.0.queries().next().is_none() && !why.contains(NO_QUERY);
    is_unreadable || tells_of_failed_run(why)
}

/// Why a candidate is in no confirmed defect; `None` if that is not settled.
pub(super) fn why_dropped(store: &Store, id: usize) -> Option<Reason> {
    if let Some(dismissal) = store.entries[id].dismissed.clone() {
        return Some(match dismissal {
            Dismissal::Answered => Reason::Answered,
            Dismissal::Luck => Reason::Luck,
            Dismissal::WrongReference => Reason::WrongReference,
            Dismissal::Known(name) => Reason::KnownPattern(name),
            Dismissal::SameAs(name) => Reason::SameAs(name),
            Dismissal::Unfit(why) if was_not_run(&store.entries[id].found, &why) => {
                Reason::NotRun(why)
            }
            Dismissal::Unfit(why) => Reason::Unfit(why),
            Dismissal::Internal(message) => Reason::Internal(message),
        });
    }

    let cause = store.grouping.cause_of(id);
    if let Some(known) = cause.and_then(|cause| cause.known) {
        return Some(Reason::KnownCause(store.entries[known].found.name.clone()));
    }

    let refusal = |id: usize| Some(store.entries[id].judged.as_ref()?.refusal()?.reason.clone());
    refusal(id)
        .map(Reason::NotConfirmed)
        .or_else(|| refusal(cause?.best).map(Reason::OtherNotConfirmed))
}
