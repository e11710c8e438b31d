//! The jobs of `experiment`.

pub mod run;
pub mod shown;
pub mod status;
mod subcommands;
pub mod task;

const INTERRUPTED: &str = "interrupted; run the same command to resume";
