//! Terms with a hole, on which a solver has to search for long. One that proves two terms equal when it is asked to seldom
//! sees that they are equal in such a context.

use Shape::{Apply, Hole, Variable};

use crate::smt::smtlib::sort::Sort;
use crate::smt::smtlib::term::{TermId, Terms};

#[derive(Debug)]
enum Shape {
    Hole,
    Variable(usize),
    Apply(&'static str, &'static [Shape]),
}

const X: Shape = Variable(0);
const Y: Shape = Variable(1);
const Z: Shape = Variable(2);
const WORD: Shape = Apply("str.++", &[X, Hole, Y]);
const REVERSED: Shape = Apply("str.++", &[Y, Hole, X]);

/// Each theory has several, because a search keeps away from the operators of known causes.
const CONTEXTS: [Shape; 7] = [
    Apply("str.<", &[WORD, REVERSED]),
    Apply("str.contains", &[WORD, REVERSED]),
    Apply("str.replace", &[WORD, Apply("str.++", &[Hole, X]), Z]),
    Apply("bvmul", &[Apply("bvmul", &[X, Hole]), Y]),
    Apply("bvurem", &[Apply("bvudiv", &[X, Hole]), Y]),
    Apply("*", &[X, Hole]),
    Apply("mod", &[Apply("*", &[X, Hole]), Y]),
];

/// These give a term the sort of the variables.
const CONVERSIONS: [Shape; 4] = [
    Hole,
    Apply("ite", &[Hole, Z, X]),
    Apply("str.at", &[Z, Hole]),
    Apply("ite", &[Apply("str.in_re", &[Z, Hole]), Z, X]),
];

impl Shape {
    fn filled(&self, terms: &mut Terms, hole: TermId, variables: [TermId; 3]) -> Option<TermId> {
        match *self {
            Hole => Some(hole),
            Variable(index) => Some(variables[index]),
            Apply(name, shapes) => {
                let arguments: Option<Vec<_>> = shapes.iter().map(|it| it.filled(terms, hole, variables)).collect();
                terms.applied(name, &arguments?)
            }
        }
    }
}

/// The sort of the variables around an application: that of its theory.
pub(super) fn sort_around(terms: &Terms, term: TermId) -> Sort {
    match terms.arguments(term).first().map(|&it| terms.sort(it)) {
        Some(Sort::STRING | Sort::REGLAN) => Sort::STRING,
        Some(argument) if terms.sort(term) == Sort::BOOL => argument,
        _ => terms.sort(term),
    }
}

/// The term in each context that takes variables of this sort.
pub(super) fn around(terms: &mut Terms, term: TermId, variables: [TermId; 3]) -> Vec<TermId> {
    let converted =
        |it: &Shape| it.filled(terms, term, variables).filter(|&it| terms.sort(it) == terms.sort(variables[0]));
    let Some(hole) = CONVERSIONS.iter().find_map(converted) else { return Vec::new() };
    CONTEXTS.iter().filter_map(|it| it.filled(terms, hole, variables)).collect()
}
