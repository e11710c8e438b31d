//! Sources of scripts without parents.

use std::ops::Range;

use parking_lot::{Mutex, MutexGuard};

use super::{Generation, ScriptSource, unnumbered};
use crate::defects::store::PROBE;
use crate::fuzzing::run::balance::{SMALL, SourceKind};
use crate::fuzzing::run::setup::Setup;
use crate::fuzzing::run::state::State;
use msf_smt::generator::general::parts::{LOGIC, SEEDS};
use msf_smt::generator::small::Small;
use msf_smt::operator::local::extend_leaves;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::evaluation::{BredScript, Origin};
use msf_support::random::{below, between};

/// An extended script begins as one of the first 2^k small ones, for a k between these, and gets so
/// many further leaves.
const EXTENDED_AMONG: (u32, u32) = (7, 12);
const FURTHER_LEAVES: (u32, u32) = (2, 6);

/// The run's generator.
#[derive(Debug)]
pub(in crate::fuzzing::run) struct Fresh;

impl ScriptSource for Fresh {
    fn fill(&self, generation: &mut Generation<'_>, slots: Range<u32>) {
        let fresh = generation.setup.fresh;
        generation.draw(slots, |slot, rng| Some(unnumbered(slot, fresh.generate(rng), "")));
    }
}

/// Fresh scripts without the operators of an avoided cause.
#[derive(Debug)]
pub(in crate::fuzzing::run) struct Immigrants;

impl ScriptSource for Immigrants {
    fn fill(&self, generation: &mut Generation<'_>, slots: Range<u32>) {
        let fresh = generation.setup.fresh;
        generation
            .draw_unexplained(slots, |slot, rng| Some(unnumbered(slot, fresh.generate(rng), "")));
    }

    fn kind(&self) -> Option<SourceKind> {
        Some(SourceKind::Fresh)
    }
}

fn small_scripts<'a>(setup: &Setup<'_>, state: &'a State) -> MutexGuard<'a, Small> {
    let small =
        state.small.get_or_init(|| Mutex::new(Small::new(setup.fragment, setup.config.seed)));
    small.lock()
}

/// All small scripts, the smallest first, but those with an avoided pattern.
#[derive(Debug)]
pub(in crate::fuzzing::run) struct Smallest;

impl ScriptSource for Smallest {
    fn fill(&self, generation: &mut Generation<'_>, slots: Range<u32>) {
        let Generation { setup, state, number, .. } = *generation;
        let mut small = small_scripts(setup, state);
        let skipped = setup.config.screening.map_or(0, |it| usize::from(it.small_skipped));
        for (slot, place) in slots.clone().zip(skipped + (number as usize - 1) * slots.len()..) {
            let script = small.nth(place);
            if let Some(script) = script.filter(|it| !state.knowledge.avoided.has_pattern_in(it)) {
                generation.add(unnumbered(slot, script, SMALL));
            }
        }
    }
}

/// Small scripts whose leaves become short concatenations, sums or products. Most reduced defects
/// have this form, and the enumeration does not get that far in a run.
#[derive(Debug)]
pub(in crate::fuzzing::run) struct Extended;

impl ScriptSource for Extended {
    fn fill(&self, generation: &mut Generation<'_>, slots: Range<u32>) {
        let Generation { setup, state, .. } = *generation;
        generation.draw_unexplained(slots, |slot, rng| {
            let among = 1 << between(rng, EXTENDED_AMONG.0, EXTENDED_AMONG.1);
            let mut small = small_scripts(setup, state);
            let mut script = small.nth(below(rng, among))?;
            let literals = small.literals(&mut script.terms);
            drop(small);

            let leaves = between(rng, FURTHER_LEAVES.0, FURTHER_LEAVES.1);
            extend_leaves(&mut script, leaves, &literals, rng)?;
            setup.fragment.admits(&script).is_ok().then(|| unnumbered(slot, script, "extended"))
        });
    }

    fn kind(&self) -> Option<SourceKind> {
        Some(SourceKind::Fresh)
    }
}

/// Scripts that aim at missing rewrites.
#[derive(Debug)]
pub(in crate::fuzzing::run) struct Probes {
    pub(in crate::fuzzing::run) share: f64,
}

impl ScriptSource for Probes {
    fn fill(&self, generation: &mut Generation<'_>, slots: Range<u32>) {
        let fragment = generation.setup.fragment;
        for (slot, script) in slots.zip(&generation.state.knowledge.probes) {
            // No fragment has a solver's own operators, but a search without a logic tests those
            // too.
            if fragment.logic.as_str() == LOGIC || fragment.admits(script).is_ok() {
                generation.add(unnumbered(slot, script.clone(), PROBE));
            }
        }
    }

    fn probing_share(&self) -> Option<f64> {
        Some(self.share)
    }
}

/// Each of the run's seeds once, in their order.
#[derive(Debug)]
pub(in crate::fuzzing::run) struct Seeds;

impl ScriptSource for Seeds {
    fn fill(&self, generation: &mut Generation<'_>, slots: Range<u32>) {
        let Generation { setup, state, .. } = *generation;
        let is_seed = |it: &&BredScript| matches!(it.origin, Origin::Seed(_));
        let unfinished = state.unfinished_scripts().filter(is_seed).count();

        let mut seeds = setup.seeds.iter().skip(state.next_seed + unfinished);
        for slot in slots {
            // A seed that is like an earlier one leaves its slot to the next.
            let bred = |(file, script): &(String, Script)| BredScript {
                origin: Origin::Seed(file.clone()),
                ..unnumbered(slot, script.clone(), SEEDS)
            };
            if !seeds.any(|seed| generation.add(bred(seed))) {
                break;
            }
        }
    }
}

/// The theories of the run's schedule.
#[derive(Debug)]
pub(in crate::fuzzing::run) struct Theories;

impl ScriptSource for Theories {
    fn fill(&self, generation: &mut Generation<'_>, slots: Range<u32>) {
        let (setup, Some(schedule)) = (generation.setup, &generation.state.schedule) else {
            return;
        };
        let unfinished = generation.state.unfinished_scripts().map(|it| it.operator.as_str());
        let turns = schedule.turns(slots.len() as u32, unfinished);

        let first = slots.start;
        generation.draw_unexplained(first..first + turns.len() as u32, |slot, rng| {
            let (script, name) = schedule.script(turns[(slot - first) as usize], setup, rng);
            Some(unnumbered(slot, script, name))
        });
    }

    fn kind(&self) -> Option<SourceKind> {
        Some(SourceKind::Fresh)
    }
}
