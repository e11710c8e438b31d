//! Sources of scripts that are made of the parents which the scheduler chooses.

use std::ops::Range;

use super::{Generation, ScriptSource, unnumbered};
use crate::fuzzing::run::mutators;
use crate::fuzzing::search::single_objective::{self, MUTATION_ROUNDS};
use msf_smt::operator::Context;
use msf_smt::operator::mutation::mutate_once;
use msf_smt::operator::offspring::{Variation, offspring};
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::evaluation::{BredScript, Origin};
use msf_support::random::{FuzzRng, chance};

impl<'a> Generation<'a> {
    pub(super) fn context(&self) -> Context<'a> {
        Context { fragment: self.setup.fragment, grammar: self.setup.grammar }
    }

    pub(super) fn rng_of_parents(&self, slots: &Range<u32>) -> FuzzRng {
        // No script has such a slot.
        self.rng(u32::MAX - 2 * slots.start)
    }

    pub(super) fn parents(&self, slots: &Range<u32>) -> Vec<&'a BredScript> {
        self.scheduler.parents(self.state, self.setup, slots.len(), &mut self.rng_of_parents(slots))
    }

    /// Fills each slot with a changed copy of one parent. `change` names its operator, or gives up.
    pub(super) fn mutate(
        &mut self,
        slots: Range<u32>,
        change: impl Fn(&mut Script, &mut FuzzRng) -> Option<&'static str> + Sync,
    ) {
        let parents = self.parents(&slots);

        let first = slots.start;
        self.draw(slots, |slot, rng| {
            let parent = parents.get((slot - first) as usize)?;
            let mut script = parent.script.clone();
            let operator = change(&mut script, rng)?;
            Some(BredScript {
                origin: Origin::Mutation,
                parents: vec![parent.id],
                ..unnumbered(slot, script, operator)
            })
        });
    }
}

/// Crossover and mutation (Algorithm 1, lines 7 and 19).
#[derive(Debug)]
pub(in crate::fuzzing::run) struct Children;

impl ScriptSource for Children {
    fn fill(&self, generation: &mut Generation<'_>, slots: Range<u32>) {
        let Generation { setup, state, number, .. } = *generation;
        let (config, parents) = (setup.config, generation.parents(&slots));
        let scripts: Vec<&Script> = parents.iter().map(|parent| &parent.script).collect();
        let variation = Variation {
            crossover_probability: config.crossover,
            mutation_probability: config.mutation,
            mutators: mutators::of(config),
            fresh: setup.fresh,
        };
        let children =
            offspring(&scripts, &variation, config.seed, number, &generation.context(), &|it| {
                state.seen.contains(&it)
            });
        for (child, slot) in children.into_iter().zip(slots) {
            let origin = match (child.crossed, child.mutations.is_empty()) {
                _ if child.parents.is_empty() => Origin::Generated,
                (true, true) => Origin::Crossover,
                (true, false) => Origin::CrossoverMutation,
                (false, _) => Origin::Mutation,
            };
            generation.add(BredScript {
                fingerprint: child.fingerprint,
                origin,
                operator: child.mutations.last().copied().unwrap_or_default().to_owned(),
                parents: child.parents.iter().map(|&parent| parents[parent].id).collect(),
                ..BredScript::new(slot, child.script)
            });
        }
    }
}

/// The `StringFuzz` baseline: each child is a survivor after four rounds of mutation. Its world has
/// a size of its own.
#[derive(Debug)]
pub(in crate::fuzzing::run) struct Stringbreak;

impl ScriptSource for Stringbreak {
    fn fill(&self, generation: &mut Generation<'_>, slots: Range<u32>) {
        let (context, mutators) = (generation.context(), mutators::of(generation.setup.config));
        let count = single_objective::children(
            generation.state.population.iter().filter(|it| it.breeds).count(),
        );
        let is_published = generation.setup.config.has_papers_generator();
        generation.mutate(slots.start..slots.start + count as u32, |script, rng| {
            // Two of the four published mutations leave the script as it is.
            let rounds = (0..MUTATION_ROUNDS).filter(|_| !is_published || chance(rng, 0.5)).count();
            Some(
                (0..rounds)
                    .filter_map(|_| mutate_once(script, mutators, rng, &context))
                    .last()
                    .unwrap_or_default(),
            )
        });
    }
}
