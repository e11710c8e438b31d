//! What editors, word processors and web pages do to a text. String literals are never changed.

use std::borrow::Cow;

use super::Syntax;
use crate::smt::smtlib::lexer::line_and_column;
use crate::smt::smtlib::parser::ParseError;
use crate::support::note;

/// The code in a Markdown fence, with empty lines for what stands before it. A text without a fence
/// stays as it is.
pub(super) fn unfenced<'a>(
    bytes: &'a [u8],
    file: &str,
    syntax: Syntax,
) -> Result<Cow<'a, [u8]>, ParseError> {
    let is_fence = |line: &[u8]| {
        [b"```", b"~~~"].iter().any(|fence| line.trim_ascii_start().starts_with(*fence))
    };
    // A fence further down in code is a part of a literal.
    let is_code =
        syntax == Syntax::Settings || matches!(bytes.trim_ascii_start().first(), Some(b'(' | b';'));
    if is_code && !is_fence(bytes) {
        return Ok(Cow::Borrowed(bytes));
    }
    let lines: Vec<&[u8]> = bytes.split_inclusive(|byte| b"\r\n".contains(byte)).collect();
    let (first, last) =
        match (0..lines.len()).filter(|&line| is_fence(lines[line])).collect::<Vec<_>>()[..] {
            [] => return Ok(Cow::Borrowed(bytes)),
            [first] => (first, lines.len()),
            [first, last] => (first, last),
            [_, _, third, ..] => {
                let problem = [
                    "a second Markdown code block",
                    "one at most",
                    "save the block that you mean by itself",
                ];
                return Err(error(file, &lines[..third].concat(), problem));
            }
        };
    let is_content = |line: &[u8]| match syntax {
        Syntax::SmtLib => ["(assert", "(check-sat", "(declare-", "(define-", "(set-"]
            .iter()
            .any(|it| line.trim_ascii_start().starts_with(it.as_bytes())),
        Syntax::Settings => line.contains(&b'='),
    };
    if let Some(outside) = (0..=first)
        .chain(last..lines.len())
        .find(|&line| is_content(lines[line]) || (line == first && lines[line].contains(&b'(')))
    {
        return Err(error(
            file,
            &lines[..outside].concat(),
            ["code outside of the Markdown code block", "all of it inside", "remove the fences"],
        ));
    }
    let line_ends = lines[..=first].concat().into_iter().filter(|byte| b"\r\n".contains(byte));
    Ok(line_ends.chain(lines[first + 1..last].concat()).collect())
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Place {
    Code,
    Comment,
    /// Up to this closing character.
    Quoted(char),
    /// Behind a backslash in a string of TOML.
    Escaped,
}

/// The text with plain blanks and line ends, and with Latin-1 in comments and quoted symbols as
/// UTF-8.
pub(super) fn normalised(bytes: &[u8], file: &str, syntax: Syntax) -> Result<Vec<u8>, ParseError> {
    if bytes.iter().all(|byte| matches!(byte, b' '..=b'~' | b'\n' | b'\t')) {
        return Ok(bytes.to_vec());
    }
    let (comment, quotes) = if syntax == Syntax::SmtLib { (';', "\"|") } else { ('#', "\"'") };
    let characters = bytes.utf8_chunks().flat_map(|chunk| {
        chunk
            .valid()
            .chars()
            .map(|it| (it, true))
            .chain(chunk.invalid().iter().map(|&byte| (char::from(byte), false)))
    });
    let (mut characters, mut place, mut out) =
        (characters.peekable(), Place::Code, Vec::with_capacity(bytes.len()));
    let has_line_feeds = bytes.trim_ascii().contains(&b'\n');
    let mut has_warned = syntax != Syntax::SmtLib;
    while let Some((mut character, is_utf8)) = characters.next() {
        match (place, character) {
            (Place::Code | Place::Comment, '\r')
                if characters.peek().is_some_and(|next| next.0 == '\n') => {}
            // Editors show a new line here, and solvers do not.
            (Place::Comment, '\r' | '\u{2028}' | '\u{2029}')
                if (has_line_feeds || character != '\r')
                    && characters.peek().is_some_and(|next| !"\r\n".contains(next.0)) =>
            {
                return Err(error(
                    file,
                    &out,
                    [
                        "a CR or Unicode line end in a comment",
                        "LF or CRLF",
                        "save the file with one kind of line end",
                    ],
                ));
            }
            (Place::Code | Place::Comment, '\r' | '\n') => {
                (place, character) = (Place::Code, '\n');
            }
            (Place::Code | Place::Comment, '\0') => {
                return Err(error(
                    file,
                    &out,
                    [
                        "a zero byte",
                        "text",
                        "a part of the file may be in UTF-16, as PowerShell's >> appends it: save \
                         all as UTF-8",
                    ],
                ));
            }
            (Place::Comment, _) => {}
            (Place::Code, '\u{feff}' | '\u{200b}' | '\u{2060}' | '\u{1a}') => continue,
            (Place::Code, '“' | '”' | '„' | '‘' | '’' | '\u{91}'..='\u{94}') => {
                return Err(error(
                    file,
                    &out,
                    ["a smart quote", "a straight quote", "replace the typographic quotes"],
                ));
            }
            (Place::Code, '–' | '—' | '−') => {
                return Err(error(file, &out, ["a typographic dash", "'-'", "replace it"]));
            }
            (Place::Code, _) if character.is_whitespace() && character != '\t' => character = ' ',
            (Place::Code, _) if character == comment => place = Place::Comment,
            (Place::Code, _) if quotes.contains(character) => place = Place::Quoted(character),
            (Place::Quoted(end), _) if character == end => place = Place::Code,
            (Place::Quoted('"'), '\\') if syntax == Syntax::Settings => place = Place::Escaped,
            (Place::Escaped, _) => place = Place::Quoted('"'),
            // Here the encoding decides the meaning, so the byte stays and is refused.
            _ if !is_utf8 && place != Place::Quoted('|') => {
                out.push(character as u8);
                continue;
            }
            (Place::Quoted('"'), _)
                if !character.is_ascii() && !std::mem::replace(&mut has_warned, true) =>
            {
                note::warn_once(&format!(
                    "{file}:{}: a string literal has the non-ASCII character {character:?}. It is \
                     passed on as {}, which can change the script's meaning: Z3 reads such a file \
                     byte by byte, and cvc5 refuses it",
                    end_of(&out).0,
                    character.escape_unicode()
                ));
            }
            _ => {}
        }
        out.extend(character.encode_utf8(&mut [0; 4]).bytes());
    }
    Ok(out)
}

fn end_of(text: &[u8]) -> (usize, usize) {
    line_and_column(&String::from_utf8_lossy(text), usize::MAX)
}

fn error(file: &str, before: &[u8], problem: [&str; 3]) -> ParseError {
    let ((line, column), [found, expected, help]) = (end_of(before), problem.map(str::to_owned));
    ParseError { file: file.to_owned(), line, column, found, expected, help: Some(help) }
}
