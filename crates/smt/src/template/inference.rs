//! Finds the template of which a user's large script is one size.

use std::ops::Range;

use super::Template;
use super::repetitions::{FEWEST_COPIES, Fit, Repetition, Tokens, fit_line, fit_plane};
use super::word::{Number, Part, Word};
use crate::smtlib::dialect::Dialect;
use crate::smtlib::script::Script;

/// A script with more tokens outside its repetitions has no small form.
const MOST_WORDS: usize = 2_000;
/// Repetitions whose copies differ by at most so many have one size, such as n + 1 variables in n
/// equations.
const MOST_SURPLUS: usize = 8;
/// A smaller numeral is no size by itself.
const LEAST_NUMERAL: i64 = 1_000;
/// The most characters that a long literal repeats.
const LONGEST_UNIT: usize = 8;

/// What becomes of the repetitions whose copies do not follow from the size.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Others {
    Grow,
    Stay,
}

impl Template {
    /// The templates that this script may be one size of, each with that size, the likeliest first.
    pub fn find_in(script: &Script) -> Vec<(Template, u32)> {
        let text = script.to_text(Dialect::SmtLib26).unwrap_or_default();
        let Some(tokens) = Tokens::of(&text) else { return Vec::new() };
        let Some(repetitions) = tokens.find_repetitions(MOST_WORDS) else { return Vec::new() };

        let of_loops = size_of_loops(&repetitions);
        let of_pairs = repetitions.iter().find_map(|&it| tokens.find_range_of_pairs(it));
        let guesses = [
            (of_pairs, Others::Stay),
            (of_loops, Others::Grow),
            (of_loops, Others::Stay),
            (size_of_literal(&tokens), Others::Stay),
            (size_of_numeral(&tokens), Others::Stay),
        ];

        let mut found: Vec<(Template, u32)> = Vec::new();
        for (size, others) in guesses {
            let Some(size) = size else { continue };
            let template = Inference { tokens: &tokens, size }.generalise(&repetitions, others);
            let is_new = |it: &Template| found.iter().all(|(known, _)| known != it);
            found.extend(template.filter(is_new).map(|it| (it, size as u32)));
        }
        found
    }
}

/// The copies of the longest repetition, or of one that has a few less.
fn size_of_loops(repetitions: &[Repetition]) -> Option<usize> {
    let most = repetitions.iter().max_by_key(|it| it.end() - it.start)?.copies;
    repetitions.iter().map(|it| it.copies).filter(|&copies| copies + 2 >= most).min()
}

fn count_open_since_loop(words: &[Word]) -> usize {
    let plain = words.iter().rev().take_while(|it| !it.is_repeated());
    plain.map(Word::depth_change).sum::<i64>().try_into().unwrap_or(0)
}

fn size_of_literal(tokens: &Tokens) -> Option<usize> {
    let words = (0..tokens.len()).filter_map(|position| {
        let is_long =
            tokens.texts(position).len() + tokens.texts(position)[0].len() > FEWEST_COPIES;
        is_long.then(|| as_written(tokens, position))
    });
    words.filter_map(|word| Some(find_unit(word.as_text()?)?.1)).max()
}

fn size_of_numeral(tokens: &Tokens) -> Option<usize> {
    let numerals = (0..tokens.len()).filter(|&it| is_numeral(tokens, it));
    let largest = numerals.map(|position| tokens.numbers(position)[0]).max()?;
    (largest >= LEAST_NUMERAL).then_some(largest as usize)
}

fn is_numeral(tokens: &Tokens, position: usize) -> bool {
    matches!(tokens.texts(position), [before, after] if before.is_empty() && after.is_empty())
}

fn as_written(tokens: &Tokens, position: usize) -> Word {
    tokens.word(position, tokens.numbers(position).iter().copied().map(Number::constant))
}

/// The first copy of the longest repetition within a literal, and the number of copies.
fn find_unit(literal: &str) -> Option<(Range<usize>, usize)> {
    if !literal.is_ascii() || !literal.starts_with(|c: char| c == '"' || c.is_ascii_digit()) {
        return None;
    }

    let bytes = literal.as_bytes();
    let repetition = |(start, period): (usize, usize)| {
        let pairs = bytes.get(start..)?.iter().zip(bytes.get(start + period..)?);
        Some((start..start + period, 1 + pairs.take_while(|(a, b)| a == b).count() / period))
    };
    let places = (0..LONGEST_UNIT).flat_map(|start| (1..=LONGEST_UNIT).map(move |it| (start, it)));
    let longest = places.filter_map(repetition).max_by_key(|(_, copies)| *copies)?;
    (longest.1 >= FEWEST_COPIES).then_some(longest)
}

