//! What a triage spends on solvers, by what for: where it could be cheaper, and where a budget
//! went.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::defects::reduce::property::Spent;

/// What solvers are run for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Purpose {
    /// Whether a script is slow at all.
    FirstLooks,
    /// Cores.
    Reductions,
    /// Patterns of cores, and their trials.
    Patterns,
    /// Which scripts a pattern explains.
    Attribution,
    /// Beginnings of traces, which hint at what is the same.
    Traces,
    /// Whether a defect is one.
    Confirmation,
    /// What else its report says.
    Explanation,
}

impl fmt::Display for Purpose {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Purpose::FirstLooks => "quick checks",
            Purpose::Reductions => "reductions",
            Purpose::Patterns => "patterns",
            Purpose::Attribution => "grouping",
            Purpose::Traces => "traces",
            Purpose::Confirmation => "confirmation",
            Purpose::Explanation => "explanation",
        })
    }
}

/// What was spent for one purpose.
#[derive(Clone, Copy, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct Expense {
    pub purpose: Purpose,
    #[serde(flatten)]
    pub spent: Spent,
}

impl Expense {
    /// Adds this to the total of its purpose.
    pub(crate) fn add_to(self, totals: &mut Vec<Expense>) {
        match totals.iter_mut().find(|total| total.purpose == self.purpose) {
            Some(Expense { spent, .. }) => {
                spent.solver_calls += self.spent.solver_calls;
                spent.slow_runs += self.spent.slow_runs;
                spent.solver_seconds += self.spent.solver_seconds;
            }
            None => totals.push(self),
        }
    }
}

/// `Solvers took 812 s of CPU time in all: first looks 20 s, reductions 300 s…`; nothing if none ran.
pub(crate) fn told(expenses: &[Expense]) -> Option<String> {
    if expenses.is_empty() {
        return None;
    }
    let seconds = |expense: &Expense| expense.spent.solver_seconds;
    let each: Vec<String> = expenses
        .iter()
        .map(|expense| format!("{} {:.0} s", expense.purpose, seconds(expense)))
        .collect();
    let all: f64 = expenses.iter().map(seconds).sum();
    Some(format!("Solvers took {all:.0} s of CPU time in all: {}.", each.join(", ")))
}
