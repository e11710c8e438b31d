//! Functions as arrays. A body that compares its parameter with ground values alone is constant on
//! all other values.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use num_bigint::BigInt;
use rustc_hash::FxHashSet;

use super::super::interpretation::Function;
use super::super::value::{Array, Value, all_values, mentions_languages};
use super::quantifier::lambda_parameters;
use super::verbatim::array_function;
use super::{DEEPEST_NESTING, Evaluator, Open, Outcome};
use crate::smtlib::sort::Sort;
use crate::smtlib::symbol::Symbol;
use crate::smtlib::term::{Head, TermId};

impl Evaluator<'_> {
    /// The array that maps each value of the parameter to that of the body, in the current context.
    pub(super) fn tabulate(&mut self, parameter: (Symbol, Sort), body: TermId) -> Outcome {
        let (name, index) = parameter;
        if mentions_languages(index) {
            return Err(Open::Unsupported(Symbol::new("lambda")));
        }
        let mut entries = BTreeMap::new();
        let default;
        if let Some(all) = all_values(index, self.limits.assignments) {
            for value in all {
                let outcome = self.with(name, value.clone(), body)?;
                entries.insert(value, outcome);
            }
            default = entries.values().next().cloned().ok_or(Open::GaveUp("an empty sort"))?;
        } else {
            let compared = self.compared_with(name, body)?;
            let other = other_value(index, &compared)
                .ok_or(Open::GaveUp("an array over a sort of few values"))?;
            default = self.with(name, other, body)?;
            for value in compared {
                let outcome = self.with(name, value.clone(), body)?;
                entries.insert(value, outcome);
            }
        }
        let element = default.sort();
        if entries.iter().any(|(at, value)| at.sort() != index || value.sort() != element) {
            return Err(Open::GaveUp("a function with values of several sorts"));
        }
        Ok(Value::Array(Arc::new(Array::new(index, element, default, entries))))
    }

    /// The element at an index of an array that is no value: of a constant that the interpretation
    /// gives as a function of another kind, such as `(lambda ((i Int)) (< i 12))`.
    pub(super) fn selected(&mut self, array: TermId, outcomes: Vec<Outcome>) -> Outcome {
        let (Head::Constant(name), [why, index]) = (self.terms().head(array), outcomes.as_slice())
        else {
            return outcomes.into_iter().find(Result::is_err).unwrap_or(Err(Open::Quantifier));
        };
        let interpretation = self.interpretation;
        let Some(Function::Body { parameters, body }) = interpretation.function(name) else {
            return why.clone();
        };
        let terms = interpretation.terms();
        let as_array = match terms.head(*body) {
            Head::Verbatim(text) => {
                array_function(text).and_then(|function| interpretation.function(function))
            }
            _ => None,
        };
        let (index_name, inside) = match (as_array, lambda_parameters(terms.parts(*body).binders)) {
            _ if !parameters.is_empty() => return why.clone(),
            (Some(Function::Body { parameters, body }), _) if parameters.len() == 1 => {
                (parameters[0].0, *body)
            }
            (None, Some(&[(index_name, _)])) => (index_name, terms.arguments(*body)[0]),
            _ => return why.clone(),
        };
        self.instance(inside, std::iter::once((index_name, index.clone())))
    }

    /// The term's value where the variable has this one.
    pub(super) fn with(&mut self, name: Symbol, value: Value, term: TermId) -> Outcome {
        self.work.take_steps(1)?;
        self.scopes().open(std::iter::once((name, Ok(value))));
        let outcome = self.run(term);
        self.scopes().close();
        outcome
    }

    /// The values that a variable is compared with in a term where nothing else is done with it.
    fn compared_with(&mut self, name: Symbol, root: TermId) -> Result<BTreeSet<Value>, Open> {
        let terms = self.terms();
        let occurs = |term: TermId| terms.free(term).any(|(free, _)| free == name);
        let is_variable = |term: TermId| terms.head(term) == Head::Bound(name);
        let unsupported = Err(Open::Unsupported(Symbol::new("lambda")));
        if is_variable(root) {
            return unsupported;
        }
        let (mut found, mut seen, mut stack) = (BTreeSet::new(), FxHashSet::default(), vec![root]);
        while let Some(term) = stack.pop() {
            if !occurs(term) || !seen.insert(term) {
                continue;
            }
            self.work.take_steps(1)?;
            let arguments = terms.arguments(term);
            if !arguments.iter().any(|&argument| is_variable(argument)) {
                stack.extend_from_slice(arguments);
                continue;
            }
            match (terms.head(term), arguments) {
                (Head::Operator(op), &[left, right])
                    if op.name() == "=" && (!occurs(left) || !occurs(right)) =>
                {
                    let other = if is_variable(left) { right } else { left };
                    found.insert(self.run(other)?);
                }
                (Head::Function(callee), _) => {
                    for (place, &argument) in arguments.iter().enumerate() {
                        if is_variable(argument) {
                            found.append(&mut self.compared_inside(callee, place)?);
                        } else {
                            stack.push(argument);
                        }
                    }
                }
                _ => return unsupported,
            }
        }
        Ok(found)
    }

    /// The values that one parameter of a function of the interpretation is compared with in its
    /// body.
    fn compared_inside(&mut self, function: Symbol, place: usize) -> Result<BTreeSet<Value>, Open> {
        let interpretation = self.interpretation;
        match interpretation.function(function) {
            Some(Function::Body { parameters, body })
                if place < parameters.len() && self.nesting < DEEPEST_NESTING =>
            {
                self.nesting += 1;
                let compared = self.in_model(|it| it.compared_with(parameters[place].0, *body));
                self.nesting -= 1;
                compared
            }
            _ => Err(Open::Unsupported(Symbol::new("lambda"))),
        }
    }
}

