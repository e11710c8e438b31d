//! The one description of a run: defaults, then a TOML file, then the command line.
//!
//! [`RunOptions`] is what a user wrote, every key optional. [`RunConfig`] is what the run does,
//! every key decided. Both have the same TOML shape, so a run's `config.toml` selects the same
//! search wherever it is given to `--config`.

mod error;
mod options;
mod place;
mod resume;
mod screening;
mod tables;

use std::path::PathBuf;
use std::time::Duration;

use anyhow::ensure;
pub(crate) use error::ConfigError;
pub(crate) use options::absolute;
pub(crate) use options::{RunOptions, SMALL};
pub(crate) use screening::Screening;
pub(crate) use tables::Added;
pub(crate) use tables::{
    Confirm, ConfirmSettings, CoverageMode, CoverageSettings, Mutators, ObserveSettings, Rescore,
    Resolved, Stop, TraceSettings,
};

use crate::defects::known;
use crate::defects::oracle::model_search;
use crate::defects::reports::Conditions;
use crate::defects::store::Setting;
use crate::fuzzing::screen::ScreeningLimits;
use crate::fuzzing::search::Variant;
use crate::fuzzing::search::design::{Blocks, Scripts};
use msf_smt::generator::{self, general::parts};
use msf_smt::smtlib::dialect::Dialect;
use msf_solvers::evaluate::Fusion;
use msf_solvers::trace::TraceLines;

/// Everything that decides a run, resolved.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct RunConfig {
    /// The solver under test.
    pub(crate) target: String,
    /// The solver that its times are compared with.
    pub(crate) reference: String,
    /// The references that are asked where the first one gives no answer.
    pub(crate) further_references: Vec<String>,
    /// The instrumented build of the target; none to do without coverage and traces.
    pub(crate) instrumented: Option<String>,
    pub(crate) variant: Variant,
    /// Whether scripts are screened.
    pub(crate) screens: bool,
    /// The master seed.
    pub(crate) seed: u64,
    /// Population size, 1 or more.
    pub(crate) population: u32,
    /// Crossover probability, 0 to 1.
    pub(crate) crossover: f64,
    /// Mutation probability, 0 to 1.
    pub(crate) mutation: f64,
    pub(crate) mutators: Mutators,
    /// CPU time of a timing run.
    pub(crate) limit: Duration,
    /// How often the target is timed on each script, of which the median counts: 1 or more, and 1
    /// in all but the `StringFuzz` variants.
    pub(crate) timings: u32,
    /// CPU time of an observed run.
    pub(crate) observe_limit: Duration,
    /// Whether coverage and trace come from one run.
    pub(crate) observe_runs: Fusion,
    /// The target's own limit of an observed run, in its own units; 0 for none, and `None` until
    /// its profile was asked.
    pub(crate) observe_soft_limit: Option<u64>,
    /// Lines after which a trace is cut, and the observed run ended.
    pub(crate) trace_max_lines: Option<u64>,
    /// When the run ends; whichever comes first.
    pub(crate) stop: Stop,
    /// What fresh scripts are about: one of [`generator::names`].
    pub(crate) generator: String,
    /// Folder of seed files for generation 0.
    pub(crate) seeds: Option<PathBuf>,
    /// Theory files with further operators.
    pub(crate) theories: Vec<PathBuf>,
    /// Which lines of a trace are compared.
    pub(crate) trace_lines: TraceLines,
    /// How the coverage archive is kept.
    pub(crate) coverage_mode: CoverageMode,
    /// When coverage scores are computed again.
    pub(crate) rescore: Rescore,
    pub(crate) confirm: Confirm,
    /// Whether the patterns of defects are learned, and kept out of what is bred.
    pub(crate) learn: bool,
    /// Patterns that are known beforehand, as SMT-LIB text.
    pub(crate) known: Vec<String>,
    /// The parts that the calling program has added.
    pub(crate) added: Added,
    /// What the solvers accept; none until they were asked.
    pub(crate) resolved: Option<Resolved>,
    /// None without screening, and until that is calibrated.
    pub(crate) screening: Option<Screening>,
}

/// The word that asks for no instrumented solver.
pub(crate) const NOT_INSTRUMENTED: &str = "none";
/// The paper's population size (RQ4: 40 to 60).
const POPULATION: u32 = 40;
/// The paper's crossover probability (IV.B).
const CROSSOVER: f64 = 0.75;
/// The paper's mutation probability (IV.B).
const MUTATION: f64 = 0.25;
/// The paper's limit while searching (III.C).
const LIMIT: Duration = Duration::from_secs(5);
/// Enough of an observed run to tell executions apart.
const OBSERVE_LIMIT: Duration = Duration::from_secs(1);
/// The confirm limit is this many times the limit, unless it is given.
const CONFIRM_FACTOR: u32 = 4;
/// Confirmation takes at most this part of the core time.
const CONFIRM_SHARE: f64 = 0.25;

