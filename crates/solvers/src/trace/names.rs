//! The names in a trace. Term numbers drift, so the lines of two long traces hardly agree even if
//! the solver is in the same loop.

use std::collections::BTreeSet;

use super::hash::hash_line;
use super::{LineTexts, Trace};

impl Trace {
    /// A trace with one line for each name in this one, in a fixed order. Eq. 3 of two such traces
    /// is their share of common names.
    #[must_use]
    pub fn names(&self, texts: &LineTexts) -> Trace {
        let words = self.dictionary.iter().flat_map(|&line| texts.of(line).split([' ', '(', ')']));
        let hashes: BTreeSet<u64> =
            words.filter_map(name).map(|it| hash_line(it.as_bytes())).collect();
        Trace {
            tokens: (0..hashes.len() as u32).collect(),
            dictionary: hashes.into_iter().collect(),
        }
    }
}

/// A word without its digits, and without what follows `#`: the number of a term, or a literal. A
/// name has a letter.
fn name(word: &str) -> Option<String> {
    let word = word.split('#').next().filter(|it| it.contains(char::is_alphabetic))?;
    Some(word.replace(|it: char| it.is_ascii_digit(), ""))
}

#[cfg(test)]
mod tests {
    use super::super::{TraceLines, read_trace_and_texts, similarity};
    use super::*;

    fn names(text: &str) -> Trace {
        let mut texts = LineTexts::default();
        read_trace_and_texts(text.as_bytes(), TraceLines::Raw, None, Some(&mut texts))
            .expect("a text")
            .names(&texts)
    }

    #[test]
    fn numbers_order_and_repetition_do_not_count() {
        let one = names("[mk-app] #7 x1!tmp3 #xaf\n[assign] (not #7) -3\n");
        assert_eq!(
            one,
            names("[assign] (not #90)\n[mk-app] #91 x2!tmp44\n[mk-app] #92 x1!tmp45 #x0b\n")
        );
        assert_eq!(similarity(&one, &names("[mk-app] #7 str.at\n[assign] (not #7)\n")), 0.75);
        assert_eq!(Trace::decode(&one.encode()), Ok(one));
    }
}
