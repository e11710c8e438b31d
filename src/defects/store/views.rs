//! What users read of a store. Every view has the same defects under the same numbers, and can be
//! written again at any time.

mod answers;
mod candidate;
mod defect;
mod files;
mod list;
mod losses;
mod own;
mod run;

pub(crate) use super::folder::SCRIPT;
pub(crate) use crate::defects::reports::list::{CLUSTERS, List, REPORT, locate_report};
pub(crate) use answers::HuntFolder;
pub(crate) use candidate::{count_probable, count_unreduced, count_with_cause};
pub(crate) use files::{OF_ALL_DEFECTS, causes_in, pages, withdrawn_in, write_triage};

pub(crate) use run::{RunFolders, Tally};

/// The list of a triage, for people and for programs.
pub(crate) const LIST: &str = "triage.md";
pub(crate) const JSON: &str = "triage.json";
/// What the issue about all defects has no room for.
const COMMENTS: &str = "issue-comments";
/// In the folder of a defect.
pub(crate) const REPORT_JSON: &str = "report.json";
pub(crate) const ISSUE: &str = "issue.md";
pub(crate) const EXAMPLES: &str = "witnesses";
/// A varied sample of the scripts that probably have the defect's cause.
pub(crate) const PROBABLE: &str = "probable";
/// In the folders of a run only.
pub(crate) const RECORD: &str = "defect.json";
pub(crate) const RUNS: &str = "runs.csv";
/// The runs of a confirmation, one JSON object per line, and the script that they are of.
pub(crate) const CONFIRMATION: &str = "confirmation.jsonl";
pub(crate) const CONFIRMED: &str = "confirmation.script";

fn json(value: &impl serde::Serialize) -> String {
    serde_json::to_string_pretty(value).unwrap_or_default()
}
