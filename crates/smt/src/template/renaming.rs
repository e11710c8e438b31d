//! Takes the user's words out of a template.

use std::collections::BTreeSet;

use super::Template;
use super::word::{Part, Word};
use crate::anonymous::{Renaming, Role, assign_roles};

impl Template {
    #[must_use]
    pub fn rename(&self, renaming: &mut Renaming) -> Template {
        let samples: Vec<String> = self.words.iter().map(sample).collect();
        let samples: Vec<&str> = samples.iter().map(String::as_str).collect();

        // `x_0` must go on being the first of the names `x_i`.
        let all = || self.words.iter().zip(&samples);
        let varying = all().filter(|(word, _)| word.as_text().is_none());
        let families: BTreeSet<String> = varying.map(|(_, it)| without_digits(it)).collect();

        let mut words = Vec::new();
        for ((word, sample), role) in all().zip(assign_roles(&samples)) {
            let is_varying = word.as_text().is_none();
            let renamed = match role {
                Role::Literal if is_varying => Some(rename_literal(word, renaming)),
                Role::Name if families.contains(&without_digits(sample)) => {
                    Some(map_texts(word, |_, text| rename_around_digits(text, renaming)))
                }
                Role::Kept => Some(word.clone()),
                Role::Number if is_varying => Some(word.clone()),
                _ => renaming.replace(sample, role).map(|it| Word::plain(&it)),
            };
            words.extend(renamed.map(|it| it.within(word.in_loop)));
        }
        Template { words }
    }
}

/// One token that the word may stand for.
fn sample(word: &Word) -> String {
    let texts = word.parts.iter().map(|part| match part {
        Part::Text(text) | Part::Copies { copies: text } => text.as_str(),
        Part::Number(_) => "0",
    });
    texts.collect()
}

fn without_digits(name: &str) -> String {
    name.replace(|it: char| it.is_ascii_digit() || it == '|', "")
}

/// `change` gets each text of the word with its place among the parts.
fn map_texts(word: &Word, mut change: impl FnMut(usize, &str) -> String) -> Word {
    let parts = word.parts.iter().enumerate().map(|(place, part)| match part {
        Part::Text(text) => Part::Text(change(place, text)),
        Part::Copies { copies } => Part::Copies { copies: change(place, copies) },
        Part::Number(_) => part.clone(),
    });
    Word::of(parts.collect())
}

fn rename_around_digits(text: &str, renaming: &mut Renaming) -> String {
    let letters: Vec<char> = text.chars().filter(|&it| it != '|').collect();
    let runs = letters.chunk_by(|one, other| one.is_ascii_digit() == other.is_ascii_digit());

    let renamed = runs.map(|run| {
        let text = String::from_iter(run);
        if run[0].is_ascii_digit() { text } else { renaming.replace_name(&text) }
    });
    renamed.collect()
}

fn rename_literal(word: &Word, renaming: &mut Renaming) -> Word {
    map_texts(word, |place, text| {
        let start = usize::from(place == 0);
        let end = text.len() - usize::from(place + 1 == word.parts.len());
        [&text[..start], &renaming.replace_in_literal(&text[start..end]), &text[end..]].concat()
    })
}
