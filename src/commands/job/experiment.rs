//! A task of an experiment: a campaign with what is measured of it, a hunt with what reduces its finding, or a measurement of
//! coverage; begun, or gone on with where it was.

pub(crate) mod built_in;
mod coverage;
mod external;
mod hunt;
mod ours;
pub(crate) mod planted;
mod rediscovered;
pub mod run;
pub mod shown;
pub mod status;
pub mod task;
mod triage;

const INTERRUPTED: &str = "interrupted; run the same command to resume";
