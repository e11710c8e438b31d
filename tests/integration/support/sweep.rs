//! Sweeps: tests that try every case of a long list, such as a fault at every write.
//!
//! `scripts/test.sh` tries a seeded sample of the cases, and `scripts/test.sh --whole` tries all.

use super::random::{below, rng_for};

/// Whether sweeps try all their cases.
pub(crate) fn is_whole() -> bool {
    std::env::var_os("MULSTRINGFUZZ_WHOLE_SWEEPS").is_some()
}

/// How a sweep draws its sample.
#[derive(Clone, Copy)]
pub(crate) struct Sweep {
    one_in: usize,
    seed: u64,
}

impl Sweep {
    /// Draws one of each so many consecutive cases, so that the sample spreads over the list.
    pub(crate) const fn one_in(cases: usize) -> Self {
        Sweep { one_in: cases, seed: 0 }
    }

    /// Lets tests that sweep the same list draw different cases.
    pub(crate) const fn with_seed(self, seed: u64) -> Self {
        Sweep { seed, ..self }
    }

    /// The cases to try, in order. The list may be endless.
    pub(crate) fn draw<T>(self, cases: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
        let stride = self.stride();
        let mut cases = cases.into_iter();
        let mut rng = rng_for(self.seed, 0, 0);

        std::iter::from_fn(move || {
            let mut group: Vec<T> = cases.by_ref().take(stride).collect();
            (!group.is_empty()).then(|| group.swap_remove(below(&mut rng, group.len())))
        })
    }

    /// The part of a whole sweep's count that the tried cases stand for.
    pub(crate) fn share_of(self, count: usize) -> usize {
        count / self.stride()
    }

    fn stride(self) -> usize {
        if is_whole() { 1 } else { self.one_in }
    }
}
