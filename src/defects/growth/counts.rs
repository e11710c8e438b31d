//! The counts of an instrumented target show growth at sizes that no clock can measure. They guide
//! a search, but confirm nothing: the solver may cut that work off later.

use std::collections::BTreeMap;

use crate::defects::oracle::judge::meter::Meter;
use msf_smt::template::Template;
use msf_solvers::evaluate::{EvaluateError, Observe};
use msf_solvers::solver::process::Interrupt;

/// Each doubles the one before.
const SIZES: [u32; 3] = [8, 16, 32];
/// A doubling adds twice as much to a linear count as the doubling before, and four times as much
/// to a quadratic one.
const SUPERLINEAR: u64 = 3;
/// Fewer further executions may be one rehash.
const LEAST_RISE: u64 = 1_000;

/// The executions of each function's lines, by the function's index.
type Counts = BTreeMap<u32, u64>;

/// How the counts grow on a template.
#[derive(Debug, Default, PartialEq)]
pub(crate) struct CountedGrowth {
    /// The functions whose counts grow faster than the size.
    pub(crate) functions: Vec<u32>,
    /// By how much the degree of all counts together is above 1.
    pub(crate) lead: f64,
}

impl CountedGrowth {
    /// `None` without an instrumented target, or if a run has left no counts.
    pub(crate) fn measure(
        template: &Template,
        observe: &Observe,
        meter: &Meter,
        interrupt: &Interrupt,
    ) -> Result<Option<Self>, EvaluateError> {
        let Some(instrumented) = &observe.instrumented else { return Ok(None) };

        let mut all: [Counts; 3] = Default::default();
        for (counts, size) in all.iter_mut().zip(SIZES) {
            let Some(script) = template.script(size) else { return Ok(None) };
            let Some(counted) = observe.count(&script, interrupt)? else { return Ok(None) };
            meter.charge(counted.cpu_seconds);

            // A run that a limit has ended says nothing of growth, and the next would end so too.
            if counted.cpu_seconds >= 0.5 * observe.limit.as_secs_f64() {
                return Ok(None);
            }
            let functions = instrumented.map.function_counts(&counted.counters);
            counts.extend(functions.map(|(index, lines)| (index, lines.total() as u64)));
        }
        Ok(Some(CountedGrowth::of(&all)))
    }

    fn of(all: &[Counts; 3]) -> Self {
        let rises = |[small, middle, large]: [u64; 3]| {
            [middle.saturating_sub(small), large.saturating_sub(middle)]
        };
        let is_superlinear = |function: &u32| {
            let [first, second] =
                rises(all.each_ref().map(|it| it.get(function).map_or(0, |&it| it)));
            first > 0 && second >= LEAST_RISE.max(SUPERLINEAR * first)
        };

        let [first, second] = rises(all.each_ref().map(|it| it.values().sum()));
        CountedGrowth {
            functions: all[2].keys().copied().filter(is_superlinear).collect(),
            lead: (libm::log2(second as f64 / first.max(LEAST_RISE) as f64) - 1.0).max(0.0),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_function_with_more_than_linear_counts_grows() {
        let counts = SIZES.map(u64::from).map(|n| {
            let late = if n > 16 { 90_000 } else { 0 };
            Counts::from([(1, 70_000), (2, 500 * n), (3, 50 * n * n), (4, n * n), (5, late)])
        });
        assert_eq!(CountedGrowth::of(&counts).functions, [3]);

        let cubic = SIZES.map(|n| Counts::from([(1, u64::from(n).pow(3))]));
        assert_eq!(CountedGrowth::of(&cubic).lead, 2.0);
    }
}
