//! Defects that one fix may cure together. The evidence is too weak to call them one defect, so
//! each keeps its report, and a list only shows the others first.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::{CauseReport, DefectReport, Novelty};
use crate::defects::cause::{Clue, Clues, Match, compare};
use msf_support::markdown::code;

/// The fields are the keys of `cause.related` in `report.json`.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Related {
    /// The number of a defect higher in the list.
    pub(crate) defect: usize,
    /// What the two share, as a clause of Markdown.
    pub(crate) because: String,
}

/// Notes what each defect of a sorted list has in common with those above it.
pub(super) fn relate(defects: &mut [DefectReport]) {
    let mut theories = BTreeSet::new();

    for position in 0..defects.len() {
        let related = find_related(&defects[position], &defects[..position]);
        let cause = &mut defects[position].cause;
        let is_explained = cause.diagnosis.is_some() || cause.missing_rewrite;
        // Growth counts as one further theory, so that it displaces no frequent cause.
        let theory = cause.growth.is_none().then_some(cause.theory);

        if related.is_none() && !is_explained {
            let is_new = theories.insert(theory);
            cause.novelty = if is_new { Novelty::New } else { Novelty::RepeatsTheory };
        }
        cause.related = related;
    }
}

/// The first higher defect that is like a confirmed one, and that is not related to another itself.
fn find_related(defect: &DefectReport, higher: &[DefectReport]) -> Option<Related> {
    if !defect.is_confirmed() {
        return None;
    }

    higher.iter().filter(|it| it.cause.related.is_none()).find_map(|other| {
        let because = describe_likeness(&defect.cause, &other.cause)?;
        Some(Related { defect: other.number, because })
    })
}

/// `None` unless one fix may cure both.
fn describe_likeness(one: &CauseReport, other: &CauseReport) -> Option<String> {
    let (ours, theirs) = (list_clues(one), list_clues(other));
    let describe_cure = |cure: &str| format!("the target answers both with {}", code(cure));

    let ruling = compare(&theirs, &ours);
    match ruling.by.filter(|_| ruling.strength >= Match::Related)? {
        Clue::Cure => ours.cure.map(describe_cure),
        Clue::Workaround => ours.find_shared_workaround(&theirs).map(|it| describe_cure(it)),
        Clue::Component => {
            let diagnosis = ours.diagnosis?;
            Some(format!("both fail in {} ({})", diagnosis.component.as_ref()?, diagnosis.range()))
        }
        _ => None,
    }
}

/// The clues that point at a fix. The store has weighed the others.
fn list_clues(cause: &CauseReport) -> Clues<'_> {
    Clues {
        commit: cause.culprit.as_ref(),
        is_explained: cause.sufficient,
        workarounds: &cause.cures,
        ..Clues::of_diagnosis(cause.diagnosis.as_ref())
    }
}
