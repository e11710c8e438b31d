//! The store as the released list of defects, with what that has no fields for beside it.

use std::collections::BTreeSet;

use serde_json::Value;

use crate::defects::matrix::releases::Release;
use crate::defects::reduce::size::Size;
use crate::defects::store::entry::Entry;
use crate::defects::store::event::{Dismissal, Explained};
use crate::defects::store::grouping::Cause;
use crate::defects::store::state::Store;
use crate::defects::triage::cause::CauseReport;
use crate::defects::triage::known::Known;
use crate::defects::triage::overview::{Dropped, Reason, Stopped, Triage};
use crate::defects::triage::report::{Defect, Member, PatternReport};
use crate::defects::triage::severity::Severity;

/// The defects, the worst first.
#[derive(Debug)]
pub(crate) struct List {
    pub(crate) triage: Triage,
    /// Beside each defect.
    pub(super) causes: Vec<CauseReport>,
    /// The candidates of each defect, in the order of its members.
    pub(super) ids: Vec<Vec<usize>>,
}

impl List {
    /// `stopped` says why steps are left, if any are.
    pub(crate) fn of(store: &Store, stopped: Option<Stopped>) -> Self {
        let mut rows: Vec<_> =
            store.causes().filter(|cause| is_listed(store, cause)).map(|it| row(store, it)).collect();
        rows.sort_by_key(|(defect, cause, _)| {
            (!defect.is_confirmed(), cause.known_limit, defect.severity.key(), defect.number)
        });
        // The number of a cause is settled when it is confirmed.
        let unnumbered = rows.iter_mut().filter(|(defect, ..)| defect.number == 0);
        unnumbered.zip(store.last_number() as usize + 1..).for_each(|((defect, ..), number)| defect.number = number);
        let (defects, causes, ids): (Vec<_>, Vec<_>, Vec<Vec<usize>>) = rows.into_iter().collect();
        let listed: BTreeSet<usize> =
            ids.iter().flatten().map(|&id| store.entries[id].found.part_of.unwrap_or(id)).collect();
        let wholes =
            || store.entries.iter().enumerate().filter(|(_, it)| !it.found.is_known && it.found.part_of.is_none());
        let dropped = |(id, entry): (usize, &Entry)| Dropped {
            instance: entry.found.name.clone(),
            reason: why_dropped(store, id).unwrap_or(Reason::NotTried(stopped.unwrap_or(Stopped::Budget))),
            confirmed_by_run: entry.found.confirmed_by_run,
        };
        let triage = Triage {
            instances: wholes().count(),
            defects,
            dropped: wholes().filter(|(id, _)| !listed.contains(id)).map(dropped).collect(),
            stopped,
            conditions: Some(store.setting().conditions.clone()),
            solver_seconds: store.seconds(),
            taken_over: 0,
            spent: store.spent().to_vec(),
        };
        List { triage, causes, ids }
    }

    pub(crate) fn markdown(&self) -> String {
        self.triage.markdown_with(&self.causes)
    }

    pub(crate) fn json(&self) -> String {
        let mut json = serde_json::to_value(&self.triage).unwrap_or_default();
        json["defects"] = (0..self.causes.len()).map(|index| self.json_of(index)).collect();
        format!("{json:#}")
    }

    pub(super) fn json_of(&self, index: usize) -> Value {
        let mut json = serde_json::to_value(&self.triage.defects[index]).unwrap_or_default();
        json["cause"] = serde_json::to_value(&self.causes[index]).unwrap_or_default();
        let confirmed = self.triage.defects[index].confirmed.as_ref().and_then(Known::now);
        json["answer_verified"] = confirmed.map(|it| it.verification.is_verified()).into();
        json["kind"] = confirmed.map(crate::defects::oracle::performance::Confirmed::kind).into();
        json["stuck"] =
            self.causes[index].location.as_ref().map(crate::defects::explain::Location::json).unwrap_or_default();
        json
    }
}

/// A cause whose witnesses are all refuted is not listed, unless solvers contradict each other on it.
fn is_listed(store: &Store, cause: &Cause) -> bool {
    let judged = store.entries[cause.best].judged.as_ref();
    judged.is_none_or(|it| !it.refutes() || it.refusal().is_some_and(|refusal| !refusal.contradictions.is_empty()))
}

