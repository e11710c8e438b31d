//! What became of one query.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::run::{Fault, Run};

#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub(crate) struct Pair<T> {
    pub(crate) target: T,
    pub(crate) reference: T,
}

impl<T> Pair<T> {
    pub(crate) fn both(&self) -> [&T; 2] {
        [&self.target, &self.reference]
    }

    pub(crate) fn map<'a, U>(&'a self, change: impl Fn(&'a T) -> U) -> Pair<U> {
        Pair { target: change(&self.target), reference: change(&self.reference) }
    }
}

/// What the target does in comparison with the reference, in the order of every list.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Verdict {
    /// One solver says `sat`, and the other `unsat`.
    Opposite,
    /// One of the two crashes.
    Crash,
    Lost,
    Slower,
    Same,
    Faster,
    Won,
    /// The solvers differ on the query, but not on an equivalent form of it.
    Unstable,
    /// One of the two does not take the query.
    Refused,
    /// It has not run at the whole limit yet, or a run says nothing.
    #[default]
    Unsettled,
}

impl Verdict {
    pub(crate) const ALL: [Verdict; 10] = [
        Verdict::Opposite,
        Verdict::Crash,
        Verdict::Lost,
        Verdict::Slower,
        Verdict::Same,
        Verdict::Faster,
        Verdict::Won,
        Verdict::Unstable,
        Verdict::Refused,
        Verdict::Unsettled,
    ];

    /// Whether a hunt has to find out which solver is wrong.
    pub(crate) fn is_suspect(self) -> bool {
        matches!(self, Verdict::Opposite | Verdict::Crash)
    }

    pub(crate) fn is_loss(self) -> bool {
        matches!(self, Verdict::Lost | Verdict::Slower)
    }

    pub(crate) fn is_gain(self) -> bool {
        matches!(self, Verdict::Won | Verdict::Faster)
    }

    /// Whether a known regression with this verdict covers one with the other. Near the limit,
    /// noise turns a slower query into a lost one.
    pub(crate) fn covers(self, other: Verdict) -> bool {
        self == other || (self.is_loss() && other.is_loss())
    }
}

impl fmt::Display for Verdict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.serialize(f)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub(crate) struct Outcome {
    pub(crate) verdict: Verdict,
    /// What the verdict and the runs do not say.
    pub(crate) detail: String,
    /// The runs of the query as it is, at the highest limit so far.
    pub(crate) runs: Option<Pair<Run>>,
}

impl Outcome {
    pub(super) fn new(verdict: Verdict, runs: Pair<Run>) -> Self {
        Outcome { verdict, detail: String::new(), runs: Some(runs) }
    }

    /// Whether the target is worse, or may be wrong.
    pub(crate) fn is_regression(&self) -> bool {
        let is_only_targets = |fault: Fault| {
            self.runs.as_ref().is_some_and(|it| fault(&it.target) && !fault(&it.reference))
        };
        match self.verdict {
            Verdict::Opposite | Verdict::Lost | Verdict::Slower => true,
            Verdict::Crash | Verdict::Refused | Verdict::Unsettled => {
                [Run::has_crashed, Run::is_refused, Run::says_nothing]
                    .into_iter()
                    .any(is_only_targets)
            }
            _ => false,
        }
    }

    /// Whether only one solver has come to the end so far.
    pub(crate) fn is_one_sided(&self) -> bool {
        self.runs.as_ref().is_some_and(|it| it.target.has_ended() != it.reference.has_ended())
    }
}
