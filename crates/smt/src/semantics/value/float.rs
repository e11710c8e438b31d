//! Floating-point numbers of any format, as IEEE 754 defines them. An operation computes the exact
//! rational result, and [`Float::round`] rounds it once.

use std::cmp::Ordering;

use num_bigint::{BigInt, BigUint};
use num_rational::BigRational;
use num_traits::{One, Signed, ToPrimitive, Zero};

use super::BitVector;
use crate::smtlib::sort::Sort;
use crate::smtlib::symbol::Symbol;

/// Exact values have up to 2 to the power of this many bits. `Float128` has 15.
const MOST_EXPONENT_BITS: u32 = 15;
const MOST_SIGNIFICAND_BITS: u32 = 4096;

#[derive(Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Debug)]
pub enum RoundingMode {
    NearestEven,
    NearestAway,
    Up,
    Down,
    TowardZero,
}

impl RoundingMode {
    const ALL: [Self; 5] =
        [Self::NearestEven, Self::NearestAway, Self::Up, Self::Down, Self::TowardZero];

    pub(crate) fn name(self) -> &'static str {
        ["RNE", "RNA", "RTP", "RTN", "RTZ"][self as usize]
    }

    pub(crate) fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|mode| mode.name() == name)
    }

    pub(crate) fn round_to_integer(self, number: &BigRational) -> BigInt {
        let below = number.floor().to_integer();
        if number.is_integer() {
            return below;
        }

        let twice_rest = (number.numer() - &below * number.denom()) << 1_u32;
        let goes_up = match (self, twice_rest.cmp(number.denom())) {
            (Self::Up, _) => true,
            (Self::Down, _) => false,
            (Self::TowardZero, _) => number.is_negative(),
            (Self::NearestEven, Ordering::Equal) => below.bit(0),
            (Self::NearestAway, Ordering::Equal) => number.is_positive(),
            (_, side) => side.is_gt(),
        };
        below + u8::from(goes_up)
    }

    /// Whether a number of this sign that is too large becomes an infinity.
    fn overflows(self, is_negative: bool) -> bool {
        match self {
            Self::NearestEven | Self::NearestAway => true,
            Self::Up => !is_negative,
            Self::Down => is_negative,
            Self::TowardZero => false,
        }
    }
}

/// The indices of `(_ FloatingPoint eb sb)`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Debug)]
pub struct Format {
    exponent_bits: u32,
    /// With the hidden bit.
    precision: u32,
}

impl Format {
    /// `None` if its numbers are too long to compute with.
    pub(crate) fn of(indices: &[u32]) -> Option<Self> {
        match *indices {
            [exponent_bits @ 2..=MOST_EXPONENT_BITS, precision @ 2..=MOST_SIGNIFICAND_BITS] => {
                Some(Format { exponent_bits, precision })
            }
            _ => None,
        }
    }

    pub(crate) fn sort(self) -> Sort {
        Sort::new(Symbol::new("FloatingPoint"), &[self.exponent_bits, self.precision], &[])
    }

    pub(crate) fn width(self) -> u32 {
        self.exponent_bits + self.precision
    }

    fn fraction_bits(self) -> u32 {
        self.precision - 1
    }

    /// The stored exponent of infinities and of NaN.
    fn top_exponent(self) -> u32 {
        (1 << self.exponent_bits) - 1
    }

    /// The power of 2 that is the least positive number.
    pub(crate) fn least_power(self) -> i64 {
        let bias = i64::from(self.top_exponent() / 2);
        1 - bias - i64::from(self.fraction_bits())
    }
}

/// SMT-LIB has one NaN, so equal numbers have equal bits.
#[derive(Clone, PartialEq, Eq, Hash, PartialOrd, Ord, Debug)]
pub struct Float {
    format: Format,
    is_negative: bool,
    /// The stored exponent, followed by the fraction. A greater magnitude has a greater number.
    bits: BigUint,
}

impl Float {
    pub(crate) fn zero(format: Format, is_negative: bool) -> Self {
        Float { format, is_negative, bits: BigUint::zero() }
    }

    pub(crate) fn infinity(format: Format, is_negative: bool) -> Self {
        let bits = BigUint::from(format.top_exponent()) << format.fraction_bits();
        Float { format, is_negative, bits }
    }

    pub(crate) fn nan(format: Format) -> Self {
        let infinity = Float::infinity(format, false);
        Float { bits: infinity.bits + 1_u32, ..infinity }
    }

