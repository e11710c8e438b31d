//! Removes levels of nesting many at a time. The pass over the levels would need an accepted step,
//! which is a slow run, for each.

use rustc_hash::FxHashMap;

use super::edit::Edit;
use super::search::{Search, Stop};
use super::terms::{can_stand_for, levels};
use msf_smt::smtlib::script::Script;
use msf_smt::smtlib::term::{Head, TermId, Terms};

/// The pass over the levels is quick enough for a shorter spine.
const SHORTEST_SPINE: usize = 8;
/// The first levels come first, because they take most of a wide script in few steps.
const LEVEL_BEFORE_SPINE: usize = 1;

impl Search<'_> {
    /// Drops terms of the *spine*, which is the longest path from a root to a leaf, halves first.
    /// That shortens chains of hypotheses, of `let`s and of definitions alike.
    pub(super) fn shorten_spine_below(&mut self, level: usize) -> Result<(), Stop> {
        if level != LEVEL_BEFORE_SPINE {
            return Ok(());
        }

        loop {
            let draft = self.draft();
            let edits = skip_spine(&draft.script);
            if edits.len() < SHORTEST_SPINE || !self.make(&draft, &edits)? {
                return Ok(());
            }
        }
    }

    /// Puts `p` in the place of `(=> true p)`, `(and true p)` and `(or false p)`.
    pub(super) fn drop_neutral_constants(&mut self) -> Result<(), Stop> {
        let draft = self.draft();
        let script = &draft.script;
        let replace = |term| Some(Edit::Replace(term, find_beside_neutral(&script.terms, term)?));
        let edits: Vec<Edit> = levels(script).concat().into_iter().filter_map(replace).collect();
        self.make(&draft, &edits).map(drop)
    }
}

/// For each term of the spine, the edit that puts the next one of its sort in its place.
fn skip_spine(script: &Script) -> Vec<Edit> {
    let terms = &script.terms;
    let mut reached = levels(script).concat();
    // Arguments precede their terms.
    reached.sort_unstable();

    let mut heights = vec![0_usize; terms.len()];
    for &term in &reached {
        let below = terms.arguments(term).iter().map(|it| heights[it.0 as usize] + 1);
        heights[term.0 as usize] = below.max().unwrap_or(0);
    }
    let highest = |all: &[TermId]| all.iter().copied().max_by_key(|it| heights[it.0 as usize]);
    let spine: Vec<TermId> =
        std::iter::successors(highest(&reached), |&it| highest(terms.arguments(it))).collect();

    let mut next_of_sort = FxHashMap::default();
    let skip = |term| {
        let next = next_of_sort.insert(terms.sort(term), term)?;
        can_stand_for(script, next, term).then_some(Edit::Replace(term, next))
    };
    let mut edits: Vec<Edit> = spine.into_iter().rev().filter_map(skip).collect();
    edits.reverse();
    edits
}

/// The other argument of a connective whose one argument changes nothing.
fn find_beside_neutral(terms: &Terms, term: TermId) -> Option<TermId> {
    let name = |term| match terms.head(term) {
        Head::Operator(op) => op.name(),
        _ => "",
    };
    let &[left, right] = terms.arguments(term) else { return None };

    match (name(term), name(left), name(right)) {
        ("=>" | "and", "true", _) | ("or", "false", _) => Some(right),
        ("and", _, "true") | ("or", _, "false") => Some(left),
        _ => None,
    }
}
