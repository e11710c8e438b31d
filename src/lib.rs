//! MulStringFuzz: find the inputs that make an SMT solver slow, or wrong.
//!
//! | to | start at |
//! | --- | --- |
//! | read and write SMT-LIB | [`parse`], [`print()`] |
//! | search for slow scripts | [`Fuzzer`] |
//! | add a part to the search | [`Generator`], [`Mutator`], [`Fuzzer::stateful_objective`] |
//! | make a script smaller | [`Reducer`], with [`find_solver`] and [`solve`] |
//! | group slow scripts by cause | [`Triager`] |
//!
//! ```no_run
#![doc = include_str!("../examples/campaign.rs")]
//! ```

// It panics when standard error is gone; `say!` does not.
#![warn(clippy::print_stderr)]
#![warn(missing_docs, missing_debug_implementations, clippy::missing_errors_doc)]

// A folder uses only those above it. ARCHITECTURE.md has the map.
mod defects; // from a suspicious script to a bug report
mod fuzzing; // the evolutionary search
mod experiments; // many runs and their tables
mod migrations; // opens what earlier releases stored
mod report; // runs → one HTML page with plots
mod commands; // the command line, and the builders at the root
#[doc(hidden)]
pub mod fuzz_entries; // the private parsers, for the fuzz targets

#[cfg(test)]
#[path = "../tests/engine/mod.rs"]
mod engine_tests;

#[doc(inline)]
pub use {
    commands::api::{Defect, Fuzzer, Outcome, Reducer, Triager, find_solver, solve},
    fuzzing::record::format::Summary,
    fuzzing::run::{Feedback, Sample},
    fuzzing::search::Measured,
    msf_smt::generator::Generator,
    msf_smt::operator::Context as MutationContext,
    msf_smt::operator::mutation::{MutationResult, Mutator},
    msf_smt::smtlib::dialect::Dialect,
    msf_smt::smtlib::parser::{ParseError, ParseOptions, parse},
    msf_smt::smtlib::printer::{PrintError, PrintOptions, print},
    msf_smt::smtlib::script::{Command, Script},
    msf_smt::smtlib::term::{TermId, Terms},
    msf_solvers::solver::answer::Answer,
    msf_solvers::solver::installed::Solver,
    msf_solvers::solver::process::Interrupt,
    msf_support::random::{FuzzRng, below, pick},
};

#[doc(hidden)]
pub use commands::program;
