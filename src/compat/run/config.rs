//! The released `Config`: a run's configuration without the variants and options that came later.

use std::path::{Path, PathBuf};
use std::time::Duration;

use super::settings::Settings;
use super::variant::{Crowding, Variant};
use crate::commands::job::triage::defaults::read_first_run;
use crate::compat::convert;
use crate::fuzzing::config::{
    Added, ConfigError, Confirm, CoverageMode, Mutators, Rescore, Resolved, RunConfig, Stop,
};
use crate::fuzzing::record::format::{Environment, LineTable};
use crate::fuzzing::record::{Checkpoint, Recorder, read_config};
use crate::solvers::evaluate::Fusion;
use crate::solvers::trace::TraceLines;
use crate::support::storage::{RecordError, RunDirectory};

/// Everything that decides a run, resolved.
#[derive(Clone, Debug, PartialEq)]
pub struct Config {
    /// The solver under test.
    pub target: String,
    /// The solver that its times are compared with.
    pub reference: String,
    /// The instrumented build of the target; none to do without coverage and traces.
    pub instrumented: Option<String>,
    /// The variant of the search.
    pub variant: Variant,
    /// The master seed.
    pub seed: u64,
    /// Population size, 1 or more.
    pub population: u32,
    /// Crossover probability, 0 to 1.
    pub crossover: f64,
    /// Mutation probability, 0 to 1.
    pub mutation: f64,
    /// What offspring are mutated by.
    pub mutators: Mutators,
    /// CPU time of a timing run.
    pub limit: Duration,
    /// How often the target is timed on each script, of which the median counts: 1 or more, and 1
    /// in all but the `StringFuzz` variants.
    pub timings: u32,
    /// CPU time of an observed run.
    pub observe_limit: Duration,
    /// Whether coverage and trace come from one run.
    pub observe_runs: Fusion,
    /// The target's own limit of an observed run, in its own units; 0 for none, and `None` until
    /// its profile was asked.
    pub observe_soft_limit: Option<u64>,
    /// Lines after which a trace is cut, and the observed run ended.
    pub trace_max_lines: Option<u64>,
    /// When the run ends; whichever comes first.
    pub stop: Stop,
    /// What fresh scripts are about: one of [`names`](crate::generator::names).
    pub generator: String,
    /// Folder of seed files for generation 0.
    pub seeds: Option<PathBuf>,
    /// Theory files with further operators.
    pub theories: Vec<PathBuf>,
    /// Which lines of a trace are compared.
    pub trace_lines: TraceLines,
    /// How the coverage archive is kept.
    pub coverage_mode: CoverageMode,
    /// When coverage scores are computed again.
    pub rescore: Rescore,
    /// Confirmation of defects.
    pub confirm: Confirm,
    /// Whether the patterns of defects are learned, and kept out of what is bred.
    pub learn: bool,
    /// Patterns that are known beforehand, as SMT-LIB text.
    pub known: Vec<String>,
    /// What the solvers accept; empty until they were asked.
    pub resolved: Option<Resolved>,
}

/// Builds one of the two types from the other's fields of the same names, and from further ones.
macro_rules! from_shared_fields {
    ($to:ident, $from:expr, $($further:tt)*) => {
        convert!($to, $from, [
            target, reference, instrumented, seed, population, crossover, mutation, mutators, limit,
            timings, observe_limit, observe_runs, observe_soft_limit, trace_max_lines, stop,
            generator, seeds, theories, trace_lines,
            coverage_mode, rescore, confirm, learn, known, resolved
        ], $($further)*)
    };
}

impl From<RunConfig> for Config {
    fn from(it: RunConfig) -> Self {
        from_shared_fields!(Config, it, variant: Variant::nearest(it.variant))
    }
}

impl Config {
    /// Fills what the settings leave open with the defaults, and checks ranges.
    ///
    /// # Errors
    /// [`ConfigError::Range`].
    pub fn resolve(settings: Settings) -> Result<Self, ConfigError> {
        RunConfig::resolve(settings.into()).map(Into::into)
    }

    /// How survivors of one front are told apart: as the variant has it, but by distance if the
    /// target writes no traces.
    pub fn crowding(&self) -> Crowding {
        if self.to_engine().crowds_by_traces() { Crowding::Trace } else { Crowding::Distance }
    }

    /// The TOML of `config.toml`.
    ///
    /// # Errors
    /// The serialiser's, for paths that are not UTF-8.
    pub fn to_toml(&self) -> Result<String, toml::ser::Error> {
        toml::to_string_pretty(&Settings::from(self))
    }

    /// A run without a ladder, which this type cannot ask for.
    pub(super) fn to_engine(&self) -> RunConfig {
        let it = self.clone();
        from_shared_fields!(
            RunConfig,
            it,
            variant: it.variant.into(),
            further_references: Vec::new(),
            ladder: false,
            added: Added::default(),
            screening: None
        )
    }

    /// This configuration, with what it cannot say as a recorded run has it.
    pub(super) fn completed_by(&self, run: &RunConfig) -> RunConfig {
        let RunConfig { further_references, variant, ladder, added, screening, .. } = run.clone();
        let variant =
            if Variant::nearest(variant) == self.variant { variant } else { self.variant.into() };
        RunConfig { further_references, variant, ladder, added, screening, ..self.to_engine() }
    }

    /// The same for the run in `root`, if that can be read.
    pub(super) fn completed_by_run(&self, root: &Path) -> RunConfig {
        read_config(root).map_or_else(|_| self.to_engine(), |run| self.completed_by(&run))
    }
}

#[cfg_attr(test, deprecated = "only for users of a release")]
impl Recorder {
    /// Begins a record in a new directory. `seeds` are the names and texts of the seeds that were
    /// admitted.
    ///
    /// # Errors
    /// [`RecordError::Write`].
    pub fn create(
        directory: RunDirectory,
        config: &Config,
        environment: &Environment,
        lines: &LineTable,
        seeds: &[(String, String)],
    ) -> Result<Self, RecordError> {
        Self::begin(directory, &config.to_engine(), environment, lines, seeds)
    }

    /// Goes on in the directory of an earlier run. The checkpoint is `None` if there is none or it
    /// is of no use (then the reason is given); the run then begins anew on the recorded
    /// evaluations.
    ///
    /// # Errors
    /// [`RecordError`].
    pub fn resume(
        directory: RunDirectory,
        config: &Config,
    ) -> Result<(Self, Result<Option<Checkpoint>, RecordError>), RecordError> {
        let config = config.completed_by_run(directory.root());
        Self::reopen(directory, &config)
    }
}

/// Where solvers and limit of a triage come from if the user names none: the first run among the
/// inputs, else the paper.
///
/// # Errors
/// That run's configuration is damaged.
pub fn usual_settings(inputs: &[PathBuf]) -> anyhow::Result<Config> {
    let of_paper = || RunConfig::resolve(crate::fuzzing::config::RunOptions::default());
    Ok(read_first_run(inputs)?.map_or_else(of_paper, Ok)?.into())
}
