//! The part of a solver in which it is stuck or gives up. One change in a solver makes it loop in
//! many functions, but mostly in one component.

use std::collections::BTreeMap;
use std::fmt;

use serde::{Deserialize, Serialize};

use super::stacks::{self, Stacks, theory_of};
use msf_support::markdown::code;

/// A theory solver with less than this share of the samples is not where the solver is stuck.
const LEAST_SHARE: f64 = 0.2;
/// Parts of the names of the functions that instantiate quantifiers.
const QUANTIFIERS: &[&str] =
    &["qm_plugin::check_model", "model_checker::", "qi_queue::", "QuantifiersEngine::check"];
/// The procedures that work by giving ever more constraints to the arithmetic solver, the outermost
/// first.
const CALLERS_OF_ARITHMETIC: [(Component, &[&str]); 3] = [
    (Component::Optimisation, &["opt::"]),
    (Component::Quantifiers, QUANTIFIERS),
    (Component::NonlinearArithmetic, &["nla::", "nlsat::", "::nl::"]),
];

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Component {
    Strings,
    Arithmetic,
    NonlinearArithmetic,
    Optimisation,
    Arrays,
    BitVectors,
    FloatingPoint,
    Quantifiers,
    /// Another theory, a class, or a reason for `unknown`, in the solver's own words.
    #[serde(untagged)]
    Other(String),
}

impl Component {
    /// The theory solver with the most samples, or else the class of the looping function.
    pub(crate) fn stuck_in(stacks: &Stacks) -> Option<Component> {
        let mut shares = BTreeMap::<Component, f64>::new();
        for (stack, share) in stacks.named() {
            if let Some(component) = Component::of_stack(&stack) {
                *shares.entry(component).or_default() += share;
            }
        }

        let busiest = shares.into_iter().max_by(|one, other| one.1.total_cmp(&other.1));
        match busiest {
            Some((Component::Arithmetic, LEAST_SHARE..)) => {
                Some(Component::using_arithmetic(stacks))
            }
            Some((component, LEAST_SHARE..)) => Some(component),
            _ => Some(Component::Other(class_of(stacks.looping_function()?).to_owned())),
        }
    }

    fn using_arithmetic(stacks: &Stacks) -> Component {
        let share = |parts: &[&str]| -> f64 {
            stacks.named().filter(|(stack, _)| has_any(stack, parts)).map(|(_, share)| share).sum()
        };
        let caller = CALLERS_OF_ARITHMETIC
            .into_iter()
            .find(|(_, parts)| share(parts) >= stacks::LEAST_SHARE);
        caller.map_or(Component::Arithmetic, |(component, _)| component)
    }

    /// `None` if the solver's reason for `unknown` points at nothing.
    pub(crate) fn giving_up(reason: &str) -> Option<Component> {
        let words: Vec<&str> = reason.split(['(', ')', ' ']).filter(|it| !it.is_empty()).collect();
        match words[..] {
            [] | [.., "unknown" | "incomplete"] | ["query", _, "of", _] => None,
            [.., "incomplete", "theory", name] | [.., "incomplete", name] => {
                Some(Component::named(name))
            }
            _ => Some(Component::Other(reason.to_owned())),
        }
    }

    /// The outermost theory counts, because it may start a solver of its own. So does the search
    /// for instances of quantifiers.
    fn of_stack(stack: &[&str]) -> Option<Component> {
        let instantiates = |function: &str| has_any(&[function], QUANTIFIERS);
        let outermost = stack.iter().find(|it| instantiates(it) || theory_of(it).is_some())?;
        let Some(theory) = theory_of(outermost) else { return Some(Component::Quantifiers) };

        let (_, name) = theory.split_once("::theory")?;
        name.split([':', '_', '<']).find(|word| !word.is_empty()).map(Component::named)
    }

    /// The theory that Z3 or cvc5 calls so in its code or in a reason.
    fn named(theory: &str) -> Component {
        match theory {
            "seq" | "nseq" | "str" | "char" | "strings" => Component::Strings,
            "arith" | "lra" | "arithmetic" => Component::Arithmetic,
            "array" | "arrays" => Component::Arrays,
            "bv" => Component::BitVectors,
            "fp" | "fpa" => Component::FloatingPoint,
            "quantifiers" => Component::Quantifiers,
            other => Component::Other(other.to_owned()),
        }
    }
}

