//! `--good`: a further solver that must still answer.

use anyhow::anyhow;

use super::Workshop;
use crate::defects::oracle::prover::{InstalledProver, Prover};
use crate::defects::reduce::property::{Property, StillGood};
use msf_support::duration::format_duration;

/// Its limit by default, as a multiple of the target's.
const LIMITS: u32 = 10;

impl Workshop<'_> {
    pub(super) fn still_good<'a>(
        &'a self,
        property: &'a dyn Property,
        good: &'a InstalledProver,
    ) -> anyhow::Result<StillGood<'a>> {
        let limit = self.args.good_limit.unwrap_or(self.args.limit() * LIMITS);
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
