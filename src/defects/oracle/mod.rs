//! Which evaluated scripts are defects: the suspicion, its confirmation with evidence, and its
//! report; and which solvers are wrong.

pub(crate) mod all_commands;
pub(crate) mod candidate;
pub(crate) mod caveats;
pub(crate) mod comparison;
pub(crate) mod correctness;
pub(crate) mod errors;
pub(crate) mod evidence;
pub(crate) mod forms;
pub(crate) mod judge;
pub(crate) mod machine;
pub(crate) mod model;
pub(crate) mod model_search;
pub(crate) mod needs;
pub(crate) mod omissions;
pub(crate) mod optima;
pub(crate) mod performance;
pub(crate) mod procedures;
pub(crate) mod profile;
pub(crate) mod prover;
pub(crate) mod queries;
pub(crate) mod each_query;
pub(crate) mod references;
pub(crate) mod refusal;
pub(crate) mod role;
#[cfg(test)]
pub(crate) mod scripted;
pub(crate) mod support;
pub(crate) mod suspicion;
pub(crate) mod testimony;
pub(crate) mod theory;
pub(crate) mod unsat_core;
pub(crate) mod verification;
pub(crate) mod worth;

pub(crate) use prover::OracleError;
pub(crate) use prover::no_thread;
