//! The causes of which a search's scripts are examined, but none is reduced yet.

use serde::Serialize;

use super::Doubt;
use msf_support::markdown::{Table, cell, plain_cell};
use msf_support::number::counted;

/// The fields are the keys of each of `unreduced` in `triage.json`.
#[derive(Debug, Serialize)]
pub(crate) struct UnreducedCause {
    /// A line of Markdown.
    pub(crate) summary: String,
    /// Why its defect will likely be ranked last.
    #[serde(rename = "folded")]
    pub(crate) doubt: Option<Doubt>,
    /// The names of its examined scripts.
    pub(crate) members: Vec<String>,
    pub(crate) probable: usize,
    /// The file of its best script.
    pub(crate) example: String,
}

/// The section of `triage.md`; empty without such causes.
pub(super) fn describe_unreduced(causes: &[UnreducedCause]) -> String {
    if causes.is_empty() {
        return String::new();
    }

    let table = Table::of(causes)
        .left("possible cause", |it| cell(&it.summary))
        .left("likely ranked last, because", |it| it.doubt.map_or("-", Doubt::reason))
        .right("scripts", |it| it.members.len())
        .right("probable", |it| it.probable)
        .left("example", |it| plain_cell(&it.example));
    format!(
        "\n<details><summary>{} not reduced yet</summary>\n\n\
         Only short runs have shown them. `triage RUN --out RUN/triage` reduces and confirms those \
         of a run.\n\n{table}\n</details>\n",
        counted(causes.len(), "possible cause")
    )
}
