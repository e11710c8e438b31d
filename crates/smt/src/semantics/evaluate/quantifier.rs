//! Quantifiers: expanded where the domain is small, decided by a witness or a counterexample where
//! one is found.

use std::collections::BTreeSet;

use num_bigint::BigInt;
use rustc_hash::{FxHashMap, FxHashSet};

use super::super::interpretation::{LAMBDA, mentions_unknown};
use super::super::value::{Value, all_values};
use super::bounds::{Comparison, Relation, necessary};
use super::{Arena, DEEPEST_NESTING, Evaluator, Open, Outcome};
use crate::smtlib::sort::Sort;
use crate::smtlib::symbol::Symbol;
use crate::smtlib::term::{Head, TermId};

/// How many values of a large sort are tried.
const MOST_CANDIDATES: usize = 16;

/// One quantifier while it is decided.
struct Question<'a> {
    binders: &'a [(Symbol, Sort)],
    body: TermId,
    /// The value of the body that decides: `false` of a `forall`, `true` of an `exists`.
    wanted: bool,
    necessary: Vec<Comparison>,
    /// Values to try, for each sort that was asked for.
    candidates: FxHashMap<Sort, Vec<Value>>,
    /// How many more assignments may be tried.
    left: u64,
}

/// The parameters of what stands for a `lambda`; none of a quantifier.
pub(super) fn lambda_parameters(binders: &[(Symbol, Sort)]) -> Option<&[(Symbol, Sort)]> {
    let ((marker, _), parameters) = binders.split_first()?;
    (marker.as_str() == LAMBDA && !parameters.is_empty()).then_some(parameters)
}

impl Evaluator<'_> {
    /// The value of a quantified term in the current context.
    pub(super) fn quantifier(&mut self, term: TermId) -> Outcome {
        let terms = self.terms();
        let binders = terms.parts(term).binders;
        let Some(&body) = terms.arguments(term).first() else { return Err(Open::Quantifier) };
        if self.context().arena == Arena::Model
            && let Some(parameters) = lambda_parameters(binders)
        {
            return match parameters {
                &[parameter] => self.tabulate(parameter, body),
                _ => Err(Open::Unsupported(Symbol::new(LAMBDA))),
            };
        }
        let wanted = terms.head(term) == Head::Exists;
        let mut question = Question {
            binders,
            body,
            wanted,
            necessary: necessary(terms, body, wanted),
            candidates: FxHashMap::default(),
            left: self.limits.assignments,
        };
        // Until it has a value, a variable is open: perhaps the body does not need it.
        self.scopes().open(binders.iter().map(|&(name, _)| (name, Err(Open::Quantifier))));
        let outcome = self.decide(&mut question, 0);
        self.scopes().close();
        outcome
    }

    /// The value of the quantifier where the variables before `position` have their values.
    fn decide(&mut self, question: &mut Question<'_>, position: usize) -> Outcome {
        let outcome = self.run(question.body);
        let Some(&(name, sort)) = question.binders.get(position) else { return outcome };
        if outcome.is_ok() || self.nesting >= DEEPEST_NESTING || self.work.is_used_up() {
            return outcome;
        }
        let (values, complete) = self.domain(question, name, sort);
        // Or the domains of several variables would be listed without end.
        self.work.take_steps(values.len() as u64)?;
        let mut open = (!complete).then_some(Open::Quantifier);
        for value in values {
            if position + 1 == question.binders.len() {
                let Some(left) = question.left.checked_sub(1) else { return Err(Open::Quantifier) };
                question.left = left;
            }
            self.scopes().open(std::iter::once((name, Ok(value))));
            self.nesting += 1;
            let outcome = self.decide(question, position + 1);
            self.nesting -= 1;
            self.scopes().close();
            match outcome {
                Ok(decided) if decided.is_bool(question.wanted) => return Ok(decided),
                Ok(_) => {}
                Err(why) => open = open.or(Some(why)),
            }
        }
        open.map_or(Ok(Value::Bool(!question.wanted)), Err)
    }

    /// Values for a variable, and whether no other value can decide.
    fn domain(
        &mut self,
        question: &mut Question<'_>,
        name: Symbol,
        sort: Sort,
    ) -> (Vec<Value>, bool) {
        if let Some(all) = all_values(sort, self.limits.assignments) {
            return (all, true);
        }
        if let Some(universe) = self.interpretation.universe(sort) {
            return (universe.to_vec(), true);
        }
        let (mut least, mut greatest): (Option<BigInt>, Option<BigInt>) = (None, None);
        let terms = self.terms();
        for comparison in question.necessary.clone() {
            let Comparison { left, relation, right } = comparison;
            let (variable_left, variable_right) =
                (terms.head(left) == Head::Bound(name), terms.head(right) == Head::Bound(name));
            if variable_left == variable_right {
                continue;
            }
            let Ok(bound) = self.run(if variable_left { right } else { left }) else { continue };
            match (relation, bound) {
                (Relation::Equal, bound) if bound.sort() == sort => return (vec![bound], true),
                (_, Value::Int(bound)) => {
                    let strict = i32::from(relation == Relation::Less);
                    if variable_left {
                        let bound = bound - strict;
                        greatest = Some(greatest.map_or(bound.clone(), |known| known.min(bound)));
                    } else {
                        let bound = bound + strict;
                        least = Some(least.map_or(bound.clone(), |known| known.max(bound)));
                    }
                }
                _ => {}
            }
        }
        if let (Sort::INT, Some(least), Some(greatest)) = (sort, &least, &greatest) {
            let count = u64::try_from(greatest - least + 1_u32).ok();
            if greatest < least {
                return (Vec::new(), true);
            }
            if let Some(count) = count.filter(|&count| count <= self.limits.assignments) {
                return ((0..count).map(|offset| Value::Int(least + offset)).collect(), true);
            }
        }
        let ends =
            [least, greatest].into_iter().flatten().map(Value::Int).filter(|_| sort == Sort::INT);
        let find = || self.occurring_values(&[question.body], question.binders, sort);
        let candidates = question.candidates.entry(sort).or_insert_with(find).clone();
        (ends.chain(candidates).collect(), false)
    }

    /// Values of a sort that occur in these terms or in the interpretation, and their neighbours.
    /// Terms that depend on `binders` are skipped.
    pub(super) fn occurring_values(
        &mut self,
        roots: &[TermId],
        binders: &[(Symbol, Sort)],
        sort: Sort,
    ) -> Vec<Value> {
        let terms = self.terms();
        let bound_here: FxHashSet<Symbol> = binders.iter().map(|&(name, _)| name).collect();
        let mut found = BTreeSet::new();
        let mut seen = FxHashSet::default();
        let mut stack = roots.to_vec();
        while let Some(term) = stack.pop()
            && found.len() < MOST_CANDIDATES
            && self.work.take_steps(1).is_ok()
        {
            if !seen.insert(term) {
                continue;
            }
            if terms.sort(term) == sort
                && !terms.free(term).any(|(name, _)| bound_here.contains(&name))
                && let Ok(value) = self.run(term)
            {
                found.insert(value);
            }
            stack.extend_from_slice(terms.arguments(term));
        }
        let values = self.interpretation.values().into_iter().map(|(_, value)| value);
        found.extend(values.filter(|value| value.sort() == sort).cloned());
        // A made-up element of an uninterpreted sort or a datatype may be none of the model's.
        found.extend(Value::default_of(sort).filter(|_| !mentions_unknown(sort)));
        let mut candidates: Vec<Value> = found.into_iter().take(MOST_CANDIDATES).collect();
        if sort == Sort::INT {
            let around = |value: &Value| match value {
                Value::Int(value) => vec![Value::Int(value - 1), Value::Int(value + 1)],
                _ => Vec::new(),
            };
            let neighbours: Vec<Value> = candidates.iter().flat_map(around).collect();
            candidates.extend(neighbours);
            candidates.sort_unstable();
            candidates.dedup();
        }
        candidates
    }
}

