//! The versions of GCC whose coverage we read: setup builds with one of them, and the readers
//! refuse all others.

use std::ops::RangeInclusive;

/// The major versions. Keep in step with `counter_kinds` in `gcov-tools/shared_counters.h`.
pub(crate) const MAJORS: RangeInclusive<u32> = 12..=16;
