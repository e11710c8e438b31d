//! The release or commit at which a script begins to fail.

use std::fmt::{self, Write};

use serde::{Deserialize, Serialize};

use msf_solvers::solver::profile::Version;
use msf_support::markdown::plain;

/// The last two versions between which a script begins to fail. Unlike a [`Culprit`], it leaves out
/// the releases that are not set up.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Onset {
    pub(crate) good: Version,
    pub(crate) bad: Version,
    /// The versions before `good` that answer it, and those in which it fails. One that refuses it
    /// is in neither.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) also_good: Vec<Version>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) also_bad: Vec<Version>,
}

impl Onset {
    /// Sentences of Markdown about `script`.
    pub(crate) fn describe(&self, script: &str) -> String {
        format!(
            "In short runs, version {} answers {script} and {} does not.{}",
            plain(self.good.as_str()),
            plain(self.bad.as_str()),
            self.describe_earlier()
        )
    }

    /// Further sentences, each after a blank.
    pub(crate) fn describe_earlier(&self) -> String {
        let mut text = String::new();
        for (versions, outcome) in [(&self.also_bad, "fail too"), (&self.also_good, "answer")] {
            if !versions.is_empty() {
                let names: Vec<String> = versions.iter().map(|it| plain(it.as_str())).collect();
                let _ = write!(text, " Earlier versions that {outcome}: {}.", names.join(", "));
            }
        }
        text
    }

    /// Whether the same releases may cure both scripts.
    pub(crate) fn agrees_with(&self, other: &Onset) -> bool {
        let is_cured_alone =
            |one: &Onset, other: &Onset| one.also_good.iter().any(|it| other.also_bad.contains(it));
        self.good < other.bad
            && other.good < self.bad
            && !is_cured_alone(self, other)
            && !is_cured_alone(other, self)
    }
}

/// Where a script begins to fail.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Culprit {
    pub(crate) last_good: String,
    /// The revisions between the two, which could not be tested.
    pub(crate) skipped: Vec<String>,
    pub(crate) first_bad: String,
    /// The first line of the commit's message; `None` for a release.
    pub(crate) subject: Option<String>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_merge: bool,
}

impl Culprit {
    /// `None` if the two do not tell: a release, a merge or a range of commits may hold several
    /// causes.
    pub(crate) fn is_same_cause(&self, other: &Culprit) -> Option<bool> {
        let is_comparable = self.subject.is_some() == other.subject.is_some()
            && self.skipped.is_empty()
            && other.skipped.is_empty();
        let is_one_change = self.subject.is_some() && !self.is_merge;
        Some(self.first_bad == other.first_bad)
            .filter(|&is_same| is_comparable && (!is_same || is_one_change))
    }
}

impl fmt::Display for Culprit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Culprit { last_good, skipped, first_bad, subject, is_merge } = self;
        match subject {
            Some(subject) => write!(f, "the first bad commit is {first_bad} ({subject})")?,
            None => write!(
                f,
                "the first bad version is {first_bad}, and the last good one {last_good}"
            )?,
        }
        if *is_merge {
            write!(f, "; it is a merge, so bisect its branch next, up to {first_bad}^2")?;
        }
        if skipped.is_empty() {
            Ok(())
        } else {
            write!(f, "; the cause may also be in the skipped {}", skipped.join(", "))
        }
    }
}
