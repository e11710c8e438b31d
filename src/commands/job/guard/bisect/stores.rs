//! Puts culprits into the defect stores that their scripts come from, and writes the reports again.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use anyhow::Context;

use crate::commands::job::fuzz::aftermath::recount;
use crate::commands::job::input::read;
use crate::defects::guard::test::Test;
use crate::defects::reports::Culprit;
use crate::defects::store::views::{self, JSON, List, RunFolders};
use crate::defects::store::{Entry, Fact, Store, import};
use crate::fuzzing::record::read_summary;
use crate::support::number::counted;
use crate::support::stderr::progress;
use crate::support::storage::version;
use crate::support::storage::{RunDirectory, names, read_json};

/// A witness lies so deep below a store at most: `RUN/triage/clusters/NNN/witnesses/FILE`.
const DEEPEST: usize = 5;

pub(super) fn record<'a>(culprits: impl Iterator<Item = (&'a Test, Culprit)>) -> anyhow::Result<()> {
    let mut by_store = BTreeMap::<PathBuf, BTreeMap<String, Culprit>>::new();
    for (test, culprit) in culprits {
        if let Some(home) =
            std::path::absolute(&test.file)?.ancestors().take(DEEPEST + 1).find(|it| it.join(names::STORE).is_file())
        {
            by_store.entry(home.to_owned()).or_default().insert(read(&test.file)?, culprit);
        }
    }
    by_store.iter().try_for_each(|(home, culprits)| {
        update(home, culprits).with_context(|| format!("the culprits are not recorded in {}", home.display()))
    })
}

/// `culprits` are by the text of their scripts.
fn update(home: &Path, culprits: &BTreeMap<String, Culprit>) -> anyhow::Result<()> {
    let run = RunDirectory::is_begun(home).then(|| RunDirectory::open(home)).transpose()?;
    let out = if run.is_some() { home.join(names::TRIAGE) } else { home.to_owned() };
    let _alone = run.is_none().then(|| RunDirectory::claim(home)).transpose()?;
    let Some(mut store) = Store::read(home)? else { return Ok(()) };
    if run.is_some() {
        version::stamp(home)?;
        let setting = store.setting().clone();
        store = import::completed(home, Some(store), &setting)?;
    }
    let new = |entry: &Entry| {
        let culprit = culprits.get(&store.setting().text(entry.witness())).filter(|_| !entry.found.is_known)?;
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
    store.save()?;
    let mut folders = RunFolders::new(home);
    folders.update(&mut store)?;
    let earlier = read_json::<serde_json::Value>(&out.join(JSON))?;
    let list = List::of(&store, earlier.as_ref().and_then(|it| serde_json::from_value(it["stopped"].clone()).ok()));
    // A run's `triage/` with a store of its own is another triage.
    if run.is_none() || (earlier.is_some() && !out.join(names::STORE).exists()) {
        views::write_triage(&store, &list, &out)?;
    }
    if let Some((run, mut summary)) = run.zip(read_summary(home)?) {
        recount(&run, &mut summary, folders.tally())?;
    }
    progress!(
        "{}: the culprits are recorded; it has {} now. Defects with the same first bad commit are merged, and \
         `triage` confirms any cause that was split off",
        home.display(),
        counted(store.defects().count(), "confirmed defect")
    );
    Ok(())
}
