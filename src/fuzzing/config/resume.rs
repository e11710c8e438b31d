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
        let screening_key = if run.screens { "no-ladder" } else { "ladder" };
        let changed = [
            ("target", is_another(self.target.as_deref(), &run.target)),
            ("reference", is_another(self.reference.as_deref(), &run.reference)),
            ("reference", has_other_references),
            (screening_key, differs(self.screens, Some(run.screens))),
            ("instrumented", differs(self.instrumented, before.instrumented)),
            ("variant", differs(self.variant, before.variant)),
            ("seed", differs(self.seed, before.seed)),
            ("population", differs(self.population, before.population)),
            ("crossover", differs(self.crossover, before.crossover)),
            ("mutation", differs(self.mutation, before.mutation)),
            ("mutators", differs(self.mutators, Some(run.mutators))),
            ("limit", differs(self.limit, before.limit)),
            ("timings", differs(self.timings, Some(run.timings))),
            ("observe-limit", differs(self.observe_limit, before.observe_limit)),
            ("generator", differs(self.generator, Some(run.generator.clone()))),
            ("seeds", differs(self.seeds, before.seeds)),
            ("theories", differs(self.theories, before.theories)),
            ("trace-lines", differs(self.trace_lines, before.trace_lines)),
            ("observe.runs", differs(self.observe.runs, before.observe.runs)),
            ("observe.soft-limit", differs(self.observe.soft_limit, before.observe.soft_limit)),
            ("trace.max-lines", differs(self.trace.max_lines, before.trace.max_lines)),
            ("coverage.mode", differs(self.coverage.mode, before.coverage.mode)),
            ("learn", differs(self.learn, before.learn)),
            ("known", differs(self.known, before.known)),
            ("coverage.rescore", differs(self.coverage.rescore, before.coverage.rescore)),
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

fn differs<T: PartialEq>(wanted: Option<T>, before: Option<T>) -> bool {
    wanted.is_some_and(|wanted| before.is_none_or(|before| wanted != before))
}
