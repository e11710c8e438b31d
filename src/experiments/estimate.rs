//! How long a run is expected to take.

use std::fmt::Debug;

/// The CPU seconds of solvers that the phases of a run are expected to take.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Estimate {
    /// `None` if it is not known.
    pub(super) search: Option<f64>,
    /// Whether the search ends by the clock, so that its seconds are elapsed time.
    pub(super) is_elapsed: bool,
    /// Of a hunt: the reducer after it.
    pub(super) measurement: f64,
    pub(super) triage: f64,
}

impl Estimate {
    /// A search whose length is not known counts as much as the measurement.
    pub(super) fn sum(self) -> f64 {
        self.search.unwrap_or(self.measurement) + self.measurement + self.triage
    }
}
