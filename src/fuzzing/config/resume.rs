//! Which options may change when a run is resumed.

use super::{ConfigError, Confirm, RunConfig, RunOptions, Stop};
use msf_solvers::solver::profile::SolverSpec;

impl RunOptions {
    /// These options on top of a run's own, for `--resume`: only when to stop may differ.
    ///
    /// # Errors
    /// [`ConfigError::FixedOnResume`] names the first key that is set and differs.
    pub(crate) fn resuming(self, run: &RunConfig) -> Result<RunConfig, ConfigError> {
        let stop = Stop {
            budget: self.budget.or(run.stop.budget),
            solver_budget: self.solver_budget.or(run.stop.solver_budget),
            generations: self.generations.or(run.stop.generations),
            evaluations: self.evaluations.or(run.stop.evaluations),
            stagnation: self.stagnation.or(run.stop.stagnation),
        };
        let before = RunOptions::from(run);
        let further = self.further_references.as_deref().unwrap_or_default();
        let has_other_references = !further.is_empty()
            && (further.len() != run.further_references.len()
                || further
                    .iter()
                    .zip(&run.further_references)
                    .any(|(asked, run)| is_another(Some(asked), run)));
        let changed = [
            ("target", is_another(self.target.as_deref(), &run.target)),
            ("reference", is_another(self.reference.as_deref(), &run.reference)),
            ("reference", has_other_references),
            (
                if run.screens { "no-ladder" } else { "ladder" },
                differs(self.screens.as_ref(), Some(&run.screens)),
            ),
            ("instrumented", differs(self.instrumented.as_ref(), before.instrumented.as_ref())),
            ("variant", differs(self.variant.as_ref(), before.variant.as_ref())),
            ("seed", differs(self.seed.as_ref(), before.seed.as_ref())),
            ("population", differs(self.population.as_ref(), before.population.as_ref())),
            ("crossover", differs(self.crossover.as_ref(), before.crossover.as_ref())),
            ("mutation", differs(self.mutation.as_ref(), before.mutation.as_ref())),
            ("mutators", differs(self.mutators.as_ref(), Some(&run.mutators))),
            ("limit", differs(self.limit.as_ref(), before.limit.as_ref())),
            ("timings", differs(self.timings.as_ref(), Some(&run.timings))),
            ("observe-limit", differs(self.observe_limit.as_ref(), before.observe_limit.as_ref())),
            ("generator", differs(self.generator.as_ref(), Some(&run.generator))),
            ("seeds", differs(self.seeds.as_ref(), before.seeds.as_ref())),
            ("theories", differs(self.theories.as_ref(), before.theories.as_ref())),
            ("trace-lines", differs(self.trace_lines.as_ref(), before.trace_lines.as_ref())),
            ("observe.runs", differs(self.observe.runs.as_ref(), before.observe.runs.as_ref())),
            (
                "observe.soft-limit",
                differs(self.observe.soft_limit.as_ref(), before.observe.soft_limit.as_ref()),
            ),
            (
                "trace.max-lines",
                differs(self.trace.max_lines.as_ref(), before.trace.max_lines.as_ref()),
            ),
            ("coverage.mode", differs(self.coverage.mode.as_ref(), before.coverage.mode.as_ref())),
            ("learn", differs(self.learn.as_ref(), before.learn.as_ref())),
            ("known", differs(self.known.as_ref(), before.known.as_ref())),
            (
                "coverage.rescore",
                differs(self.coverage.rescore.as_ref(), before.coverage.rescore.as_ref()),
            ),
        ];
        if let Some((key, _)) = changed.into_iter().find(|(_, changed)| *changed) {
            return Err(ConfigError::FixedOnResume { key });
        }
        let confirm = Confirm {
            enabled: self.confirm.enabled.unwrap_or(run.confirm.enabled),
            limit: self.confirm.limit.unwrap_or(run.confirm.limit),
            share: self.confirm.share.unwrap_or(run.confirm.share),
        };
        Ok(RunConfig { stop, confirm, ..run.clone() })
    }
}

/// Whether a solver that is asked for is another than the run's. A name without a version means the
/// version that the run began with.
fn is_another(asked: Option<&str>, run: &str) -> bool {
    let Some(asked) = asked else { return false };
    match (SolverSpec::parse(asked), SolverSpec::parse(run)) {
        (Ok(asked), Ok(run)) => {
            asked != SolverSpec { version: asked.version.as_ref().and(run.version), ..run }
        }
        _ => asked != run,
    }
}

fn differs<T: PartialEq>(wanted: Option<&T>, before: Option<&T>) -> bool {
    wanted.is_some() && wanted != before
}
