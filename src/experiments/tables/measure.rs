//! The columns: what is measured of a run, what it is called, and how it is written.

use std::time::Duration;

use super::collect::Collected;
use super::layout::grouped;
use crate::experiments::{CensusSettings, PaperRow, RunMeasures, Searches};
use msf_solvers::solver::profile::SolverSpec;

/// A number of a run that arms are compared by.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Measure {
    /// Its name in files, as in `summary.json` where it stands there too.
    pub key: &'static str,
    /// Its name in tables: the paper's, where the paper has it.
    pub title: &'static str,
    /// Its unit; empty for a count.
    pub unit: &'static str,
    /// Digits after the decimal point.
    pub digits: usize,
    /// Reads it; none if the run did not measure it.
    pub of: fn(&RunMeasures) -> Option<f64>,
    /// What the paper found.
    pub paper: fn(&PaperRow) -> Option<f64>,
    pub(super) meaning: Meaning,
}

/// What a table's note says of a measure.
#[derive(Clone, Copy, Debug)]
pub(super) enum Meaning {
    Unsaid,
    Words(&'static str),
    /// Words that end with the experiment's limit, and the paper's limit.
    AtLimit(&'static str, fn(&Collected<'_>) -> Option<Duration>, &'static str),
    /// It is about a release of the census, which ends its heading.
    OfRelease(fn(&CensusSettings) -> Option<&SolverSpec>),
}

/// All measures: the paper's columns in its order, then ours.
pub(super) const MEASURES: [Measure; 11] = [
    Measure::TOTAL_LINES,
    Measure::MEAN_LINES,
    Measure::MEAN_T_SCORE,
    Measure::TIMEOUTS,
    Measure::MEAN_COMPLEXITY,
    Measure::EVALUATIONS,
    Measure::DEFECTS,
    Measure::HYPERVOLUME,
    Measure::GENERATIONS,
    Measure::CONVERGENCE_SECONDS,
    Measure::CHARGED_SECONDS,
];

const CENSUS_MEASURES: [Measure; 4] = [
    Measure::new("causes_kept", "Causes kept", "", 1, |run| {
        Some(run.census.as_ref()?.causes_kept() as f64)
    })
    .words("defects among the result set's slow scripts"),
    Measure::new("causes_found", "Causes found", "", 1, |run| {
        Some(run.census.as_ref()?.causes.len() as f64)
    })
    .words("defects among all slow scripts"),
    Measure::new("timeouts_before", "Timeouts of", "", 1, |run| {
        Some(run.census.as_ref()?.timeouts_before.len() as f64)
    })
    .meaning(Meaning::OfRelease(|census| census.before.as_ref())),
    Measure::new("timeouts_after", "Timeouts of", "", 1, |run| {
        Some(run.census.as_ref()?.timeouts_after.len() as f64)
    })
    .meaning(Meaning::OfRelease(|census| census.after.as_ref())),
];

/// Those that the experiment's census has; none without one.
pub(super) fn of_census(searches: &Searches) -> impl Iterator<Item = Measure> {
    CENSUS_MEASURES.into_iter().filter(move |measure| match measure.meaning {
        Meaning::OfRelease(_) => measure.release(searches).is_some(),
        _ => searches.census.is_some(),
    })
}

/// Those of runs that were triaged.
pub(super) const TRIAGE_MEASURES: [Measure; 2] = [Measure::DISTINCT, Measure::ALL_SECONDS];

impl Measure {
    pub(crate) const TOTAL_LINES: Self =
        Self::new("total_lines", "Tot_lines", "lines", 1, |run| run.total_lines)
            .printed(|paper| paper.total_lines)
            .words("lines of the target that a whole search ran");
    pub(crate) const MEAN_LINES: Self =
        Self::new("mean_lines", "Avg_lines", "lines", 1, |run| run.mean_lines)
            .printed(|paper| paper.mean_lines)
            .words("lines that a script of the result set runs");
    pub(crate) const MEAN_T_SCORE: Self =
        Self::new("mean_t_score", "Avg_tScore", "s", 2, |run| Some(run.mean_t_score))
            .printed(|paper| paper.mean_t_score)
            .meaning(Meaning::AtLimit("Eq. 1, at a limit of at most", longest_limit, "5s"));
    pub(crate) const TIMEOUTS: Self =
        Self::new("timeouts", "Num_timeout", "", 1, |run| Some(run.timeouts))
            .printed(|paper| paper.timeouts)
            .meaning(Meaning::AtLimit(
                "scripts of the result set that the target does not answer in",
                |it| Some(it.searches.measure_limit),
                "40m",
            ));
    pub(crate) const MEAN_COMPLEXITY: Self =
        Self::new("mean_complexity", "Avg_complexity", "", 2, |run| Some(run.mean_complexity))
            .printed(|paper| paper.mean_complexity)
            .words("Eq. 2");
    pub(crate) const EVALUATIONS: Self =
        Self::new("evaluations", "Evaluations", "", 1, |run| Some(run.evaluations));
    pub(crate) const DEFECTS: Self =
        Self::new("defects", "Slow scripts", "", 1, |run| Some(run.defects))
            .words("timeouts that the reference answers in a tenth of their limit");
    pub(crate) const HYPERVOLUME: Self =
        Self::new("hypervolume", "Hypervolume", "", 2, |run| run.hypervolume);
    pub(crate) const GENERATIONS: Self =
        Self::new("generations", "Generations", "", 1, |run| Some(run.generations));
    pub(crate) const CONVERGENCE_SECONDS: Self =
        Self::new("convergence_seconds", "Convergence", "CPU s", 0, |run| {
            Some(run.convergence_seconds)
        });
    pub(crate) const CHARGED_SECONDS: Self =
        Self::new("charged_seconds", "Solver time", "CPU s", 1, |run| Some(run.charged_seconds));
    pub(crate) const CORE_SECONDS: Self =
        Self::new("core_seconds", "Core time", "CPU s", 0, |run| Some(run.core_seconds))
            .words("all CPU time, with the runs that a search is not charged for");
    pub(crate) const SOLVED_IN_A_SECOND: Self =
        Self::new("solved_in_a_second", "Solved in 1 s", "%", 1, |run| {
            Some(run.solved_in_a_second)
        });
    pub(crate) const SOLVED: Self = Self::new("solved", "Solved", "%", 1, |run| Some(run.solved));
    pub(crate) const DISTINCT: Self =
        Self::new("distinct", "Defects", "", 1, |run| Some(run.distinct()))
            .words("causes that the triage confirmed within its budget");
    pub(crate) const ALL_SECONDS: Self =
        Self::new("all_seconds", "Solver time with triage", "CPU s", 1, |run| {
            Some(run.all_seconds())
        });

