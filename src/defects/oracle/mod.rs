//! Which evaluated scripts are defects: the suspicion, its confirmation with evidence, and its
//! report; and which solvers are wrong.

pub(crate) mod all_commands;
pub mod candidate;
pub(crate) mod caveats;
pub(crate) mod comparison;
pub mod correctness;
pub(crate) mod evidence;
pub(crate) mod forms;
pub(crate) mod judge;
pub mod machine;
pub mod model;
pub(crate) mod model_search;
pub(crate) mod needs;
pub(crate) mod omissions;
pub(crate) mod optima;
pub mod performance;
pub(crate) mod procedures;
pub mod profile;
pub mod prover;
pub(crate) mod queries;
pub(crate) mod each_query;
pub(crate) mod references;
pub(crate) mod refusal;
pub(crate) mod role;
#[cfg(test)]
pub(crate) mod scripted;
pub(crate) mod support;
pub mod suspicion;
pub(crate) mod testimony;
pub(crate) mod theory;
pub(crate) mod unsat_core;
pub mod verification;
pub mod worth;

pub use prover::OracleError;
pub(crate) use prover::no_thread;
