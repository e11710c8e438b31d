//! What a search avoids: each cause, but only while its scripts take a large share of the search's
//! time. So a cause hides no other one that needs the same operators.

use super::grouping::Cause;
use super::masking::without_cause;
use super::place::Outline;
use super::signature::Signature;
use super::state::Store;
use crate::defects::known::{Numbers, Pattern, neutralised};
use crate::smt::smtlib::script::Script;

/// The share of the search's time that one cause may take. A dozen frequent ones leave two thirds.
const SHARE: f64 = 0.03;

#[derive(Clone, Debug, Default)]
pub(crate) struct Avoided {
    patterns: Vec<Pattern>,
    keys: Vec<Signature>,
}

impl Avoided {
    /// Only these patterns, which the user wants left out.
    pub(crate) fn of_patterns(patterns: Vec<Pattern>) -> Self {
        Avoided { patterns, keys: Vec::new() }
    }

    /// Adds the costly causes of a search that has taken so many CPU seconds.
    pub(crate) fn with_costly(mut self, store: &Store, searched_seconds: f64) -> Self {
        for (cause, probable) in store.grouping.causes.iter().zip(store.probable_members()) {
            if measure_cost(store, cause, &probable) > SHARE * searched_seconds {
                let learned =
                    cause.witness_ids().filter_map(|id| store.entries[id].pattern.as_ref());
                self.patterns.extend(learned.map(|(_, pattern)| pattern.clone()));
                self.keys.extend(cause.key.clone());
            }
        }
        self
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.patterns.is_empty() && self.keys.is_empty()
    }

    pub(crate) fn has_pattern_in(&self, script: &Script) -> bool {
        self.patterns.iter().any(|pattern| pattern.occurs(script))
    }

    /// Whether a script has an avoided pattern, or all that an avoided cause needs.
    pub(crate) fn covers(&self, script: &Script) -> bool {
        let is_explained = || {
            let outline = Outline::of(script);
            self.keys.iter().any(|key| outline.is_explained_by(key))
        };
        (!self.keys.is_empty() && is_explained()) || self.has_pattern_in(script)
    }

    /// The script without the patterns; `None` if it has none.
    pub(crate) fn remove_patterns(&self, script: &Script) -> Option<Script> {
        neutralised(script, &self.patterns, Numbers::Same).map(|(without, _)| without)
    }

    /// The script with an operator of each cause masked; `None` if it has none.
    pub(crate) fn remove_operators(&self, script: &Script) -> Option<Script> {
        let operators: Vec<_> = self.keys.iter().flat_map(Signature::avoided).collect();
        without_cause(script, &operators)
    }
}

/// The CPU seconds that the search would have saved by avoiding a cause. Scripts with other
/// operators do not count, or the avoidance would never end.
fn measure_cost(store: &Store, cause: &Cause, probable: &[usize]) -> f64 {
    let ids = cause.members().map(|(id, _)| store.whole(id)).chain(probable.iter().copied());
    let entries = ids.map(|id| &store.entries[id]);

    let avoidable =
        entries.filter(|entry| cause.key.iter().all(|key| entry.outline.is_explained_by(key)));
    let searches = avoidable.filter_map(|entry| entry.search.as_ref());
    searches.map(|it| it.target.cpu_seconds + it.reference.cpu_seconds).sum()
}
