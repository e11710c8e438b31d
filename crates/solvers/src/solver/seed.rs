//! A solver's random seed as an option that is spelled alike for all solvers: `z3 random-seed=3`.
//! Its profile says which arguments that becomes, and the runs of a seed profile put their own
//! seeds in its place.

use super::profile::SolverSpec;

/// What the option begins with; it is no argument of the program.
const OPTION: &str = "random-seed=";

/// The seed that an option names, if it names one.
pub fn named_by(option: &str) -> Option<u32> {
    option.strip_prefix(OPTION)?.parse().ok()
}

impl SolverSpec {
    /// The same solver with this seed, if there is one.
    #[must_use]
    pub fn seeded(&self, seed: Option<u32>) -> SolverSpec {
        let mut seeded = self.clone();
        seeded.options.extend(seed.map(|seed| format!("{OPTION}{seed}")));
        seeded
    }

    /// The seed among its options; the last one counts.
    pub fn seed(&self) -> Option<u32> {
        self.options.iter().rev().find_map(|option| named_by(option))
    }
}
