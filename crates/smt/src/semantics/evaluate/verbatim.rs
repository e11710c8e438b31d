//! Identifiers that the parser keeps as they are written: `(as const (Array Int Int))`,
//! `(_ as-array f)`, `(as @A_0 A)`.

use std::sync::Arc;

use num_bigint::BigUint;
use num_traits::ToPrimitive;

use super::super::apply::too_long;
use super::super::interpretation::Function;
use super::super::sequence;
use super::super::value::{Array, BitVector, Value};
use super::literal::{MOST_DIGITS, TOO_WIDE};
use super::{Evaluator, Open, Outcome};
use crate::smtlib::expression::expression_length;
use crate::smtlib::sort::Sort;
use crate::smtlib::symbol::Symbol;

/// The function in `(_ as-array f)`.
pub(in crate::semantics) fn array_function(text: Symbol) -> Option<Symbol> {
    let name = text.as_str().strip_circumfix("(_ as-array", ')')?.trim();
    Some(Symbol::new(name.trim_matches('|')))
}

/// The name in `(as name sort)`.
pub(super) fn qualified_name(text: Symbol) -> Option<Symbol> {
    let inside = text.as_str().strip_prefix("(as ")?;
    let name = &inside[..expression_length(inside)?];
    Some(Symbol::new(name.trim_matches('|')))
}

impl Evaluator<'_> {
    /// The value of such an identifier, applied to these outcomes if there are any.
    pub(super) fn verbatim(
        &mut self,
        text: Symbol,
        sort: Sort,
        mut outcomes: Vec<Outcome>,
    ) -> Outcome {
        let unsupported = Err(Open::Unsupported(text));
        if let ("str.power" | "seq.power", [word, count]) = (text.as_str(), &outcomes[..]) {
            let value = self.repeat(&word.clone()?, &count.clone()?).unwrap_or(unsupported)?;
            return self.with_room(value);
        }

        let Some(inside) = text.as_str().strip_prefix('(') else {
            // A name that nothing declares.
            return Err(Open::Silent(Symbol::new(text.as_str().trim_matches('|'))));
        };
        let mut words = inside.trim_end_matches(')').split_whitespace();
        let (Some(kind), Some(name)) = (words.next(), words.next()) else { return unsupported };
        let arguments = sort.expression().arguments.as_slice();
        match (kind, name, arguments, outcomes.len()) {
            ("as", "const", &[index, element], 1) => {
                let default = outcomes.swap_remove(0)?;
                if default.sort() != element {
                    return unsupported;
                }
                Ok(Value::Array(Arc::new(Array::constant(index, element, default))))
            }
            ("as", "seq.empty", &[element], 0) => Ok(Value::sequence(element, Vec::new())),
            ("as", _, _, 0) if name.starts_with('@') => {
                Ok(Value::Abstract(sort, Symbol::new(name)))
            }
            ("as", _, _, 0) => {
                let value = qualified_name(text).and_then(|it| self.interpretation.value(it));
                value.filter(|value| value.sort() == sort).cloned().ok_or(Open::Unsupported(text))
            }
            ("_", "as-array", _, 0) => array_function(text)
                .map_or(unsupported, |function| self.function_as_array(function)),
            ("_", _, _, 0) => {
                let digits = name.strip_prefix("bv").filter(|digits| digits.len() <= MOST_DIGITS);
                let digits = digits.and_then(|digits| BigUint::parse_bytes(digits.as_bytes(), 10));
                match (digits, words.next().and_then(|width| width.parse().ok())) {
                    (Some(_), Some(width)) if width > BitVector::WIDEST => {
                        Err(Open::GaveUp(TOO_WIDE))
                    }
                    (Some(bits), Some(width)) => Ok(Value::BitVector(BitVector::new(width, bits))),
                    _ => unsupported,
                }
            }
            _ => unsupported,
        }
    }

    /// Z3's models have long words as powers.
    fn repeat(&self, word: &Value, count: &Value) -> Option<Outcome> {
        let Value::Int(count) = count else { return None };
        let count = count.to_usize()?;

        let repeated = match word {
            Value::String(text) => sequence::repeat(text, count).map(|it| Value::String(it.into())),
            Value::Sequence(list) => {
                sequence::repeat(&list.items, count).map(|it| Value::sequence(list.element, it))
            }
            _ => return None,
        };
        let pay = |value| self.work.pay_for_reading([&value]).map(|()| value);
        Some(repeated.map_err(too_long).and_then(pay))
    }

    /// The array of the values of a function of the interpretation, as Boolector's models give
    /// arrays.
    pub(in crate::semantics) fn model_array(&mut self, name: Symbol) -> Outcome {
        self.work.allow(self.limits.steps);
        self.function_as_array(name)
    }

    /// The array of a function's values, as Z3's models give arrays.
    fn function_as_array(&mut self, name: Symbol) -> Outcome {
        match self.interpretation.function(name) {
            Some(Function::Body { parameters, body }) if parameters.len() == 1 => {
                self.in_model(|it| it.tabulate(parameters[0], *body))
            }
            None => Err(Open::Silent(name)),
            Some(_) => Err(Open::Unsupported(Symbol::new("as-array"))),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::semantics::interpretation::Interpretation;
    use crate::smtlib::dialect::Dialect;
    use crate::smtlib::script::Script;

    #[test]
    fn qualified_names_and_indexed_bit_vectors_have_values() {
        let script = Script::read("(assert true)");
        let mut interpretation = Interpretation::new();
        interpretation.set(Symbol::new("x"), Value::int(7));
        let mut evaluator = Evaluator::new(&script, &interpretation);
        let declared = Sort::named(Symbol::new("A"));
        for (text, sort, expected) in [
            ("(as @A_0 A)", declared, Ok(Value::Abstract(declared, Symbol::new("@A_0")))),
            ("(as x Int)", Sort::INT, Ok(Value::int(7))),
            ("(as x A)", declared, Err(Open::Unsupported(Symbol::new("(as x A)")))),
            ("(_ bv5 8)", Sort::UNKNOWN, Ok(Value::bits(8, 5))),
            ("(_ bv5 1048576)", Sort::UNKNOWN, Ok(Value::bits(BitVector::WIDEST, 5))),
            ("(_ bv5 1048577)", Sort::UNKNOWN, Err(Open::GaveUp(TOO_WIDE))),
        ] {
            assert_eq!(evaluator.verbatim(Symbol::new(text), sort, Vec::new()), expected, "{text}");
        }
    }

    #[test]
    fn a_model_may_have_a_long_word_as_a_power() {
        let script = "(declare-const s String)(declare-const q (Seq Int))\
                      (assert (= (str.len s) 60001))(assert (= (seq.nth q 2999) 2))";
        let model = r#"((define-fun s () String (str.++ "b" (str.power "ab" 30000)))
                        (define-fun q () (Seq Int) (seq.power (seq.unit 2) 3000)))"#;
        let script = Script::read(script);
        let given = crate::semantics::model::read(model, "", &script, Dialect::SmtLib26).unwrap();

        let outcomes = super::super::tests::evaluate_assertions(&script, &given);
        assert_eq!(outcomes, vec![Ok(Value::Bool(true)); 2]);
    }
}
