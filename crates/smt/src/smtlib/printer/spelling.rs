//! Symbols as text: which of them need bars, and what a dialect calls the sort of regular
//! languages.

use std::borrow::Cow;
use std::fmt;

use super::super::lexer::is_symbol_byte;
use super::Dialect;

/// Words that the standard reserves: as names they need bars.
const RESERVED: [&str; 13] = [
    "!",
    "_",
    "as",
    "BINARY",
    "DECIMAL",
    "exists",
    "HEXADECIMAL",
    "forall",
    "let",
    "match",
    "NUMERAL",
    "par",
    "STRING",
];

/// The length of the longest reserved word: longer names need not be compared.
const LONGEST_RESERVED: usize = 11;

/// Whether `name` can stand without bars.
pub(in super::super) fn is_simple(name: &str) -> bool {
    let bytes = name.as_bytes();
    match bytes.first() {
        None => false,
        // `-5` is a symbol of the standard, but Z3 reads it as a number.
        Some(b'-') if bytes.get(1).is_some_and(u8::is_ascii_digit) => false,
        Some(first) => {
            !first.is_ascii_digit()
                && bytes.iter().all(|&byte| is_symbol_byte(byte))
                && (bytes.len() > LONGEST_RESERVED || !RESERVED.contains(&name))
        }
    }
}

/// `name` as an SMT-LIB symbol, with bars where a simple symbol could not carry it.
pub(crate) fn spell_symbol(name: &str) -> Cow<'_, str> {
    if is_simple(name) { Cow::Borrowed(name) } else { Cow::Owned(format!("|{name}|")) }
}

/// Writes `name` as an SMT-LIB symbol, with bars where a simple symbol could not carry it.
pub fn write_symbol(out: &mut dyn fmt::Write, name: &str) -> fmt::Result {
    out.write_str(&spell_symbol(name))
}

/// A text with the dialect's name for the sort of regular languages. Z3 before 4.8.9 knows only the
/// older one.
pub(in super::super) fn with_regex_sort(text: &str, dialect: Dialect) -> Cow<'_, str> {
    let (old, new) = ("(RegEx String)", "RegLan");
    let (other, own) = if dialect == Dialect::SmtLib26 { (old, new) } else { (new, old) };
    if !text.contains(other)
        || text.starts_with("(set-")
        || text.starts_with("(define-sort RegLan ")
    {
        return Cow::Borrowed(text);
    }
    let mut spelled = text.to_owned();
    for (start, _) in text.rmatch_indices(other) {
        let (before, end) = (&text[..start], start + other.len());
        let is_quoted = ['"', '|'].iter().any(|&quote| before.matches(quote).count() % 2 == 1);
        // The head of a command or of a term is no sort, whatever its name.
        let is_head = text.starts_with('(') && matches!(before.trim_end(), "" | "(");
        let mut neighbours =
            before.bytes().next_back().into_iter().chain(text[end..].bytes().next());
        if !is_quoted && !is_head && !neighbours.any(is_symbol_byte) {
            spelled.replace_range(start..end, own);
        }
    }
    Cow::Owned(spelled)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_that_is_named_like_the_sort_keeps_its_name() {
        assert_eq!(with_regex_sort("(RegEx String)", Dialect::SmtLib26), "(RegEx String)");
        assert_eq!(
            with_regex_sort("(RegLan RegLan)", Dialect::SmtLib25),
            "(RegLan (RegEx String))"
        );
        assert_eq!(with_regex_sort("RegLan", Dialect::SmtLib25), "(RegEx String)");
    }
}
