use super::*;

#[test]
fn equal_terms_are_one() {
    let mut terms = Terms::new();
    assert_eq!(terms.numeral(42), terms.numeral(42));
    assert_ne!(terms.numeral(42), terms.string(&[0x34, 0x32]));
    assert_eq!(terms.len(), 2);
}

#[test]
fn numerals_round_trip_at_the_bounds() {
    let mut terms = Terms::new();
    for value in [0, 9, 10, u64::MAX] {
        let term = terms.numeral(value);
        assert_eq!(terms.numeral_value(term), Some(value));
    }
}

#[test]
fn import_copies_a_term_between_arenas() {
    let mut from = Terms::new();
    let text = from.string(&[0x61]);
    let mut to = Terms::new();
    to.numeral(7);
    let copy = to.import(&from, text);
    assert_eq!(to.text(copy), from.text(text));
}
