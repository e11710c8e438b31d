//! Every arm against the baseline, one table a measure: medians with their intervals, and whether
//! they differ.

use super::census;
use super::collect::Collected;
use super::column::Column;
use super::layout::{Table, or_none};
use super::measure::Measure;
use crate::experiments::statistics::{a12, holm, magnitude, median, median_interval, rank_sum};

/// What arms are compared by.
const COMPARED: [Measure; 8] = [
    Measure::TIMEOUTS,
    Measure::DEFECTS,
    Measure::MEAN_T_SCORE,
    Measure::TOTAL_LINES,
    Measure::MEAN_LINES,
    Measure::MEAN_COMPLEXITY,
    Measure::HYPERVOLUME,
    Measure::EVALUATIONS,
];

/// The tables.
pub(super) fn tables(collected: &Collected<'_>) -> Vec<Table> {
    let measures = COMPARED.iter().map(Column::of_measure);
    let columns = measures.chain(census::columns(collected.searches));
    let mut tables = Vec::from_iter(distinct_table(collected));
    tables.extend(columns.map(|column| table(collected, &column)));
    tables
}

/// The table of distinct defects; none if runs are not triaged.
pub(super) fn distinct_table(collected: &Collected<'_>) -> Option<Table> {
    collected.searches.triages().then(|| table(collected, &Column::of_measure(&Measure::DISTINCT)))
}

/// The word for an A12. With a single run on one side, even noise mostly gives a large one.
fn effect_in_words(effect: Option<f64>, fewest_runs: usize) -> &'static str {
    match effect {
        Some(effect) if fewest_runs > 1 => magnitude(effect).name(),
        _ => "",
    }
}

fn table(collected: &Collected<'_>, column: &Column) -> Table {
    let baseline = collected.baseline();
    let of_baseline = column.values(baseline);
    let is_baseline = |name: &str| name == baseline.arm.name;
    let tests: Vec<_> = collected
        .arms
        .iter()
        .map(|arm| {
            let values = column.values(arm);
            let test = rank_sum(&values, &of_baseline).filter(|_| !is_baseline(&arm.arm.name));
            let effect = a12(&values, &of_baseline).filter(|_| !is_baseline(&arm.arm.name));
            (arm, values, test, effect)
        })
        .collect();
    let ps: Vec<f64> = tests.iter().filter_map(|(_, _, test, _)| test.map(|test| test.p)).collect();
    let mut corrected = holm(&ps).into_iter();
    let (mut rows, mut records) = (Vec::new(), Vec::new());
    for (arm, values, test, effect) in tests {
        let (median, interval) = (median(&values), median_interval(&values));
        let holm = test.and_then(|_| corrected.next());
        let text = |value: Option<f64>| or_none(value, |value| column.text(value));
        let share =
            |value: Option<f64>| value.map_or_else(String::new, |value| format!("{value:.3}"));
        let chance = |p: Option<f64>| match p {
            Some(p) if p < 0.001 => "<0.001".to_owned(),
            p => share(p),
        };
        rows.push(vec![
            arm.arm.label().to_owned(),
            values.len().to_string(),
            text(median),
            interval.map_or_else(String::new, |it| {
                format!("{} – {}", text(Some(it.low)), text(Some(it.high)))
            }),
            test.map_or_else(String::new, |test| format!("{:.1}", test.u)),
            chance(test.map(|test| test.p)),
            chance(holm),
            share(effect),
            effect_in_words(effect, values.len().min(of_baseline.len())).to_owned(),
        ]);
        let number = |value: Option<f64>| value.map_or_default(|value| value.to_string());
        records.push(vec![
            arm.arm.name.clone(),
            values.len().to_string(),
            number(median),
            number(interval.map(|it| it.low)),
            number(interval.map(|it| it.high)),
            number(test.map(|test| test.u)),
            number(test.map(|test| test.p)),
            number(holm),
            number(effect),
        ]);
    }
    let headings =
        ["Method", "Runs", "Median", "95 % interval", "U", "p", "p (Holm)", "A12", "Effect"];
    Table {
        name: format!("compare-{}", column.key.replace('_', "-")),
        title: format!("{} against {}", column.heading, baseline.arm.label()),
        note: "Median with the 95 % percentile-bootstrap interval; two-sided Mann-Whitney U test, \
               its p also corrected for the number of arms (Holm); A12: the probability that a \
               run of the method has the larger value (Vargha and Delaney; 0.5 is no difference)."
            .into(),
        headings: headings.map(str::to_owned).into(),
        rows,
        columns: ["arm", "runs", "median", "low", "high", "u", "p", "p_holm", "a12"]
            .map(str::to_owned)
            .into(),
        records,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_single_run_has_no_size_of_effect() {
        assert_eq!(effect_in_words(Some(1.0), 1), "");
        assert_eq!(effect_in_words(Some(1.0), 2), "large");
    }
}