impl RunConfig {
    /// The patterns that are known beforehand. Their texts were checked when the run began.
    pub(crate) fn known_patterns(&self) -> Vec<known::Pattern> {
        self.known.iter().flat_map(|text| known::read(text, "known").unwrap_or_default()).collect()
    }

    /// Fills what the options leave open with the defaults, and checks ranges.
    pub(crate) fn resolve(options: RunOptions) -> Result<Self, ConfigError> {
        let limit = positive("limit", options.limit.unwrap_or(LIMIT))?;
        let confirm = Confirm {
            enabled: options.confirm.enabled.unwrap_or(true),
            limit: positive(
                "confirm.limit",
                options.confirm.limit.unwrap_or(limit * CONFIRM_FACTOR),
            )?,
            share: fraction("confirm.share", options.confirm.share.unwrap_or(CONFIRM_SHARE))?,
        };
        let population = options.population.unwrap_or(POPULATION);
        let variant = options.variant.unwrap_or(Variant::Paper);
        // Only where it is part of the published search: elsewhere one timing counts.
        let timings = match (variant.timings(), options.timings) {
            (1, _) => 1,
            (default, asked) => asked.unwrap_or(default),
        };
        for (key, count) in [("population", population), ("timings", timings)] {
            if count == 0 {
                return Err(ConfigError::Range { key, must: "1 or more", got: "0".into() });
            }
        }
        Ok(RunConfig {
            target: options.target.unwrap_or_else(|| "z3str3".into()),
            reference: options.reference.unwrap_or_else(|| "cvc4".into()),
            further_references: options.further_references.unwrap_or_default(),
            instrumented: options.instrumented,
            variant,
            screens: options.screens.unwrap_or(variant.screens()),
            seed: options.seed.unwrap_or(0),
            population,
            crossover: fraction("crossover", options.crossover.unwrap_or(CROSSOVER))?,
            mutation: fraction("mutation", options.mutation.unwrap_or(MUTATION))?,
            mutators: options.mutators.unwrap_or_default(),
            limit,
            timings,
            observe_limit: positive(
                "observe-limit",
                options.observe_limit.unwrap_or(OBSERVE_LIMIT),
            )?,
            observe_runs: options.observe.runs.unwrap_or_default(),
            observe_soft_limit: options.observe.soft_limit,
            trace_max_lines: match options.trace.max_lines {
                Some(0) => {
                    let must = "1 or more; leave it out for whole traces";
                    return Err(ConfigError::Range {
                        key: "trace.max-lines",
                        must,
                        got: "0".into(),
                    });
                }
                lines => lines,
            },
            stop: Stop {
                budget: options.budget.map(|budget| positive("budget", budget)).transpose()?,
                solver_budget: options
                    .solver_budget
                    .map(|budget| positive("solver-budget", budget))
                    .transpose()?,
                generations: options.generations,
                evaluations: options.evaluations,
                stagnation: options.stagnation,
            },
            generator: known_generator(options.generator)?,
            seeds: options.seeds,
            theories: options.theories.unwrap_or_default(),
            trace_lines: options.trace_lines.unwrap_or_default(),
            coverage_mode: options.coverage.mode.unwrap_or_default(),
            rescore: options.coverage.rescore.unwrap_or_default(),
            confirm,
            learn: options.learn.unwrap_or(false),
            known: options.known.unwrap_or_default(),
            added: options.added.unwrap_or_default(),
            resolved: options.resolved,
            screening: options.screening,
        })
    }

    /// Refuses options of a new run that do not fit together.
    pub(crate) fn check_new(&self) -> anyhow::Result<()> {
        let RunConfig { variant, generator, .. } = self;
        if variant.needs_screening() {
            ensure!(self.screens, "--variant {variant} needs screening: leave out --no-ladder");
            ensure!(
                *variant != Variant::Smallest
                    || !(parts::is_scheduled(generator) || generator::is_of_swarm(generator)),
                "--generator {generator} makes all scripts itself: leave out --variant {variant}"
            );
        }
        ensure!(
            self.reference != model_search::NAME,
            "{} cannot say unsat, so it needs a solver beside it: add --reference SOLVER",
            model_search::NAME
        );
        ensure!(
            self.screens || self.further_references.is_empty(),
            "only a search that screens asks several references: name one, or leave out --variant \
             and --no-ladder"
        );
        ensure!(
            !self.searches_only_templates() || matches!(variant, Variant::Work | Variant::Fresh),
            "--generator growth needs the variant work, or fresh for random templates: leave out \
             --variant {variant}"
        );
        ensure!(
            self.screens || generator::logic_of(generator).is_some(),
            "--generator {generator} needs the variant corpus, diverse or work, without \
             --no-ladder"
        );
        ensure!(
            !(self.has_papers_generator() && variant.is_ours()),
            "--generator paper is for the paper's searches: choose a --variant such as paper, \
             stringfuzz or random"
        );
        ensure!(
            generator != parts::SEEDS || self.seeds.is_some(),
            "--generator seeds needs --seeds"
        );
        ensure!(
            self.added.objectives.is_empty() || variant.breeds_by_objectives(),
            "this variant does not breed by objectives, so it cannot take further ones: use work"
        );
        ensure!(
            self.added == Added::default() || !variant.is_stringfuzz(),
            "the variant {variant} is StringFuzz's own search, and takes no further generators or \
             mutators: use another"
        );
        Ok(())
    }

