//! How STORM makes scripts.

use serde::{Deserialize, Serialize};

use crate::defects::hunt::choices::INCREMENTAL;
use msf_smt::operator::storm::Bounds;

/// STORM's parameters.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, clap::Args)]
#[command(next_help_heading = "STORM")]
pub(crate) struct StormParameters {
    /// Maximum nesting depth of connectives in an assertion
    #[arg(long, value_name = "N", default_value_t = Bounds::default().depth)]
    pub depth: u32,
    /// Maximum number of assertions per script
    #[arg(
        long,
        value_name = "N",
        default_value_t = Bounds::default().assertions,
        value_parser = clap::value_parser!(u32).range(1..)
    )]
    pub assertions: u32,
    /// The share of incremental scripts, which have several queries with push and pop
    #[arg(
        long,
        value_name = "SHARE",
        default_value_t = INCREMENTAL,
        value_parser = msf_smt::generator::parameters::probability
    )]
    pub incremental: f64,
}

impl StormParameters {
    pub(crate) fn bounds(&self) -> Bounds {
        Bounds { depth: self.depth, assertions: self.assertions }
    }
}
