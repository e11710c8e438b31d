//! `add`: one more assertion, at the end.

use crate::generator::{Scope, is_about_strings};
use crate::operator::declarations;
use crate::operator::mutation::{Named, add_assertion};
use crate::smtlib::sort::Sort;

/// `stringbreak` adds to scripts of fewer commands only.
const MOST_COMMANDS: usize = 20;

/// A fresh assertion behind the others, over one variable of each sort: those of the script, or new
/// ones where it has none any more.
pub const ADD: Named = Named("add", |script, rng, context| {
    if script.commands.len() >= MOST_COMMANDS {
        return None;
    }
    let mut scope = Scope::of(script);
    if is_about_strings(context.fragment) {
        for sort in [Sort::STRING, Sort::INT, Sort::BOOL] {
            if scope.variables(sort).is_empty() {
                let name = declarations::fresh_name(script);
                scope.add(script.terms.constant(name, sort), sort);
                // If the assertion does not use it, it goes again.
                declarations::declare(script, name, sort);
            }
        }
    }
    add_assertion(script, &scope, rng, context)
});
