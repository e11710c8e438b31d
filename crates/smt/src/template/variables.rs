//! Makes the copies of a loop differ: by numbered variables, and by literals with the index.

use super::Template;
use super::tree::Span;
use super::word::{Number, Part, Word, put_within};
use msf_support::random::{FuzzRng, below, chance};

/// How likely each variable or literal of a new loop varies.
const VARIED: f64 = 0.6;
/// How likely a variable outside a loop becomes its first or last copy.
const LINKED: f64 = 0.5;

impl Template {
    /// The command that declares this name once.
    pub(super) fn declaration_of(&self, name: &str) -> Option<Span> {
        self.commands().into_iter().find(|command| {
            self.head(command) == "declare-fun" && self.words[command.start + 2].is(name)
        })
    }

    pub(super) fn declared_sorts(&self) -> Vec<Span> {
        let declarations = self.commands().into_iter().filter(|it| self.head(it) == "declare-fun");
        declarations.filter_map(|it| self.items(&it).pop()).collect()
    }

    /// Lets some of the variables and literals of a loop differ from copy to copy.
    pub(super) fn vary_loop(mut self, in_loop: u32, rng: &mut FuzzRng) -> Template {
        let mut leaves = self.leaves();
        leaves.retain(|&it| self.words[it].in_loop == Some(in_loop));

        let certain = below(rng, leaves.len().max(1));
        for (rank, position) in leaves.into_iter().enumerate() {
            if rank == certain || chance(rng, VARIED) {
                self.vary_word(position, rng);
            }
        }
        self.declare_copies(rng)
    }

    /// The positions of the words that are terms, and of the values of bit-vector literals.
    pub(super) fn leaves(&self) -> Vec<usize> {
        let position = |term: Span| match term.len() {
            1 => Some(term.start),
            _ => (self.head(&term) == "_").then_some(term.start + 2),
        };
        self.terms().into_iter().filter_map(position).collect()
    }

    /// Numbers a variable or literal of a loop. A variable with the next index links two copies.
    pub(super) fn vary_word(&mut self, position: usize, rng: &mut FuzzRng) {
        let word = &self.words[position];
        let Some(text) = word.as_text() else { return };
        let index = Number::index_plus(chance(rng, 0.5).into());
        let is_numeral = |text: &str| text.parse::<u64>().is_ok();

        let varied = if self.declaration_of(text).is_some() {
            Word::numbered(&stem_of(text), index, "")
        } else if is_numeral(text) {
            Word::numbered("", index, "")
        } else if text.strip_prefix("bv").is_some_and(is_numeral) {
            Word::numbered("bv", index, "")
        } else if text.split_once('.').is_some_and(|(whole, _)| is_numeral(whole)) {
            Word::numbered("", index, ".0")
        } else if let Some(open) = text.strip_suffix('"') {
            Word::numbered(open, index, "\"")
        } else {
            return;
        };
        self.words[position] = varied.within(word.in_loop);
    }

    /// Declares the copies 0 to n of each variable that has become numbered.
    pub(super) fn declare_copies(mut self, rng: &mut FuzzRng) -> Template {
        while let Some((name, declaration)) = self.find_undeclared_copies() {
            let stem = stem_of(&name);
            self.link_to_copies(&name, rng);

            let declare = |number| {
                let mut words = self.words_of(&declaration).to_vec();
                words[2] = Word::numbered(&stem, number, "");
                words
            };
            let further = put_within(declare(Number::index_plus(1)), Some(self.new_loop()));
            self = self.inserted(declaration.end, [declare(Number::constant(0)), further].concat());
        }
        self
    }

    fn find_undeclared_copies(&self) -> Option<(String, Span)> {
        self.words.iter().find_map(|word| {
            let [Part::Text(stem), Part::Number(_)] = &word.parts[..] else { return None };
            let name = stem.strip_suffix('_')?;

            let is_declared = self.declaration_of(&format!("{stem}0")).is_some();
            Some((name.to_owned(), self.declaration_of(name).filter(|_| !is_declared)?))
        })
    }

    /// Lets the rest of the script speak of the first or the last copy of a variable.
    fn link_to_copies(&mut self, name: &str, rng: &mut FuzzRng) {
        for position in self.leaves() {
            let word = &mut self.words[position];
            if word.is(name) && !word.is_repeated() && chance(rng, LINKED) {
                let end = [Number::constant(0), Number::size_plus(0)][below(rng, 2)];
                *word = Word::numbered(&stem_of(name), end, "");
            }
        }
    }
}

/// What the names of a variable's copies begin with.
fn stem_of(name: &str) -> String {
    format!("{name}_")
}
