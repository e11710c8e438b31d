//! Decides whether two scripts share a cause. The rules are asked in order, and the first that has
//! evidence decides. No rule runs a solver.
//!
//! For example, between two releases a cause has one reduced script, which is slow since 4.8.9 and
//! stuck in the string solver. If no stronger rule has evidence, three candidates fare like this:
//!
//! ```text
//! first bad release  component   deciding rule  ruling
//! 4.8.12             strings     by_release     another cause
//! 4.8.9              arithmetic  by_component   another cause
//! 4.8.9              strings     by_component   the same cause
//! ```

mod guess;

use super::entry::Entry;
use super::link::Link;
use super::signature::{Pairing, Signature};
use crate::defects::oracle::theory::Theory;
use crate::defects::oracle::verification::Trust;
use crate::defects::reports::Diagnosis;
use msf_solvers::solver::settings::OptionChange;

/// The strongest evidence comes first.
const RULES: [fn(&Pair<'_>) -> Ruling; 14] = [
    by_earlier_build,
    by_commit,
    by_growth,
    by_claims,
    by_shape,
    by_doubt,
    by_changed_function,
    by_cure,
    by_release,
    by_rewrite,
    by_component,
    by_kind,
    by_operators,
    guess::by_resemblance,
];

#[derive(Clone, Copy)]
enum Ruling {
    Same(Link),
    Different,
    /// The next rule is asked.
    Unknown,
}

/// A cause, and a candidate that may have it.
pub(super) struct Pair<'a> {
    pub(super) key: Option<&'a Signature>,
    pub(super) reduced: Vec<&'a Entry>,
    pub(super) candidate: &'a Entry,
    /// How many of the store's causes are missing rewrites.
    pub(super) rewrite_causes: usize,
}

impl<'a> Pair<'a> {
    /// Why the candidate has the cause; `None` if it has another, or no rule can tell.
    pub(super) fn link(&self) -> Option<Link> {
        for rule in RULES {
            match rule(self) {
                Ruling::Same(link) => return Some(link),
                Ruling::Different => return None,
                Ruling::Unknown => {}
            }
        }
        None
    }

    /// The cause's key and the candidate's signature, if both are known.
    fn signatures(&self) -> Option<(&'a Signature, &'a Signature)> {
        self.key.zip(self.candidate.signature())
    }

    fn is_cause_known(&self) -> bool {
        self.reduced.iter().any(|it| it.found.is_known())
    }

    /// Each reduced script's diagnosis with the candidate's. A known cause is compared only by its
    /// known ones, and only within one build: a newer build may have a second fault in the same
    /// component.
    fn diagnoses(&self) -> impl Iterator<Item = (&'a Diagnosis, &'a Diagnosis)> {
        let is_cause_known = self.is_cause_known();
        self.reduced.iter().filter_map(move |entry| {
            let theirs = entry.diagnosis()?;
            let ours = self.candidate.diagnosis()?;
            let may_cover = entry.found.is_known() && begin_in_one_build(theirs, ours);
            (!is_cause_known || may_cover).then_some((theirs, ours))
        })
    }
}

/// A known cause has no script that its build passes, however alike the two are.
fn by_earlier_build(pair: &Pair<'_>) -> Ruling {
    let mut known = pair.reduced.iter().filter(|it| it.found.is_known());
    let is_newer = pair.is_cause_known() && known.all(|it| pair.candidate.is_newer_than(it));
    let is_older = pair.reduced.iter().any(|it| it.is_newer_than(pair.candidate));

    if is_newer || is_older { Ruling::Different } else { Ruling::Unknown }
}

fn by_commit(pair: &Pair<'_>) -> Ruling {
    let Some(culprit) = &pair.candidate.culprit else { return Ruling::Unknown };
    match pair.reduced.iter().find_map(|it| culprit.is_same_cause(it.culprit.as_ref()?)) {
        Some(true) => Ruling::Same(Link::Culprit),
        Some(false) => Ruling::Different,
        None => Ruling::Unknown,
    }
}

fn by_growth(pair: &Pair<'_>) -> Ruling {
    match pair.signatures().and_then(|(key, signature)| grow_alike(key, signature)) {
        Some(true) => Ruling::Same(Link::Growth),
        Some(false) => Ruling::Different,
        None => Ruling::Unknown,
    }
}

