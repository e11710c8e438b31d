//! The two pools of formulas with their truth: fragments of the seed, and formulas constructed of
//! them.

use rustc_hash::FxHashSet;

use super::{Bounds, CONJUNCTIONS, FROM_INITIAL, constructed_for};
use crate::semantics::evaluate::{Evaluator, Limits};
use crate::semantics::interpretation::Interpretation;
use crate::semantics::value::Value;
use crate::smtlib::script::Script;
use crate::smtlib::signature::{Op, table};
use crate::smtlib::sort::Sort;
use crate::smtlib::term::{Head, TermId, Terms};
use msf_support::random::{FuzzRng, below, chance};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Formula {
    /// The formula, in the arena of the pools' script.
    pub term: TermId,
    /// Whether it holds under the assignment.
    pub holds: bool,
    pub depth: u32,
}

/// The pools of one seed under one assignment.
#[derive(Clone, Debug)]
pub struct Pools {
    script: Script,
    /// The connectives that formulas are constructed with.
    and: Op,
    pub(super) not: Op,
    initial: Vec<Formula>,
    constructed: Vec<Formula>,
}

/// Constructions that are tried for each formula: with a small depth, few different ones may exist.
const TRIES: usize = 4;

/// The most characters of a formula. A script repeats a fragment hundreds of times, so one with
/// a literal of megabytes would be written out as gigabytes.
const MOST_LENGTH: u64 = 250_000;

impl Pools {
    /// Phases 1 and 2 of Algorithm 1 on a [`prepared`](super::prepared) seed: fragments are all
    /// Boolean subterms, of any place, that stand for themselves (no variable of a quantifier
    /// around them) and whose truth `truth` knows, unless they are longer than some 250,000
    /// characters. `None` if there are none.
    pub fn of(
        seed: Script,
        bounds: Bounds,
        truth: impl Fn(TermId) -> Option<bool>,
        rng: &mut FuzzRng,
    ) -> Option<Pools> {
        let and = table().canonical("and")?;
        let not = table().canonical("not")?;
        let initial = fragments(&seed, bounds.depth, truth);
        if initial.is_empty() {
            return None;
        }
        let mut pools = Pools { script: seed, and, not, initial, constructed: Vec::new() };
        pools.construct(bounds, rng);
        Some(pools)
    }

    /// The same, where what is true is what our evaluator says under `assignment`, within small
    /// limits.
    pub fn under(
        seed: Script,
        assignment: &Interpretation,
        bounds: Bounds,
        rng: &mut FuzzRng,
    ) -> Option<Pools> {
        let outcomes = Evaluator::with_limits(&seed, assignment, Limits::SMALL).values();
        let truth = |term: TermId| match outcomes.get(term.0 as usize) {
            Some(Some(Ok(Value::Bool(holds)))) => Some(*holds),
            _ => None,
        };
        Pools::of(seed, bounds, truth, rng)
    }

    /// The seed, with the formulas of both pools in its arena.
    pub fn seed(&self) -> &Script {
        &self.script
    }

    /// The fragments of the seed.
    pub fn initial(&self) -> &[Formula] {
        &self.initial
    }

    #[cfg(test)]
    pub(crate) fn constructed(&self) -> &[Formula] {
        &self.constructed
    }

    /// A formula of either pool.
    pub(super) fn draw(&self, rng: &mut FuzzRng) -> Formula {
        let pool = if self.constructed.is_empty() || chance(rng, FROM_INITIAL) {
            &self.initial
        } else {
            &self.constructed
        };
        pool[below(rng, pool.len())]
    }

    fn construct(&mut self, bounds: Bounds, rng: &mut FuzzRng) {
        let wanted = constructed_for(self.initial.len());
        let mut known: FxHashSet<TermId> = FxHashSet::default();
        let mut lengths = lengths(&self.script.terms);
        for _ in 0..TRIES * wanted {
            if self.constructed.len() == wanted {
                return;
            }
            let one = self.draw(rng);
            let formula = if chance(rng, CONJUNCTIONS) {
                let other = self.draw(rng);
                Formula {
                    term: self.script.terms.apply(self.and, &[one.term, other.term], Sort::BOOL),
                    holds: one.holds && other.holds,
                    depth: 1 + one.depth.max(other.depth),
                }
            } else {
                Formula {
                    term: self.script.terms.apply(self.not, &[one.term], Sort::BOOL),
                    holds: !one.holds,
                    depth: 1 + one.depth,
                }
            };
            let parts = self.script.terms.arguments(formula.term).iter();
            let length = 1 + parts.map(|part| lengths[part.0 as usize]).sum::<u64>();
            // The formula is the only term that may be new.
            lengths.resize(self.script.terms.len(), length);
            if formula.depth <= bounds.depth && length <= MOST_LENGTH && known.insert(formula.term)
            {
                self.constructed.push(formula);
            }
        }
    }
}

/// Whether a [`prepared`](super::prepared) seed would have fragments if the truth of all its
/// formulas were known.
pub fn has_fragments(seed: &Script, bounds: Bounds) -> bool {
    !fragments(seed, bounds.depth, |_| Some(true)).is_empty()
}

fn fragments(
    seed: &Script,
    most_depth: u32,
    truth: impl Fn(TermId) -> Option<bool>,
) -> Vec<Formula> {
    let terms = &seed.terms;
    let (depths, lengths, typed) = (depths(terms), lengths(terms), typed(terms));
    let formula = |term: TermId| {
        let index = term.0 as usize;
        let fits = terms.sort(term) == Sort::BOOL && typed[index] && terms.is_closed(term);
        let (depth, length) = (depths[index], lengths[index]);
        let holds =
            (fits && depth <= most_depth && length <= MOST_LENGTH).then(|| truth(term))??;
        Some(Formula { term, holds, depth })
    };
    terms.subterms(seed.assertions()).filter_map(formula).collect()
}

/// How deep connectives nest in the assertions of `script`; predicates have depth 0.
pub fn depth(script: &Script) -> u32 {
    let depths = depths(&script.terms);
    script.assertions().map(|root| depths[root.0 as usize]).max().unwrap_or(0)
}

/// How deep connectives nest in each term of the arena. What is not Boolean hides what is inside
/// it.
fn depths(terms: &Terms) -> Vec<u32> {
    let mut depths: Vec<u32> = Vec::with_capacity(terms.len());
    for term in terms.ids() {
        let inside =
            terms.arguments(term).iter().filter(|&&argument| terms.sort(argument) == Sort::BOOL);
        let deepest = inside.map(|argument| depths[argument.0 as usize] + 1).max();
        depths.push(deepest.filter(|_| terms.sort(term) == Sort::BOOL).unwrap_or(0));
    }
    depths
}

/// The characters of the literals and variables in each term of the arena, and one for each other
/// symbol; saturates.
fn lengths(terms: &Terms) -> Vec<u64> {
    terms.written_sums(|parts| match parts.head {
        Head::Constant(name) | Head::Bound(name) | Head::Function(name) => name.as_str().len(),
        _ => 1 + parts.words.len(),
    })
}

/// Which terms hold nothing that could not be typed, such as the name of a named term, which their
/// copies would need.
fn typed(terms: &Terms) -> Vec<bool> {
    let mut typed: Vec<bool> = Vec::with_capacity(terms.len());
    for term in terms.ids() {
        let known =
            terms.sort(term) != Sort::UNKNOWN && !matches!(terms.head(term), Head::Annotation(_));
        typed
            .push(known && terms.arguments(term).iter().all(|argument| typed[argument.0 as usize]));
    }
    typed
}
