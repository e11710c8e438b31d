//! Which of the functions that differ between two builds a script runs. The cause of a regression
//! is among them.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::function_of;
use crate::defects::oracle::OracleError;
use msf_solvers::coverage::code::{Code, Function};
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::{Breakpoints, Interrupt, Limits};

/// Builds that differ in more functions, such as those of different compilers, run many of them on
/// every script.
const MOST_CHANGED: usize = 200;

/// A function of the target whose instructions the reference lacks.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Change {
    pub(crate) function: String,
    /// Of its instructions, so that a later change of the same function is another one.
    pub(crate) hash: u64,
}

/// A target with a breakpoint at the start of each changed function.
#[derive(Debug)]
pub(crate) struct Changes {
    /// It has fork servers of its own, because a server keeps the breakpoints that it began with.
    target: Solver,
    breakpoints: Breakpoints,
    by_address: BTreeMap<u32, Change>,
}

impl Changes {
    /// `None` if the builds differ in many functions or in none, or if the target is stripped or
    /// can have no breakpoints.
    pub(crate) fn between(
        target: &Solver,
        reference: &Solver,
        interrupt: &Interrupt,
    ) -> Option<Self> {
        let (file, code) = Code::of(target, interrupt).ok()?;
        let changed = code.compare_with(&Code::of(reference, interrupt).ok()?.1)?;
        if !(1..=MOST_CHANGED).contains(&changed.len())
            || changed.iter().any(|it| it.symbol.is_empty())
        {
            return None;
        }
        let change = |it: &Function| {
            (it.addresses.start, Change { function: function_of(&it.symbol), hash: it.hash })
        };
        let by_address: BTreeMap<u32, Change> = changed.into_iter().map(change).collect();
        let breakpoints = Breakpoints::new(&file, by_address.keys().copied().collect()).ok()?;
        let target = target.for_screening(interrupt);
        target.is_served().then_some(Changes { target, breakpoints, by_address })
    }

    /// Those that the target runs on a text within the limit, and its CPU seconds.
    pub(crate) fn run_by(
        &self,
        text: &str,
        limit: Duration,
        interrupt: &Interrupt,
    ) -> Result<(BTreeSet<Change>, f64), OracleError> {
        let limits = Limits::cpu(limit.as_secs_f64());
        let (answer, run, hit) =
            self.target.solve_covering(text, &limits, &self.breakpoints, interrupt)?;
        if answer == Answer::Interrupted {
            return Err(OracleError::Interrupted);
        }
        Ok((
            hit.iter().filter_map(|address| self.by_address.get(address)).cloned().collect(),
            run.cpu_seconds,
        ))
    }
}
