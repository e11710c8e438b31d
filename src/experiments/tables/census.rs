//! The columns of an experiment with a census.

use super::collect::ArmRuns;
use crate::experiments::{Campaigns, Census};

/// Digits after the decimal point of a mean or median.
pub(super) const DIGITS: usize = 1;

pub(super) const NOTE: &str = " Causes kept: confirmed causes of the result set's timeouts beside \
                               a quick reference. Causes found: the same of the whole run. \
                               Timeouts of other releases: in the result set, at the limit of the \
                               search; an answer of unknown is no timeout.";

pub(super) struct Count {
    pub(super) key: &'static str,
    pub(super) heading: String,
    pub(super) of: fn(&Census) -> usize,
}

impl Count {
    /// One value for each run.
    pub(super) fn values(&self, arm: &ArmRuns<'_>) -> Vec<f64> {
        arm.censuses.values().map(|census| (self.of)(census) as f64).collect()
    }
}

/// None without a census.
pub(super) fn counts(campaigns: &Campaigns) -> Vec<Count> {
    let Some(settings) = &campaigns.census else { return Vec::new() };
    let mut counts = vec![
        Count { key: "causes_kept", heading: "Causes kept".into(), of: Census::causes_kept },
        Count { key: "causes_found", heading: "Causes found".into(), of: |it| it.causes.len() },
    ];
    if let Some(release) = &settings.before {
        let heading = format!("Timeouts of {release}");
        counts.push(Count { key: "timeouts_before", heading, of: |it| it.timeouts_before.len() });
    }
    if let Some(release) = &settings.after {
        let heading = format!("Timeouts of {release}");
        counts.push(Count { key: "timeouts_after", heading, of: |it| it.timeouts_after.len() });
    }
    counts
}
