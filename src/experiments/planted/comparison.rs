//! Searches compared by the solver time that they need to find a cause.

use serde::Serialize;

use crate::experiments::statistics::{a12, mean, median};
use crate::experiments::tables::{Table, rounded};

/// The runs of one search on one arm.
#[derive(Clone, Debug, Serialize)]
pub(super) struct Trials {
    pub(super) arm: String,
    pub(super) search: String,
    /// For each run, the solver seconds after which it had each cause.
    pub(super) runs: Vec<Vec<f64>>,
}

impl Trials {
    /// How many runs have a cause.
    fn found(&self) -> usize {
        self.runs.iter().filter(|run| !run.is_empty()).count()
    }

    fn mean_causes(&self) -> Option<f64> {
        mean(&self.runs.iter().map(|run| run.len() as f64).collect::<Vec<_>>())
    }

    /// The seconds to each run's first cause. A run without one counts as the whole `budget`.
    fn firsts(&self, budget: f64) -> Vec<f64> {
        self.runs.iter().map(|run| run.first().map_or(budget, |it| it.min(budget))).collect()
    }
}

/// The runs of each search on all arms together; none if there is only one arm.
fn pooled(all: &[Trials]) -> Vec<Trials> {
    let of_search = |first: &Trials| {
        let runs = all
            .iter()
            .filter(|it| it.search == first.search)
            .flat_map(|it| it.runs.clone())
            .collect();
        Trials { arm: "(all)".to_owned(), search: first.search.clone(), runs }
    };
    let searches = all.iter().position(|it| it.arm != all[0].arm).unwrap_or(0);
    all[..searches].iter().map(of_search).collect()
}

/// The second line of the table's summary.
pub(super) const RULE: &str = "| --- | --- | ---: | ---: | ---: | ---: | ---: |";

/// Each search beside the first one of its arm. `name` says how the names of arms and searches are
/// written.
pub(super) fn table(all: &[Trials], budget: f64, name: fn(&str) -> String) -> Table {
    let all = [all, &pooled(all)].concat();
    let arms = all.chunk_by(|one, other| one.arm == other.arm);
    let with_baselines = arms.flat_map(|arm| arm.iter().map(move |it| (it, &arm[0])));

    let seconds = |it: &Trials| median(&it.firsts(budget));
    let share = |(it, baseline): (&Trials, &Trials)| Some(seconds(it)? / seconds(baseline)?);
    let sooner = |(it, base): (&Trials, &Trials)| a12(&base.firsts(budget), &it.firsts(budget));

    let note = "A run without a cause counts as the whole budget. A12 is the chance that a search \
                is sooner than the first search of its arm.";
    let mut table = Table::new("searches", "Solver time to the first cause", note);
    table
        .fill(with_baselines)
        .add("arm", "arm", |(it, _)| name(&it.arm))
        .add("search", "search", |(it, _)| name(&it.search))
        .show("runs with a cause", |(it, _)| format!("{} of {}", it.found(), it.runs.len()))
        .store("runs", |(it, _)| it.runs.len())
        .store("found", |(it, _)| it.found())
        .show("mean causes", |(it, _)| rounded(it.mean_causes(), 1))
        .store_some("mean_causes", |(it, _)| it.mean_causes())
        .show("median s to the first", |(it, _)| {
            let is_bound = !it.runs.is_empty() && 2 * it.found() <= it.runs.len();
            format!("{}{}", if is_bound { "> " } else { "" }, rounded(seconds(it), 1))
        })
        .store_some("median_seconds", |(it, _)| seconds(it))
        .show("of the baseline's", |pair| rounded(share(pair), 2))
        .store_some("of_baseline", share)
        .show("A12", |pair| rounded(sooner(pair), 2))
        .store_some("a12", sooner);
    table
}

#[cfg(test)]
mod tests {
    use super::*;

    fn trials(arm: &str, search: &str, runs: Vec<Vec<f64>>) -> Trials {
        Trials { arm: arm.into(), search: search.into(), runs }
    }

    fn table(all: &[Trials]) -> String {
        super::super::tables::summary(&super::table(all, 60.0, msf_support::markdown::code), RULE)
    }

    #[test]
    fn a_run_without_a_cause_counts_as_its_budget() {
        let text = table(&[
            trials("a", "fresh", vec![vec![], vec![20.0]]),
            trials("a", "work", vec![vec![10.0, 50.0], vec![30.0]]),
        ]);
        assert!(text.contains("`fresh` | 1 of 2 | 0.5 | > 40.0 | 1.00 | 0.50 |"), "{text}");
        assert!(text.contains("`work` | 2 of 2 | 1.5 | 20.0 | 0.50 | 0.75 |"), "{text}");
        assert!(!text.contains("(all)"), "{text}");
    }

    #[test]
    fn a_search_without_a_finished_run_has_no_numbers() {
        let text = table(&[trials("a", "fresh", vec![]), trials("a", "work", vec![vec![10.0]])]);
        assert!(text.contains("`fresh` | 0 of 0 | – | – | – | – |"), "{text}");
        assert!(text.contains("`work` | 1 of 1 | 1.0 | 10.0 | – | – |"), "{text}");
    }

    #[test]
    fn several_arms_are_also_pooled() {
        let all =
            [("a", "fresh", 10.0), ("a", "work", 2.0), ("b", "fresh", 30.0), ("b", "work", 18.0)]
                .map(|(arm, search, seconds)| trials(arm, search, vec![vec![seconds]]));
        let text = table(&all);
        assert!(
            text.ends_with("| `(all)` | `work` | 2 of 2 | 1.0 | 10.0 | 0.50 | 0.75 |\n"),
            "{text}"
        );
    }
}