#[cfg(test)]
mod tests {
    use super::super::Limits;
    use super::super::tests::{assert_all, limited, under};
    use super::*;

    #[test]
    fn a_lambda_has_its_marker_and_a_parameter() {
        let (marker, x) = ((Symbol::new(LAMBDA), Sort::BOOL), (Symbol::new("x"), Sort::INT));
        assert_eq!(lambda_parameters(&[marker, x]), Some(&[x][..]));
        assert_eq!(lambda_parameters(&[marker]), None);
        assert_eq!(lambda_parameters(&[x, x]), None);
    }

    #[test]
    fn as_many_assignments_are_tried_as_the_limit_allows() {
        let holds = Ok(Value::Bool(true));
        for (term, expected) in [
            ("(forall ((b Bool) (c Bool)) (or (xor b c) (= b c)))", &holds),
            (
                "(forall ((v (_ BitVec 2)) (b Bool)) (= (xor b b) (bvult v v)))",
                &Err(Open::Quantifier),
            ),
            ("(forall ((i Int)) (=> (< 10 i 15) (< 100 (* i i) 225)))", &holds),
            ("(exists ((i Int)) (and (< 10 i 15) (= (* i i) 196)))", &holds),
        ] {
            assert_eq!(
                &limited(term, Limits { assignments: 4, ..Limits::SMALL }),
                expected,
                "{term}"
            );
        }
    }

    #[test]
    fn many_variables_of_a_small_sort_end_with_the_steps() {
        let variables: String =
            ["a", "b", "c", "d", "e", "f"].map(|it| format!("({it} (_ BitVec 8))")).concat();
        assert!(
            limited(&format!("(forall ({variables}) (= (bvadd a f) (bvadd f a)))"), Limits::SMALL)
                .is_err()
        );
    }

    #[test]
    fn witnesses_are_sought_in_the_body_in_the_interpretation_and_at_bounds() {
        assert_all(
            true,
            &[
                r#"(exists ((s String)) (str.prefixof "ab" s))"#,
                r#"(let ((t "ab")) (exists ((s String)) (str.prefixof t s)))"#,
                "(exists ((s String)) (= (str.len s) 0))",
                // The interpretation has 7, and these are next to it.
                "(exists ((i Int)) (= (* i i) 49))",
                "(exists ((i Int)) (= (* i i) 36))",
                "(exists ((i Int)) (= (* i i) 64))",
                "(exists ((i Int) (j Int)) (and (= i 10) (<= (* i i) j)))",
            ],
        );
    }

    #[test]
    fn a_value_of_another_sort_is_not_the_only_one_that_a_variable_can_have() {
        let script = "(declare-fun f (Int) Int)\
                      (assert (exists ((i Int)) (and (= i (f 0)) (distinct i (f 0)))))";
        assert_eq!(under(script, "(define-fun f ((i Int)) Real 0.5)"), Err(Open::Quantifier));
    }
}
