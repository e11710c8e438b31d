//! `bisect`: the first bad release or commit of each script.

mod stores;

use std::collections::BTreeMap;
use std::io::Write;
use std::path::PathBuf;
use std::time::Duration;

use serde_json::json;

use super::suite::Suite;
use crate::commands::job::solvers::provided;
use crate::defects::guard::history::{
    Bisected, Build, Commits, Ends, History, Releases, Verdict, bisect,
};
use crate::defects::oracle::prover::InstalledProver;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::SolverSpec;
use msf_support::duration::parse_duration;
use msf_support::note;
use msf_support::number::counted;

#[derive(Clone, Debug, clap::Args)]
#[command(after_help = "\
Examples:
  mulstringfuzz bisect nights/1 --good z3@4.8.17 --bad z3@5.5.0
  mulstringfuzz bisect nights/1 --good z3-5.4.2 --bad HEAD --build 'cmake -B build && make -C \
                        build' --target build/z3")]
pub(crate) struct Bisect {
    #[command(flatten)]
    suite: Suite,
    /// The good version: NAME@VERSION, or with --build a git revision
    #[arg(long, value_name = "REVISION")]
    good: String,
    /// The bad version. Solver options given here apply to all versions
    #[arg(long, value_name = "REVISION")]
    bad: String,
    /// The shell command that builds the solver. It runs in a clone, so your working tree stays as
    /// it is
    #[arg(long, value_name = "COMMAND", requires = "target", help_heading = "Commits")]
    build: Option<String>,
    /// The executable that the build produces, relative to the top of the repository: "PATH
    /// OPTION…"
    #[arg(long, value_name = "SOLVER", requires = "build", help_heading = "Commits")]
    target: Option<String>,
    /// The git repository
    #[arg(
        long,
        value_name = "DIR",
        default_value = ".",
        requires = "build",
        help_heading = "Commits"
    )]
    repo: PathBuf,
    /// Elapsed time after which a build counts as broken
    #[arg(
        long,
        value_name = "TIME",
        default_value = "4h",
        value_parser = parse_duration,
        help_heading = "Commits"
    )]
    build_limit: Duration,
    /// Where the clone, the builds and the results are kept for the next call [default: bisect/ in
    /// the cache folder]
    #[arg(long, value_name = "DIR", requires = "build", help_heading = "Commits")]
    work: Option<PathBuf>,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
}

impl Bisect {
    pub(crate) fn run(&self, interrupt: &Interrupt, output: &mut dyn Write) -> anyhow::Result<()> {
        let mut tests = self.suite.tests(true, &[], interrupt)?;
        let profiles = self.suite.profiles()?;
        let provide = |spec: &SolverSpec| provided(spec, &profiles, interrupt);
        let ends = Ends { good: &self.good, bad: &self.bad };
        let mut history: Box<dyn History> = match self.build.as_deref().zip(self.target.as_deref())
        {
            Some((command, target)) => {
                let (repo, work) = (self.repo.as_path(), self.work.as_deref());
                let build = Build { repo, command, target, limit: self.build_limit, work };
                Box::new(Commits::open(build, ends, &provide, interrupt)?)
            }
            None => Box::new(Releases::of(ends, &profiles, &provide, interrupt)?),
        };
        if self.build.is_none() {
            let options = SolverSpec::parse(&self.bad)?.options;
            let good = provide(&SolverSpec { options, ..self.good.parse()? })?;
            let good = InstalledProver::new(good);
            for test in &mut tests {
                if test.expect_answers_of(&good, interrupt)? {
                    note::once(&format!(
                        "where a script states no answer, that of {} counts",
                        self.good
                    ));
                }
            }
        }

        let bisected = bisect(history.as_mut(), &tests, interrupt)?;
        self.print(&bisected, output)?;
        stores::record(&bisected.verdicts)
    }

    fn print(&self, bisected: &Bisected<'_>, output: &mut dyn Write) -> std::io::Result<()> {
        let Bisected { revisions, verdicts, tried, builds } = bisected;
        let (mut groups, mut rows) = (BTreeMap::<_, Vec<&str>>::new(), Vec::new());
        for Verdict { test, first_bad: bad, culprit } in verdicts {
            let words = culprit.as_ref().map_or_else(Clone::clone, ToString::to_string);
            rows.push(json!({
                "name": test.name,
                "first_bad": bad.map(|it| &revisions[it].name),
                "culprit": culprit.as_ref().ok(),
                "result": words
            }));
            groups.entry((culprit.is_err(), bad, words)).or_default().push(&test.name);
        }
        if self.json {
            return writeln!(
                output,
                "{:#}",
                json!({
                    "revisions": revisions.len(), "tried": tried, "builds": builds, "tests": rows
                })
            );
        }
        for ((.., words), names) in &groups {
            writeln!(output, "{words}\n  {}", names.join("\n  "))?;
        }
        let builds =
            self.build.as_ref().map_or_default(|_| format!(", {}", counted(*builds, "new build")));
        writeln!(
            output,
            "{}: tried {tried} of {}{builds}",
            counted(verdicts.len(), "script"),
            counted(revisions.len(), "revision")
        )
    }
}
