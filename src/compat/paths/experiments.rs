//! The released paths of `experiments`.

/// Many runs: specifications, execution, statistics and tables.
pub mod experiment {
    pub use crate::experiments::*;
}
