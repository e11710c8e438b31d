//! Add assertion: a random one over the variables that are there.

use super::Named;
use crate::generator::Scope;
use crate::operator::{Context, declarations};
use crate::smtlib::script::{Command, Script};
use msf_support::random::FuzzRng;

/// "We add a random assertion. When adding an assertion, we need to check the validity of the
/// variables": the assertion uses declared variables only, and at least one.
pub const ADD_ASSERTION: Named = Named("add-assertion", |script, rng, context| {
    let scope = Scope::of(script);
    add_assertion(script, &scope, rng, context)
});

/// Adds a random assertion over the variables of `scope`, if it has any.
pub(crate) fn add_assertion(
    script: &mut Script,
    scope: &Scope,
    rng: &mut FuzzRng,
    context: &Context<'_>,
) -> Option<()> {
    if scope.is_empty() {
        return None;
    }
    let assertion = context.grammar.assertion(&mut script.terms, scope, rng);
    script.commands.insert(declarations::assertion_point(script), Command::Assert(assertion));
    Some(())
}
