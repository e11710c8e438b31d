//! Every arm against the baseline, one table a measure: medians with their intervals, and whether
//! they differ.

use super::collect::Collected;
use super::layout::{Table, or_none};
use super::measure::{Measure, of_census};
use crate::experiments::Arm;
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

pub(super) fn tables(collected: &Collected<'_>) -> Vec<Table> {
    let measures = COMPARED.into_iter().chain(of_census(collected.searches));
    let mut tables = Vec::from_iter(distinct_table(collected));
    tables.extend(measures.map(|measure| table(collected, &measure)));
    tables
}

/// The table of distinct defects; none if runs are not triaged.
pub(super) fn distinct_table(collected: &Collected<'_>) -> Option<Table> {
    collected.searches.triages().then(|| table(collected, &Measure::DISTINCT))
}

/// The word for an A12. With a single run on one side, even noise mostly gives a large one.
fn effect_in_words(effect: Option<f64>, fewest_runs: usize) -> &'static str {
    match effect {
        Some(effect) if fewest_runs > 1 => magnitude(effect),
        _ => "",
    }
}

/// An arm beside the baseline, which itself has no test and no effect.
struct Row<'a> {
    arm: &'a Arm,
    runs: usize,
    median: Option<f64>,
    interval: Option<[f64; 2]>,
    u: Option<f64>,
    p: Option<f64>,
    holm: Option<f64>,
    effect: Option<f64>,
}

fn table(collected: &Collected<'_>, measure: &Measure) -> Table {
    let baseline = collected.baseline();
    let of_baseline = baseline.values(measure);
    let mut rows = Vec::new();
    for arm in &collected.arms {
        let values = arm.values(measure);
        let is_other = arm.arm.name != baseline.arm.name;
        let test = rank_sum(&values, &of_baseline).filter(|_| is_other);
        rows.push(Row {
            arm: arm.arm,
            runs: values.len(),
            median: median(&values),
            interval: median_interval(&values).map(|it| [it.low, it.high]),
            u: test.map(|test| test.u),
            p: test.map(|test| test.p),
            holm: None,
            effect: a12(&values, &of_baseline).filter(|_| is_other),
        });
    }

    let corrected = holm(&Vec::from_iter(rows.iter().filter_map(|it| it.p)));
    for (row, p) in rows.iter_mut().filter(|it| it.p.is_some()).zip(corrected) {
        row.holm = Some(p);
    }

    let name = format!("compare-{}", measure.key.replace('_', "-"));
    let title = format!("{} against {}", measure.heading(collected.searches), baseline.arm.label());
    let note = "Median with the 95 % percentile-bootstrap interval; two-sided Mann-Whitney U test, \
                its p also corrected for the number of arms (Holm); A12: the probability that a \
                run of the method has the larger value (Vargha and Delaney; 0.5 is no difference).";
    let text = |value: f64| measure.text(value);
    let chance = |p: f64| if p < 0.001 { "<0.001".to_owned() } else { format!("{p:.3}") };
    Table::new(&name, &title, note)
        .fill(&rows)
        .show("Method", |it| it.arm.label())
        .store("arm", |it| &it.arm.name)
        .add("Runs", "runs", |it| it.runs)
        .show("Median", |it| or_none(it.median, text))
        .store_some("median", |it| it.median)
        .show("95 % interval", |it| it.interval.map_or_default(|ends| ends.map(text).join(" – ")))
        .store_some("low", |it| Some(it.interval?[0]))
        .store_some("high", |it| Some(it.interval?[1]))
        .show("U", |it| it.u.map_or_default(|u| format!("{u:.1}")))
        .store_some("u", |it| it.u)
        .show("p", |it| it.p.map_or_default(chance))
        .store_some("p", |it| it.p)
        .show("p (Holm)", |it| it.holm.map_or_default(chance))
        .store_some("p_holm", |it| it.holm)
        .show("A12", |it| it.effect.map_or_default(|effect| format!("{effect:.3}")))
        .store_some("a12", |it| it.effect)
        .show("Effect", |it| effect_in_words(it.effect, it.runs.min(of_baseline.len())))
        .finish()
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
