//! New variable: a fresh variable of a random sort, and an assertion that uses it.

use super::Named;
use crate::generator::Scope;
use crate::operator::declarations;
use crate::smtlib::script::Command;

/// "We add a new type of variable, and generate a statement using the variable."
pub const NEW_VARIABLE: Named = Named("new-variable", |script, rng, context| {
    let mut scope = Scope::of(script);
    let sort = context.grammar.variable_sort(&scope, rng)?;
    let name = declarations::fresh_name(script);
    let variable = script.terms.constant(name, sort);
    scope.add(variable, sort);
    let assertion = context.grammar.assertion_using(&mut script.terms, &scope, variable, rng)?;
    script.commands.insert(declarations::assertion_point(script), Command::Assert(assertion));
    declarations::declare(script, name, sort);
    Some(())
});
