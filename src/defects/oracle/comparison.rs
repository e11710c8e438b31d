//! The counts of a test for luck, and what they say: `comparison` in `report.json`.

use std::fmt;

use msf_support::duration::round_seconds;
use serde::{Deserialize, Serialize};
use statrs::distribution::{DiscreteCDF, Hypergeometric};

/// On how many of the same forms each version gives no answer. The script as it is does not count,
/// because it was chosen for its difference.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Comparison {
    /// The other version.
    pub(crate) other: String,
    pub(crate) forms: u32,
    /// Further forms that only repeated a run, and so do not count.
    #[serde(default)]
    pub(crate) repeated: u32,
    /// Whether the forms are random seeds, and not renamings and orders.
    pub(crate) are_seeds: bool,
    pub(crate) limit_seconds: f64,
    pub(crate) target_fails: u32,
    pub(crate) other_fails: u32,
    /// By Fisher's exact test, one-sided.
    pub(crate) significant: bool,
}

/// What the counts say of a difference.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Conclusion {
    Significant,
    /// All forms show it, but the script has too few different ones for a test.
    InEveryForm,
    UnstableInBoth,
    NotSignificant,
}

impl Comparison {
    pub(super) fn chance(&self) -> f64 {
        chance(self.target_fails, self.other_fails, self.forms)
    }

    pub(crate) fn conclude(&self) -> Conclusion {
        if self.significant {
            Conclusion::Significant
        } else if self.other_fails > 0 {
            Conclusion::UnstableInBoth
        } else if self.target_fails < self.forms {
            Conclusion::NotSignificant
        } else {
            Conclusion::InEveryForm
        }
    }

    /// How often the solver of this name and the other one succeed.
    pub(crate) fn describe_rates(&self, name: &str) -> String {
        let Comparison { other, forms, limit_seconds, target_fails, other_fails, .. } = self;
        format!(
            "of {forms} {}, {name} succeeds on {} and {other} on {} within {limit_seconds:.2} s ({})",
            self.name_forms(),
            forms - target_fails,
            forms - other_fails,
            self.describe_chance()
        )
    }

    fn name_forms(&self) -> &'static str {
        if self.are_seeds { "random seeds" } else { "renamings and orders" }
    }

    fn describe_chance(&self) -> String {
        if self.chance() < 0.001 { "p < 0.001".into() } else { format!("p = {:.3}", self.chance()) }
    }

    pub(crate) fn may_be_luck(&self) -> bool {
        matches!(self.conclude(), Conclusion::UnstableInBoth | Conclusion::NotSignificant)
    }
}

/// How likely the target has so many of all failures or more, if the versions do not differ.
fn chance(target_fails: u32, other_fails: u32, forms: u32) -> f64 {
    let [failures, forms] = [target_fails + other_fails, forms].map(u64::from);
    let distribution = Hypergeometric::new(2 * forms, failures, forms).ok();
    distribution.zip(target_fails.checked_sub(1)).map_or(1.0, |(it, fewer)| it.sf(u64::from(fewer)))
}

/// Sentences with the counts.
impl fmt::Display for Comparison {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Comparison { other, forms, repeated, limit_seconds, target_fails, other_fails, .. } =
            self;
        if *forms == 0 {
            return write!(
                f,
                "All {repeated} renamings and orders gave the same results as the script, with the \
                 same work in {other}."
            );
        }

        let changes = self.name_forms();
        let tried = forms + repeated;
        write!(
            f,
            "With the same {tried} {changes} and {} s each, ",
            round_seconds(*limit_seconds)
        )?;
        if *repeated > 0 {
            write!(f, "not counting {repeated} that repeat another run's work, ")?;
        }
        write!(f, "this version fails on {target_fails} and {other} on {other_fails}")?;

        match self.conclude() {
            Conclusion::InEveryForm => f.write_str(". That is too few for a statistical test."),
            _ => write!(f, " (Fisher's exact test: {}).", self.describe_chance()),
        }
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::defects::oracle::judge::{Difference, Judge, Strength};
    use crate::defects::oracle::scripted::Scripted;
    use msf_smt::smtlib::script::Script;
    use msf_solvers::solver::answer::Answer;
    use msf_solvers::solver::process::Interrupt;

    /// Compares a target without seeds to a version that does the same work on every form.
    fn compare(target: fn(&str) -> Answer) -> Comparison {
        let text = "(declare-const a Int)(declare-const p Bool)(assert (= p (> a 0)))(check-sat)";
        let other = Scripted::new("cvc5@1", |_| Answer::Sat)
            .printing("sat\n((\"resource::resourceUnitsUsed\" 9))");
        let target = Scripted::new("cvc5@2", target).ignoring_seeds();
        let script = Script::read(text);

        let difference = Difference::new(&script, &target, &other, Duration::from_secs(1));
        let strength = Strength::Statistical { least_forms: 0 };
        Judge::new(&Interrupt::new()).test_for_luck(&difference, strength).expect("runs").counts
    }

    #[test]
    fn forms_that_repeat_one_run_give_no_p_value() {
        let comparison = compare(|_| Answer::Timeout);

        assert_eq!((comparison.forms, comparison.repeated), (0, 10));
        assert!(!comparison.significant && !comparison.may_be_luck());
        assert!(!comparison.to_string().contains("p ="));
    }

    #[test]
    fn a_failure_on_each_of_too_few_forms_gives_no_p_value() {
        let few = Comparison { forms: 1, target_fails: 1, ..compare(|_| Answer::Timeout) };
        assert!(few.to_string().ends_with("on 0. That is too few for a statistical test."));
    }

    #[test]
    fn a_tiny_p_value_is_not_rounded_to_zero() {
        let clear =
            Comparison { forms: 10, target_fails: 10, significant: true, ..Comparison::default() };
        assert!(clear.to_string().ends_with("p < 0.001)."));
    }

    #[test]
    fn a_failure_that_needs_one_order_of_declarations_is_luck() {
        let comparison = compare(|text| {
            if text.find("Int") < text.find("Bool") { Answer::Timeout } else { Answer::Sat }
        });

        assert_eq!((comparison.forms, comparison.target_fails), (1, 0));
        assert!(comparison.may_be_luck());
    }

    #[test]
    fn the_chances_are_those_of_fishers_tea_tasting() {
        for (target, other, expected) in
            [(4, 0, 1.0 / 70.0), (3, 1, 17.0 / 70.0), (0, 0, 1.0), (4, 4, 1.0)]
        {
            assert!((chance(target, other, 4) - expected).abs() < 1e-9, "{target} {other}");
        }
    }
}
