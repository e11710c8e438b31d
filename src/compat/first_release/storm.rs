//! STORM with all seeds in memory, and with models that the caller sets.

use crate::defects::hunt::source::{Storm, UsableSeeds};
use crate::smt::operator::storm::prepared;
use crate::smt::semantics::interpretation::Interpretation;
use crate::smt::smtlib::script::Script;

#[cfg_attr(test, deprecated = "only for users of a release")]
impl Storm<'_> {
    fn usable(&self) -> &UsableSeeds {
        self.usable.get_or_init(|| {
            let mut usable = UsableSeeds::default();
            for seed in 0..self.seeds.count() {
                if let Some(script) = self.seeds.read(seed).ok().as_ref().and_then(prepared) {
                    usable.numbers.push(seed);
                    usable.scripts.push((self.seeds.name(seed), script));
                }
            }
            usable
        })
    }

    /// The usable seeds as they are used: without `let`s and questions. The first call reads all
    /// seeds.
    pub fn prepared(&self) -> &[(String, Script)] {
        &self.usable().scripts
    }

    /// Uses this assignment in the first round of a seed, given by its index in
    /// [`Storm::prepared`]. It need not be a model: what holds under it is computed.
    ///
    /// # Panics
    /// If there is no such seed.
    pub fn set_model(&mut self, seed: usize, mut model: Interpretation) {
        let usable = self.usable();
        model.complete(&usable.scripts[seed].1);
        let number = usable.numbers[seed];
        self.models.insert(number, model);
    }
}
