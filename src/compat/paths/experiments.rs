//! The released paths of `experiments`.

/// Many runs: specifications, execution, statistics and tables.
pub mod experiment {
    pub use crate::compat::experiments::plan::{Plan, Runs};
    pub use crate::experiments::*;

    /// The papers' tables, ours beside theirs, as Markdown, LaTeX and CSV.
    pub mod tables {
        pub use crate::compat::experiments::folder::Collected;
        pub use crate::experiments::tables::*;
    }
}
