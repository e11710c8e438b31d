//! What a search avoids: each cause, but only while its scripts take a large share of the search's
//! time. So a cause hides no other one that needs the same operators.

use std::collections::BTreeMap;

use super::entry::Entry;
use super::masking::without_cause;
use super::place::{Feature, Outline};
use super::signature::Signature;
use super::state::Store;
use crate::defects::known::{Numbers, Pattern, neutralised};
use msf_smt::smtlib::script::Script;

/// The share of the search's time that one cause may take. A dozen frequent ones leave two thirds.
const SHARE: f64 = 0.03;

#[derive(Clone, Debug, Default)]
pub(crate) struct Avoided {
    patterns: Vec<Pattern>,
    keys: Vec<Signature>,
    /// Of the causes that no set of operators describes.
    features: Vec<Feature>,
}

impl Avoided {
    /// Only these patterns, which the user wants left out.
    pub(crate) fn of_patterns(patterns: Vec<Pattern>) -> Self {
        Avoided { patterns, ..Avoided::default() }
    }

    /// Adds the costly causes of a search that has taken so many CPU seconds.
    pub(crate) fn with_costly(mut self, store: &Store, searched_seconds: f64) -> Self {
        let allowed = SHARE * searched_seconds;

        for (cause, probable) in store.met_causes() {
            let ids = cause.members().map(|(id, _)| store.whole(id)).chain(probable);
            let mut scripts: Vec<&Entry> = ids.map(|id| &store.entries[id]).collect();
            if cause.key.as_ref().is_some_and(Signature::covers_component) {
                self.features.extend(choose_features(scripts, allowed));
                continue;
            }

            // Scripts with other operators do not count, or the avoidance would never end.
            scripts.retain(|it| cause.key.iter().all(|key| it.outline.is_explained_by(key)));
            if scripts.iter().map(|it| cost(it)).sum::<f64>() > allowed {
                let learned =
                    cause.reduced_ids().filter_map(|id| store.entries[id].pattern.as_ref());
                self.patterns.extend(learned.map(|(_, pattern)| pattern.clone()));
                self.keys.extend(cause.key.clone());
            }
        }
        self
    }

    /// Whether there is nothing to take out of a script.
    pub(crate) fn removes_nothing(&self) -> bool {
        self.patterns.is_empty() && self.keys.is_empty()
    }

    pub(crate) fn has_pattern_in(&self, script: &Script) -> bool {
        self.patterns.iter().any(|pattern| pattern.occurs(script))
    }

    /// Whether a script has an avoided pattern or feature, or all that an avoided cause needs.
    pub(crate) fn covers(&self, script: &Script) -> bool {
        let is_explained = || {
            let outline = Outline::of(script);
            self.keys.iter().any(|key| outline.is_explained_by(key))
                || outline.specific_features().any(|it| self.features.contains(&it))
        };
        let has_causes = !(self.keys.is_empty() && self.features.is_empty());
        (has_causes && is_explained()) || self.has_pattern_in(script)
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

/// The costliest features of these scripts, until the scripts without them have taken at most
/// `allowed` seconds. Rare features thus stay in the search.
fn choose_features(mut scripts: Vec<&Entry>, allowed: f64) -> Vec<Feature> {
    let mut chosen = Vec::new();
    while scripts.iter().map(|it| cost(it)).sum::<f64>() > allowed {
        let mut costs = BTreeMap::<Feature, f64>::new();
        for script in &scripts {
            for feature in script.outline.specific_features() {
                *costs.entry(feature).or_default() += cost(script);
            }
        }

        let costliest = costs.into_iter().max_by(|one, other| one.1.total_cmp(&other.1));
        let Some((feature, _)) = costliest else { break };
        scripts.retain(|it| it.outline.specific_features().all(|own| own != feature));
        chosen.push(feature);
    }
    chosen
}

/// The CPU seconds that a candidate has taken of the search.
fn cost(entry: &Entry) -> f64 {
    entry.search.as_ref().map_or(0.0, |it| it.target.cpu_seconds + it.reference.cpu_seconds)
}
