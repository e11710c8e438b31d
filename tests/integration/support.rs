//! What the tests share.

pub(crate) mod coverage_program;
pub(crate) mod experiment;
pub(crate) mod faults;
pub(crate) mod findings;
pub(crate) mod fixture;
pub(crate) mod folder;
pub(crate) mod gcov;
pub(crate) mod installed;
pub(crate) mod own_process;
pub(crate) mod scripted;
pub(crate) mod shell_solver;
pub(crate) mod timing;
