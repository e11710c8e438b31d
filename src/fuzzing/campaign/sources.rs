//! Where the scripts of a generation come from.

mod added;
mod derived;
mod generated;
mod offspring;

use std::ops::Range;

pub(super) use derived::{Children, Stringbreak};
pub(super) use generated::{Extended, Fresh, Immigrants, Probes, Seeds, Smallest, Theories};
pub(super) use offspring::Offspring;

use super::scheduler::Scheduler;
use super::setup::Setup;
use super::state::State;
use crate::smt::smtlib::canonical::canonical_hash;
use crate::smt::smtlib::script::Script;
use crate::solvers::evaluate::individual::{IndividualId, Origin};
use crate::support::random::{FuzzRng, rng_for};

/// How many scripts a slot tries before it stays empty.
const ATTEMPTS: usize = 64;
/// How often a script of a known cause is drawn again, and the share of slots in which it is not:
/// some new causes need the operators of a known one.
const REDRAWS: usize = 8;
const UNFILTERED_ONE_IN: u32 = 8;

pub(super) trait ScriptSource: Sync {
    /// Adds scripts in these slots. Some may stay empty.
    fn fill(&self, generation: &mut Generation<'_>, slots: Range<u32>);

    /// Whether its scripts do not depend on the generations before, so that idle workers can
    /// evaluate them ahead.
    fn is_independent(&self) -> bool {
        false
    }

    /// If the run must compare the rewrites of its solvers for it: the share of the search's time
    /// that this may take at first.
    fn probing_share(&self) -> Option<f64> {
        None
    }
}

/// An individual that has no number yet.
pub(super) struct Bred {
    pub(super) slot: u32,
    pub(super) script: Script,
    pub(super) fingerprint: u128,
    pub(super) origin: Origin,
    pub(super) operator: String,
    pub(super) parents: Vec<IndividualId>,
}

impl Bred {
    pub(super) fn new(slot: u32, script: Script, operator: &str) -> Self {
        Bred {
            slot,
            fingerprint: canonical_hash(&script),
            script,
            origin: Origin::Generated,
            operator: operator.to_owned(),
            parents: Vec::new(),
        }
    }
}

/// A generation while its sources fill it.
pub(super) struct Generation<'a> {
    pub(super) setup: &'a Setup<'a>,
    pub(super) state: &'a State,
    pub(super) scheduler: &'a dyn Scheduler,
    pub(super) number: u32,
    pub(super) bred: Vec<Bred>,
}

impl Generation<'_> {
    /// Adds a script if the run has not seen it, and says whether it did.
    pub(super) fn add(&mut self, bred: Bred) -> bool {
        let is_new = !self.state.seen.contains(&bred.fingerprint)
            && self.bred.iter().all(|it| it.fingerprint != bred.fingerprint);
        self.bred.extend(is_new.then_some(bred));
        is_new
    }

    fn rng(&self, slot: u32) -> FuzzRng {
        rng_for(self.setup.config.seed, self.number, slot)
    }

    /// Like [`Self::draw`], but most slots pass over the scripts that a known cause would explain.
    /// That takes no solver time.
    fn draw_unexplained(&mut self, slot: u32, mut make: impl FnMut(&mut FuzzRng) -> Option<Bred>) {
        let knowledge = &self.state.knowledge;
        let redraws = if slot.is_multiple_of(UNFILTERED_ONE_IN) { 0 } else { REDRAWS };
        self.draw(slot, |rng| {
            (0..redraws)
                .filter_map(|_| make(rng))
                .find(|it| !knowledge.explains(&it.script))
                .or_else(|| make(rng))
        });
    }

    /// Draws scripts for a slot until one is new, or none comes.
    fn draw(&mut self, slot: u32, mut make: impl FnMut(&mut FuzzRng) -> Option<Bred>) {
        let mut rng = self.rng(slot);
        for _ in 0..ATTEMPTS {
            if make(&mut rng).is_none_or(|bred| self.add(bred)) {
                break;
            }
        }
    }
}
