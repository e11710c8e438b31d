//! The released `Variant`, which names the first ten variants of the search, and what it says of
//! them.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

use crate::fuzzing::search::{self as engine, Measured, Objectives};
use crate::solvers::evaluate::individual::Needs;

/// One way to search. Names on the command line are in kebab case.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, Default, Serialize, Deserialize,
)]
#[serde(rename_all = "kebab-case")]
pub enum Variant {
    /// `MulStringFuzz`: three objectives, trace crowding.
    #[default]
    #[serde(alias = "paper")]
    Default,
    /// The target's own time in place of the runtime difference.
    OnlyTime,
    /// Without the coverage objective.
    NoCoverage,
    /// Without the complexity objective.
    NoComplexity,
    /// NSGA-II's own crowding distance in place of trace crowding.
    DefaultCrowding,
    /// The `StringFuzz` baseline, `stringbreak`: single-objective on the target's time, no
    /// crossover.
    #[serde(rename = "stringfuzz")]
    StringFuzz,
    /// The `StringFuzz` baseline on the runtime difference.
    #[serde(rename = "stringfuzz-runtime-difference")]
    StringFuzzRuntimeDifference,
    /// The control: every individual is freshly generated; survival as in [`Variant::Default`].
    Random,
    /// Not the paper's: [`Variant::Default`], but each fresh script leaves out operators of its
    /// own, and a quarter of every generation is fresh; timeouts are equal, covered lines count by
    /// rarity, and `StringFuzz`'s transformers are among the mutations.
    Swarm,
    /// Not the paper's: the fresh scripts and mutations of [`Variant::Swarm`], but of each kind of
    /// script the best one is kept, whatever the others are.
    Diverse,
}

/// Which time a variant maximises.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimeObjective {
    /// Eq. 1: target time plus its lead over the reference.
    Difference,
    /// The target's CPU time alone.
    Target,
}

/// What covered lines count for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CoverageObjective {
    /// Algorithm 2: a line that no run executed before pays once, and a known one little.
    Reward,
    /// A line pays the more, the fewer of parents and offspring run it; scored anew in every
    /// generation.
    Rarity,
}

/// How survivors of one front are told apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Crowding {
    /// Eq. 4: one minus the mean trace similarity to the rest of the front.
    Trace,
    /// NSGA-II's distance in objective space.
    Distance,
}

/// Where offspring come from and who survives.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Strategy {
    /// Tournaments, crossover and mutation; NSGA-II survival.
    Nsga2,
    /// `stringbreak`: mutation of random survivors; the slowest survive
    /// ([`single_objective`](crate::search::single_objective)).
    SingleObjective,
    /// Fresh scripts; NSGA-II survival.
    Random,
    /// Crossover and mutation of the elites of cells, those the more often whose offspring lead
    /// somewhere; the best of each cell survives ([`elites`](crate::fuzzing::search::elites)).
    Elites,
}

impl Variant {
    /// All variants, in the paper's order, the control behind them and our own last.
    pub const ALL: [Variant; 10] = [
        Variant::Default,
        Variant::OnlyTime,
        Variant::NoCoverage,
        Variant::NoComplexity,
        Variant::DefaultCrowding,
        Variant::StringFuzz,
        Variant::StringFuzzRuntimeDifference,
        Variant::Random,
        Variant::Swarm,
        Variant::Diverse,
    ];

