//! The released paths of `support`, `smt` and `solvers`.

pub use crate::smt::{generator, operator, semantics};
pub use crate::solvers::{coverage, evaluate, solver, trace};
pub use crate::support::{isolate, markdown, number, random, shell};

/// SMT-LIB: lexer, parser, sort checker and printers.
pub mod smtlib {
    pub use crate::smt::smtlib::*;

    /// The part of SMT-LIB that a search stays within.
    pub mod fragment {
        pub use crate::compat::first_release::BEYOND_THE_STANDARD;
        pub use crate::smt::smtlib::fragment::*;
    }
}
