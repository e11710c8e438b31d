//! Strategies: in which order what is tried.

mod delta_smt;
mod storm;

use serde::{Deserialize, Serialize};

use super::search::{Search, Stop};
use super::signatures::has_signatures;
use msf_smt::operator::normal::{OPENINGS, Opening, opened};
use msf_smt::smtlib::script::Script;

/// A published strategy, or the best combination.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize, clap::ValueEnum)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Strategy {
    /// Assertions, then terms by levels, then literals, until nothing changes.
    #[default]
    Levels,
    /// Assertions and other commands only.
    Ddmin,
    /// `DeltaSMT`'s three phases: a search through the boolean layer, breadth-first substitution,
    /// and a new root.
    DeltaSmt,
    /// STORM's binary search for the fewest assertions, then for the least depth.
    Storm,
}

impl Strategy {
    /// The script with these openings. Ours edits shared terms in their graph, so it expands
    /// nothing that adds symbols.
    pub(super) fn open(self, script: &Script, openings: &[Opening]) -> Option<Script> {
        opened(script, openings)
            .filter(|open| self != Strategy::Levels || open.tokens() <= script.tokens())
    }
}

/// What a reduction may change.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct Freedom {
    /// `set-logic` stays.
    pub keep_logic: bool,
    /// Names stay.
    pub keep_names: bool,
}

impl Search<'_> {
    /// Reduces by `strategy`, to the end.
    pub(crate) fn reduce(
        &mut self,
        strategy: Strategy,
        freedom: Freedom,
        seed: u64,
    ) -> Result<(), Stop> {
        loop {
            match strategy {
                Strategy::Levels => self.by_levels(freedom)?,
                Strategy::Ddmin => {
                    self.narrow_assertions()?;
                    self.drop_commands(freedom.keep_logic)?;
                }
                Strategy::DeltaSmt => self.by_delta_smt()?,
                Strategy::Storm => self.by_storm(seed)?,
            }
            // Where the last milestone refutes what was trusted, other ways are found.
            let was_trusting = self.is_trusting();
            if self.polish(freedom.keep_logic, freedom.keep_names)? || !was_trusting {
                return Ok(());
            }
        }
    }

    /// Brings the script into its normal form, as far as that keeps the property.
    pub(crate) fn open(&mut self, strategy: Strategy) -> Result<(), Stop> {
        for opening in OPENINGS {
            if let Some(candidate) = strategy.open(self.best(), &[opening])
                && candidate != *self.best()
            {
                self.attempt_wholly(&candidate)?;
            }
        }
        Ok(())
    }

    /// A milestone on the way, unless looks are trusted and none is due. Returns whether all that
    /// was accepted stands.
    fn milestone(&mut self) -> Result<bool, Stop> {
        if self.is_trusting() && !self.is_milestone_due() { Ok(true) } else { self.settle() }
    }

    fn by_levels(&mut self, freedom: Freedom) -> Result<(), Stop> {
        self.narrow_assertions()?;
        self.drop_commands(freedom.keep_logic)?;
        self.simplify_commands()?;
        self.milestone()?;
        // What a milestone refuted is known not to hold, and other ways are found in the next
        // round.
        loop {
            self.try_graph()?;

            let before = self.size();
            let has_signatures = has_signatures(self.best());
            if has_signatures {
                self.simplify_signatures()?;
            }
            self.simplify_expressions()?;
            self.simplify_terms()?;
            self.flatten_concatenations()?;
            self.simplify_operators()?;
            self.shrink_literals()?;
            self.drop_letters()?;
            self.narrow_assertions()?;
            if has_signatures {
                self.drop_commands(freedom.keep_logic)?;
            }
            let smaller = self.is_smaller(self.size(), before);
            let stands = !smaller || self.milestone()?;
            if stands && !smaller {
                return Ok(());
            }
        }
    }
}
