//! What the size of a template measures.

use std::fmt;

use super::Template;
use super::word::{Part, Word};

/// The most telling comes first: a loop of declarations only serves the loop that uses them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Measure {
    Pairs,
    Depth,
    Definitions,
    Queries,
    Assertions,
    Constructors,
    Arguments,
    Length,
    Width,
    Numeral,
    Declarations,
    Commands,
}

/// What n is, such as "the number of assertions".
impl fmt::Display for Measure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Measure::Pairs => "the range of two indices",
            Measure::Depth => "the depth of a term",
            Measure::Definitions => "the number of definitions",
            Measure::Queries => "the number of queries",
            Measure::Assertions => "the number of assertions",
            Measure::Constructors => "the size of a datatype",
            Measure::Arguments => "the number of arguments",
            Measure::Length => "the length of a literal",
            Measure::Width => "the width of a bit-vector",
            Measure::Numeral => "the value of a numeral",
            Measure::Declarations => "the number of declarations",
            Measure::Commands => "the number of commands",
        })
    }
}

impl Template {
    pub fn measure(&self) -> Measure {
        let of_words = (0..self.words.len()).filter_map(|position| self.measure_at(position));
        of_words.min().unwrap_or(Measure::Commands)
    }

    fn measure_at(&self, position: usize) -> Option<Measure> {
        let word = &self.words[position];
        let before = position.checked_sub(1).map(|it| &self.words[it]);

        match &word.parts[..] {
            _ if word.has_inner_index() => Some(Measure::Pairs),
            parts if parts.iter().any(|it| matches!(it, Part::Copies { .. })) => {
                Some(Measure::Length)
            }
            _ if word.is_repeated() && before.is_none_or(|it| it.in_loop != word.in_loop) => {
                self.measure_loop(position)
            }
            [Part::Number(_)] if !word.has_index() => {
                let is_width = |it: &Word| it.is("BitVec") || it.beginning().starts_with("bv");
                Some(if before.is_some_and(is_width) { Measure::Width } else { Measure::Numeral })
            }
            _ => None,
        }
    }

    fn measure_loop(&self, start: usize) -> Option<Measure> {
        let in_loop = self.words[start].in_loop;
        let body = || self.words[start..].iter().take_while(|it| it.in_loop == in_loop);
        let has = |name: &str| body().any(|it| it.beginning().starts_with(name));
        let command = self.command_at(start)?;

        Some(match command.start == start {
            _ if body().map(Word::depth_change).sum::<i64>() != 0 => Measure::Depth,
            true if has("define-") => Measure::Definitions,
            true if has("check-sat") => Measure::Queries,
            true if has("assert") => Measure::Assertions,
            true if has("declare-") => Measure::Declarations,
            true => Measure::Commands,
            false if self.head(&command).starts_with("declare-datatype") => Measure::Constructors,
            false => Measure::Arguments,
        })
    }
}
