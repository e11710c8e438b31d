//! Operators on values, a theory a file; and the table that finds an operator's rule by its number.

mod arrays;
mod bit_vectors;
mod extensions;
mod floats;
mod integers;
mod numbers;
mod overflow;
mod reals;
mod regexes;
mod sequences;
mod strings;

use std::mem::discriminant;
use std::sync::{Arc, LazyLock};

use num_bigint::BigInt;
use num_rational::BigRational;

pub(super) use strings::too_long;

use super::evaluate::{Open, Outcome};
use super::interpretation::Partial;
use super::regex::Language;
use super::value::{Array, BitVector, Float, RoundingMode, Sequence, Value};
use super::work::Work;
use crate::smtlib::signature::{Op, table};
use crate::smtlib::symbol::Symbol;

/// An operator applied to values.
#[derive(Clone, Copy, Debug)]
pub(super) struct Call<'a> {
    pub(super) op: Op,
    /// The operator's numeral indices.
    pub(super) indices: &'a [u32],
    pub(super) arguments: &'a [Value],
    pub(super) work: &'a Work,
}

/// What computes an operator's value from its arguments' values.
pub(super) type Apply = fn(&Call<'_>) -> Outcome;

/// The operators that may be decided although an argument is open.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Connective {
    And,
    Or,
    /// Right-associative: some antecedent is false, or the last argument true.
    Implies,
    Ite,
}

/// How an operator is evaluated.
#[derive(Clone, Copy, Debug)]
pub(super) enum Rule {
    Connective(Connective),
    /// `=`, which terms decide that are the same.
    Equal,
    /// `distinct`, likewise.
    Distinct,
    /// All arguments first.
    Strict(Apply),
    /// Two arguments, where the result may be free.
    Partial(Partial, Apply),
    /// It has no semantics here yet.
    Unsupported,
}

static RULES: LazyLock<Vec<Rule>> = LazyLock::new(|| {
    let rule = |op: Op| {
        let name = op.name();
        match op.signature().theory.as_str() {
            "Core" => core(name),
            "Ints" => integers::rule(name),
            "Reals" | "Reals_Ints" => reals::rule(name),
            "BitVectors" => bit_vectors::rule(name),
            "ArraysEx" => arrays::rule(name),
            "Strings" => strings::rule(name),
            "Sequences" => sequences::rule(name),
            "FloatingPoint" => floats::rule(name),
            "Extensions" => extensions::rule(name),
            _ => None,
        }
        .unwrap_or(Rule::Unsupported)
    };
    table().operators().map(rule).collect()
});

pub(super) fn rule(op: Op) -> Rule {
    RULES.get(op.index()).copied().unwrap_or(Rule::Unsupported)
}

fn core(name: &str) -> Option<Rule> {
    Some(match name {
        "and" => Rule::Connective(Connective::And),
        "or" => Rule::Connective(Connective::Or),
        "=>" => Rule::Connective(Connective::Implies),
        "ite" => Rule::Connective(Connective::Ite),
        "=" => Rule::Equal,
        "distinct" => Rule::Distinct,
        "true" => Rule::Strict(|_| Ok(Value::Bool(true))),
        "false" => Rule::Strict(|_| Ok(Value::Bool(false))),
        "not" => Rule::Strict(|call| Ok(Value::Bool(!*call.boolean(0)?))),
        "xor" => Rule::Strict(|call| {
            (0..call.arguments.len())
                .try_fold(false, |odd, at| Ok(odd ^ *call.boolean(at)?))
                .map(Value::Bool)
        }),
        _ => return None,
    })
}

/// Whether two values are equal. Arrays over an uninterpreted sort that differ in their defaults
/// alone are equal if all its elements are entries, which values do not tell.
pub(super) fn equal(left: &Value, right: &Value, work: &Work) -> Result<bool, Open> {
    work.pay_for_reading([left, right])?;
    if left == right {
        return Ok(true);
    }
    match (left, right) {
        (Value::Regex(left), Value::Regex(right)) => regexes::equal(left, right, work),
        (Value::Array(left), Value::Array(right)) => arrays::equal(left, right, work),
        (Value::Sequence(left), Value::Sequence(right))
            if left.items.len() == right.items.len() =>
        {
            pairs_equal(left.items.iter().zip(&right.items), work)
        }
        (Value::Constructed(left), Value::Constructed(right))
            if left.constructor == right.constructor =>
        {
            pairs_equal(left.fields.iter().zip(&right.fields), work)
        }
        // Such as an integer where a model should have a real.
        _ if discriminant(left) != discriminant(right) => Err(Open::GaveUp("values of two sorts")),
        _ => Ok(false),
    }
}

/// Whether the values of each pair are equal. A pair that differs decides, though others are open.
fn pairs_equal<'v>(
    pairs: impl Iterator<Item = (&'v Value, &'v Value)>,
    work: &Work,
) -> Result<bool, Open> {
    let mut open = None;
    for (left, right) in pairs {
        match equal(left, right, work) {
            Ok(true) => {}
            Ok(false) => return Ok(false),
            Err(why) => open = Some(why),
        }
    }
    open.map_or(Ok(true), Err)
}

/// Defines the method of [`Call`] that gives an argument as this variant of [`Value`].
macro_rules! argument_of_sort {
    ($method:ident, $variant:ident, $content:ty) => {
        fn $method(&self, position: usize) -> Result<&'a $content, Open> {
            match self.argument(position)? {
                Value::$variant(value) => Ok(value),
                _ => Err(self.unsupported()),
            }
        }
    };
}

/// Arguments by position. One that is missing or of another sort is what only lenient parsing lets
/// through.
impl<'a> Call<'a> {
    /// The operator has no semantics on such arguments.
    pub(super) fn unsupported(&self) -> Open {
        Open::Unsupported(Symbol::new(self.op.name()))
    }

    fn argument(&self, position: usize) -> Result<&'a Value, Open> {
        self.arguments.get(position).ok_or_else(|| self.unsupported())
    }

    argument_of_sort!(boolean, Bool, bool);
    argument_of_sort!(integer, Int, BigInt);
    argument_of_sort!(real, Real, BigRational);
    argument_of_sort!(bits, BitVector, BitVector);
    argument_of_sort!(float, Float, Float);
    argument_of_sort!(rounding_mode, RoundingMode, RoundingMode);
    argument_of_sort!(array, Array, Array);
    argument_of_sort!(text, String, [u32]);
    argument_of_sort!(language, Regex, Language);
    argument_of_sort!(sequence, Sequence, Arc<Sequence>);

    /// All arguments, of one sort.
    fn all<T>(&self, argument: fn(&Self, usize) -> Result<T, Open>) -> Result<Vec<T>, Open> {
        (0..self.arguments.len()).map(|position| argument(self, position)).collect()
    }

    /// A chainable relation: whether each argument is so related to the next.
    fn chained<T>(
        &self,
        argument: fn(&Self, usize) -> Result<T, Open>,
        related: fn(&T, &T) -> bool,
    ) -> Outcome {
        Ok(Value::Bool(self.all(argument)?.array_windows().all(|[one, next]| related(one, next))))
    }

    fn index(&self, position: usize) -> Result<u32, Open> {
        self.indices.get(position).copied().ok_or_else(|| self.unsupported())
    }
}

#[cfg(test)]
mod tests;
