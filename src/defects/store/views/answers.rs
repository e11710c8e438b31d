//! Writes a run's `suspects/` and `suspects.csv`, and the folder of a hunt.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use serde::Serialize;

use super::json;
use crate::defects::hunt::findings::{Details, Report};
use crate::defects::hunt::outcome::{Defect, Outcome, names};
use crate::defects::reports::growth::PROGRAM;
use crate::defects::reports::public::PRIVATE_NAMES;
use crate::defects::store::{Store, Suspect};
use msf_support::storage::rendered::{self, write_if_changed};
use msf_support::storage::table::Table;
use msf_support::storage::{RecordError, internal_errors, names as run_names};

/// The files of a finding that not every one has.
const OPTIONAL: [&str; 3] = [names::ASSIGNMENT, PRIVATE_NAMES, PROGRAM];

/// Brings a run's suspects up to date. Its table has the rows of the first `written` ones, and the
/// files come before the rows.
pub(super) fn write_suspects(
    store: &Store,
    root: &Path,
    written: &mut Option<usize>,
) -> Result<(), RecordError> {
    let suspects = &store.answers.suspects;
    if *written == Some(suspects.len()) {
        return Ok(());
    }

    let folder = root.join(run_names::SUSPECTS);
    fs::create_dir_all(&folder).map_err(RecordError::write(&folder))?;
    let mut table = Table::open(&root.join(run_names::SUSPECT_TABLE))?;
    if written.is_none() && !suspects.is_empty() {
        table.keep_while(|_| false)?;
        // A kill may have left the hidden file that was to become a script.
        let is_ours =
            |name: &str| name.strip_suffix(".smt2").is_some_and(|it| it.parse::<u32>().is_ok());
        rendered::prune(&folder, &|name| !name.starts_with('.'), &is_ours)?;
    }

    for suspect in &suspects[written.unwrap_or(0)..] {
        if let Some(row) = suspect.row() {
            write_if_changed(&root.join(&suspect.name), print(suspect).as_bytes())?;
            table.append(row)?;
        }
    }
    *written = Some(suspects.len());
    Ok(())
}

/// The text says its dialect, so that every reader gets the same literals.
fn print(suspect: &Suspect) -> String {
    let grown = suspect.grown.as_ref().and_then(|it| it.script().to_text(suspect.dialect).ok());
    let text = grown.as_ref().unwrap_or(&suspect.text);

    let version = suspect.dialect.name().trim_start_matches("smtlib-");
    let header = format!("(set-info :smt-lib-version {version})\n");
    if text.starts_with(&header) { text.clone() } else { header + text }
}

/// Writes the findings of a store as the folder of a hunt.
#[derive(Debug)]
pub(crate) struct HuntFolder {
    pub(crate) path: PathBuf,
    /// What this process has made each finding's folder say.
    written: BTreeMap<String, Defect>,
}

impl HuntFolder {
    pub(crate) fn new(path: PathBuf) -> Self {
        HuntFolder { path, written: BTreeMap::new() }
    }

    /// Writes what has come of the store's suspects, if any was checked.
    pub(crate) fn update(&mut self, store: &Store) -> Result<(), RecordError> {
        let outcome = store.answers.sum_up();
        if outcome.tally.asked.is_empty() { Ok(()) } else { self.write(store, &outcome) }
    }

    /// `hunt.json` comes last, so that all that it lists is there.
    pub(crate) fn write(&mut self, store: &Store, outcome: &Outcome) -> Result<(), RecordError> {
        let folder = self.path.join(names::FINDINGS);
        fs::create_dir_all(&folder).map_err(RecordError::write(&folder))?;

        let reports = store.findings().reports();
        for report in reports {
            self.write_finding(report)?;
        }
        // An unfinished finding has turned out to repeat another one.
        for (name, path) in rendered::list(&folder) {
            if name.parse().is_ok_and(|number: usize| number > reports.len()) {
                rendered::give_up(&path, &is_of_finding)?;
                self.written.remove(&name);
            }
        }

        for (name, page) in &store.findings().of_helpers {
            write_if_changed(&self.path.join(names::HELPERS).join(name), page.as_bytes())?;
        }
        let errors = self.path.join(run_names::INTERNAL_ERRORS);
        for (number, error) in (1..).zip(&outcome.tally.internal_errors) {
            internal_errors::keep(&errors, &format!("{number:03}"), &error.message, &error.script)?;
        }

        write_if_changed(&self.path.join(names::TABLES), outcome.tables().as_bytes())?;
        write_if_changed(&self.path.join(names::HUNT), json(outcome).as_bytes())
    }

    fn write_finding(&mut self, report: &Report) -> Result<(), RecordError> {
        #[derive(Serialize)]
        struct File<'a> {
            defect: &'a Defect,
            #[serde(flatten)]
            details: &'a Details,
        }

        let Report { defect, files, details, .. } = report;
        if files.is_empty() || self.written.get(&defect.number) == Some(defect) {
            return Ok(());
        }

        let folder = defect.folder(&self.path);
        rendered::write(&folder, files, &OPTIONAL, &is_of_finding)?;
        let record = json(&File { defect, details });
        write_if_changed(&folder.join(names::FINDING_JSON), record.as_bytes())?;

        self.written.insert(defect.number.clone(), defect.clone());
        Ok(())
    }
}

fn is_of_finding(name: &str) -> bool {
    [names::SCRIPT, names::REDUCED, names::REPORT, names::FINDING_JSON].contains(&name)
        || OPTIONAL.contains(&name)
}
