//! `reverse`: strings are read from right to left.

use super::walk::change_everywhere;
use crate::operator::mutation::Named;
use crate::smtlib::term::{Head, LiteralKind};

/// Each string literal is reversed, and so are the operands of each concatenation of strings or
/// languages.
pub const REVERSE: Named = Named("reverse", |script, _, _| {
    change_everywhere(script, |terms, term| match terms.head(term) {
        Head::Literal(LiteralKind::String) => {
            let text: Vec<u32> = terms.text(term).iter().rev().copied().collect();
            terms.string(&text)
        }
        Head::Operator(op) if matches!(op.name(), "str.++" | "re.++") => {
            let operands: Vec<_> = terms.arguments(term).iter().rev().copied().collect();
            terms.with_arguments(term, &operands)
        }
        _ => term,
    })
});
