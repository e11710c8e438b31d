//! Asks a child of a fork server for its call stacks. `launchers/stacks.h` is the other side.

use std::cell::Cell;
use std::path::Path;
use std::time::{Duration, Instant};

use super::Signal;
use super::group::Group;

/// The library that samples the stacks of a new process, if it is preloaded.
pub const STACK_SAMPLER: &[u8] = include_bytes!(concat!(env!("OUT_DIR"), "/stack_sampler.so"));

/// The file in a child's folder with its stacks.
const STACKS: &str = "stacks.sampled";
/// So many samples tell the shares of the hot functions to about a tenth.
const SAMPLES: u32 = 64;
const SHORTEST_INTERVAL: Duration = Duration::from_millis(1);

/// Asks for samples of a run from the end of its pause on, and receives their text. A new process
/// gives none.
#[derive(Clone, Copy)]
pub struct Sampling<'a>(pub &'a Cell<String>);

impl Sampling<'_> {
    /// Takes the samples of a child that has ended in this folder.
    pub(super) fn collect(self, folder: &Path) {
        // Most children end before their pause, and write no file.
        let bytes = std::fs::read(folder.join(STACKS)).unwrap_or_default();
        self.0.set(String::from_utf8_lossy_owned(bytes));
    }
}

/// When a child is asked for its next stack.
pub(super) struct Ticker {
    interval: Duration,
    pub(super) next: Instant,
}

impl Ticker {
    /// Spreads the samples over a run that has so much time left.
    pub(super) fn over(left: Duration) -> Self {
        let interval = (left / SAMPLES).max(SHORTEST_INTERVAL);
        Ticker { interval, next: Instant::now() + interval }
    }

    pub(super) fn ask_if_due(&mut self, group: &Group) {
        let now = Instant::now();
        if now >= self.next {
            group.signal(Signal::SIGURG);
            self.next = (self.next + self.interval).max(now + self.interval / 2);
        }
    }
}
