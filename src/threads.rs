//! The worker threads behind `--jobs`.

use std::num::NonZeroUsize;

use anyhow::Context;

/// More threads than both of these only slow a machine down: idle ones poll each other for work.
const MOST_ANYWHERE: usize = 256;
const MOST_PER_CORE: usize = 4;

/// A pool of `jobs` worker threads, or of one per core for 0. A number that would stall the machine is lowered, not
/// refused, because releases accepted it.
pub(crate) fn thread_pool(jobs: usize) -> anyhow::Result<rayon::ThreadPool> {
    let cores = std::thread::available_parallelism().map_or(1, NonZeroUsize::get);
    let most = MOST_ANYWHERE.max(MOST_PER_CORE * cores);
    if jobs > most {
        crate::note::warn_once(&format!("--jobs {jobs} is too many for this machine; using {most}"));
    }
    rayon::ThreadPoolBuilder::new().num_threads(jobs.min(most)).build().context("cannot start threads")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_number_far_above_the_cores_is_lowered() {
        let threads = |jobs| thread_pool(jobs).unwrap().current_num_threads();
        assert_eq!(threads(9), 9);
        assert_eq!(threads(usize::MAX), 256.max(4 * std::thread::available_parallelism().unwrap().get()));
    }
}
