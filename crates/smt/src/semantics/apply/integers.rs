//! The theory of integers: `div` and `mod` are those of the standard, whose remainder is never
//! negative.

use num_bigint::BigInt;
use num_integer::Integer;
use num_traits::{CheckedEuclid, Signed};

use super::super::evaluate::Open;
use super::super::interpretation::Partial;
use super::super::value::Value;
use super::{Rule, numbers};

pub(super) fn rule(name: &str) -> Option<Rule> {
    Some(match name {
        "div" => Rule::Partial(Partial::Div, |call| {
            call.integer(0)?.checked_div_euclid(call.integer(1)?).map(Value::Int).ok_or(Open::Free)
        }),
        "mod" => Rule::Partial(Partial::Mod, |call| {
            call.integer(0)?.checked_rem_euclid(call.integer(1)?).map(Value::Int).ok_or(Open::Free)
        }),
        "abs" => Rule::Strict(|call| Ok(Value::Int(call.integer(0)?.abs()))),
        "divisible" => Rule::Strict(|call| {
            let divisor = BigInt::from(call.index(0)?);
            Ok(Value::Bool(call.integer(0)?.is_multiple_of(&divisor)))
        }),
        _ => return numbers::rule::<BigInt>(name),
    })
}