/// Whether one loop grows in both; `None` if neither grows. Without symbols, the operators stand
/// in for the loop.
fn grow_alike(one: &Signature, other: &Signature) -> Option<bool> {
    match (&one.growing, &other.growing) {
        (None, None) => None,
        (Some(ours), Some(theirs)) => Some(
            ours.has_loop_of(theirs)
                && (ours.function.name.is_some() || one.operators == other.operators),
        ),
        _ => Some(false),
    }
}

/// A report says that the release and the cure of a cause are those of a user's script, so they must
/// have shown on that script.
fn by_claims(pair: &Pair<'_>) -> Ruling {
    fn list_claims(entry: &Entry) -> Option<(&String, &Option<OptionChange>)> {
        entry.diagnosis().map(|it| (&it.first_bad, &it.cure))
    }

    let is_users = pair.candidate.signature().is_some_and(|it| it.is_users);
    let differs = pair.reduced.iter().any(|it| list_claims(it) != list_claims(pair.candidate));
    if is_users && differs && !pair.is_cause_known() { Ruling::Different } else { Ruling::Unknown }
}

fn by_shape(pair: &Pair<'_>) -> Ruling {
    let is_equal = pair.reduced.iter().any(|it| it.shape == pair.candidate.shape);
    if is_equal { Ruling::Same(Link::Shape) } else { Ruling::Unknown }
}

/// A known defect that was ranked last has failed no night, so it must not hide a script that
/// would.
fn by_doubt(pair: &Pair<'_>) -> Ruling {
    let mut known = pair.reduced.iter().filter(|it| it.found.is_known());
    let is_ranked_last = pair.is_cause_known() && known.all(|it| it.doubt().is_some());
    if is_ranked_last && pair.candidate.promises_regression() {
        Ruling::Different
    } else {
        Ruling::Unknown
    }
}

fn by_changed_function(pair: &Pair<'_>) -> Ruling {
    let Some((key, signature)) = pair.signatures() else { return Ruling::Unknown };
    if key.only_change().is_some() && key.only_change() == signature.only_change() {
        return Ruling::Same(if share_rewrite(key, signature) {
            Link::Rewrite
        } else {
            Link::Change
        });
    }

    let is_run = |function: &str| signature.changes.iter().any(|it| it.function == function);
    let both_run_changes = !key.changes.is_empty() && !signature.changes.is_empty();
    if both_run_changes && !key.changes.iter().any(|it| is_run(&it.function)) {
        return Ruling::Different;
    }
    Ruling::Unknown
}

/// This precedes the release, because a later release can lead further scripts to the same change.
fn by_cure(pair: &Pair<'_>) -> Ruling {
    let is_shared = pair.diagnoses().any(|(one, other)| one.find_shared_cure(other).is_some());
    if is_shared { Ruling::Same(Link::Cure) } else { Ruling::Unknown }
}

fn by_release(pair: &Pair<'_>) -> Ruling {
    // Short runs are too weak a reason to report a known cause again.
    if pair.is_cause_known() {
        return Ruling::Unknown;
    }
    let Some((key, signature)) = pair.signatures() else { return Ruling::Unknown };

    let are_apart = if pair.diagnoses().next().is_some() {
        let has_rewrite = signature.rewrites.sufficient && share_rewrite(key, signature);
        !has_rewrite && pair.diagnoses().all(|(one, other)| one.first_bad != other.first_bad)
    } else {
        pair.reduced.iter().filter_map(|it| it.signature()).any(|it| begin_apart(it, signature))
    };
    if are_apart { Ruling::Different } else { Ruling::Unknown }
}

/// A script that only lacks a rewrite is stuck wherever its context is costly, so its component
/// says nothing.
fn by_rewrite(pair: &Pair<'_>) -> Ruling {
    let Some((key, signature)) = pair.signatures() else { return Ruling::Unknown };
    let is_explained = key.rewrites.sufficient || signature.rewrites.sufficient;

    if share_rewrite(key, signature) {
        Ruling::Same(Link::Rewrite)
    } else if is_explained && signature.diagnosis.is_some() {
        Ruling::Different
    } else {
        Ruling::Unknown
    }
}

fn by_component(pair: &Pair<'_>) -> Ruling {
    let is_located = |it: &Diagnosis| it.component.is_some();

    if pair.diagnoses().any(|(one, other)| share_component(one, other)) {
        Ruling::Same(Link::Component)
    } else if !pair.is_cause_known()
        && pair.diagnoses().any(|(one, other)| is_located(one) && is_located(other))
    {
        Ruling::Different
    } else {
        Ruling::Unknown
    }
}

