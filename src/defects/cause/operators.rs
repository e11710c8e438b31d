//! The names by which causes refer to operators. Operators that solvers handle in one place have
//! one name.

use std::collections::BTreeSet;

use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::term::{Head, TermId, Terms};

pub(crate) type Operators = BTreeSet<String>;

/// Operators that nearly every script of a theory has. They name a cause only where it needs no
/// other.
pub(crate) const BASIC: [&str; 19] = [
    "str.++",
    "str.len",
    "seq.++",
    "seq.len",
    "seq.unit",
    "select",
    "store",
    "bvadd",
    "bvsub",
    "bvneg",
    "bvnot",
    "concat",
    "extract",
    "zero_extend",
    "sign_extend",
    "bvult",
    "+",
    "-",
    "<",
];
const CONNECTIVES: [&str; 11] =
    ["not", "and", "or", "=>", "xor", "ite", "=", "distinct", "true", "false", "bvcomp"];
/// A script needs some predicate, so one of these may be in it only to hold the function that is
/// the cause.
const PREDICATES: [&str; 5] =
    ["str.contains", "str.prefixof", "str.suffixof", "str.<", "str.in_re"];
/// The name of a range with an argument that is not a literal. Solvers handle that apart from all
/// other regular expressions.
pub(crate) const OPEN_RANGE: &str = "re.range";
/// The name of all other operators of regular expressions.
pub(crate) const MEMBERSHIP: &str = "str.in_re";

/// Whether an operator tells something about a cause.
pub(crate) fn is_specific(operator: &str) -> bool {
    !BASIC.contains(&operator) && !CONNECTIVES.contains(&operator)
}

pub(crate) fn is_predicate(operator: &str) -> bool {
    PREDICATES.contains(&operator)
}

/// The operator of a term, as a solver's search sees it.
pub(crate) fn operator_of(terms: &Terms, term: TermId) -> Option<&'static str> {
    rewrite_of(terms, term).map(operator_of_rewrite)
}

/// The operator of a term, as a solver's rewriter sees it.
pub(crate) fn rewrite_of(terms: &Terms, term: TermId) -> Option<&'static str> {
    let Head::Operator(operator) = terms.head(term) else { return None };
    let is_literal = |term: TermId| matches!(terms.head(term), Head::Literal(_));
    let is_number = |term| {
        is_literal(term)
            || matches!(
                (terms.head(term), terms.arguments(term)),
                (Head::Operator(op), &[it]) if op.name() == "-" && is_literal(it)
            )
    };
    Some(match operator.name() {
        "str.<=" => "str.<",
        "<=" | ">" | ">=" => "<",
        "distinct" => "=",
        "bvule" | "bvugt" | "bvuge" | "bvslt" | "bvsle" | "bvsgt" | "bvsge" => "bvult",
        "*" if terms.arguments(term).iter().filter(|&&factor| !is_number(factor)).count() < 2 => {
            "+"
        }
        OPEN_RANGE if terms.arguments(term).iter().all(|&it| is_literal(it)) => MEMBERSHIP,
        name => name,
    })
}

/// Each operator of regular expressions has its own rewrites, but one procedure decides them all.
pub(crate) fn operator_of_rewrite(name: &str) -> &str {
    if (name.starts_with("re.") && name != OPEN_RANGE) || name == "str.to_re" {
        MEMBERSHIP
    } else {
        name
    }
}

/// Whether this is the name of a term's operator or of its rewrite.
pub(crate) fn is_named(terms: &Terms, term: TermId, name: &str) -> bool {
    rewrite_of(terms, term).is_some_and(|own| own == name || operator_of_rewrite(own) == name)
}

pub(crate) fn has_named(script: &Script, name: &str) -> bool {
    applications(script).any(|(term, _)| is_named(&script.terms, term, name))
}

pub(crate) fn has_all(script: &Script, names: &Operators) -> bool {
    names.iter().all(|name| has_named(script, name))
}

pub(crate) fn applications(script: &Script) -> impl Iterator<Item = (TermId, &'static str)> {
    let roots = script.commands.iter().flat_map(Command::terms);
    script.terms.subterms(roots).filter_map(|term| Some((term, operator_of(&script.terms, term)?)))
}
