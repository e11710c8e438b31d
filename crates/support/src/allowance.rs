//! CPU time that several threads spend together.

use std::time::Duration;

use parking_lot::Mutex;

/// What is left of a budget. Without a budget, it is never used up.
#[derive(Debug)]
pub struct Allowance(Mutex<Option<Duration>>);

impl Allowance {
    pub fn new(left: Option<Duration>) -> Self {
        Allowance(Mutex::new(left))
    }

    pub fn left(&self) -> Option<Duration> {
        *self.0.lock()
    }

    pub fn is_used_up(&self) -> bool {
        self.left() == Some(Duration::ZERO)
    }

    pub fn charge(&self, seconds: f64) {
        let spent = Duration::try_from_secs_f64(seconds).unwrap_or(Duration::MAX);
        let mut left = self.0.lock();
        *left = left.map(|left| left.saturating_sub(spent));
    }
}
