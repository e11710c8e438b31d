//! Refuses the characters with which a text would not mean what its author sees.

use std::ops::Range;

use super::Syntax;
use crate::smtlib::dialect::Dialect;
use crate::smtlib::lexer::{Lexer, TokenKind, line_and_column};
use crate::smtlib::parser::{ParseError, detect};
use msf_support::note;

const SAVE_AS_UTF_8: &str =
    "save the file as UTF-8 (a compressed one must end in .gz, .xz or .zst)";

#[derive(Clone, Copy, PartialEq, Eq)]
enum Region {
    Code,
    Comment,
    Literal,
    /// A quoted symbol of SMT-LIB, the text of an attribute, or a string of TOML.
    Quoted,
}

/// The bytes of all that is not [`Region::Code`], in the order of the text.
type Regions = Vec<(Range<usize>, Region)>;

/// Fails at the first such character, and warns of a literal that solvers read differently.
/// `damaged` names the encoding if U+FFFD stands for bytes that are not valid in it.
pub(super) fn check(
    text: &str,
    file: &str,
    syntax: Syntax,
    damaged: Option<&str>,
) -> Result<(), ParseError> {
    // Without a branch for each byte, the compiler tests many at once.
    if text.bytes().fold(true, |all, it| all & matches!(it, b' '..=b'~' | b'\n' | b'\t')) {
        return Ok(());
    }

    let mut unusual = text.char_indices().filter(|&(at, it)| !is_plain(text, at, it)).peekable();
    if unusual.peek().is_none() {
        return Ok(());
    }

    let regions = match syntax {
        Syntax::SmtLib => split_smtlib(text),
        Syntax::Settings => split_toml(text),
    };
    let mut has_warned = false;
    for (at, character) in unusual {
        let region = find_region(&regions, at);
        if let Some((found, expected, help)) = find_fault(character, region, syntax, damaged) {
            let (line, column) = line_and_column(text, at);
            return Err(ParseError {
                file: file.to_owned(),
                line,
                column,
                found,
                expected: expected.to_owned(),
                help: Some(help.to_owned()),
            });
        }

        if region == Region::Literal && !character.is_ascii() && !has_warned {
            has_warned = true;
            note::warn_once(&format!(
                "{file}:{}: a string literal has the non-ASCII character {character:?}. Each \
                 solver gets its bytes, as Z3 would read them; write {} for one character",
                line_and_column(text, at).0,
                character.escape_unicode()
            ));
        }
    }
    Ok(())
}

/// Whether the character at this offset is harmless wherever it stands.
fn is_plain(text: &str, at: usize, character: char) -> bool {
    match character {
        // Only a line end with more text behind it can hide that text in a comment.
        '\r' | '\u{2028}' | '\u{2029}' => {
            let next = text.as_bytes().get(at + character.len_utf8());
            matches!(next, None | Some(b'\r' | b'\n'))
        }
        _ => matches!(character, ' '..='~' | '\n' | '\t'),
    }
}

/// What is found, what is expected, and what to do.
fn find_fault(
    character: char,
    region: Region,
    syntax: Syntax,
    damaged: Option<&str>,
) -> Option<(String, &'static str, &'static str)> {
    let (found, expected, help) = match (character, region) {
        (char::REPLACEMENT_CHARACTER, Region::Code | Region::Literal | Region::Quoted) => {
            return Some((format!("a byte that is not {}", damaged?), "text", SAVE_AS_UTF_8));
        }
        // Such a file would be one long comment if its first line is one.
        ('\0', Region::Code | Region::Comment) => (
            "a zero byte, as in UTF-32 or in UTF-16 without a byte order mark",
            "text",
            SAVE_AS_UTF_8,
        ),
        // Editors show a new line here, and solvers do not. Between tokens, CR is a mere blank.
        ('\r' | '\u{2028}' | '\u{2029}', Region::Code | Region::Comment)
            if region == Region::Comment || syntax == Syntax::Settings =>
        {
            ("a CR or Unicode line end", "LF or CRLF", "save the file with such line ends")
        }
        ('“' | '”' | '„' | '‘' | '’', Region::Code) => {
            ("a smart quote", "a straight quote", "replace the typographic quotes")
        }
        ('–' | '—' | '−', Region::Code) => ("a typographic dash", "'-'", "replace it"),
        _ if region == Region::Code && is_invisible(character) => {
            let found = format!("the invisible character U+{:04X}", u32::from(character));
            return Some((found, "a plain blank", "replace it"));
        }
        _ => return None,
    };
    Some((found.to_owned(), expected, help))
}

fn is_invisible(character: char) -> bool {
    matches!(character, '\u{feff}' | '\u{200b}' | '\u{2060}')
        || (character.is_whitespace() && !character.is_ascii())
}

fn find_region(regions: &Regions, at: usize) -> Region {
    let next = regions.partition_point(|(bytes, _)| bytes.end <= at);
    match regions.get(next) {
        Some((bytes, region)) if bytes.contains(&at) => *region,
        _ => Region::Code,
    }
}

fn split_smtlib(text: &str) -> Regions {
    let regions = split_tokens(text, false);

    // In SMT-LIB 2.0, `\"` does not end a literal. We ask for the dialect only where it matters:
    // that fixes the table of operators, to which a theory file is still to be added.
    let depends_on_dialect = regions
        .iter()
        .any(|(bytes, region)| *region != Region::Comment && text[bytes.clone()].contains("\\\""));
    if depends_on_dialect && detect(text) == Dialect::SmtLib20 {
        return split_tokens(text, true);
    }
    regions
}

fn split_tokens(text: &str, backslash_quotes: bool) -> Regions {
    let mut lexer = Lexer::new(text, backslash_quotes);
    let mut regions = Vec::new();
    let mut is_attribute = false;
    loop {
        let mut line_start = lexer.position();
        let token = lexer.next_token();
        let start = token.as_ref().map_or_else(|error| error.start, |it| it.start as usize);

        // Comments are what the lexer has passed over, apart from blanks.
        for line in text[line_start..start].split_inclusive('\n') {
            if let Some(semicolon) = line.find(';') {
                regions.push((line_start + semicolon..line_start + line.len(), Region::Comment));
            }
            line_start += line.len();
        }

        let kind = token.map(|it| it.kind).ok();
        let bytes = start..lexer.position();
        match kind {
            Some(TokenKind::End) => return regions,
            Some(TokenKind::String) if !is_attribute => regions.push((bytes, Region::Literal)),
            Some(TokenKind::String | TokenKind::QuotedSymbol) => {
                regions.push((bytes, Region::Quoted));
            }
            _ => {}
        }
        is_attribute = kind == Some(TokenKind::Keyword);
    }
}

fn split_toml(text: &str) -> Regions {
    let mut regions = Vec::new();
    for token in toml_parser::Source::new(text).lex() {
        let bytes = token.span().start()..token.span().end();
        if token.kind() == toml_parser::lexer::TokenKind::Comment {
            regions.push((bytes, Region::Comment));
        } else if token.kind().encoding().is_some() {
            regions.push((bytes, Region::Quoted));
        }
    }
    regions
}
