//! The literals of SMT-LIB's lexicon. Most are small, so that they meet.

use rand::RngExt;

use super::draft::Draft;
use crate::smtlib::sort::Sort;

/// Few letters make strings overlap, and digits make them numbers.
const LETTERS: [char; 6] = ['a', 'a', 'b', 'c', '0', '1'];

impl Draft<'_> {
    /// `None` if the sort has no literals.
    pub(super) fn literal(&mut self, sort: Sort) -> Option<String> {
        let is_negative = self.chance(0.2);
        let signed = |number: String| if is_negative { format!("(- {number})") } else { number };
        Some(match sort {
            Sort::BOOL => self.chance(0.5).to_string(),
            Sort::INT => signed(self.magnitude().to_string()),
            Sort::REAL => {
                signed(format!("{}.{}", self.magnitude(), if self.chance(0.2) { 5 } else { 0 }))
            }
            Sort::STRING => {
                let length = self.magnitude().min(12);
                format!(
                    "\"{}\"",
                    (0..length).filter_map(|_| self.one_of(&LETTERS)).collect::<String>()
                )
            }
            _ => {
                let (width, bits) = (
                    sort.width()?,
                    if self.chance(0.2) { self.rng.random() } else { self.magnitude() },
                );
                let digit = |place| {
                    if (place < 64 && bits >> place & 1 == 1) == is_negative { '0' } else { '1' }
                };
                format!("#b{}", (0..width).rev().map(digit).collect::<String>())
            }
        })
    }

    /// One that solvers take where they want a literal: a number above 0, or a single character.
    pub(super) fn plain_literal(&mut self, sort: Sort) -> Option<String> {
        match sort {
            Sort::INT => Some((1 + self.magnitude()).to_string()),
            Sort::REAL => Some(format!("{}.0", 1 + self.magnitude())),
            Sort::STRING => self.one_of(&LETTERS).map(|letter| format!("\"{letter}\"")),
            _ => self.literal(sort),
        }
    }

    fn magnitude(&mut self) -> u64 {
        match self.between(0, 19) {
            0..=1 => (1_u64 << self.between(4, 33)) - u64::from(self.between(0, 1)),
            2 => self.between(0, 1000).into(),
            3..=6 => self.between(0, 10).into(),
            _ => self.between(0, 2).into(),
        }
    }
}
