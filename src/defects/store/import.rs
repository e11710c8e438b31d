//! What a store takes in: the facts of another store.

use std::borrow::Borrow;
use std::collections::{BTreeMap, HashMap, HashSet};
use std::path::Path;

use serde::{Deserialize, Serialize};

use super::entry::Entry;
use super::event::{Candidate, Dismissal, Fact, Form, Found, Origin, Reduced};
use super::hearings::name_incident;
use super::probable_causes::{MOST_PROBABLE, choose_varied};
use super::state::Store;
use super::stored::Stored;
use super::suspect::{Source, Suspect};
use crate::defects::growth::Growing;
use crate::defects::known::Pattern;
use crate::defects::oracle::judge::digest_script;
use crate::defects::reports::Doubt;
use msf_smt::smtlib::canonical::canonical_hash;
use msf_smt::smtlib::script::Script;
use msf_support::order::Order;

/// Copies what the `others` found out about the same scripts, as far as it holds under our limits.
/// The caller has checked that the solvers have the same names. `known` are our known patterns.
/// Each store that is passed by value is freed after its turn.
pub(crate) fn adopt(store: &mut Store, others: Vec<impl Borrow<Store>>, known: &[Pattern]) {
    let is_open = |it: &Entry| it.dismissed.is_none() && it.found.is_counted();
    let open = store.entries.iter().enumerate().filter(|(_, it)| is_open(it));
    let by_text: HashMap<String, usize> =
        open.map(|(id, entry)| (entry.found.text.clone(), id)).collect();

    // Runs can disagree on a script. The first that has confirmed it counts, or else the first.
    let find_confirmed = |other: &Store| -> HashSet<usize> {
        let confirmed = other.entries.iter().filter(|it| it.is_confirmed());
        confirmed.filter_map(|it| by_text.get(&it.found.text).copied()).collect()
    };
    let confirmed: HashSet<usize> =
        others.iter().flat_map(|other| find_confirmed(other.borrow())).collect();

    for other in others {
        let own = find_confirmed(other.borrow());
        let find = |text: &String| {
            by_text.get(text).copied().filter(|id| own.contains(id) || !confirmed.contains(id))
        };
        adopt_from(store, other.borrow(), &find, known);
    }
}

