//! SMT-LIB scripts: text ⇄ [`Script`](script::Script).

pub mod annotation;
pub(crate) mod bit_vector;
pub mod canonical;
pub mod dialect;
pub mod expression;
pub(crate) mod fragment;
pub mod lexer;
pub mod literal;
pub(crate) mod logic;
pub mod operator_set;
pub(crate) mod outline;
pub mod parser;
pub mod printer;
pub mod script;
pub mod signature;
pub mod sort;
pub mod symbol;
pub mod term;
#[cfg(test)]
mod testing;
pub mod traversal;
mod variable_set;
