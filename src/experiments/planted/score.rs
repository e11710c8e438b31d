//! What the labels of a run's defects amount to.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::experiments::tables::Table;

/// The causes of a script: each plant that alone keeps it slow, else one smallest set of plants,
/// joined by `+`.
pub(super) type Label = Vec<String>;

/// A reported defect.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Labelled {
    /// Of its `reduced.smt2`.
    pub(super) label: Label,
    /// The plants that alone keep each of its other witnesses slow.
    pub(super) witnesses: Vec<Label>,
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
    /// Plants that explain a witness, but no reported script.
    lost: BTreeSet<String>,
}

impl Score {
    pub(super) fn of(arm: &str, defects: &[Labelled]) -> Self {
        // A script with several causes counts for one that is reported anyway, so that it never
        // adds a cause.
        let mut ordered: Vec<&Labelled> = defects.iter().collect();
        ordered.sort_by_key(|defect| defect.label.len());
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

/// The second line of the table's summary.
pub(super) const RULE: &str = "| --- | ---: | ---: | ---: | ---: | --- | --- |";

/// One row for each arm. `name` says how the names of arms and causes are written.
pub(super) fn table(scores: &[Score], name: fn(&str) -> String) -> Table {
    let (mut rows, mut records) = (Vec::new(), Vec::new());
    for Score { arm, defects, causes, single_plant_causes, lost } in scores {
        let each = |(cause, seconds): (&String, &f64)| {
            if cause == arm {
                format!("{seconds:.0}")
            } else {
                format!("{} {seconds:.0}", name(cause))
            }
        };
        let times = causes.iter().map(each).collect::<Vec<_>>().join(", ");
        let lost = lost.iter().map(|cause| name(cause)).collect::<Vec<_>>().join(", ");
        let ratio = (!causes.is_empty()).then(|| *defects as f64 / causes.len() as f64);
        let counts = [
            name(arm),
            defects.to_string(),
            causes.len().to_string(),
            single_plant_causes.to_string(),
        ];
        rows.push(
            [
                &counts[..],
                &[ratio.map(|it| format!("{it:.2}")).unwrap_or_default(), lost.clone(), times],
            ]
            .concat(),
        );
        records.push(
            [&counts[..], &[ratio.map(|it| it.to_string()).unwrap_or_default(), lost]].concat(),
        );
    }
    let headings = [
        "arm",
        "defects",
        "causes",
        "of one plant",
        "defects per cause",
        "lost by merging",
        "seconds to each cause",
    ];
    Table {
        name: "planted".into(),
        title: "Defects for each planted cause".into(),
        note: "A plant is lost by merging if it explains a witness, but no reported script.".into(),
        headings: headings.map(str::to_owned).into(),
        rows,
        columns: vec![
            "arm",
            "defects",
            "causes",
            "single_plant_causes",
            "defects_per_cause",
            "lost",
        ],
        records,
    }
}

/// One row for each cause of each arm.
pub(super) fn causes(scores: &[Score]) -> Table {
    let all = |text: fn(f64) -> String| {
        let of_arm = |score: &Score| {
            score
                .causes
                .iter()
                .map(|(cause, &seconds)| vec![score.arm.clone(), cause.clone(), text(seconds)])
                .collect::<Vec<_>>()
        };
        scores.iter().flat_map(of_arm).collect()
    };
    let columns = ["arm", "cause", "seconds"];
    Table {
        name: "causes".into(),
        title: "Seconds to each cause".into(),
        note: "Wall time from the start of the run until its first defect with this cause was \
               confirmed."
            .into(),
        headings: columns.map(str::to_owned).into(),
        rows: all(|seconds| format!("{seconds:.0}")),
        columns: columns.into(),
        records: all(|seconds| seconds.to_string()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn duplicates_and_wrong_merges_are_counted() {
        let label = |text: &str| text.split(' ').map(str::to_owned).collect::<Label>();
        let defect = |own, other, seconds| Labelled {
            label: label(own),
            witnesses: vec![label(other)],
            seconds,
        };
        let score = Score::of(
            "all",
            &[defect("e a", "c", 5.0), defect("a", "d a", 9.0), defect("b+c", "a", 7.0)],
        );
        let scores = [score];
        let summary = table(&scores, crate::support::markdown::code);
        assert_eq!(summary.rows, [["`all`", "3", "2", "1", "1.50", "`c`", "`a` 5, `b+c` 7"]]);
        assert_eq!(table(&scores, str::to_owned).records, [["all", "3", "2", "1", "1.5", "c"]]);
        assert_eq!(causes(&scores).records, [["all", "a", "5"], ["all", "b+c", "7"]]);
    }
}
