//! The theory of floating-point numbers.

use std::cmp::Ordering;

use num_bigint::BigInt;
use num_rational::BigRational;
use num_traits::{Signed, Zero};

use super::super::evaluate::{Open, Outcome};
use super::super::value::{BitVector, Float, Format, RoundingMode, Value, scale};
use super::{Call, Rule};

const TOO_WIDE: Open = Open::GaveUp("a floating-point number that is wider than Float128");

pub(super) fn rule(name: &str) -> Option<Rule> {
    if RoundingMode::named(name).is_some() {
        return Some(Rule::Strict(|call| {
            RoundingMode::named(call.op.name()).map(Value::RoundingMode).ok_or(call.unsupported())
        }));
    }

    Some(Rule::Strict(match name {
        "fp" => assemble,
        "+oo" => |call| Ok(Float::infinity(format(call)?, false).into()),
        "-oo" => |call| Ok(Float::infinity(format(call)?, true).into()),
        "+zero" => |call| Ok(Float::zero(format(call)?, false).into()),
        "-zero" => |call| Ok(Float::zero(format(call)?, true).into()),
        "NaN" => |call| Ok(Float::nan(format(call)?).into()),
        "fp.abs" => |call| Ok(call.float(0)?.with_sign(false).into()),
        "fp.neg" => |call| call.float(0).map(|it| it.with_sign(!it.is_negative()).into()),
        "fp.add" => |call| add(call, Exact::of(call, 1)?, Exact::of(call, 2)?),
        "fp.sub" => |call| add(call, Exact::of(call, 1)?, Exact::of(call, 2)?.negate()),
        "fp.mul" => |call| round(call, &Exact::of(call, 1)?.multiply(Exact::of(call, 2)?)),
        "fp.div" => |call| round(call, &Exact::of(call, 1)?.multiply(Exact::of(call, 2)?.invert())),
        "fp.fma" => |call| {
            let product = Exact::of(call, 1)?.multiply(Exact::of(call, 2)?);
            add(call, product, Exact::of(call, 3)?)
        },
        "fp.sqrt" => take_root,
        "fp.rem" => take_remainder,
        "fp.roundToIntegral" => |call| {
            let mode = *call.rounding_mode(0)?;
            round(call, &Exact::of(call, 1)?.map(|it| mode.round_to_integer(it).into()))
        },
        "fp.min" => |call| choose(call, Ordering::Less),
        "fp.max" => |call| choose(call, Ordering::Greater),
        "fp.leq" => |call| compare(call, |a, b| a.compare(b).is_some_and(Ordering::is_le)),
        "fp.lt" => |call| compare(call, |a, b| a.compare(b).is_some_and(Ordering::is_lt)),
        "fp.geq" => |call| compare(call, |a, b| a.compare(b).is_some_and(Ordering::is_ge)),
        "fp.gt" => |call| compare(call, |a, b| a.compare(b).is_some_and(Ordering::is_gt)),
        "fp.eq" => |call| compare(call, |a, b| a.compare(b).is_some_and(Ordering::is_eq)),
        "fp.isNormal" => |call| test(call, Float::is_normal),
        "fp.isSubnormal" => |call| test(call, Float::is_subnormal),
        "fp.isZero" => |call| test(call, Float::is_zero),
        "fp.isInfinite" => |call| test(call, Float::is_infinite),
        "fp.isNaN" => |call| test(call, Float::is_nan),
        "fp.isNegative" => |call| test(call, Float::is_negative),
        "fp.isPositive" => |call| test(call, |it| !it.is_negative() && !it.is_nan()),
        "to_fp" | "to_fp_unsigned" => convert,
        "fp.to_ubv" => |call| convert_to_bits(call, |bits| bits.unsigned().clone().into()),
        "fp.to_sbv" => |call| convert_to_bits(call, BitVector::signed),
        "fp.to_real" => |call| Exact::of(call, 0)?.finite().map(Value::Real),
        "fp.to_ieee_bv" => |call| match call.float(0)? {
            number if number.is_nan() => Err(Open::Free),
            number => Ok(Value::BitVector(number.encode())),
        },
        _ => return None,
    }))
}