/// All wide multiplications share a cause. Other scripts differ if they need another theory,
/// command or rewrite.
fn by_kind(pair: &Pair<'_>) -> Ruling {
    let Some((key, signature)) = pair.signatures() else { return Ruling::Unknown };
    let are_two_solvers = [key, signature].iter().all(|it| it.pairing == Pairing::Solvers);

    if are_two_solvers && key.known_limit && signature.known_limit {
        Ruling::Same(Link::KnownLimit)
    } else if (are_two_solvers && key.known_limit != signature.known_limit)
        || (differ_in_kind(key, signature) && !key.known_limit)
        || !signature.rewrites.is_empty()
    {
        Ruling::Different
    } else {
        Ruling::Unknown
    }
}

/// The last rule between releases, where guesses would join their many changes. It serves scripts
/// without a component, and the known causes of other builds.
fn by_operators(pair: &Pair<'_>) -> Ruling {
    let Some((key, signature)) = pair.signatures() else { return Ruling::Unknown };
    if signature.pairing != Pairing::Releases {
        return Ruling::Unknown;
    }

    // Only narrowing shows which of its operators a script needs.
    let are_tested = pair.candidate.is_narrowed() && !signature.is_rough && !key.is_rough;
    if are_tested && needs_all_of(signature, key) {
        Ruling::Same(Link::Operators(pair.stack_likeness()))
    } else {
        Ruling::Different
    }
}

/// Whether the reduction of one unreduced candidate may attribute the other.
pub(super) fn may_share_cause(one: &Signature, other: &Signature) -> bool {
    match (&one.diagnosis, &other.diagnosis) {
        _ if let Some(is_same) = grow_alike(one, other) => is_same,
        (Some(ours), Some(_)) if ours.component.is_some() => {
            share_change(one, other) || share_rewrite(one, other)
        }
        _ => !one.operators.is_disjoint(&other.operators),
    }
}

/// Whether two diagnoses show one change in the solver.
pub(super) fn share_change(one: &Signature, other: &Signature) -> bool {
    let diagnoses = one.diagnosis.as_ref().zip(other.diagnosis.as_ref());
    diagnoses.is_some_and(|(ours, theirs)| {
        ours.find_shared_cure(theirs).is_some() || share_component(ours, theirs)
    })
}

/// Whether both fail in one component since one release. A script that a changed default explains
/// stays apart from one that it does not, and so does one on which solvers disagree.
fn share_component(one: &Diagnosis, other: &Diagnosis) -> bool {
    one.begins_as(other)
        && one.changed_default() == other.changed_default()
        && (one.answer == Trust::Contradicted) == (other.answer == Trust::Contradicted)
}

fn begin_in_one_build(one: &Diagnosis, other: &Diagnosis) -> bool {
    one.first_bad_build.is_some() && one.first_bad_build == other.first_bad_build
}

fn begin_apart(one: &Signature, other: &Signature) -> bool {
    let onsets = one.onset.as_ref().zip(other.onset.as_ref());
    onsets.is_some_and(|(one, other)| !one.agrees_with(other))
}

fn share_rewrite(one: &Signature, other: &Signature) -> bool {
    one.rewrites.operators.iter().any(|it| other.rewrites.includes(it))
        || other.rewrites.operators.iter().any(|it| one.rewrites.includes(it))
}

/// Whether two scripts differ in theory, in their commands, or in filling the memory. A missing
/// rewrite shows in scripts of all kinds.
fn differ_in_kind(one: &Signature, other: &Signature) -> bool {
    let has_kind = |it: &Signature| it.theory != Theory::Unrecorded && it.rewrites.is_empty();
    let differ = one.theory != other.theory
        || one.symptom.needs_whole_limit() != other.symptom.needs_whole_limit()
        || one.needs.symmetric_difference(&other.needs).any(|it| !one.theory_implies(it));

    has_kind(one) && has_kind(other) && differ
}

/// Whether a script fails as the cause with this key does, and needs all its operators.
fn needs_all_of(script: &Signature, key: &Signature) -> bool {
    key.rewrites.is_empty()
        && !differ_in_kind(key, script)
        && key.symptom == script.symptom
        && key.operators.is_empty() == script.operators.is_empty()
        && key.operators.is_subset(&script.operators)
}
