//! The jobs of `experiment`.

pub(crate) mod run;
pub(crate) mod status;
pub(crate) mod subcommands;
pub(crate) mod task;

const INTERRUPTED: &str = "interrupted; run the same command to resume";
