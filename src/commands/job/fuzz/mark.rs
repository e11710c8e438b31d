//! Whether two findings of a hunt are one defect, within a night and from night to night.

use serde::{Deserialize, Serialize};

use crate::defects::hunt::likeness::Likeness;
use crate::defects::hunt::outcome::Defect;

/// The shape of a finding's script, and what similar findings share. `earlier.json` holds it as a
/// pair.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Mark(String, Option<Likeness>);

/// In what the solvers of two findings may differ.
#[derive(Clone, Copy)]
pub(in crate::commands::job) enum Across {
    Versions,
    Solvers,
}

impl Mark {
    pub(super) fn of(finding: &Defect) -> Self {
        Mark(finding.shape.clone(), finding.likeness.clone())
    }

    /// Whether a finding is the marked defect.
    pub(super) fn fits(&self, finding: &Defect, across: Across) -> bool {
        let Mark(shape, likeness) = self;
        match (likeness, &finding.likeness, across) {
            (Some(one), Some(other), Across::Versions) => one.is_like_in_any_version(other),
            (Some(one), Some(other), Across::Solvers) => one.is_like_in_any_solver(other),
            // An old record has no shape, which says nothing of its script.
            _ => !shape.is_empty() && *shape == finding.shape,
        }
    }
}

/// Groups the items whose findings are one defect, and keeps their order.
pub(in crate::commands::job) fn group_alike<T>(
    items: impl IntoIterator<Item = T>,
    finding_of: impl Fn(&T) -> &Defect,
    across: Across,
) -> Vec<Vec<T>> {
    let mut groups: Vec<Vec<T>> = Vec::new();
    for item in items {
        let mark = Mark::of(finding_of(&item));
        match groups.iter_mut().find(|group| mark.fits(finding_of(&group[0]), across)) {
            Some(group) => group.push(item),
            None => groups.push(vec![item]),
        }
    }
    groups
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn finding(shape: &str) -> Defect {
        serde_json::from_value(json!({
            "number": "1", "kind": "invalid-model", "solvers": ["z3"], "because": "",
            "evidence": [], "seed": "", "instance": 0, "times": 1, "bytes": 1, "lines": 1,
            "bytes_before": 1, "shape": shape,
        }))
        .expect("a finding")
    }

    #[test]
    fn findings_without_a_likeness_are_one_only_if_they_have_a_shape_and_share_it() {
        let fits = |one, other| Mark::of(&finding(one)).fits(&finding(other), Across::Versions);
        assert!(fits("a1", "a1"));
        assert!(!fits("a1", "b2"));
        assert!(!fits("", ""));
    }

    #[test]
    fn a_mark_is_stored_as_a_pair() {
        let stored = serde_json::to_value(Mark::of(&finding("a1"))).expect("JSON");
        assert_eq!(stored, json!(["a1", null]));
    }
}
