//! The steps from a candidate to a report.

use crate::defects::reports::expenses::Purpose;

/// What can be done with a candidate. A plan lists the steps that may begin, in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Step {
    /// Gathers the evidence by which a candidate without a probable cause is grouped. Most need no
    /// further step.
    Attribute,
    /// Does the same for a candidate with a probable cause, which may hide a further cause.
    Check(Uncertainty),
    /// Finds the assertions and operators that a diagnosed or known script needs.
    Narrow,
    /// Runs a member of a known cause on the build in which that cause was judged.
    TryEarlierBuild,
    Reduce(Occasion),
    /// Confirms a cause by one reduced script.
    Confirm,
    /// Extends a confirmation to three runs and ten seeds.
    Repeat,
    /// Samples where the target is stuck on a defect.
    Locate,
    /// Learns the pattern of a cause.
    Generalise,
    /// Tries variants, options and other versions of a defect.
    Explain,
    /// Asks all solvers about a suspect, and reduces and reports what that shows.
    Hear(Hearing),
}

/// Which script all solvers are asked about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Hearing {
    /// A suspect that comes from a user's script.
    Users,
    /// A search's suspect without a probable cause.
    Urgent,
    /// Any suspect of a search.
    Spare,
    /// That of a finding whose reduction has paused.
    Paused,
}

/// How uncertain a probable cause is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Uncertainty {
    /// Few scripts of its cause are examined.
    High,
    Low,
}

/// Why a candidate is reduced.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Occasion {
    /// It has none of the causes so far.
    New,
    /// It has none of the causes, but a search will likely find a simpler script like it.
    Vague,
    /// It has none of the causes, but it is a search's and its defect would be ranked last.
    RankedLast,
    /// Its attribution is doubtful, or it promises a more exact reduced script.
    Doubtful,
    /// Its diagnosis promises its defect a higher rank.
    Promising,
    /// It is reported, and its reduction was paused or ended early.
    Unfinished,
    /// All reduced scripts of its cause are refuted, or those like it were reduced to other causes.
    Retry,
    /// A report shows it as a further example.
    Example,
    /// Nothing else waits.
    Spare,
}

impl Step {
    pub(super) fn shrinks(self) -> bool {
        matches!(self, Step::Reduce(_) | Step::Narrow)
    }

    /// Whether it lies on the way from an examined candidate to a new row of the list.
    pub(super) fn makes_defect(self) -> bool {
        matches!(self, Step::Reduce(Occasion::New | Occasion::Vague) | Step::Confirm | Step::Locate)
    }

    pub(super) fn purpose(self) -> Purpose {
        match self {
            Step::Attribute | Step::Check(_) | Step::Narrow | Step::TryEarlierBuild => {
                Purpose::Attribution
            }
            Step::Reduce(_) => Purpose::Reductions,
            Step::Generalise => Purpose::Patterns,
            Step::Confirm | Step::Repeat | Step::Hear(_) => Purpose::Confirmation,
            Step::Locate | Step::Explain => Purpose::Explanation,
        }
    }
}

/// What a triage does with the candidates to which their runs have given a probable cause.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum ProbableMembers {
    /// It examines them after all others.
    #[default]
    Checked,
    /// It takes over their probable causes, and keeps only the names of most. A cluster's night has
    /// too many for anything else.
    Counted,
}
