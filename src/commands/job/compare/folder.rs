//! The folder of a comparison, and what it takes from earlier ones.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, ensure};
use parking_lot::Mutex;
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use super::CompareRequest;
use super::solvers::Build;
use crate::commands::job::input::read_unchanged;
use crate::commands::job::place::{check_folder, is_same};
use crate::defects::compare::{Compared, Pair, RUNS, Row, Run, SavedLog, Verdict};
use crate::defects::oracle::prover::Prover;
use crate::defects::reports::Stopped;
use crate::defects::results::{ScriptFile, list, name_of};
use crate::report;
use crate::report::figure::Data;
use msf_smt::text::log::find_origin;
use msf_support::digest::half_of;
use msf_support::note;
use msf_support::number::counted;
use msf_support::stderr::say;
use msf_support::storage::file::is_unfinished;
use msf_support::storage::{RunDirectory, names, read_json, rendered, version};

const JSON: &str = names::COMPARISON;
const MARKDOWN: &str = "compare.md";
const CSV: &str = "compare.csv";
/// With a number, the folder of a finished result that has made way for an unfinished one.
const EARLIER: &str = "earlier";
pub(super) const TRIAGE: &str = names::TRIAGE;
/// The folder of the findings, and how it began in earlier formats.
pub(super) const FINDINGS: &str = "hunt-answers";
const HUNT: &str = "hunt-";

/// The files worth opening in the folder of a comparison.
pub(crate) fn pages(out: &Path) -> [PathBuf; 3] {
    [report::COMPARISON_PAGE, MARKDOWN, CSV].map(|name| out.join(name))
}

fn holds_comparison(folder: &Path) -> bool {
    [RUNS, JSON].iter().any(|name| folder.join(name).is_file())
}

/// Refuses an output folder that has something else in it, and a `--known` that does not exist.
pub(super) fn check(request: &CompareRequest) -> anyhow::Result<()> {
    let out = &request.out;
    version::check(out)?;

    // A comparison that was killed at its start leaves only these.
    let is_ours = |name: &std::ffi::OsStr| {
        version::is_own(name) || name == names::LOCK || is_unfinished(name, RUNS)
    };
    check_folder(out, "a comparison", holds_comparison(out), is_ours)?;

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
    #[serde(default)]
    fingerprint: Option<String>,
    stopped: Option<Stopped>,
    /// 0.5.0 did not write this.
    #[serde(default)]
    has_all_verdicts: bool,
    changes: Vec<IgnoredAny>,
    #[serde(default)]
    findings: Vec<IgnoredAny>,
    queries: Vec<EarlierRow>,
}

#[derive(Deserialize)]
struct EarlierRow {
    digest: String,
    verdict: Verdict,
    regression: bool,
    known: bool,
}

impl Earlier {
    fn has_all_verdicts(&self) -> bool {
        self.has_all_verdicts
            || self.stopped.is_none()
            || self.queries.iter().all(|it| it.verdict != Verdict::Unsettled)
    }

    /// Whether it has come further than a comparison that is stopped.
    fn outdoes(&self, compared: &Compared) -> bool {
        compared.stopped.is_some()
            && (self.stopped.is_none() || (self.has_all_verdicts() && !compared.has_all_verdicts))
    }
}

/// Equal for comparisons that must come to the same result. `None` if a solver can change unseen.
fn take_fingerprint(
    request: &CompareRequest,
    builds: &Pair<Build>,
    files: &[ScriptFile],
) -> Option<String> {
    if builds.both().iter().any(|it| it.is_hidden) {
        return None;
    }

    let CompareRequest { limit, known, depth, .. } = request;
    let identities = builds.both().map(|it| &it.identity);
    let mut hash = Sha256::new_with_prefix(format!("{identities:?} {limit:?} {known:?} {depth:?}"));

    let scripts: Vec<PathBuf> = files.iter().map(ScriptFile::best).collect();
    hash.update(format!("{scripts:?}"));

    let mut files: Vec<&Path> = scripts.iter().map(|it| find_origin(it).0).collect();
    files.dedup();
    for file in files {
        hash.update(Sha256::digest(read_unchanged(file).unwrap_or_default()));
    }
    Some(half_of(hash))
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
    fingerprint: Option<String>,
    /// The result of an earlier call, while the folder has it.
    stored: Mutex<Option<Earlier>>,
    pub(super) log: SavedLog,
    pub(super) known: Known,
}

impl Folder {
    pub(super) fn open(
        request: &CompareRequest,
        builds: &Pair<Build>,
        files: &[ScriptFile],
    ) -> anyhow::Result<Self> {
        let directory = RunDirectory::claim(&request.out)?;
        let hidden: Vec<&Build> = builds.both().into_iter().filter(|it| it.is_hidden).collect();
        let stale: Vec<&str> = hidden.iter().map(|build| &*build.identity).collect();

        // The runs of a solver that can change unseen only serve to finish their own verdicts.
        let stored: Option<Earlier> = read_json(&directory.path(JSON)).unwrap_or_default();
        let is_resumed = stored.as_ref().is_some_and(|it| !it.has_all_verdicts());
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

        let fingerprint = take_fingerprint(request, builds, files);
        Ok(Folder { directory, fingerprint, stored: Mutex::new(stored), log, known })
    }

