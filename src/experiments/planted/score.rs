//! What the labels of a run's defects amount to.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::experiments::tables::Table;
use msf_support::order::Order;

/// The causes of a script: each plant that alone keeps it slow, else one smallest set of plants,
/// joined by `+`.
pub(super) type Label = Vec<String>;

/// A reported defect.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Labelled {
    /// Of its `reduced.smt2`.
    pub(super) label: Label,
    /// The plants that alone keep each of its other examples slow.
    #[serde(rename = "witnesses")]
    pub(super) examples: Vec<Label>,
    /// From the run's start until it was first confirmed.
    pub(super) seconds: f64,
}

/// One row of the table.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub(super) struct Score {
    arm: String,
    defects: usize,
    /// The seconds to each cause.
    causes: BTreeMap<String, f64>,
    single_plant_causes: usize,
    /// Plants that explain an example, but no reported script.
    lost: BTreeSet<String>,
}

impl Score {
    pub(super) fn of(arm: &str, defects: &[Labelled]) -> Self {
        // A script with several causes counts for one that is reported anyway, so that it never
        // adds a cause.
        let mut ordered: Vec<&Labelled> = defects.iter().collect();
        ordered.order_by_key(|defect| defect.label.len());
        let mut causes: BTreeMap<String, f64> = BTreeMap::new();
        for Labelled { label, seconds, .. } in ordered {
            if let Some(cause) =
                label.iter().find(|cause| causes.contains_key(*cause)).or(label.first())
            {
                causes
                    .entry(cause.clone())
                    .and_modify(|first| *first = first.min(*seconds))
                    .or_insert(*seconds);
            }
        }
        let examples = defects.iter().flat_map(|defect| &defect.examples);
        let lost = examples.filter(|label| label.iter().all(|cause| !causes.contains_key(cause)));
        Score {
            arm: arm.to_owned(),
            defects: defects.len(),
            single_plant_causes: causes.keys().filter(|cause| !cause.contains('+')).count(),
            lost: lost.filter_map(|label| label.first().cloned()).collect(),
            causes,
        }
    }

    /// Defects for each cause.
    fn ratio(&self) -> Option<f64> {
        (!self.causes.is_empty()).then(|| self.defects as f64 / self.causes.len() as f64)
    }

    fn list_times(&self, name: fn(&str) -> String) -> String {
        let times = self.causes.iter().map(|(cause, seconds)| {
            if *cause == self.arm {
                format!("{seconds:.0}")
            } else {
                format!("{} {seconds:.0}", name(cause))
            }
        });
        times.collect::<Vec<_>>().join(", ")
    }
}

/// The second line of the table's summary.
pub(super) const RULE: &str = "| --- | ---: | ---: | ---: | ---: | --- | --- |";

/// One row for each arm. `name` says how the names of arms and causes are written.
pub(super) fn table(scores: &[Score], name: fn(&str) -> String) -> Table {
    let note = "A planted cause is lost by merging if it explains a script of a defect, but no \
                reported one.";
    Table::new("planted", "Defects for each planted cause", note)
        .fill(scores)
        .add("arm", "arm", |it| name(&it.arm))
        .add("defects", "defects", |it| it.defects)
        .add("causes", "causes", |it| it.causes.len())
        .add("of one function", "single_plant_causes", |it| it.single_plant_causes)
        .show("defects per cause", |it| it.ratio().map_or(String::new(), |it| format!("{it:.2}")))
        .store_some("defects_per_cause", Score::ratio)
        .add("lost by merging", "lost", |it| {
            it.lost.iter().map(|cause| name(cause)).collect::<Vec<_>>().join(", ")
        })
        .show("seconds to each cause", |it| it.list_times(name))
        .finish()
}

/// One row for each cause of each arm.
pub(super) fn causes(scores: &[Score]) -> Table {
    let note = "Elapsed time from the start of the run until its first defect with this cause was \
                confirmed.";
    Table::new("causes", "Seconds to each cause", note)
        .fill(scores.iter().flat_map(|score| score.causes.iter().map(move |it| (score, it))))
        .add("arm", "arm", |(score, _)| &score.arm)
        .add("cause", "cause", |(_, (cause, _))| cause)
        .show("seconds", |(_, (_, seconds))| format!("{seconds:.0}"))
        .store("seconds", |(_, (_, seconds))| seconds)
        .finish()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn duplicates_and_wrong_merges_are_counted() {
        let label = |text: &str| text.split(' ').map(str::to_owned).collect::<Label>();
        let defect = |own, other, seconds| Labelled {
            label: label(own),
            examples: vec![label(other)],
            seconds,
        };
        let score = Score::of(
            "all",
            &[defect("e a", "c", 5.0), defect("a", "d a", 9.0), defect("b+c", "a", 7.0)],
        );
        let scores = [score];
        let summary = table(&scores, msf_support::markdown::code);
        assert_eq!(summary.rows, [["`all`", "3", "2", "1", "1.50", "`c`", "`a` 5, `b+c` 7"]]);
        assert_eq!(table(&scores, str::to_owned).records, [["all", "3", "2", "1", "1.5", "c"]]);
        assert_eq!(causes(&scores).records, [["all", "a", "5"], ["all", "b+c", "7"]]);
    }
}
