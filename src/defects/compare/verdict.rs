//! What became of one query.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::check::Check;
use super::run::{Fault, Run};
use crate::defects::oracle::role::Role;
use crate::defects::oracle::testimony::ModelCounts;
use crate::defects::oracle::verification::Trust;

#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize)]
pub(crate) struct Pair<T> {
    pub(crate) target: T,
    pub(crate) reference: T,
}

impl<T> Pair<T> {
    pub(crate) fn get(&self, role: Role) -> &T {
        match role {
            Role::Target => &self.target,
            Role::Reference => &self.reference,
        }
    }

    pub(super) fn get_mut(&mut self, role: Role) -> &mut T {
        match role {
            Role::Target => &mut self.target,
            Role::Reference => &mut self.reference,
        }
    }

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
    /// One solver says `sat` and another `unsat`, or their optima differ.
    Opposite,
    /// A check refutes a model, an optimum, or an answer that only one of the two gives.
    Wrong,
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
    /// It has not run at the whole limit or to its last `check-sat`, or a run says nothing.
    #[default]
    Unsettled,
}

impl Verdict {
    pub(crate) const ALL: [Verdict; 11] = [
        Verdict::Opposite,
        Verdict::Wrong,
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

    /// Whether a solver may be wrong, and not only slow.
    pub(crate) fn is_suspect(self) -> bool {
        matches!(self, Verdict::Opposite | Verdict::Wrong | Verdict::Crash)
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
    /// Of an answer that only one solver gives.
    pub(crate) check: Option<Check>,
    /// Why each solver's result is wrong, if it is.
    pub(crate) wrong: Pair<Option<String>>,
    pub(crate) models: Pair<ModelCounts>,
    /// Whether the target has a wrong model or optimum that the reference lacks.
    #[serde(skip)]
    pub(super) is_newly_wrong: bool,
    /// Whether an optimum has gone unchecked, or a model of a target that can print them.
    #[serde(skip)]
    pub(crate) lacks_check: bool,
    /// What was left out or changed, was not compared, or has met its own resource limit.
    pub(crate) notes: Vec<String>,
    /// Whether the target runs only without a part of the query that its other version takes.
    #[serde(skip)]
    pub(super) is_partly_refused: bool,
}

impl Outcome {
    pub(super) fn new(verdict: Verdict, runs: Pair<Run>) -> Self {
        Outcome { verdict, runs: Some(runs), ..Outcome::default() }
    }

    /// Whether the target is worse, or may be wrong.
    pub(crate) fn is_regression(&self) -> bool {
        let is_only_targets = |fault: Fault| {
            self.runs.as_ref().is_some_and(|it| fault(&it.target) && !fault(&it.reference))
        };
        match self.verdict {
            _ if self.is_partly_refused || self.is_newly_wrong => true,
            Verdict::Opposite => !self.is_refuted(Role::Reference),
            Verdict::Wrong => self.is_refuted(Role::Target),
            Verdict::Lost | Verdict::Slower => true,
            Verdict::Crash | Verdict::Refused | Verdict::Unsettled => {
                [Run::has_crashed, Run::is_refused, Run::says_nothing]
                    .into_iter()
                    .any(is_only_targets)
            }
            _ => false,
        }
    }

    /// Whether each solver refuses the query or crashes, so that nothing was compared.
    pub(crate) fn is_run_by_neither(&self) -> bool {
        let has_failed = |run: &Run| run.is_refused() || run.has_crashed();
        matches!(self.verdict, Verdict::Refused | Verdict::Crash)
            && self.runs.as_ref().is_some_and(|it| it.both().into_iter().all(has_failed))
    }

    fn is_refuted(&self, solver: Role) -> bool {
        self.check.as_ref().is_some_and(|it| it.solver == solver && it.result == Trust::Refuted)
    }

    /// Whether a check keeps this solver's answers from counting.
    pub(super) fn distrusts(&self, solver: Role) -> bool {
        let is_about = |it: &Check| it.solver == solver && it.result != Trust::Unverified;
        self.wrong.get(solver).is_some()
            || (self.verdict.is_suspect() && self.check.as_ref().is_some_and(is_about))
    }

    /// Whether a hunt can tell which solver is wrong.
    pub(crate) fn is_for_hunt(&self) -> bool {
        let is_error = self.verdict == Verdict::Refused && self.is_regression();
        is_error || self.has_wrong_result()
    }

    /// Whether a solver is or may be wrong. A loss keeps its verdict beside a wrong model.
    pub(crate) fn has_wrong_result(&self) -> bool {
        self.verdict.is_suspect() || self.wrong.both().into_iter().any(Option::is_some)
    }

    /// Whether its detail may quote the query.
    pub(crate) fn may_quote(&self) -> bool {
        let has_optima = self.runs.as_ref().is_some_and(|it| !it.target.optima.is_empty());
        let has_message = |it: &Pair<Run>| it.both().iter().any(|run| !run.cell.detail.is_empty());

        match self.verdict {
            Verdict::Opposite => has_optima,
            Verdict::Refused => true,
            Verdict::Crash | Verdict::Unsettled | Verdict::Wrong => {
                self.runs.as_ref().is_some_and(has_message)
            }
            _ => false,
        }
    }

    /// Whether only one solver has come to the end so far.
    pub(crate) fn is_one_sided(&self) -> bool {
        self.runs.as_ref().is_some_and(|it| it.target.has_ended() != it.reference.has_ended())
    }
}
