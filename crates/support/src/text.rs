//! Text for the cells of tables.

/// The first `most` characters of a text, and `…` if it has more.
pub fn shortened(text: &str, most: usize) -> String {
    text.char_indices()
        .nth(most)
        .map_or_else(|| text.to_owned(), |(end, _)| format!("{}…", &text[..end]))
}

/// Adds a clause after a semicolon, unless the text ends with it.
pub fn add_clause(text: &mut String, clause: &str) {
    if text.ends_with(clause) {
        return;
    }

    if !text.is_empty() {
        text.push_str("; ");
    }
    text.push_str(clause);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn characters_count_and_not_bytes() {
        assert_eq!(["äö", "äöü"].map(|text| shortened(text, 2)), ["äö", "äö…"]);
    }
}
