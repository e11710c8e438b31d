//! The order of defects: first what a maintainer will fix. Every list uses this order.
//!
//! For example, four defects are listed in this order, whatever their numbers:
//!
//! ```text
//! 003  no answer       confirmed, and of the highest class
//! 001  seed-sensitive  confirmed, but the target answers on some random seeds
//! 002  no answer       ranked last, for a doubt: the reference's answer is unverified
//! 004  not confirmed   below all confirmed ones
//! ```

use std::cmp::Reverse;
use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::DefectReport;
use super::related::relate;
use crate::defects::cause::Robustness;
use crate::defects::oracle::comparison::Comparison;
use crate::defects::oracle::performance::Confirmed;
use crate::defects::oracle::support::Support;
use crate::defects::oracle::verification::Trust;
use msf_support::number::counted;
use msf_support::order::Order;

/// Why a confirmed defect is only counted in a list. The least doubtful reason comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Doubt {
    /// A rewrite is lost, but only our own costly context makes that slow.
    Probe,
    /// The time grows in the SAT search.
    Search,
    Unverified,
    Luck,
    Experimental,
}

impl Doubt {
    pub(crate) fn of(support: Support, robustness: Robustness, answer: Trust) -> Option<Doubt> {
        match (support, robustness, answer) {
            (Support::Experimental, ..) => Some(Doubt::Experimental),
            (_, Robustness::Luck, _) => Some(Doubt::Luck),
            (.., Trust::Verified) => None,
            _ => Some(Doubt::Unverified),
        }
    }

    pub(crate) fn of_confirmed(
        confirmed: &Confirmed,
        comparison: Option<&Comparison>,
        support: Support,
    ) -> Option<Doubt> {
        let is_luck = comparison.is_some_and(Comparison::may_be_luck);
        let robustness = if is_luck { Robustness::Luck } else { Robustness::Stable };
        Doubt::of(support, robustness, confirmed.verification.trust())
    }

    /// A clause that can follow "because".
    pub(crate) fn reason(self) -> &'static str {
        match self {
            Doubt::Probe => {
                "the lost rewrite is slow only in a costly context that the fuzzer built"
            }
            Doubt::Search => "the time grows in the SAT search, as it does on any hard problem",
            Doubt::Unverified => "nobody has verified the reference's answer",
            Doubt::Luck => "the difference may be luck",
            Doubt::Experimental => "the script uses an experimental or unsupported feature",
        }
    }
}

/// One line for each reason among these defects, with their count and numbers.
pub(crate) fn count_ranked_last(
    defects: impl Iterator<Item = (usize, Option<Doubt>)>,
) -> Vec<String> {
    let mut numbers = BTreeMap::<Doubt, Vec<String>>::new();
    for (number, doubt) in defects {
        if let Some(doubt) = doubt {
            numbers.entry(doubt).or_default().push(format!("{number:03}"));
        }
    }

    let line = |(doubt, numbers): (Doubt, Vec<String>)| {
        let count = counted(numbers.len(), "defect");
        format!("{count} ranked last, because {}: {}", doubt.reason(), numbers.join(", "))
    };
    numbers.into_iter().map(line).collect()
}

/// Splits a ranked list into the defects that are shown and those that are ranked last. If all
/// would be ranked last, all are shown.
pub(crate) fn split_ranked_last<T>(
    defects: &[T],
    doubt: impl Fn(&T) -> Option<Doubt>,
) -> (Vec<&T>, Vec<&T>) {
    let is_best_ranked_last = defects.first().is_some_and(|it| doubt(it).is_some());
    defects.iter().partition(|it| is_best_ranked_last || doubt(it).is_none())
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

/// An earlier key outweighs all later ones. Within a class, standard features under default options
/// come first. A defect that is like a higher one then moves down, so that the top of the list
/// shows different things to fix.
fn sort(defects: &mut [DefectReport]) {
    defects.order_by_key(|it| {
        let cause = &it.cause;
        let is_real = (!it.is_confirmed(), cause.doubt, cause.known_limit);
        let is_severe = (Reverse(it.severity.class), cause.is_growth_doubtful());
        let is_wanted = (cause.support, cause.needs_general_logic());
        let is_new = (cause.related.is_some(), cause.novelty);

        // More users meet a defect that hurts at a small size.
        let size = cause.growth.as_ref().and_then(|it| it.size.checked_ilog2());
        let scripts = it.severity.members + cause.probable;
        let is_common = (size, Reverse(it.severity.other_versions), Reverse(scripts));

        (is_real, is_severe, is_wanted, is_new, is_common, it.severity.key(), it.number)
    });
}
