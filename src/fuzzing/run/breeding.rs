//! Breeds the scripts of the next generation, as a function of the seed, the generation and the
//! population.

use std::sync::Arc;

use rayon::prelude::*;

use super::preset::Preset;
use super::setup::Setup;
use super::sources::{Fresh, Generation, ScriptSource, unnumbered};
use super::state::State;
use crate::fuzzing::screen::is_users_seed;
use msf_smt::generator::STRINGS;
use msf_smt::smtlib::canonical::canonical_hash;
use msf_solvers::evaluate::evaluation::{BredScript, Origin, ScriptId};

/// The operator of a script of which something avoided was taken out.
const NEUTRALISE: &str = "neutralise";
const SPARE_SLOTS: u32 = 16;

/// The first generation that is not bred: nobody that the run has seen, each with its own number,
/// in slot order.
pub(crate) fn generation(
    setup: &Setup<'_>,
    preset: &Preset<'_>,
    state: &State,
) -> Vec<Arc<BredScript>> {
    let mut next = Generation {
        setup,
        state,
        scheduler: preset.scheduler.as_ref(),
        number: state.generation_to_breed(),
        bred: Vec::new(),
    };
    if state.population.is_empty() && state.schedule.is_none() {
        begin(&mut next, preset.beginners);
    } else {
        fill(&mut next, preset);
    }
    let bred = bred_scripts(&mut next);
    if !bred.is_empty() || !setup.config.variant.takes_any_theory() || state.schedule.is_some() {
        return bred;
    }
    // The few scripts of a tiny population may all be known ones, and that does not mean that
    // nothing new can be bred.
    Fresh.fill(&mut next, 0..SPARE_SLOTS);
    bred_scripts(&mut next)
}

fn fill(generation: &mut Generation<'_>, preset: &Preset<'_>) {
    let usual: Vec<_> =
        preset.sources.iter().map(|&(source, slots)| (source.kind(), slots)).collect();
    let counts = match &generation.state.balance {
        Some(balance) => balance.divide(&usual, generation.state.unfinished_scripts()),
        None => usual.iter().map(|&(_, slots)| slots).collect(),
    };

    let mut first = 0_u32;
    for (&(source, _), count) in preset.sources.iter().zip(counts) {
        let slots = first..first.saturating_add(count);
        first = slots.end;
        source.fill(generation, slots);
    }
}

/// The user's seeds in generation 0, then fresh scripts.
fn begin(first: &mut Generation<'_>, beginners: u32) {
    for (file, script) in first.setup.seeds {
        let slot = first.bred.len() as u32;
        if first.number == 0 && slot < first.setup.config.population {
            first.add(BredScript {
                origin: Origin::Seed(file.clone()),
                ..unnumbered(slot, script.clone(), "")
            });
        }
    }
    Fresh.fill(first, first.bred.len() as u32..beginners);
}

/// Takes the scripts out of a generation, and numbers them.
fn bred_scripts(generation: &mut Generation<'_>) -> Vec<Arc<BredScript>> {
    remove_what_is_avoided(generation);
    let number = generation.number;
    let first_id = generation.state.first_free_id();

    let numbered = generation.bred.par_drain(..).enumerate().map(|(place, bred)| {
        Arc::new(BredScript {
            id: ScriptId(first_id + place as u32),
            generation: number,
            // The arena of a script that was printed and read again is in this order too, so a
            // resumed run draws the same terms.
            script: bred.script.compacted(),
            ..bred
        })
    });
    generation.setup.pool.install(|| numbered.collect())
}

/// Takes what is avoided out of the scripts that still have it. Drops those that become duplicates.
fn remove_what_is_avoided(generation: &mut Generation<'_>) {
    let Generation { setup, state, number, .. } = *generation;
    let avoided = &state.knowledge.avoided;
    if avoided.removes_nothing() {
        return;
    }

    let mut all = std::mem::take(&mut generation.bred);
    let neutralise = |each: &mut BredScript| {
        // A user's seed runs as it is. Outside of strings a theory has few operators, and without
        // one of them it is another theory.
        if is_users_seed(each) || (state.schedule.is_some() && each.operator != STRINGS) {
            return;
        }

        let mut without = avoided.remove_patterns(&each.script);
        // Inherited scripts are run with all their operators.
        if number > 0 && !matches!(each.origin, Origin::Seed(_)) {
            without =
                avoided.remove_operators(without.as_ref().unwrap_or(&each.script)).or(without);
        }

        if let Some(script) = without.filter(|it| setup.fragment.admits(it).is_ok()) {
            each.fingerprint = canonical_hash(&script);
            each.script = script;
            if state.schedule.is_none() {
                NEUTRALISE.clone_into(&mut each.operator);
            }
        }
    };
    setup.pool.install(|| all.par_iter_mut().for_each(neutralise));

    for each in all {
        generation.add(each);
    }
}
