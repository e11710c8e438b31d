//! How a run has used its cores.

use std::time::Duration;

/// The time of a run so far. All but the first are CPU seconds.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Usage {
    pub(crate) elapsed: Duration,
    /// Of this program and all solvers.
    pub(crate) all: f64,
    /// Of the solvers on new scripts.
    pub(crate) searching: f64,
    /// Of the solvers in the defect store's steps, and in probing.
    pub(crate) examining: f64,
    /// Of the solvers on suspect answers.
    pub(crate) checking: f64,
}

impl Usage {
    /// The mean number of busy cores in words; `None` while that would say nothing.
    pub(crate) fn busy_cores(&self) -> Option<String> {
        let seconds = self.elapsed.as_secs_f64();
        (seconds >= 1.0).then(|| format!("{:.1} cores busy", self.all / seconds))
    }

    /// Where the CPU time went, as in `62 % search`. What rounds to nothing is left out.
    pub(crate) fn shares(&self) -> Vec<String> {
        let named = self.searching + self.examining + self.checking;
        let all = self.all.max(named);
        let parts = [
            (self.searching, "search"),
            (self.examining, "slow scripts"),
            (self.checking, "suspect answers"),
            (all - named, "overhead"),
        ];

        let percent = |(seconds, what): (f64, &str)| {
            let percent = (100.0 * seconds / all).round();
            (percent > 0.0).then(|| format!("{percent} % {what}"))
        };
        parts.into_iter().filter_map(percent).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_no_part_explains_is_overhead_and_a_run_without_time_has_no_shares() {
        let usage = Usage {
            elapsed: Duration::from_secs(100),
            all: 190.0,
            searching: 133.0,
            examining: 38.0,
            checking: 0.1,
        };

        assert_eq!(usage.busy_cores().as_deref(), Some("1.9 cores busy"));
        assert_eq!(usage.shares(), ["70 % search", "20 % slow scripts", "10 % overhead"]);
        assert_eq!((Usage::default().busy_cores(), Usage::default().shares()), (None, vec![]));
    }
}
