//! By how much the target must be worse. All times are CPU times.

use std::time::Duration;

use crate::defects::oracle::candidate::REFERENCE_SHARE;

/// A target that takes so many bytes, and ten times the reference's, has a defect even if it
/// answers.
pub(crate) const MUCH_MEMORY: u64 = 1_000_000_000;

/// Short times are mostly noise, so this is added to the quicker one before the two factors below.
pub(crate) const NOISE_SECONDS: f64 = 0.1;
/// A solver is slower if it takes so many times as long.
const SLOWER_FACTOR: f64 = 3.0;
/// It stays slower while it takes so many times as long. With one factor for both, noise would
/// take back every second verdict near it.
pub(crate) const STAYS_SLOWER_FACTOR: f64 = 2.0;
/// A trial gets so many times what the reference takes, so that noise is no failure.
pub(crate) const TRIAL_FACTOR: f64 = 4.0;
/// A reduced script must fail for so many times the time that its confirmation asks for.
const MARGIN_FACTOR: f64 = 1.2;

/// A time that grows with the size is a defect only once it has passed this.
const SHORTEST_GROWTH: Duration = Duration::from_secs(1);

/// A short run gets the limit divided by this.
pub(crate) const SHORT_SHARE: u32 = 4;
pub(crate) const SHORTEST_RUN: Duration = Duration::from_millis(125);
/// A form gets the confirm limit divided by this, so that four add a quarter to one run.
const FORM_SHARE: u32 = 16;
/// Below this, the solver's start is a good part of a run.
pub(crate) const SHORTEST_LIMIT: Duration = Duration::from_millis(250);
/// A quick test tries so many other seeds, names or orders.
pub(crate) const FEW_FORMS: u32 = 4;

/// The time beyond which a solver is slower than one that takes so many seconds.
pub(crate) fn slower_than(seconds: f64) -> Duration {
    Duration::from_secs_f64(SLOWER_FACTOR * (seconds + NOISE_SECONDS))
}

/// The time beyond which it stays so, in a later run or on another form.
pub(crate) fn still_slower_than(seconds: f64) -> Duration {
    whole_milliseconds(STAYS_SLOWER_FACTOR * (seconds + NOISE_SECONDS))
}

/// A limit that a solver keeps on a busy machine too, if it has just taken so many seconds.
pub(crate) fn allow_for_noise(seconds: f64) -> Duration {
    whole_milliseconds(SLOWER_FACTOR * seconds)
}

/// An answer differs from a timeout if it comes within this time. Later, noise may have decided.
pub(crate) fn clearly_within(limit: Duration) -> Duration {
    limit / 2
}

/// Reports print these limits.
fn whole_milliseconds(seconds: f64) -> Duration {
    Duration::from_millis((1e3 * seconds) as u64)
}

/// Where a script comes from, which decides how much is asked of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Source {
    /// A search finds enough scripts, so only a wide gap counts.
    Search,
    /// A user has only this script.
    User,
    /// `compare` has already found the target worse on this script of a user.
    Comparison,
}

/// The thresholds for one script.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Thresholds {
    pub(crate) source: Source,
    /// The target must fail to answer within this time.
    pub(crate) limit: Duration,
    pub(crate) confirm_limit: Duration,
}

impl Thresholds {
    pub(crate) fn is_users(self) -> bool {
        self.source != Source::Search
    }

    /// The reference must answer within this time.
    pub(crate) fn reference_limit(self) -> Duration {
        match self.source {
            Source::Search => self.limit / REFERENCE_SHARE,
            Source::User => self.limit.min(clearly_within(self.confirm_limit)),
            Source::Comparison => self.limit,
        }
    }

    /// Its limit on the smaller forms of a script for which it takes so many seconds.
    pub(crate) fn fit_reference_limit(self, seconds: f64) -> Duration {
        allow_for_noise(seconds).max(self.limit / REFERENCE_SHARE).min(self.reference_limit())
    }

    /// The limit of samples, of variants, and of the seeds of a first confirmation.
    pub(crate) fn short_limit(self) -> Duration {
        (self.limit / SHORT_SHARE).max(SHORTEST_RUN).min(self.limit)
    }

    /// The limit of a diagnosis' trials: its runs with another form, option or release.
    pub(crate) fn trial_limit(self, reference_seconds: f64) -> Duration {
        self.beyond(reference_seconds).max(SHORTEST_RUN).min(self.limit)
    }

    /// The limit of each form in a confirmation's test for luck.
    pub(crate) fn form_limit(self, reference_seconds: f64) -> Duration {
        let share = (self.confirm_limit / FORM_SHARE).max(SHORTEST_LIMIT);
        share.min(self.short_limit()).max(self.beyond(reference_seconds)).min(self.confirm_limit)
    }

    /// The target's answer confirms that it is slower if it comes after this time.
    pub(crate) fn slower_limit(self, reference_seconds: f64) -> Duration {
        self.limit.max(match self.source {
            Source::Search => Duration::from_secs_f64(reference_seconds) * REFERENCE_SHARE,
            Source::User => slower_than(reference_seconds),
            Source::Comparison => still_slower_than(reference_seconds),
        })
    }

    /// A reduced script must fail within this time, so that its confirmation succeeds.
    pub(crate) fn reduction_limit(self, reference_seconds: f64) -> Duration {
        let slower = if self.is_users() { slower_than(reference_seconds) } else { Duration::ZERO };
        slower.min(self.confirm_limit).max(self.limit).mul_f64(MARGIN_FACTOR)
    }

    /// A time that grows too fast must pass this at some size.
    pub(crate) fn growth_limit(self, reference_seconds: f64) -> Duration {
        SHORTEST_GROWTH.max(if self.is_users() {
            slower_than(reference_seconds)
        } else {
            whole_milliseconds(f64::from(REFERENCE_SHARE) * reference_seconds)
        })
    }

    /// The reference must answer that size within this time.
    pub(crate) fn growth_reference_limit(self) -> Duration {
        self.reference_limit().max(SHORTEST_GROWTH / 2)
    }

    /// Its limit on a size that it has answered within that time, so that noise gets a margin.
    pub(crate) fn repeated_growth_reference_limit(self) -> Duration {
        2 * self.growth_reference_limit()
    }

    /// A time that the reference keeps despite noise, and a slower target does not.
    fn beyond(self, reference_seconds: f64) -> Duration {
        let trial = whole_milliseconds(TRIAL_FACTOR * reference_seconds);
        if self.is_users() { trial.min(still_slower_than(reference_seconds)) } else { trial }
    }
}
