//! Where a hunt is, and why it is over.

use serde::{Deserialize, Serialize};

use super::tally::Tally;

/// Where a hunt is: all before it is counted, and nothing after it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Position {
    /// How often all seeds have had their turns.
    pub round: u32,
    /// The first turn of the step, in which several seeds have theirs.
    pub turn: usize,
    /// Scripts of the step that are counted.
    pub case: usize,
    /// Whether a seed gave a script in the steps of this round before.
    pub fruitful: bool,
}

impl Position {
    /// This position, or the next round if all so many seeds have had their turns. `None` if they
    /// gave no script.
    pub(super) fn or_next_round(self, seeds: usize) -> Option<Self> {
        if self.turn < seeds {
            return Some(self);
        }
        self.fruitful
            .then(|| Position { round: self.round.saturating_add(1), ..Position::default() })
    }
}

/// What a hunt has come to, and where it is: one that was stopped goes on from there.
#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct State {
    pub tally: Tally,
    pub position: Position,
}

/// Why a hunt is over.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Ended {
    /// No seed gives any more scripts.
    Seeds,
    /// As many scripts as were wanted have been asked about.
    #[serde(rename = "instances")]
    Scripts,
    /// The CPU time is used up.
    Budget,
    /// The elapsed time is used up.
    Time,
    /// A defect of the kind that was looked for is found.
    Found,
    /// The user stopped it.
    Interrupted,
}
