//! Finds the runs of a script's tokens that repeat with other numbers.

use std::collections::HashMap;
use std::num::NonZeroU32;
use std::ops::Range;

use super::word::{Number, Part, Word, split_tokens};

/// Fewer copies may be chance.
pub(super) const FEWEST_COPIES: usize = 12;
/// The most tokens of one copy.
const LONGEST_PERIOD: usize = 256;
/// Commands that look alike may take turns, up to so many.
const MOST_TURNS: usize = 4;

/// Finds the rule of a number from its value in each copy.
pub(super) type Fit = fn(&[i64]) -> Option<Number>;

/// A script's tokens, each split into its form and its numbers.
#[derive(Default)]
pub(super) struct Tokens {
    /// The texts around the numbers of each form.
    forms: Vec<Vec<String>>,
    form_of: Vec<usize>,
    numbers: Vec<i64>,
    /// Where the numbers of each token begin.
    first_number: Vec<usize>,
}

/// Copies of `period` tokens, one after the other.
#[derive(Clone, Copy, Debug)]
pub(super) struct Repetition {
    pub(super) start: usize,
    pub(super) period: usize,
    pub(super) copies: usize,
}

impl Repetition {
    pub(super) fn end(self) -> usize {
        self.start + self.period * self.copies
    }

    /// The same tokens, with so many copies taken as one.
    pub(super) fn by_turns(self, turns: usize) -> Self {
        Repetition { period: self.period * turns, copies: self.copies / turns, ..self }
    }
}

impl Tokens {
    pub(super) fn of(text: &str) -> Option<Self> {
        let mut tokens = Tokens::default();
        let mut known = HashMap::new();

        split_tokens(text, |token| {
            tokens.first_number.push(tokens.numbers.len());
            let form = split_numbers(token, &mut tokens.numbers);
            let next = known.len();
            tokens.form_of.push(*known.entry(form).or_insert_with_key(|form| {
                tokens.forms.push(form.clone());
                next
            }));
        })?;
        Some(tokens)
    }

    pub(super) fn len(&self) -> usize {
        self.form_of.len()
    }

    pub(super) fn texts(&self, position: usize) -> &[String] {
        &self.forms[self.form_of[position]]
    }

    pub(super) fn numbers(&self, position: usize) -> &[i64] {
        &self.numbers[self.first_number[position]..][..self.texts(position).len() - 1]
    }

    /// The token with these in place of its numbers.
    pub(super) fn word(&self, position: usize, numbers: impl Iterator<Item = Number>) -> Word {
        let texts = self.texts(position);
        let mut parts = vec![Part::Text(texts[0].clone())];
        for (number, text) in numbers.zip(&texts[1..]) {
            parts.extend([Part::Number(number), Part::Text(text.clone())]);
        }
        Word::of(parts)
    }

    /// How much these tokens change the depth of parentheses.
    pub(super) fn depth_change(&self, range: Range<usize>) -> i64 {
        let change = |position| match self.texts(position)[0].as_str() {
            "(" => 1,
            ")" => -1,
            _ => 0,
        };
        range.map(change).sum()
    }

    /// The repetitions in their order. `None` if more than `most_left` tokens are in none.
    pub(super) fn find_repetitions(&self, most_left: usize) -> Option<Vec<Repetition>> {
        let mut found = Vec::new();
        let mut position = 0;
        let mut left = most_left;

        while position < self.len() {
            if let Some(repetition) = self.find_repetition_at(position) {
                position = repetition.end();
                found.push(repetition);
            } else {
                position += 1;
                left = left.checked_sub(1)?;
            }
        }
        Some(found)
    }

    /// The repetition that covers most tokens from here on.
    fn find_repetition_at(&self, start: usize) -> Option<Repetition> {
        let forms = &self.form_of[start..];
        let mut longest: Option<Repetition> = None;

        for period in 1..=LONGEST_PERIOD.min(forms.len() / FEWEST_COPIES) {
            let covered = longest.map_or(0, |it| it.end() - start);
            if covered >= FEWEST_COPIES * period {
                continue;
            }

            let equal = forms.iter().zip(&forms[period..]).take_while(|(a, b)| a == b).count();
            let repetition = Repetition { start, period, copies: 1 + equal / period };
            if repetition.copies >= FEWEST_COPIES && self.begins_well(repetition) {
                longest = Some(repetition);
            }
        }
        longest.map(|it| self.fit_to_numbers(it))
    }

