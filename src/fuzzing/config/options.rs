//! What a user asks of a run, in a TOML file or on the command line.

use std::path::{Path, PathBuf};
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::{
    Added, ConfigError, ConfirmSettings, CoverageSettings, Mutators, ObserveSettings, Resolved,
    RunConfig, Screening, TraceSettings,
};
use crate::fuzzing::search::Variant;
use msf_smt::generator::{STRINGS, general::parts};
use msf_smt::text::read_settings;
use msf_solvers::solver::profile::SolverSpec;
use msf_solvers::trace::TraceLines;
use msf_support::duration;

/// The limits of our own variants: CPU time of target and reference, of the run that yields
/// coverage and trace, and of the runs that confirm.
const LIMIT: Duration = Duration::from_secs(1);
const OBSERVE_LIMIT: Duration = Duration::from_millis(500);
const CONFIRM_LIMIT: Duration = Duration::from_secs(5);

/// What `generate` calls the scripts of the variant `smallest`.
pub(crate) const SMALL: &str = "small";

/// What a user asked for; a key that is absent is left to the next source.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct RunOptions {
    /// The solver under test: a profile's name, or a path to a profile.
    pub(crate) target: Option<String>,
    /// The solver that its times are compared with.
    pub(crate) reference: Option<String>,
    /// The references that are asked where the first one gives no answer.
    pub(crate) further_references: Option<Vec<String>>,
    /// The instrumented build of the target, for coverage and traces.
    pub(crate) instrumented: Option<String>,
    pub(crate) variant: Option<Variant>,
    /// Whether scripts are screened, where that is not as the variant has it.
    #[serde(rename = "ladder")]
    pub(crate) screens: Option<bool>,
    /// The master seed.
    pub(crate) seed: Option<u64>,
    pub(crate) population: Option<u32>,
    pub(crate) crossover: Option<f64>,
    pub(crate) mutation: Option<f64>,
    /// What offspring are mutated by, where it is not what the variant has.
    pub(crate) mutators: Option<Mutators>,
    /// CPU seconds of a timing run.
    #[serde(with = "duration::optional", default)]
    pub(crate) limit: Option<Duration>,
    /// Of the `StringFuzz` variants: how often the target is timed on each script.
    pub(crate) timings: Option<u32>,
    /// CPU seconds of an observed run (coverage and trace).
    #[serde(with = "duration::optional", default)]
    pub(crate) observe_limit: Option<Duration>,
    /// Wall time after which the run ends.
    #[serde(with = "duration::optional", default)]
    pub(crate) budget: Option<Duration>,
    /// CPU time of solver runs after which the run ends.
    #[serde(with = "duration::optional", default)]
    pub(crate) solver_budget: Option<Duration>,
    /// Generations after generation 0.
    pub(crate) generations: Option<u32>,
    /// Evaluations after which the run ends.
    pub(crate) evaluations: Option<u64>,
    /// Ends the run after so many generations without a better mean t-score.
    pub(crate) stagnation: Option<u32>,
    /// What fresh scripts are about: the name of a generator, from which the logic follows.
    pub(crate) generator: Option<String>,
    /// Folder of seed files for generation 0.
    pub(crate) seeds: Option<PathBuf>,
    /// Theory files with further operators.
    pub(crate) theories: Option<Vec<PathBuf>>,
    /// Which lines of a trace are compared.
    pub(crate) trace_lines: Option<TraceLines>,
    #[serde(default)]
    pub(crate) observe: ObserveSettings,
    #[serde(default)]
    pub(crate) trace: TraceSettings,
    #[serde(default)]
    pub(crate) coverage: CoverageSettings,
    #[serde(default)]
    pub(crate) confirm: ConfirmSettings,
    /// Whether the patterns of defects are learned during the run, and kept out of what is bred;
    /// not so in the paper.
    pub(crate) learn: Option<bool>,
    /// Patterns of defects that are known beforehand, as SMT-LIB text.
    pub(crate) known: Option<Vec<String>>,
    /// The parts that the calling program has added. We write this key and the next two, and a new
    /// run works them out anew.
    pub(crate) added: Option<Added>,
    /// What the solvers accept.
    pub(crate) resolved: Option<Resolved>,
    /// The calibrated screening.
    pub(crate) screening: Option<Screening>,
}

fn warn_of_variant(option: &str) {
    msf_support::note::warn_once(&format!(
        "{option} does not fit the default search, so this run is of the variant diverse, which \
         finds fewer defects and no growth; leave that out, or name a --variant"
    ));
}

impl RunOptions {
    /// Reads a TOML file. Relative paths in it are relative to it.
    pub(crate) fn read(path: &Path) -> Result<Self, ConfigError> {
        let text = read_settings(path)
            .map_err(|source| ConfigError::Read { path: path.to_owned(), source })?;
        let refused =
            |source| ConfigError::Parse { path: path.to_owned(), source: Box::new(source) };
        let mut options: Self = toml::from_str(&text).map_err(refused)?;
        options.relative_to(path.parent().unwrap_or(Path::new("")));
        Ok(options)
    }

