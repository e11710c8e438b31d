//! A printed script as tokens, to edit what terms do not reach: patterns, binders, parameters,
//! sorts and datatypes.

use std::ops::Range;

use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::lexer::{Lexer, TokenKind};
use msf_smt::smtlib::parser::{ParseOptions, parse};
use msf_smt::smtlib::script::Script;
use msf_support::order::Order;

const DIALECT: Dialect = Dialect::SmtLib26;

/// Ranges of tokens, and the text that replaces each.
pub(super) type Patch = Vec<(Range<usize>, String)>;

/// An expression is named by the position of its first token.
pub(super) struct Tokens {
    words: Vec<String>,
    /// The position behind the expression that begins at each token.
    ends: Vec<usize>,
}

impl Tokens {
    pub(super) fn of(script: &Script) -> Option<Self> {
        let text = script.to_text(DIALECT).ok()?;
        let (mut lexer, mut words, mut ends, mut open) =
            (Lexer::new(&text, false), Vec::new(), Vec::new(), Vec::new());
        loop {
            let token = lexer.next_token().ok()?;
            let mut word = text[token.start as usize..token.end as usize].to_owned();
            match token.kind {
                TokenKind::End => return Some(Tokens { words, ends }),
                TokenKind::LeftParenthesis => open.push(words.len()),
                TokenKind::RightParenthesis => ends[open.pop()?] = words.len() + 1,
                // Text that is kept as written may have bars that the printer leaves out.
                TokenKind::QuotedSymbol => {
                    let quoted = std::mem::take(&mut word);
                    msf_smt::smtlib::printer::write_symbol(&mut word, &quoted[1..quoted.len() - 1])
                        .ok()?;
                }
                _ => {}
            }
            words.push(word);
            ends.push(words.len());
        }
    }

    pub(super) fn word(&self, at: usize) -> &str {
        self.words.get(at).map_or("", String::as_str)
    }

    pub(super) fn all(&self) -> Range<usize> {
        0..self.words.len()
    }

    pub(super) fn span(&self, at: usize) -> Range<usize> {
        at..self.ends[at]
    }

    pub(super) fn words(&self, at: usize) -> &[String] {
        &self.words[self.span(at)]
    }

    /// The items of a list; an atom has none.
    pub(super) fn items(&self, list: usize) -> Vec<usize> {
        let inside = |at: usize| (at + 1 < self.ends[list]).then_some(at);
        std::iter::successors(inside(list + 1), |&at| inside(self.ends[at])).collect()
    }

    /// The lists that begin with one of these words, each with its further items, of which it has
    /// some.
    pub(super) fn lists<'a>(
        &'a self,
        heads: &'a [&str],
    ) -> impl Iterator<Item = (usize, Vec<usize>)> + 'a {
        let found =
            self.all().filter(|&at| self.word(at) == "(" && heads.contains(&self.word(at + 1)));
        found.map(|at| (at, self.items(at).split_off(1))).filter(|(_, items)| !items.is_empty())
    }

    pub(super) fn without(&self, at: usize) -> (Range<usize>, String) {
        (self.span(at), String::new())
    }

    /// Replaces each expression in a range that equals the one at `like`.
    pub(super) fn replacing(&self, like: usize, range: Range<usize>, by: &str) -> Patch {
        range
            .filter(|&at| self.words(at) == self.words(like))
            .map(|at| (self.span(at), by.to_owned()))
            .collect()
    }

    /// The script with these patches, if it is well-formed. Of two changes that overlap, the outer
    /// one holds.
    pub(super) fn patched<'a>(
        &self,
        patches: impl IntoIterator<Item = &'a Patch>,
    ) -> Option<Script> {
        parse(&self.patched_text(patches), "", &ParseOptions { dialect: Some(DIALECT) }).ok()
    }

    pub(super) fn patched_text<'a>(&self, patches: impl IntoIterator<Item = &'a Patch>) -> String {
        let mut changes: Vec<_> = patches.into_iter().flatten().collect();
        changes.order_by_key(|(range, _)| (range.start, std::cmp::Reverse(range.end)));
        let (mut words, mut next) = (Vec::new(), 0);
        for (range, by) in changes {
            if range.start >= next {
                words.extend(self.words[next..range.start].iter().chain([by]));
                next = range.end;
            }
        }
        let mut text = String::new();
        for word in words.into_iter().chain(&self.words[next..]).filter(|word| !word.is_empty()) {
            if word != ")" && !text.ends_with('(') {
                text.push(' ');
            }
            text.push_str(word);
        }
        text
    }
}
