//! Reads and prints scripts in tests, where a failure is the test's own.

use super::dialect::Dialect;
use super::parser::{ParseOptions, parse};
use super::script::Script;
use super::signature::Op;
use super::term::Head;

impl Script {
    pub fn read(text: &str) -> Script {
        Script::read_as(text, None)
    }

    pub fn read_as(text: &str, dialect: impl Into<Option<Dialect>>) -> Script {
        parse(text, "test", &ParseOptions { dialect: dialect.into() })
            .unwrap_or_else(|error| panic!("{error}\n{text}"))
    }

    /// The operators at the heads of all terms of the arena.
    pub fn list_operators(&self) -> impl Iterator<Item = Op> {
        self.terms.ids().filter_map(|term| match self.terms.head(term) {
            Head::Operator(op) => Some(op),
            _ => None,
        })
    }

    pub fn print(&self) -> String {
        self.print_as(Dialect::SmtLib26)
    }

    pub fn print_as(&self, dialect: Dialect) -> String {
        self.to_text(dialect).expect("the dialect spells the script")
    }
}