/// A result before it is rounded. Zeros and infinities say whether they are negative.
enum Exact {
    NaN,
    Infinity(bool),
    Zero(bool),
    Number(BigRational),
}

impl Exact {
    fn of(call: &Call<'_>, position: usize) -> Result<Self, Open> {
        let number = call.float(position)?;
        let Some(exact) = number.exact() else {
            return Ok(if number.is_nan() {
                Exact::NaN
            } else {
                Exact::Infinity(number.is_negative())
            });
        };

        call.work.pay_for_reading([&Value::Real(exact.clone())])?;
        Ok(Exact::new(exact, number.is_negative()))
    }

    fn new(number: BigRational, zero_is_negative: bool) -> Self {
        if number.is_zero() { Exact::Zero(zero_is_negative) } else { Exact::Number(number) }
    }

    /// The standard leaves the value of the others open.
    fn finite(self) -> Result<BigRational, Open> {
        match self {
            Exact::Number(number) => Ok(number),
            Exact::Zero(_) => Ok(BigRational::zero()),
            Exact::NaN | Exact::Infinity(_) => Err(Open::Free),
        }
    }

    fn is_negative(&self) -> bool {
        match self {
            Exact::NaN => false,
            Exact::Infinity(is_negative) | Exact::Zero(is_negative) => *is_negative,
            Exact::Number(number) => number.is_negative(),
        }
    }

    /// Changes a number. If that becomes 0, it keeps its sign.
    fn map(self, change: impl FnOnce(&BigRational) -> BigRational) -> Self {
        match self {
            Exact::Number(number) => Exact::new(change(&number), number.is_negative()),
            special => special,
        }
    }

    fn negate(self) -> Self {
        self.multiply(Exact::Number(BigInt::from(-1).into()))
    }

    fn invert(self) -> Self {
        match self {
            Exact::Infinity(is_negative) => Exact::Zero(is_negative),
            Exact::Zero(is_negative) => Exact::Infinity(is_negative),
            other => other.map(BigRational::recip),
        }
    }

    fn multiply(self, other: Exact) -> Self {
        let is_negative = self.is_negative() != other.is_negative();
        match (self, other) {
            (Exact::NaN, _)
            | (_, Exact::NaN)
            | (Exact::Infinity(_), Exact::Zero(_))
            | (Exact::Zero(_), Exact::Infinity(_)) => Exact::NaN,
            (Exact::Infinity(_), _) | (_, Exact::Infinity(_)) => Exact::Infinity(is_negative),
            (Exact::Zero(_), _) | (_, Exact::Zero(_)) => Exact::Zero(is_negative),
            (Exact::Number(left), Exact::Number(right)) => Exact::Number(left * right),
        }
    }

    fn round(&self, format: Format, mode: RoundingMode) -> Value {
        Value::from(match self {
            Exact::NaN => Float::nan(format),
            Exact::Infinity(is_negative) => Float::infinity(format, *is_negative),
            Exact::Zero(is_negative) => Float::zero(format, *is_negative),
            Exact::Number(number) => Float::round(format, mode, number),
        })
    }
}

/// The format that the operator's indices name.
fn format(call: &Call<'_>) -> Result<Format, Open> {
    Format::of(call.indices).ok_or(TOO_WIDE)
}

/// Rounds the result of an operator that takes a rounding mode and numbers.
fn round(call: &Call<'_>, exact: &Exact) -> Outcome {
    Ok(exact.round(call.float(1)?.format(), *call.rounding_mode(0)?))
}

fn assemble(call: &Call<'_>) -> Outcome {
    let [sign, exponent, fraction] = [call.bits(0)?, call.bits(1)?, call.bits(2)?];
    let format = Format::of(&[exponent.width(), fraction.width() + 1]).ok_or(TOO_WIDE)?;

    let head = sign.unsigned() << exponent.width() | exponent.unsigned();
    Ok(Float::decode(format, &(head << fraction.width() | fraction.unsigned())).into())
}

