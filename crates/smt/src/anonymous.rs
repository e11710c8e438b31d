//! Takes the user's words out of a script, so that others may see it.
//!
//! It works on tokens, and so also serves scripts that do not sort-check, models and templates.
//! A symbol is replaced unless it is known to be a solver's own. Numbers and short literals are
//! [`Values`]: a defect may need them, so its caller chooses which ones stay.
//!
//! ```text
//! before  (set-info :source |Acme|) (declare-const owner String) (assert (= owner "Jane-4711"))
//! after   (declare-const a String) (assert (= a "aabc-0012"))
//! ```

mod literals;
mod needed;
mod numbers;
mod roles;

use std::collections::BTreeSet;
use std::fmt::Write;

use rustc_hash::FxHashMap;

use crate::smtlib::dialect::Dialect;
use crate::smtlib::lexer::{Lexer, TokenKind};
use crate::smtlib::parser::{ParseOptions, parse_keeping};
use crate::smtlib::script::Script;
use literals::Literals;
pub use needed::find_needed_values;
use numbers::Numbers;
pub(crate) use roles::{Role, assign_roles};

/// Numbers and short literals, as a script spells them.
pub type Values = BTreeSet<String>;

/// The most values that a note names.
const MOST_NAMED: usize = 12;

/// The replacements so far. Equal words get equal replacements in all texts of one renaming. The
/// default replaces all values.
#[derive(Debug, Default)]
pub struct Renaming {
    names: FxHashMap<String, String>,
    /// How many short names are given away or passed over.
    next_name: usize,
    literals: Literals,
    numbers: Numbers,
    staying: Staying,
    /// All that were met.
    values: Values,
    has_met_words: bool,
}

/// The values that are not replaced.
#[derive(Debug)]
enum Staying {
    These(Values),
    /// All but literals with digits, which may be addresses or dates.
    Harmless,
}

impl Default for Staying {
    fn default() -> Self {
        Staying::These(Values::new())
    }
}

impl Staying {
    fn contains(&self, value: &str) -> bool {
        match self {
            Staying::These(values) => values.contains(value),
            Staying::Harmless => {
                !value.starts_with('"') || !value.contains(|it: char| it.is_ascii_digit())
            }
        }
    }
}

impl Renaming {
    pub fn keeping(values: &Values) -> Self {
        Renaming { staying: Staying::These(values.clone()), ..Renaming::default() }
    }

    /// For a script on which no solver runs. Other numbers would change most answers.
    pub fn keeping_numbers() -> Self {
        Renaming { staying: Staying::Harmless, ..Renaming::default() }
    }

    /// Whether any text had something that may be a user's word or value. Names such as `x1` are
    /// none.
    pub fn has_met_words(&self) -> bool {
        self.has_met_words || !self.values.is_empty() || self.may_change_answers()
    }

    /// Whether literals or numbers were replaced. Other names keep the meaning.
    pub fn may_change_answers(&self) -> bool {
        !self.literals.replaced.is_empty() || !self.numbers.replaced.is_empty()
    }

    pub fn values(&self) -> &Values {
        &self.values
    }

    /// The values that were met and have stayed, for a sentence; `None` if there are none.
    pub fn name_kept_values(&self) -> Option<String> {
        let mut kept = Vec::from_iter(self.list_kept_values());
        kept.sort_by_key(|it| std::cmp::Reverse(it.len()));

        let further = kept.len().saturating_sub(MOST_NAMED);
        let named = kept[..kept.len() - further].join(", ");
        let rest = if further > 0 { format!(" and {further} more") } else { String::new() };
        (!kept.is_empty()).then(|| named + &rest)
    }

    fn list_kept_values(&self) -> impl Iterator<Item = &str> {
        self.values.iter().map(String::as_str).filter(|it| self.staying.contains(it))
    }

    /// `None` if the script cannot be printed and read again.
    pub fn rename_script(&mut self, script: &Script) -> Option<Script> {
        let text = self.rename_text(&script.to_text(Dialect::SmtLib26).ok()?)?;
        let options = ParseOptions { dialect: Some(Dialect::SmtLib26) };
        Some(parse_keeping(&text, "", options).ok()?.0)
    }

    /// The same for a text in SMT-LIB 2.6. `None` if it is no sequence of tokens.
    pub fn rename_text(&mut self, text: &str) -> Option<String> {
        let mut lexer = Lexer::new(text, false);
        let mut words = Vec::new();
        let mut gaps = Vec::new();
        let mut end = 0;
        loop {
            let token = lexer.next_token().ok()?;
            let gap = &text[end..token.start as usize];
            self.has_met_words |= gap.contains(';');
            if token.kind == TokenKind::End {
                break;
            }

            end = token.end as usize;
            gaps.push(if gap.contains(';') { "\n" } else { gap });
            words.push(&text[token.start as usize..end]);
        }

        let roles = assign_roles(&words);
        let numbers = words.iter().zip(&roles).filter(|(_, role)| **role == Role::Number);
        // Numbers that are replaced in ascending order keep it.
        for (_, number) in BTreeSet::from_iter(numbers.map(|(word, _)| (word.len(), word))) {
            self.replace_number(number);
        }

        let mut renamed = String::with_capacity(text.len());
        for ((word, gap), role) in words.iter().zip(gaps).zip(roles) {
            if let Some(word) = self.replace(word, role) {
                renamed.extend([gap, &word]);
            }
        }
        Some(format!("{}\n", renamed.trim_start()))
    }

