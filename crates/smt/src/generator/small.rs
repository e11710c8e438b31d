//! All small scripts of a logic, those with the fewest symbols first. What they find is nearly
//! reduced already.
//!
//! No two are equal up to the names of variables and the order of assertions, and none applies an
//! operator to constants alone, except to write a regular expression. The seed decides the order
//! among scripts of one size.

mod ranking;
mod vocabulary;

use num_integer::Integer;
use rand::RngExt;
use rustc_hash::FxHashSet;

use crate::smtlib::canonical::canonical_hash;
use crate::smtlib::fragment::Fragment;
use crate::smtlib::script::Script;
use crate::smtlib::term::{TermId, Terms};
use msf_support::random::rng_for;
use ranking::{LARGEST, Ranking};

/// The generation whose slots' generators draw the orders: no run comes that far.
const ORDERING: u32 = u32::MAX - 1;

/// The small scripts of a fragment, by their place in the order.
#[derive(Debug)]
pub struct Small {
    fragment: Fragment,
    ranking: Ranking,
    /// The sizes that are not used up, the largest first.
    sizes: Vec<Walk>,
    /// Size and number of each script so far. That is a tenth of the script's own memory.
    found: Vec<(u8, u64)>,
    fingerprints: FxHashSet<u64>,
}

/// Visits each number below `count` once, in steps that spread over all of them.
#[derive(Debug)]
struct Walk {
    size: usize,
    count: u64,
    step: u64,
    next: u64,
    left: u64,
}

impl Small {
    pub fn new(fragment: &Fragment, seed: u64) -> Self {
        let ranking = Ranking::new(fragment);
        let walk = |size: usize| {
            let count = u64::try_from(ranking.scripts(size))
                .ok()
                .filter(|count| (1..u64::MAX / 2).contains(count))?;
            let rng = &mut rng_for(seed, ORDERING, size as u32);
            let step = (rng.random_range(count / 3..=count / 2)..=count)
                .find(|step| step.gcd(&count) == 1)?;
            Some(Walk { size, count, step, next: rng.random_range(0..count), left: count })
        };
        let sizes = (1..=LARGEST).rev().filter_map(walk).collect();
        Small {
            fragment: fragment.clone(),
            ranking,
            sizes,
            found: Vec::new(),
            fingerprints: FxHashSet::default(),
        }
    }

    /// The literals of the logic's main sort, but the empty string and zero.
    pub fn literals(&self, terms: &mut Terms) -> Vec<TermId> {
        let kind = self.ranking.main_kind();
        (1..kind.literals.len()).map(|number| kind.literal(number, terms)).collect()
    }

    /// The script at this place, from 0; `None` if the logic has no more.
    pub fn nth(&mut self, place: usize) -> Option<Script> {
        while self.found.len() <= place {
            let walk = self.sizes.last_mut()?;
            let (size, number) = (walk.size, walk.next);
            (walk.next, walk.left) = ((walk.next + walk.step) % walk.count, walk.left - 1);
            if walk.left == 0 {
                self.sizes.pop();
            }
            let script = self
                .ranking
                .script(size, number.into())
                .filter(|script| self.fragment.admits(script).is_ok());
            if script.is_some_and(|script| self.fingerprints.insert(canonical_hash(&script) as u64))
            {
                self.found.push((size as u8, number));
            }
        }
        let (size, number) = self.found[place];
        self.ranking.script(size.into(), number.into())
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::generator::{logic_of, names};
    use crate::smtlib::sort::Sort;
    use crate::smtlib::term::{Head, TermId, Terms};

    fn has_variable(terms: &Terms, term: TermId) -> bool {
        matches!(terms.head(term), Head::Constant(_))
            || terms.arguments(term).iter().any(|it| has_variable(terms, *it))
    }

    fn first(fragment: &Fragment, seed: u64, count: usize) -> Vec<Script> {
        let mut small = Small::new(fragment, seed);
        (0..count).map(|place| small.nth(place).expect("enough scripts")).collect()
    }

    #[test]
    fn each_logic_has_well_sorted_scripts_that_differ_grow_and_have_no_constant_subterm() {
        for logic in names().filter_map(logic_of) {
            let (mut seen, mut largest) = (BTreeSet::new(), 0);
            for script in first(&Fragment::standard().in_logic(logic), 1, 600) {
                let text = script.print();
                let read = Script::read(&text);
                assert!(seen.insert(canonical_hash(&read)), "{text}");
                let terms = &script.terms;
                let is_constant = |term: &TermId| {
                    !terms.arguments(*term).is_empty() && !has_variable(terms, *term)
                };
                let mut constants = terms.ids().filter(is_constant);
                assert!(constants.all(|term| terms.sort(term) == Sort::REGLAN), "{text}");
                let size = script.assertions().map(|it| size_of(terms, it) + 2).sum::<usize>() - 2;
                assert!(size >= largest, "{text}");
                largest = size;
            }
            assert!(largest > 2, "{logic}");
        }
    }

    fn size_of(terms: &Terms, term: TermId) -> usize {
        let is_free = matches!(
            terms.head(term),
            Head::Operator(op) if ["not", "str.to_re"].contains(&op.name())
        );
        let own = if is_free { 0 } else { terms.arguments(term).len() };
        own + terms.arguments(term).iter().map(|argument| size_of(terms, *argument)).sum::<usize>()
    }

    #[test]
    fn seeds_give_the_same_scripts_of_a_size_in_other_orders() {
        let fragment = Fragment::standard().in_logic("QF_LIA");
        // x = y, x = 0, x = 1; < and <= of x and x, y, 0, 1, and of 0, 1 and x; divisible of x, -x,
        // |x|; and the negations.
        let count = 2 * (3 + 2 * 6 + 3);
        let hashes =
            |seed| first(&fragment, seed, count).iter().map(canonical_hash).collect::<Vec<_>>();
        let (one, other) = (hashes(1), hashes(2));
        assert_ne!(one, other);
        assert_eq!(BTreeSet::from_iter(one), BTreeSet::from_iter(other));
    }
}
