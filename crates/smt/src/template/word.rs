//! The words of a template: SMT-LIB's tokens, with numbers that depend on the size.

use std::num::NonZeroU32;

use serde::{Deserialize, Serialize};

use crate::smtlib::lexer::{Lexer, TokenKind};

/// Neighbouring words with the same loop are written n times together, or n × n times if one of them
/// has the inner index.
pub(super) type Loop = Option<u32>;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Word {
    pub(super) parts: Vec<Part>,
    #[serde(rename = "loop", default, skip_serializing_if = "Option::is_none")]
    pub(super) in_loop: Loop,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub(super) enum Part {
    Text(String),
    /// A text that is written n times.
    Copies {
        copies: String,
    },
    Number(Number),
}

/// `(per_index × i + per_inner × j + per_size × n + offset) % modulus`, where the index i and the
/// inner index j count from 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Number {
    pub(super) per_index: i64,
    pub(super) per_inner: i64,
    pub(super) per_size: i64,
    pub(super) offset: i64,
    pub(super) modulus: Option<NonZeroU32>,
}

impl Number {
    pub(super) fn index_plus(offset: i64) -> Self {
        Number { per_index: 1, offset, ..Number::default() }
    }

    pub(super) fn size_plus(offset: i64) -> Self {
        Number { per_size: 1, offset, ..Number::default() }
    }

    pub(super) fn constant(offset: i64) -> Self {
        Number { offset, ..Number::default() }
    }

    pub(super) fn value(self, [index, inner]: [u32; 2], size: u32) -> i128 {
        let sum = i128::from(self.per_index) * i128::from(index)
            + i128::from(self.per_inner) * i128::from(inner)
            + i128::from(self.per_size) * i128::from(size)
            + i128::from(self.offset);
        self.modulus.map_or(sum, |modulus| sum.rem_euclid(modulus.get().into()))
    }
}

impl Word {
    pub(super) fn plain(text: &str) -> Self {
        Word::of(vec![Part::Text(text.to_owned())])
    }

    /// Joins neighbouring texts, so that equal words have equal parts.
    pub(super) fn of(all: Vec<Part>) -> Self {
        let mut parts = Vec::new();
        for part in all {
            let part = match part {
                Part::Number(it) if it == Number::constant(it.offset) => {
                    Part::Text(it.offset.to_string())
                }
                part => part,
            };
            match (parts.last_mut(), part) {
                (_, Part::Text(text)) if text.is_empty() => {}
                (Some(Part::Text(before)), Part::Text(text)) => before.push_str(&text),
                (_, part) => parts.push(part),
            }
        }
        Word { parts, in_loop: None }
    }

    pub(super) fn numbered(before: &str, number: Number, after: &str) -> Self {
        Word::of(vec![Part::Text(before.into()), Part::Number(number), Part::Text(after.into())])
    }

    pub(super) fn within(self, in_loop: Loop) -> Self {
        Word { in_loop, ..self }
    }

    /// `None` if it depends on the size or the index.
    pub(super) fn as_text(&self) -> Option<&str> {
        if let [Part::Text(text)] = &self.parts[..] { Some(text) } else { None }
    }

    pub(super) fn is(&self, text: &str) -> bool {
        self.as_text() == Some(text)
    }

    /// Its text up to the first part that varies.
    pub(super) fn beginning(&self) -> &str {
        if let Some(Part::Text(text)) = self.parts.first() { text } else { "" }
    }

    /// How much it changes the depth of parentheses.
    pub(super) fn depth_change(&self) -> i64 {
        i64::from(self.is("(")) - i64::from(self.is(")"))
    }

    pub(super) fn is_repeated(&self) -> bool {
        self.in_loop.is_some()
    }

    pub(super) fn has_index(&self) -> bool {
        self.has_inner_index()
            || self.parts.iter().any(|part| matches!(part, Part::Number(it) if it.per_index != 0))
    }

    pub(super) fn has_inner_index(&self) -> bool {
        self.parts.iter().any(|part| matches!(part, Part::Number(it) if it.per_inner != 0))
    }

    pub(super) fn grows(&self) -> bool {
        self.is_repeated() || self.as_text().is_none()
    }
}

/// The tokens of a text. A short bit-vector literal becomes `(_ bvVALUE WIDTH)`, whose numbers can
/// grow.
pub(super) fn split_tokens(text: &str, mut on_token: impl FnMut(&str)) -> Option<()> {
    let mut lexer = Lexer::new(text, false);
    loop {
        let token = lexer.next_token().ok()?;
        let spelled = &text[token.start as usize..token.end as usize];
        let bits_per_digit: usize = match token.kind {
            TokenKind::End => return Some(()),
            TokenKind::Binary => 1,
            TokenKind::Hexadecimal => 4,
            _ => {
                on_token(spelled);
                continue;
            }
        };

        let digits = &spelled[2..];
        match u64::from_str_radix(digits, 1 << bits_per_digit) {
            Ok(value) => {
                let width = (bits_per_digit * digits.len()).to_string();
                ["(", "_", &format!("bv{value}"), &width, ")"].into_iter().for_each(&mut on_token);
            }
            Err(_) => on_token(spelled),
        }
    }
}

pub(super) fn split_words(text: &str) -> Option<Vec<Word>> {
    let mut words = Vec::new();
    split_tokens(text, |token| words.push(Word::plain(token)))?;
    Some(words)
}

/// The words of a text of ours, with the next of `filling` in place of each `?`.
pub(super) fn fill(text: &str, filling: &[&[Word]]) -> Vec<Word> {
    let mut filling = filling.iter();
    let mut words = Vec::new();
    for word in split_words(text).unwrap_or_default() {
        if word.is("?") {
            words.extend_from_slice(filling.next().copied().unwrap_or_default());
        } else {
            words.push(word);
        }
    }
    words
}

pub(super) fn put_within(words: Vec<Word>, in_loop: Loop) -> Vec<Word> {
    words.into_iter().map(|word| word.within(in_loop)).collect()
}