/// Why a candidate is in no confirmed defect; `None` if that is not settled.
pub(super) fn why_dropped(store: &Store, id: usize) -> Option<Reason> {
    let refusal = |id: usize| Some(store.entries[id].judged.as_ref()?.refusal()?.reason.to_string());
    Some(match (&store.entries[id].dismissed, store.grouping.cause_of(id)) {
        (Some(Dismissal::Answered), _) => Reason::Unfit("not slow at the whole limit".to_owned()),
        (Some(Dismissal::Known(name)), _) => Reason::Unfit(format!("explained by the known pattern {name}")),
        (Some(Dismissal::SameAs(name)), _) => Reason::SameAs(name.clone()),
        (Some(Dismissal::Unfit(why)), _) => Reason::Unfit(why.clone()),
        (Some(Dismissal::Internal(message)), _) => Reason::Internal(message.clone()),
        (None, Some(&Cause { known: Some(known), .. })) => {
            Reason::Unfit(format!("the same defect as the known {}", store.entries[known].found.name))
        }
        (None, cause) => Reason::Unfit(match refusal(id) {
            Some(refusal) => refusal,
            None => format!("a witness of its cause was not confirmed: {}", refusal(cause?.best)?),
        }),
    })
}

fn row(store: &Store, cause: &Cause) -> (Defect, CauseReport, Vec<usize>) {
    let (setting, best) = (store.setting(), &store.entries[cause.best]);
    let mut links: Vec<_> = cause.members().collect();
    links.sort_by_key(|&(id, _)| id != cause.best);
    // Two parts of one script can have the same cause.
    let mut wholes = BTreeSet::new();
    links.retain(|&(id, _)| wholes.insert(store.entries[id].found.part_of.unwrap_or(id)));
    let ids: Vec<usize> = links.iter().map(|&(id, _)| id).collect();
    let judged = best.judged.as_deref();
    let evidence = judged.and_then(|judged| judged.evidence());
    let Explained { variants, cures, limit_seconds, versions, where_time_goes, growth } =
        best.explained.as_deref().cloned().unwrap_or_default();
    let other_versions =
        versions.iter().flat_map(crate::defects::matrix::Matrix::releases).map(|it| Release::total(&it)).sum();
    let title = judged.and_then(|judged| judged.report.lines().next()?.strip_prefix("# "));
    let learned = cause.witnesses.iter().filter_map(|&(id, _)| store.entries[id].pattern.as_ref());
    let pattern = learned.into_iter().find(|(_, pattern)| pattern.occurs(best.script())).map(|(learned, pattern)| {
        let unreduced = ids.iter().map(|&id| &store.entries[id]).filter(|entry| entry.reduced.is_none());
        let explains = unreduced.filter(|entry| pattern.occurs(entry.script())).count();
        PatternReport { text: learned.text.clone(), slow: learned.slow, tried: learned.tried, explains }
    });
    let defect = Defect {
        number: cause.number.unwrap_or(0) as usize,
        title: title.map_or_else(|| format!("{} may be slow", setting.conditions.target), str::to_owned),
        severity: Severity::of(
            evidence,
            other_versions,
            Size::of(best.reported(), setting.dialect).complexity,
            ids.len(),
        ),
        instance: setting.text(best.reported()),
        members: ids.iter().map(|&id| member(store, &store.entries[id])).collect(),
        pattern,
        like: None,
        confirmed: evidence.cloned().map(Known::Now),
        not_confirmed: judged.and_then(|judged| judged.refusal()).cloned().map(Known::Now),
        confirmed_by_run: judged.is_some_and(|judged| judged.verdict.is_none())
            || ids
                .iter()
                .any(|&id| store.entries[id].found.confirmed_by_run && store.entries[id].found.part_of.is_none()),
        limit_seconds: if variants.is_empty() { setting.conditions.limit_seconds } else { limit_seconds },
        variants: variants.into_iter().map(Known::Now).collect(),
        versions: versions.map(Known::Now),
        where_time_goes: where_time_goes.map(Known::Now),
        growth: growth.map(Known::Now),
    };
    let key = cause.key.clone().unwrap_or_default();
    let report = CauseReport {
        summary: key.to_string(),
        operators: key.operators,
        missing_rewrite: !key.missing_rewrites.is_empty(),
        sufficient: best.is_sufficient(),
        known_limit: key.known_limit,
        theory: key.theory,
        cures,
        culprit: ids.iter().find_map(|&id| store.entries[id].culprit.clone()),
        function: best.location.as_ref().and_then(|location| location.function()).map(str::to_owned),
        joined: links.into_iter().map(|(_, link)| cause.joined(link)).collect(),
        location: best.location.as_deref().cloned(),
    };
    (defect, report, ids)
}

fn member(store: &Store, entry: &Entry) -> Member {
    let (setting, reduced) = (store.setting(), entry.reduced.as_ref().map(|_| entry.reported()));
    let whole = &entry.found.part_of.map_or(entry, |whole| &store.entries[whole]).found;
    Member {
        name: entry.found.name.clone(),
        path: entry.found.path.clone(),
        found: Size::of(&whole.script.0, setting.dialect),
        reduced: reduced.map(|script| Size::of(script, setting.dialect)),
        unfinished: entry.reduced.as_ref().is_some_and(|reduced| reduced.unfinished || reduced.ended_early),
        text: reduced.map(|script| setting.text(script)),
    }
}
