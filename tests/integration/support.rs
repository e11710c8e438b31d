//! What the tests share.

#![allow(deprecated, reason = "scripts/checks/mutants.py builds this into the unit tests")]

pub(crate) mod copy;
pub(crate) mod counted;
pub(crate) mod coverage_program;
pub(crate) mod experiment;
pub(crate) mod faults;
pub(crate) mod fixture;
pub(crate) mod folder;
pub(crate) mod gcov;
pub(crate) mod installed;
pub(crate) mod markdown;
pub(crate) mod marks;
pub(crate) mod own_process;
pub(crate) mod program;
pub(crate) mod regressions;
pub(crate) mod shell_solver;
pub(crate) mod stored;
pub(crate) mod sweep;
pub(crate) mod timing;
pub(crate) mod tutorial;
mod waiting;

// `sweep` is also compiled into the library's unit tests, where this module has another path.
use msf_support::random;
