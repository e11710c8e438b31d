//! The order of defects: first what a maintainer will fix. Every list uses this order.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::related::relate;
use super::{DefectReport, Robustness};
use crate::defects::oracle::comparison::Comparison;
use crate::defects::oracle::performance::Confirmed;
use crate::defects::oracle::support::Support;
use crate::defects::oracle::verification::Trust;
use msf_support::number::counted;

/// Why a confirmed defect is only counted in a list. The least doubtful reason comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Fold {
    /// A rewrite is lost, but only our own costly context makes that slow.
    Probe,
    /// The time grows in the SAT search.
    Search,
    Unverified,
    Luck,
    Experimental,
}

impl Fold {
    pub(crate) fn of(support: Support, robustness: Robustness, answer: Trust) -> Option<Fold> {
        match (support, robustness, answer) {
            (Support::Experimental, ..) => Some(Fold::Experimental),
            (_, Robustness::Luck, _) => Some(Fold::Luck),
            (.., Trust::Verified) => None,
            _ => Some(Fold::Unverified),
        }
    }

    pub(crate) fn of_confirmed(
        confirmed: &Confirmed,
        comparison: Option<&Comparison>,
        support: Support,
    ) -> Option<Fold> {
        let is_luck = comparison.is_some_and(Comparison::may_be_luck);
        let robustness = if is_luck { Robustness::Luck } else { Robustness::Stable };
        Fold::of(support, robustness, confirmed.verification.trust())
    }

    /// A clause that can follow "because".
    pub(crate) fn reason(self) -> &'static str {
        match self {
            Fold::Probe => {
                "the lost rewrite is slow only in a costly context that the fuzzer built"
            }
            Fold::Search => "the time grows in the SAT search, as it does on any hard problem",
            Fold::Unverified => "nobody has verified the reference's answer",
            Fold::Luck => "the difference may be luck",
            Fold::Experimental => "the script uses an experimental or unsupported feature",
        }
    }
}

/// One line for each reason among these defects, with their count and numbers.
pub(crate) fn count_folded(defects: impl Iterator<Item = (usize, Option<Fold>)>) -> Vec<String> {
    let mut numbers = BTreeMap::<Fold, Vec<String>>::new();
    for (number, fold) in defects {
        if let Some(fold) = fold {
            numbers.entry(fold).or_default().push(format!("{number:03}"));
        }
    }

    let line = |(fold, numbers): (Fold, Vec<String>)| {
        let count = counted(numbers.len(), "defect");
        format!("{count} ranked last, because {}: {}", fold.reason(), numbers.join(", "))
    };
    numbers.into_iter().map(line).collect()
}

/// Splits a ranked list into the defects that are shown and those that are folded away. If all
/// would be folded, all are shown.
pub(crate) fn split_folded<T>(
    defects: &[T],
    fold: impl Fn(&T) -> Option<Fold>,
) -> (Vec<&T>, Vec<&T>) {
    let is_best_folded = defects.first().is_some_and(|it| fold(it).is_some());
    defects.iter().partition(|it| is_best_folded || fold(it).is_none())
}

/// Sorts defects, and notes each one's place.
pub(crate) fn rank(defects: &mut [DefectReport]) {
    // The first order decides which of two alike defects keeps its place.
    sort(defects);
    relate(defects);
    sort(defects);

    for (defect, place) in defects.iter_mut().zip(1..) {
        defect.cause.rank = place;
    }
}

fn sort(defects: &mut [DefectReport]) {
    defects.sort_by_key(|it| {
        (
            !it.is_confirmed(),
            it.cause.folded,
            it.cause.known_limit,
            Reverse(it.severity.class),
            it.cause.is_growth_doubtful(),
            it.cause.support,
            it.cause.related.is_some(),
            it.cause.novelty,
            Reverse(it.severity.other_versions),
            Reverse(it.severity.members + it.cause.probable),
            it.severity.key(),
            it.number,
        )
    });
}
