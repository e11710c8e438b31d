//! What the solvers of a confirmation have read, and where they ran.

use serde::{Deserialize, Serialize};

use super::machine::Machine;

/// A script as one of the solvers reads it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct PrintedScript {
    /// The dialect's name: `smtlib-2.5`.
    pub dialect: String,
    /// The script.
    pub text: String,
}

/// What a maintainer needs beside the commands to repeat a confirmation.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Inputs {
    pub(crate) for_target: PrintedScript,
    pub(crate) for_reference: PrintedScript,
    pub(crate) machine: Machine,
}
