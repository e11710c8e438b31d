//! Fresh formulas, which need no seeds: FuzzSMT.

use super::seeds::Unusable;
use super::source::{Case, SEEDS_AT_ONCE, Source};
use msf_smt::generator::{Generator, Layered};
use msf_support::random::rng_for;

/// Formulas of each of these in a round.
const A_ROUND: u32 = 40;

/// Formulas of a generator, numbered from 1.
#[derive(Debug)]
pub(crate) struct Fresh {
    pub(crate) generator: Layered,
    pub(crate) name: &'static str,
    /// How many may be asked about in one process.
    pub(crate) together: usize,
    /// The master seed.
    pub(crate) seed: u64,
}

impl Source for Fresh {
    fn seeds(&self) -> usize {
        SEEDS_AT_ONCE
    }

    fn name(&self, _: usize) -> String {
        self.name.to_owned()
    }

    /// Each formula counts as a seed of its own: two that show a wrong answer seldom show the same
    /// defect.
    fn cases(&self, seed: usize, round: u32) -> Result<Option<Vec<Case>>, Unusable> {
        let Some(first) = (round as usize).checked_mul(SEEDS_AT_ONCE * A_ROUND as usize) else {
            return Ok(None);
        };
        let first = first + seed * A_ROUND as usize;
        let cases = (0..A_ROUND).map(|place| {
            let number = first + place as usize + 1;
            let mut rng = rng_for(self.seed, round, seed as u32 * A_ROUND + place);
            let script = self.generator.generate(&mut rng);
            Case::open(format!("{} {number}", self.name), 1, script)
        });
        Ok(Some(cases.collect()))
    }

    fn together(&self) -> usize {
        self.together
    }
}
