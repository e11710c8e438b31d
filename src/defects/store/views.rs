//! What users read of a store. Every view has the same defects under the same numbers, and can be written again at any time.

mod files;
mod issues;
mod list;
mod run;

pub(crate) use files::{causes_in, write_triage};
pub(crate) use list::List;
pub(crate) use run::write_run;

/// The list of a triage, for people and for programs.
pub(crate) const LIST: &str = "triage.md";
pub(crate) const JSON: &str = "triage.json";
/// The folder of a triage's defects.
pub(crate) const CLUSTERS: &str = "clusters";
/// In the folder of a defect.
pub(crate) const REPORT: &str = "report.md";
pub(crate) const REPORT_JSON: &str = "report.json";
pub(crate) const ISSUE: &str = "issue.md";
pub(crate) const WITNESSES: &str = "witnesses";
/// The start of the `reason` of a candidate that is a witness of a defect.
pub(crate) const HAS_CAUSE: &str = "it has the cause of defect";
