//! The methods of [`StringGenerator`] that need no trait in scope.

use crate::smt::generator::{Generator, Grammar, Scope, StringGenerator};
use crate::smt::smtlib::script::Script;
use crate::smt::smtlib::sort::Sort;
use crate::smt::smtlib::term::{TermId, Terms};
use crate::support::random::FuzzRng;

#[cfg_attr(test, deprecated = "only for users of a release")]
impl StringGenerator {
    /// See [`Generator::generate`].
    pub fn generate(&self, rng: &mut FuzzRng) -> Script {
        Generator::generate(self, rng)
    }

    /// See [`Generator::generate_into`].
    pub fn generate_into(&self, script: &mut Script, rng: &mut FuzzRng) {
        Generator::generate_into(self, script, rng);
    }

    /// See [`Grammar::assertion`].
    pub fn assertion(&self, terms: &mut Terms, scope: &Scope, rng: &mut FuzzRng) -> TermId {
        Grammar::assertion(self, terms, scope, rng)
    }

    /// See [`Grammar::assertion_using`].
    pub fn assertion_using(
        &self,
        terms: &mut Terms,
        scope: &Scope,
        variable: TermId,
        rng: &mut FuzzRng,
    ) -> Option<TermId> {
        Grammar::assertion_using(self, terms, scope, variable, rng)
    }

    /// See [`Grammar::term`].
    pub fn term(
        &self,
        terms: &mut Terms,
        scope: &Scope,
        sort: Sort,
        depth: u32,
        rng: &mut FuzzRng,
    ) -> Option<TermId> {
        Grammar::term(self, terms, scope, sort, depth, rng)
    }
}
