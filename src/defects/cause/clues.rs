//! What is known of a failure, and whether two failures agree in one clue.

use std::borrow::Cow;
use std::collections::BTreeSet;

use super::diagnosis::Diagnosis;
use super::onset::{Culprit, Onset};
use super::operators::{Operators, is_predicate, is_specific};
use super::rewrites::MissingRewrites;
use crate::defects::explain::Change;
use crate::defects::explain::stacks::{Shares, likeness};
use crate::defects::growth::Function;
use crate::defects::oracle::judge::Symptom;
use crate::defects::oracle::procedures::replaces_whole_solver;
use crate::defects::oracle::theory::Theory;
use crate::defects::oracle::verification::Trust;

/// Two runs whose sampled stacks are at least so alike are stuck in the same code.
pub(crate) const ALIKE: f64 = 0.5;
/// Below this they are stuck in different code.
const UNLIKE: f64 = 0.3;
/// An assertion needs some comparison, so one of these mostly just holds the term that is at fault.
const HOLDERS: [&str; 4] = ["<", "<=", ">", ">="];

/// What is known of one failure. Most know only a few of these.
#[derive(Clone, Debug, Default)]
pub(crate) struct Clues<'a> {
    pub(crate) commit: Option<&'a Culprit>,
    /// The only changed function that it runs, with the hash of its instructions if that is known.
    pub(crate) change: Option<(&'a str, Option<u64>)>,
    /// All changed functions that it runs.
    pub(crate) changes: Option<&'a BTreeSet<Change>>,
    pub(crate) kind: Option<Kind<'a>>,
    pub(crate) message: Option<&'a str>,
    /// The hash of its script as it was found.
    pub(crate) original: Option<&'a str>,
    /// The hash of its smallest script, up to names and literals.
    pub(crate) shape: Option<u128>,
    /// The option that undoes the change.
    pub(crate) cure: Option<&'a str>,
    /// The function with the loop, and the one that repeats it.
    pub(crate) chain: Option<(&'a str, &'a str)>,
    /// Where the samples of a template are.
    pub(crate) hot: Option<&'a Function>,
    pub(crate) rewrites: Option<&'a MissingRewrites>,
    /// Whether one missing rewrite is all that it needs.
    pub(crate) is_explained: bool,
    pub(crate) diagnosis: Option<&'a Diagnosis>,
    pub(crate) onset: Option<&'a Onset>,
    /// All options with which the target answers.
    pub(crate) workarounds: &'a [String],
    /// Whether it needs a wide multiplication or division, which is known to be hard.
    pub(crate) is_hard: Option<bool>,
    pub(crate) manner: Option<(Theory, Symptom)>,
    /// Its options, tactics and other commands that change a solver's path.
    pub(crate) commands: Option<BTreeSet<String>>,
    /// The function in which it is stuck.
    pub(crate) function: Option<&'a str>,
    pub(crate) signal: Option<&'a str>,
    pub(crate) operators: Option<Cow<'a, Operators>>,
    /// Whether it only has those commands and operators, and no reduction has shown that it needs
    /// them.
    pub(crate) is_unreduced: bool,
    /// `None` between releases, where a guess would join their many changes.
    pub(crate) stacks: Option<&'a Shares>,
}

/// In which way it fails, and for a wrong result who does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Kind<'a>(pub(crate) &'a str, pub(crate) &'a [String]);

/// The stronger is the less. One change can make both a small script slow and a template, so it
/// precedes the kind. A later release can lead further scripts to one change, so a cure and a
/// sufficient rewrite precede the release.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Clue {
    Commit,
    ChangedFunction,
    Kind,
    Message,
    Original,
    Shape,
    Cure,
    Loop,
    HotFunction,
    SufficientRewrite,
    Release,
    /// Which releases answer it, where no diagnosis has the first bad one.
    Onset,
    Rewrite,
    Workaround,
    Component,
    KnownLimit,
    Manner,
    Commands,
    Place,
    Theory,
    Operators,
    /// Some operators are shared. That counts if both are stuck in the same code.
    SharedCode,
    Stacks,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Agreement {
    Equal,
    /// One has all of the other, and more that it may not need.
    Compatible,
    /// The failure needs less than the cause, so it may be a wider fault.
    Less,
    /// The failure needs all that the cause needs, and more.
    More,
    /// Neither needs any.
    Empty,
    /// They have a part in common.
    Near,
    Different,
}

