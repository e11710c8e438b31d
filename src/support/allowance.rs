//! CPU time that several threads spend together.

use std::time::Duration;

use parking_lot::Mutex;

/// What is left of a budget. Without a budget, it is never used up.
#[derive(Debug)]
pub(crate) struct Allowance(Mutex<Option<Duration>>);

impl Allowance {
    pub(crate) fn new(left: Option<Duration>) -> Self {
        Allowance(Mutex::new(left))
    }

    pub(crate) fn left(&self) -> Option<Duration> {
        *self.0.lock()
    }

    pub(crate) fn is_used_up(&self) -> bool {
        self.left() == Some(Duration::ZERO)
    }

    pub(crate) fn charge(&self, seconds: f64) {
        let spent = Duration::try_from_secs_f64(seconds).unwrap_or(Duration::MAX);
        let mut left = self.0.lock();
        *left = left.map(|left| left.saturating_sub(spent));
    }
}
