//! Searches compared by the solver time that they need to find a cause.

use serde::Serialize;

use crate::experiments::statistics::{a12, mean, median};
use crate::experiments::tables::Table;

/// The runs of one search on one arm.
#[derive(Clone, Debug, Serialize)]
pub(super) struct Trials {
    pub(super) arm: String,
    pub(super) search: String,
    /// For each run, the solver seconds after which it had each cause.
    pub(super) runs: Vec<Vec<f64>>,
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

/// Each search beside the first one of its arm. A run without a cause counts as the whole `budget`.
/// `name` says how the names of arms and searches are written.
pub(super) fn table(all: &[Trials], budget: f64, name: fn(&str) -> String) -> Table {
    let firsts = |it: &Trials| {
        it.runs
            .iter()
            .map(|run| run.first().map_or(budget, |it| it.min(budget)))
            .collect::<Vec<_>>()
    };
    let rounded = |value: Option<f64>, digits: usize| {
        value.map_or("–".to_owned(), |it| format!("{it:.digits$}"))
    };
    let (mut rows, mut records) = (Vec::new(), Vec::new());
    for arm in [all, &pooled(all)].concat().chunk_by(|one, other| one.arm == other.arm) {
        let baseline = firsts(&arm[0]);
        for trials @ Trials { arm, search, runs } in arm {
            let (ours, counts) =
                (firsts(trials), runs.iter().map(|run| run.len() as f64).collect::<Vec<_>>());
            let (causes, seconds, sooner) = (mean(&counts), median(&ours), a12(&baseline, &ours));
            let share = seconds.zip(median(&baseline)).map(|(ours, theirs)| ours / theirs);
            let (found, all) = (runs.iter().filter(|run| !run.is_empty()).count(), runs.len());
            let bound = if all > 0 && 2 * found <= all { "> " } else { "" };
            let (found_of_all, seconds_text) =
                (format!("{found} of {all}"), format!("{bound}{}", rounded(seconds, 1)));
            rows.push(vec![
                name(arm),
                name(search),
                found_of_all,
                rounded(causes, 1),
                seconds_text,
                rounded(share, 2),
                rounded(sooner, 2),
            ]);
            let numbers = [causes, seconds, share, sooner]
                .map(|value| value.map(|it| it.to_string()).unwrap_or_default());
            records.push(
                [[name(arm), name(search), all.to_string(), found.to_string()], numbers].concat(),
            );
        }
    }
    let headings = [
        "arm",
        "search",
        "runs with a cause",
        "mean causes",
        "median s to the first",
        "of the baseline's",
        "A12",
    ];
    Table {
        name: "searches".into(),
        title: "Solver time to the first cause".into(),
        note: "A run without a cause counts as the whole budget. A12 is the chance that a search \
               is sooner than the first search of its arm."
            .into(),
        headings: headings.map(str::to_owned).into(),
        rows,
        columns: vec![
            "arm",
            "search",
            "runs",
            "found",
            "mean_causes",
            "median_seconds",
            "of_baseline",
            "a12",
        ],
        records,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn table(all: &[Trials], budget: f64) -> String {
        super::super::tables::summary(
            &super::table(all, budget, crate::support::markdown::code),
            RULE,
        )
    }

    #[test]
    fn a_run_without_a_cause_counts_as_its_budget() {
        let trials = |search: &str, runs| Trials { arm: "a".into(), search: search.into(), runs };
        let text = table(
            &[
                trials("fresh", vec![vec![], vec![20.0]]),
                trials("work", vec![vec![10.0, 50.0], vec![30.0]]),
            ],
            60.0,
        );
        assert!(text.contains("`fresh` | 1 of 2 | 0.5 | > 40.0 | 1.00 | 0.50 |"), "{text}");
        assert!(text.contains("`work` | 2 of 2 | 1.5 | 20.0 | 0.50 | 0.75 |"), "{text}");
        assert!(!text.contains("(all)"), "{text}");
    }

    #[test]
    fn a_search_without_a_finished_run_has_no_numbers() {
        let trials = |search: &str, runs| Trials { arm: "a".into(), search: search.into(), runs };
        let text = table(&[trials("fresh", vec![]), trials("work", vec![vec![10.0]])], 60.0);
        assert!(text.contains("`fresh` | 0 of 0 | – | – | – | – |"), "{text}");
        assert!(text.contains("`work` | 1 of 1 | 1.0 | 10.0 | – | – |"), "{text}");
    }

    #[test]
    fn several_arms_are_also_pooled() {
        let all =
            [("a", "fresh", 10.0), ("a", "work", 2.0), ("b", "fresh", 30.0), ("b", "work", 18.0)]
                .map(|(arm, search, seconds)| Trials {
                    arm: arm.into(),
                    search: search.into(),
                    runs: vec![vec![seconds]],
                });
        let text = table(&all, 60.0);
        assert!(
            text.ends_with("| `(all)` | `work` | 2 of 2 | 1.0 | 10.0 | 0.50 | 0.75 |\n"),
            "{text}"
        );
    }
}
