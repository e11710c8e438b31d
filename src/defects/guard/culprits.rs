//! What a bisection adds to the defect stores that its scripts come from.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use super::history::Verdict;
use crate::defects::cause::Culprit;
use crate::defects::results::store_above;
use crate::defects::store::{Fact, Store};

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
    for id in 0..store.entries().len() {
        let entry = &store.entries()[id];
        let Some(culprit) = culprits.get(&entry.example_text(store.setting())) else { continue };
        // A commit says more than a release.
        let is_better =
            |old: &Culprit| old != culprit && culprit.subject.is_some() >= old.subject.is_some();
        if !entry.found.is_known() && entry.culprit.as_ref().is_none_or(is_better) {
            store.note(id, Fact::Bisected(culprit.clone()));
        }
    }
}
