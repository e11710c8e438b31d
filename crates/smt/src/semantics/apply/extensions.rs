//! Operators of single solvers, as far as all that have them agree.

use num_bigint::BigInt;
use num_traits::{Pow, Signed, ToPrimitive, Zero};

use super::super::evaluate::{Open, Outcome};
use super::super::value::Value;
use super::numbers::{MOST_BITS, Number};
use super::{Call, Rule};

pub(super) fn rule(name: &str) -> Option<Rule> {
    Some(Rule::Strict(match name {
        "abs" => |call| Ok(Value::Real(call.real(0)?.abs())),
        "^" | "**" => raise,
        "at-most" => |call| Ok(Value::Bool(count_true(call)? <= call.index(0)? as usize)),
        "at-least" => |call| Ok(Value::Bool(count_true(call)? >= call.index(0)? as usize)),
        "bit2bool" => |call| Ok(Value::Bool(call.bits(0)?.unsigned().bit(call.index(0)?.into()))),
        _ => return super::floats::rule(name),
    }))
}

fn count_true(call: &Call<'_>) -> Result<usize, Open> {
    Ok(call.all(Call::boolean)?.into_iter().filter(|it| **it).count())
}

/// Solvers differ on 0 to the power of 0, and on exponents that are no natural numbers.
fn raise(call: &Call<'_>) -> Outcome {
    let check = |exponent: &BigInt, size: u64, is_zero: bool| match exponent.to_u32() {
        Some(0) if is_zero => Err(Open::Free),
        Some(exponent) if size.saturating_mul(exponent.into()) <= MOST_BITS => Ok(exponent),
        _ => Err(call.unsupported()),
    };

    match call.arguments {
        [Value::Int(base), Value::Int(exponent)] => {
            Ok(Value::Int(Pow::pow(base, check(exponent, base.size(), base.is_zero())?)))
        }
        [Value::Real(base), Value::Real(exponent)] if exponent.is_integer() => {
            Ok(Value::Real(Pow::pow(base, check(exponent.numer(), base.size(), base.is_zero())?)))
        }
        _ => Err(call.unsupported()),
    }
}