    /// Makes relative paths relative to `folder`, and absolute: a configuration is read again from
    /// the run directory, and by processes that start elsewhere.
    pub(crate) fn relative_to(&mut self, folder: &Path) {
        let seeds = self.seeds.iter_mut().filter(|path| path.as_os_str() != "-");
        for each in seeds.chain(self.theories.iter_mut().flatten()) {
            *each = absolute(&folder.join(&*each));
        }
        let solvers =
            [&mut self.target, &mut self.reference, &mut self.instrumented].into_iter().flatten();
        for solver in solvers.chain(self.further_references.iter_mut().flatten()) {
            if let Some(there) = solver_in(folder, solver) {
                *solver = there;
            }
        }
    }

    /// Replaces the generator [`SMALL`] by the variant that it means. This comes before defaults
    /// and other sources fill in a variant.
    pub(crate) fn with_small_as_variant(self) -> anyhow::Result<Self> {
        if self.generator.as_deref() != Some(SMALL) {
            return Ok(self);
        }
        anyhow::ensure!(
            matches!(self.variant, None | Some(Variant::Smallest)),
            "the generator {SMALL} is the variant smallest: leave out --variant and the key \
             `variant`"
        );
        Ok(RunOptions { variant: Some(Variant::Smallest), generator: None, ..self })
    }

    /// These options, and where they leave a key open, the other's.
    pub(crate) fn or(self, other: Self) -> Self {
        RunOptions {
            target: self.target.or(other.target),
            reference: self.reference.or(other.reference),
            further_references: self.further_references.or(other.further_references),
            instrumented: self.instrumented.or(other.instrumented),
            variant: self.variant.or(other.variant),
            screens: self.screens.or(other.screens),
            seed: self.seed.or(other.seed),
            population: self.population.or(other.population),
            crossover: self.crossover.or(other.crossover),
            mutation: self.mutation.or(other.mutation),
            mutators: self.mutators.or(other.mutators),
            limit: self.limit.or(other.limit),
            timings: self.timings.or(other.timings),
            observe_limit: self.observe_limit.or(other.observe_limit),
            budget: self.budget.or(other.budget),
            solver_budget: self.solver_budget.or(other.solver_budget),
            generations: self.generations.or(other.generations),
            evaluations: self.evaluations.or(other.evaluations),
            stagnation: self.stagnation.or(other.stagnation),
            generator: self.generator.or(other.generator),
            seeds: self.seeds.or(other.seeds),
            theories: self.theories.or(other.theories),
            trace_lines: self.trace_lines.or(other.trace_lines),
            observe: ObserveSettings {
                runs: self.observe.runs.or(other.observe.runs),
                soft_limit: self.observe.soft_limit.or(other.observe.soft_limit),
            },
            trace: TraceSettings { max_lines: self.trace.max_lines.or(other.trace.max_lines) },
            coverage: CoverageSettings {
                mode: self.coverage.mode.or(other.coverage.mode),
                rescore: self.coverage.rescore.or(other.coverage.rescore),
            },
            confirm: ConfirmSettings {
                enabled: self.confirm.enabled.or(other.confirm.enabled),
                limit: self.confirm.limit.or(other.confirm.limit),
                share: self.confirm.share.or(other.confirm.share),
            },
            learn: self.learn.or(other.learn),
            known: self.known.or(other.known),
            added: self.added.or(other.added),
            resolved: self.resolved.or(other.resolved),
            screening: self.screening.or(other.screening),
        }
    }

    /// These options, and where they leave a key open, those of a file.
    pub(crate) fn over_file(self, file: Self) -> Self {
        // A run has mostly chosen its variant itself, so that gives way to the user's --no-ladder
        // or --generator.
        let gives_way = self.variant.is_none() && file.screening.is_some();
        let mut options = self.or(file);
        if gives_way && options.variant.is_some_and(|variant| !options.admits(variant)) {
            warn_of_variant("--no-ladder or --generator");
            options.variant = Some(Variant::Diverse);
        }
        options
    }

    /// The defaults of a user's new run, which is to find many different defects. Where the paper's
    /// variants and limits are not asked for, a short limit tries more scripts, and a long one
    /// confirms.
    pub(crate) fn unless_told(&self, default: Variant) -> Self {
        let variant = self.variant.unwrap_or(default);
        let unless =
            RunOptions { learn: Some(true), variant: Some(variant), ..RunOptions::default() };
        if !variant.is_ours() || self.limit.is_some() {
            return unless;
        }
        let confirm = ConfirmSettings { limit: Some(CONFIRM_LIMIT), ..ConfirmSettings::default() };
        RunOptions { limit: Some(LIMIT), observe_limit: Some(OBSERVE_LIMIT), confirm, ..unless }
    }

