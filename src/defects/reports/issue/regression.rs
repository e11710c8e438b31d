//! Whether a defect is a regression: what older versions of the target make of it, the reference
//! among them.

use std::fmt;

use super::Issue;
use crate::defects::cause::Onset;
use crate::defects::matrix::Verdict;
use crate::defects::oracle::comparison::{Comparison, Conclusion};
use msf_solvers::solver::profile::{Profiles, SolverSpec, Version};
use msf_support::markdown::plain;
use msf_support::order::Order;

/// What an older version made of the script.
struct Trial {
    version: Version,
    verdict: Verdict,
    /// CPU seconds; `None` for a short run, whose time is not kept.
    seconds: Option<f64>,
}

/// What shows that the difference to an older version is no luck.
#[derive(Clone)]
pub(crate) enum Basis {
    SingleRuns,
    /// Only the target's time follows a law over several sizes.
    Law,
    /// Both versions ran the same forms.
    Forms(Comparison),
}

pub(crate) struct History {
    /// The oldest comes first.
    older: Vec<Trial>,
    target: String,
    /// The solver without its version and options.
    name: String,
    /// The target's version, if its name has one.
    newest: Option<Version>,
    basis: Basis,
    is_answer_verified: bool,
}

impl Issue<'_> {
    /// `other_build` names a solver that is known to be of the target's family, which a path does
    /// not tell.
    pub(crate) fn history(&self, other_build: Option<&str>, basis: Basis) -> History {
        let (target, profiles) =
            (SolverSpec::parse(&self.confirmed.target).ok(), Profiles::built_in());
        let older = |name: &str| {
            let (target, other) = (target.as_ref()?, SolverSpec::parse(name).ok()?);
            let is_of_family = other.name == target.name
                || other_build == Some(name)
                || profiles.get(&other).is_ok_and(|(profile, _)| profile.family() == self.family);
            let is_run_alike =
                other.arguments().eq(target.arguments()) && other.tactic() == target.tactic();
            // A build keeps the number of the last release until the next one.
            let [theirs, ours] =
                [&other, target].map(|it| it.version.as_ref().map(Version::without_commit));
            let is_older = theirs < ours || (theirs == ours && target.is_path());
            other.version.filter(|_| is_of_family && is_run_alike && is_older)
        };
        let reference = self.reference_row();
        let reference =
            reference.map(|row| (row.solver.as_str(), Verdict::Answers, row.timed.cpu_seconds));
        let asked =
            self.asked().map(|(name, cell)| (name, cell.verdict, cell.seconds)).chain(reference);
        let mut older: Vec<_> = asked
            .filter_map(|(name, verdict, seconds)| {
                Some(Trial { version: older(name)?, verdict, seconds: Some(seconds) })
            })
            .collect();
        older.order_by(|one, other| one.version.cmp(&other.version));

        let is_build = target.as_ref().is_some_and(SolverSpec::is_path);
        History {
            older,
            basis,
            is_answer_verified: self.confirmed.verification.is_verified(),
            name: target.as_ref().filter(|_| !is_build).map_or("it", |it| &it.name).to_owned(),
            newest: target.and_then(|it| it.version),
            target: if is_build { "this build".to_owned() } else { self.version() },
        }
    }
}

impl History {
    /// Adds the two releases that short runs have found.
    pub(crate) fn add(&mut self, Onset { good, bad, .. }: &Onset) {
        for (version, verdict) in [(good, Verdict::Answers), (bad, Verdict::Slow)] {
            if let Err(place) = self.older.binary_search_by(|known| known.version.cmp(version))
                && self.newest.as_ref().is_none_or(|newest| version < newest)
            {
                self.older
                    .insert(place, Trial { version: version.clone(), verdict, seconds: None });
            }
        }
    }

    fn last_good(&self) -> Option<usize> {
        self.older.iter().rposition(|trial| trial.verdict == Verdict::Answers)
    }

    /// Names the first version that fails after the one at `last_good`.
    fn describe_first_bad(&self, last_good: usize) -> String {
        let fails = |trial: &&Trial| matches!(trial.verdict, Verdict::Slow | Verdict::GivesUp);
        let has_same_number = self.newest.as_ref() == Some(&self.older[last_good].version);

        match self.older[last_good..].iter().find(fails) {
            Some(Trial { version, seconds: None, .. }) => {
                format!("{version} is the next version tried that gives no answer in a short run")
            }
            None if has_same_number => {
                format!("{} has the same version number, and fails", self.target)
            }
            next => {
                let version = next.map_or(self.target.as_str(), |it| it.version.as_str());
                format!("{version} is the next version tried that fails")
            }
        }
    }

    pub(crate) fn is_regression(&self) -> bool {
        let is_no_luck = match &self.basis {
            Basis::SingleRuns => false,
            Basis::Law => true,
            Basis::Forms(comparison) => !comparison.may_be_luck(),
        };
        self.last_good().is_some() && is_no_luck
    }
}

impl fmt::Display for History {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !self.is_answer_verified {
            return f.write_str(
                "Did an older version do better? I don't know: a quick answer may be a wrong one.",
            );
        }

        f.write_str("Is this a regression? ")?;
        let Some(last_good) = self.last_good() else {
            let asked: Vec<&str> = self.older.iter().map(|it| it.version.as_str()).collect();
            if !asked.is_empty() {
                return write!(f, "I don't know: none of {} answers.", asked.join(", "));
            }

            // CVC4 is no version of cvc5 here, although people call it so.
            let name = plain(&self.name);
            return write!(
                f,
                "I don't know: no older version of {name} was tried with these options."
            );
        };
        let counts = match &self.basis {
            Basis::Forms(comparison) => format!(" {}", plain(&comparison.to_string())),
            Basis::SingleRuns | Basis::Law => String::new(),
        };
        let verdict = match &self.basis {
            Basis::SingleRuns => "Perhaps, by single runs",
            Basis::Law => "Yes, by the times at several sizes",
            Basis::Forms(comparison) => match comparison.conclude() {
                Conclusion::Significant => "Yes",
                Conclusion::InEveryForm => "Yes, in every form that was tried",
                Conclusion::UnstableInBoth => {
                    return write!(
                        f,
                        "Not shown: the script is unstable in both versions.{counts}"
                    );
                }
                Conclusion::NotSignificant => {
                    return write!(f, "Not shown: the difference is not significant.{counts}");
                }
            },
        };

        let Trial { version: good, seconds, .. } = &self.older[last_good];
        let seconds = seconds.map_or_default(|seconds| format!(" ({seconds:.2} s)"));
        let bad = self.describe_first_bad(last_good);
        write!(f, "{verdict}. Last working version: {good}{seconds}; {bad}.{counts}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn describe_law(older: &[&str]) -> (bool, String) {
        let answers = |version: &&str| Trial {
            version: version.parse().expect("a version"),
            verdict: Verdict::Answers,
            seconds: Some(0.02),
        };
        let history = History {
            older: older.iter().map(answers).collect(),
            target: "5.5.0".to_owned(),
            name: "z3".to_owned(),
            newest: "5.5.0".parse().ok(),
            basis: Basis::Law,
            is_answer_verified: true,
        };

        (history.is_regression(), history.to_string())
    }

    #[test]
    fn a_law_is_a_regression_only_against_an_older_version() {
        let (is_regression, text) = describe_law(&["5.4.2"]);
        assert!(is_regression && text.contains("Yes, by the times at several sizes"), "{text}");

        let (is_regression, text) = describe_law(&[]);
        assert!(!is_regression && text.contains("I don't know"), "{text}");
    }
}
