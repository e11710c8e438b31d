//! The released paths of `experiments`.

/// Many runs: specifications, execution, statistics and tables.
pub mod experiment {
    pub use crate::compat::experiments::plan::{Plan, Runs};
    pub use crate::compat::experiments::spec::{Arm, Campaigns, Scale, Spec};
    pub use crate::compat::experiments::tasks::{Overview, Standing, Task};
    pub use crate::experiments::*;

    /// An experiment as jobs of a Slurm cluster.
    pub mod slurm {
        pub use crate::compat::experiments::tasks::wait;
        pub use crate::experiments::slurm::*;
    }

    /// The papers' tables, ours beside theirs, as Markdown, LaTeX and CSV.
    pub mod tables {
        pub use crate::compat::experiments::folder::{ArmRuns, Collected};
        pub use crate::experiments::tables::*;
    }
}
