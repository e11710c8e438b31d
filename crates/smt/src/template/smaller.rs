//! The steps of a template's reduction.

use rustc_hash::FxHashSet;

use super::Template;
use super::tree::Span;
use super::word::{Part, Word, put_within};

impl Template {
    /// The templates that are one step simpler, the smallest first.
    pub fn simpler(&self) -> Vec<Template> {
        let mut all = self.edits();
        all.sort_by_key(Template::weigh);
        all.dedup();
        all.retain(|it| it.weigh() < self.weigh() && it.is_sound());
        all
    }

    /// What tells one step from another: the words that it removes and adds, with the word before.
    pub fn describe_edit(&self, edited: &Template) -> [Template; 2] {
        let [ours, theirs] = [&self.words, &edited.words];
        let start = ours.iter().zip(theirs).take_while(|(a, b)| a == b).count();
        let ends = ours[start..].iter().rev().zip(theirs[start..].iter().rev());
        let kept = ends.take_while(|(a, b)| a == b).count();

        let changed = |words: &[Word]| words[start.saturating_sub(1)..words.len() - kept].to_vec();
        [ours, theirs].map(|words| Template { words: changed(words) })
    }

    /// Whether they are scripts is not checked.
    pub(super) fn edits(&self) -> Vec<Template> {
        let mut edits = self.without_loops();
        let needed = self.list_needed_words();
        for span in self.descend(self.commands()).iter().filter(|it| !needed.contains(it)) {
            edits.push(self.replaced(span, Vec::new()));
        }

        for term in self.terms() {
            edits.extend(self.with_subterm(&term));
            edits.extend(self.with_leaf(&term));
        }
        edits.into_iter().map(Template::without_unused_declarations).collect()
    }

    /// The words of commands themselves, and the operators of terms. Without one, a text may be
    /// what only Z3 and our parser read: `(declare-sort U)`, `(push)`, or `(a i)` for a `select`.
    fn list_needed_words(&self) -> FxHashSet<Span> {
        let of_commands = self.commands().into_iter().flat_map(|it| self.items(&it));
        let operators = self.terms().into_iter().filter_map(|it| self.items(&it).first().cloned());
        of_commands.chain(operators).filter(|it| it.len() == 1).collect()
    }

    /// What every step of a reduction lowers.
    fn weigh(&self) -> (usize, usize) {
        let varying = self.words.iter().filter(|it| it.as_text().is_none());
        (self.words.len(), varying.count())
    }

    /// The template without each of its loops, and without each scope.
    fn without_loops(&self) -> Vec<Template> {
        let without = |is_dropped: &dyn Fn(usize) -> bool| {
            let kept = (0..self.words.len()).filter(|&position| !is_dropped(position));
            Template { words: kept.map(|position| self.words[position].clone()).collect() }
        };

        let loops = self.runs().filter_map(|run| run[0].in_loop);
        let mut edits: Vec<Template> =
            loops.map(|it| without(&|position| self.words[position].in_loop == Some(it))).collect();

        let mut scopes = self.commands();
        scopes.retain(|it| ["push", "pop"].contains(&self.head(it)));
        edits.push(without(&|position| scopes.iter().any(|it| it.contains(&position))));
        edits
    }

    fn with_subterm(&self, term: &Span) -> Vec<Template> {
        let inner = self.subterms(term).into_iter().skip(1);
        inner.map(|it| self.replaced(term, self.words_of(&it).to_vec())).collect()
    }

    /// The template with a declared variable, or a fixed number, in place of this term.
    fn with_leaf(&self, term: &Span) -> Vec<Template> {
        if !self.is_uniform(term) {
            return Vec::new();
        }

        let declarations = self.commands().into_iter().filter(|it| self.head(it) == "declare-fun");
        let mut leaves: Vec<Word> =
            declarations.map(|it| self.words[it.start + 2].clone()).collect();
        if let [Word { parts, .. }] = self.words_of(term) {
            let fix = |part: &Part| match part {
                Part::Number(_) => Part::Text("1".to_owned()),
                part => part.clone(),
            };
            leaves.push(Word::of(parts.iter().map(fix).collect()));
        }

        let in_loop = self.words[term.start].in_loop;
        leaves.into_iter().map(|it| self.replaced(term, put_within(vec![it], in_loop))).collect()
    }

    /// Removes the variables that no term has. One of a declared sort stays, because it may be all
    /// that makes a solver look at that sort.
    #[must_use]
    pub fn without_unused_declarations(mut self) -> Template {
        if !self.is_balanced() {
            return self;
        }

        let commands = self.commands();
        let has_sorts = commands.iter().any(|it| self.head(it).starts_with("declare-datatype"));
        let is_declaration = |command: &Span| self.head(command) == "declare-fun";
        let uses = commands.iter().filter(|it| !is_declaration(it)).flat_map(Span::clone);
        let used: Vec<&str> = uses.map(|position| family_of(&self.words[position])).collect();

        let is_unused = |it: &&Span| {
            is_declaration(it) && !used.contains(&family_of(&self.words[it.start + 2]))
        };
        let unused: Vec<Span> = commands.iter().filter(is_unused).cloned().collect();
        for command in unused.into_iter().rev().filter(|_| !has_sorts) {
            self.words.drain(command);
        }
        self
    }
}

/// What all copies of a variable share, such as `x_` of `x_0`.
fn family_of(word: &Word) -> &str {
    let name = word.beginning();
    let stem = name.trim_end_matches(|c: char| c.is_ascii_digit());
    if stem.ends_with('_') || word.as_text().is_none() { stem } else { name }
}