impl Agreement {
    fn of(is_equal: bool) -> Self {
        if is_equal { Agreement::Equal } else { Agreement::Different }
    }

    fn between<T: PartialEq>(one: Option<T>, other: Option<T>) -> Option<Self> {
        Some(Agreement::of(one? == other?))
    }

    fn if_contained(is_contained: bool) -> Self {
        if is_contained { Agreement::Compatible } else { Agreement::Different }
    }
}

impl Clue {
    /// Its length keeps a new clue from being forgotten here.
    pub(super) const STRONGEST_FIRST: [Clue; Clue::Stacks as usize + 1] = [
        Clue::Commit,
        Clue::ChangedFunction,
        Clue::Kind,
        Clue::Message,
        Clue::Original,
        Clue::Shape,
        Clue::Cure,
        Clue::Loop,
        Clue::HotFunction,
        Clue::SufficientRewrite,
        Clue::Release,
        Clue::Onset,
        Clue::Rewrite,
        Clue::Workaround,
        Clue::Component,
        Clue::KnownLimit,
        Clue::Manner,
        Clue::Commands,
        Clue::Place,
        Clue::Theory,
        Clue::Operators,
        Clue::SharedCode,
        Clue::Stacks,
    ];

    /// `None` unless both have this clue.
    pub(super) fn compare(self, cause: &Clues<'_>, failure: &Clues<'_>) -> Option<Agreement> {
        match self {
            Clue::Commit => cause.commit?.is_same_cause(failure.commit?).map(Agreement::of),
            Clue::ChangedFunction => compare_changes(cause, failure),
            Clue::Kind => Agreement::between(cause.kind, failure.kind),
            Clue::Message => Agreement::between(cause.message, failure.message),
            Clue::Original => Agreement::between(cause.original, failure.original),
            Clue::Shape => Agreement::between(cause.shape, failure.shape),
            Clue::Cure => Agreement::between(cause.cure, failure.cure),
            Clue::Loop => Agreement::between(cause.chain, failure.chain),
            Clue::HotFunction => compare_samples(cause, failure),
            Clue::SufficientRewrite => compare_rewrites(cause, failure)
                .filter(|_| cause.is_explained && failure.is_explained),
            Clue::Release => {
                Some(Agreement::of(cause.diagnosis?.first_bad == failure.diagnosis?.first_bad))
            }
            Clue::Onset if cause.diagnosis.is_some() && failure.diagnosis.is_some() => None,
            Clue::Onset => Some(Agreement::of(cause.onset?.agrees_with(failure.onset?))),
            Clue::Rewrite => compare_rewrites(cause, failure),
            Clue::Workaround => cause.find_shared_workaround(failure).map(|_| Agreement::Near),
            Clue::Component => compare_components(cause, failure),
            Clue::KnownLimit => {
                let (ours, theirs) = (cause.is_hard?, failure.is_hard?);
                (ours || theirs).then(|| Agreement::of(ours == theirs))
            }
            Clue::Manner => compare_manners(cause, failure),
            Clue::Commands => compare_commands(cause, failure),
            Clue::Place => Agreement::between(cause.function, failure.function)
                .or(Agreement::between(cause.signal, failure.signal)),
            Clue::Theory => compare_theories(cause, failure),
            Clue::Operators => {
                compare_operators(cause, failure).filter(|&it| it != Agreement::Near)
            }
            Clue::SharedCode => compare_shared_code(cause, failure),
            Clue::Stacks => compare_stacks(cause, failure),
        }
    }
}

impl<'a> Clues<'a> {
    /// Those of a diagnosis alone.
    pub(crate) fn of_diagnosis(diagnosis: Option<&'a Diagnosis>) -> Self {
        let cure = diagnosis.and_then(Diagnosis::undoing_cure).map(|it| it.argument.as_str());
        Clues { cure, diagnosis, ..Clues::default() }
    }

    /// The same without what short runs of releases and options have shown.
    #[must_use]
    pub(crate) fn without_diagnosis(self) -> Self {
        Clues { cure: None, diagnosis: None, onset: None, ..self }
    }

