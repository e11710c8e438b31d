//! `export`: regression tests for a solver's own suite.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Write;
use std::path::PathBuf;

use super::suite::Suite;
use crate::commands::job::decisions::{DecisionsFile, in_force};
use crate::commands::job::place::new_folder;
use crate::commands::job::solvers::{installed_verifiers, provided};
use crate::defects::guard::export::Format;
use crate::defects::guard::fitting::{Fitted, Fitting};
use crate::defects::guard::test::Test;
use crate::defects::oracle::each_query::AnswerCheck;
use crate::defects::oracle::model::remove_own_limits;
use crate::defects::oracle::prover::{InstalledProver, Prover};
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::{Profiles, SolverSpec};
use msf_solvers::solver::provision::{Cache, find};
use msf_support::number::counted;
use msf_support::stderr::say;
use msf_support::storage::write_atomically;

#[derive(Clone, Debug, clap::Args)]
#[command(after_help = "\
Examples:
  mulstringfuzz export nights/1 --format z3 --out new-tests
  mulstringfuzz export slow.smt2 --format cvc5 --reference cvc5@1.3.2 --target cvc5@1.4.2 --out \
                        new-tests")]
pub(crate) struct Export {
    #[command(flatten)]
    suite: Suite,
    /// The test suite to write for
    #[arg(long, value_enum)]
    format: Format,
    /// A good version of the suite's solver. Each test allows ten times its work [default: the
    /// defect's reference]
    #[arg(long, value_name = "SOLVER")]
    reference: Option<SolverSpec>,
    /// A bad version: a test that it passes gets a warning [default: the defect's target]
    #[arg(long, value_name = "SOLVER")]
    target: Option<SolverSpec>,
    /// A new folder for the tests
    #[arg(long, short, value_name = "DIR")]
    out: PathBuf,
    #[command(flatten)]
    decisions: DecisionsFile,
}

impl Export {
    fn good_version<'a>(&'a self, test: &'a Test) -> Option<&'a SolverSpec> {
        self.reference.as_ref().or(test.answered_by.as_ref())
    }

    fn bad_version<'a>(&'a self, test: &'a Test) -> Option<&'a SolverSpec> {
        self.target.as_ref().or(test.found_in.as_ref())
    }

    /// The tests' good and bad versions by name, if they are installed and of the suite's solver.
    fn find_versions(
        &self,
        tests: &[Test],
        suite: &str,
        profiles: &Profiles,
        cache: &Cache,
    ) -> BTreeMap<String, InstalledProver> {
        let specs = tests.iter().flat_map(|test| [self.good_version(test), self.bad_version(test)]);
        let specs: BTreeMap<String, &SolverSpec> =
            specs.flatten().map(|spec| (spec.to_string(), spec)).collect();

        let mut versions = BTreeMap::new();
        for (name, spec) in specs {
            if let Ok(solver) = find(spec, profiles, cache)
                && solver.profile.family().starts_with(suite)
            {
                versions.insert(name, InstalledProver::new(solver));
            }
        }
        versions
    }

    /// Says what is wrong with a test, and on which version it was not tried.
    fn warn(&self, fitting: &Fitting<'_>, fitted: &Fitted, suite: &str) {
        let Fitting { test, good, bad, .. } = fitting;
        let name = &test.name;
        for warning in &fitted.warnings {
            say!("warning: the test of {name}: {warning}");
        }

        if good.is_none() && self.good_version(test).is_some() {
            say!(
                "warning: the test of {name} has no limit on the work, so a slow solver may pass \
                 it; --reference names a version of {suite} that answers it"
            );
        }
        if bad.is_none() {
            say!(
                "note: the test of {name} was not tried on a bad version of {suite}; --target \
                 names one"
            );
        }
    }

