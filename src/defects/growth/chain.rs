//! The chain of calls that carries a template's growth, from the profiles of two sizes.
//!
//! Work is charged to the innermost function whose cost *per call* grows, because that one has the
//! loop. Its callees are only called more often, and its callers only wait for it:
//!
//! ```text
//! function      calls at n  at 2n    one call
//! cleanup                1        1     × 4.0   the repeater: one call outgrows the script
//! cleanup_expr         257      513     × 2.0   the loop
//! mk_app            66,051  263,171     × 1.0   the work
//! ```

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::function::is_container;
use crate::defects::explain::profile::{Calls, Function, Profile};
use crate::defects::explain::stacks::{Stacks, theory_of};

const MOST_STEPS: usize = 10;
/// A cost has a degree in the script's size. It grows from this degree on, and is superlinear from
/// one more. Logarithms and caches add less.
const LEAST_DEGREE: f64 = 0.4;
/// The loop must have this share of the slow run. Otherwise the sizes are too small for it.
const LEAST_SHARE: f64 = 0.05;
/// Samples cannot rank loops whose shares are within this factor, so the counts do.
const SAMPLING_ERROR: f64 = 2.0;
/// A callee is the loop's work if it has this share of its excess.
const LEAST_WORK: f64 = 0.2;
/// Parts of the names of Z3's and cvc5's passes.
const PASSES: [&str; 3] = ["_tactic::", "_simplifier::", "::passes::"];

/// The fields are the keys of `cause.growth.chain` in `report.json`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Chain {
    pub(crate) sizes: [u32; 2],
    /// The outermost comes first.
    pub(crate) steps: Vec<Step>,
    /// The function with the loop, or the caller of a container that has it.
    pub(crate) function: String,
    /// The innermost function of which one call outgrows the script.
    pub(crate) repeater: String,
    /// The share of a slow run's samples in `function`. A second loop may have the rest.
    pub(crate) share: f64,
    /// Why samples stand in for counts, if they do.
    pub(crate) not_counted: Option<String>,
}

/// A function of the chain. Its figures are those of the calls from its direct caller.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Step {
    pub(crate) function: String,
    /// At both sizes.
    pub(crate) calls: [u64; 2],
    pub(crate) recursive_calls: [u64; 2],
    /// Instructions or samples, with the callees.
    pub(crate) cost: [u64; 2],
    /// `FILE:LINE`.
    pub(crate) place: Option<String>,
}

impl Step {
    /// The factor by which the cost of one call grows; `None` if the smaller size has no call.
    pub(crate) fn growth(&self) -> Option<f64> {
        growth_of_one([0, 1].map(|it| Calls { count: self.calls[it], cost: self.cost[it] }))
    }
}

impl Chain {
    /// The function with the loop and its repeater, if counts have shown them.
    pub(crate) fn name_counted(&self) -> Option<(&str, &str)> {
        self.not_counted.is_none().then_some((&self.function, &self.repeater))
    }
}

/// The profiles of two sizes.
pub(super) struct Comparison<'a> {
    pub(super) sizes: [u32; 2],
    pub(super) profiles: [&'a Profile; 2],
    /// The factor by which a linear cost grows between them.
    pub(super) linear: f64,
}

