//! A reduction that keeps a property which the caller writes as a closure.

use std::num::NonZeroUsize;
use std::sync::OnceLock;

use anyhow::Context;

use crate::defects::oracle::OracleError;
use crate::defects::reduce::property::{Judgement, Property, Rigour};
use crate::defects::reduce::strategy::{Freedom, Strategy};
use crate::defects::reduce::{Plan, reduce};
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::process::Interrupt;
use msf_support::threads::thread_pool;

/// Makes a script smaller while a property holds. Every script that the property sees is
/// well-sorted.
///
/// ```no_run
#[doc = include_str!("../../../examples/reduce.rs")]
/// ```
#[derive(Clone, Debug)]
#[must_use]
pub struct Reducer {
    jobs: NonZeroUsize,
    max_tests: u64,
    interrupt: Interrupt,
}

impl Default for Reducer {
    fn default() -> Self {
        Reducer {
            jobs: msf_support::threads::cores(),
            max_tests: u64::MAX,
            interrupt: Interrupt::new(),
        }
    }
}

impl Reducer {
    /// A reducer that uses all cores and goes on until no step makes the script smaller.
    pub fn new() -> Self {
        Self::default()
    }

    /// How many scripts are tested at once.
    pub fn jobs(self, jobs: NonZeroUsize) -> Self {
        Reducer { jobs, ..self }
    }

    /// Stops after so many tested scripts.
    pub fn max_tests(self, max_tests: u64) -> Self {
        Reducer { max_tests, ..self }
    }

    /// Stops with the smallest script so far when this flag is set.
    pub fn interrupt(self, interrupt: &Interrupt) -> Self {
        Reducer { interrupt: interrupt.clone(), ..self }
    }

    /// The smallest script that was found for which `property` is true.
    ///
    /// # Errors
    /// The first error of `property`, or that it is false for `script` itself.
    pub fn run(
        &self,
        script: &Script,
        property: impl Fn(&Script) -> anyhow::Result<bool> + Sync,
    ) -> anyhow::Result<Script> {
        let property = Closure { holds: property, error: OnceLock::new() };
        let plan = Plan {
            strategy: Strategy::default(),
            freedom: Freedom::default(),
            dialect: Dialect::SmtLib26,
            seed: 0,
            most_tests: self.max_tests,
            enough: &|| self.interrupt.is_set(),
            pool: &thread_pool(self.jobs.get())?,
            trusting: false,
        };
        let reduction = reduce(script, &property, &plan, &|_, _, _| {}, &self.interrupt);
        if let Some(error) = property.error.into_inner() {
            return Err(error);
        }
        Ok(reduction?
            .context("the script does not have the property, so there is nothing to reduce")?
            .script)
    }
}

struct Closure<F> {
    holds: F,
    /// The released trait has no place for a caller's error, so it ends the reduction as an
    /// interrupt and is kept here.
    error: OnceLock<anyhow::Error>,
}

impl<F: Fn(&Script) -> anyhow::Result<bool> + Sync> Property for Closure<F> {
    fn judge(&self, script: &Script, _: Rigour, _: &Interrupt) -> Result<Judgement, OracleError> {
        match (self.holds)(script) {
            Ok(true) => Ok(Judgement::Holds),
            Ok(false) => Ok(Judgement::Fails),
            Err(error) => {
                self.error.get_or_init(|| error);
                Err(OracleError::Interrupted)
            }
        }
    }
}
