//! Puts culprits into the defect stores that their scripts come from, and writes the reports again.

use std::path::Path;

use anyhow::Context;
use serde::Deserialize;

use crate::commands::job::fuzz::aftermath::update_counts;
use crate::commands::job::input::read;
use crate::defects::guard::culprits::{self, Culprits};
use crate::defects::guard::history::Verdict;
use crate::defects::reports::Stopped;
use crate::defects::results::has_store;
use crate::defects::store::Store;
use crate::defects::store::views::{self, JSON, List, RunFolders};
use crate::migrations;
use msf_support::number::counted;
use msf_support::stderr::progress;
use msf_support::storage::{RunDirectory, names, read_json, version};

/// What only the list of the last triage knows.
#[derive(Deserialize)]
struct Listed {
    stopped: Option<Stopped>,
}

pub(super) fn record(verdicts: &[Verdict<'_>]) -> anyhow::Result<()> {
    let by_store = culprits::by_store(verdicts, &read)?;
    by_store.iter().try_for_each(|(home, culprits)| {
        update(home, culprits).with_context(|| {
            format!("the first bad commits are not recorded in {}", home.display())
        })
    })
}

fn update(home: &Path, culprits: &Culprits) -> anyhow::Result<()> {
    let run = RunDirectory::is_begun(home).then(|| RunDirectory::open(home)).transpose()?;
    let out = if run.is_some() { home.join(names::TRIAGE) } else { home.to_owned() };
    let _alone = run.is_none().then(|| RunDirectory::claim(home)).transpose()?;
    let Some(mut store) = Store::read(home)? else { return Ok(()) };
    if run.is_some() {
        version::stamp(home)?;
        let setting = store.setting().clone();
        store = migrations::complete_store(home, Some(store), &setting)?;
    }
    culprits::note(&mut store, culprits);
    store.save()?;
    let mut folders = RunFolders::new(home);
    folders.update(&mut store)?;
    let earlier = read_json::<Listed>(&out.join(JSON))?;
    let list = List::of(&store, earlier.as_ref().and_then(|it| it.stopped));
    // A run's `triage/` with a store of its own is another triage.
    if run.is_none() || (earlier.is_some() && !has_store(&out)) {
        views::write_triage(&store, &list, &out)?;
    }
    if let Some(run) = run {
        update_counts(&run, folders.tally())?;
    }
    progress!(
        "{}: the first bad commits are recorded; it has {} now. Defects with the same first bad \
         commit are merged, and `triage` confirms any cause that was split off",
        home.display(),
        counted(store.defects().count(), "confirmed defect")
    );
    Ok(())
}
