//! Defects that one fix may cure together. The evidence is too weak to call them one defect, so
//! each keeps its report, and a list only shows the others first.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::{CauseReport, DefectReport, Diagnosis, Novelty};
use crate::defects::oracle::procedures::replaces_whole_solver;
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

/// `None` if two causes share nothing, or begin apart.
fn describe_likeness(one: &CauseReport, other: &CauseReport) -> Option<String> {
    let culprits = one.culprit.as_ref().zip(other.culprit.as_ref());
    if culprits.is_some_and(|(ours, theirs)| ours.is_same_cause(theirs) == Some(false)) {
        return None;
    }

    let describe_cure = |cure: &str| format!("the target answers both with {}", code(cure));
    if let Some((ours, theirs)) = one.diagnosis.as_ref().zip(other.diagnosis.as_ref()) {
        if let Some(cure) = ours.find_shared_cure(theirs) {
            return Some(describe_cure(&cure.argument));
        }
        if ours.first_bad != theirs.first_bad {
            return None;
        }
        // The component of a script that only lacks a rewrite says nothing.
        if ours.begins_as(theirs) && !one.sufficient && !other.sufficient {
            return describe_component(ours);
        }
    }

    let mut shared = one.cures.iter().filter(|it| other.cures.contains(it));
    shared.find(|it| !replaces_whole_solver(it)).map(|it| describe_cure(it))
}

fn describe_component(diagnosis: &Diagnosis) -> Option<String> {
    Some(format!("both fail in {} ({})", diagnosis.component.as_ref()?, diagnosis.range()))
}
