//! What stops all runs: the user's wish, a deadline, or the end of a budget.

use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::{Duration, Instant};

use signal_hook::consts::{SIGHUP, SIGINT, SIGTERM, SIGUSR1};
use signal_hook::flag;

use super::budget::Budget;
use super::status::of_ourselves;
use super::{Limits, ProcessError, Run};

/// How often the user's wish and the deadline are looked at.
const LOOK_INTERVAL: Duration = Duration::from_millis(20);

/// Some of our own work does not shrink with the budget, such as reading a solver's symbols.
const LEAST_OWN_ALLOWANCE: Duration = Duration::from_secs(10);

/// A cloneable flag: once it is set, by a signal or by [`set`](Interrupt::set), running processes
/// are killed promptly.
#[derive(Clone, Debug, Default)]
pub struct Interrupt {
    flag: Arc<AtomicBool>,
    budget: Option<Arc<Budget>>,
}

impl Interrupt {
    /// A flag that only [`set`](Interrupt::set) sets.
    pub fn new() -> Self {
        Self::default()
    }

    /// A flag that `SIGINT` (Ctrl-C), `SIGTERM` and `SIGHUP` (the terminal is closed) set; the last
    /// one not where we were started to ignore it, as by `nohup`. The second of one kind or of two
    /// ends our process at once, with exit code 130, 143 or 129; the kernel then kills the running
    /// children. `SIGUSR1` sets it too, and never does more: a cluster's job may pass on with it
    /// what it does not know we were sent ourselves.
    ///
    /// # Errors
    /// When a handler cannot be installed.
    pub fn on_signals() -> io::Result<Self> {
        let interrupt = Self::new();
        for signal in [SIGINT, SIGTERM, SIGHUP]
            .into_iter()
            .filter(|&signal| signal != SIGHUP || !is_ignored(signal))
        {
            // In this order: the first handler acts only if the second has run before.
            flag::register_conditional_shutdown(signal, 128 + signal, Arc::clone(&interrupt.flag))?;
            flag::register(signal, Arc::clone(&interrupt.flag))?;
        }
        flag::register(SIGUSR1, Arc::clone(&interrupt.flag))?;
        Ok(interrupt)
    }

    /// Whether to stop.
    pub fn is_set(&self) -> bool {
        self.flag.load(Ordering::Relaxed) || self.budget.as_ref().is_some_and(|it| it.has_refused())
    }

    /// The same flag with a budget of CPU time for solvers, in place of any earlier one. The result
    /// counts as set once the budget has refused a run. Without a `total`, it only counts the time.
    #[must_use]
    pub fn with_budget(&self, total: Option<Duration>) -> Interrupt {
        self.paid_by(Budget::new(total.unwrap_or(Duration::MAX), Duration::MAX))
    }

    /// The same, but runs are also refused once our own work between them has taken as much again.
    #[must_use]
    pub fn with_budget_for_own_work_too(&self, total: Option<Duration>) -> Interrupt {
        let total = total.unwrap_or(Duration::MAX);
        self.paid_by(Budget::new(total, total.max(LEAST_OWN_ALLOWANCE)))
    }

    fn paid_by(&self, budget: Budget) -> Interrupt {
        Interrupt { flag: Arc::clone(&self.flag), budget: Some(Arc::new(budget)) }
    }

    /// The CPU time that its budget has paid.
    pub fn spent(&self) -> Duration {
        self.budget.as_deref().map_or(Duration::ZERO, Budget::spent)
    }

    /// Makes a solver's run if the budget allows it. A refused run counts as interrupted.
    pub(crate) fn pay_for(
        &self,
        limits: &Limits,
        run: impl FnOnce() -> Result<Run, ProcessError>,
    ) -> Result<Run, ProcessError> {
        let Some(budget) = &self.budget else { return run() };
        let limit = Duration::try_from_secs_f64(limits.cpu_seconds).unwrap_or(Duration::MAX);
        let Some(mut reservation) = budget.reserve(limit) else { return Ok(Run::refused()) };

        run().inspect(|run| reservation.pay(run.cpu_seconds))
    }

    /// Asks every run that holds this flag to stop.
    pub fn set(&self) {
        self.flag.store(true, Ordering::Relaxed);
    }

    /// Sets the flag when the result is dropped, so that other threads stop however this one ends.
    pub fn set_on_drop(&self) -> impl Drop {
        struct Setting<'a>(&'a Interrupt);

        impl Drop for Setting<'_> {
            fn drop(&mut self) {
                self.0.set();
            }
        }
        Setting(self)
    }

    /// Lets the next signal end our process at once, as a second one does: for work that starts no
    /// process and never looks at the flag. A file that it is writing may be left incomplete. The
    /// flag is set afterwards. Returns whether it was set before: then a signal has come already,
    /// and the caller has to stop by itself.
    #[must_use]
    pub fn exit_on_next_signal(&self) -> bool {
        self.flag.swap(true, Ordering::Relaxed)
    }

    /// Does `work` with a flag of its own, which is set when the deadline has come or this flag is
    /// set. Setting that flag does not set this one, so that [`is_set`](Interrupt::is_set) here
    /// tells the user's wish from the deadline.
    pub fn until<T>(&self, deadline: Option<Instant>, work: impl FnOnce(&Interrupt) -> T) -> T {
        let halt = Interrupt { flag: Arc::default(), budget: self.budget.clone() };
        // Quick work would end before the watcher's first look.
        if self.is_set() {
            halt.set();
        }
        let halt = &halt;
        std::thread::scope(|scope| {
            // The scope waits for the watcher. Dropping the sender ends it, also after a panic.
            let (_working, ended) = mpsc::channel::<()>();
            scope.spawn(move || {
                while !self.is_set() && deadline.is_none_or(|deadline| Instant::now() < deadline) {
                    if ended.recv_timeout(LOOK_INTERVAL) != Err(RecvTimeoutError::Timeout) {
                        return;
                    }
                }
                halt.set();
            });

            work(halt)
        })
    }
}

/// Whether this process ignores a signal; it does not where the kernel does not say.
fn is_ignored(signal: i32) -> bool {
    let mask = of_ourselves("SigIgn:").and_then(|field| u64::from_str_radix(&field, 16).ok());
    mask.is_some_and(|mask| mask >> (signal - 1) & 1 == 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Work that only the flag ends. It has no deadline, which a slow machine could miss.
    fn wait(halt: &Interrupt) -> bool {
        while !halt.is_set() {
            std::thread::yield_now();
        }
        halt.is_set()
    }

    #[test]
    fn the_deadline_halts_the_work_and_is_not_the_users_wish() {
        let user = Interrupt::new();
        assert!(user.until(Some(Instant::now()), wait));
        assert!(!user.is_set());
    }

    #[test]
    fn the_users_wish_halts_the_work() {
        let user = Interrupt::new();
        assert!(user.until(None, |halt| {
            user.set();
            wait(halt)
        }));
    }

    #[test]
    fn signals_that_are_ignored_are_told_from_others() {
        // Rust's runtime ignores the one, and nobody the other.
        assert!(is_ignored(signal_hook::consts::SIGPIPE) && !is_ignored(SIGUSR1));
    }

    #[test]
    fn work_that_panics_leaves_no_watcher_behind() {
        let said =
            msf_support::isolate::isolated(|| Interrupt::new().until(None, |_| panic!("at work")))
                .unwrap_err();
        assert!(said.starts_with("at work"), "{said}");
    }
}
