//! A solver's releases or commits, and the search through them for the first bad one of each test.
//! One build serves all tests.

mod commits;
mod git;
mod releases;

use super::bisection::{Bisection, Bounds, Order};
use super::test::{Outcome, Test};
use crate::defects::cause::Culprit;
pub(crate) use commits::{Build, Commits};
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::SolverSpec;
use msf_support::number::counted;
use msf_support::stderr::progress;
pub(crate) use releases::Releases;

/// If the first so many builds all fail, or all refuse a script, the commits are unlikely to be at
/// fault.
const MOST_FAILURES: usize = 4;

/// Finds a solver, and fetches it if necessary.
pub(crate) type Provide<'a> = &'a dyn Fn(&SolverSpec) -> anyhow::Result<Solver>;

/// The ends of a history, as the user names them.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Ends<'a> {
    pub(crate) good: &'a str,
    pub(crate) bad: &'a str,
}

#[derive(Clone, Debug)]
pub(crate) struct Revision {
    pub(crate) name: String,
    /// Of a commit.
    subject: Option<String>,
    is_merge: bool,
}

impl Revision {
    fn of_release(name: &str) -> Self {
        Revision { name: name.to_owned(), subject: None, is_merge: false }
    }
}

/// Releases or commits, oldest first.
pub(crate) trait History {
    fn revisions(&self) -> &[Revision];

    fn order(&self) -> Order;

    /// Whether a test can be run on a revision without a build.
    fn is_free(&self, _test: &Test, _revision: usize) -> bool {
        false
    }

    /// The outcome of each test; `Err` inside says why the revision is skipped.
    fn test(
        &mut self,
        revision: usize,
        tests: &[&Test],
        interrupt: &Interrupt,
    ) -> anyhow::Result<Result<Vec<Outcome>, String>>;

    fn builds(&self) -> usize {
        0
    }
}

/// What a bisection came to.
#[derive(Debug)]
pub(crate) struct Bisected<'a> {
    pub(crate) revisions: Vec<Revision>,
    pub(crate) verdicts: Vec<Verdict<'a>>,
    /// Revisions that were tested or skipped.
    pub(crate) tried: usize,
    pub(crate) builds: usize,
}

/// Since when a test fails.
#[derive(Debug)]
pub(crate) struct Verdict<'a> {
    pub(crate) test: &'a Test,
    /// The index of the first revision that fails it.
    pub(crate) first_bad: Option<usize>,
    /// `Err` says why there is none.
    pub(crate) culprit: Result<Culprit, String>,
}

pub(crate) fn bisect<'a>(
    history: &mut dyn History,
    tests: &'a [Test],
    interrupt: &Interrupt,
) -> anyhow::Result<Bisected<'a>> {
    let (revisions, order) = (history.revisions().to_vec(), history.order());
    let (mut bisection, mut tried) = (Bisection::new(tests.len(), revisions.len(), order), 0);
    let mut refusals = vec![Some(0); tests.len()];
    while let Some((revision, open)) =
        bisection.next(|test, revision| history.is_free(&tests[test], revision))
    {
        tried += 1;
        let open_tests: Vec<&Test> = open.iter().map(|&test| &tests[test]).collect();
        match history.test(revision, &open_tests, interrupt)? {
            Ok(outcomes) => {
                let count = |outcome| outcomes.iter().filter(|it| **it == outcome).count();
                let (name, scripts) = (&revisions[revision].name, counted(open.len(), "script"));
                let unjudged = match count(Outcome::Error) {
                    0 => String::new(),
                    errors => format!("; no verdict on {errors}"),
                };
                progress!("{name}: passes {} of {scripts}{unjudged}", count(Outcome::Pass));
                for (test, outcome) in open.into_iter().zip(outcomes) {
                    bisection.note(test, revision, outcome);
                    // A script that no build takes must not have all commits built.
                    refusals[test] = refusals[test]
                        .filter(|_| outcome == Outcome::Error && order == Order::Halving)
                        .map(|count| count + 1);
                    if refusals[test] == Some(MOST_FAILURES) {
                        (0..revisions.len())
                            .for_each(|it| bisection.note(test, it, Outcome::Error));
                    }
                }
            }
            Err(why) => {
                progress!("{}: skipped: {why}", revisions[revision].name);
                (0..tests.len()).for_each(|test| bisection.note(test, revision, Outcome::Error));
            }
        }
    }
    let verdict = |(index, test)| {
        let bounds = bisection.bounds(index);
        Verdict { test, first_bad: bounds.1, culprit: culprit(bounds, &revisions) }
    };
    let verdicts = tests.iter().enumerate().map(verdict).collect();
    Ok(Bisected { revisions, verdicts, tried, builds: history.builds() })
}

fn culprit(bounds: Bounds, revisions: &[Revision]) -> Result<Culprit, String> {
    let name = |index: usize| revisions[index].name.clone();
    match bounds {
        (Some(good), Some(bad)) => Ok(Culprit {
            last_good: name(good),
            skipped: (good + 1..bad).map(name).collect(),
            first_bad: name(bad),
            subject: revisions[bad].subject.clone(),
            is_merge: revisions[bad].is_merge,
        }),
        (None, Some(0)) => Err(format!("{} already fails, so try an older --good", name(0))),
        (None, Some(bad)) => Err(format!(
            "{} fails, and no earlier revision gave a verdict: repeat the command if the machine \
             was busy, or try an older --good",
            name(bad)
        )),
        (Some(good), None) => Err(format!("{} still passes", name(good))),
        (None, None) => Err("no revision could be tested; `regress` says why".to_owned()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn revisions_without_a_verdict_are_not_taken_for_bad_ones() {
        let revisions = ["a", "b"].map(Revision::of_release);
        let said = |bad| culprit((None, Some(bad)), &revisions).expect_err("no culprit");
        assert!(said(0).starts_with("a already fails"));
        assert!(said(1).starts_with("b fails, and no earlier revision gave a verdict"));
    }
}
