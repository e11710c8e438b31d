//! The rewrites that a target lacks.

use serde::{Deserialize, Serialize};

use super::operators::{MEMBERSHIP, Operators, operator_of_rewrite};

/// Rewrites that only the reference makes, and with whose results the target is quick.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct MissingRewrites {
    /// The operators of the rewritten terms.
    #[serde(rename = "missing_rewrites")]
    pub(crate) operators: Operators,
    /// Whether [`MEMBERSHIP`] means only that operator. In stores of format 4 it means any regular
    /// expression.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) membership_only: bool,
    /// Whether there is one rewrite, and the reference is slow too where it cannot apply that.
    pub(crate) sufficient: bool,
}

impl MissingRewrites {
    pub(crate) fn of(operators: Operators) -> Self {
        let membership_only = operators.contains(MEMBERSHIP);
        MissingRewrites { operators, membership_only, sufficient: false }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.operators.is_empty()
    }

    pub(crate) fn includes(&self, operator: &str) -> bool {
        self.operators.contains(operator)
            || (!self.membership_only && self.operators.contains(operator_of_rewrite(operator)))
    }

    pub(super) fn has_one_of(&self, other: &MissingRewrites) -> bool {
        self.operators.iter().any(|it| other.includes(it))
            || other.operators.iter().any(|it| self.includes(it))
    }
}
