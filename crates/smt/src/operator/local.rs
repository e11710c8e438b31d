//! Small changes that use only a script's own variables and literals. Fresh material mostly makes a
//! script trivial or hard for both solvers; these keep what the solvers differ on.

use super::Context;
use super::declarations::{assertion_indices, fresh_variable, taken_names, tidy};
use super::mutation::{
    DELETE_ASSERTION, Mutator, Named, REPLACE_OPERATOR, is_free_place, is_movable,
};
use super::position::Occurrences;
use super::stringfuzz::DOUBLE;
use crate::smtlib::script::{Command, Script};
use crate::smtlib::term::{Head, TermId, Terms};
use msf_support::random::{FuzzRng, below, chance, pick};

pub const LOCAL: [&dyn Mutator; 9] = [
    &Named("replace-leaf", |script, rng, _| replace_one(script, is_leaf, leaf_like, rng)),
    &Named("extend-leaf", extend_leaf),
    &Named("extend-leaves", |script, rng, context| {
        extend_leaf(script, rng, context).and_then(|()| extend_leaf(script, rng, context))
    }),
    &Named("instantiate", instantiate),
    &Named("hoist", hoist),
    &Named("negate", negate),
    &REPLACE_OPERATOR,
    &DELETE_ASSERTION,
    &DOUBLE,
];

/// Operators that make one term of two of its sort.
const JOINING: [&str; 7] = ["str.++", "+", "*", "bvadd", "bvmul", "bvxor", "xor"];

/// How likely a further leaf is a literal, and otherwise a variable that the script did not have.
const LITERAL: f64 = 0.35;
const NEW_VARIABLE: f64 = 0.2;

fn extend_leaf(script: &mut Script, rng: &mut FuzzRng, _: &Context<'_>) -> Option<()> {
    replace_one(script, is_leaf, extended, rng)
}

/// Joins so many leaves of the sort of these literals with one of them or with a variable. `None`
/// if there is no such leaf.
pub fn extend_leaves(
    script: &mut Script,
    count: u32,
    literals: &[TermId],
    rng: &mut FuzzRng,
) -> Option<()> {
    let sort = script.terms.sort(*literals.first()?);
    let new = fresh_variable(script, &mut taken_names(script), sort);
    let by = |script: &mut Script, term, rng: &mut FuzzRng| {
        let own = drawn(script, |terms, it| is_variable(terms, it) && terms.sort(it) == sort, rng);
        let variable = own.filter(|_| !chance(rng, NEW_VARIABLE)).unwrap_or(new);
        let leaf = if chance(rng, LITERAL) { *pick(rng, literals)? } else { variable };
        joined(&mut script.terms, [term, leaf], rng)
    };
    for _ in 0..count {
        replace_one(script, |terms, it| is_leaf(terms, it) && terms.sort(it) == sort, by, rng)?;
    }
    tidy(script);
    Some(())
}

/// Extends a variable in the same way everywhere, so an unsatisfiable script stays so.
fn instantiate(script: &mut Script, rng: &mut FuzzRng, _: &Context<'_>) -> Option<()> {
    let variable = drawn(script, is_variable, rng)?;
    let by = extended(script, variable, rng)?;
    script.substitute_in_assertions(|term| (term == variable).then_some(by));
    Some(())
}

/// Replaces an application by one of its arguments.
fn hoist(script: &mut Script, rng: &mut FuzzRng, _: &Context<'_>) -> Option<()> {
    let fitting = |terms: &Terms, term| -> Vec<TermId> {
        let fits = |&it: &TermId| terms.sort(it) == terms.sort(term) && is_movable(terms, it);
        terms.arguments(term).iter().copied().filter(fits).collect()
    };
    let has_one = |terms: &Terms, it| {
        matches!(terms.head(it), Head::Operator(_)) && !fitting(terms, it).is_empty()
    };
    replace_one(
        script,
        has_one,
        |script, term, rng| pick(rng, &fitting(&script.terms, term)).copied(),
        rng,
    )
}

