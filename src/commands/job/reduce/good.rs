//! `--good`: a further solver that must still answer.

use std::time::Duration;

use anyhow::anyhow;

use super::Workshop;
use crate::defects::oracle::prover::{InstalledProver, Prover};
use crate::defects::reduce::property::{Property, StillGood};
use crate::solvers::solver::profile::SolverSpec;
use crate::support::duration::{format_duration, parse_duration};

/// Its limit by default, as a multiple of the target's.
const LIMITS: u32 = 10;

// No doc comment: it would replace the description of the subcommand.
#[derive(Clone, Debug, Default, clap::Args)]
#[command(next_help_heading = "What else to keep")]
pub(crate) struct GoodVersion {
    /// Another solver that must still answer, such as the last good version, so that the reduced
    /// script still shows the regression
    #[arg(long, value_name = "SOLVER")]
    pub(super) good: Option<SolverSpec>,
    /// CPU time within which --good must answer [default: ten times the limit]
    #[arg(long, value_name = "TIME", value_parser = parse_duration, requires = "good")]
    good_limit: Option<Duration>,
}

impl Workshop<'_> {
    pub(super) fn still_good<'a>(
        &'a self,
        property: &'a dyn Property,
        good: &'a InstalledProver,
    ) -> anyhow::Result<StillGood<'a>> {
        let limit = self.good.good_limit.unwrap_or(self.args.limit() * LIMITS);
        StillGood::of(self.script, property, good, limit, self.meter, self.interrupt)?.map_err(
            |timed| {
                anyhow!(
                    "{} is not a good version: {} within {}; choose another --good, or a longer \
                     --good-limit",
                    good.name(),
                    timed.answer,
                    format_duration(limit)
                )
            },
        )
    }
}
