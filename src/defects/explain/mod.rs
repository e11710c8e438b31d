//! Why a defect is slow: where in the target's source the time goes.
//!
//! [`Location`] has the sampled stacks of one run. [`Hot`] compares the counts of an instrumented
//! run with those of a fast relative. Both are plain data for a defect's [report](super::reports).

pub(crate) mod variants;

mod advice;
mod callgrind;
mod changes;
mod component;
mod contrast;
mod counters;
pub(crate) mod explainer;
mod kept_cause;
mod location;
mod memory;
mod sampler;
pub(crate) mod stacks;
mod hot;
mod names;
pub(crate) mod profile;
mod quantifier_names;
mod quantifiers;
mod query_times;
mod triggers;
pub(crate) mod rank;

pub(crate) use advice::{Advice, Query};
pub(crate) use callgrind::{VALGRIND, count_calls, read_callgrind};
pub(crate) use changes::{Change, Changes};
pub(crate) use component::{Component, class_of};
pub(crate) use contrast::Contrast;
pub(crate) use hot::{Hot, RunTotals, hot};
pub(crate) use kept_cause::{KeptCause, LONGEST_SAMPLE};
pub(crate) use location::{FLAME_GRAPH, Location};
pub(crate) use memory::MemoryGrowth;
pub(crate) use names::{function_of, readable};
pub(crate) use rank::{HotFunction, Ranking};
pub(crate) use sampler::{Frames, Sampled, Sampler, record_samples, sampled_frames};
pub(crate) use triggers::read_triggers;

use serde::{Deserialize, Serialize};

/// What is known of the place of the time.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub(crate) enum WhereTime {
    /// The instrumented target was run.
    Counted(Hot),
    /// It was not.
    NotCounted {
        /// Why not, and what to do about it: a sentence or two.
        reason: String,
    },
}
