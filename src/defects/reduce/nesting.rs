//! Removes levels of nesting many at a time. The pass over the levels would need an accepted step,
//! which is a slow run, for each.

use super::edit::{Draft, Edit};
use super::search::{Search, Stop};
use super::terms::{can_stand_for, levels};
use msf_smt::smtlib::script::Script;
use msf_smt::smtlib::term::{Head, TermId, Terms};

/// The pass over the levels is quick enough for a shorter chain.
const SHORTEST_CHAIN: usize = 8;

impl Search<'_> {
    /// Drops the links of chains such as `(=> a (=> b …))`, halves first.
    pub(super) fn shorten_chains(&mut self) -> Result<(), Stop> {
        loop {
            let edits = skip_longest_chain(self.best());
            if edits.len() < SHORTEST_CHAIN || !self.make(&Draft::new(self.best()), &edits)? {
                return Ok(());
            }
        }
    }

    /// Puts `p` in the place of `(=> true p)`, `(and true p)` and `(or false p)`.
    pub(super) fn drop_neutral_constants(&mut self) -> Result<(), Stop> {
        let script = self.best();
        let replace = |term| Some(Edit::Replace(term, find_beside_neutral(&script.terms, term)?));
        let edits: Vec<Edit> = levels(script).concat().into_iter().filter_map(replace).collect();

        if !edits.is_empty() {
            self.make(&Draft::new(script), &edits)?;
        }
        Ok(())
    }
}

/// For each link of the longest chain of one operator, the edit that skips it.
fn skip_longest_chain(script: &Script) -> Vec<Edit> {
    let terms = &script.terms;
    let mut reached = levels(script).concat();
    // Arguments precede their terms.
    reached.sort_unstable();

    let mut lengths = vec![0_usize; terms.len()];
    let mut inner = vec![None; terms.len()];
    for &term in &reached {
        let is_link = |argument: &&TermId| {
            terms.head(**argument) == terms.head(term)
                && matches!(terms.head(term), Head::Operator(_))
                && can_stand_for(script, **argument, term)
        };
        let links = terms.arguments(term).iter().filter(is_link);
        if let Some(&next) = links.max_by_key(|it| lengths[it.0 as usize]) {
            lengths[term.0 as usize] = lengths[next.0 as usize] + 1;
            inner[term.0 as usize] = Some(next);
        }
    }

    let outermost = reached.into_iter().max_by_key(|it| lengths[it.0 as usize]);
    let chain = std::iter::successors(outermost, |term| inner[term.0 as usize]);
    chain.filter_map(|term| Some(Edit::Replace(term, inner[term.0 as usize]?))).collect()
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