    /// Writes what a kill would leave, unless the folder has more.
    pub(super) fn write_progress(&self, compared: &Compared) -> anyhow::Result<()> {
        if self.stored.lock().as_ref().is_some_and(|it| it.outdoes(compared)) {
            return Ok(());
        }
        self.write(compared)
    }

    /// The triage of other losses would change the reports that a finished result links to.
    pub(super) fn make_way_for_triage(&self, compared: &Compared) -> anyhow::Result<()> {
        let is_triaged = |row: &Row| row.outcome.verdict.is_loss() || row.outcome.is_for_hunt();
        let has_triage = compared.new_regressions().any(is_triaged);
        let is_at_risk = |it: &mut Earlier| {
            // Without a fingerprint it may be the same comparison, whose triage must continue.
            let is_other = it.fingerprint.is_some() && !self.repeats(it);
            let has_reports = it.changes.len() + it.findings.len() > 0;
            has_triage && is_other && has_reports && it.stopped.is_none()
        };

        let stored = self.stored.lock().take_if(is_at_risk);
        stored.map_or(Ok(()), |_| self.set_aside())
    }

    /// Writes the result, but never replaces a finished one by an unfinished one. Returns whether
    /// the folder's result has a new regression.
    pub(super) fn write_result(&self, compared: &Compared) -> anyhow::Result<bool> {
        let has_regression = compared.new_regressions().next().is_some();
        let stored = self.stored.lock().take();

        match stored.filter(|it| it.outdoes(compared)) {
            Some(stored) if self.repeats(&stored) => {
                let count = stored.queries.iter().filter(|it| it.regression && !it.known).count();
                say!(
                    "{} keeps its result, which is of the same comparison, has come further, and \
                     has {}",
                    self.directory.root().display(),
                    counted(count, "regression")
                );
                return Ok(has_regression || count > 0);
            }
            Some(_) => self.set_aside()?,
            None => {}
        }

        self.write(compared)?;
        Ok(has_regression)
    }

    fn repeats(&self, stored: &Earlier) -> bool {
        stored.fingerprint.is_some() && stored.fingerprint == self.fingerprint
    }

    /// Moves the stored result with its reports to a folder of its own.
    fn set_aside(&self) -> anyhow::Result<()> {
        let root = self.directory.root();
        let text = fs::read_to_string(root.join(JSON)).unwrap_or_default();
        let mut reports: Vec<String> = list(root)?.iter().map(|it| name_of(it)).collect();
        reports.retain(|name| {
            (name == TRIAGE || name.starts_with(HUNT)) && text.contains(&format!("\"{name}/"))
        });

        // The JSON goes last, so that a move which is killed is made again.
        let pages = [report::COMPARISON_PAGE, MARKDOWN, CSV, report::PLOTS, JSON];
        let moved: Vec<&str> = reports.iter().map(String::as_str).chain(pages).collect();
        let kept = rendered::set_aside_as(root, &moved, &root.join(EARLIER))?;

        say!("the result of another comparison is kept in {}", kept.display());
        Ok(())
    }

    fn write(&self, compared: &Compared) -> anyhow::Result<()> {
        #[derive(Serialize)]
        struct Stored<'a> {
            #[serde(flatten)]
            compared: &'a Compared,
            fingerprint: Option<&'a str>,
        }

        let fingerprint = self.fingerprint.as_deref();
        self.directory.write_json(JSON, &Stored { compared, fingerprint })?;
        self.directory.write(MARKDOWN, compared.markdown().as_bytes())?;
        self.directory.write(CSV, &tabulate(compared).csv())?;
        Ok(report::write_comparison(compared, self.directory.root())?)
    }
}

fn tabulate(compared: &Compared) -> Data {
    let seconds = |run: &Run| format!("{:.3}", run.seconds());
    Data::default()
        .fill(&compared.queries)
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
        .store_some("check", |it| Some(&it.outcome.check.as_ref()?.reason))
        .store_some("cure", |it| Some(&it.cure.as_ref()?.option))
        .store("notes", |it| it.outcome.notes.join("; "))
        .store_some("target_units", |it| it.outcome.runs.as_ref()?.target.sum_units())
        .store_some("reference_units", |it| it.outcome.runs.as_ref()?.reference.sum_units())
        .store("number", |it| it.number)
        .store_some("target_wrong", |it| it.outcome.wrong.target.as_ref())
        .store_some("reference_wrong", |it| it.outcome.wrong.reference.as_ref())
        .finish()
}
