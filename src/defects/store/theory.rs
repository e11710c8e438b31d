//! The theory that a script is mainly about. Defects of different theories are different causes.

use std::collections::BTreeSet;

use crate::smt::smtlib::script::Script;
use crate::smt::smtlib::sort::Sort;
use crate::smt::smtlib::term::{Head, TermId, Terms};

/// The names are those of `--generator`, and `unchecked` if an assertion is only text to us. The
/// first that applies counts.
pub(super) fn theory_of(script: &Script) -> &'static str {
    let script = script.compacted();
    let (terms, mut found) = (&script.terms, BTreeSet::new());
    for (id, is_nonlinear) in (0..).zip(nonlinear_terms(terms)) {
        let parts = terms.parts(TermId(id));
        found.insert(match (parts.head, parts.sort.expression().name.as_str()) {
            (Head::Forall | Head::Exists, _) => (0, "quantifiers"),
            (_, "String" | "RegLan") => (1, "strings"),
            (_, "Seq") => (2, "sequences"),
            (_, "FloatingPoint") => (3, "floating-point"),
            (_, "Array") => (5, "arrays"),
            (_, "BitVec") => (6, "bit-vectors"),
            _ if is_nonlinear && parts.sort == Sort::INT => (7, "nonlinear-integers"),
            _ if is_nonlinear => (8, "nonlinear-reals"),
            (Head::Function(_), _) if script.declares_datatypes() => (4, "datatypes"),
            (Head::Function(_), _) => (9, "functions"),
            (_, "Int" | "Real") => (10, "linear-arithmetic"),
            _ => (11, "functions"),
        });
    }
    let is_unchecked =
        |term| matches!(terms.head(term), Head::Verbatim(_)) && terms.sort(term) == Sort::UNKNOWN;
    if script.assertions().any(is_unchecked) {
        return "unchecked";
    }
    let needs_history = script.queries().count() > 1;
    if needs_history { "incremental" } else { found.first().map_or("functions", |(_, name)| name) }
}

pub(crate) fn is_nonlinear(script: &Script) -> bool {
    nonlinear_terms(&script.compacted().terms).contains(&true)
}

/// For each term, whether it multiplies two terms with variables, or divides by one.
fn nonlinear_terms(terms: &Terms) -> Vec<bool> {
    let (mut has_variable, mut are_nonlinear) = (Vec::<bool>::new(), Vec::new());
    for parts in (0..terms.len() as u32).map(|id| terms.parts(TermId(id))) {
        let variables =
            |terms: &[TermId]| terms.iter().filter(|it| has_variable[it.0 as usize]).count();
        are_nonlinear.push(matches!(parts.head, Head::Operator(op) if match op.name() {
            "*" => variables(parts.arguments) > 1,
            "div" | "mod" | "/" => variables(parts.arguments.get(1..).unwrap_or_default()) > 0,
            _ => false,
        }));
        has_variable.push(
            variables(parts.arguments) > 0
                || !matches!(parts.head, Head::Literal(_) | Head::Operator(_)),
        );
    }
    are_nonlinear
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::smt::smtlib::parser::{ParseOptions, parse};

    #[test]
    fn a_constant_factor_is_linear_and_a_quantifier_comes_first() {
        let of = |term| {
            theory_of(
                &parse(
                    &format!("(declare-const n Int)(assert {term})"),
                    "",
                    &ParseOptions::default(),
                )
                .expect("a script"),
            )
        };
        let terms = [
            "(= (* (- 2) n) (mod n 3))",
            "(= 1 (mod 3 n))",
            "(forall ((s String)) (= n (str.len s)))",
        ];
        assert_eq!(terms.map(of), ["linear-arithmetic", "nonlinear-integers", "quantifiers"]);
    }
}