fn negate(script: &mut Script, rng: &mut FuzzRng, _: &Context<'_>) -> Option<()> {
    let &index = pick(rng, &assertion_indices(script))?;
    let Command::Assert(root) = &mut script.commands[index] else { return None };
    *root = match (script.terms.head(*root), script.terms.arguments(*root)) {
        (Head::Operator(op), &[negated]) if op.name() == "not" => negated,
        _ => script.terms.applied("not", &[*root])?,
    };
    Some(())
}

fn is_variable(terms: &Terms, term: TermId) -> bool {
    matches!(terms.head(term), Head::Constant(_))
}

fn is_leaf(terms: &Terms, term: TermId) -> bool {
    matches!(terms.head(term), Head::Constant(_) | Head::Literal(_)) && is_movable(terms, term)
}

/// A term that is the likelier the more often it occurs.
fn drawn(
    script: &Script,
    select: impl Fn(&Terms, TermId) -> bool,
    rng: &mut FuzzRng,
) -> Option<TermId> {
    Some(Occurrences::new(script, select, is_free_place).draw(script, rng)?.1)
}

fn replace_one(
    script: &mut Script,
    select: impl Fn(&Terms, TermId) -> bool,
    by: impl Fn(&mut Script, TermId, &mut FuzzRng) -> Option<TermId>,
    rng: &mut FuzzRng,
) -> Option<()> {
    let (position, term) = Occurrences::new(script, select, is_free_place).draw(script, rng)?;
    let replacement = by(script, term, rng)?;
    position.replace(script, replacement);
    Some(())
}

fn leaf_like(script: &mut Script, term: TermId, rng: &mut FuzzRng) -> Option<TermId> {
    drawn(script, |terms, it| is_leaf(terms, it) && terms.sort(it) == terms.sort(term), rng)
}

fn extended(script: &mut Script, term: TermId, rng: &mut FuzzRng) -> Option<TermId> {
    let leaf = leaf_like(script, term, rng)?;
    joined(&mut script.terms, [term, leaf], rng)
}

/// The concatenation, sum or product of two terms, in either order.
fn joined(terms: &mut Terms, mut both: [TermId; 2], rng: &mut FuzzRng) -> Option<TermId> {
    both.rotate_left(below(rng, 2));
    pick(rng, &JOINING.iter().filter_map(|name| terms.applied(name, &both)).collect::<Vec<_>>())
        .copied()
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::generator::small::Small;
    use crate::generator::{grammar, logic_of, names};
    use crate::operator::mutation::mutate_once;
    use crate::smtlib::fragment::Fragment;
    use msf_support::random::rng_for;

    fn assert_well_sorted(script: &Script) {
        let text = script.print();
        Script::read(&text);
    }

    #[test]
    fn mutants_are_well_sorted_in_each_logic_and_each_mutation_applies() {
        let mut applied = BTreeSet::new();
        for logic in names().filter_map(logic_of) {
            let fragment = Fragment::standard().in_logic(logic);
            let grammar = grammar(&fragment);
            for slot in 0..60 {
                let rng = &mut rng_for(1, 0, slot);
                let mut script = grammar.generate(rng);
                applied.extend(mutate_once(
                    &mut script,
                    &LOCAL,
                    rng,
                    &Context { fragment: &fragment, grammar: &*grammar },
                ));
                assert_well_sorted(&script);
            }
        }
        assert_eq!(applied.len(), LOCAL.len(), "{applied:?}");
    }

    #[test]
    fn small_scripts_of_strings_bits_and_integers_are_extended() {
        for logic in ["QF_S", "QF_BV", "QF_NIA"] {
            let (mut small, mut extended) =
                (Small::new(&Fragment::standard().in_logic(logic), 1), 0);
            for place in 0..200 {
                let mut script = small.nth(place as usize).expect("enough scripts");
                let (before, literals) = (script.tokens(), small.literals(&mut script.terms));
                if extend_leaves(&mut script, 3, &literals, &mut rng_for(1, 0, place)).is_some() {
                    assert_well_sorted(&script);
                    assert!(script.tokens() > before);
                    extended += 1;
                }
            }
            assert!(extended > 50, "{logic}: {extended}");
        }
    }
}
