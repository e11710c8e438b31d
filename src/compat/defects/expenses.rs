//! The released meters of a triage. The program keeps its expenses in the defect store.

use crate::defects::reduce::property::Meter;
pub use crate::defects::reports::expenses::{Expense, Purpose, told};

#[cfg_attr(test, deprecated = "only for users of a release")]
impl Purpose {
    /// All, in the order in which a triage comes to them.
    const ALL: [Purpose; 7] = [
        Purpose::FirstLooks,
        Purpose::Reductions,
        Purpose::Patterns,
        Purpose::Attribution,
        Purpose::Traces,
        Purpose::Confirmation,
        Purpose::Explanation,
    ];
}

/// A meter for each purpose.
#[derive(Debug, Default)]
pub struct Expenses([Meter; Purpose::ALL.len()]);

impl Expenses {
    /// Where runs for this purpose are counted.
    pub fn meter(&self, purpose: Purpose) -> &Meter {
        &self.0[purpose as usize]
    }

    /// CPU seconds of all runs together.
    pub fn solver_seconds(&self) -> f64 {
        self.0.iter().map(|meter| meter.spent().solver_seconds).sum()
    }

    /// What was spent for what, where anything was.
    pub fn listed(&self) -> Vec<Expense> {
        let of = |purpose| Expense { purpose, spent: self.meter(purpose).spent() };
        Purpose::ALL.map(of).into_iter().filter(|expense| expense.spent.solver_calls > 0).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_purpose_is_counted_by_itself_and_all_together() {
        let expenses = Expenses::default();
        assert_eq!(told(&expenses.listed()), None);
        expenses.meter(Purpose::Confirmation).charge(40.25);
        expenses.meter(Purpose::FirstLooks).charge(1.5);
        expenses.meter(Purpose::FirstLooks).charge(0.5);
        assert_eq!(expenses.solver_seconds(), 42.25);
        let text = told(&expenses.listed()).expect("something was spent");
        assert_eq!(
            text,
            "Solvers took 42 s of CPU time in all: quick checks 2 s, confirmation 40 s."
        );
        let json = serde_json::to_value(expenses.listed()).expect("JSON");
        assert_eq!(
            (&json[0]["purpose"], &json[0]["solver_calls"]),
            (&"first-looks".into(), &2.into())
        );
    }
}