/// The class or namespace of a function, or else its name. The arguments of a template may name
/// other classes.
pub(crate) fn class_of(function: &str) -> &str {
    let mut depth = 0;
    for (place, character) in function.char_indices().rev() {
        match character {
            '>' => depth += 1,
            '<' if depth > 0 => depth -= 1,
            ':' if depth == 0 && function[place..].starts_with("::") => return &function[..place],
            _ => {}
        }
    }

    // Only the name of an operator such as `>` leaves a bracket open.
    function.split_once("::operator").map_or(function, |(class, _)| class)
}

fn has_any(stack: &[&str], parts: &[&str]) -> bool {
    stack.iter().any(|function| parts.iter().any(|part| function.contains(part)))
}

/// A few words of Markdown.
impl fmt::Display for Component {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Component::Strings => f.write_str("the string solver"),
            Component::Arithmetic => f.write_str("the arithmetic solver"),
            Component::NonlinearArithmetic => f.write_str("the nonlinear solver"),
            Component::Optimisation => f.write_str("the optimiser"),
            Component::Arrays => f.write_str("the array solver"),
            Component::BitVectors => f.write_str("the bit-vector solver"),
            Component::FloatingPoint => f.write_str("the floating-point solver"),
            Component::Quantifiers => f.write_str("quantifier instantiation"),
            Component::Other(name) => f.write_str(&code(name)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::stacks::tests::stacks;
    use super::*;

    #[test]
    fn a_loop_and_an_unknown_in_one_theory_solver_have_one_component() {
        let sampled = stacks(&[
            ("smt::context::check;smt::theory_nseq::final_check;smt::theory_lra::check", 4),
            ("smt::context::check;smt::theory_nseq::propagate", 3),
            ("smt::context::check;smt::theory_lra::check", 5),
        ]);

        assert_eq!(Component::stuck_in(&sampled), Some(Component::Strings));
        assert_eq!(Component::giving_up("(incomplete (theory nseq))"), Some(Component::Strings));
        assert_eq!(Component::giving_up("incomplete"), None);
    }

    #[test]
    fn code_outside_the_theories_is_named_by_its_class() {
        let of = |stack| Component::stuck_in(&stacks(&[(stack, 9)]));

        assert_eq!(of("main;cvc5::theory::arith::Simplex::check"), Some(Component::Arithmetic));
        assert_eq!(of("main;sat::solver::search"), Some(Component::Other("sat::solver".into())));
        assert_eq!(Component::stuck_in(&Stacks::default()), None);
    }

    #[test]
    fn the_arguments_of_a_template_do_not_name_the_class() {
        assert_eq!(class_of("poly::buffer::add<poly::term, false>"), "poly::buffer");
        assert_eq!(class_of("lp::solver<lp::mpq>::pivot"), "lp::solver<lp::mpq>");
        assert_eq!(class_of("zstring::encode[abi:cxx11]"), "zstring");
        assert_eq!(class_of("sort<lp::mpq>"), "sort<lp::mpq>");
        assert_eq!(class_of("mpq::operator<"), "mpq");
        assert_eq!(class_of("mpq::operator>="), "mpq");
    }

    #[test]
    fn arithmetic_belongs_to_the_procedure_that_keeps_it_busy() {
        let beside =
            |stack| Component::stuck_in(&stacks(&[("smt::theory_lra::propagate", 9), (stack, 1)]));

        assert_eq!(beside("smt::model_checker::check"), Some(Component::Quantifiers));
        assert_eq!(
            beside("smt::theory_lra::check;nla::core::check"),
            Some(Component::NonlinearArithmetic)
        );
        assert_eq!(beside("smt::context::decide"), Some(Component::Arithmetic));
    }

    #[test]
    fn a_theory_that_works_for_the_model_checker_is_not_where_the_solver_is_stuck() {
        let sampled = stacks(&[
            ("smt::model_checker::check;smt::theory_bv::internalize", 3),
            ("smt::model_checker::check;smt::context::decide", 2),
            ("smt::theory_bv::propagate", 2),
        ]);
        assert_eq!(Component::stuck_in(&sampled), Some(Component::Quantifiers));
    }
}