    /// A line for each replacement: the new word, a tab, and the user's word. A value that has
    /// stayed stands for itself.
    pub fn table(&self) -> String {
        let mut names: Vec<_> = self.names.iter().collect();
        names.sort_by_key(|(_, new)| (new.len(), *new));

        let mut table = String::new();
        for (old, new) in names {
            let _ = writeln!(table, "{new}\t{}", old.replace(['\t', '\n'], " "));
        }
        for (old, new) in &self.literals.replaced {
            let _ = writeln!(table, "\"{new}\"\t\"{}\"", as_typed(old));
        }
        for (old, new) in &self.numbers.replaced {
            let _ = writeln!(table, "{new}\t{old}");
        }
        for value in self.list_kept_values() {
            let _ = writeln!(table, "{value}\t{value}");
        }
        table
    }

    /// Whether a text, such as a solver's message, has a word that was replaced.
    pub fn finds_word_in(&self, text: &str) -> bool {
        let names = self.names.keys().filter(|it| !is_neutral(it));
        let values = self.literals.replaced.keys().chain(self.numbers.replaced.keys());
        names.chain(values).any(|word| text.contains(word))
    }

    /// `None` if the word is dropped.
    pub(crate) fn replace(&mut self, word: &str, role: Role) -> Option<String> {
        match role {
            Role::Kept => Some(word.to_owned()),
            Role::Name => Some(self.replace_name(word.trim_matches('|'))),
            Role::Attribute => Some(format!(":{}", self.replace_name(&word[1..]))),
            Role::Literal => {
                Some(format!("\"{}\"", self.replace_in_literal(&word[1..word.len() - 1])))
            }
            Role::Number => Some(self.replace_number(word)),
            Role::Dropped => {
                self.has_met_words = true;
                None
            }
        }
    }

    pub(crate) fn replace_in_literal(&mut self, source: &str) -> String {
        let is_replaced =
            literals::is_short_value(source) && self.take_value(&format!("\"{source}\""));
        self.literals.replace(source, is_replaced)
    }

    fn replace_number(&mut self, word: &str) -> String {
        let is_replaced = numbers::is_telling(word) && self.take_value(word);
        if is_replaced { self.numbers.replace(word) } else { word.to_owned() }
    }

    /// Notes a value, and says whether it is to be replaced.
    fn take_value(&mut self, value: &str) -> bool {
        self.values.insert(value.to_owned());
        !self.staying.contains(value)
    }

    pub(crate) fn replace_name(&mut self, name: &str) -> String {
        // The tester of a constructor must go on fitting its name.
        let tested = name.trim_start_matches("is-");
        let prefix = &name[..name.len() - tested.len()];
        if !prefix.is_empty() && roles::is_solvers_word(tested) {
            return name.to_owned();
        }

        if !self.names.contains_key(tested) {
            self.has_met_words |= !is_neutral(tested);
            let new = self.take_name();
            self.names.insert(tested.to_owned(), new);
        }
        format!("{prefix}{}", self.names[tested])
    }

    fn take_name(&mut self) -> String {
        loop {
            let name = short_name(self.next_name);
            self.next_name += 1;
            if !roles::is_solvers_word(&name) {
                return name;
            }
        }
    }
}

/// A word whose characters are the bytes of UTF-8, as the user has typed it.
fn as_typed(word: &str) -> String {
    let bytes: Result<Vec<u8>, _> = word.chars().map(u8::try_from).collect();
    bytes.ok().and_then(|it| String::from_utf8(it).ok()).unwrap_or_else(|| word.to_owned())
}

/// The name at this place of `a` to `z`, `aa`, `ab`…
pub fn short_name(place: usize) -> String {
    let letter = char::from(b'a' + (place % 26) as u8);
    let before = (place / 26).checked_sub(1).map_or_default(short_name);
    format!("{before}{letter}")
}

/// Whether it is a name as reducers and generators make them, such as `ab`, `t_17` or `var3`.
fn is_neutral(name: &str) -> bool {
    let stem = name.trim_end_matches(|it: char| it.is_ascii_digit() || it == '_');
    let has_long_number = name[stem.len()..].split('_').any(|digits| digits.len() > 3);
    !has_long_number && (stem == "var" || (stem.len() <= 2 && stem.is_ascii()))
}

#[cfg(test)]
mod tests;
