//! Whether a slow script is a regression. One run of each version may be luck, so both get the same
//! forms of it.

use std::collections::HashSet;
use std::fmt;
use std::time::Duration;

use serde::{Deserialize, Serialize};
use statrs::distribution::{DiscreteCDF, Hypergeometric};

use super::OracleError;
use super::candidate::failing;
use super::forms::Form;
use super::performance::{Confirmed, RunRow, Step};
use super::prover::Prover;
use crate::smt::smtlib::script::{Command, Script};
use crate::smt::smtlib::symbol::Symbol;
use crate::solvers::evaluate::behaviour::work_in;
use crate::solvers::evaluate::individual::Timed;
use crate::solvers::solver::process::Interrupt;
use crate::solvers::solver::statistics::statistics;

/// The counts are tested after so many forms. Most scripts are settled by the first test.
const STAGES: [u32; 2] = [4, 10];
/// The level of each of the two tests, so that together they have 5 %.
const LEVEL: f64 = 0.025;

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

/// Two versions that are to be compared on a script.
pub(crate) struct Versions<'a> {
    pub(crate) target: &'a dyn Prover,
    pub(crate) other: &'a dyn Prover,
    /// CPU time of each run.
    pub(crate) limit: Duration,
    pub(crate) on_run: &'a dyn Fn(&Timed),
    /// Whether the budget is used up. The comparison then ends with its next test.
    pub(crate) is_over: &'a dyn Fn() -> bool,
    pub(crate) interrupt: &'a Interrupt,
}

/// What both versions did on one form.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct Trial {
    target_fails: bool,
    other_fails: bool,
    /// The counts of work of the target and the other version. A run that we stop prints none.
    work: [Option<u64>; 2],
}

impl Versions<'_> {
    /// The seed profile of `confirmed` is not run again. If its limit is higher, all runs get that.
    pub(crate) fn compare(
        mut self,
        script: &Script,
        confirmed: Option<&Confirmed>,
    ) -> Result<Comparison, OracleError> {
        let runs = confirmed.into_iter().flat_map(|it| &it.runs);
        let mut profile: Vec<&RunRow> =
            runs.filter(|row| matches!(row.step, Step::Profile(_))).collect();
        let least_forms = profile.len() as u32;
        let limit_of = |row: &&RunRow| Duration::from_secs_f64(row.limit_seconds);
        self.limit = self.limit.max(profile.last().map(limit_of).unwrap_or_default());
        profile.retain(|row| limit_of(row) == self.limit);

        let mut comparison = Comparison {
            other: self.other.name().to_owned(),
            are_seeds: self.target.reacts_to_seed(),
            limit_seconds: self.limit.as_secs_f64(),
            ..Comparison::default()
        };
        let script = self.asking_for_work(script);
        let mut scripts = vec![script.clone()];
        let mut trials = HashSet::new();
        if !comparison.are_seeds {
            trials.insert(self.run(&script, Form::ORIGINAL, None)?);
        }

        for number in 1..=STAGES[1] {
            let form = Form::testing_luck(number, self.target);
            let changed = form.script(&script).into_owned();
            let trial = if comparison.are_seeds {
                let known = profile.iter().find(|row| row.seed == Some(number));
                Some(self.run(&script, form, known.map(|row| &row.timed))?)
            } else if scripts.contains(&changed) {
                None
            } else {
                scripts.push(changed);
                let trial = self.run(&script, form, None)?;
                (trial.work == [None, None] || trials.insert(trial)).then_some(trial)
            };
            comparison.count(trial);

            let is_due = STAGES.contains(&number) && number >= least_forms.min(STAGES[1]);
            comparison.significant = is_due && comparison.chance() < LEVEL;
            if comparison.significant || (is_due && (self.is_over)()) {
                break;
            }
        }
        Ok(comparison)
    }

    /// CVC4 and cvc5 do the same work on many forms, and their statistics show that.
    fn asking_for_work(&self, script: &Script) -> Script {
        let mut asking = script.clone();
        if self.target.family().starts_with("cvc") {
            asking.commands.push(Command::Other(Symbol::new("(get-info :all-statistics)")));
        }
        asking
    }

    /// Runs both versions on a form; the target only if its run is not `known`.
    fn run(
        &self,
        script: &Script,
        form: Form,
        known: Option<&Timed>,
    ) -> Result<Trial, OracleError> {
        let run = |prover| -> Result<_, OracleError> {
            let reply = form.run(script, prover, self.limit, self.interrupt)?;
            (self.on_run)(&reply.timed);
            Ok((reply.timed, work_in(&statistics(&reply.output))))
        };

        let (target, target_work) = match known {
            Some(timed) => (timed.clone(), None),
            None => run(self.target)?,
        };
        let (other, other_work) = run(self.other)?;
        Ok(Trial {
            target_fails: failing(&target, self.limit).is_some(),
            other_fails: !other.answer.is_solved(),
            work: [target_work, other_work],
        })
    }
}

