//! Defects that one fix may cure together. The evidence is too weak to call them one defect, so
//! each keeps its report, and a list only shows the others first.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::{CauseReport, DefectReport};
use crate::support::markdown::code;

/// The fields are the keys of `cause.related` in `report.json`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Related {
    /// The number of a defect higher in the list.
    pub(crate) defect: usize,
    /// The option that cures both; `None` if both begin in one release and component.
    pub(crate) cure: Option<String>,
}

impl Related {
    fn between(cause: &CauseReport, higher: &DefectReport) -> Option<Self> {
        let cure = cause.cures.iter().find(|it| higher.cause.cures.contains(it)).cloned();
        let diagnoses = cause.diagnosis.as_ref().zip(higher.cause.diagnosis.as_ref());
        let begin_alike = diagnoses.is_some_and(|(ours, theirs)| ours.begins_as(theirs));

        (cure.is_some() || begin_alike).then_some(Related { defect: higher.number, cure })
    }
}

/// A sentence of Markdown.
impl fmt::Display for Related {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "One fix may cure this and defect {:03}: ", self.defect)?;
        match &self.cure {
            Some(cure) => write!(f, "the target answers both with {}.", code(cure)),
            None => f.write_str("both begin in one release, and are slow in one component."),
        }
    }
}

/// Relates each confirmed defect of a sorted list to the first one that is like it, and that is not
/// related to another itself.
pub(super) fn relate(defects: &mut [DefectReport]) {
    for position in 0..defects.len() {
        let (higher, [defect, ..]) = defects.split_at_mut(position) else { continue };
        if !defect.is_confirmed() {
            continue;
        }

        let mut unrelated = higher.iter().filter(|it| it.cause.related.is_none());
        defect.cause.related = unrelated.find_map(|it| Related::between(&defect.cause, it));
    }
}