    /// These options, and where they leave a key open, the default of a user's new run.
    pub(crate) fn with_defaults(self) -> Self {
        if self.variant.is_none() {
            self.find_option_of_diverse().into_iter().for_each(warn_of_variant);
        }

        let defaults = self.unless_told(self.default_variant());
        self.or(defaults)
    }

    /// The search of a user's new run that names none.
    pub(crate) fn default_variant(&self) -> Variant {
        if self.find_option_of_diverse().is_some() { Variant::Diverse } else { Variant::Work }
    }

    /// An option that is given, and that only `diverse` can follow.
    fn find_option_of_diverse(&self) -> Option<&'static str> {
        // `diverse` ignores added objectives.
        let may_steer = self.added.as_ref().is_none_or(|it| it.objectives.is_empty());
        let options = [
            ("--no-ladder", self.screens == Some(false)),
            ("--crossover", may_steer && self.crossover.is_some()),
            ("--mutation", may_steer && self.mutation.is_some()),
            ("--stagnation", may_steer && self.stagnation.is_some()),
        ];
        options.into_iter().find_map(|(option, is_given)| is_given.then_some(option))
    }

    /// Whether screening and generator leave room for a variant.
    fn admits(&self, variant: Variant) -> bool {
        !(variant.needs_screening() && self.screens == Some(false)
            || variant == Variant::Smallest
                && self.generator.as_deref().is_some_and(parts::is_scheduled))
    }
}

/// A solver that is named by its path, relative to `folder`, by its absolute path; none if it may
/// stay as it is. What is not in `folder` is looked for in the working folder, as the names of
/// solvers are everywhere else.
fn solver_in(folder: &Path, name: &str) -> Option<String> {
    let spec = SolverSpec::parse(name).ok().filter(SolverSpec::is_path)?;
    let (program, options) =
        name.trim().split_once(char::is_whitespace).unwrap_or((name.trim(), ""));
    if Path::new(program).is_absolute() {
        return None;
    }
    let there = absolute(&folder.join(program)).display().to_string();
    let is_there = SolverSpec::parse(&there).is_ok_and(|spec| Path::new(&spec.name).exists());
    let found =
        if is_there { there } else { SolverSpec { options: Vec::new(), ..spec }.to_string() };
    // The name of a solver ends at white space: a path with some could not be read again.
    (!found.contains(char::is_whitespace))
        .then(|| format!("{found} {options}").trim_end().to_owned())
}

/// A path that means the same whatever folder it is read in. As it is, if there is no working
/// folder.
pub(crate) fn absolute(path: &Path) -> PathBuf {
    std::path::absolute(path).unwrap_or_else(|_| path.to_owned())
}

impl From<&RunConfig> for RunOptions {
    fn from(config: &RunConfig) -> Self {
        RunOptions {
            target: Some(config.target.clone()),
            reference: Some(config.reference.clone()),
            further_references: Some(config.further_references.clone()).filter(|it| !it.is_empty()),
            instrumented: config.instrumented.clone(),
            variant: Some(config.variant),
            screens: (config.screens != config.variant.screens()).then_some(config.screens),
            seed: Some(config.seed),
            population: Some(config.population),
            crossover: Some(config.crossover),
            mutation: Some(config.mutation),
            mutators: (config.mutators != Mutators::Variant).then_some(config.mutators),
            limit: Some(config.limit),
            timings: (config.timings != config.variant.timings()).then_some(config.timings),
            observe_limit: Some(config.observe_limit),
            budget: config.stop.budget,
            solver_budget: config.stop.solver_budget,
            generations: config.stop.generations,
            evaluations: config.stop.evaluations,
            stagnation: config.stop.stagnation,
            generator: (config.generator != STRINGS).then(|| config.generator.clone()),
            seeds: config.seeds.clone(),
            theories: (!config.theories.is_empty()).then(|| config.theories.clone()),
            trace_lines: Some(config.trace_lines),
            observe: ObserveSettings {
                runs: Some(config.observe_runs),
                soft_limit: config.observe_soft_limit,
            },
            trace: TraceSettings { max_lines: config.trace_max_lines },
            coverage: CoverageSettings {
                mode: Some(config.coverage_mode),
                rescore: Some(config.rescore),
            },
            confirm: ConfirmSettings {
                enabled: Some(config.confirm.enabled),
                limit: Some(config.confirm.limit),
                share: Some(config.confirm.share),
            },
            learn: Some(config.learn),
            known: (!config.known.is_empty()).then(|| config.known.clone()),
            added: Some(config.added.clone()).filter(|it| *it != Added::default()),
            resolved: config.resolved.clone(),
            screening: config.screening,
        }
    }
}
