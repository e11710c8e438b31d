//! Which bound variables occur free in a term: known of every term from the moment when it is made.

use super::super::sort::Sort;
use super::super::symbol::Symbol;
use super::super::variable_set::{VariableSet, VariableSets};
use super::{Head, Parts, TermId, Terms};

impl Terms {
    /// The free variables of a term that is about to be made. Its arguments' sets are known, so
    /// that nested binders cost one union each.
    pub(super) fn free_of(&mut self, parts: &Parts<'_>) -> VariableSet {
        let Terms { nodes, variables, .. } = self;
        let of_term = |_: &VariableSets, term: &TermId| nodes[term.0 as usize].free;
        let of_binder = |sets: &VariableSets, &(name, _): &(Symbol, Sort)| sets.find_named(name);

        match (parts.head, parts.arguments) {
            (Head::Bound(name), _) => variables.single((name, parts.sort)),
            // The bound terms are outside the scope of the names; only the body is inside.
            (Head::Let, [values @ .., body]) => {
                let bound = variables.unite(parts.binders, &of_binder);
                let inside = variables.without(of_term(variables, body), bound);
                let outside = variables.unite(values, &of_term);
                variables.union(inside, outside)
            }
            // A pattern's variables are the words of its text; constructors among them are never
            // `Bound`.
            (Head::Match, [scrutinee, bodies @ ..]) => {
                let mut set = of_term(variables, scrutinee);
                for (body, (pattern, _)) in bodies.iter().zip(parts.binders) {
                    let words =
                        split_pattern(pattern.as_str()).map(Symbol::new).collect::<Vec<_>>();
                    let bound = variables.unite(&words, &|sets, &word| sets.find_named(word));
                    let inside = variables.without(of_term(variables, body), bound);
                    set = variables.union(set, inside);
                }
                set
            }
            (Head::Forall | Head::Exists | Head::Binder(_), bodies) => {
                let inside = variables.unite(bodies, &of_term);
                let bound = variables.unite(parts.binders, &of_binder);
                variables.without(inside, bound)
            }
            (_, arguments) => variables.unite(arguments, &of_term),
        }
    }

    /// Whether no variable that is bound outside `term` occurs in it, so that the term may stand
    /// anywhere.
    pub fn is_closed(&self, term: TermId) -> bool {
        self.nodes[term.0 as usize].free == VariableSet::EMPTY
    }

    /// The bound variables that occur free in `term`, in no particular order.
    pub fn free(&self, term: TermId) -> impl Iterator<Item = (Symbol, Sort)> + '_ {
        self.variables.members(self.nodes[term.0 as usize].free)
    }

    /// The terms of which all free variables pass a test. It is quick also where many terms have
    /// nearly the same many variables, as nested `let`s do.
    pub fn filter_by_free(
        &self,
        terms: &[TermId],
        test: impl Fn((Symbol, Sort)) -> bool,
    ) -> Vec<TermId> {
        let mut known = rustc_hash::FxHashMap::default();
        let passes = |term: &TermId| {
            self.variables.all_pass(self.nodes[term.0 as usize].free, &test, &mut known)
        };
        terms.iter().copied().filter(passes).collect()
    }

    /// The bound variables that occur free in `term`, sorted.
    pub fn free_variables(&self, term: TermId) -> Vec<(Symbol, Sort)> {
        let mut free: Vec<(Symbol, Sort)> = self.free(term).collect();
        free.sort_unstable();
        free
    }
}

/// Whether the word `name` stands in the text of a `match` pattern, with or without bars.
pub fn pattern_binds(pattern: &str, name: &str) -> bool {
    split_pattern(pattern).any(|word| word == name)
}

fn split_pattern(pattern: &str) -> impl Iterator<Item = &str> {
    // Words outside bars alternate with the contents of bars.
    pattern.split('|').enumerate().flat_map(|(position, piece)| {
        let has_bars = position % 2 == 1;
        let words = piece.split(move |it: char| !has_bars && matches!(it, '(' | ')' | ' '));

        // The empty name needs bars, so an empty word outside them is only a gap.
        words.filter(move |word| has_bars || !word.is_empty())
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A binder of one integer variable.
    fn bind(terms: &mut Terms, head: Head, name: Symbol, arguments: &[TermId]) -> TermId {
        let sort = if head == Head::Let { Sort::INT } else { Sort::BOOL };
        terms.intern(Parts { binders: &[(name, Sort::INT)], ..Parts::plain(head, sort, arguments) })
    }

    #[test]
    fn a_term_is_closed_once_its_variables_are_bound() {
        let mut terms = Terms::new();
        let x = terms.bound(Symbol::new("x"), Sort::INT);
        assert!(!terms.is_closed(x));
        let other = bind(&mut terms, Head::Forall, Symbol::new("y"), &[x]);
        assert!(!terms.is_closed(other));
        let own = bind(&mut terms, Head::Exists, Symbol::new("x"), &[x]);
        assert!(terms.is_closed(own));
    }

    #[test]
    fn the_values_of_a_let_are_outside_its_scope() {
        let mut terms = Terms::new();
        let x = terms.bound(Symbol::new("x"), Sort::INT);
        let shadowing = bind(&mut terms, Head::Let, Symbol::new("x"), &[x, x]);
        assert_eq!(terms.free_variables(shadowing), vec![(Symbol::new("x"), Sort::INT)]);
    }

    #[test]
    fn deeply_nested_lets_cost_no_more_than_their_number() {
        let mut terms = Terms::new();
        let symbols: Vec<Symbol> =
            (0..20_000).map(|index| Symbol::new(&format!("deep{index}"))).collect();
        let mut body = terms.bound(symbols[19_999], Sort::INT);
        for pair in symbols.windows(2).rev() {
            // (let ((b a)) body): twice the same argument would be exponential without sets.
            let value = terms.bound(pair[0], Sort::INT);
            body = bind(&mut terms, Head::Let, pair[1], &[value, body]);
        }
        assert_eq!(terms.free_variables(body), vec![(symbols[0], Sort::INT)]);
    }

    #[test]
    fn a_pattern_binds_its_words() {
        assert!(pattern_binds("(cons x |a b|)", "a b") && pattern_binds("(cons x y)", "y"));
        assert!(!pattern_binds("(cons x |a b|)", "a"));
    }

    #[test]
    fn a_pattern_binds_the_empty_name_only_between_bars() {
        assert!(pattern_binds("(cons x ||)", ""));
        assert!(!pattern_binds("(cons x y)", ""));
    }
}