/// `find` gives our entry for the text of one of the other's.
fn adopt_from(
    store: &mut Store,
    other: &Store,
    find: &dyn Fn(&String) -> Option<usize>,
    known: &[Pattern],
) {
    let ours = store.setting().conditions.clone();
    let theirs = &other.setting().conditions;
    if !store.setting().has_builds_of(other.setting()) || theirs.limit_seconds < ours.limit_seconds
    {
        return;
    }

    let has_limit = theirs.limit_seconds == ours.limit_seconds;
    let has_limits = has_limit && theirs.confirm_limit_seconds == ours.confirm_limit_seconds;
    let has_known = theirs.known == ours.known;
    let keeps_numbers = store.last_number() == 0;

    let mut wholes: BTreeMap<usize, usize> = BTreeMap::new();
    for (their_id, entry) in
        other.entries.iter().enumerate().filter(|(_, entry)| !entry.found.is_known())
    {
        let id = match entry.found.part_of {
            None => find(&entry.found.text).filter(|&id| store.entries[id].is_behind(entry)),
            Some(whole) => wholes.get(&whole).map(|&whole| {
                let part = store.entries[whole].found.part(whole, entry.found.script.clone());
                store.add(Found { is_stray: entry.found.is_stray, ..part })
            }),
        };

        // Known patterns decide what is left of a script.
        let Some(id) = id else { continue };
        if !has_known && known.iter().any(|it| it.occurs(&store.entries[id].found.script.0)) {
            continue;
        }
        // An entry that was examined has its parts already.
        if store.entries[id].is_new() {
            wholes.insert(their_id, id);
        }

        // A user's script is not dismissed as luck. A short budget leaves out some of its commands,
        // and one of them may be the slow one.
        let is_of_search = store.entries[id].found.place.is_some() && entry.found.place.is_some();
        let digest = |entry: &Entry| digest_script(&entry.found.script.0);
        let is_same_script = is_of_search
            || (entry.dismissed.is_some() && digest(&store.entries[id]) == digest(entry));
        let holds = |fact: &Fact| match fact {
            Fact::Dismissed(Dismissal::Answered | Dismissal::Unfit(_)) => {
                has_limit && is_same_script
            }
            Fact::Dismissed(Dismissal::Luck | Dismissal::WrongReference) => {
                has_limit && is_of_search
            }
            Fact::Dismissed(Dismissal::Known(_)) => has_known,
            Fact::Dismissed(_) | Fact::Searched(_) | Fact::Folder(_) => false,
            Fact::Diagnosed(_)
            | Fact::Narrowed(_)
            | Fact::Reduced(_)
            | Fact::Generalised(_)
            | Fact::Ran(_)
            | Fact::TriedOn { .. }
            | Fact::Bisected(_) => true,
            Fact::Numbered(_) => keeps_numbers,
            Fact::Judged(_) | Fact::Anonymised(_) | Fact::Located(_) | Fact::Explained(_) => {
                has_limits
            }
        };
        facts(entry).filter(holds).for_each(|fact| store.note(id, fact));

        // The steps that have met a crash or a contradiction are not made again.
        for suspect in &other.answers.suspects {
            if let Source::Step(suspicion) = suspect.source
                && suspect.name == name_incident(&entry.found.name, suspicion)
            {
                let name = name_incident(&store.entries[id].found.name, suspicion);
                store.add_suspect(Suspect { name, ..suspect.clone() });
            }
        }
    }
}

/// Which causes of an earlier run are known to a later one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Scope {
    /// All that it has met, so that the later run finds others.
    #[default]
    Unrefuted,
    /// Only those that it has reported, so that none hides a defect that nobody was told of.
    Reported,
    /// Of those, only the ones whose judgement still holds, so that none hides a regression.
    #[serde(rename = "confirmed")]
    StillJudged,
}

/// How far a later run can rely on an earlier one.
#[derive(Clone, Debug, Default)]
pub(crate) struct Standing {
    /// The build in which it has judged its defects.
    pub(crate) build: Option<String>,
    /// Whether the later run may have another build.
    pub(crate) is_other_build: bool,
    /// What its summary has told the user, such as `defect 001`; `None` stands for all.
    pub(crate) reported: Option<Vec<String>>,
    /// For each of those that a decision has excused, the build of that decision.
    pub(crate) excused_in: BTreeMap<String, Option<String>>,
}

impl Standing {
    pub(crate) fn has_reported(&self, name: &str) -> bool {
        self.reported.as_ref().is_none_or(|all| all.iter().any(|it| it == name))
    }

    /// Whether the judgement of a defect still holds. One that was ranked last has failed no night,
    /// and another build or a further solver may remove the doubt.
    fn upholds(&self, entry: &Entry) -> bool {
        entry.doubt().is_none_or(|it| !self.is_other_build && it != Doubt::Unverified)
    }
}

/// Makes the causes of `other` known.
pub(crate) fn as_known(
    store: &mut Store,
    other: &Store,
    source: &Path,
    scope: Scope,
    standing: &Standing,
) {
    // A run has what its own known runs had, so each night would double the list.
    let known = store.entries.iter().filter(|it| it.found.is_known());
    let mut seen: HashSet<u128> = known.map(|it| canonical_hash(it.script())).collect();

    for (id, entry) in met(other) {
        let is_in_scope = scope == Scope::Unrefuted || is_reported(other, id, scope, standing);
        if !is_in_scope || !(seen.insert(canonical_hash(entry.script())) || entry.is_confirmed()) {
            continue;
        }

        let found = pass_on(other, id, source, standing);
        let id = store.add(Found { script: Stored(entry.script().clone()), ..found });
        let forms = facts(entry).filter(|it| matches!(it, Fact::Narrowed(_) | Fact::Reduced(_)));
        forms.for_each(|fact| store.note(id, fact));
    }
}