    /// A measure that the paper does not print.
    const fn new(
        key: &'static str,
        title: &'static str,
        unit: &'static str,
        digits: usize,
        of: fn(&RunMeasures) -> Option<f64>,
    ) -> Self {
        Measure { key, title, unit, digits, of, paper: |_| None, meaning: Meaning::Unsaid }
    }

    /// The same as one that the paper prints.
    const fn printed(self, paper: fn(&PaperRow) -> Option<f64>) -> Self {
        Measure { paper, ..self }
    }

    const fn meaning(self, meaning: Meaning) -> Self {
        Measure { meaning, ..self }
    }

    const fn words(self, words: &'static str) -> Self {
        self.meaning(Meaning::Words(words))
    }

    /// A value as tables print it.
    pub(crate) fn text(&self, value: f64) -> String {
        grouped(value, self.digits)
    }

    /// Its title with its release or its unit.
    pub(crate) fn heading(&self, searches: &Searches) -> String {
        match self.release(searches) {
            Some(release) => format!("{} {release}", self.title),
            None if self.unit.is_empty() => self.title.to_owned(),
            None => format!("{} ({})", self.title, self.unit),
        }
    }

    fn release<'a>(&self, searches: &'a Searches) -> Option<&'a SolverSpec> {
        let Meaning::OfRelease(release) = self.meaning else { return None };
        release(searches.census.as_ref()?)
    }
}

/// The longest limit of the arms' searches.
fn longest_limit(Collected { plan, searches, .. }: &Collected<'_>) -> Option<Duration> {
    plan.arms.iter().filter_map(|arm| Some(searches.config(arm, plan.seed).ok()?.limit)).max()
}
