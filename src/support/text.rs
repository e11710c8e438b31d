//! Long text in a short place.

/// The first `most` characters of a text, and `…` if it has more.
pub(crate) fn shortened(text: &str, most: usize) -> String {
    text.char_indices()
        .nth(most)
        .map_or_else(|| text.to_owned(), |(end, _)| format!("{}…", &text[..end]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn characters_count_and_not_bytes() {
        assert_eq!(["äö", "äöü"].map(|text| shortened(text, 2)), ["äö", "äö…"]);
    }
}