    /// The name on the command line and in records.
    pub fn name(self) -> &'static str {
        self.engine().name()
    }

    /// The time it maximises.
    pub fn time_objective(self) -> TimeObjective {
        if self.engine().ignores_reference() {
            TimeObjective::Target
        } else {
            TimeObjective::Difference
        }
    }

    /// How it crowds.
    pub fn crowding(self) -> Crowding {
        if self.engine().uses_traces() { Crowding::Trace } else { Crowding::Distance }
    }

    /// How it makes offspring and chooses survivors.
    pub fn strategy(self) -> Strategy {
        match self {
            Variant::StringFuzz | Variant::StringFuzzRuntimeDifference => Strategy::SingleObjective,
            Variant::Random => Strategy::Random,
            Variant::Diverse => Strategy::Elites,
            _ => Strategy::Nsga2,
        }
    }

    /// What covered lines count for; none if coverage is no objective (it may be measured all the
    /// same).
    pub fn coverage_objective(self) -> Option<CoverageObjective> {
        let objective = if self.engine().scores_rarity() {
            CoverageObjective::Rarity
        } else {
            CoverageObjective::Reward
        };
        self.uses_coverage().then_some(objective)
    }

    /// Whether coverage is an objective.
    pub fn uses_coverage(self) -> bool {
        self.engine().uses_lines()
    }

    /// Whether the search needs what observed runs show: lines or traces. They are measured in
    /// every variant that has an instrumented target, but a search that looks at neither is not
    /// charged for them.
    pub fn observes(self) -> bool {
        self.needs().observed
    }

    /// Which runs the search looks at: the reference's only where the runtime difference is its
    /// objective.
    pub fn needs(self) -> Needs {
        self.engine().needs()
    }

    /// How often the target is timed on each script, of which the median counts: once, but as often
    /// as `stringbreak` does where that is the search, unless the user says how often. It has to
    /// see through the noise of a clock.
    pub fn timings(self) -> u32 {
        self.engine().timings()
    }

    /// Whether fresh scripts come from a swarm of configurations
    /// ([`Swarm`](crate::smt::generator::Swarm)).
    pub fn uses_swarm(self) -> bool {
        self.engine().is_ours()
    }

    /// Whether all targets that ran out where the reference was quick are equally slow. Else the
    /// order among them is that of the reference's milliseconds, which vary from run to run, and
    /// decides who survives. Not so in the paper's variants.
    pub fn saturates(self) -> bool {
        self.engine().is_ours()
    }

    /// Whether `StringFuzz`'s transformers are among the mutations of offspring, beside the paper's
    /// seven.
    pub fn uses_transformers(self) -> bool {
        self.engine().is_ours()
    }

    /// Whether a script is given up early when the reference is slow on it
    /// ([`Evaluator::frugal`](crate::solvers::evaluate::Evaluator::frugal)). NSGA-II ranks by Eq.
    /// 1, which needs both times in full.
    pub fn is_frugal(self) -> bool {
        self.engine().screens()
    }

    /// The share of every generation after the first that is fresh scripts in place of children.
    /// None in the paper's variants.
    pub fn immigrants(self) -> f64 {
        match self {
            Variant::Swarm => 0.25,
            // Children of a slow script mostly show its defect again, and those of a quick one are
            // slow less often than fresh scripts.
            Variant::Diverse => 0.75,
            _ => 0.0,
        }
    }

    /// Whether complexity is an objective.
    pub fn uses_complexity(self) -> bool {
        self.strategy() != Strategy::SingleObjective && self != Variant::NoComplexity
    }

    fn engine(self) -> engine::Variant {
        self.into()
    }

    /// The later variants were recorded as `diverse`, whose generator and mutators they have.
    pub(in crate::compat) fn nearest(variant: engine::Variant) -> Self {
        Variant::ALL.into_iter().find(|it| it.engine() == variant).unwrap_or(Variant::Diverse)
    }
}

impl From<Variant> for engine::Variant {
    fn from(variant: Variant) -> Self {
        match variant {
            Variant::Default => Self::Paper,
            Variant::OnlyTime => Self::OnlyTime,
            Variant::NoCoverage => Self::NoCoverage,
            Variant::NoComplexity => Self::NoComplexity,
            Variant::DefaultCrowding => Self::DefaultCrowding,
            Variant::StringFuzz => Self::StringFuzz,
            Variant::StringFuzzRuntimeDifference => Self::StringFuzzRuntimeDifference,
            Variant::Random => Self::Random,
            Variant::Swarm => Self::Swarm,
            Variant::Diverse => Self::Diverse,
        }
    }
}

#[cfg_attr(test, deprecated = "only for users of a release")]
impl Objectives {
    /// The point that `variant` makes of what was measured (paper IV.B). An objective that the
    /// variant leaves out is zero for everybody, which takes it out of dominance, of crowding and
    /// of hypervolume alike.
    pub fn of(measured: &Measured, variant: Variant) -> Self {
        let time = match variant.time_objective() {
            TimeObjective::Difference => measured.t_score,
            TimeObjective::Target => measured.target_seconds,
        };
        let coverage = if variant.uses_coverage() { measured.coverage_score } else { 0.0 };
        let simplicity = if variant.uses_complexity() { -measured.complexity } else { 0.0 };
        Objectives([time, coverage, simplicity])
    }
}

impl fmt::Display for Variant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.name())
    }
}

