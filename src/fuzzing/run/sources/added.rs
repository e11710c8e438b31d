//! Each generator and mutator that a program adds is a source of its own.

use std::ops::Range;

use super::{Generation, ScriptSource, unnumbered};
use crate::fuzzing::run::extensions::{AddedGenerator, AddedMutator};
use msf_smt::operator::mutation::mutate_once;

impl ScriptSource for AddedGenerator {
    fn fill(&self, generation: &mut Generation<'_>, slots: Range<u32>) {
        let fragment = generation.setup.fragment;
        generation.draw(slots, |slot, rng| {
            Some(unnumbered(slot, self.script(fragment, rng).ok()?, &self.name))
        });
    }
}

impl ScriptSource for AddedMutator {
    fn fill(&self, generation: &mut Generation<'_>, slots: Range<u32>) {
        // A run with a schedule asks its sources in generation 0 too.
        if !generation.state.population.is_empty() {
            let context = generation.context();
            generation.mutate(slots, |script, rng| mutate_once(script, &[&*self.0], rng, &context));
        }
    }
}
