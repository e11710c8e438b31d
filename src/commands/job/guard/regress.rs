//! `regress`: a quick pass or fail.

use std::io::Write;
use std::num::NonZeroUsize;
use std::path::PathBuf;

use serde_json::json;

use super::suite::Suite;
use crate::commands::exit::{self, Status};
use crate::commands::job::decisions::{DecisionsFile, in_force};
use crate::commands::job::solvers::provided;
use crate::defects::guard::test::{Outcome, Tested};
use crate::defects::oracle::prover::{InstalledProver, Prover};
use crate::report::junit::{self, Case, junit};
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::SolverSpec;
use msf_support::failure::{self, ChildFailed};
use msf_support::number::{counted, positive};
use msf_support::parallel;
use msf_support::storage::write_atomically;

/// The exit codes at which `git bisect run` skips a commit, and at which it stops.
const SKIP: i32 = 125;
const STOP: i32 = 128;

#[derive(Clone, Debug, clap::Args)]
#[command(after_help = "\
Examples:
  mulstringfuzz regress nights --target ./build/z3
  mulstringfuzz regress nights/1/defects/001 --target ./build/z3 --bisect")]
pub(crate) struct Regress {
    #[command(flatten)]
    suite: Suite,
    /// The solver under test: "NAME OPTION…", "NAME@VERSION OPTION…", or the path of an executable
    #[arg(long, value_name = "SOLVER")]
    target: SolverSpec,
    /// For `git bisect run`: exit with 125 if the solver is unusable or refuses a script, and with
    /// 128 on bad input
    #[arg(long)]
    bisect: bool,
    /// Also try up to eight more scripts of each defect
    #[arg(long)]
    witnesses: bool,
    /// Runs at once
    #[arg(
        long,
        short,
        value_name = "N",
        default_value = "1",
        value_parser = positive::<NonZeroUsize>
    )]
    jobs: NonZeroUsize,
    /// Write the results to this file as XML for CI services
    #[arg(long, value_name = "FILE")]
    junit: Option<PathBuf>,
    /// Print the results as JSON
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    decisions: DecisionsFile,
}

impl Regress {
    pub(crate) fn run(
        &self,
        interrupt: &Interrupt,
        output: &mut dyn Write,
    ) -> anyhow::Result<Status> {
        self.test_all(interrupt, output).map_err(|error| {
            let code = if exit::code(&error) == exit::NO_SOLVER { SKIP } else { STOP };
            if self.bisect && !interrupt.is_set() {
                ChildFailed { message: failure::message(&error), code: Some(code) }.into()
            } else {
                error
            }
        })
    }

    fn test_all(&self, interrupt: &Interrupt, output: &mut dyn Write) -> anyhow::Result<Status> {
        // `git bisect run` looks for the commit of a defect, whatever is decided on it.
        if !self.bisect {
            self.decisions.put_in_force()?;
        }
        let tests =
            self.suite.tests(self.witnesses, std::slice::from_ref(&self.target), interrupt)?;
        let target =
            InstalledProver::new(provided(&self.target, &self.suite.profiles()?, interrupt)?);
        let pool = msf_support::threads::thread_pool(self.jobs.get())?;
        let results: Vec<Tested> =
            pool.install(|| parallel::try_map(&tests, |test| test.run(&target, interrupt)))?;

        let mut counted_outcomes = Vec::new();
        let mut rows = Vec::new();
        let mut cases = Vec::new();
        for (test, Tested { outcome, detail, is_wrong, seconds }) in tests.iter().zip(results) {
            let name = &test.name;
            let decision = test.find_decision(in_force());
            // A wrong result on a slow defect's script has another cause.
            let excuse =
                decision.filter(|it| outcome != Outcome::Pass && !(is_wrong && it.cause.is_slow()));
            counted_outcomes.extend(excuse.is_none().then_some(outcome));

            if !self.json {
                let word = excuse.map_or(format!("{outcome:?}").to_uppercase(), |_| "KNOWN".into());
                let marked = decision.map_or_default(|it| format!("; marked: {it}"));
                writeln!(output, "{word:5} {name}: {detail} ({seconds:.2} s){marked}")?;
            }
            rows.push(json!({
                "name": name, "outcome": outcome, "detail": detail, "seconds": seconds,
                "decision": decision.map(ToString::to_string)
            }));

            let outcome = match excuse {
                Some(excuse) => junit::Outcome::Skipped(excuse.to_string()),
                None if outcome == Outcome::Pass => junit::Outcome::Passed,
                None => {
                    junit::Outcome::Failed { why: detail, text: test.file.display().to_string() }
                }
            };
            cases.push(Case { name: name.clone(), outcome });
        }

        let [passed, failed, errors] = [Outcome::Pass, Outcome::Fail, Outcome::Error]
            .map(|it| counted_outcomes.iter().filter(|&&outcome| outcome == it).count());
        let excused = tests.len() - counted_outcomes.len();
        if self.json {
            writeln!(
                output,
                "{:#}",
                json!({
                    "target": target.name(),
                    "passed": passed,
                    "failed": failed,
                    "errors": errors,
                    "excused": excused,
                    "tests": rows
                })
            )?;
        } else {
            writeln!(
                output,
                "{} passes {passed} of {}{}",
                target.name(),
                counted(tests.len(), "test"),
                if excused > 0 {
                    format!(", and is excused from {excused}")
                } else {
                    String::new()
                }
            )?;
        }
        self.junit
            .iter()
            .try_for_each(|file| write_atomically(file, junit("regress", &cases).as_bytes()))?;
        match (failed, errors) {
            (0, 0) => Ok(Status::Done),
            (0, _) if self.bisect => Err(failure::SolverUnusable(format!(
                "{} could not be tested",
                counted(errors, "script")
            ))
            .into()),
            _ => Ok(Status::DefectsFound),
        }
    }
}
