//! The values of literals.

use num_bigint::{BigInt, BigUint};
use num_rational::BigRational;

use super::super::value::{BitVector, Value};
use super::{Open, Outcome};
use crate::smtlib::sort::Sort;
use crate::smtlib::term::LiteralKind;

/// The most digits of a number in the script: to read them all takes time that grows with the
/// square.
pub(super) const MOST_DIGITS: usize = 300_000;
/// The same of a decimal, which is cancelled besides.
const MOST_DECIMAL_DIGITS: usize = 20_000;

pub(super) const TOO_WIDE: &str = "a bit-vector wider than a million bits";

/// The value of a literal, from its text and sort.
pub(super) fn literal(kind: LiteralKind, text: &[u32], sort: Sort) -> Outcome {
    let (radix, most_digits, too_long) = match kind {
        LiteralKind::Binary => (2, BitVector::WIDEST as usize, TOO_WIDE),
        LiteralKind::Hexadecimal => (16, BitVector::WIDEST as usize / 4, TOO_WIDE),
        LiteralKind::Decimal => (10, MOST_DECIMAL_DIGITS, "a decimal of more than 20,000 digits"),
        LiteralKind::Numeral => (10, MOST_DIGITS, "a numeral of more than 300,000 digits"),
        LiteralKind::String => return Ok(Value::String(text.into())),
    };
    if text.len() > most_digits {
        return Err(Open::GaveUp(too_long));
    }

    let digits: Vec<u8> =
        text.iter().filter(|&&digit| digit != u32::from(b'.')).map(|&digit| digit as u8).collect();
    let number =
        BigUint::parse_bytes(&digits, radix).ok_or(Open::GaveUp("a literal without digits"))?;
    Ok(match kind {
        LiteralKind::Numeral if sort == Sort::REAL => {
            Value::Real(BigRational::from_integer(number.into()))
        }
        LiteralKind::Numeral | LiteralKind::String => Value::Int(number.into()),
        LiteralKind::Decimal => {
            let point = text.iter().position(|&digit| digit == u32::from(b'.'));
            let places = point.map_or(0, |point| text.len() - point - 1);
            let denominator = BigInt::from(10).pow(u32::try_from(places).unwrap_or(u32::MAX));
            Value::Real(BigRational::new(number.into(), denominator))
        }
        LiteralKind::Binary => Value::BitVector(BitVector::new(text.len() as u32, number)),
        LiteralKind::Hexadecimal => Value::BitVector(BitVector::new(4 * text.len() as u32, number)),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_literal_is_read_up_to_the_most_digits_of_its_kind() {
        for (kind, most) in [
            (LiteralKind::Decimal, 20_000_usize),
            (LiteralKind::Numeral, 300_000),
            (LiteralKind::Binary, 1 << 20),
            (LiteralKind::Hexadecimal, 1 << 18),
        ] {
            let zeros = vec![u32::from(b'0'); most + 1];
            assert!(literal(kind, &zeros[..most], Sort::UNKNOWN).is_ok(), "{most}");
            std::assert_matches!(
                literal(kind, &zeros, Sort::UNKNOWN),
                Err(Open::GaveUp(_)),
                "{most}"
            );
        }
    }

    #[test]
    fn a_numeral_of_sort_real_is_a_real() {
        let found = literal(LiteralKind::Numeral, &[u32::from(b'7')], Sort::REAL);
        assert_eq!(found, Ok(Value::Real(BigRational::from_integer(7.into()))));
    }
}
