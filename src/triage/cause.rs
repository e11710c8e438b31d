//! What a report says of a defect's cause: `cause` in `report.json`.

use std::collections::BTreeSet;
use std::fmt;

use serde::{Deserialize, Serialize};

use crate::explain::Location;
use crate::markdown::fenced;

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct CauseReport {
    /// A few words of Markdown.
    pub(crate) summary: String,
    /// The operators that its witnesses need.
    pub(crate) operators: BTreeSet<String>,
    pub(crate) missing_rewrite: bool,
    /// Whether the reference is slow too where it cannot apply that rewrite.
    pub(crate) sufficient: bool,
    pub(crate) known_limit: bool,
    /// The function in which the target loops.
    pub(crate) function: Option<String>,
    /// Beside each member.
    pub(crate) joined: Vec<Joined>,
    #[serde(skip)]
    pub(crate) location: Option<Location>,
}

impl CauseReport {
    /// The sections on the cause and on where the solver is stuck.
    pub(super) fn markdown(&self) -> String {
        let stuck = self.location.as_ref().map(|location| format!("\n{}", location.markdown(true)));
        format!("\n## Cause\n\n{}{}", self.explanation(), stuck.unwrap_or_default())
    }

    /// The cause in a paragraph, and the terms that show it.
    pub(crate) fn explanation(&self) -> String {
        let Self { summary, .. } = self;
        let cause = match () {
            () if self.known_limit => {
                format!("The witnesses need a {summary}. Maintainers usually close such reports.")
            }
            () if self.missing_rewrite => format!(
                "The cause is {summary}: the reference simplifies a term differently, and the target is quick with \
                 that result in place of the term. {}.",
                if self.sufficient {
                    "The reference is slow too if the term's arguments are hidden from its rewriter"
                } else {
                    "The target may lack something else as well"
                }
            ),
            () => format!("The script needs {summary} to be slow."),
        };
        let shown = self.location.iter().flat_map(|location| &location.rewrites).map(|[term, ours, theirs]| {
            fenced(
                "smt2",
                &format!("{term}\n; the target simplifies it to\n{ours}\n; the reference simplifies it to\n{theirs}\n"),
            )
        });
        shown.fold(cause + "\n", |all, block| format!("{all}\n{}\n", block.trim_end()))
    }
}

/// Why a script belongs to a defect.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Joined {
    pub(crate) because: String,
    pub(crate) certainty: Certainty,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Certainty {
    Low,
    Medium,
    High,
}

impl fmt::Display for Certainty {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.serialize(f)
    }
}
