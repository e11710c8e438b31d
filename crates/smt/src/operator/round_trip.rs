//! Prints a changed script and parses it again, to check that it is still valid.

use crate::smtlib::dialect::Dialect;
use crate::smtlib::parser::{ParseOptions, parse};
use crate::smtlib::script::Script;

/// What the parser makes of the script's text, if it can be printed and parsed.
pub(super) fn read_back(script: &Script) -> Option<Script> {
    let text = script.to_text(Dialect::SmtLib26).ok()?;
    parse(&text, "", &ParseOptions { dialect: Some(Dialect::SmtLib26) }).ok()
}
