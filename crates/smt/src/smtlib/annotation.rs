//! The attributes of an annotation `(! t …)`, which are kept as text.

use super::lexer::{TokenKind, tokens};
use super::symbol::Symbol;

/// The name after `:named` in the text of an annotation's attributes.
pub fn name_in(attributes: &str) -> Option<Symbol> {
    let (mut follows, mut depth) = (false, 0_u32);
    for token in tokens(attributes) {
        match (token.kind, token.symbol_in(attributes)) {
            (TokenKind::LeftParenthesis, _) => depth += 1,
            (TokenKind::RightParenthesis, _) => depth = depth.saturating_sub(1),
            (_, Some(name)) if follows && depth == 0 => return Some(Symbol::new(name)),
            _ => {}
        }
        follows = &attributes[token.bytes()] == ":named";
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_found_among_other_attributes() {
        let name = |text: &str| name_in(text).map(|name| name.to_string());
        assert_eq!(name(":pattern ((f :named)) :named n :weight 1").as_deref(), Some("n"));
        assert_eq!(name(":named |a b|").as_deref(), Some("a b"));
        assert_eq!(name(":pattern ((f x))"), None);
    }
}
