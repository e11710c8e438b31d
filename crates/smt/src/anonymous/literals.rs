//! Replaces the words in string literals. Lengths, punctuation and the equality of words stay, so
//! most scripts keep their answer.

use std::collections::{BTreeMap, BTreeSet};

use crate::smtlib::dialect::Dialect;
use crate::smtlib::literal;

const LETTERS: &[u8] = b"abcdefghijklmnopqrstuvwxyz";
const DIGITS: &[u8] = b"0123456789";

#[derive(Debug, Default)]
pub(super) struct Literals {
    /// The new word for each old one.
    pub(super) replaced: BTreeMap<String, String>,
    /// The last number that was spelled, by alphabet and length.
    counts: BTreeMap<(&'static [u8], usize), usize>,
}

/// Whether a literal has too few different letters for a word, but more than a reducer leaves. It
/// may be an address such as `10.0.0.1`, or a code.
pub(super) fn is_short_value(source: &str) -> bool {
    let letters = collect_letters(&read(source));

    let is_plain =
        letters.chars().all(|it| it == 'a' || it == 'b') || source == "0" || source == "1";
    !is_plain && is_meaningless(&letters) && !ends_in_escape(source)
}

fn read(source: &str) -> Vec<u32> {
    let mut code_points = Vec::new();
    literal::read(source, Dialect::SmtLib26, &mut code_points);
    code_points
}

fn collect_letters(code_points: &[u32]) -> String {
    code_points.iter().filter(|&&it| is_in_word(it)).filter_map(|&it| char::from_u32(it)).collect()
}

/// A piece of a template may end within an escape, whose digits are no words.
fn ends_in_escape(source: &str) -> bool {
    let after = source.rsplit_once("\\u").map(|(_, after)| after.trim_prefix('{'));
    after.is_some_and(|it| it.len() < 6 && it.chars().all(|it| it.is_ascii_hexdigit()))
}

impl Literals {
    /// `source` is what stands between a literal's quotes, in SMT-LIB 2.6. Its short words are
    /// replaced too if it `is_value`, or if they tell something together.
    pub(super) fn replace(&mut self, source: &str, is_value: bool) -> String {
        let old = read(source);
        let has_meaning =
            is_value || (!is_meaningless(&collect_letters(&old)) && !ends_in_escape(source));

        let mut new = Vec::with_capacity(old.len());
        for run in old.chunk_by(|&one, &other| is_in_word(one) && is_in_word(other)) {
            let word: String = run.iter().filter_map(|&it| char::from_u32(it)).collect();
            if is_meaningless(&word) && !(has_meaning && is_in_word(run[0])) {
                new.extend_from_slice(run);
            } else {
                new.extend(self.replace_word(word).bytes().map(u32::from));
            }
        }

        // A piece of a template may end within an escape, which must stay as it is written.
        if new == old {
            return source.to_owned();
        }
        let mut quoted = String::new();
        // SMT-LIB 2.6 can write every code point.
        let _ = literal::write(&new, Dialect::SmtLib26, &mut quoted);
        quoted[1..quoted.len() - 1].to_owned()
    }

    fn replace_word(&mut self, word: String) -> &str {
        let alphabet = if word.bytes().all(|it| it.is_ascii_digit()) { DIGITS } else { LETTERS };
        let length = word.chars().count();
        let count = self.counts.entry((alphabet, length)).or_default();

        // A meaningless word stays as it is, so it stands for another one only if it must.
        self.replaced.entry(word).or_insert_with(|| {
            loop {
                *count += 1;
                let new = spell(*count, alphabet, length);
                if length < 3 || !is_meaningless(&new) {
                    return new;
                }
            }
        })
    }
}

/// A letter beyond ASCII may have been read as its bytes in UTF-8, most of which are no letters.
fn is_in_word(code_point: u32) -> bool {
    (0x80..=0xFF).contains(&code_point)
        || char::from_u32(code_point).is_some_and(char::is_alphanumeric)
}

/// Whether it is a word as a reducer leaves them, such as `abba`. Two Chinese letters are a name.
fn is_meaningless(word: &str) -> bool {
    word.chars().collect::<BTreeSet<_>>().len() <= if word.is_ascii() { 2 } else { 1 }
}

/// A number with these digits, of at least this length.
fn spell(mut number: usize, alphabet: &[u8], length: usize) -> String {
    let mut digits = Vec::new();
    while number > 0 || digits.len() < length {
        digits.push(char::from(alphabet[number % alphabet.len()]));
        number /= alphabet.len();
    }
    digits.into_iter().rev().collect()
}
