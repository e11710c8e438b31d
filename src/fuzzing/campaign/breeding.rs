//! Breeds the individuals of the next generation, as a function of the seed, the generation and the population.

use std::sync::Arc;

use super::Setup;
use super::population::State;
use super::sources::{Bred, Fresh, Generation, ScriptSource};
use crate::smt::generator::STRINGS;
use crate::smt::smtlib::canonical::canonical_hash;
use crate::solvers::evaluate::individual::{Individual, IndividualId, Origin};

/// The operator of a script of which something known was taken out.
const NEUTRALISE: &str = "neutralise";
const SPARE_SLOTS: u32 = 16;

/// The next generation: nobody that the run has seen, each with its own number, in slot order.
pub(super) fn generation(setup: &Setup<'_>, state: &State) -> Vec<Arc<Individual>> {
    let mut next = Generation { setup, state, number: state.next_generation(), bred: Vec::new() };
    if state.population.is_empty() && state.schedule.is_none() {
        begin(&mut next);
    } else {
        fill(&mut next, |_| true);
    }
    let bred = individuals(std::mem::take(&mut next.bred), setup, state, next.number);
    if !bred.is_empty() || !state.preset.adapts {
        return bred;
    }
    // The few scripts of a tiny population may all be known ones, and that does not mean that nothing new can be bred.
    Fresh.fill(&mut next, 0..SPARE_SLOTS);
    individuals(next.bred, setup, state, next.number)
}

/// The fresh scripts that a later generation will have, unless more is known by then. Their numbers are not the final ones.
pub(super) fn immigrants_of(setup: &Setup<'_>, state: &State, number: u32) -> Vec<Arc<Individual>> {
    let mut later = Generation { setup, state, number, bred: Vec::new() };
    fill(&mut later, |source| source.is_independent());
    individuals(later.bred, setup, state, number)
}

fn fill(generation: &mut Generation<'_>, is_asked: impl Fn(&dyn ScriptSource) -> bool) {
    let state = generation.state;
    for (&(source, _), slots) in state.preset.sources.iter().zip(state.shares.slots()) {
        if is_asked(source) {
            source.fill(generation, slots);
        }
    }
}

/// The user's seeds in generation 0, then fresh scripts.
fn begin(first: &mut Generation<'_>) {
    for (file, script) in first.setup.seeds {
        let slot = first.bred.len() as u32;
        if first.number == 0 && slot < first.setup.config.population {
            first.add(Bred { origin: Origin::Seed(file.clone()), ..Bred::new(slot, script.clone(), "") });
        }
    }
    Fresh.fill(first, first.bred.len() as u32..first.state.preset.beginners);
}

fn individuals(bred: Vec<Bred>, setup: &Setup<'_>, state: &State, number: u32) -> Vec<Arc<Individual>> {
    let bred = without_what_is_known(bred, setup, state, number);
    let numbered = bred.into_iter().zip(state.next_id..).map(|(bred, id)| {
        Arc::new(Individual {
            id: IndividualId(id),
            generation: number,
            slot: bred.slot,
            // The arena of a script that was printed and read again is in this order too, so a resumed run draws the
            // same terms.
            script: bred.script.compacted(),
            origin: bred.origin,
            operator: bred.operator,
            parents: bred.parents,
            fingerprint: bred.fingerprint,
        })
    });
    numbered.collect()
}

/// The scripts as they are evaluated: nearly all without what is known. One that is like another then stays out.
fn without_what_is_known(bred: Vec<Bred>, setup: &Setup<'_>, state: &State, generation: u32) -> Vec<Bred> {
    if state.knowledge.size() == 0 {
        return bred;
    }
    let mut kept = Generation { setup, state, number: generation, bred: Vec::with_capacity(bred.len()) };
    for mut each in bred {
        // Outside of strings a theory has few operators, and without one of them it is another theory.
        let stays = state.schedule.is_some() && each.operator != STRINGS;
        if !stays && let Some(script) = state.knowledge.without(setup, generation, each.slot, &each.script) {
            each.fingerprint = canonical_hash(&script);
            each.script = script;
            if state.schedule.is_none() {
                NEUTRALISE.clone_into(&mut each.operator);
            }
        }
        kept.add(each);
    }
    kept.bred
}
