//! The two solvers of a comparison.

use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Role {
    Target,
    Reference,
}

impl Role {
    pub(crate) const BOTH: [Role; 2] = [Role::Target, Role::Reference];

    pub(crate) fn other(self) -> Role {
        match self {
            Role::Target => Role::Reference,
            Role::Reference => Role::Target,
        }
    }
}
