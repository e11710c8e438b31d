//! What the triage of a run came to, as far as a report shows it.

use std::path::Path;

use super::script_in;
use serde::Deserialize;

use crate::defects::reports::severity::Class;
use crate::defects::store::views::{CLUSTERS, JSON, SCRIPT};
use crate::report::error::ReportError;
use msf_support::storage::read_json;

/// The triage of a run: its list, `triage/triage.json`.
#[derive(Clone, PartialEq, Debug, Default, Deserialize)]
#[serde(default)]
pub(crate) struct Triaged {
    /// The distinct defects, the worst first.
    pub defects: Vec<Distinct>,
    /// Why it was stopped before its end, if it was.
    pub stopped: Option<String>,
}

#[derive(Clone, PartialEq, Debug, Deserialize)]
pub(crate) struct Distinct {
    pub number: usize,
    pub severity: Severity,
    /// The reduced script as the target reads it.
    #[serde(rename = "instance")]
    pub script: String,
    pub members: Vec<Member>,
    #[serde(default)]
    pub like: Option<Like>,
    #[serde(default)]
    pub confirmed: Option<serde::de::IgnoredAny>,
    #[serde(default)]
    pub not_confirmed: Option<serde::de::IgnoredAny>,
    #[serde(default)]
    pub confirmed_by_run: bool,
    /// The script as it was found; none if its folder does not have it any more.
    #[serde(skip)]
    pub found: Option<String>,
}

/// What decides a defect's place.
#[derive(Clone, PartialEq, Debug, Deserialize)]
pub(crate) struct Severity {
    pub class: u8,
    pub ratio: f64,
}

/// A script that is a defect.
#[derive(Clone, PartialEq, Debug, Deserialize)]
pub(crate) struct Member {
    pub name: String,
}

/// An earlier defect that is probably the same.
#[derive(Clone, PartialEq, Debug, Deserialize)]
pub(crate) struct Like {
    pub number: usize,
    pub because: String,
}

/// The list of a triage, in any released format.
#[derive(Deserialize)]
#[serde(untagged)]
enum List {
    Whole(Triaged),
    Defects(Vec<Distinct>),
}

impl Triaged {
    /// The triage in a folder; none if there was none.
    pub(crate) fn read(folder: &Path) -> Result<Option<Triaged>, ReportError> {
        let mut triaged = match read_json::<List>(&folder.join(JSON))? {
            Some(List::Whole(triaged)) => triaged,
            Some(List::Defects(defects)) => Triaged { defects, stopped: None },
            None => return Ok(None),
        };
        for defect in &mut triaged.defects {
            let cluster = folder.join(CLUSTERS).join(format!("{:03}", defect.number));
            defect.found = script_in(&cluster, SCRIPT);
        }
        Ok(Some(triaged))
    }
}

impl Distinct {
    /// Whether the triage or the run has confirmed it.
    pub(crate) fn is_confirmed(&self) -> bool {
        self.confirmed.is_some() || self.confirmed_by_run
    }

    /// `None` unless the triage has confirmed it.
    pub(in crate::report) fn class(&self) -> Option<Class> {
        Class::of_number(self.severity.class)
    }

    /// The word for what is known of it.
    pub(crate) fn label(&self) -> &'static str {
        match (&self.confirmed, self.class()) {
            (Some(_), class) => class.unwrap_or(Class::GivesUp).label(),
            (None, _) if self.confirmed_by_run => "by the run",
            (None, _) if self.not_confirmed.is_some() => "not confirmed",
            _ => "not tried",
        }
    }
}