    /// Whether it has the paper's operators. The `StringFuzz` variants are then `stringbreak` as it
    /// was published.
    pub(crate) fn has_papers_generator(&self) -> bool {
        self.generator == generator::PAPER
    }

    /// Whether survivors are crowded by their traces. If the target writes none, all would be
    /// equally crowded, and the older would always survive.
    pub(crate) fn crowds_by_traces(&self) -> bool {
        self.variant.uses_traces()
            && !self.resolved.as_ref().is_some_and(|resolved| resolved.traceless)
    }

    /// What it says of the setting of the run's defect store.
    pub(crate) fn store_setting(&self) -> Setting {
        let conditions = Conditions {
            target: self.target.clone(),
            reference: self.reference.clone(),
            limit_seconds: self.limit.as_secs_f64(),
            confirm_limit_seconds: self.confirm.limit.as_secs_f64(),
            known: self.known.clone(),
        };
        Setting::of(conditions, self.dialect())
    }

    /// The target's dialect, in which scripts are written for people.
    pub(crate) fn dialect(&self) -> Dialect {
        self.resolved.as_ref().map_or(Dialect::SmtLib26, |resolved| resolved.target_dialect)
    }

    /// Whether fresh scripts come from sources that share the budget.
    pub(crate) fn is_scheduled(&self) -> bool {
        self.screening.is_some_and(|it| it.scheduled)
    }

    /// Whether it searches templates beside its scripts.
    pub(crate) fn searches_templates(&self) -> bool {
        matches!(self.variant, Variant::Work | Variant::Fresh) && self.confirm.enabled
    }

    pub(crate) fn searches_only_templates(&self) -> bool {
        self.generator == parts::GROWTH
    }

    /// Whether a generation may be bred before the one before it is over.
    pub(crate) fn overlaps_generations(&self) -> bool {
        self.screening.is_some() && self.variant.screens()
    }

    /// Whether it screens, and its reference is another version of the target.
    pub(crate) fn has_versions(&self) -> bool {
        self.screening.is_some_and(|it| it.unknown_counts)
    }

    /// Whether it measures block coverage, if the target allows that.
    pub(crate) fn wants_blocks(&self) -> bool {
        let counts = self.variant.design().scripts == Scripts::Unguided(Blocks::Counted);
        let wants = self.variant.is_guided() || (counts && parts::is_scheduled(&self.generator));
        wants && !self.searches_only_templates()
    }

    /// The calibrated limits of screening, if the run screens.
    pub(crate) fn screening_limits(&self) -> Option<ScreeningLimits> {
        self.screening.map(|it| it.limits)
    }

    /// Whether screening counts the work of both solvers.
    pub(crate) fn compares_work(&self) -> bool {
        self.screening.is_some_and(|it| it.compares_work)
    }

    /// Whether `evaluations.csv` has columns for that. `corpus` keeps them, because a release's
    /// default had them.
    pub(crate) fn has_columns_of_work(&self) -> bool {
        self.compares_work() || self.variant.is_guided()
    }

    /// The CPU time after which a target's timeout beside a quick reference makes a candidate. With
    /// screening, such a run went on past the first limit, and a limit of work may have ended it
    /// before the last.
    pub(crate) fn slow_after(&self) -> Duration {
        self.screening_limits().map_or(self.limit, |limits| limits.first)
    }

    /// The TOML of `config.toml`.
    pub(crate) fn to_toml(&self) -> Result<String, toml::ser::Error> {
        toml::to_string_pretty(&RunOptions::from(self))
    }
}

fn known_generator(name: Option<String>) -> Result<String, ConfigError> {
    let Some(name) = name else { return Ok(generator::STRINGS.to_owned()) };
    if parts::generator_names().contains(&name.as_str()) {
        return Ok(name);
    }
    Err(ConfigError::Generator { known: parts::generator_names().join(", "), got: name })
}

fn fraction(key: &'static str, value: f64) -> Result<f64, ConfigError> {
    if (0.0..=1.0).contains(&value) {
        Ok(value)
    } else {
        Err(ConfigError::Range { key, must: "from 0 to 1", got: value.to_string() })
    }
}

fn positive(key: &'static str, value: Duration) -> Result<Duration, ConfigError> {
    if value.is_zero() {
        Err(ConfigError::Range { key, must: "longer than 0", got: "0s".into() })
    } else {
        Ok(value)
    }
}

#[cfg(test)]
mod tests;