    pub(crate) fn run(&self, interrupt: &Interrupt, output: &mut dyn Write) -> anyhow::Result<()> {
        self.decisions.put_in_force()?;
        let mut tests = self.suite.tests(false, &[], interrupt)?;
        tests.retain(|test| {
            let decision = test.find_decision(in_force()).filter(|it| !it.awaits_fix());
            decision.inspect(|it| say!("note: {} is left out: {it}", test.name)).is_none()
        });

        // They would cancel the limits that a test gets here.
        for test in &mut tests {
            remove_own_limits(&mut test.script);
        }

        let (profiles, cache) = (self.suite.profiles()?, Cache::locate()?);
        let verifiers: Vec<_> =
            installed_verifiers(&profiles, &cache).map(InstalledProver::new).collect();
        let provers: Vec<&dyn Prover> = verifiers.iter().map(|it| it as &dyn Prover).collect();
        let suite = if self.format == Format::Z3 { "z3" } else { "cvc5" };
        let own = verifiers.iter().find(|it| it.solver().spec.name == suite);
        for named in self.reference.iter().chain(&self.target) {
            let is_own = provided(named, &profiles, interrupt)?.profile.family().starts_with(suite);
            anyhow::ensure!(is_own, "{named} is no version of {suite}, whose suite --format names");
        }
        let versions = self.find_versions(&tests, suite, &profiles, &cache);
        let version = |spec: Option<&SolverSpec>| versions.get(&spec?.to_string());
        let advice = if ["z3", "cvc5"]
            .iter()
            .all(|name| verifiers.iter().any(|it| it.solver().spec.name == *name))
        {
            "if you know it, add a line `; EXPECT: ANSWER` for each query to a copy"
        } else {
            "`mulstringfuzz setup z3 cvc5` installs more solvers, or add a line `; EXPECT: ANSWER` \
             for each query to a copy"
        };
        new_folder(&self.out)?;
        let mut names = BTreeSet::new();
        for test in &tests {
            let check = AnswerCheck { provers: &provers, limit: test.limit, interrupt };
            let answers = if test.expected.is_empty() {
                Err("it has no query whose answer a test could expect".to_owned())
            } else if !test.fits(self.format) {
                Err("its answers may depend on its COMMAND-LINE".to_owned())
            } else if own.map_or(Ok(false), |own| test.is_foreign_to(own, interrupt))? {
                Err(format!("{suite} cannot read it"))
            } else {
                let answers = test.verified_answers(check)?;
                answers.ok_or_else(|| format!("its answer cannot be verified; {advice}"))
            };
            let answers = match answers {
                Ok(answers) => answers,
                Err(why) => {
                    say!("warning: {} is left out, because {why}", test.name);
                    continue;
                }
            };

            let fitting = Fitting {
                test,
                format: self.format,
                answers: &answers,
                found_in: test.found_in.as_ref().or(self.target.as_ref()),
                good: version(self.good_version(test)),
                bad: version(self.bad_version(test)),
                check,
            };
            let Some(fitted) = fitting.fit()? else {
                say!(
                    "warning: {} is left out, because it needs its own names or literals, which \
                     may be private",
                    test.name
                );
                continue;
            };
            self.warn(&fitting, &fitted, suite);

            let name = fitted.name;
            for (ending, text) in fitted.test.files() {
                write_atomically(&self.out.join(format!("{name}.{ending}")), text.as_bytes())?;
            }
            writeln!(output, "{}.smt2: {}", self.out.join(&name).display(), test.name)?;
            names.insert(name);
        }
        anyhow::ensure!(tests.is_empty() || !names.is_empty(), "no test was written");
        let tests = counted(names.len(), "test");
        if self.format == Format::Z3 {
            return Ok(writeln!(output, "{tests} for regressions/smt2/ of Z3Prover/z3test")?);
        }
        writeln!(
            output,
            "{tests} for test/regress/cli/regress1/; add these lines to regress_1_tests in \
             test/regress/cli/CMakeLists.txt:"
        )?;
        Ok(names.iter().try_for_each(|name| writeln!(output, "  regress1/{name}.smt2"))?)
    }
}