    /// An option that replaces a whole solver avoids many unrelated faults, so it does not count.
    pub(crate) fn find_shared_workaround(&self, other: &Clues<'_>) -> Option<&'a String> {
        let mut shared = self.workarounds.iter().filter(|it| other.workarounds.contains(it));
        shared.find(|it| !replaces_whole_solver(it))
    }

    fn lacks_rewrite(&self) -> bool {
        self.rewrites.is_some_and(|it| !it.is_empty())
    }

    /// Whether it is a wrong result that shows with its commands on a script without operators.
    fn needs_only_commands(&self) -> bool {
        let is_literal = |name: &String| name == "true" || name == "false";

        !self.is_unreduced
            && self.kind.is_some_and(|Kind(_, solvers)| !solvers.is_empty())
            && self.commands.as_ref().is_some_and(|it| !it.is_empty())
            && self.operators.as_ref().is_some_and(|it| it.iter().all(is_literal))
    }
}

/// A later change of one function may be its fix, or a second fault.
fn compare_changes(cause: &Clues<'_>, failure: &Clues<'_>) -> Option<Agreement> {
    if let Some(((ours, our_hash), (theirs, their_hash))) = cause.change.zip(failure.change) {
        let is_changed_again = our_hash.zip(their_hash).is_some_and(|(one, other)| one != other);
        return (ours != theirs || !is_changed_again).then(|| Agreement::of(ours == theirs));
    }

    let (ours, theirs) = (cause.changes?, failure.changes?);
    let is_shared = |it: &Change| theirs.iter().any(|other| other.function == it.function);
    let are_apart = !ours.is_empty() && !theirs.is_empty() && !ours.iter().any(is_shared);
    are_apart.then_some(Agreement::Different)
}

/// Samples stand in for counts. Without symbols, the operators stand in for both.
fn compare_samples(cause: &Clues<'_>, failure: &Clues<'_>) -> Option<Agreement> {
    let (ours, theirs) = (cause.hot?, failure.hot?);
    let are_counted = cause.chain.is_some() && failure.chain.is_some();
    let is_told = ours.name.is_some() || cause.operators == failure.operators;

    (!are_counted).then(|| Agreement::of(ours.is_same_as(theirs) && is_told))
}

/// Between releases, most scripts lack some rewrite that their cause does not explain.
fn compare_rewrites(cause: &Clues<'_>, failure: &Clues<'_>) -> Option<Agreement> {
    let (ours, theirs) = (cause.rewrites?, failure.rewrites?);
    if ours.has_one_of(theirs) {
        return Some(Agreement::Equal);
    }

    let is_explained = if failure.diagnosis.is_some() {
        cause.is_explained || failure.is_explained
    } else {
        !theirs.is_empty()
    };
    is_explained.then_some(Agreement::Different)
}

/// A script that only lacks a rewrite is stuck wherever its context is costly. One that a changed
/// default explains stays apart from one that it does not, and so does one on which solvers disagree.
fn compare_components(cause: &Clues<'_>, failure: &Clues<'_>) -> Option<Agreement> {
    let (ours, theirs) = (cause.diagnosis?, failure.diagnosis?);
    let is_contradicted = |it: &Diagnosis| it.answer == Trust::Contradicted;
    let have_one_history = ours.changed_default() == theirs.changed_default()
        && is_contradicted(ours) == is_contradicted(theirs);

    match Agreement::between(ours.component.as_ref(), theirs.component.as_ref())? {
        _ if cause.is_explained || failure.is_explained => None,
        Agreement::Equal if !have_one_history => Some(Agreement::Near),
        agreement => Some(agreement),
    }
}

/// Between solvers, one cause may let one script give up and another run on.
fn compare_manners(cause: &Clues<'_>, failure: &Clues<'_>) -> Option<Agreement> {
    let ((our_theory, ours), (their_theory, theirs)) = (cause.manner?, failure.manner?);
    let fail_alike = match failure.stacks {
        Some(_) => ours.needs_whole_limit() == theirs.needs_whole_limit(),
        None => ours == theirs,
    };
    Some(Agreement::of(our_theory == their_theory && fail_alike))
}

fn compare_commands(cause: &Clues<'_>, failure: &Clues<'_>) -> Option<Agreement> {
    let (ours, theirs) = (cause.commands.as_ref()?, failure.commands.as_ref()?);
    let may_have_more =
        |it: &Clues<'_>, other: &Clues<'_>| it.is_unreduced || other.needs_only_commands();

    match (cause.is_unreduced, failure.is_unreduced) {
        (true, true) => None,
        _ if ours.is_empty() && theirs.is_empty() => None,
        (false, false) if ours == theirs => Some(Agreement::Equal),
        _ => Some(Agreement::if_contained(
            (may_have_more(failure, cause) && ours.is_subset(theirs))
                || (may_have_more(cause, failure) && theirs.is_subset(ours)),
        )),
    }
}

/// Where operators tell no scripts of a theory apart, only their stacks can.
fn compare_theories(cause: &Clues<'_>, failure: &Clues<'_>) -> Option<Agreement> {
    let (theory, symptom) = cause.manner.filter(|&it| Some(it) == failure.manner)?;
    let is_plain = |it: &Clues<'_>| {
        it.operators.as_ref().is_some_and(|it| !it.iter().any(|name| is_specific(name)))
    };
    let is_all_to_go_by = failure.stacks.is_some()
        && theory.names_cause()
        && (symptom.ends_early() || (is_plain(cause) && is_plain(failure)));