/// What a later run records of a candidate, beside its script.
fn pass_on(store: &Store, id: usize, source: &Path, standing: &Standing) -> Found {
    let found = &store.entries[id].found;
    let source = source.display();
    let cause = store.grouping.cause_of(id);

    let number = cause.and_then(|it| it.number);
    let (origin, name) = match number {
        _ if found.is_known() => (found.origin, found.name.clone()),
        Some(number) => (Origin::KnownDefect, format!("{} of {source}", name_defect(number))),
        None => (Origin::KnownCandidate, format!("candidate {} of {source}", found.name)),
    };

    // A script that has joined a known cause was not judged, and must not widen that cause.
    let known = cause.and_then(|it| it.known).map(|it| &store.entries[it].found);
    let (judged_in, is_further_example) = match known {
        _ if found.is_known() => (found.judged_in.clone(), found.is_further_example),
        Some(known) => (known.judged_in.clone(), true),
        None => {
            let excused_in = number.and_then(|it| standing.excused_in.get(&name_defect(it)));
            (excused_in.unwrap_or(&standing.build).clone(), cause.is_some_and(|it| it.best != id))
        }
    };
    Found { name, origin, judged_in, is_further_example, ..Found::default() }
}

fn name_defect(number: u32) -> String {
    format!("defect {number:03}")
}

/// The scripts that [`Scope::StillJudged`] leaves out, the reduced ones first.
pub(crate) fn unconfirmed(store: &Store, standing: &Standing) -> Vec<Script> {
    let scripts = find_unconfirmed(store, standing).into_iter().filter(|it| it.growing().is_none());
    scripts.map(|entry| entry.script().clone()).collect()
}

/// Makes the templates that it leaves out candidates of `store`. As seeds they would not be slow.
pub(crate) fn unconfirmed_templates(store: &mut Store, other: &Store, standing: &Standing) {
    for entry in find_unconfirmed(other, standing) {
        let Found { bred_as, script, text, origin, is_generated, place, .. } = entry.found.clone();
        let (Some(growing), Some(bred_as), Some(search)) =
            (entry.growing(), bred_as, entry.search.as_deref().cloned())
        else {
            continue;
        };

        // The target has changed since, so the template is timed again.
        let form = Form::of_template(Growing { series: None, chain: None, ..growing.clone() });
        let candidate = Candidate { bred_as, script, text, search, origin, is_generated, place };
        if let Some(id) = store.add_candidate(candidate) {
            store.note(id, Fact::Narrowed(Box::new(form)));
        }
    }
}

/// Of the probable members of a reported cause it has only a sample, or each night would pass on
/// more.
fn find_unconfirmed<'a>(store: &'a Store, standing: &Standing) -> Vec<&'a Entry> {
    let mut covered = HashSet::new();
    for (cause, probable) in store.grouping.with_probable(&store.entries) {
        if is_reported(store, cause.best, Scope::StillJudged, standing) {
            let sample = choose_varied(&probable, MOST_PROBABLE, &store.entries);
            covered.extend(probable.into_iter().filter(|id| !sample.contains(id)));
        }
    }

    let is_open =
        |id: usize| !is_reported(store, id, Scope::StillJudged, standing) && !covered.contains(&id);
    let mut open: Vec<&Entry> =
        met(store).filter(|&(id, _)| is_open(id)).map(|(_, it)| it).collect();
    let hidden = store.defects().flat_map(|cause| cause.hidden_regressions(&store.entries));
    open.extend(hidden.map(|id| &store.entries[id]));

    open.order_by_key(|entry| !entry.counts_as_reduced());
    open
}

