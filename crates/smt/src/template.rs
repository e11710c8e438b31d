//! A template is a small script that grows to any size n. It is a list of words, in which some
//! runs of words are written n times, and numbers may depend on n and on the index i of the copy.
//!
//! Templates know nothing of sorts, so they cover every command and theory. An edit changes words,
//! and the parser says whether the result is still a script.
//!
//! For example, with brackets around the words that are repeated:
//!
//! ```text
//! template  (assert (distinct x [ (+ y i) ]))
//! n = 1     (assert (distinct x (+ y 0)))
//! n = 3     (assert (distinct x (+ y 0) (+ y 1) (+ y 2)))
//! ```

// A module uses only those above it.
mod word;
mod tree;
mod text;
mod measure;
mod variables;
mod rules;
mod smaller;
mod mutation;
mod repetitions;
mod inference;
mod renaming;

pub use measure::Measure;
pub use rules::Rule;

use serde::{Deserialize, Serialize};

use crate::smtlib::dialect::Dialect;
use crate::smtlib::parser::{ParseOptions, parse};
use crate::smtlib::script::Script;
use word::{Word, split_words};

/// No script of a template is larger.
pub const MOST_BYTES: usize = 5_000_000;
/// The size of the script that stands for a template in reports.
pub const EXAMPLE_SIZE: u32 = 3;
/// The size at which a template is checked beside its example. Some faults need a few copies.
const CHECKED_SIZE: u32 = 6;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Template {
    words: Vec<Word>,
}

impl Template {
    /// The template that is this script at every size.
    pub fn of(script: &Script) -> Option<Self> {
        Some(Template { words: split_words(&script.to_text(Dialect::SmtLib26).ok()?)? })
    }

    /// `None` if it is too large at this size, or no script.
    pub fn script(&self, size: u32) -> Option<Script> {
        parse(&self.text(size)?, "", &ParseOptions { dialect: Some(Dialect::SmtLib26) }).ok()
    }

    pub fn example(&self) -> Script {
        self.script(EXAMPLE_SIZE).unwrap_or_default()
    }

    /// Its words, with each repeated one counted once.
    pub fn complexity(&self) -> usize {
        self.words.len()
    }

    /// Whether it grows, and gives scripts with a query.
    fn is_sound(&self) -> bool {
        let has_query = |size| self.script(size).is_some_and(|it| it.queries().next().is_some());

        self.words.iter().any(Word::grows)
            && self.words.iter().all(|it| it.is_repeated() || !it.has_index())
            && self.is_balanced()
            && has_query(EXAMPLE_SIZE)
            && has_query(CHECKED_SIZE)
    }

    fn checked(self) -> Option<Self> {
        self.is_sound().then_some(self)
    }
}

#[cfg(test)]
mod tests;