impl Comparison<'_> {
    /// `None` if these sizes do not show what has made the `slow` run slow.
    pub(super) fn find_chain(&self, slow: &Stacks) -> Option<Chain> {
        let looping = self.find_loop(slow)?;
        let mut path = self.find_path_to(looping, slow);

        let own =
            || path.iter().rev().filter(|it| is_named(&it.function) && !is_container(&it.function));
        let function = own().next()?.function.clone();
        let outgrows = |it: &&Step| it.growth() >= Some(self.factor_of(1.0 + LEAST_DEGREE));

        // Linear work may hide the growth of the callers at these sizes.
        let growth = |it: &&Step| it.growth().unwrap_or_default();
        let steepest = || own().min_by(|a, b| growth(b).total_cmp(&growth(a)));
        let repeater = own().find(outgrows).or_else(steepest)?.function.clone();

        path.extend(self.find_work(looping, &path));
        let steps = shorten(path, [looping, &function, &repeater]);
        let share = slow.share(&function).max(slow.share(looping));
        Some(Chain { sizes: self.sizes, steps, function, repeater, share, not_counted: None })
    }

    /// Whether one call of the chain's repeater is superlinear at these sizes.
    pub(super) fn outgrows_script(&self, chain: &Chain) -> bool {
        growth_of_one(self.calls_to(&chain.repeater)) >= Some(self.factor_of(1.0 + LEAST_DEGREE))
    }

    /// The samples say which loops count at the slow size, and the counts choose among those.
    fn find_loop<'a>(&self, slow: &'a Stacks) -> Option<&'a str> {
        let mut shares = BTreeMap::<&str, f64>::new();
        for (stack, share) in slow.named() {
            let innermost = stack.into_iter().rfind(|it| self.grows(self.calls_to(it)));
            if let Some(name) = innermost.filter(|it| self.is_superlinear(self.calls_to(it))) {
                *shares.entry(name).or_default() += share;
            }
        }

        let least = shares.values().fold(LEAST_SHARE, |least, it| least.max(it / SAMPLING_ERROR));
        let blamed = shares.into_iter().filter(|(_, share)| *share >= least);
        let (name, blame) =
            blamed.map(|(name, _)| (name, self.blame(name))).max_by(|a, b| a.1.total_cmp(&b.1))?;

        // A function that only has linear work of its own is superlinear by its callees.
        let excess = self.excess(self.calls_to(name).map(|it| it.cost));
        (blame >= LEAST_SHARE * excess).then_some(name)
    }

    /// The excess of a function's own code, and of the callees that have no loop of their own.
    fn blame(&self, name: &str) -> f64 {
        let own = self.excess(self.read(name, |it| it.own_cost));
        own + self.list_work(name).map(|(_, excess)| excess).sum::<f64>()
    }

    /// The samples give the time of the C library to its callers, so the counts do too.
    fn list_work<'a>(&'a self, caller: &'a str) -> impl Iterator<Item = (&'a str, f64)> {
        let callees = self.profiles[1].functions.iter();
        callees.filter(move |(_, it)| it.callers.contains_key(caller)).filter_map(
            move |(name, _)| {
                let calls = self.calls_from(caller, name);
                let is_work = !self.grows(calls) || name.starts_with('_');
                is_work.then(|| (name.as_str(), self.excess(calls.map(|it| it.cost)).max(0.0)))
            },
        )
    }

    fn find_work(&self, looping: &str, path: &[Step]) -> Option<Step> {
        let (name, excess) = self.list_work(looping).max_by(|a, b| a.1.total_cmp(&b.1))?;
        let is_new = is_named(name) && path.iter().all(|it| it.function != name);

        (is_new && excess >= LEAST_WORK * self.blame(looping)).then(|| self.step(looping, name))
    }

    fn find_path_to(&self, looping: &str, slow: &Stacks) -> Vec<Step> {
        let mut path: Vec<Step> = Vec::new();
        let mut name = looping;

        while let Some(caller) = self.find_caller(name, &path, slow) {
            path.push(self.step(caller, name));
            name = caller;
        }

        path.reverse();
        path
    }

    /// The caller through which most of the excess comes. Several passes may run one loop at a small
    /// size, so those count first that the `slow` run has reached.
    fn find_caller(&self, name: &str, path: &[Step], slow: &Stacks) -> Option<&str> {
        let excess = |caller: &str| self.excess(self.calls_from(caller, name).map(|it| it.cost));
        let all = self.profiles[1].functions.get(name)?.callers.keys().map(String::as_str);
        let callers = all.filter(|it| path.iter().all(|step| step.function != *it));
        let least = LEAST_WORK * callers.clone().map(excess).fold(0.0, f64::max);

        let is_reached = |it: &str| excess(it) >= least && slow.share(it) >= LEAST_SHARE;
        callers
            .max_by(|a, b| is_reached(a).cmp(&is_reached(b)).then(excess(a).total_cmp(&excess(b))))
    }

    fn step(&self, caller: &str, name: &str) -> Step {
        let calls = self.calls_from(caller, name);
        Step {
            function: name.to_owned(),
            calls: calls.map(|it| it.count),
            recursive_calls: self.read(name, |it| it.recursive_calls),
            cost: calls.map(|it| it.cost),
            place: self.profiles[1].functions.get(name).and_then(Function::place),
        }
    }

    fn read<T: Default>(&self, name: &str, read: impl Fn(&Function) -> T) -> [T; 2] {
        self.profiles.map(|it| it.functions.get(name).map_or_default(&read))
    }

    fn calls_to(&self, name: &str) -> [Calls; 2] {
        self.read(name, Function::calls)
    }

    fn calls_from(&self, caller: &str, name: &str) -> [Calls; 2] {
        self.read(name, |it| it.callers.get(caller).copied().unwrap_or_default())
    }

    /// What a linear cost would not explain.
    fn excess(&self, [small, large]: [u64; 2]) -> f64 {
        large as f64 - self.linear * small as f64
    }

    fn factor_of(&self, degree: f64) -> f64 {
        libm::pow(self.linear, degree)
    }

    /// The sizes of an exponential are close, so one call must also have a part of all the growth.
    fn grows(&self, calls: [Calls; 2]) -> bool {
        let of_all = calls[1].cost as f64 / calls[0].cost as f64;
        let least = self.factor_of(LEAST_DEGREE).max(libm::pow(of_all, LEAST_DEGREE / 2.0));

        // After a jump, the samples have functions that the smaller size has never reached.
        let is_new = calls[0].cost == 0 && calls[1].cost > 0 && calls[1].count == 0;
        is_new || growth_of_one(calls) >= Some(least)
    }

    fn is_superlinear(&self, [small, large]: [Calls; 2]) -> bool {
        large.cost as f64 >= self.factor_of(1.0 + LEAST_DEGREE) * small.cost as f64
    }
}

