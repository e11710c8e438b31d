//! A number that tables have for each run, from its measures or from its census.

use super::collect::ArmRuns;
use super::layout::grouped;
use super::measure::Measure;
use crate::experiments::{Census, RunMeasures};

pub(super) struct Column {
    /// Its name in files.
    pub(super) key: &'static str,
    pub(super) heading: String,
    source: Source,
}

enum Source {
    Measure(Measure),
    Census(fn(&Census) -> usize),
}

impl Column {
    pub(super) fn of_measure(measure: &Measure) -> Self {
        Column { key: measure.key, heading: measure.heading(), source: Source::Measure(*measure) }
    }

    pub(super) fn of_census(key: &'static str, heading: String, of: fn(&Census) -> usize) -> Self {
        Column { key, heading, source: Source::Census(of) }
    }

    /// `None` if the run has not measured it.
    pub(super) fn value(&self, run: &RunMeasures, census: Option<&Census>) -> Option<f64> {
        match &self.source {
            Source::Measure(measure) => (measure.of)(run),
            Source::Census(count) => census.map(|census| count(census) as f64),
        }
    }

    /// One value for each run that has measured it.
    pub(super) fn values(&self, arm: &ArmRuns<'_>) -> Vec<f64> {
        let runs = arm.runs.iter();
        runs.filter_map(|(repeat, _, run)| self.value(run, arm.censuses.get(repeat))).collect()
    }

    /// What the paper found.
    pub(super) fn published(&self, arm: &ArmRuns<'_>) -> Option<f64> {
        match &self.source {
            Source::Measure(measure) => (measure.paper)(&arm.arm.paper?),
            Source::Census(_) => None,
        }
    }

    /// A mean or median as tables print it.
    pub(super) fn text(&self, value: f64) -> String {
        match &self.source {
            Source::Measure(measure) => measure.text(value),
            Source::Census(_) => grouped(value, 1),
        }
    }
}
