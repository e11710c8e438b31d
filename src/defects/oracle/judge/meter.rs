//! What a step spends on solvers.

use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::defects::oracle::OracleError;
use crate::defects::oracle::prover::Prover;
use crate::defects::oracle::suspicion::Lookout;
use crate::defects::oracle::unsat_core::unsat_core;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::solver::process::Interrupt;

/// Counts runs, from several threads.
#[derive(Debug, Default)]
pub(crate) struct Meter {
    calls: AtomicU64,
    slow: AtomicU64,
    microseconds: AtomicU64,
    /// It is told the answers of the counted runs, so that none is dropped.
    pub(crate) lookout: Lookout,
}

/// What was spent.
#[derive(Clone, Copy, PartialEq, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Spent {
    /// Runs of solvers.
    pub solver_calls: u64,
    /// Runs of the target that used up their limit: nearly all of the time goes there.
    pub slow_runs: u64,
    /// CPU seconds of all runs together.
    pub solver_seconds: f64,
}

impl Meter {
    /// Counts a run.
    pub(crate) fn add(&self, timed: &Timed, slow: bool) {
        self.calls.fetch_add(1, Ordering::Relaxed);
        self.slow.fetch_add(u64::from(slow), Ordering::Relaxed);
        self.microseconds.fetch_add((timed.cpu_seconds * 1e6) as u64, Ordering::Relaxed);
    }

    /// Counts a run of which only the CPU seconds are known.
    pub(crate) fn charge(&self, seconds: f64) {
        self.calls.fetch_add(1, Ordering::Relaxed);
        self.microseconds.fetch_add((seconds.max(0.0) * 1e6) as u64, Ordering::Relaxed);
    }

    /// The unsat cores of these solvers together, with their runs counted.
    pub(crate) fn unsat_core<'a>(
        &self,
        solvers: impl IntoIterator<Item = &'a dyn Prover>,
        script: &Script,
        limit: Duration,
        interrupt: &Interrupt,
    ) -> Result<Vec<usize>, OracleError> {
        let mut all = Vec::new();
        for solver in solvers {
            let (core, timed) = unsat_core(solver, script, limit, interrupt)?;
            self.add(&timed, false);
            all.extend(core);
        }
        Ok(all)
    }

    /// What was spent so far.
    pub(crate) fn spent(&self) -> Spent {
        Spent {
            solver_calls: self.calls.load(Ordering::Relaxed),
            slow_runs: self.slow.load(Ordering::Relaxed),
            solver_seconds: self.microseconds.load(Ordering::Relaxed) as f64 / 1e6,
        }
    }
}