/// A value of the sort that is none of these, if it is easy to find.
fn other_value(sort: Sort, values: &BTreeSet<Value>) -> Option<Value> {
    // Numbers and bit-vectors are ordered as values, so that the last is the greatest.
    match (sort, values.last()) {
        (_, None) => Value::default_of(sort),
        (_, Some(Value::Int(greatest))) => Some(Value::Int(greatest + 1)),
        (_, Some(Value::Real(greatest))) => Some(Value::Real(greatest + BigInt::from(1))),
        (_, Some(Value::String(_))) => {
            let length = |it: &Value| if let Value::String(text) = it { text.len() } else { 0 };
            Some(Value::string(&"a".repeat(values.iter().map(length).max()? + 1)))
        }
        (_, Some(Value::BitVector(bits))) => (0..=values.len() as u64)
            .map(|number| Value::bits(bits.width(), number))
            .find(|candidate| !values.contains(candidate)),
        (_, Some(Value::Abstract(..))) => Some(Value::Abstract(sort, Symbol::new("any other"))),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::super::tests::under;
    use super::*;

    /// Whether `a` is 4 but for these stores, if the model gives it as a `lambda` of `i` with this
    /// body.
    fn is_stored(index: &str, body: &str, stores: &[&str], definitions: &str) -> Outcome {
        let sort = format!("(Array {index} Int)");
        let stored = stores
            .iter()
            .fold(format!("((as const {sort}) 4)"), |array, at| format!("(store {array} {at})"));
        under(
            &format!(
                "(declare-sort A 0)(declare-fun e () A)(declare-fun a () {sort})\
                 (assert (= a {stored}))"
            ),
            &format!("{definitions}(define-fun a () {sort} (lambda ((i {index})) {body}))"),
        )
    }

    #[test]
    fn a_function_that_only_compares_its_parameter_is_an_array() {
        let definitions =
            "(define-fun e () A (as @A_0 A))(define-fun k ((j Int) (b Bool)) Int (ite b 9 4))";
        for (index, body, stores) in [
            ("Int", "4", vec![]),
            ("Int", "(ite (= i 1) 5 (ite (= 2 i) 6 4))", vec!["1 5", "2 6"]),
            ("Int", "(ite (= i 1) 5 (let ((i 3)) (+ i 1)))", vec!["1 5"]),
            ("Int", "(k i (= i 5))", vec!["5 9"]),
            ("Real", "(ite (= i 1.0) 5 (ite (= i 2.0) 6 4))", vec!["1.0 5", "2.0 6"]),
            ("String", r#"(ite (= i "a") 5 4)"#, vec![r#""a" 5"#]),
            ("(_ BitVec 16)", "(ite (= i #x0000) 5 4)", vec!["#x0000 5"]),
            ("A", "(ite (= i e) 5 4)", vec!["e 5"]),
        ] {
            assert_eq!(
                is_stored(index, body, &stores, definitions),
                Ok(Value::Bool(true)),
                "{body}"
            );
        }
    }

    #[test]
    fn calls_are_followed_however_many_they_are_but_not_without_end() {
        let calls: Vec<String> = (0..70).map(|number| format!("(k i {number})")).collect();
        let sum = format!("(+ 4 {})", calls.join(" "));
        assert_eq!(
            is_stored("Int", &sum, &[], "(define-fun k ((j Int) (n Int)) Int 0)"),
            Ok(Value::Bool(true))
        );
        let endless = is_stored("Int", "(k i)", &[], "(define-fun k ((j Int)) Int (k j))");
        assert_eq!(endless, Err(Open::Unsupported(Symbol::new("lambda"))));
    }

    #[test]
    fn a_function_that_does_not_fit_its_declaration_makes_no_array() {
        let script = "(declare-fun f (Int Int) Int)(declare-fun a () (Array Int Int))\
                      (assert (= a ((as const (Array Int Int)) 4)))";
        let array = "(define-fun a () (Array Int Int) (lambda ((i Int)) (ite (= i 1) (f 0 i) 4)))";
        for (function, why) in [
            ("(define-fun f ((j Int)) Int 4)", Open::Unsupported(Symbol::new("lambda"))),
            (
                "(define-fun f ((j Int) (n Real)) Bool true)",
                Open::GaveUp("a function with values of several sorts"),
            ),
        ] {
            assert_eq!(under(script, &format!("{function}{array}")), Err(why), "{function}");
        }
    }

    #[test]
    fn an_array_that_is_no_value_has_elements_if_it_is_a_function_of_the_index_alone() {
        let script = "(declare-fun c () (Array Int Bool))(assert (select c 3))";
        let with = |function: &str| {
            under(script, &format!("(define-fun c () (Array Int Bool) (_ as-array k)){function}"))
        };
        assert_eq!(with("(define-fun k ((i Int)) Bool (< i 12))"), Ok(Value::Bool(true)));
        assert_eq!(
            with("(define-fun k ((i Int) (j Int)) Bool (= i 3))"),
            Err(Open::Unsupported(Symbol::new("as-array")))
        );
        let defined = "(define-fun c () (Array Int Bool) ((as const (Array Int Bool)) (= (sin 1.0) 0.5)))\
                       (assert (select c 3))";
        let namesake = "(define-fun c ((j Int)) (Array Int Bool) (lambda ((i Int)) (< i 12)))";
        std::assert_matches!(under(defined, namesake), Err(Open::Unsupported(_)));
    }
}