/// A script that is taken to have this size.
struct Inference<'a> {
    tokens: &'a Tokens,
    size: usize,
}

impl Inference<'_> {
    fn generalise(&self, repetitions: &[Repetition], others: Others) -> Option<Template> {
        let mut words = Vec::new();
        let mut position = 0;

        for (&repetition, in_loop) in repetitions.iter().zip(0..) {
            self.add_plain(&mut words, position..repetition.start)?;
            position = repetition.start;

            let has_pairs = self.tokens.find_range_of_pairs(repetition) == Some(self.size);
            let fit: Fit = if has_pairs { fit_plane } else { fit_line };
            let repetition = match self.fit_to_size(repetition, count_open_since_loop(&words)) {
                Some(fitted) => fitted,
                None if has_pairs || others == Others::Grow => repetition,
                None => continue,
            };

            self.add_plain(&mut words, position..repetition.start)?;
            words.extend(self.make_loop(repetition, fit).map(|it| it.within(Some(in_loop))));
            position = repetition.end();
        }

        self.add_plain(&mut words, position..self.tokens.len())?;
        Template { words }.checked()
    }

    /// The part of a repetition that has exactly as many copies as the size says. A copy may have
    /// several of the shortest period, as a level closes several parentheses. `open` parentheses
    /// were opened since the last loop.
    fn fit_to_size(&self, repetition: Repetition, open: usize) -> Option<Repetition> {
        let turns = repetition.copies / self.size;
        let surplus = repetition.copies % self.size;
        if !(1..=MOST_SURPLUS).contains(&turns) || surplus > MOST_SURPLUS {
            return None;
        }

        // A loop must close only what a loop has opened.
        let Repetition { start, period, .. } = repetition;
        let closes = self.tokens.depth_change(start..start + period) < 0;
        let skipped = if closes { surplus.min(open) } else { surplus };
        Some(Repetition {
            start: start + skipped * period,
            period: turns * period,
            copies: self.size,
        })
    }

    fn add_plain(&self, words: &mut Vec<Word>, range: Range<usize>) -> Option<()> {
        if words.len() + range.len() > MOST_WORDS {
            return None;
        }

        for position in range {
            let numbers = self.tokens.numbers(position).iter();
            let numbers = numbers.map(|&value| self.relate_to_size(value, position, self.size));
            words.push(
                self.lengthen(position).unwrap_or_else(|| self.tokens.word(position, numbers)),
            );
        }
        Some(())
    }

    fn make_loop(&self, repetition: Repetition, fit: Fit) -> impl Iterator<Item = Word> {
        let Repetition { start, period, copies } = repetition;
        let range = if copies == self.size * self.size { self.size } else { copies };

        (start..start + period).map(move |position| {
            let generalise = |rule: Option<Number>| match rule {
                Some(it) if it.per_inner != 0 => it,
                Some(it) if it.per_index == 0 => self.relate_to_size(it.offset, position, range),
                // Numbers that count down end where they did.
                Some(it) if it.per_index < 0 && it.modulus.is_none() => {
                    let offset = it.offset + it.per_index * i64::from(range as u32);
                    Number { per_size: -it.per_index, offset, ..it }
                }
                Some(it) => it,
                // Numbers without a rule mostly serve to make the copies differ.
                None => Number::index_plus(0),
            };
            let rules = self.tokens.fit_numbers(repetition, position, fit);
            self.tokens.word(position, rules.map(generalise))
        })
    }

    /// A number near the size is taken to follow it, such as that of the last variable.
    fn relate_to_size(&self, value: i64, position: usize, size: usize) -> Number {
        let offset = value - i64::from(size as u32);
        let is_index = position > 0 && self.tokens.texts(position - 1) == ["BitVec"];
        let is_chance = is_index && offset != 0 && value < LEAST_NUMERAL;

        if offset.abs() <= 2 && !is_chance {
            Number::size_plus(offset)
        } else {
            Number::constant(value)
        }
    }

    /// The literal at this position, if its length follows the size.
    fn lengthen(&self, position: usize) -> Option<Word> {
        let word = as_written(self.tokens, position);
        let literal = word.as_text()?;
        let (unit, copies) = find_unit(literal)?;

        let rest = &literal[unit.start + unit.len() * copies.min(self.size)..];
        let parts = vec![
            Part::Text(literal[..unit.start].to_owned()),
            Part::Copies { copies: literal[unit].to_owned() },
            Part::Text(rest.to_owned()),
        ];
        (copies.abs_diff(self.size) <= 2).then(|| Word::of(parts))
    }
}
