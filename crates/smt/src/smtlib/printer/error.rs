//! Why a script cannot be printed.

use super::super::dialect::Dialect;
use super::super::symbol::Symbol;

/// Why a script cannot be written in a dialect.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PrintError {
    #[error("{dialect} has no operator {operator}")]
    Operator { operator: &'static str, dialect: Dialect },
    #[error("{dialect} cannot write the character U+{code_point:04X} in a string literal")]
    CodePoint { code_point: u32, dialect: Dialect },
    /// The script declares a symbol that is an operator of the dialect, and uses that operator too.
    #[error("the script declares {name}, which is how {dialect} spells {operator}")]
    Clash { name: Symbol, operator: &'static str, dialect: Dialect },
}
