//! The s-expressions of a template, with each loop read once.

use std::ops::Range;

use super::Template;
use super::word::Word;

/// The positions of the words of one s-expression.
pub(super) type Span = Range<usize>;

/// The commands that hold terms, with the position of the first term among their items.
const WITH_TERMS: [(&str, usize); 6] = [
    ("assert", 1),
    ("assert-soft", 1),
    ("minimize", 1),
    ("maximize", 1),
    ("define-fun", 4),
    ("define-fun-rec", 4),
];

impl Template {
    pub(super) fn is_balanced(&self) -> bool {
        let mut depth = 0;
        let is_never_negative = self.words.iter().all(|word| {
            depth += word.depth_change();
            depth >= 0
        });
        is_never_negative && depth == 0
    }

    pub(super) fn commands(&self) -> Vec<Span> {
        self.split(0..self.words.len())
    }

    /// The items of a list; none of a single word.
    pub(super) fn items(&self, list: &Span) -> Vec<Span> {
        self.split(list.start + 1..list.end - 1)
    }

    fn split(&self, range: Range<usize>) -> Vec<Span> {
        let mut spans = Vec::new();
        let mut start = range.start;
        let mut depth = 0;
        for position in range {
            depth += self.words[position].depth_change();
            if depth == 0 {
                spans.push(start..position + 1);
                start = position + 1;
            }
        }
        spans
    }

    /// The first word of a list, such as `assert`.
    pub(super) fn head(&self, span: &Span) -> &str {
        if span.len() > 2 { self.words[span.start + 1].beginning() } else { "" }
    }

    /// These s-expressions and all within them, the outer ones first.
    pub(super) fn descend(&self, spans: Vec<Span>) -> Vec<Span> {
        self.descend_by(Self::items, spans)
    }

    /// A term and its subterms.
    pub(super) fn subterms(&self, term: &Span) -> Vec<Span> {
        self.descend_by(Self::arguments, vec![term.clone()])
    }

    fn descend_by(&self, inside: fn(&Self, &Span) -> Vec<Span>, mut spans: Vec<Span>) -> Vec<Span> {
        let mut next = 0;
        while let Some(span) = spans.get(next) {
            spans.extend(inside(self, span));
            next += 1;
        }
        spans
    }

    fn arguments(&self, term: &Span) -> Vec<Span> {
        let items = self.items(term);
        match (self.head(term), &items[..]) {
            ("_" | "as", _) => Vec::new(),
            ("!", [_, annotated, ..]) => vec![annotated.clone()],
            ("forall" | "exists" | "lambda", [_, _, body]) => vec![body.clone()],
            ("let", [_, bindings, body]) => {
                let bound = self.items(bindings).into_iter().filter_map(|it| self.items(&it).pop());
                bound.chain([body.clone()]).collect()
            }
            _ => items.into_iter().skip(1).collect(),
        }
    }

    /// The terms of all commands, with their subterms.
    pub(super) fn terms(&self) -> Vec<Span> {
        let root = |command: &Span| {
            let (_, position) = WITH_TERMS.iter().find(|(name, _)| *name == self.head(command))?;
            self.items(command).into_iter().nth(*position)
        };
        self.commands().iter().filter_map(root).flat_map(|it| self.subterms(&it)).collect()
    }

    /// The command that has the word at this position.
    pub(super) fn command_at(&self, position: usize) -> Option<Span> {
        self.commands().into_iter().find(|it| it.contains(&position))
    }

    pub(super) fn words_of(&self, span: &Span) -> &[Word] {
        &self.words[span.clone()]
    }

    /// Whether no loop begins or ends within these words.
    pub(super) fn is_uniform(&self, span: &Span) -> bool {
        self.words_of(span).array_windows().all(|[one, next]| one.in_loop == next.in_loop)
    }

    pub(super) fn is_outside_loops(&self, span: &Span) -> bool {
        !self.words_of(span).iter().any(Word::is_repeated)
    }

    /// A loop that no word has yet.
    pub(super) fn new_loop(&self) -> u32 {
        self.words.iter().filter_map(|it| it.in_loop).max().map_or(0, |last| last + 1)
    }

    /// The runs of words that are in one loop, or in none.
    pub(super) fn runs(&self) -> impl Iterator<Item = &[Word]> {
        self.words.chunk_by(|one, other| one.in_loop == other.in_loop)
    }

    pub(super) fn replaced(&self, span: &Span, words: Vec<Word>) -> Template {
        let mut changed = self.clone();
        changed.words.splice(span.clone(), words);
        changed
    }

    pub(super) fn inserted(&self, position: usize, words: Vec<Word>) -> Template {
        self.replaced(&(position..position), words)
    }
}
