//! SMT-LIB scripts: text ⇄ [`Script`](script::Script).

pub mod annotation;
pub mod bit_vector;
pub mod canonical;
pub mod dialect;
pub mod expression;
pub mod fragment;
pub mod lexer;
pub mod literal;
pub mod logic;
pub mod operator_set;
pub mod outline;
pub mod parser;
pub mod printer;
pub mod script;
pub mod signature;
pub mod sort;
pub mod symbol;
pub mod term;
#[cfg(any(test, feature = "testing"))]
mod testing;
pub mod traversal;
mod variable_set;
