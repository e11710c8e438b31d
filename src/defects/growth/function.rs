//! The function in which a short sample finds a slow run. It costs little, so it guides the search
//! and the reduction. The [chain](super::chain) of a reduced template then names the loop.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::defects::explain::stacks::{LEAST_SAMPLES, Stacks, is_generic};
use msf_support::order::Order;

/// The function has this share of a slow run.
const MOST: f64 = 0.5;
/// In a second run it still has this share. With one share for both, noise would split defects.
const MUCH: f64 = 0.35;

/// Parts of the names of further containers and numbers, which only do what a caller asks for.
const CONTAINERS: [&str; 19] = [
    "NodeValue",
    "NodeTemplate",
    "TypeNode::",
    "::attr::",
    "context::CD",
    "obj_map<",
    "obj_ref<",
    "obj_mark<",
    "ast_mark",
    "act_cache::",
    "ref_vector",
    "buffer<",
    "heap<",
    "table2map<",
    "for_each_",
    "rational::",
    "Rational::",
    "Integer::",
    "mpn_",
];
/// Parts of the names of the SAT search and its callers. A hard problem spends its time there.
const SEARCH: [&str; 19] = [
    "sat::",
    "Minisat::",
    "CaDiCaL::",
    "conflict_resolution::",
    "smt::context::bcp",
    "smt::context::bounded_search",
    "smt::context::check",
    "smt::context::decide",
    "smt::context::final_check",
    "smt::context::propagate",
    "smt::context::resolve_conflict",
    "smt::context::restart",
    "smt::context::search",
    "smt::context::setup_and_check",
    "::Theory::check",
    "BVSolverBitblast::postCheck",
    "TheoryEngine::check",
    "TheoryEngine::propagate",
    "::checkSat",
];

/// Where a slow run spends its time.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Function {
    /// The innermost function that has most of the time; `None` without symbols.
    pub(crate) name: Option<String>,
    /// Those that have much of it.
    hot: BTreeSet<String>,
}

impl Function {
    pub(super) fn of(stacks: &Stacks) -> Self {
        let hot = list_hot(stacks);
        let innermost = hot.iter().find(|it| it.share >= MOST);

        Function {
            name: innermost.map(|it| it.name.to_owned()),
            hot: hot.iter().map(|it| it.name.to_owned()).collect(),
        }
    }

    /// Whether the other run also spends much of its time in this function.
    pub(super) fn is_hot_in(&self, other: &Function) -> bool {
        self.group() == other.group() || self.name.as_ref().is_some_and(|it| other.hot.contains(it))
    }

    /// Its name, or one name for the whole SAT search. Chance decides where a hard problem is at
    /// the end of a sample.
    pub(crate) fn group(&self) -> Option<&str> {
        if self.is_sat_search() { Some("the SAT search") } else { self.name.as_deref() }
    }

    pub(crate) fn is_same_as(&self, other: &Function) -> bool {
        self.is_hot_in(other) && other.is_hot_in(self)
    }

    pub(crate) fn is_sat_search(&self) -> bool {
        self.name.as_deref().is_some_and(is_of_sat_search)
    }
}

/// Whether a second run would be in the SAT search too. That is open if another function below the
/// search has much of the time, since it may then have most.
pub(super) fn is_surely_sat_search(stacks: &Stacks) -> bool {
    let hot = list_hot(stacks);
    let Some(innermost) = hot.iter().position(|it| it.share >= MOST) else { return false };

    hot[..=innermost].iter().all(|it| is_of_sat_search(it.name))
}

/// A function with much of a run's time.
struct Hot<'a> {
    name: &'a str,
    share: f64,
    /// The mean number of frames to a stack's inner end, since a deep recursion cuts the outer one.
    distance: f64,
}

/// The innermost function comes first.
fn list_hot(stacks: &Stacks) -> Vec<Hot<'_>> {
    if stacks.samples() < LEAST_SAMPLES {
        return Vec::new();
    }

    // The share of each function, and the sum of its distances from the innermost one.
    let mut sums = BTreeMap::<&str, (f64, f64)>::new();
    for (stack, share) in stacks.named() {
        for (name, distance) in stack.into_iter().rev().zip(0_u32..) {
            let (all, distances) = sums.entry(name).or_default();
            *all += share;
            *distances += share * f64::from(distance);
        }
    }

    let mut hot: Vec<_> = sums
        .into_iter()
        .map(|(name, (share, distances))| Hot { name, share, distance: distances / share })
        .filter(|it| it.share >= MUCH && !is_container(it.name))
        .collect();
    hot.order_by(|one, other| one.distance.total_cmp(&other.distance));
    hot
}

fn is_of_sat_search(function: &str) -> bool {
    SEARCH.iter().any(|part| function.contains(part))
}

pub(super) fn is_container(function: &str) -> bool {
    is_generic(function) || CONTAINERS.iter().any(|part| function.contains(part))
}
