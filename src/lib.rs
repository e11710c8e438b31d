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
//!
//! The modules below the root keep their paths. The feature `internals` shows them in this
//! documentation.

// It panics when standard error is gone; `say!` does not.
#![warn(clippy::print_stderr)]
// `compat` adds released methods to the engine's types, and a call of one needs no import. Test
// builds deprecate these methods, so that the compiler refuses the engine's calls.
#![cfg_attr(test, deny(deprecated))]

// A folder uses only those above it. ARCHITECTURE.md has the map.
mod support; // small tools that know nothing of SMT
mod smt; // scripts: reading, printing, evaluating, generating, mutating
mod solvers; // getting, running and measuring solvers
mod defects; // from a suspicious script to a bug report
mod fuzzing; // the evolutionary search
mod experiments; // many runs and their tables
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod report; // runs → one HTML page with plots
mod commands; // the command line, and the builders at the root
#[cfg_attr(test, expect(deprecated, reason = "it may call its own methods"))]
mod compat; // what earlier releases offered and stored
#[doc(hidden)]
pub mod fuzz_entries; // the private parsers, for the fuzz targets

#[doc(inline)]
pub use {
    commands::api::{Defect, Fuzzer, Outcome, Reducer, Triager, find_solver, solve},
    fuzzing::campaign::{Feedback, Sample},
    fuzzing::record::format::Summary,
    fuzzing::search::Measured,
    smt::generator::Generator,
    smt::operator::Context as MutationContext,
    smt::operator::mutation::{MutationResult, Mutator},
    smt::smtlib::dialect::Dialect,
    smt::smtlib::parser::{ParseError, ParseOptions, parse},
    smt::smtlib::printer::{PrintError, PrintOptions, print},
    smt::smtlib::script::{Command, Script},
    smt::smtlib::term::{TermId, Terms},
    solvers::solver::answer::Answer,
    solvers::solver::installed::Solver,
    solvers::solver::process::Interrupt,
    support::random::{FuzzRng, below, pick},
};

#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub use compat::paths::*;
#[doc(hidden)]
pub use {smt::text::log::as_one_script, solvers::coverage::code::blocks_of_code};
