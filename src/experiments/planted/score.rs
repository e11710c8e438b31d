//! What the labels of a run's defects amount to.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

use serde::{Deserialize, Serialize};

/// The causes of a script: each plant that alone keeps it slow, else one smallest set of plants, joined by `+`.
pub(crate) type Label = Vec<String>;

/// A reported defect.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Labelled {
    /// Of its `reduced.smt2`.
    pub(crate) label: Label,
    /// The plants that alone keep each of its other witnesses slow.
    pub(crate) witnesses: Vec<Label>,
    /// From the run's start until it was first confirmed.
    pub(crate) seconds: f64,
}

/// One row of the table.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub(crate) struct Score {
    arm: String,
    defects: usize,
    /// The seconds to each cause.
    causes: BTreeMap<String, f64>,
    single_plant_causes: usize,
    /// Plants that explain a witness, but no reported script.
    lost: BTreeSet<String>,
}

impl Score {
    pub(crate) fn of(arm: &str, defects: &[Labelled]) -> Self {
        // A script with several causes counts for one that is reported anyway, so that it never adds a cause.
        let mut ordered: Vec<&Labelled> = defects.iter().collect();
        ordered.sort_by_key(|defect| defect.label.len());
        let mut causes: BTreeMap<String, f64> = BTreeMap::new();
        for Labelled { label, seconds, .. } in ordered {
            if let Some(cause) = label.iter().find(|cause| causes.contains_key(*cause)).or(label.first()) {
                causes.entry(cause.clone()).and_modify(|first| *first = first.min(*seconds)).or_insert(*seconds);
            }
        }
        let witnesses = defects.iter().flat_map(|defect| &defect.witnesses);
        let lost = witnesses.filter(|label| label.iter().all(|cause| !causes.contains_key(cause)));
        Score {
            arm: arm.to_owned(),
            defects: defects.len(),
            single_plant_causes: causes.keys().filter(|cause| !cause.contains('+')).count(),
            lost: lost.filter_map(|label| label.first().cloned()).collect(),
            causes,
        }
    }
}

/// The scores as Markdown.
pub(crate) fn table(scores: &[Score]) -> String {
    let mut out =
        "| arm | defects | causes | of one plant | defects per cause | lost by merging | seconds to each cause |\n\
        | --- | ---: | ---: | ---: | ---: | --- | --- |\n"
            .to_owned();
    for Score { arm, defects, causes, single_plant_causes, lost } in scores {
        let each =
            |(cause, seconds)| if cause == arm { format!("{seconds:.0}") } else { format!("`{cause}` {seconds:.0}") };
        let times = causes.iter().map(each).collect::<Vec<_>>().join(", ");
        let lost = lost.iter().map(|cause| format!("`{cause}`")).collect::<Vec<_>>().join(", ");
        let ratio =
            if causes.is_empty() { String::new() } else { format!("{:.2}", *defects as f64 / causes.len() as f64) };
        let _ = writeln!(
            out,
            "| `{arm}` | {defects} | {} | {single_plant_causes} | {ratio} | {lost} | {times} |",
            causes.len()
        );
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn duplicates_and_wrong_merges_are_counted() {
        let label = |text: &str| text.split(' ').map(str::to_owned).collect::<Label>();
        let defect = |own, other, seconds| Labelled { label: label(own), witnesses: vec![label(other)], seconds };
        let score = Score::of("all", &[defect("e a", "c", 5.0), defect("a", "d a", 9.0), defect("b+c", "a", 7.0)]);
        assert_eq!(table(&[score]).lines().last(), Some("| `all` | 3 | 2 | 1 | 1.50 | `c` | `a` 5, `b+c` 7 |"));
    }
}
