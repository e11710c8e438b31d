//! The folder of a comparison, and what it takes from earlier ones.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, ensure};
use serde::Deserialize;

use super::CompareRequest;
use super::solvers::Build;
use crate::commands::job::place::is_same;
use crate::defects::compare::{Compared, Pair, RUNS, Row, Run, RunLog};
use crate::defects::reports::Stopped;
use crate::report;
use crate::report::figure::Data;
use crate::support::storage::file::UNFINISHED;
use crate::support::storage::{RunDirectory, names, read_json, version};

const JSON: &str = "compare.json";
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

/// What a triage is to take as known: of a comparison, its triage.
pub(super) fn list_known_causes(request: &CompareRequest) -> Vec<PathBuf> {
    let causes = |path: &PathBuf| {
        let path = if holds_comparison(path) { path.join(TRIAGE) } else { path.clone() };
        path.exists().then_some(path)
    };
    request.known.iter().filter_map(causes).collect()
}

/// What is needed of an earlier `compare.json`.
#[derive(Deserialize)]
struct Earlier {
    stopped: Option<Stopped>,
    queries: Vec<EarlierRow>,
}

#[derive(Deserialize)]
struct EarlierRow {
    digest: String,
    regression: bool,
}

pub(super) struct Folder {
    directory: RunDirectory,
    pub(super) log: RunLog,
    /// The digests of the queries that were regressions in the comparisons of `--known`.
    pub(super) known: BTreeSet<String>,
}

impl Folder {
    pub(super) fn open(request: &CompareRequest, builds: &Pair<Build>) -> anyhow::Result<Self> {
        let directory = RunDirectory::claim(&request.out)?;

        // The runs of a solver that can change unseen only serve to finish their own comparison.
        let hidden = builds.both().into_iter().filter(|build| build.is_hidden);
        let hidden: Vec<&str> = hidden.map(|build| &*build.identity).collect();
        let own: Option<Earlier> = read_json(&directory.path(JSON)).unwrap_or_default();
        let is_resumed = own.is_none_or(|it| it.stopped.is_some());
        let log = RunLog::open(directory.root(), if is_resumed { &[] } else { &hidden })?;

        let mut known = BTreeSet::new();
        for other in request.known.iter().filter(|it| holds_comparison(it)) {
            version::check(other)?;
            log.borrow_from(other, &hidden)?;

            let earlier: Option<Earlier> = read_json(&other.join(JSON))?;
            let rows = earlier.into_iter().flat_map(|it| it.queries);
            known.extend(rows.filter(|row| row.regression).map(|row| row.digest));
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
    let mut table = Data::new(&[
        "query",
        "verdict",
        "target_result",
        "target_seconds",
        "reference_result",
        "reference_seconds",
        "regression",
        "known",
        "change",
        "detail",
        "path",
    ]);

    for Row { name, path, outcome, regression, known, change, .. } in &compared.queries {
        let cells = |run: &Run| [run.cell.result.to_owned(), format!("{:.3}", run.seconds())];
        let runs = outcome.runs.as_ref().map(|runs| runs.both().map(cells));
        let [[target, target_seconds], [reference, reference_seconds]] = runs.unwrap_or_default();

        table.push([
            name.clone(),
            outcome.verdict.to_string(),
            target,
            target_seconds,
            reference,
            reference_seconds,
            regression.to_string(),
            known.to_string(),
            change.map(|it| it.to_string()).unwrap_or_default(),
            outcome.detail.clone(),
            path.clone(),
        ]);
    }
    table
}
