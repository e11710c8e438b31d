//! What must hold of a quantifier's variables for its body to have the value that decides it.

use rustc_hash::FxHashSet;

use crate::smtlib::term::{Head, TermId, Terms};

/// How the left term stands to the right one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Relation {
    Less,
    LessOrEqual,
    Equal,
}

/// A comparison that must hold.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Comparison {
    pub(super) left: TermId,
    pub(super) relation: Relation,
    pub(super) right: TermId,
}

/// Comparisons without which `body` does not have the value `wanted`: the guards of
/// `(=> (and (<= 0 x) (< x 9)) p)`, if it is to be false.
pub(super) fn necessary(terms: &Terms, body: TermId, wanted: bool) -> Vec<Comparison> {
    let mut found = Vec::new();
    let mut seen = FxHashSet::default();
    let mut stack = vec![(body, wanted)];
    while let Some((term, wanted)) = stack.pop() {
        if !seen.insert((term, wanted)) {
            continue;
        }
        let arguments = terms.arguments(term);
        let op = match terms.head(term) {
            Head::Operator(op) => op.name(),
            Head::Annotation(_) => "!",
            _ => continue,
        };
        match (op, wanted) {
            ("!", _) => stack.extend(arguments.iter().map(|&inner| (inner, wanted))),
            ("not", _) => stack.extend(arguments.iter().map(|&inner| (inner, !wanted))),
            ("and", true) | ("or", false) => {
                stack.extend(arguments.iter().map(|&part| (part, wanted)));
            }
            ("=>", false) => {
                let Some((&last, antecedents)) = arguments.split_last() else { continue };
                stack.push((last, false));
                stack.extend(antecedents.iter().map(|&antecedent| (antecedent, true)));
            }
            _ => comparisons(op, arguments, wanted, &mut found),
        }
    }
    found
}

fn comparisons(op: &str, arguments: &[TermId], holds: bool, found: &mut Vec<Comparison>) {
    use Relation::{Equal, Less, LessOrEqual};
    let (relation, swapped) = match (op, holds) {
        ("<", true) => (Less, false),
        ("<=", true) => (LessOrEqual, false),
        (">", true) => (Less, true),
        (">=", true) => (LessOrEqual, true),
        ("=", true) => (Equal, false),
        // Of more than two arguments, only some pair fails.
        _ if arguments.len() != 2 => return,
        ("<", false) => (LessOrEqual, true),
        ("<=", false) => (Less, true),
        (">", false) => (LessOrEqual, false),
        (">=", false) => (Less, false),
        ("distinct", false) => (Equal, false),
        _ => return,
    };
    for &[one, next] in arguments.array_windows() {
        let (left, right) = if swapped { (next, one) } else { (one, next) };
        found.push(Comparison { left, relation, right });
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::smtlib::dialect::Dialect;
    use crate::smtlib::printer::print_term;
    use crate::smtlib::script::Script;

    #[test]
    fn comparisons_are_turned_as_the_wanted_value_needs_them() {
        for (body, wanted, expected) in [
            ("(> 1 2)", true, "2 Less 1"),
            ("(>= 1 2)", true, "2 LessOrEqual 1"),
            ("(<= 1 2)", false, "2 Less 1"),
            ("(>= 1 2)", false, "1 Less 2"),
            ("(distinct 1 2)", false, "1 Equal 2"),
            ("(not (< 1 2))", true, "2 LessOrEqual 1"),
            ("(! (< 1 2) :named n)", true, "1 Less 2"),
            ("(< 1 2 3)", true, "1 Less 2, 2 Less 3"),
            ("(< 1 2 3)", false, ""),
        ] {
            let script = Script::read(&format!("(assert {body})"));
            let print = |term: TermId| print_term(&script.terms, term, Dialect::SmtLib26).unwrap();
            let show = |each: &Comparison| {
                format!("{} {:?} {}", print(each.left), each.relation, print(each.right))
            };
            let found = necessary(&script.terms, script.assertions().next().unwrap(), wanted);
            assert_eq!(
                found.iter().map(show).collect::<Vec<_>>().join(", "),
                expected,
                "{body} is {wanted}"
            );
        }
    }
}