/// The unreduced scripts of each cause that has one of these reduced scripts, and a varied sample
/// of its probable ones. A fix may have missed them.
pub(crate) fn unreduced_beside(store: &Store, reduced: &[&Script]) -> Vec<Script> {
    let hashes: HashSet<u128> = reduced.iter().map(|it| canonical_hash(it)).collect();
    let is_named = |id: usize| hashes.contains(&canonical_hash(store.entries[id].script()));

    let mut ids = Vec::new();
    for (cause, probable) in store.grouping.with_probable(&store.entries) {
        if cause.reduced_ids().any(is_named) {
            ids.extend(cause.unreduced_ids());
            ids.extend(choose_varied(&probable, MOST_PROBABLE, &store.entries));
        }
    }

    // A template's script is too large for a seed.
    ids.retain(|&id| store.entries[id].found.origin != Origin::Template);
    ids.into_iter().map(|id| store.entries[id].found.script.0.compacted()).collect()
}

/// The reduced scripts, and the candidates that belong to none of them. Refuted ones are left out,
/// so that they hide no later defect.
fn met(store: &Store) -> impl Iterator<Item = (usize, &Entry)> {
    store.entries.iter().enumerate().filter(|&(id, entry)| {
        let cause = store.grouping.cause_of(id);
        let is_covered = cause.is_some_and(|cause| {
            !entry.counts_as_reduced() && !store.entries[cause.best].is_refuted()
        });
        !is_covered && (entry.is_confirmed() || !entry.is_refuted())
    })
}

/// Whether this run has reported a candidate's cause, an earlier one had, or the user has named it.
fn is_reported(store: &Store, id: usize, scope: Scope, standing: &Standing) -> bool {
    let holds = |entry| scope == Scope::Reported || standing.upholds(entry);
    let was_told = |id: usize| {
        let entry = &store.entries[id];
        let origin = entry.found.origin;
        origin == Origin::KnownScript || (origin == Origin::KnownDefect && holds(entry))
    };

    match store.grouping.cause_of(id) {
        Some(cause) if cause.known.is_some() => cause.members().any(|(member, _)| was_told(member)),
        Some(cause) => {
            let best = &store.entries[cause.best];
            let name = name_defect(cause.number.unwrap_or(0));
            best.is_confirmed() && standing.has_reported(&name) && holds(best)
        }
        None => was_told(id),
    }
}

/// Makes the cause of a script in a file known.
pub(crate) fn known_script(store: &mut Store, file: &Path, script: Script, is_reduced: bool) {
    let name = file.display().to_string();
    let id = store.add(Found {
        name,
        script: Stored(script.clone()),
        origin: Origin::KnownScript,
        ..Found::default()
    });
    if is_reduced {
        store.note(id, Fact::Reduced(Box::new(Reduced::imported(script))));
    }
}

/// Copies only what `other` was told is known.
pub(crate) fn known_to(store: &mut Store, other: &Store) {
    for entry in other.entries.iter().filter(|entry| entry.found.is_known()) {
        let id = store.add(Found { part_of: None, ..entry.found.clone() });
        facts(entry).for_each(|fact| store.note(id, fact));
    }
}

fn facts(entry: &Entry) -> impl Iterator<Item = Fact> + use<> {
    let entry = entry.clone();
    let learned = entry.pattern.map(|(learned, _)| learned);
    [
        entry.diagnosed.map(Fact::Diagnosed),
        entry.narrowed.map(Fact::Narrowed),
        entry.reduced.map(Fact::Reduced),
        entry.is_generalised.then_some(Fact::Generalised(learned)),
        entry.judged.map(Fact::Judged),
        entry.anonymised.map(Fact::Anonymised),
        entry.ran.map(Fact::Ran),
        entry.number.map(Fact::Numbered),
        entry.culprit.map(Fact::Bisected),
        entry.location.map(Fact::Located),
        entry.explained.map(Fact::Explained),
        entry.dismissed.map(Fact::Dismissed),
    ]
    .into_iter()
    .flatten()
}
