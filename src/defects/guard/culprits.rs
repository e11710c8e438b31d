//! What a bisection adds to the defect stores that its scripts come from.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use super::history::Verdict;
use crate::defects::reports::Culprit;
use crate::defects::results::store_above;
use crate::defects::store::{Entry, Fact, Store};

/// Culprits by the text of their scripts.
pub(crate) type Culprits = BTreeMap<String, Culprit>;

/// The culprits for each folder with a store.
pub(crate) fn by_store(
    verdicts: &[Verdict<'_>],
    read: &dyn Fn(&Path) -> anyhow::Result<String>,
) -> anyhow::Result<BTreeMap<PathBuf, Culprits>> {
    let mut all = BTreeMap::<PathBuf, Culprits>::new();
    for Verdict { test, culprit, .. } in verdicts {
        let Ok(culprit) = culprit else { continue };
        let file = std::path::absolute(&test.file)?;
        if let Some(home) = store_above(&file) {
            all.entry(home.to_owned()).or_default().insert(read(&test.file)?, culprit.clone());
        }
    }
    Ok(all)
}

/// Notes the culprits that tell the store something new.
pub(crate) fn note(store: &mut Store, culprits: &Culprits) {
    let new = |entry: &Entry| {
        let culprit = culprits
            .get(&entry.example_text(store.setting()))
            .filter(|_| !entry.found.is_known())?;
        // A commit says more than a release.
        let is_news = entry
            .culprit
            .as_ref()
            .is_none_or(|old| old != culprit && culprit.subject.is_some() >= old.subject.is_some());
        is_news.then(|| Fact::Bisected(culprit.clone()))
    };
    for (id, fact) in store.entries().iter().map(new).enumerate().collect::<Vec<_>>() {
        if let Some(fact) = fact {
            store.note(id, fact);
        }
    }
}
