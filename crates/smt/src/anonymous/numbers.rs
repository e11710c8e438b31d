//! Replaces numbers by the smallest ones of the same length, so that sizes stay about the same.

use std::collections::BTreeMap;

#[derive(Debug, Default)]
pub(super) struct Numbers {
    /// The new number for each old one.
    pub(super) replaced: BTreeMap<String, String>,
    /// How many numbers are given away, by radix and length.
    counts: BTreeMap<(u32, usize), u128>,
}

/// A token, cut around the digits that tell something.
struct Spelling<'a> {
    before: &'a str,
    significant: &'a str,
    after: &'a str,
    radix: u32,
}

impl<'a> Spelling<'a> {
    fn of(word: &'a str) -> Option<Self> {
        let (radix, digits) = match word.split_at_checked(2) {
            Some(("#x", digits)) => (16, digits),
            Some(("#b", digits)) => (2, digits),
            Some(("bv", digits)) => (10, digits),
            _ => (10, word.trim_prefix('-')),
        };
        if !digits.starts_with(|it: char| it.is_digit(radix))
            || !digits.chars().all(|it| it.is_digit(radix) || it == '.' || it == '/')
        {
            return None;
        }

        let start = word.len() - digits.trim_start_matches(['0', '.']).len();
        let rest = &word[start..];
        let significant =
            if digits.contains('.') { rest.trim_end_matches('0').trim_suffix('.') } else { rest };
        let after = &rest[significant.len()..];
        Some(Spelling { before: &word[..start], significant, after, radix })
    }

    fn digits(&self) -> impl Iterator<Item = u32> {
        self.significant.chars().filter_map(|it| it.to_digit(self.radix))
    }

    /// Small numbers, powers of the radix and masks of ones occur in every script.
    fn is_plain(&self) -> bool {
        let is_small = self.digits().count() <= if self.radix == 2 { 3 } else { 1 };
        let is_power = self.digits().sum::<u32>() == 1;
        let is_mask = self.radix != 10 && self.digits().all(|it| it == self.radix - 1);
        is_small || is_power || is_mask
    }
}

pub(super) fn is_number(word: &str) -> bool {
    Spelling::of(word).is_some()
}

/// Whether it is a number that may be a user's.
pub(super) fn is_telling(word: &str) -> bool {
    Spelling::of(word).is_some_and(|it| !it.is_plain())
}

impl Numbers {
    /// Numbers of one length that are replaced in ascending order keep that order.
    pub(super) fn replace(&mut self, word: &str) -> String {
        let Some(spelling) = Spelling::of(word) else { return word.to_owned() };
        let Spelling { before, significant, after, radix } = spelling;
        let length = spelling.digits().count();
        let count = self.counts.entry((radix, length)).or_default();

        let spell = || {
            let mut digits = spell_next(count, radix, length).into_iter();
            let keep_marks =
                |old: char| if old.is_digit(radix) { digits.next() } else { Some(old) };
            let new: String = significant.chars().filter_map(keep_marks).collect();
            [before, &new, after].concat()
        };
        self.replaced.entry(word.to_owned()).or_insert_with(spell).clone()
    }
}

/// The digits of the next number after the power of the radix that has this length.
fn spell_next(count: &mut u128, radix: u32, length: usize) -> Vec<char> {
    *count += 1;

    let mut digits = vec![0; length];
    let mut rest = *count;
    for digit in digits.iter_mut().rev() {
        *digit = (rest % u128::from(radix)) as u32;
        rest /= u128::from(radix);
    }
    digits[0] += 1;

    digits.into_iter().map(|it| char::from_digit(it, radix).unwrap_or('1')).collect()
}
