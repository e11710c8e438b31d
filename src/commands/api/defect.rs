//! A confirmed defect, as programs get it.

use std::path::{Path, PathBuf};

use crate::defects::store::Store;
use crate::defects::store::views::REPORT;
use msf_smt::smtlib::script::Script;
use msf_support::order::Order;

/// One confirmed cause of slowness.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Defect {
    /// Its number in the run or triage.
    pub number: u32,
    /// The operators that it needs, or the rewrite that the target lacks, as Markdown.
    pub cause: String,
    /// The reduced script.
    pub script: Script,
    /// Its report, in Markdown. The text of an issue and the other scripts of the cause lie beside
    /// it.
    pub report: PathBuf,
}

/// The defects of the run or triage in `root`, by number. Their folders are in `root/folder`.
pub(super) fn defects_in(root: &Path, folder: &str) -> anyhow::Result<Vec<Defect>> {
    let Some(store) = Store::read(root)? else { return Ok(Vec::new()) };
    let numbered = store.defects().filter_map(|cause| Some((cause.number?, cause)));
    let mut defects: Vec<Defect> = numbered
        .map(|(number, cause)| Defect {
            number,
            cause: cause.reported_key(store.entries()).map_or_default(|key| key.to_string()),
            script: store.entries()[cause.best].failing().into_owned(),
            report: root.join(folder).join(format!("{number:03}")).join(REPORT),
        })
        .collect();
    defects.order_by_key(|defect| defect.number);
    Ok(defects)
}
