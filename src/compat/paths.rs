//! The public paths of the releases' modules. Each file names those of one folder.

mod commands;
mod defects;
mod experiments;
mod fuzzing;
mod smt;

pub use {commands::*, defects::*, experiments::*, fuzzing::*, smt::*};
