//! Searches compared by the solver time that they need to find a cause.

use std::fmt::Write;

use serde::Serialize;

use crate::experiments::statistics::{a12, mean, median};
use crate::support::markdown::code;

/// The runs of one search on one arm.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct Trials {
    pub(crate) arm: String,
    pub(crate) search: String,
    /// For each run, the solver seconds after which it had each cause.
    pub(crate) runs: Vec<Vec<f64>>,
}

/// The runs of each search on all arms together; none if there is only one arm.
fn pooled(all: &[Trials]) -> Vec<Trials> {
    let of_search = |first: &Trials| {
        let runs = all.iter().filter(|it| it.search == first.search).flat_map(|it| it.runs.clone()).collect();
        Trials { arm: "(all)".to_owned(), search: first.search.clone(), runs }
    };
    let searches = all.iter().position(|it| it.arm != all[0].arm).unwrap_or(0);
    all[..searches].iter().map(of_search).collect()
}

/// Each search beside the first one of its arm. A run without a cause counts as the whole `budget`.
pub(crate) fn table(all: &[Trials], budget: f64) -> String {
    let firsts =
        |it: &Trials| it.runs.iter().map(|run| run.first().map_or(budget, |it| it.min(budget))).collect::<Vec<_>>();
    let mut text =
        "| arm | search | runs with a cause | mean causes | median s to the first | of the baseline's | A12 |\n\
        | --- | --- | ---: | ---: | ---: | ---: | ---: |\n"
            .to_owned();
    for arm in [all, &pooled(all)].concat().chunk_by(|one, other| one.arm == other.arm) {
        let baseline = firsts(&arm[0]);
        for trials @ Trials { arm, search, runs } in arm {
            let (ours, counts) = (firsts(trials), runs.iter().map(|run| run.len() as f64).collect::<Vec<_>>());
            let [causes, seconds, theirs, sooner] =
                [mean(&counts), median(&ours), median(&baseline), a12(&baseline, &ours)]
                    .map(|it| it.unwrap_or(f64::NAN));
            let (found, all, share) = (runs.iter().filter(|run| !run.is_empty()).count(), runs.len(), seconds / theirs);
            let (arm, search, bound) = (code(arm), code(search), if 2 * found <= all { "> " } else { "" });
            let _ = writeln!(
                text,
                "| {arm} | {search} | {found} of {all} | {causes:.1} | {bound}{seconds:.1} | {share:.2} | {sooner:.2} |"
            );
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_run_without_a_cause_counts_as_its_budget() {
        let trials = |search: &str, runs| Trials { arm: "a".into(), search: search.into(), runs };
        let text = table(
            &[trials("fresh", vec![vec![], vec![20.0]]), trials("work", vec![vec![10.0, 50.0], vec![30.0]])],
            60.0,
        );
        assert!(text.contains("`fresh` | 1 of 2 | 0.5 | > 40.0 | 1.00 | 0.50 |"), "{text}");
        assert!(text.contains("`work` | 2 of 2 | 1.5 | 20.0 | 0.50 | 0.75 |"), "{text}");
        assert!(!text.contains("(all)"), "{text}");
    }

    #[test]
    fn several_arms_are_also_pooled() {
        let all = [("a", "fresh", 10.0), ("a", "work", 2.0), ("b", "fresh", 30.0), ("b", "work", 18.0)]
            .map(|(arm, search, seconds)| Trials { arm: arm.into(), search: search.into(), runs: vec![vec![seconds]] });
        let text = table(&all, 60.0);
        assert!(text.ends_with("| `(all)` | `work` | 2 of 2 | 1.0 | 10.0 | 0.50 | 0.75 |\n"), "{text}");
    }
}
