//! The instrumented build of a target, which counts the lines that a script executes.

use std::time::Duration;

use anyhow::Context;

use super::profile::describe_place;
use super::{WhereTime, hot, readable};
use msf_smt::smtlib::script::Script;
use msf_solvers::coverage::FunctionTable;
use msf_solvers::evaluate::{EvaluateError, Fusion, Instrumented, Observe};
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::{ProfileError, Profiles, SolverSpec};
use msf_solvers::solver::provision::{Cache, ProvisionError, find};

/// What ends a run that counts lines.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Observed {
    /// CPU time.
    pub(crate) cpu: Duration,
    /// The target's own, repeatable limit, in its own units; 0 for none.
    pub(crate) soft: u64,
}

/// The instrumented target with the names of its functions, or why there is none.
pub(crate) struct Explainer {
    counting: Result<(Observe, FunctionTable), String>,
}

impl Explainer {
    /// Opens the instrumented build that is `named`, which must be there, or that of the target, if
    /// it is there. `observed` ends the runs that count.
    pub(crate) fn open(
        target: &Solver,
        named: Option<&SolverSpec>,
        observed: Observed,
        profiles: &Profiles,
        cache: &Cache,
        interrupt: &Interrupt,
    ) -> anyhow::Result<Self> {
        let counting = match instrumented(target, named, profiles, cache)? {
            Ok(solver) => Ok(counting(solver, observed, cache, interrupt)?),
            Err(reason) => Err(reason),
        };
        Ok(Explainer { counting })
    }

    /// Whether there is an instrumented build.
    pub(crate) fn counts(&self) -> bool {
        self.counting.is_ok()
    }

    /// Where the instrumented build defines a function, as `FILE:LINE`; `None` if it has overloads.
    pub(crate) fn find_definition(&self, function: &str) -> Option<String> {
        let (_, table) = self.counting.as_ref().ok()?;
        // The name is part of its mangled form, so few symbols have to be demangled.
        let word = function.rsplit("::").next()?;
        let all = (0..table.count() as u32).filter_map(|it| table.get(it));
        let mut found = all.filter(|it| it.name.contains(word) && readable(&it.name) == function);

        let only = found.next().filter(|_| found.next().is_none())?;
        Some(describe_place(&only.file, only.line))
    }

    /// Counts, and ranks what grew against `fast`, a relative that the target answers.
    pub(crate) fn where_time_goes(
        &self,
        slow: &Script,
        fast: Option<&Script>,
        interrupt: &Interrupt,
    ) -> Result<WhereTime, EvaluateError> {
        let (observe, table) = match &self.counting {
            Ok(counting) => (&counting.0, &counting.1),
            Err(reason) => return Ok(WhereTime::NotCounted { reason: reason.clone() }),
        };
        let label = observe.instrumented.as_ref().map_or_default(|it| it.solver.label());
        Ok(match hot(observe, table, slow, fast, interrupt)? {
            Some(hot) => WhereTime::Counted(hot),
            None => WhereTime::NotCounted {
                reason: format!(
                    "{label} produced no counts: the script cannot be written in its dialect, or \
                     it ended before writing them."
                ),
            },
        })
    }
}

/// The instrumented target, or why there is none. One that was asked for must be there.
fn instrumented(
    target: &Solver,
    named: Option<&SolverSpec>,
    profiles: &Profiles,
    cache: &Cache,
) -> anyhow::Result<Result<Solver, String>> {
    if let Some(spec) = named {
        return Ok(Ok(find(spec, profiles, cache)?));
    }
    let twin = target.instrumented_twin();
    Ok(match find(&twin, profiles, cache) {
        Ok(solver) => Ok(solver),
        Err(ProvisionError::NotInstalled { .. }) => Err(format!(
            "No instrumented build of {} is installed, so nothing was counted. `mulstringfuzz \
             setup {twin}` makes one.",
            target.label()
        )),
        Err(ProvisionError::Profile(ProfileError::UnknownSolver { .. })) => Err(format!(
            "There is no instrumented build of {}, so nothing was counted.",
            target.label()
        )),
        Err(_) if target.is_own_build() && twin.name.contains('/') => {
            Err("Exact line counts need an instrumented build: `gcov-tools/README.md` says how to \
                 make one."
                .to_owned())
        }
        Err(error) => Err(format!(
            "The instrumented build of {} cannot be used, so nothing was counted ({error}). Name \
             one with `--instrumented`; `gcov-tools/README.md` says how to make one of any solver \
             that GCC 12 to 16 compiles.",
            target.label()
        )),
    })
}

/// What counts lines, and the names of the functions that they are in.
fn counting(
    solver: Solver,
    observed: Observed,
    cache: &Cache,
    interrupt: &Interrupt,
) -> anyhow::Result<(Observe, FunctionTable)> {
    let notes = solver.notes().unwrap_or_default();
    let instrumented = Instrumented::open(solver, &cache.folder().join("coverage"), interrupt)?;
    let table = FunctionTable::read(&notes, &instrumented.map)
        .context("cannot read the functions of the target")?;
    let observe = Observe {
        instrumented: Some(instrumented),
        trace: None,
        fusion: Fusion::default(),
        limit: observed.cpu,
        soft_limit: Some(observed.soft).filter(|&limit| limit > 0),
        max_trace_lines: None,
    };
    Ok((observe, table))
}