    /// The number with this encoding of IEEE 754.
    pub(crate) fn decode(format: Format, encoding: &BigUint) -> Self {
        let place = u64::from(format.width() - 1);
        let mut bits = encoding.clone();
        bits.set_bit(place, false);

        let number = Float { format, is_negative: encoding.bit(place), bits };
        if number.is_nan() { Float::nan(format) } else { number }
    }

    /// Rounds a number other than 0.
    pub(crate) fn round(format: Format, mode: RoundingMode, exact: &BigRational) -> Self {
        // The last place has this power of 2.
        let power =
            (log2(&exact.abs()) - i64::from(format.fraction_bits())).max(format.least_power());
        let significand = mode.round_to_integer(&scale(exact, -power));

        // The hidden bit adds 1 to the exponent, and so does a carry from rounding.
        let steps = BigUint::from(power.abs_diff(format.least_power()));
        let bits = (steps << format.fraction_bits()) + significand.magnitude();

        let is_negative = exact.is_negative();
        let infinity = Float::infinity(format, is_negative);
        if bits < infinity.bits {
            Float { format, is_negative, bits }
        } else if mode.overflows(is_negative) {
            infinity
        } else {
            Float { bits: infinity.bits - 1_u32, ..infinity }
        }
    }

    pub(crate) fn format(&self) -> Format {
        self.format
    }

    /// NaN has no sign.
    pub(crate) fn is_negative(&self) -> bool {
        self.is_negative
    }

    #[must_use]
    pub(crate) fn with_sign(&self, is_negative: bool) -> Self {
        Float { is_negative: is_negative && !self.is_nan(), ..self.clone() }
    }

    fn exponent(&self) -> u32 {
        (&self.bits >> self.format.fraction_bits()).to_u32().unwrap_or_default()
    }

    fn fraction(&self) -> BitVector {
        BitVector::new(self.format.fraction_bits(), self.bits.clone())
    }

    /// The arguments of `fp`: sign, exponent and fraction.
    pub(crate) fn split(&self) -> [BitVector; 3] {
        let sign = BitVector::new(1, u8::from(self.is_negative).into());
        [sign, BitVector::new(self.format.exponent_bits, self.exponent().into()), self.fraction()]
    }

    pub(crate) fn encode(&self) -> BitVector {
        let sign = BigUint::from(u8::from(self.is_negative)) << (self.format.width() - 1);
        BitVector::new(self.format.width(), sign | &self.bits)
    }

    pub(crate) fn is_nan(&self) -> bool {
        self.bits > Float::infinity(self.format, false).bits
    }

    pub(crate) fn is_infinite(&self) -> bool {
        self.bits == Float::infinity(self.format, false).bits
    }

    pub(crate) fn is_zero(&self) -> bool {
        self.bits.is_zero()
    }

    pub(crate) fn is_subnormal(&self) -> bool {
        self.exponent() == 0 && !self.is_zero()
    }

    pub(crate) fn is_normal(&self) -> bool {
        (1..self.format.top_exponent()).contains(&self.exponent())
    }

    /// `None` for NaN and the infinities.
    pub(crate) fn exact(&self) -> Option<BigRational> {
        let exponent = self.exponent();
        if exponent == self.format.top_exponent() {
            return None;
        }

        let hidden = BigUint::from(u8::from(exponent > 0)) << self.format.fraction_bits();
        let significand = BigInt::from(hidden + self.fraction().unsigned());
        let significand = if self.is_negative { -significand } else { significand };

        let power = self.format.least_power() + i64::from(exponent.saturating_sub(1));
        Some(scale(&significand.into(), power))
    }

    /// The order of IEEE 754, in which both zeros are equal, and NaN has no place.
    pub(crate) fn compare(&self, other: &Float) -> Option<Ordering> {
        let key = |it: &Float| {
            let magnitude = BigInt::from(it.bits.clone());
            if it.is_negative { -magnitude } else { magnitude }
        };
        (!self.is_nan() && !other.is_nan()).then(|| key(self).cmp(&key(other)))
    }
}

/// The number times 2 to this power.
pub(crate) fn scale(number: &BigRational, power: i64) -> BigRational {
    let factor = BigInt::one() << power.unsigned_abs();
    if power < 0 { number / factor } else { number * factor }
}

/// The greatest power of 2 that does not exceed a positive number.
fn log2(number: &BigRational) -> i64 {
    let at_most = number.numer().bits().cast_signed() - number.denom().bits().cast_signed();
    at_most - i64::from(*number < scale(&BigRational::one(), at_most))
}
