//! All that is known of one defect.

use serde::{Deserialize, Serialize};

use super::CauseReport;
use super::public::Public;
use super::severity::Severity;
use crate::defects::explain::WhereTime;
use crate::defects::explain::variants::Variant;
use crate::defects::matrix::Matrix;
use crate::defects::oracle::comparison::{Comparison, Conclusion};
use crate::defects::oracle::evidence::{Inputs, PrintedScript};
use crate::defects::oracle::judge::Symptom;
use crate::defects::oracle::performance::{Confirmed, NotConfirmed};
use crate::defects::reduce::size::Size;

/// The fields are the keys of `report.json`, and of each defect in `triage.json`.
#[derive(Clone, Debug, Serialize)]
#[expect(clippy::struct_excessive_bools, reason = "they are stored")]
pub(crate) struct DefectReport {
    /// It stays once the defect is confirmed.
    pub(crate) number: usize,
    pub(crate) title: String,
    pub(crate) severity: Severity,
    /// The reduced script as the target reads it.
    #[serde(rename = "instance")]
    pub(crate) script: String,
    /// The scripts with this cause, the reported one first.
    pub(crate) members: Vec<Member>,
    /// Up to four further members, each with another symptom.
    pub(crate) examples: Vec<Example>,
    pub(crate) cause: CauseReport,
    pub(crate) pattern: Option<PatternReport>,
    pub(crate) confirmed: Option<Confirmed>,
    /// The same forms of the script on the target and on another version.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) comparison: Option<Comparison>,
    /// Whether a search found the reported script.
    #[serde(skip)]
    pub(crate) is_fuzzed: bool,
    /// Whether that script has nothing from a user's file.
    #[serde(rename = "generated", skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_generated: bool,
    #[serde(skip)]
    pub(crate) public: Public,
    /// Without a reference, a cause is only described, and never confirmed.
    #[serde(skip)]
    pub(crate) has_reference: bool,
    pub(crate) kind: Option<Symptom>,
    pub(crate) answer_verified: Option<bool>,
    pub(crate) not_confirmed: Option<NotConfirmed>,
    /// Whether a run has confirmed one of the members.
    pub(crate) confirmed_by_run: bool,
    pub(crate) variants: Vec<Variant>,
    /// The limit of the variants' runs.
    pub(crate) limit_seconds: f64,
    pub(crate) versions: Option<Matrix>,
    /// As `explain --json` has it.
    pub(crate) stuck: Option<serde_json::Value>,
    pub(crate) where_time_goes: Option<WhereTime>,
    /// The times on scaled copies that a store of format 7 or earlier has.
    pub(crate) growth: Option<serde_json::Value>,
    /// Of a confirmed defect.
    #[serde(skip)]
    pub(crate) evidence: Option<Evidence>,
    /// The script before its reduction.
    #[serde(skip)]
    pub(crate) as_found: PrintedScript,
    /// The script's logic, if that is certain.
    #[serde(skip)]
    pub(crate) logic: Option<&'static str>,
    /// The members' entries in the store.
    #[serde(skip)]
    pub(crate) ids: Vec<usize>,
    /// The entries of the unexamined scripts that probably have its cause.
    #[serde(skip)]
    pub(crate) probable_ids: Vec<usize>,
}

/// A script of a defect beside the reported one. It was run briefly, but not confirmed.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct Example {
    /// The name of the member.
    pub(crate) name: String,
    /// How the target fails, in a few words of Markdown.
    pub(crate) symptom: String,
    pub(crate) reduced: bool,
    /// The script as the target reads it.
    pub(crate) text: String,
}

/// What a report shows of a confirmation, beside its runs.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(untagged)]
pub(crate) enum Evidence {
    Inputs(Box<Inputs>),
    /// A text that is shown as it is.
    Markdown(String),
}

impl Default for Evidence {
    fn default() -> Self {
        Evidence::Markdown(String::new())
    }
}

/// An unreduced script that is this defect.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct Member {
    /// Its name: the file's, or the number that the run gave it.
    pub name: String,
    /// Its file.
    pub path: String,
    /// Whether only a part of it has this cause.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_part: bool,
    /// Whether not even a part of it has this cause, but only a step of its reduction.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_stray: bool,
    /// Its size as it was found.
    pub found: Size,
    /// Its size after reduction; none if it was not reduced, because the defect's pattern explains
    /// it.
    pub reduced: Option<Size>,
    /// Whether the reduction was stopped before its end.
    pub unfinished: bool,
    /// Its reduced form, in the target's dialect.
    pub text: Option<String>,
}

impl Member {
    /// Whether its reduction came to its end.
    pub(crate) fn is_reduced(&self) -> bool {
        self.reduced.is_some() && !self.unfinished
    }
}

/// The pattern of a defect.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct PatternReport {
    /// The pattern as `--known` reads it.
    pub text: String,
    /// Of the fresh scripts with it that were tried, those on which the target is slow.
    pub slow: u32,
    /// Fresh scripts with it that were tried.
    pub tried: u32,
    /// Members that were not reduced, and have it in the part that they need to be slow.
    pub explains: usize,
}

impl DefectReport {
    /// Whether the triage or a run has confirmed it.
    pub(crate) fn is_confirmed(&self) -> bool {
        self.confirmed.is_some() || self.confirmed_by_run
    }

    pub(crate) fn is_unstable_in_both(&self) -> bool {
        self.comparison.as_ref().is_some_and(|it| it.conclude() == Conclusion::UnstableInBoth)
    }

    /// The word for what is known of it: its class, or that only a run has confirmed it, or that
    /// nobody tried.
    pub(super) fn label(&self) -> &'static str {
        match (&self.confirmed, &self.not_confirmed) {
            _ if !self.has_reference => "no reference",
            _ if self.is_unstable_in_both() => "unstable in both",
            (None, _) if self.confirmed_by_run => "by the run",
            (None, None) => "not tried",
            _ if self.kind == Some(Symptom::Growth) => Symptom::Growth.name_class().unwrap_or(""),
            (confirmed, _) => self.severity.label_by(confirmed.as_ref()),
        }
    }
}
