//! Terms with a hole, on which a solver has to search for long. One that proves two terms equal
//! when it is asked to seldom sees that they are equal in such a context.

use Shape::{Apply, Hole, Peer, Variable};

use msf_smt::operator::declarations::{fresh_variable, taken_names};
use msf_smt::smtlib::script::Script;
use msf_smt::smtlib::sort::Sort;
use msf_smt::smtlib::term::{TermId, Terms};

#[derive(Debug)]
enum Shape {
    Hole,
    Variable(usize),
    /// A variable of the hole's sort.
    Peer,
    Apply(&'static str, &'static [Shape]),
}

/// At this width Z3 takes long to prove two products equal, and cvc5 two quotients.
const WIDTH: u32 = 32;
/// From this width on a term is a factor itself. As a condition it often becomes the same circuit
/// in both forms.
const LEAST_WIDTH: u32 = 16;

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
const CONVERSIONS: [Shape; 5] = [
    Hole,
    Apply("ite", &[Hole, Z, X]),
    Apply("str.at", &[Z, Hole]),
    Apply("ite", &[Apply("str.in_re", &[Z, Hole]), Z, X]),
    Apply("ite", &[Apply("=", &[Hole, Peer]), Z, X]),
];

#[derive(Clone, Copy, Debug)]
struct Variables {
    around: [TermId; 3],
    peer: TermId,
}

impl Shape {
    fn filled(&self, terms: &mut Terms, hole: TermId, variables: Variables) -> Option<TermId> {
        match *self {
            Hole => Some(hole),
            Variable(index) => Some(variables.around[index]),
            Peer => Some(variables.peer),
            Apply(name, shapes) => {
                let arguments: Option<Vec<_>> =
                    shapes.iter().map(|it| it.filled(terms, hole, variables)).collect();
                terms.applied(name, &arguments?)
            }
        }
    }
}

/// The sorts of the variables around an application. Strings and wide bit-vectors are costly around
/// a term of any sort. A logic that has neither leaves only the term's own theory.
fn sorts_around(script: &Script, term: TermId) -> Vec<Sort> {
    let terms = &script.terms;
    let own = match terms.arguments(term).first().map(|&it| terms.sort(it)) {
        Some(Sort::STRING | Sort::REGLAN) => Sort::STRING,
        Some(argument) if terms.sort(term) == Sort::BOOL => argument,
        _ => terms.sort(term),
    };
    let may_widen =
        script.logic().is_none_or(|logic| logic.as_str() == "ALL" || logic.as_str().contains("BV"));
    match own {
        // Only a string can be tested against a regular expression.
        _ if !may_widen || terms.sort(term) == Sort::REGLAN => vec![own],
        Sort::STRING => vec![own, Sort::bit_vec(WIDTH)],
        _ if is_costly(own) => vec![own],
        _ => vec![Sort::bit_vec(WIDTH)],
    }
}

/// Whether the contexts of an application are costly whatever it is.
pub(super) fn are_costly(script: &Script, term: TermId) -> bool {
    sorts_around(script, term).into_iter().any(is_costly)
}

fn is_costly(sort: Sort) -> bool {
    sort == Sort::STRING || sort.width().is_some_and(|width| width >= LEAST_WIDTH)
}

/// An application and its other form in each context. The script gets the variables.
pub(super) fn around(script: &mut Script, term: TermId, other: TermId) -> Vec<(TermId, TermId)> {
    sorts_around(script, term)
        .into_iter()
        .flat_map(|sort| of_sort(script, sort, term, other))
        .collect()
}

fn of_sort(script: &mut Script, sort: Sort, term: TermId, other: TermId) -> Vec<(TermId, TermId)> {
    let (own, mut taken) = (script.terms.sort(term), taken_names(script));
    let variables = Variables {
        around: std::array::from_fn(|_| fresh_variable(script, &mut taken, sort)),
        peer: fresh_variable(script, &mut taken, own),
    };
    let terms = &mut script.terms;
    let [ones, others] = [term, other].map(|term| {
        let converted =
            |it: &Shape| it.filled(terms, term, variables).filter(|&it| terms.sort(it) == sort);
        let Some(hole) = CONVERSIONS.iter().find_map(converted) else { return Vec::new() };
        CONTEXTS.iter().filter_map(|it| it.filled(terms, hole, variables)).collect()
    });
    ones.into_iter().zip(others).collect()
}
