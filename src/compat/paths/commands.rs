//! The released paths of `commands`.

/// The command line.
pub mod args {
    pub use crate::commands::args::*;
    pub use crate::compat::command_line::cli::{Cli, Verb};
}

/// The subcommands.
pub mod cmd {
    pub use crate::commands::cmd::*;

    /// `similarity`.
    pub mod similarity {
        pub use crate::compat::command_line::similarity::{SimilarityArgs, run};
    }

    /// `fuzz`.
    pub mod fuzz {
        pub use crate::compat::command_line::fuzz::{FuzzArgs, run};
    }

    /// `reduce`.
    pub mod reduce {
        pub use crate::compat::command_line::reduce::{Keep, ReduceArgs, run};
    }
}

/// The work of each subcommand.
pub mod job {
    pub use crate::commands::job::*;

    /// `reduce`.
    pub mod reduce {
        pub use crate::commands::job::reduce::Reduced;
        pub use crate::compat::command_line::reduce::{Keep, ReduceRequest, run_request as run};
    }

    /// `triage`.
    pub mod triage {
        pub use crate::commands::job::triage::*;
        pub use crate::compat::defects::job::{pages, run};
        pub use crate::compat::run::config::usual_settings;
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
    pub use crate::support::failure::{
        AlreadyReported, ChildFailed, NotWritten, SolverUnusable, message,
    };
}
