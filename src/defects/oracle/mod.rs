//! Which evaluated scripts are defects: the suspicion, its confirmation with evidence, and its
//! report; and which solvers are wrong.

// A module uses only those above it.
pub(crate) mod suspicion;
pub(crate) mod refusal;
pub(crate) mod comparison;
pub(crate) mod candidate;
pub(crate) mod commands;
pub(crate) mod responses;
pub(crate) mod model;
pub(crate) mod prover;
pub(crate) mod model_search;
pub(crate) mod forms;
pub(crate) mod unsat_core;
pub(crate) mod queries;
pub(crate) mod optima;
pub(crate) mod judge;
pub(crate) mod ledger;
pub(crate) mod needs;
pub(crate) mod caveats;
pub(crate) mod profile;
pub(crate) mod machine;
pub(crate) mod worth;
mod model_keys;
pub(crate) mod testimony;
pub(crate) mod verification;
pub(crate) mod support;
pub(crate) mod role;
#[cfg(test)]
pub(crate) mod scripted;
pub(crate) mod theory;
pub(crate) mod procedures;
pub(crate) mod performance;
pub(crate) mod all_commands;
pub(crate) mod correctness;
pub(crate) mod wrong_optima;
pub(crate) mod each_query;
pub(crate) mod results;
pub(crate) mod errors;
pub(crate) mod omissions;
pub(crate) mod evidence;
pub(crate) mod references;

pub(crate) use prover::OracleError;
pub(crate) use prover::no_thread;
