//! Timeouts and convergence time relative to the baseline: the paper's Fig. 6, where arms are
//! population sizes.

use super::collect::Collected;
use super::layout::Table;
use super::measure::Measure;
use crate::experiments::statistics::median;
use crate::support::number::counted;

/// The table.
pub(super) fn table(collected: &Collected<'_>) -> Table {
    let measures = [Measure::TIMEOUTS, Measure::CONVERGENCE_SECONDS, Measure::MEAN_T_SCORE];
    let baseline = measures.map(|measure| median(&collected.baseline().values(&measure)));
    let mut headings = vec!["Method".to_owned(), "Runs".to_owned()];
    for measure in measures {
        headings.extend([measure.heading(), "relative".to_owned()]);
    }
    let (mut rows, mut records) = (Vec::new(), Vec::new());
    for arm in &collected.arms {
        let mut row = vec![arm.arm.label().to_owned(), arm.runs.len().to_string()];
        let mut record = vec![arm.arm.name.clone(), arm.runs.len().to_string()];
        for (measure, baseline) in measures.into_iter().zip(baseline) {
            let own = median(&arm.values(&measure));
            let relative = own
                .zip(baseline.filter(|value| *value != 0.0))
                .map(|(own, baseline)| own / baseline);
            row.push(own.map_or_else(|| "–".to_owned(), |own| measure.text(own)));
            row.push(relative.map_or_else(|| "–".to_owned(), |relative| format!("{relative:.2}")));
            record.extend(
                [own, relative]
                    .map(|value| value.map(|value| value.to_string()).unwrap_or_default()),
            );
        }
        rows.push(row);
        records.push(record);
    }
    let runs = collected
        .arms
        .iter()
        .flat_map(|arm| &arm.runs)
        .map(|(_, _, run)| (run.convergence_generation, run.generations));
    Table {
        name: "relative".into(),
        title: format!("Relative to {}", collected.baseline().arm.label()),
        note: format!(
            "Medians. Convergence: the charged CPU time after which the mean t-score stayed \
             within 5 % of its final value.{} {}.",
            unconverged(runs),
            collected.finished()
        ),
        headings,
        rows,
        columns: vec![
            "arm",
            "runs",
            "timeouts",
            "timeouts_relative",
            "convergence_seconds",
            "convergence_seconds_relative",
            "mean_t_score",
            "mean_t_score_relative",
        ],
        records,
    }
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
