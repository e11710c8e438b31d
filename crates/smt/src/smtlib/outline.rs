//! Where the commands of a text stand. This needs no parse, so it serves any text.

use std::ops::Range;

use super::dialect::Dialect;
use super::lexer::{Lexer, TokenKind};
use super::parser::detect;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WrittenCommand<'a> {
    /// Its first word; `None` if the text ends before the command does.
    pub name: Option<&'a str>,
    pub bytes: Range<usize>,
}

impl WrittenCommand<'_> {
    pub fn is(&self, name: &str) -> bool {
        self.name == Some(name)
    }
}

/// The commands in their order. What stands between them is passed over.
pub fn find_commands(text: &str) -> Vec<WrittenCommand<'_>> {
    let mut lexer = Lexer::new(text, text.contains('\\') && detect(text) == Dialect::SmtLib20);
    let mut commands = Vec::new();
    let mut depth = 0_usize;
    let mut start = 0;
    let mut name = None;

    loop {
        let Ok(token) = lexer.next_token() else { continue };
        let bytes = token.start as usize..token.end as usize;

        match (token.kind, depth) {
            (TokenKind::End, 0) => return commands,
            (TokenKind::End, _) => {
                commands.push(WrittenCommand { name: None, bytes: start..text.len() });
                return commands;
            }
            (TokenKind::LeftParenthesis, 0) => {
                start = bytes.start;
                depth = 1;
            }
            (_, 0) => {}
            (TokenKind::LeftParenthesis, _) => depth += 1,
            (TokenKind::RightParenthesis, 1) => {
                let name = name.take().or(Some(""));
                commands.push(WrittenCommand { name, bytes: start..bytes.end });
                depth = 0;
            }
            (TokenKind::RightParenthesis, _) => depth -= 1,
            _ => name = name.or(Some(&text[bytes])),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_literals_and_stray_words_are_no_commands() {
        let text = "; (exit)\nsat )( echo \"(exit)\")(assert (not |)|))(push";

        let commands = find_commands(text);
        let found = commands.iter().map(|it| (it.name, &text[it.bytes.clone()]));
        assert!(found.eq([
            (Some("echo"), "( echo \"(exit)\")"),
            (Some("assert"), "(assert (not |)|))"),
            (None, "(push"),
        ]));
    }
}
