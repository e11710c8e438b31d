//! Why a defect is slow: where in the target's source the time goes, and how it grows with the
//! script.
//!
//! [`Hot`] compares the counts of an instrumented run with those of a fast relative; [`Growth`]
//! runs scaled copies of the script. Both are plain data for a defect's [report](super::reports).

pub(crate) mod growth;
pub(crate) mod variants;

mod changes;
mod component;
mod contrast;
mod counters;
pub(crate) mod explainer;
mod location;
mod sampler;
pub(crate) mod stacks;
pub(crate) mod fit;
mod hot;
mod names;
mod quantifiers;
pub(crate) mod rank;
mod scaling;

pub(crate) use changes::{Change, Changes};
pub(crate) use component::Component;
pub(crate) use contrast::Contrast;
pub(crate) use fit::{Fit, Form, Law};
pub(crate) use growth::{Along, Growth, Measured, Point, Scaling};
pub(crate) use hot::{Hot, RunTotals, hot};
pub(crate) use location::{FLAME_GRAPH, Location};
pub(crate) use names::{function_of, readable};
pub(crate) use quantifiers::{Instantiations, quantifier_instances};
pub(crate) use rank::{HotFunction, Ranking};
pub(crate) use sampler::{Frames, Sampled, Sampler, record_samples, sampled_frames};
pub(crate) use scaling::{Dimension, scaled};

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
