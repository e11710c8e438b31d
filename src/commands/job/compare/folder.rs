//! The folder of a comparison, and what it takes from earlier ones.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, ensure};
use serde::Deserialize;
use serde::de::IgnoredAny;

use super::CompareRequest;
use super::solvers::Build;
use crate::commands::job::place::is_same;
use crate::defects::compare::{Compared, Pair, RUNS, Run, SavedLog, Verdict};
use crate::defects::oracle::prover::Prover;
use crate::defects::reports::Stopped;
use crate::report;
use crate::report::figure::{Columns, Data};
use crate::support::note;
use crate::support::storage::file::UNFINISHED;
use crate::support::storage::{RunDirectory, names, read_json, version};

const JSON: &str = names::COMPARISON;
const MARKDOWN: &str = "compare.md";
const CSV: &str = "compare.csv";
pub(super) const TRIAGE: &str = names::TRIAGE;

/// The files worth opening in the folder of a comparison.
pub(crate) fn pages(out: &Path) -> [PathBuf; 3] {
    [report::COMPARISON_PAGE, MARKDOWN, CSV].map(|name| out.join(name))
}

fn holds_comparison(folder: &Path) -> bool {
    folder.join(RUNS).is_file()
}

/// Refuses an output folder that has something else in it, and a `--known` that does not exist.
pub(super) fn check(request: &CompareRequest) -> anyhow::Result<()> {
    let out = &request.out;
    version::check(out)?;

    // A comparison that was killed at its start leaves only these.
    let is_ours = |name: &std::ffi::OsStr| {
        version::is_own(name) || name == names::LOCK || *name == *format!("{RUNS}{UNFINISHED}")
    };
    let is_empty =
        fs::read_dir(out).into_iter().flatten().flatten().all(|it| is_ours(&it.file_name()));
    ensure!(
        is_empty || holds_comparison(out),
        "{} is not empty and does not hold a comparison: choose a new folder for --out",
        out.display()
    );

    for path in &request.known {
        fs::metadata(path).with_context(|| format!("cannot read --known {}", path.display()))?;
        ensure!(
            !is_same(path, out),
            "--known {} is also --out, so every regression would be known: choose another --out",
            path.display()
        );
    }
    Ok(())
}

/// What is needed of an earlier `compare.json`.
#[derive(Default, Deserialize)]
struct Earlier {
    stopped: Option<Stopped>,
    changes: Vec<IgnoredAny>,
    queries: Vec<EarlierRow>,
}

#[derive(Deserialize)]
struct EarlierRow {
    digest: String,
    verdict: Verdict,
    regression: bool,
}

impl Earlier {
    fn has_all_verdicts(&self) -> bool {
        self.stopped.is_none() || self.queries.iter().all(|it| it.verdict != Verdict::Unsettled)
    }
}

/// What `--known` accepts.
#[derive(Default)]
pub(super) struct Known {
    /// The verdicts of earlier regressions, by the digests of their queries.
    regressions: BTreeMap<String, Vec<Verdict>>,
    /// What a triage takes as known.
    pub(super) causes: Vec<PathBuf>,
}

impl Known {
    pub(super) fn has(&self, digest: &str, verdict: Verdict) -> bool {
        self.regressions.get(digest).into_iter().flatten().any(|known| known.covers(verdict))
    }

    fn add_comparison(&mut self, folder: &Path) -> anyhow::Result<()> {
        let earlier: Earlier = read_json(&folder.join(JSON))?.unwrap_or_default();
        for row in earlier.queries.into_iter().filter(|row| row.regression) {
            self.regressions.entry(row.digest).or_default().push(row.verdict);
        }

        // Otherwise the triage is of a comparison that this one has replaced.
        if !earlier.changes.is_empty() {
            self.causes.push(folder.join(TRIAGE));
        }
        Ok(())
    }
}

pub(super) struct Folder {
    directory: RunDirectory,
    pub(super) log: SavedLog,
    pub(super) known: Known,
}

impl Folder {
    pub(super) fn open(request: &CompareRequest, builds: &Pair<Build>) -> anyhow::Result<Self> {
        let directory = RunDirectory::claim(&request.out)?;
        let hidden: Vec<&Build> = builds.both().into_iter().filter(|it| it.is_hidden).collect();
        let stale: Vec<&str> = hidden.iter().map(|build| &*build.identity).collect();

        // The runs of a solver that can change unseen only serve to finish their own verdicts.
        let own: Option<Earlier> = read_json(&directory.path(JSON)).unwrap_or_default();
        let is_resumed = own.is_some_and(|it| !it.has_all_verdicts());
        for build in hidden.iter().filter(|_| is_resumed) {
            note::warn_once(&format!(
                "this continues an unfinished comparison; if the solver behind {} has changed \
                 since, choose a new --out",
                build.prover.name()
            ));
        }
        let log = SavedLog::open(directory.root(), if is_resumed { &[] } else { &stale })?;

        let mut known = Known::default();
        for path in &request.known {
            if holds_comparison(path) {
                version::check(path)?;
                log.borrow_from(path, &stale)?;
                known.add_comparison(path)?;
            } else {
                known.causes.push(path.clone());
            }
        }
        Ok(Folder { directory, log, known })
    }

    pub(super) fn write(&self, compared: &Compared) -> anyhow::Result<()> {
        self.directory.write_json(JSON, compared)?;
        self.directory.write(MARKDOWN, compared.markdown().as_bytes())?;
        self.directory.write(CSV, &tabulate(compared).csv())?;
        Ok(report::write_comparison(compared, self.directory.root())?)
    }
}

fn tabulate(compared: &Compared) -> Data {
    let seconds = |run: &Run| format!("{:.3}", run.seconds());
    Columns::of(&compared.queries)
        .store("query", |it| &it.name)
        .store("verdict", |it| it.outcome.verdict)
        .store_some("target_result", |it| Some(it.outcome.runs.as_ref()?.target.cell.result))
        .store_some("target_seconds", |it| Some(seconds(&it.outcome.runs.as_ref()?.target)))
        .store_some("reference_result", |it| Some(it.outcome.runs.as_ref()?.reference.cell.result))
        .store_some("reference_seconds", |it| Some(seconds(&it.outcome.runs.as_ref()?.reference)))
        .store("regression", |it| it.regression)
        .store("known", |it| it.known)
        .store_some("change", |it| it.change)
        .store("detail", |it| &it.outcome.detail)
        .store("path", |it| &it.path)
        .finish()
}