impl Comparison {
    /// `None` stands for a form that repeated a run.
    fn count(&mut self, trial: Option<Trial>) {
        let Some(trial) = trial else {
            self.repeated += 1;
            return;
        };
        self.forms += 1;
        self.target_fails += u32::from(trial.target_fails);
        self.other_fails += u32::from(trial.other_fails);
    }

    fn chance(&self) -> f64 {
        chance(self.target_fails, self.other_fails, self.forms)
    }

    /// Whether the difference is not significant, and some form removes it. A script can have too
    /// few different forms for a test, although all of them show the difference.
    pub(crate) fn may_be_luck(&self) -> bool {
        !self.significant && (self.target_fails < self.forms || self.other_fails > 0)
    }

    pub(crate) fn is_unstable_in_both(&self) -> bool {
        !self.significant && self.other_fails > 0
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

        let changes = if self.are_seeds { "random seeds" } else { "renamings and orders" };
        let tried = forms + repeated;
        write!(f, "With the same {tried} {changes} and {limit_seconds} s each, ")?;
        if *repeated > 0 {
            write!(f, "of which {repeated} repeat another run's work and do not count, ")?;
        }
        write!(f, "this version fails on {target_fails} and {other} on {other_fails}")?;

        if self.significant || self.may_be_luck() {
            write!(f, " (Fisher's exact test: p = {:.3}).", self.chance())
        } else {
            f.write_str(". That is too few for a statistical test.")
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::defects::oracle::scripted::Scripted;
    use crate::smt::smtlib::parser::{ParseOptions, parse};
    use crate::solvers::solver::answer::Answer;

    /// Compares a target without seeds to a version that does the same work on every form.
    fn compare(target: fn(&str) -> Answer) -> Comparison {
        compare_until(target, &|| false)
    }

    fn compare_until(target: fn(&str) -> Answer, is_over: &dyn Fn() -> bool) -> Comparison {
        let text = "(declare-const a Int)(declare-const p Bool)(assert (= p (> a 0)))(check-sat)";
        let other = Scripted::new("cvc5@1", |_| Answer::Sat)
            .printing("sat\n((\"resource::resourceUnitsUsed\" 9))");
        let versions = Versions {
            target: &Scripted::new("cvc5@2", target).ignoring_seeds(),
            other: &other,
            limit: Duration::from_secs(1),
            on_run: &|_| {},
            is_over,
            interrupt: &Interrupt::new(),
        };
        let script = parse(text, "", &ParseOptions::default()).expect("a script");
        versions.compare(&script, None).expect("a comparison")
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
    fn without_budget_the_first_test_is_the_last() {
        let comparison = compare_until(|_| Answer::Timeout, &|| true);
        assert_eq!(comparison.forms + comparison.repeated, STAGES[0]);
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