    let differ = || compare_stacks(cause, failure) == Some(Agreement::Different);
    is_all_to_go_by.then(|| Agreement::if_contained(!differ()))
}

/// Only a reduction shows which operators a failure needs.
fn compare_operators(cause: &Clues<'_>, failure: &Clues<'_>) -> Option<Agreement> {
    // Histories from before format 9 must keep their numbers, and so their stricter comparison.
    let ignores_holders = cause.original.is_some() || failure.original.is_some();
    let ours = &*list_needed(cause, ignores_holders)?;
    let theirs = &*list_needed(failure, ignores_holders)?;
    let are_in_one_function = cause.function.is_some() && cause.function == failure.function;
    let have_commands = cause.commands.is_some() && failure.commands.is_some();

    Some(match (cause.is_unreduced, failure.is_unreduced) {
        (true, true) => return None,
        _ if have_commands && cause.needs_only_commands() => Agreement::Compatible,
        _ if have_commands && failure.needs_only_commands() => Agreement::Less,
        (true, false) => Agreement::if_contained(theirs.is_subset(ours)),
        (false, true) => Agreement::if_contained(ours.is_subset(theirs)),
        _ if ours.is_empty() && theirs.is_empty() => {
            if are_in_one_function {
                Agreement::Compatible
            } else {
                Agreement::Empty
            }
        }
        _ if ours.is_disjoint(theirs) => Agreement::Different,
        // A solver also rewrites the terms that it makes during its search.
        _ if cause.lacks_rewrite() && !failure.lacks_rewrite() => Agreement::More,
        _ if ours == theirs => Agreement::Equal,
        _ if are_in_one_function && (ours.is_subset(theirs) || theirs.is_subset(ours)) => {
            Agreement::Compatible
        }
        _ => compare_overlap(ours, theirs, compare_stacks(cause, failure)),
    })
}

fn compare_overlap(cause: &Operators, failure: &Operators, stacks: Option<Agreement>) -> Agreement {
    // The cause's predicate may only hold a function of the failure that is at fault.
    let has_function = |it: &Operators| it.iter().any(|name| !is_predicate(name));
    let adds_function = has_function(failure) && !has_function(cause);

    let is_elsewhere = adds_function && stacks == Some(Agreement::Different);
    if cause.is_subset(failure) && !is_elsewhere { Agreement::More } else { Agreement::Near }
}

fn compare_shared_code(cause: &Clues<'_>, failure: &Clues<'_>) -> Option<Agreement> {
    let shared = compare_operators(cause, failure).filter(|&it| it == Agreement::Near)?;
    let are_alike = compare_stacks(cause, failure) == Some(Agreement::Equal);
    Some(if are_alike { Agreement::More } else { shared })
}

fn list_needed<'a>(clues: &'a Clues<'_>, ignores_holders: bool) -> Option<Cow<'a, Operators>> {
    let all = clues.operators.as_deref()?;
    let is_needed = |name: &&String| !HOLDERS.contains(&name.as_str());

    Some(if ignores_holders && !clues.is_unreduced && all.iter().any(|it| is_needed(&it)) {
        Cow::Owned(all.iter().filter(is_needed).cloned().collect())
    } else {
        Cow::Borrowed(all)
    })
}

fn compare_stacks(cause: &Clues<'_>, failure: &Clues<'_>) -> Option<Agreement> {
    let alike = likeness(cause.stacks?, failure.stacks?)?;
    (!(UNLIKE..ALIKE).contains(&alike)).then(|| Agreement::of(alike >= ALIKE))
}
