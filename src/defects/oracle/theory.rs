//! The theory that a script is mainly about.

use std::fmt;

use serde::{Deserialize, Serialize};

use msf_smt::smtlib::script::Script;
use msf_smt::smtlib::sort::Sort;
use msf_smt::smtlib::term::{Head, TermId, Terms};

/// A script belongs to the first of these that it uses. The stored names are those of
/// `--generator`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Theory {
    /// An assertion is only text to us.
    Unchecked,
    Incremental,
    Quantifiers,
    Strings,
    Sequences,
    FloatingPoint,
    Datatypes,
    Arrays,
    BitVectors,
    NonlinearIntegers,
    NonlinearReals,
    /// Uninterpreted functions, or only Boolean terms.
    Functions,
    LinearArithmetic,
    /// An old store has no theory.
    #[default]
    #[serde(rename = "")]
    Unrecorded,
}

impl Theory {
    pub(crate) fn of(script: &Script) -> Theory {
        let script = script.compacted();
        let terms = &script.terms;

        let is_unchecked = |term| {
            matches!(terms.head(term), Head::Verbatim(_)) && terms.sort(term) == Sort::UNKNOWN
        };
        if script.assertions().any(is_unchecked) {
            return Theory::Unchecked;
        }
        if script.queries().count() > 1 {
            return Theory::Incremental;
        }

        let of_functions =
            if script.declares_datatypes() { Theory::Datatypes } else { Theory::Functions };
        let of_term = |(id, is_nonlinear)| {
            let parts = terms.parts(TermId(id));
            Some(match (parts.head, parts.sort.expression().name.as_str()) {
                (Head::Forall | Head::Exists, _) => Theory::Quantifiers,
                (_, "String" | "RegLan") => Theory::Strings,
                (_, "Seq") => Theory::Sequences,
                (_, "FloatingPoint") => Theory::FloatingPoint,
                (_, "Array") => Theory::Arrays,
                (_, "BitVec") => Theory::BitVectors,
                _ if is_nonlinear && parts.sort == Sort::INT => Theory::NonlinearIntegers,
                _ if is_nonlinear => Theory::NonlinearReals,
                (Head::Function(_), _) => of_functions,
                (_, "Int" | "Real") => Theory::LinearArithmetic,
                _ => return None,
            })
        };
        let named = (0..).zip(nonlinear_terms(terms)).filter_map(of_term).min();
        named.unwrap_or(of_functions)
    }

    /// Whether the theory says more about a cause than a script's operators do. Strings and
    /// bit-vectors have many operators, each with its own code in a solver.
    pub(crate) fn names_cause(self) -> bool {
        !matches!(self, Theory::Unrecorded | Theory::Strings | Theory::BitVectors)
    }
}

impl fmt::Display for Theory {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Theory::Unchecked => "an assertion that mulstringfuzz cannot sort-check",
            Theory::Incremental => "incremental solving",
            Theory::Quantifiers => "quantifiers",
            Theory::Strings => "strings",
            Theory::Sequences => "sequences",
            Theory::FloatingPoint => "floating point",
            Theory::Datatypes => "datatypes",
            Theory::Arrays => "arrays",
            Theory::BitVectors => "bit-vectors",
            Theory::NonlinearIntegers => "nonlinear integers",
            Theory::NonlinearReals => "nonlinear reals",
            Theory::Functions => "Boolean terms or uninterpreted functions",
            Theory::LinearArithmetic => "linear arithmetic",
            Theory::Unrecorded => "an unknown theory",
        })
    }
}

pub(crate) fn is_nonlinear(script: &Script) -> bool {
    nonlinear_terms(&script.compacted().terms).contains(&true)
}

/// For each term, whether it multiplies two terms with variables, or divides by one.
fn nonlinear_terms(terms: &Terms) -> Vec<bool> {
    let mut has_variable = Vec::<bool>::new();
    let mut are_nonlinear = Vec::new();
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

    #[test]
    fn a_constant_factor_is_linear_and_a_quantifier_comes_first() {
        let of = |term| Theory::of(&Script::read(&format!("(declare-const n Int)(assert {term})")));
        let terms = [
            "(= (* (- 2) n) (mod n 3))",
            "(= 1 (mod 3 n))",
            "(forall ((s String)) (= n (str.len s)))",
        ];
        assert_eq!(
            terms.map(of),
            [Theory::LinearArithmetic, Theory::NonlinearIntegers, Theory::Quantifiers]
        );
    }

    #[test]
    fn a_tester_alone_is_about_datatypes() {
        let text =
            "(declare-datatypes ((D 0)) (((a) (b))))(declare-const d D)(assert ((_ is a) d))";
        let script = Script::read(text);

        assert_eq!(Theory::of(&script), Theory::Datatypes);
    }
}
