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
            let script = without_dialect(&read(&test.file)?).to_owned();
            all.entry(home.to_owned()).or_default().insert(script, culprit.clone());
        }
    }
    Ok(all)
}

/// A file of format 8 or earlier lacks the line that names its dialect.
fn without_dialect(script: &str) -> &str {
    let rest =
        script.strip_prefix("(set-info :smt-lib-version ").and_then(|it| it.split_once('\n'));
    rest.map_or(script, |(_, rest)| rest)
}

/// Notes the culprits that tell the store something new.
pub(crate) fn note(store: &mut Store, culprits: &Culprits) {
    for id in 0..store.entries().len() {
        let entry = &store.entries()[id];
        let text = entry.example_text(store.setting());
        let Some(culprit) = culprits.get(without_dialect(&text)) else { continue };
        // A commit says more than a release.
        let is_better =
            |old: &Culprit| old != culprit && culprit.subject.is_some() >= old.subject.is_some();
        if !entry.found.is_known() && entry.culprit.as_ref().is_none_or(is_better) {
            store.note(id, Fact::Bisected(culprit.clone()));
        }
    }
}
