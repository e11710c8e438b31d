//! Crossover and mutation of templates.

use super::word::{Word, fill, put_within};
use super::{Rule, Template};
use msf_support::random::{FuzzRng, below, chance, pick};

/// Edits that are tried for one offspring. Most fail the sort check.
const ATTEMPTS: usize = 60;
/// A larger term is not taken from another template.
const MOST_GRAFTED: usize = 24;
/// How likely a changed term lies in a loop, where it counts n times.
const IN_LOOP: f64 = 0.7;

#[derive(Clone, Copy)]
enum Edit {
    /// A term of the other template, on this one's variables, replaces or wraps a term.
    Graft,
    /// A term replaces another, so that a level may use the one below once more.
    Copy,
    /// A variable or literal gets the index.
    Vary,
    Shrink,
    /// A command of the other template, such as an option, or a `push` comes in.
    AddCommand,
    /// A further place grows.
    AddRule,
    /// The same terms grow by another rule.
    ChangeRule,
}

const EDITS: [Edit; 10] = [
    Edit::Graft,
    Edit::Graft,
    Edit::Graft,
    Edit::Graft,
    Edit::Copy,
    Edit::Vary,
    Edit::Shrink,
    Edit::AddCommand,
    Edit::AddRule,
    Edit::ChangeRule,
];

impl Template {
    /// One edit, with material from `other`. That is a crossover if it is a further parent.
    pub fn offspring(&self, other: &Template, rng: &mut FuzzRng) -> Option<Template> {
        let edit = *pick(rng, &EDITS)?;
        let rule = *pick(rng, &Rule::ALL)?;
        let shrunk = if let Edit::Shrink = edit { self.edits() } else { Vec::new() };

        (0..ATTEMPTS)
            .map_while(|attempt| match edit {
                Edit::Graft => Some(self.graft(other, rng)),
                Edit::Copy => Some(self.copy_term(rng)),
                Edit::Vary => Some(self.vary(rng)),
                Edit::Shrink => Some(pick(rng, &shrunk).cloned()),
                Edit::AddCommand => Some(self.add_command(other, rng)),
                // A rule has its own attempts.
                _ if attempt > 0 => None,
                Edit::AddRule => Some(self.with_rule(rule, rng)),
                Edit::ChangeRule => Some(self.without_growth()?.with_rule(rule, rng)),
            })
            .find_map(|child| child.filter(|it| it != self)?.checked())
    }

    fn without_growth(&self) -> Option<Template> {
        Template::of(&self.script(1)?)
    }

    /// Replaces a random term by what `make` gives for its words.
    fn change_term(
        &self,
        rng: &mut FuzzRng,
        make: impl FnOnce(&[Word], &mut FuzzRng) -> Option<Vec<Word>>,
    ) -> Option<Template> {
        let mut terms = self.terms();
        terms.retain(|it| self.is_uniform(it));
        if chance(rng, IN_LOOP) && terms.iter().any(|it| !self.is_outside_loops(it)) {
            terms.retain(|it| !self.is_outside_loops(it));
        }

        let term = pick(rng, &terms)?;
        let words = make(self.words_of(term), rng)?;
        Some(self.replaced(term, put_within(words, self.words[term.start].in_loop)))
    }

    fn graft(&self, other: &Template, rng: &mut FuzzRng) -> Option<Template> {
        self.change_term(rng, |old, rng| {
            let terms = other.terms();
            let term = pick(rng, &terms).filter(|it| (2..=MOST_GRAFTED).contains(&it.len()))?;
            self.adopt(other.words_of(term), other, old, rng)
        })
    }

    /// Words of `other`, in which each variable becomes `old` or one of this template's leaves.
    fn adopt(
        &self,
        words: &[Word],
        other: &Template,
        old: &[Word],
        rng: &mut FuzzRng,
    ) -> Option<Vec<Word>> {
        let leaves = self.leaves();
        let mut adopted = Vec::new();
        for word in words {
            match word.as_text() {
                Some(text) if other.declaration_of(text).is_none() => adopted.push(word.clone()),
                _ if !old.is_empty() && chance(rng, 0.5) => adopted.extend_from_slice(old),
                _ => adopted.push(self.words[*pick(rng, &leaves)?].clone()),
            }
        }
        Some(adopted)
    }

    fn copy_term(&self, rng: &mut FuzzRng) -> Option<Template> {
        self.change_term(rng, |_, rng| Some(self.words_of(pick(rng, &self.terms())?).to_vec()))
    }

    fn vary(&self, rng: &mut FuzzRng) -> Option<Template> {
        let position = *pick(rng, &self.leaves()).filter(|&&it| self.words[it].is_repeated())?;

        let mut varied = self.clone();
        varied.vary_word(position, rng);
        Some(varied.declare_copies(rng))
    }

    fn add_command(&self, other: &Template, rng: &mut FuzzRng) -> Option<Template> {
        let theirs = other.commands();
        let words = match theirs.get(below(rng, theirs.len() + 1)) {
            Some(command) if other.head(command).starts_with("de") => return None,
            Some(command) => self.adopt(other.words_of(command), other, &[], rng)?,
            None => fill("(push 1)", &[]),
        };

        let is_setting = words.get(1).is_some_and(|it| it.beginning().starts_with("set-"));
        let ours = self.commands();
        let next = if is_setting { ours.first() } else { pick(rng, &ours) }?;
        Some(self.inserted(next.start, put_within(words, self.words[next.start].in_loop)))
    }
}
