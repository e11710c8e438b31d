//! Numbers: literals, what solvers read as literals, and integers where reals are wanted.

use super::super::lexer::tokens;
use super::super::signature::table;
use super::super::sort::Sort;
use super::super::symbol::Symbol;
use super::super::term::{Head, LiteralKind, TermId};
use super::Parser;

/// The operators of the logics of reals.
const OF_REALS: [&str; 20] = [
    "true", "false", "not", "and", "or", "=>", "xor", "=", "distinct", "ite", "+", "-", "*", "/",
    "<", "<=", ">", ">=", "select", "store",
];

/// Whether a logic has real arithmetic, and no theory with integers.
pub(crate) fn is_of_reals(logic: &str) -> bool {
    let theories = ["QF_", "A", "UF"].iter().fold(logic, |rest, part| rest.trim_prefix(part));
    ["LRA", "NRA", "RDL"].contains(&theories)
}

/// Whether a script has nothing that may need an integer. Z3 takes such terms in any logic, and
/// `reset` ends the logic.
pub(super) fn keeps_to_reals(text: &str) -> bool {
    tokens(text).filter_map(|token| token.symbol_in(text)).all(|word| {
        !["Int", "_", "reset"].contains(&word)
            && (OF_REALS.contains(&word) || table().readings(Symbol::new(word)).is_empty())
    })
}

impl Parser<'_> {
    /// A numeral as a term. A logic of reals has no `to_real`, so there it is a real from the
    /// start.
    pub(super) fn numeral(&mut self, digits: &str) -> TermId {
        let number = self.number(digits, LiteralKind::Numeral);
        if self.has_only_reals { self.real(number) } else { number }
    }

    /// A numeral or decimal from its digits. Leading zeros are dropped, so that equal numbers are
    /// equal terms.
    pub(super) fn number(&mut self, text: &str, kind: LiteralKind) -> TermId {
        let whole = text.find('.').unwrap_or(text.len());
        let digits = text.as_bytes();
        let leading = digits[..whole]
            .iter()
            .take_while(|&&digit| digit == b'0')
            .count()
            .min(whole.saturating_sub(1));
        self.words.clear();
        self.words.extend(digits[leading..].iter().map(|&digit| u32::from(digit)));
        let sort = if kind == LiteralKind::Decimal { Sort::REAL } else { Sort::INT };
        self.terms.literal(kind, sort, &self.words)
    }

    /// `3/8`, which cvc5 reads as a number, is an application of `/`.
    pub(super) fn rational(&mut self, text: &str) -> TermId {
        let (numerator, denominator) = text.split_once('/').unwrap_or((text, "1"));
        let numbers = [numerator, denominator].map(|digits| {
            let number = self.number(digits, LiteralKind::Numeral);
            self.real(number)
        });
        self.terms.applied("/", &numbers).unwrap_or(numbers[0])
    }

    /// `-5`, `-2.5` and `-3/8`, which Z3 or cvc5 read as numbers, are applications of `-`.
    pub(super) fn negative_number(&mut self, text: &str) -> Option<TermId> {
        let digits = text.strip_prefix('-')?;
        let is_natural =
            |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
        if let Some((numerator, denominator)) = digits.split_once('/')
            && is_natural(numerator)
            && is_natural(denominator)
        {
            let number = self.rational(digits);
            return self.terms.applied("-", &[number]);
        }
        let (whole, fraction) = digits.split_once('.').unwrap_or((digits, "0"));
        if !is_natural(whole) || !is_natural(fraction) {
            return None;
        }
        let number = if digits.contains('.') {
            self.number(digits, LiteralKind::Decimal)
        } else {
            self.numeral(digits)
        };
        self.terms.applied("-", &[number])
    }

    /// An integer term as a real one: a numeral becomes a decimal, and so do the numerals of a
    /// constant expression such as `(- 5)`; anything else goes through `to_real`.
    pub(super) fn real(&mut self, term: TermId) -> TermId {
        match self.terms.head(term) {
            Head::Literal(LiteralKind::Numeral) => {
                self.words.clear();
                self.words.extend_from_slice(self.terms.text(term));
                self.words.extend([u32::from(b'.'), u32::from(b'0')]);
                self.terms.literal(LiteralKind::Decimal, Sort::REAL, &self.words)
            }
            Head::Operator(op) if op.name() == "-" && self.terms.arguments(term).len() == 1 => {
                let argument = self.terms.arguments(term)[0];
                let negated = match self.terms.head(argument) {
                    Head::Literal(_) => self.real(argument),
                    _ => return self.through_to_real(term),
                };
                self.terms.applied("-", &[negated]).unwrap_or_else(|| self.through_to_real(term))
            }
            _ => self.through_to_real(term),
        }
    }

    fn through_to_real(&mut self, term: TermId) -> TermId {
        self.terms.applied("to_real", &[term]).unwrap_or(term)
    }
}

#[cfg(test)]
mod tests {
    use crate::smtlib::script::Script;

    #[test]
    fn numerals_are_reals_only_in_a_script_that_keeps_to_its_logic_of_reals() {
        for (written, printed) in [
            ("(= r (ite (< r 0) 1 2))", "(= r (ite (< r 0.0) 1.0 2.0))"),
            ("(= (mod (to_int r) 2) 1)", "(= (mod (to_int r) 2) 1)"),
            ("(= (str.at \"a\" 0) \"a\")", "(= (str.at \"a\" 0) \"a\")"),
        ] {
            let text = format!("(set-logic QF_LRA)(declare-const r Real)(assert {written})");
            let text = Script::read(&text).print();
            assert!(text.contains(printed), "{text}");
        }
    }
}