/// A name that is no variant's.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error(
    "`{0}` is no variant; choose one of {list}",
    list = Variant::ALL.map(Variant::name).join(", ")
)]
pub struct UnknownVariant(pub String);

impl FromStr for Variant {
    type Err = UnknownVariant;

    fn from_str(name: &str) -> Result<Self, UnknownVariant> {
        let name = if name == "paper" { Variant::Default.name() } else { name };
        Variant::ALL
            .into_iter()
            .find(|variant| variant.name() == name)
            .ok_or_else(|| UnknownVariant(name.to_owned()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MEASURED: Measured =
        Measured { target_seconds: 5.0, t_score: 9.98269, coverage_score: 120.0, complexity: 11.0 };

    #[test]
    fn each_variant_takes_its_objectives() {
        let of = |variant| Objectives::of(&MEASURED, variant).0;
        assert_eq!(of(Variant::Default), [9.98269, 120.0, -11.0]);
        assert_eq!(of(Variant::DefaultCrowding), [9.98269, 120.0, -11.0]);
        assert_eq!(of(Variant::OnlyTime), [5.0, 120.0, -11.0]);
        assert_eq!(of(Variant::NoCoverage), [9.98269, 0.0, -11.0]);
        assert_eq!(of(Variant::NoComplexity), [9.98269, 120.0, 0.0]);
        assert_eq!(of(Variant::StringFuzz), [5.0, 0.0, 0.0]);
        assert_eq!(of(Variant::StringFuzzRuntimeDifference), [9.98269, 0.0, 0.0]);
    }

    #[test]
    fn only_the_baselines_and_the_elites_do_without_observation() {
        let without: Vec<_> =
            Variant::ALL.into_iter().filter(|variant| !variant.observes()).collect();
        assert_eq!(
            without,
            [Variant::StringFuzz, Variant::StringFuzzRuntimeDifference, Variant::Diverse]
        );
    }

    #[test]
    fn only_a_search_by_the_difference_needs_the_reference() {
        let without: Vec<_> =
            Variant::ALL.into_iter().filter(|variant| !variant.needs().reference).collect();
        assert_eq!(without, [Variant::OnlyTime, Variant::StringFuzz]);
    }

    #[test]
    fn what_is_ours_is_in_none_of_the_papers_variants() {
        for variant in &Variant::ALL[..8] {
            assert!(
                !variant.saturates() && !variant.uses_transformers() && !variant.uses_swarm(),
                "{variant}"
            );
            assert_ne!(variant.coverage_objective(), Some(CoverageObjective::Rarity), "{variant}");
            assert_ne!(variant.strategy(), Strategy::Elites, "{variant}");
            assert_eq!(variant.immigrants(), 0.0, "{variant}");
        }
    }

    #[test]
    fn names_read_back_and_serde_agrees_with_display() {
        for variant in Variant::ALL {
            assert_eq!(variant.name().parse(), Ok(variant));
            assert_eq!(serde_json::to_value(variant).unwrap(), variant.name());
        }
        assert!("fast".parse::<Variant>().unwrap_err().to_string().contains("default-crowding"));
    }

    #[test]
    fn the_control_and_our_own_variants_search_in_their_own_ways() {
        for (variant, strategy, coverage, immigrants) in [
            (Variant::Random, Strategy::Random, Some(CoverageObjective::Reward), 0.0),
            (Variant::Swarm, Strategy::Nsga2, Some(CoverageObjective::Rarity), 0.25),
            (Variant::Diverse, Strategy::Elites, None, 0.75),
        ] {
            assert_eq!(variant.strategy(), strategy, "{variant}");
            assert_eq!(variant.coverage_objective(), coverage, "{variant}");
            assert_eq!(variant.immigrants(), immigrants, "{variant}");
        }
        for variant in [Variant::Swarm, Variant::Diverse] {
            assert!(
                variant.saturates() && variant.uses_transformers() && variant.uses_swarm(),
                "{variant}"
            );
        }
    }

    #[test]
    fn only_the_elites_give_a_script_up_early() {
        let frugal: Vec<_> =
            Variant::ALL.into_iter().filter(|variant| variant.is_frugal()).collect();
        assert_eq!(frugal, [Variant::Diverse]);
    }

    #[test]
    fn a_variant_is_shown_by_its_name_in_the_width_that_is_asked_for() {
        assert_eq!(format!("{0}|{0:>11}", Variant::OnlyTime), "only-time|  only-time");
    }
}
