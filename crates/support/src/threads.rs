//! The worker threads behind `--jobs`.

use std::num::NonZeroUsize;

use anyhow::Context;

/// More threads than both of these only slow a machine down: idle ones poll each other for work.
const MOST_ANYWHERE: usize = 256;
const MOST_PER_CORE: usize = 4;
/// As much as a main thread has, so that it does not matter which thread works on a deep script.
pub(super) const STACK_BYTES: usize = 8 << 20;

/// How many solvers can run at once on this machine.
pub fn cores() -> NonZeroUsize {
    std::thread::available_parallelism().unwrap_or(NonZeroUsize::MIN)
}

/// Lowers a number of jobs that would stall the machine. It is not refused, because releases
/// accepted it.
pub fn bounded(jobs: usize) -> usize {
    let most = MOST_ANYWHERE.max(MOST_PER_CORE * cores().get());
    if jobs > most {
        crate::note::warn_once(&format!(
            "--jobs {jobs} is too many for this machine; using {most}"
        ));
    }
    jobs.min(most)
}

/// A pool of [`bounded`] `jobs` worker threads, or of one per core for 0.
pub fn thread_pool(jobs: usize) -> anyhow::Result<rayon::ThreadPool> {
    rayon::ThreadPoolBuilder::new()
        .num_threads(bounded(jobs))
        .stack_size(STACK_BYTES)
        .build()
        .context("cannot start threads")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_number_far_above_the_cores_is_lowered() {
        let threads = |jobs| thread_pool(jobs).unwrap().current_num_threads();
        assert_eq!(threads(9), 9);
        assert_eq!(threads(usize::MAX), 256.max(4 * cores().get()));
    }
}
