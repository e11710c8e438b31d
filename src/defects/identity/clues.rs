//! Compares two causes clue by clue.

use std::collections::BTreeSet;

use super::{GROWING, Identity};

/// An assertion needs some comparison, so one of these mostly just holds the term that is at fault.
const HOLDERS: [&str; 4] = ["<", "<=", ">", ">="];

/// How sure it is that two causes are one. The surer is the greater.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Match {
    Different,
    /// The strongest clue that both have agrees.
    Probable,
    /// Two clues agree too, and none differs but the script.
    Same,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Clue {
    ChangedFunction,
    /// Which solver fails, and in which way.
    Kind,
    Message,
    Original,
    Shape,
    Cure,
    Loop,
    Place,
    Operators,
}

/// One change can make both a small script slow and a template, so it precedes the kind. Load can
/// move a loop's repeating caller, but not a message.
const STRONGEST_FIRST: [Clue; 9] = [
    Clue::ChangedFunction,
    Clue::Kind,
    Clue::Message,
    Clue::Original,
    Clue::Shape,
    Clue::Cure,
    Clue::Loop,
    Clue::Place,
    Clue::Operators,
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Agreement {
    Equal,
    /// One script has all operators of the other, and further ones that it may not need.
    Compatible,
    Different,
}

impl Agreement {
    fn of(is_equal: bool) -> Self {
        if is_equal { Agreement::Equal } else { Agreement::Different }
    }
}

impl Clue {
    /// Whether a weaker clue has nothing to add. One cause has many scripts and cures, and one
    /// function or signal has many causes.
    fn decides(self, agreement: Agreement) -> bool {
        match self {
            Clue::Original | Clue::Shape | Clue::Cure => agreement != Agreement::Different,
            Clue::Kind | Clue::Place => agreement == Agreement::Different,
            Clue::ChangedFunction | Clue::Message | Clue::Loop | Clue::Operators => true,
        }
    }

    /// `None` unless both have this clue.
    fn compare(self, one: &Identity, other: &Identity) -> Option<Agreement> {
        let compare = |part: fn(&Identity) -> &Option<String>| {
            Some(Agreement::of(part(one).as_ref()? == part(other).as_ref()?))
        };

        match self {
            Clue::ChangedFunction => compare(|it| &it.changed_function),
            Clue::Kind => (!one.kind.is_empty() && !other.kind.is_empty())
                .then(|| Agreement::of(one.kind == other.kind && one.solvers == other.solvers)),
            Clue::Message => compare(|it| &it.fault).filter(|_| one.kind != GROWING),
            Clue::Original => compare(|it| &it.original),
            Clue::Shape => compare(|it| &it.shape),
            Clue::Cure => compare(|it| &it.cure),
            Clue::Loop => compare(|it| &it.fault).filter(|_| one.kind == GROWING),
            Clue::Place => compare(|it| &it.place),
            Clue::Operators => compare_operators(one, other),
        }
    }
}

/// Only a reduction shows which operators a failure needs.
fn compare_operators(one: &Identity, other: &Identity) -> Option<Agreement> {
    // Histories from before format 9 must keep their numbers, and so their stricter comparison.
    let ignores_holders = one.original.is_some() || other.original.is_some();
    let ours = &list_needed(one, ignores_holders);
    let theirs = &list_needed(other, ignores_holders);
    // A function says far more than a signal.
    let are_in_one_function = one.is_slow() && one.place.is_some() && one.place == other.place;

    let are_compatible = match (one.is_unreduced, other.is_unreduced) {
        (true, true) => return None,
        (true, false) => theirs.is_subset(ours),
        (false, true) => ours.is_subset(theirs),
        _ if ours.is_empty() && theirs.is_empty() => {
            return are_in_one_function.then_some(Agreement::Compatible);
        }
        _ if ours == theirs => return Some(Agreement::Equal),
        _ if ours.is_empty() || theirs.is_empty() => false,
        _ => are_in_one_function && (ours.is_subset(theirs) || theirs.is_subset(ours)),
    };
    Some(if are_compatible { Agreement::Compatible } else { Agreement::Different })
}

fn list_needed(cause: &Identity, ignores_holders: bool) -> BTreeSet<&str> {
    let all = cause.operators.iter().map(String::as_str);
    let needed: BTreeSet<&str> = all.clone().filter(|it| !HOLDERS.contains(it)).collect();

    if ignores_holders && !cause.is_unreduced && !needed.is_empty() {
        needed
    } else {
        all.collect()
    }
}

impl Identity {
    pub(super) fn compare(&self, other: &Identity) -> Match {
        let compare = |clue: Clue| Some((clue, clue.compare(self, other)?));
        let shared = || STRONGEST_FIRST.into_iter().filter_map(compare);

        let deciding = shared().find(|&(clue, agreement)| clue.decides(agreement));
        if deciding.is_none_or(|(_, agreement)| agreement == Agreement::Different) {
            return Match::Different;
        }

        let equal = shared().filter(|&it| it.0 != Clue::Kind && it.1 == Agreement::Equal).count();
        let is_contradicted = shared().any(|(clue, agreement)| {
            agreement == Agreement::Different && ![Clue::Original, Clue::Shape].contains(&clue)
        });
        // A cause of which little is known must still match its own decision.
        let is_equal = || self.clone().in_build(other.build.as_deref()) == *other;

        if (equal >= 2 && !is_contradicted) || is_equal() { Match::Same } else { Match::Probable }
    }
}
