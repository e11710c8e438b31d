//! Timeouts and convergence time relative to the baseline: the paper's Fig. 6, where arms are
//! population sizes.

use super::collect::{ArmRuns, Collected};
use super::layout::{Table, or_none, rounded};
use super::measure::Measure;
use crate::experiments::statistics::median;
use msf_support::number::counted;

/// Each with the key of its relative value.
const MEASURES: [(Measure, &str); 3] = [
    (Measure::TIMEOUTS, "timeouts_relative"),
    (Measure::CONVERGENCE_SECONDS, "convergence_seconds_relative"),
    (Measure::MEAN_T_SCORE, "mean_t_score_relative"),
];

pub(super) fn table(collected: &Collected<'_>) -> Table {
    let runs = collected
        .arms
        .iter()
        .flat_map(|arm| &arm.runs)
        .map(|(_, _, run)| (run.convergence_generation, run.generations));
    let title = format!("Relative to {}", collected.baseline().arm.label());
    let note = format!(
        "Medians. Convergence: the charged CPU time after which the mean t-score stayed within 5 % \
         of its final value.{} {}.",
        unconverged(runs),
        collected.finished()
    );

    let mut table = Table::new("relative", &title, &note);
    let mut columns = collected.fill(&mut table);
    for (measure, relative_key) in MEASURES {
        let own = |arm: &ArmRuns<'_>| median(&arm.values(&measure));
        let baseline = own(collected.baseline()).filter(|value| *value != 0.0);
        let relative = |arm: &ArmRuns<'_>| Some(own(arm)? / baseline?);
        columns
            .show(&measure.heading(collected.searches), |arm| {
                or_none(own(arm), |it| measure.text(it))
            })
            .store_some(measure.key, own)
            .show("relative", |arm| rounded(relative(arm), 2))
            .store_some(relative_key, relative);
    }
    table
}

/// A sentence on the runs whose t-score was still moving when they ended, if there are any. Each
/// run is its generation of convergence and its last one.
fn unconverged(runs: impl Iterator<Item = (f64, f64)>) -> String {
    match runs.filter(|(converged, last)| converged >= last).count() {
        0 => String::new(),
        count => format!(
            " In {} that held only for the last generation: such a run has not converged, and its \
             time is its whole budget.",
            counted(count, "run")
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_run_that_moves_until_its_end_has_not_converged() {
        assert_eq!(unconverged([(9.0, 65.0)].into_iter()), "");
        let note = unconverged([(9.0, 65.0), (12.0, 12.0), (10.0, 10.0)].into_iter());
        assert!(note.starts_with(" In 2 runs "), "{note}");
    }
}