/// Without counts, all calls together are taken for one.
fn growth_of_one([small, large]: [Calls; 2]) -> Option<f64> {
    let each = |it: Calls| it.cost as f64 / it.count.max(1) as f64;
    (small.cost > 0).then(|| each(large) / each(small))
}

/// Callgrind gives an address for code without a symbol.
fn is_named(function: &str) -> bool {
    !function.starts_with("0x") && !function.starts_with("(below")
}

/// The path from its pass, theory or parser on, without containers. If that is too long, its beginning, its
/// end and the `needed` functions stay.
fn shorten(mut path: Vec<Step>, needed: [&str; 3]) -> Vec<Step> {
    let last = path.last().map(|it| it.function.clone());
    let is_needed =
        |it: &Step| needed.contains(&&*it.function) || Some(&it.function) == last.as_ref();
    path.retain(|it| is_needed(it) || (is_named(&it.function) && !is_container(&it.function)));

    let pass = path.iter().rposition(|it| PASSES.iter().any(|part| it.function.contains(part)));
    let after_pass = path.iter().enumerate().skip(pass.unwrap_or(0));
    // A pass may only call the rewriter of a theory, but a search is the work of its theories.
    let theory = after_pass
        .take_while(|_| pass.is_none_or(|it| path[it].function.contains("smt_tactic")))
        .find(|(_, it)| theory_of(&it.function).is_some());
    let start = theory.map(|(position, _)| position).or(pass);

    let parser = path.iter().rposition(|it| it.function.contains("parser::parse_"));
    let first_needed = path.iter().position(is_needed).unwrap_or(0);
    path.drain(..start.or(parser).unwrap_or(0).min(first_needed));

    let kept = usize::from(start.is_some());
    while path.len() > MOST_STEPS
        && let Some(spare) = path.iter().skip(kept).position(|it| !is_needed(it))
    {
        path.remove(kept + spare);
    }
    path
}

#[cfg(test)]
mod tests;