    /// Whether a copy closes nothing that it has not opened, unless closing is what it does. So a
    /// loop holds whole commands or arguments.
    fn begins_well(&self, Repetition { start, period, .. }: Repetition) -> bool {
        let depth_after = |length| self.depth_change(start..start + length);
        depth_after(period) < 0 || (1..period).all(|length| depth_after(length) >= 0)
    }

    /// Takes several copies as one, or leaves out the first or the last, if all numbers then follow
    /// a rule.
    fn fit_to_numbers(&self, whole: Repetition) -> Repetition {
        let trim = |it: Repetition| {
            [(0, 0), (1, 0), (0, 1), (1, 1)].map(|(first, last)| Repetition {
                start: it.start + first * it.period,
                copies: it.copies - first - last,
                ..it
            })
        };

        let by_turns = (1..=MOST_TURNS).map(|turns| whole.by_turns(turns));
        by_turns.flat_map(trim).find(|&it| self.follows(it, fit_line)).unwrap_or(whole)
    }

    fn follows(&self, repetition: Repetition, fit: Fit) -> bool {
        let mut positions = repetition.start..repetition.start + repetition.period;
        positions.all(|at| self.fit_numbers(repetition, at, fit).all(|rule| rule.is_some()))
    }

    /// The range of both indices, if the copies need two.
    pub(super) fn find_range_of_pairs(&self, repetition: Repetition) -> Option<usize> {
        let Repetition { start, period, copies } = repetition;
        let has_pairs = self.depth_change(start..start + period) == 0
            && self.follows(repetition, fit_plane)
            && !self.follows(repetition, fit_line);
        has_pairs.then(|| copies.isqrt())
    }

    /// The rule of each number of the token at this position of the first copy.
    pub(super) fn fit_numbers(
        &self,
        Repetition { period, copies, .. }: Repetition,
        position: usize,
        fit: Fit,
    ) -> impl Iterator<Item = Option<Number>> {
        (0..self.numbers(position).len()).map(move |slot| {
            let value = |copy| self.numbers(position + copy * period)[slot];
            fit(&(0..copies).map(value).collect::<Vec<_>>())
        })
    }
}

/// The texts around a token's numbers. A number that is too long for an index stays text.
fn split_numbers(token: &str, numbers: &mut Vec<i64>) -> Vec<String> {
    let mut texts = vec![String::new()];
    let mut rest = token;
    while let Some(first) = rest.chars().next() {
        let is_digits = first.is_ascii_digit();
        let end = rest.find(|c: char| c.is_ascii_digit() != is_digits).unwrap_or(rest.len());
        let piece = &rest[..end];
        rest = &rest[end..];

        let has_leading_zero = piece.len() > 1 && first == '0';
        match (piece.parse::<u32>(), texts.last_mut()) {
            (Ok(number), _) if is_digits && !has_leading_zero => {
                numbers.push(number.into());
                texts.push(String::new());
            }
            (_, Some(text)) => text.push_str(piece),
            (_, None) => {}
        }
    }
    texts
}

/// The rule that gives these values for the indices from 0: a line, perhaps with a modulus.
pub(super) fn fit_line(values: &[i64]) -> Option<Number> {
    let [first, second, ..] = *values else { return values.first().copied().map(Number::constant) };
    let line = Number { per_index: second - first, offset: first, ..Number::default() };
    let modulus = u32::try_from(values.iter().max()? + 1).ok().and_then(NonZeroU32::new);

    let fits = |rule: &Number| (0..).zip(values).all(|(i, &it)| rule.value([i, 0], 0) == it.into());
    [line, Number { modulus, ..line }].into_iter().find(fits)
}

/// The rule that gives these values for each pair of two indices with the same range.
pub(super) fn fit_plane(values: &[i64]) -> Option<Number> {
    let range = values.len().isqrt();
    if range < FEWEST_COPIES || range * range != values.len() {
        return None;
    }

    let offset = values[0];
    let plane = Number {
        per_index: values[range] - offset,
        per_inner: values[1] - offset,
        ..Number::constant(offset)
    };
    let fits = |(row, index): (&[i64], u32)| {
        (0..).zip(row).all(|(inner, &it)| plane.value([index, inner], 0) == it.into())
    };
    values.chunks(range).zip(0..).all(fits).then_some(plane)
}