fn add(call: &Call<'_>, left: Exact, right: Exact) -> Outcome {
    let has_one_sign = left.is_negative() == right.is_negative();
    let zero_is_negative = if has_one_sign {
        left.is_negative()
    } else {
        *call.rounding_mode(0)? == RoundingMode::Down
    };

    let sum = match (left, right) {
        (Exact::NaN, _) | (_, Exact::NaN) => Exact::NaN,
        (Exact::Infinity(_), Exact::Infinity(_)) if !has_one_sign => Exact::NaN,
        (infinity @ Exact::Infinity(_), _) | (_, infinity @ Exact::Infinity(_)) => infinity,
        (left, right) => Exact::new(left.finite()? + right.finite()?, zero_is_negative),
    };
    round(call, &sum)
}

fn take_root(call: &Call<'_>) -> Outcome {
    // No number of the format, and no middle between two, lies between multiples of this unit.
    let power = call.float(1)?.format().least_power() - 1;
    let root = |number: &BigRational| {
        let square = scale(number, -2 * power).to_integer();
        let below = square.sqrt();

        // So an irrational root rounds like the middle between its two multiples.
        let halves = &below * 2 + u8::from(&below * &below != square);
        scale(&BigRational::from_integer(halves), power - 1)
    };

    match Exact::of(call, 1)? {
        zero @ Exact::Zero(_) => round(call, &zero),
        number if number.is_negative() => round(call, &Exact::NaN),
        number => round(call, &number.map(root)),
    }
}

/// The remainder of IEEE 754: its quotient is rounded to the nearest integer.
fn take_remainder(call: &Call<'_>) -> Outcome {
    let mode = RoundingMode::NearestEven;
    let remainder = match (Exact::of(call, 0)?, Exact::of(call, 1)?) {
        (Exact::Infinity(_), _) | (_, Exact::NaN | Exact::Zero(_)) => Exact::NaN,
        (dividend, Exact::Infinity(_)) => dividend,
        (dividend, Exact::Number(divisor)) => {
            dividend.map(|it| it - &divisor * mode.round_to_integer(&(it / &divisor)))
        }
    };
    Ok(remainder.round(call.float(0)?.format(), mode))
}

fn choose(call: &Call<'_>, wanted: Ordering) -> Outcome {
    let [left, right] = [call.float(0)?, call.float(1)?];
    let is_left = match left.compare(right) {
        Some(Ordering::Equal) if left != right => return Err(Open::Free),
        Some(order) => order == wanted,
        None => right.is_nan(),
    };
    Ok(call.arguments[usize::from(!is_left)].clone())
}

fn compare(call: &Call<'_>, holds: fn(&Float, &Float) -> bool) -> Outcome {
    let numbers = call.all(Call::float)?;
    Ok(Value::Bool(numbers.array_windows().all(|[left, right]| holds(left, right))))
}

fn test(call: &Call<'_>, holds: fn(&Float) -> bool) -> Outcome {
    Ok(Value::Bool(holds(call.float(0)?)))
}

fn convert(call: &Call<'_>) -> Outcome {
    let format = format(call)?;
    let of_integer = |integer: BigInt| Exact::new(integer.into(), false);

    let exact = match call.arguments {
        [Value::BitVector(bits)] => return Ok(Float::decode(format, bits.unsigned()).into()),
        [_, Value::Float(_)] => Exact::of(call, 1)?,
        [_, Value::Real(number)] => Exact::new(number.clone(), false),
        [_, Value::BitVector(bits)] if call.op.name() == "to_fp" => of_integer(bits.signed()),
        [_, Value::BitVector(bits)] => of_integer(bits.unsigned().clone().into()),
        _ => return Err(call.unsupported()),
    };
    Ok(exact.round(format, *call.rounding_mode(0)?))
}

/// The standard leaves the value open unless `read` gives the rounded number back.
fn convert_to_bits(call: &Call<'_>, read: fn(&BitVector) -> BigInt) -> Outcome {
    let width = Some(call.index(0)?).filter(|&it| it <= BitVector::WIDEST).ok_or(TOO_WIDE)?;
    let integer = call.rounding_mode(0)?.round_to_integer(&Exact::of(call, 1)?.finite()?);

    let bits = BitVector::from_integer(width, &integer);
    if read(&bits) == integer { Ok(Value::BitVector(bits)) } else { Err(Open::Free) }
}
