//! The parameters of the strategies: of hunts, of `mutate`, and of experiments.

mod formulas;
mod mutants;
mod storm;

pub(crate) use formulas::FormulaParameters;
pub(crate) use mutants::MutantParameters;
pub(crate) use storm::StormParameters;
