//! `bisect`: the first bad release or commit of each script. One build serves all scripts.

mod commits;
mod releases;
mod stores;

use std::collections::BTreeMap;
use std::io::Write;
use std::path::PathBuf;
use std::time::Duration;

use serde_json::json;

use super::suite::Suite;
use crate::defects::guard::bisection::{Bisection, Finding, Order};
use crate::defects::guard::test::{Outcome, Test};
use crate::defects::reports::Culprit;
use crate::solvers::solver::process::Interrupt;
use crate::support::duration::parse_duration;
use crate::support::number::counted;
use crate::support::stderr::progress;

#[derive(Clone, Debug, clap::Args)]
#[command(after_help = "\
Examples:
  mulstringfuzz bisect nights/1 --good z3@4.8.17 --bad z3@5.5.0
  mulstringfuzz bisect nights/1 --good z3-5.4.2 --bad HEAD --build 'cmake -B build && make -C build' --target build/z3")]
pub(crate) struct Bisect {
    #[command(flatten)]
    suite: Suite,
    /// The good version: NAME@VERSION, or with --build a git revision
    #[arg(long, value_name = "REVISION")]
    good: String,
    /// The bad version. Solver options given here apply to all versions
    #[arg(long, value_name = "REVISION")]
    bad: String,
    /// The shell command that builds the solver. It runs in a clone, so your working tree stays as it is
    #[arg(long, value_name = "COMMAND", requires = "target", help_heading = "Commits")]
    build: Option<String>,
    /// The executable that the build produces, relative to the top of the repository: "PATH OPTION…"
    #[arg(long, value_name = "SOLVER", requires = "build", help_heading = "Commits")]
    target: Option<String>,
    /// The git repository
    #[arg(long, value_name = "DIR", default_value = ".", requires = "build", help_heading = "Commits")]
    repo: PathBuf,
    /// Elapsed time after which a build counts as broken
    #[arg(long, value_name = "TIME", default_value = "4h", value_parser = parse_duration, help_heading = "Commits")]
    build_limit: Duration,
    /// Where the clone, the builds and the results are kept for the next call [default: bisect/ in the cache folder]
    #[arg(long, value_name = "DIR", requires = "build", help_heading = "Commits")]
    work: Option<PathBuf>,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
}

#[derive(Clone, Debug)]
struct Revision {
    name: String,
    /// Of a commit.
    subject: Option<String>,
}

/// Releases or commits, oldest first.
trait History {
    fn revisions(&self) -> &[Revision];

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

impl Bisect {
    pub(crate) fn run(&self, interrupt: &Interrupt, output: &mut dyn Write) -> anyhow::Result<()> {
        let tests = self.suite.tests(true)?;
        let (mut history, order): (Box<dyn History>, _) = match self.build.as_deref().zip(self.target.as_deref()) {
            Some((build, target)) => {
                (Box::new(commits::Commits::open(self, build, target, interrupt)?), Order::Halving)
            }
            None => (Box::new(releases::Releases::of(self, interrupt)?), Order::OldestFirst),
        };
        let revisions = history.revisions().to_vec();
        let (mut bisection, mut tried) = (Bisection::new(tests.len(), revisions.len(), order), 0);
        let mut refusals = vec![Some(0); tests.len()];
        while let Some((revision, open)) = bisection.next(|test, revision| history.is_free(&tests[test], revision)) {
            tried += 1;
            match history.test(revision, &open.iter().map(|&test| &tests[test]).collect::<Vec<_>>(), interrupt)? {
                Ok(outcomes) => {
                    progress!(
                        "{}: passes {} of {}",
                        revisions[revision].name,
                        outcomes.iter().filter(|it| **it == Outcome::Pass).count(),
                        counted(open.len(), "script")
                    );
                    for (test, outcome) in open.into_iter().zip(outcomes) {
                        bisection.note(test, revision, outcome);
                        // A script that no build takes must not have all commits built.
                        refusals[test] = refusals[test]
                            .filter(|_| outcome == Outcome::Error && order == Order::Halving)
                            .map(|count| count + 1);
                        if refusals[test] == Some(commits::MOST_FAILURES) {
                            (0..revisions.len()).for_each(|it| bisection.note(test, it, Outcome::Error));
                        }
                    }
                }
                Err(why) => {
                    progress!("{}: skipped: {why}", revisions[revision].name);
                    (0..tests.len()).for_each(|test| bisection.note(test, revision, Outcome::Error));
                }
            }
        }
        let findings: Vec<(&Test, Finding)> =
            tests.iter().enumerate().map(|(index, test)| (test, bisection.finding(index))).collect();
        self.print(&findings, &revisions, (tried, history.builds()), output)?;
        stores::record(findings.iter().filter_map(|&(test, finding)| Some((test, culprit(finding, &revisions).ok()?))))
    }

    fn print(
        &self,
        findings: &[(&Test, Finding)],
        revisions: &[Revision],
        (tried, builds): (usize, usize),
        output: &mut dyn Write,
    ) -> std::io::Result<()> {
        let (mut groups, mut rows) = (BTreeMap::<_, Vec<&str>>::new(), Vec::new());
        for &(test, finding) in findings {
            let culprit = culprit(finding, revisions);
            let bad = if let Finding::Between(_, bad) | Finding::BadFrom(bad) = finding { Some(bad) } else { None };
            let words = culprit.as_ref().map_or_else(Clone::clone, ToString::to_string);
            rows.push(json!({ "name": test.name, "first_bad": bad.map(|it| &revisions[it].name), "culprit": culprit.as_ref().ok(), "result": words }));
            groups.entry((culprit.is_err(), bad, words)).or_default().push(&test.name);
        }
        if self.json {
            return writeln!(
                output,
                "{:#}",
                json!({ "revisions": revisions.len(), "tried": tried, "builds": builds, "tests": rows })
            );
        }
        for ((.., words), names) in &groups {
            writeln!(output, "{words}\n  {}", names.join("\n  "))?;
        }
        let builds = self.build.as_ref().map(|_| format!(", {}", counted(builds, "new build"))).unwrap_or_default();
        writeln!(
            output,
            "{}: tried {tried} of {}{builds}",
            counted(findings.len(), "script"),
            counted(revisions.len(), "revision")
        )
    }
}

/// `Err` says why there is none.
fn culprit(finding: Finding, revisions: &[Revision]) -> Result<Culprit, String> {
    let name = |index: usize| revisions[index].name.clone();
    match finding {
        Finding::Between(good, bad) => Ok(Culprit {
            last_good: name(good),
            skipped: (good + 1..bad).map(name).collect(),
            first_bad: name(bad),
            subject: revisions[bad].subject.clone(),
        }),
        Finding::BadFrom(bad) => Err(format!("{} already fails, so try an older --good", name(bad))),
        Finding::GoodUntil(good) => Err(format!("{} still passes", name(good))),
        Finding::Untested => Err("no revision could be tested; `regress` says why".to_owned()),
    }
}
