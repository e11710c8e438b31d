//! MulStringFuzz: find the inputs that make an SMT solver slow, or wrong.
//!
//! | to | start at |
//! | --- | --- |
//! | read and write SMT-LIB | [`parse`], [`print()`] |
//! | search for slow scripts | [`Fuzzer`] |
//! | make a script smaller | [`Reducer`], with [`find_solver`] and [`solve`] |
//! | group slow scripts by cause | [`Triager`] |
//!
//! ```no_run
#![doc = include_str!("../examples/campaign.rs")]
//! ```
//!
//! The modules below the root keep their paths. The feature `internals` shows them in this documentation.

// It panics when standard error is gone; `console::say` does not.
#![warn(clippy::print_stderr)]

// The modules stand in the order of the flow; a module uses only those above it.
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod smtlib; // text ⇄ script: lexer, parser, sort checker, printers; knows no other module
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod random; // one portable random generator per place of a run
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod isolate; // a panic in the work on one instance, as data
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod number; // numbers as people read them
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod markdown; // texts of others in the Markdown that we write
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod shell; // words for the shell, in what we write
mod spreadsheet; // texts of others in the CSV that we write
mod note; // what a user is told once
mod threads; // the worker threads behind --jobs
mod text; // a file as people save it → its text
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod semantics; // values and ground evaluation of terms: the oracle that needs no solver
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod generator; // fresh scripts
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod operator; // crossover and mutation
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod solver; // what a solver is, how it is got, and the only place that runs one
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod coverage; // counters of an instrumented run → line counts → reward
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod trace; // a solver's trace log → interned lines → similarity
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod evaluate; // the objectives of an individual
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod oracle; // which evaluated instances are defects, and their confirmation
mod screen; // the ladder of limits: most scripts get one short run
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod reduce; // a large script → a small one that keeps a property
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod known; // known defects: where they occur in a script, and the script without them
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod matrix; // the same instances on many solvers
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod explain; // why a defect is slow: where the time goes, and how it grows
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod triage; // what the reports on defects say, and their order
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod hunt; // wrong answers: instances made of seeds, who is wrong about them, each defect once
mod guard; // defects as regression tests: pass or fail, bisection, export
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod search; // NSGA-II and the single-objective baseline; pure
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod config; // everything that decides a run
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod record; // the run directory
mod defects; // the defect store: slow scripts → one defect per cause
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod campaign; // the loop: ask → evaluate → tell → record
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod status; // where runs and hunts stand, also while they go on
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod experiment; // many runs: specs, execution, statistics, tables
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod report; // runs → one HTML page with plots
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod console; // what a user sees while a campaign or a reduction runs
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod exit; // exit codes
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod job; // what the subcommands do: from what is asked for to what came of it
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod cmd; // the subcommands of the command line
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod args; // the command line
mod api; // the builders at the root

#[doc(inline)]
pub use {
    api::{Defect, Fuzzer, Outcome, Reducer, Triager, find_solver, solve},
    campaign::{Feedback, Sample},
    record::format::Summary,
    search::Measured,
    smtlib::dialect::Dialect,
    smtlib::parser::{ParseError, ParseOptions, parse},
    smtlib::printer::{PrintError, PrintOptions, print},
    smtlib::script::Script,
    solver::answer::Answer,
    solver::installed::Solver,
    solver::process::Interrupt,
};

#[doc(hidden)]
pub use defects::list_of_store;
