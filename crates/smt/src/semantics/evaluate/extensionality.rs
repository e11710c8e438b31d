//! Tells arrays apart that have no value, such as `(lambda ((i Int)) i)`: two arrays differ if
//! their elements differ at one index. Trying indices never shows that two arrays are equal.

use super::super::apply::equal;
use super::super::value::{Value, all_values, mentions_languages};
use super::{Evaluator, Open};
use crate::smtlib::term::{Head, TermId};

/// An index sort with at most so many values is tried whole.
const MOST_INDICES: u64 = 64;

impl Evaluator<'_> {
    /// Whether some two of these terms are arrays that provably differ, which refutes `=`.
    pub(super) fn any_arrays_differ(&mut self, arrays: &[TermId]) -> bool {
        arrays.array_windows().any(|[one, next]| self.arrays_differ(*one, *next))
    }

    /// Whether every two of these terms are arrays that provably differ, which proves `distinct`.
    pub(super) fn all_arrays_differ(&mut self, arrays: &[TermId]) -> bool {
        arrays.iter().enumerate().all(|(position, &left)| {
            arrays[position + 1..].iter().all(|&right| self.arrays_differ(left, right))
        })
    }

    fn arrays_differ(&mut self, left: TermId, right: TermId) -> bool {
        let ("Array", _, &[index_sort, _]) = self.terms().sort(left).split() else {
            return false;
        };
        if mentions_languages(index_sort) || self.work.is_used_up() {
            return false;
        }

        let indices = all_values(index_sort, MOST_INDICES)
            .unwrap_or_else(|| self.occurring_values(&[left, right], &[], index_sort));
        indices.iter().any(|index| {
            let elements = self.element(left, index).zip(self.element(right, index));
            elements.is_some_and(|(one, other)| {
                one.sort() == other.sort() && equal(&one, &other, &self.work) == Ok(false)
            })
        })
    }

    /// The element of an array term at an index, if it can be found.
    fn element(&mut self, mut array: TermId, index: &Value) -> Option<Value> {
        let terms = self.terms();
        loop {
            self.work.take_steps(1).ok()?;
            let outcome = self.run(array);
            if let Ok(Value::Array(value)) = &outcome {
                return Some(value.select(index).clone());
            }

            let parts = terms.parts(array);
            match (parts.head, parts.arguments, parts.binders) {
                (Head::Operator(op), &[inner, at, stored], _) if op.name() == "store" => {
                    let at = self.run(at).ok().filter(|at| at.sort() == index.sort())?;
                    if equal(&at, index, &self.work).ok()? {
                        return self.run(stored).ok();
                    }
                    array = inner;
                }
                (Head::Binder(binder), &[body], &[(name, _)]) if binder.as_str() == "lambda" => {
                    return self.with(name, index.clone(), body).ok();
                }
                (Head::Constant(_), ..) if matches!(outcome, Err(Open::Unsupported(_))) => {
                    return self.selected(array, vec![outcome, Ok(index.clone())]).ok();
                }
                _ => return None,
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::tests::under;
    use super::*;

    fn truth(assertion: &str) -> Option<bool> {
        let assertion = assertion.replace("ID", "(lambda ((i Int)) i)");
        let script = format!("(declare-const a (Array Int Int))(assert {assertion})");
        let model = "(define-fun a () (Array Int Int) (lambda ((x Int)) (* 2 x)))";
        under(&script, model).ok().map(|value| value == Value::Bool(true))
    }

    #[test]
    fn one_differing_index_tells_arrays_apart() {
        assert_eq!(truth("(= (lambda ((i Int)) 0) (store ID 0 0))"), Some(false));
        assert_eq!(truth("(= ID (store ID 700 3))"), Some(false));
        assert_eq!(truth("(= a ID)"), Some(false));
        assert_eq!(truth("(distinct a (store ID 0 0) ((as const (Array Int Int)) 0))"), Some(true));
    }

    #[test]
    fn arrays_that_agree_on_the_tried_indices_stay_open() {
        assert_eq!(truth("(= ID (store ID 3 3))"), None);
        assert_eq!(truth("(distinct a ID (lambda ((i Int)) (+ i i)))"), None);
        assert_eq!(truth("(= ID (store ID (div 1 0) 3))"), None);
    }
}
