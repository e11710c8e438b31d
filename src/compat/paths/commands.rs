//! The released paths of `commands`.

pub use crate::commands::{args, cmd};

/// The work of the subcommands.
pub mod job {
    pub use crate::commands::job::*;

    /// A triage.
    pub mod triage {
        pub use crate::commands::job::triage::*;
        pub use crate::compat::defects::job::{pages, run};
    }
}

/// What a user sees while work goes on.
pub mod console {
    pub use crate::commands::console::*;
    pub use crate::support::stderr::{explain_panics, set_quiet, tell};
}

/// Exit codes.
pub mod exit {
    pub use crate::commands::exit::*;
    pub use crate::support::failure::{AlreadyReported, ChildFailed, NotWritten, SolverUnusable, message};
}
