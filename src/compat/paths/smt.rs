//! The released paths of `support`, `smt` and `solvers`.

pub use crate::smt::{generator, operator, semantics, smtlib};
pub use crate::solvers::{coverage, evaluate, solver, trace};
pub use crate::support::{isolate, markdown, number, random, shell};
