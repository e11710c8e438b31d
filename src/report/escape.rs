//! What `maud` leaves to us when text from files and solvers goes into HTML and XML.

use maud::{Html, ToHtml, html};

/// The text of a whole document. `maud` lets control characters through, and XML forbids them even
/// when they are escaped, so they are replaced.
pub(super) fn finish(document: Html) -> String {
    document.into_string().replace(is_forbidden, "\u{fffd}")
}

fn is_forbidden(c: char) -> bool {
    (c.is_control() && !matches!(c, '\n' | '\t')) || matches!(c, '\u{fffe}' | '\u{ffff}')
}

/// A sentence for people, with what stands between two backticks as code; a backtick without a
/// second one stays.
pub(super) fn prose(text: &str) -> Html {
    let parts: Vec<&str> = text.split('`').collect();
    html! {
        @for (position, part) in parts.iter().enumerate() {
            @if position.is_multiple_of(2) { (part) }
            @else if position + 1 < parts.len() { code { (part) } }
            @else { "`" (part) }
        }
    }
}

pub(super) fn join(parts: impl IntoIterator<Item: ToHtml>, separator: impl ToHtml) -> Html {
    html! {
        @for (position, part) in parts.into_iter().enumerate() {
            @if position > 0 { (separator) }
            (part)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nothing_of_a_text_is_taken_for_markup() {
        let document = finish(html! { ("<script>\"&\u{0}\u{ffff}\n") });
        assert_eq!(document, "&lt;script&gt;&quot;&amp;\u{fffd}\u{fffd}\n");
    }

    #[test]
    fn what_stands_between_backticks_is_code() {
        assert_eq!(
            prose("the same `str.<`, `<b>`").into_string(),
            "the same <code>str.&lt;</code>, <code>&lt;b&gt;</code>"
        );
        assert_eq!(prose("a `b` c ` d").into_string(), "a <code>b</code> c ` d");
        assert_eq!(prose("plain").into_string(), "plain");
    }
}
