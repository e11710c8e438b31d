//! Where the scripts of a generation come from.

mod added;
mod derived;
mod generated;
mod offspring;

use std::ops::Range;

use rayon::prelude::*;

pub(super) use derived::{Children, Stringbreak};
pub(super) use generated::{Extended, Fresh, Immigrants, Probes, Seeds, Smallest, Theories};
pub(super) use offspring::Offspring;

use super::balance::SourceKind;
use super::scheduler::Scheduler;
use super::setup::Setup;
use super::state::State;
use msf_smt::smtlib::canonical::canonical_hash;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::evaluation::BredScript;
use msf_support::random::{FuzzRng, rng_for};

/// How many scripts a slot tries before it stays empty.
const ATTEMPTS: usize = 64;
/// How often a script of an avoided cause is drawn again.
const REDRAWS: usize = 8;
/// The largest written size of offspring, or else twice that of the largest seed. Crossover and
/// mutation can double it in each generation, and the time for printing grows with it.
const LARGEST_OFFSPRING: u64 = 1 << 20;

pub(super) trait ScriptSource: Sync {
    /// Adds scripts in these slots. Some may stay empty.
    fn fill(&self, generation: &mut Generation<'_>, slots: Range<u32>);

    /// `None` if its slots do not depend on what it yields.
    fn kind(&self) -> Option<SourceKind> {
        None
    }

    /// If the run must compare the rewrites of its solvers for it: the share of the search's time
    /// that this may take at first.
    fn probing_share(&self) -> Option<f64> {
        None
    }
}

/// A script without parents. It gets its number and generation when all slots are filled.
pub(super) fn unnumbered(slot: u32, script: Script, operator: &str) -> BredScript {
    let fingerprint = canonical_hash(&script);
    BredScript { fingerprint, operator: operator.to_owned(), ..BredScript::new(slot, script) }
}

/// A generation while its sources fill it.
pub(super) struct Generation<'a> {
    pub(super) setup: &'a Setup<'a>,
    pub(super) state: &'a State,
    pub(super) scheduler: &'a dyn Scheduler,
    pub(super) number: u32,
    pub(super) bred: Vec<BredScript>,
}

impl Generation<'_> {
    /// Adds a script if the run has not seen it and it has not grown too large, and says whether it
    /// did.
    pub(super) fn add(&mut self, bred: BredScript) -> bool {
        let is_added = self.is_new(&bred) && !is_overgrown(&bred, self.setup.seeds);
        self.bred.extend(is_added.then_some(bred));
        is_added
    }

    fn is_new(&self, bred: &BredScript) -> bool {
        !self.state.seen.contains(&bred.fingerprint)
            && self.bred.iter().all(|it| it.fingerprint != bred.fingerprint)
    }

    fn rng(&self, slot: u32) -> FuzzRng {
        rng_for(self.setup.config.seed, self.number, slot)
    }

    /// Like [`Self::draw`], but it passes over the scripts that an avoided cause would explain. That
    /// takes no solver time.
    fn draw_unexplained(&mut self, slots: Range<u32>, make: impl Make) {
        let avoided = &self.state.knowledge.avoided;
        self.draw(slots, |slot, rng| {
            (0..REDRAWS)
                .filter_map(|_| make(slot, rng))
                .find(|it| !avoided.covers(&it.script))
                .or_else(|| make(slot, rng))
        });
    }

    /// Draws scripts for each slot until one is new, or none comes. The slots draw side by side,
    /// with the result that they would have one after the other.
    fn draw(&mut self, slots: Range<u32>, make: impl Make) {
        let each = slots.into_par_iter().filter_map(|slot| self.draw_new(slot, &make));
        let drawn: Vec<BredScript> = self.setup.pool.install(|| each.collect());

        for bred in drawn {
            let slot = bred.slot;
            // An earlier slot has drawn the same script, or it is too large.
            if !self.add(bred)
                && let Some(another) = self.draw_new(slot, &make)
            {
                self.add(another);
            }
        }
    }

    fn draw_new(&self, slot: u32, make: &impl Make) -> Option<BredScript> {
        let mut rng = self.rng(slot);
        (0..ATTEMPTS).map_while(|_| make(slot, &mut rng)).find(|bred| self.is_new(bred))
    }
}

fn is_overgrown(bred: &BredScript, seeds: &[(String, Script)]) -> bool {
    let size = bred.script.written_size();
    size > LARGEST_OFFSPRING
        && !bred.parents.is_empty()
        && seeds.iter().all(|(_, seed)| size / 2 > seed.written_size())
}

/// Makes a script for a slot, or gives up.
trait Make: Fn(u32, &mut FuzzRng) -> Option<BredScript> + Sync {}

impl<F: Fn(u32, &mut FuzzRng) -> Option<BredScript> + Sync> Make for F {}

#[cfg(test)]
mod tests {
    use super::*;
    use msf_smt::smtlib::script::Command;
    use msf_solvers::evaluate::evaluation::ScriptId;

    fn doubled(times: u32) -> Script {
        let mut script = Script::read("(assert true)");
        let Command::Assert(root) = &mut script.commands[0] else { panic!("an assertion") };
        for _ in 0..times {
            *root = script.terms.applied("and", &[*root, *root]).unwrap();
        }
        script
    }

    #[test]
    fn offspring_grow_to_a_limit_or_to_twice_a_seed() {
        let child =
            |times| BredScript { parents: vec![ScriptId(0)], ..unnumbered(0, doubled(times), "") };
        let seeds = [("seed".to_owned(), doubled(20))];

        assert_eq!([19, 20, 90].map(|times| is_overgrown(&child(times), &[])), [false, true, true]);
        assert_eq!([21, 22].map(|times| is_overgrown(&child(times), &seeds)), [false, true]);
    }
}
