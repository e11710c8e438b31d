//! The s-expressions of a theory file, with their places.

use super::super::lexer::{Lexer, TokenKind};

/// An s-expression with the offset of its first character.
#[derive(Debug)]
pub(super) struct Expression<'a> {
    offset: usize,
    shape: Shape<'a>,
}

#[derive(Debug)]
enum Shape<'a> {
    Atom(&'a str),
    List(Vec<Expression<'a>>),
}

/// How deep lists may nest: they are read, and dropped, by recursion.
const DEEPEST: usize = 100;

/// What is wrong, and the offset of where, in bytes.
pub(super) type Fault = (usize, String);

impl<'a> Expression<'a> {
    pub(super) fn atom(&self) -> Option<&'a str> {
        if let Shape::Atom(text) = self.shape { Some(text) } else { None }
    }

    pub(super) fn list(&self) -> Option<&[Expression<'a>]> {
        if let Shape::List(items) = &self.shape { Some(items) } else { None }
    }

    /// What is wrong with it, at its place.
    pub(super) fn fault<T>(&self, message: impl Into<String>) -> Result<T, Fault> {
        Err((self.offset, message.into()))
    }

    /// The text of an atom, which is expected.
    pub(super) fn symbol(&self) -> Result<&'a str, Fault> {
        self.atom().map_or_else(|| self.fault("expected a symbol"), Ok)
    }

    /// The number that an atom is, which is expected.
    pub(super) fn numeral(&self) -> Result<u32, Fault> {
        self.atom()
            .and_then(|text| text.parse().ok())
            .map_or_else(|| self.fault("expected a numeral"), Ok)
    }

    /// The items of a list, which is expected.
    pub(super) fn items(&self) -> Result<&[Expression<'a>], Fault> {
        self.list().map_or_else(|| self.fault("expected a list in parentheses"), Ok)
    }
}

pub(super) fn expressions(text: &str) -> Result<Vec<Expression<'_>>, Fault> {
    let mut lexer = Lexer::new(text, false);
    let mut open = vec![(0, Vec::new())];
    loop {
        let token = lexer.next_token().map_err(|error| {
            (error.start, format!("found {}, expected {}", error.found, error.expected))
        })?;
        let (start, end) = (token.start as usize, token.end as usize);
        let finished = match token.kind {
            TokenKind::LeftParenthesis if open.len() > DEEPEST => {
                return Err((start, format!("lists nest deeper than {DEEPEST}")));
            }
            TokenKind::LeftParenthesis => {
                open.push((start, Vec::new()));
                continue;
            }
            TokenKind::RightParenthesis if open.len() > 1 => {
                let (offset, items) = open.pop().unwrap_or_default();
                Expression { offset, shape: Shape::List(items) }
            }
            TokenKind::RightParenthesis => return Err((start, "no '(' is open here".to_owned())),
            TokenKind::End if open.len() > 1 => {
                return Err((
                    open.last().map_or(0, |(offset, _)| *offset),
                    "this '(' is never closed".to_owned(),
                ));
            }
            TokenKind::End => return Ok(open.pop().unwrap_or_default().1),
            _ => Expression { offset: start, shape: Shape::Atom(&text[start..end]) },
        };
        if let Some((_, items)) = open.last_mut() {
            items.push(finished);
        }
    }
}
