//! SMT-LIB scripts: reading, printing, evaluating, generating and mutating them. A module uses only
//! those above it.

// It panics when standard error is gone; `say!` does not.
#![warn(clippy::print_stderr)]

pub mod smtlib; // text ⇄ script: lexer, parser, sort checker, printers
pub mod text; // a file as people save it → its text
pub mod semantics; // the values of terms under a model
pub mod generator; // fresh scripts
pub mod operator; // crossover and mutation
pub mod anonymous; // a script without the user's words
pub mod template; // small scripts that grow to any size
