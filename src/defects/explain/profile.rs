//! What each function of one run has cost, and each of its calls to another.

use std::collections::BTreeMap;

use super::stacks::Stacks;

/// Costs are instructions or samples.
///
/// Only a function's outermost activation counts as a call. Its cost includes the inner ones, so
/// recursion counts nothing twice.
#[derive(Clone, Debug, Default)]
pub(crate) struct Profile {
    pub(crate) functions: BTreeMap<String, Function>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Function {
    /// Without its callees.
    pub(crate) own_cost: u64,
    pub(crate) callers: BTreeMap<String, Calls>,
    /// The calls to it while it is running.
    pub(crate) recursive_calls: u64,
    /// The cost of each line with its callees, if the build has debug information.
    pub(crate) lines: BTreeMap<(String, u32), u64>,
}

/// Samples give no `count`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Calls {
    pub(crate) count: u64,
    pub(crate) cost: u64,
}

impl Calls {
    pub(super) fn add(&mut self, other: Calls) {
        self.count = self.count.saturating_add(other.count);
        self.cost = self.cost.saturating_add(other.cost);
    }
}

impl Function {
    /// From all callers together.
    pub(crate) fn calls(&self) -> Calls {
        let mut all = Calls::default();
        self.callers.values().for_each(|it| all.add(*it));
        all
    }

    /// The costliest line, as `FILE:LINE`.
    pub(crate) fn place(&self) -> Option<String> {
        let ((file, line), _) = self.lines.iter().max_by_key(|(_, cost)| **cost)?;
        Some(describe_place(file, *line))
    }
}

/// The folders are left out, because they may be private.
pub(super) fn describe_place(file: &str, line: u32) -> String {
    format!("{}:{line}", file.rsplit('/').next().unwrap_or(file))
}

impl Profile {
    pub(crate) fn of_samples(stacks: &Stacks) -> Profile {
        let mut profile = Profile::default();
        for (stack, share) in stacks.named() {
            let cost = (share * stacks.samples() as f64).round() as u64;

            for (depth, name) in stack.iter().enumerate() {
                let caller = depth.checked_sub(1).map_or("", |it| stack[it]);
                let function = profile.function(name);
                function.callers.entry(caller.to_owned()).or_default().cost += cost;
                function.own_cost += if depth + 1 == stack.len() { cost } else { 0 };
            }
        }
        profile
    }

    pub(super) fn function(&mut self, name: &str) -> &mut Function {
        self.functions.entry(name.to_owned()).or_default()
    }

    pub(crate) fn cost(&self) -> u64 {
        self.functions.values().fold(0, |sum, it| sum.saturating_add(it.own_cost))
    }
}
