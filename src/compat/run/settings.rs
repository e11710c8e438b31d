//! The released `Settings`: the options of a run without those that came later.

use std::path::{Path, PathBuf};
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::config::Config;
use super::variant::Variant;
use crate::compat::convert;
use crate::fuzzing::config::{
    ConfigError, ConfirmSettings, CoverageSettings, Mutators, ObserveSettings, Resolved,
    RunOptions, TraceSettings,
};
use crate::solvers::trace::TraceLines;

/// What a user asked for; a key that is absent is left to the next source.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(from = "RunOptions", into = "RunOptions")]
pub struct Settings {
    /// The solver under test: a profile's name, or a path to a profile.
    pub target: Option<String>,
    /// The solver that its times are compared with.
    pub reference: Option<String>,
    /// The instrumented build of the target, for coverage and traces.
    pub instrumented: Option<String>,
    /// The variant of the search.
    pub variant: Option<Variant>,
    /// The master seed.
    pub seed: Option<u64>,
    /// Population size.
    pub population: Option<u32>,
    /// Crossover probability.
    pub crossover: Option<f64>,
    /// Mutation probability.
    pub mutation: Option<f64>,
    /// What offspring are mutated by, where it is not what the variant has.
    pub mutators: Option<Mutators>,
    /// CPU seconds of a timing run.
    pub limit: Option<Duration>,
    /// Of the `StringFuzz` variants: how often the target is timed on each script.
    pub timings: Option<u32>,
    /// CPU seconds of an observed run (coverage and trace).
    pub observe_limit: Option<Duration>,
    /// Wall time after which the run ends.
    pub budget: Option<Duration>,
    /// CPU time of solver runs after which the run ends.
    pub solver_budget: Option<Duration>,
    /// Generations after generation 0.
    pub generations: Option<u32>,
    /// Evaluations after which the run ends.
    pub evaluations: Option<u64>,
    /// Ends the run after so many generations without a better mean t-score.
    pub stagnation: Option<u32>,
    /// What fresh scripts are about: the name of a generator, from which the logic follows.
    pub generator: Option<String>,
    /// Folder of seed files for generation 0.
    pub seeds: Option<PathBuf>,
    /// Theory files with further operators.
    pub theories: Option<Vec<PathBuf>>,
    /// Which lines of a trace are compared.
    pub trace_lines: Option<TraceLines>,
    /// Observed runs.
    pub observe: ObserveSettings,
    /// Traces.
    pub trace: TraceSettings,
    /// The coverage archive.
    pub coverage: CoverageSettings,
    /// Confirmation of defects.
    pub confirm: ConfirmSettings,
    /// Whether the patterns of defects are learned during the run, and kept out of what is bred;
    /// not so in the paper.
    pub learn: Option<bool>,
    /// Patterns of defects that are known beforehand, as SMT-LIB text.
    pub known: Option<Vec<String>>,
    /// What was found out about the solvers when the run began; written by us.
    pub resolved: Option<Resolved>,
}

/// Builds one of the two types from the other's fields of the same names, and from further ones.
macro_rules! from_shared_fields {
    ($to:ident, $from:expr, $($further:tt)*) => {
        convert!($to, $from, [
            target, reference, instrumented, seed, population, crossover, mutation, mutators, limit,
            timings, observe_limit, budget, solver_budget, generations, evaluations, stagnation,
            generator, seeds, theories, trace_lines,
            observe, trace, coverage, confirm, learn, known, resolved
        ], $($further)*)
    };
}

impl From<Settings> for RunOptions {
    fn from(it: Settings) -> Self {
        from_shared_fields!(
            RunOptions, it, variant: it.variant.map(Into::into), ..RunOptions::default()
        )
    }
}

impl From<RunOptions> for Settings {
    fn from(it: RunOptions) -> Self {
        from_shared_fields!(Settings, it, variant: it.variant.map(Variant::nearest))
    }
}

impl From<&Config> for Settings {
    fn from(config: &Config) -> Self {
        RunOptions::from(&config.to_engine()).into()
    }
}

impl Settings {
    /// Reads a TOML file. Relative paths in it are relative to it. A variant that [`Variant`]
    /// cannot name reads as [`Variant::Diverse`].
    ///
    /// # Errors
    /// [`ConfigError::Read`] and [`ConfigError::Parse`].
    pub fn read(path: &Path) -> Result<Self, ConfigError> {
        RunOptions::read(path).map(Into::into)
    }

    /// Makes relative paths relative to `folder`, and absolute.
    pub fn relative_to(&mut self, folder: &Path) {
        let mut options = RunOptions::from(std::mem::take(self));
        options.relative_to(folder);
        *self = options.into();
    }

    /// These settings, and where they leave a key open, the other's.
    #[must_use]
    pub fn or(self, other: Self) -> Self {
        RunOptions::from(self).or(other.into()).into()
    }

    /// These settings on top of a run's own, for `--resume`: only when to stop may differ.
    ///
    /// # Errors
    /// [`ConfigError::FixedOnResume`] names the first key that is set and differs.
    pub fn resuming(self, run: &Config) -> Result<Config, ConfigError> {
        RunOptions::from(self).resuming(&run.to_engine()).map(Into::into)
    }

    /// What a run is like unless its user says otherwise.
    #[must_use]
    pub fn unless_told(&self) -> Settings {
        RunOptions::from(self.clone()).unless_told(Variant::Diverse.into()).into()
    }
}
