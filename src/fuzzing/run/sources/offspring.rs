//! Offspring in any theory: a parent, sometimes crossed with a second script, after a few
//! mutations.

use std::ops::Range;

use super::{Generation, ScriptSource, unnumbered};
use crate::fuzzing::config::Mutators;
use crate::fuzzing::run::balance::SourceKind;
use crate::fuzzing::run::mutators::{self, MIXED};
use crate::fuzzing::run::population::Known;
use crate::fuzzing::run::setup::Setup;
use msf_smt::generator::general::parts;
use msf_smt::operator::Context;
use msf_smt::operator::local::LOCAL;
use msf_smt::operator::mutation::{Mutator, mutate_once};
use msf_smt::operator::splice::spliced;
use msf_smt::smtlib::fragment::Fragment;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::evaluation::{BredScript, Origin, ScriptId};
use msf_support::random::{FuzzRng, chance, pick, repeats};

/// How likely a parent is crossed.
const CROSSED: f64 = 0.6;
/// A child gets one more mutation with this probability, up to so many more.
const ONE_MORE: f64 = 0.6;
const MOST_FURTHER_MUTATIONS: usize = 16;
/// How likely a mutation keeps to the script's own operators.
const LOCAL_SHARE: f64 = 0.3;

/// Where the parents come from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::fuzzing::run) enum Offspring {
    /// Drawn from the corpus.
    Corpus,
    /// As the scheduler chooses.
    Selected,
    /// Of seeds and generated scripts, without any feedback.
    Random,
}

impl ScriptSource for Offspring {
    fn fill(&self, generation: &mut Generation<'_>, slots: Range<u32>) {
        let Generation { setup, state, .. } = *generation;
        // A child may have two.
        let count = 2 * slots.len();
        let rng = &mut generation.rng_of_parents(&slots);
        let parents: Vec<&BredScript> = match self {
            Offspring::Corpus => {
                let sample = state.exploration.sample(count, rng);
                sample.into_iter().map(Known::bred).collect()
            }
            Offspring::Selected => generation.scheduler.parents(state, setup, count, rng),
            Offspring::Random => Vec::new(),
        };

        let generated = |rng: &mut FuzzRng| match &state.schedule {
            Some(schedule) => schedule.any_script(setup, rng),
            None => Some(setup.fresh.generate(rng)),
        };
        let parent = |rng: &mut FuzzRng| -> Option<(Script, Option<ScriptId>)> {
            // There are none at first, and while all seeds are slow.
            if !parents.is_empty() {
                return pick(rng, &parents).map(|it| (it.script.clone(), Some(it.id)));
            }
            let generated =
                (setup.seeds.is_empty() || chance(rng, 0.5)).then(|| generated(rng)).flatten();
            Some((generated.or_else(|| Some(pick(rng, setup.seeds)?.1.clone()))?, None))
        };
        generation.draw_unexplained(slots, |slot, rng| {
            let (script, first) = parent(rng)?;
            let guest = chance(rng, CROSSED).then(|| parent(rng)).flatten();
            // A swarm keeps to one logic, which a received term may leave.
            let fragment = (!setup.config.is_scheduled()).then_some(setup.fragment);
            let crossed =
                guest.and_then(|(guest, id)| Some((spliced(&script, &guest, fragment, rng)?, id)));
            let is_crossed = crossed.is_some();
            let (mut script, second) = crossed.unwrap_or((script, None));
            let count = usize::from(!is_crossed) + repeats(rng, ONE_MORE, MOST_FURTHER_MUTATIONS);
            let operator = mutate(&mut script, count, setup, rng);
            let origin = match (is_crossed, operator) {
                (true, Some(_)) => Origin::CrossoverMutation,
                (true, None) => Origin::Crossover,
                (false, _) => Origin::Mutation,
            };
            let parents = first.into_iter().chain(second).collect();
            Some(BredScript {
                origin,
                parents,
                ..unnumbered(slot, script, operator.unwrap_or_default())
            })
        });
    }

    fn kind(&self) -> Option<SourceKind> {
        Some(SourceKind::Offspring)
    }
}

/// Mutates so many times, and names the last operator.
fn mutate(
    script: &mut Script,
    count: usize,
    setup: &Setup<'_>,
    rng: &mut FuzzRng,
) -> Option<&'static str> {
    let fragment = limits(script, setup, rng).as_ref().unwrap_or(setup.fragment).admitting(script);
    let context = Context { fragment: &fragment, grammar: setup.grammar };
    let step = |_| {
        let mutators: &[&dyn Mutator] = match setup.config.mutators {
            Mutators::Variant if chance(rng, LOCAL_SHARE) => &LOCAL,
            Mutators::Variant => &MIXED,
            _ => mutators::of(setup.config),
        };
        mutate_once(script, mutators, rng, &context)
    };
    (0..count).filter_map(step).last()
}

/// What the script's logic allows, or else one of the theories that the user has asked for; `None`
/// if there is no limit.
fn limits(script: &Script, setup: &Setup<'_>, rng: &mut FuzzRng) -> Option<Fragment> {
    match script.logic() {
        _ if !setup.config.is_scheduled() => None,
        Some(logic) if logic.as_str() != parts::LOGIC => {
            parts::limits_of(logic.as_str(), setup.fragment)
        }
        _ if setup.config.generator == parts::ALL => None,
        _ => pick(rng, &parts::of(&setup.config.generator))?.limits(setup.fragment),
    }
}
