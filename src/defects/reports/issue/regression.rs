//! Whether a defect is a regression: what older versions of the target make of it, the reference
//! among them.

use std::fmt;

use super::Issue;
use crate::defects::matrix::Verdict;
use crate::defects::oracle::comparison::Comparison;
use crate::defects::oracle::performance::Step;
use crate::defects::reports::cause::Onset;
use crate::solvers::solver::profile::{Profiles, SolverSpec, Version};
use crate::support::markdown::plain;

/// The older versions that were asked, oldest first, each with its verdict and CPU seconds, if
/// these are known.
pub(crate) struct History {
    older: Vec<(Version, Verdict, Option<f64>)>,
    target: String,
    /// The solver without its version and options.
    name: String,
    /// The target's version, if its name has one.
    newest: Option<Version>,
    comparison: Option<Comparison>,
    is_answer_verified: bool,
}

impl Issue<'_> {
    /// `other_build` names a solver that is known to be of the target's family, which a path does
    /// not tell.
    pub(crate) fn history(
        &self,
        other_build: Option<&str>,
        comparison: Option<&Comparison>,
    ) -> History {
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
        let reference =
            self.confirmed.runs.iter().find(|row| matches!(row.step, Step::Reference(_)));
        let reference =
            reference.map(|row| (row.solver.as_str(), Verdict::Answers, row.timed.cpu_seconds));
        let asked =
            self.asked().map(|(name, cell)| (name, cell.verdict, cell.seconds)).chain(reference);
        let mut older: Vec<_> = asked
            .filter_map(|(name, verdict, seconds)| Some((older(name)?, verdict, Some(seconds))))
            .collect();
        older.sort_by(|one, other| one.0.cmp(&other.0));
        History {
            older,
            comparison: comparison.cloned(),
            is_answer_verified: self.confirmed.verification.is_verified(),
            name: target
                .as_ref()
                .filter(|it| !it.is_path())
                .map_or_else(|| "it".to_owned(), |it| it.name.clone()),
            newest: target.as_ref().and_then(|it| it.version.clone()),
            target: if target.is_some_and(|it| it.is_path()) {
                "this build".to_owned()
            } else {
                self.version()
            },
        }
    }
}

impl History {
    /// Adds the two releases that short runs have found.
    pub(crate) fn add(&mut self, Onset { good, bad, .. }: &Onset) {
        for (version, verdict) in [(good, Verdict::Answers), (bad, Verdict::Slow)] {
            if let Err(place) = self.older.binary_search_by(|(known, ..)| known.cmp(version))
                && self.newest.as_ref().is_none_or(|newest| version < newest)
            {
                self.older.insert(place, (version.clone(), verdict, None));
            }
        }
    }

    fn last_good(&self) -> Option<usize> {
        self.older.iter().rposition(|(_, verdict, _)| *verdict == Verdict::Answers)
    }

    pub(crate) fn is_regression(&self) -> bool {
        self.last_good().is_some() && self.comparison.as_ref().is_some_and(|it| !it.may_be_luck())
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
            return match self
                .older
                .iter()
                .map(|(version, ..)| version.as_str())
                .collect::<Vec<_>>()
                .join(", ")
                .as_str()
            {
                // CVC4 is no version of cvc5 here, although people call it so.
                "" => {
                    write!(
                        f,
                        "I don't know: no older version of {} was tried with these options.",
                        plain(&self.name)
                    )
                }
                asked => write!(f, "I don't know: none of {asked} answers."),
            };
        };
        let counts = self
            .comparison
            .as_ref()
            .map(|it| format!(" {}", plain(&it.to_string())))
            .unwrap_or_default();
        let verdict = match &self.comparison {
            None => "Perhaps, by single runs",
            Some(it) if it.significant => "Yes",
            Some(it) if !it.may_be_luck() => "Yes, in every form that was tried",
            Some(it) if it.is_unstable_in_both() => {
                return write!(f, "Not shown: the script is unstable in both versions.{counts}");
            }
            Some(_) => return write!(f, "Not shown: the difference is not significant.{counts}"),
        };
        let (good, _, seconds) = &self.older[last_good];
        let bad = self.older[last_good..]
            .iter()
            .find(|(_, verdict, _)| matches!(verdict, Verdict::Slow | Verdict::GivesUp));
        let bad = bad.map_or(self.target.as_str(), |(version, ..)| version.as_str());
        let seconds = seconds.map(|seconds| format!(" ({seconds:.2} s)")).unwrap_or_default();
        let has_same_number = self.newest.as_ref() == Some(good);
        let fails = if has_same_number {
            "has the same version number, and fails"
        } else {
            "is the next version tried that fails"
        };
        write!(f, "{verdict}. Last working version: {good}{seconds}; {bad} {fails}.{counts}")
    }
}
