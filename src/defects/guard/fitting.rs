//! Fits an exported test to a good and a bad version of the solver, by running its file on both.
//! The suites wait for minutes and limit no memory, so the test must bring its own limits.

use std::collections::BTreeMap;

use super::export::Format;
use super::suite_test::{PATIENCE_SECONDS, SuiteTest, Trial};
use super::test::Test;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::all_commands::AllCommands;
use crate::defects::oracle::commands::further_commands;
use crate::defects::oracle::each_query::AnswerCheck;
use crate::defects::oracle::judge::Judge;
use crate::defects::oracle::judge::thresholds::MUCH_MEMORY;
use crate::defects::oracle::optima::ask_for_optima;
use crate::defects::oracle::prover::{InstalledProver, Prover};
use msf_smt::anonymous::{Renaming, Values, find_needed_values};
use msf_smt::smtlib::canonical::canonical_hash;
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::template::Template;
use msf_solvers::evaluate::behaviour::work_in;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::profile::SolverSpec;
use msf_solvers::solver::statistics::statistics;

/// A test allows so many times the work of the good version, and at least the least, so that later
/// versions have room.
const WORK_FACTOR: u64 = 10;
const LEAST_WORK: u64 = 100_000;
/// The same for memory. A defect takes ten times the good version's, and a gigabyte.
const MEMORY_FACTOR: u64 = 5;
const LEAST_MEGABYTES: u64 = 256;
/// The factors by which a script grows until the bad version fails its test.
const LARGER: [u32; 3] = [2, 4, 8];

/// A test to write, and what its runs have shown.
pub(crate) struct Fitted {
    /// The name of its files. Numbers of defects repeat from run to run, and the tests of all runs
    /// go into one suite.
    pub(crate) name: String,
    pub(crate) test: SuiteTest,
    /// Clauses that say what is wrong with it.
    pub(crate) warnings: Vec<String>,
}

/// The versions that were seen to pass a test.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Passing {
    Both,
    OnlyGood,
    NotGood,
}

pub(crate) struct Fitting<'a> {
    pub(crate) test: &'a Test,
    pub(crate) format: Format,
    /// The right answer to each query.
    pub(crate) answers: &'a [Answer],
    /// The solver whose options the test gets.
    pub(crate) found_in: Option<&'a SolverSpec>,
    pub(crate) good: Option<&'a InstalledProver>,
    pub(crate) bad: Option<&'a InstalledProver>,
    /// Verifies the answers of a copy with other values.
    pub(crate) check: AnswerCheck<'a>,
}

impl Fitting<'_> {
    /// `None` if the test needs the user's words.
    pub(crate) fn fit(&self) -> anyhow::Result<Option<Fitted>> {
        let slow = self.cut_to_slow_command()?;
        let script = slow.clone().unwrap_or_else(|| self.test.queries_alone().into_owned());
        let Some((mut fitted, passing)) = self.fit_renamed(&script)? else { return Ok(None) };
        if passing == Passing::Both
            && let Some(guarding) = self.fit_harder(&script)?
        {
            fitted = guarding;
        }

        let is_untried = self.good.is_none() || self.bad.is_none();
        if is_untried && self.test.found_in.is_some() && script != self.test.script {
            let lack = "it lacks the commands beside the queries, which need both versions";
            fitted.warnings.insert(0, lack.to_owned());
        }
        Ok(Some(fitted))
    }

    /// A test that guards, for a script that both versions pass. A wrong optimum shows only if it is
    /// printed, and a time that grows with size may still be within a suite's patience.
    fn fit_harder(&self, script: &Script) -> anyhow::Result<Option<Fitted>> {
        let mut asking = script.clone();
        ask_for_optima(&mut asking);
        if asking != *script
            && let Some((guarding, Passing::OnlyGood)) = self.fit_renamed(&asking)?
        {
            return Ok(Some(guarding));
        }

        for larger in enlarge(script) {
            match self.fit_renamed(&larger)? {
                Some((_, Passing::Both)) => {}
                Some((guarding, Passing::OnlyGood)) => return Ok(Some(guarding)),
                Some((_, Passing::NotGood)) | None => break,
            }
        }
        Ok(None)
    }

    /// The test without the user's words. `None` if it tells the versions apart only with them.
    fn fit_renamed(&self, script: &Script) -> anyhow::Result<Option<(Fitted, Passing)>> {
        let mut renaming = Renaming::default();
        if renaming.rename_script(script).is_none() {
            return Ok(None);
        }
        if self.test.is_generated || !renaming.has_met_words() {
            return self.fit_script(script).map(Some);
        }

        let mut tried = BTreeMap::new();
        let needed = find_needed_values(renaming.values(), |kept| {
            let fitted = self.fit_copy(script, kept)?;
            let guards = matches!(fitted, Some((_, Passing::OnlyGood)));
            tried.insert(kept.clone(), fitted);
            anyhow::Ok(guards)
        })?;

        // If no copy tells the versions apart, the test keeps only the values that its answers need.
        let keeps_answers = |kept: &Values| {
            if !tried.contains_key(kept) {
                tried.insert(kept.clone(), self.fit_copy(script, kept)?);
            }
            anyhow::Ok(tried[kept].is_some())
        };
        let kept = match needed {
            None => find_needed_values(renaming.values(), keeps_answers)?,
            found => found,
        };

        let Some(kept) = &kept else { return Ok(None) };
        let Some((fitted, passing)) = tried.remove(kept).flatten() else { return Ok(None) };
        let needs_original = passing != Passing::OnlyGood
            && self.good.is_some()
            && self.fit_script(script)?.1 == Passing::OnlyGood;
        Ok((!needs_original).then_some((fitted, passing)))
    }

    /// The test with only these of the user's values. `None` if its answers are others then.
    fn fit_copy(
        &self,
        script: &Script,
        kept: &Values,
    ) -> anyhow::Result<Option<(Fitted, Passing)>> {
        let mut renaming = Renaming::keeping(kept);
        let Some(renamed) = renaming.rename_script(script) else { return Ok(None) };
        let kept_values = renaming.name_kept_values();
        if !self.test.keeps_answers(&mut renaming, self.answers, self.check)? {
            return Ok(None);
        }

        let (mut fitted, passing) = self.fit_script(&renamed)?;
        fitted.warnings.extend(kept_values.map(|it| format!("it keeps these values: {it}")));
        Ok(Some((fitted, passing)))
    }

    fn fit_script(&self, script: &Script) -> anyhow::Result<(Fitted, Passing)> {
        let name = format!("fuzz-{:08x}", canonical_hash(script) as u32);
        let mut fitted = Fitted { name, test: self.draft(script)?, warnings: Vec::new() };

        if self.format == Format::Z3 && script.commands.iter().any(has_timed_tactic) {
            fitted.warnings.push("its tactic `try-for` depends on the clock".to_owned());
        }

        let good_run = match self.good {
            Some(good) if self.may_print_optima(good, script)? => {
                self.fit_to_good(&mut fitted, good)?
            }
            _ => None,
        };
        let mut bad_run = self.run_bad(&fitted.test)?;

        let takes_memory = self.test.checks_memory
            || bad_run.as_ref().is_some_and(|it| it.run.peak_memory_bytes >= MUCH_MEMORY);
        if takes_memory && let Some(limited) = self.limit_memory(&fitted.test, good_run.as_ref())? {
            fitted.test = limited;
            bad_run = self.run_bad(&fitted.test)?;
        }

        let passing = match (good_run, &bad_run) {
            (None, _) => Passing::NotGood,
            (_, Some(trial)) if fitted.test.find_failure(trial).is_none() => Passing::Both,
            _ => Passing::OnlyGood,
        };
        if let Some((bad, trial)) = self.bad.zip(bad_run) {
            fitted.warnings.extend(describe_weakness(&fitted.test, bad.name(), &trial));
        }
        Ok((fitted, passing))
    }

    /// Whether a test may expect the optima that the good version prints: no check refutes them.
    fn may_print_optima(&self, good: &InstalledProver, script: &Script) -> anyhow::Result<bool> {
        if !script.commands.iter().any(|it| it.is_other("get-objectives")) {
            return Ok(true);
        }

        let answers = &self.answers[..script.queries().count()];
        Ok(self.check.check_results(good, script, answers)?.wrong_optimum.is_none())
    }

    /// The script up to a command beside the queries on which the bad version is slow. Only the
    /// good version can tell what that command prints.
    fn cut_to_slow_command(&self) -> Result<Option<Script>, OracleError> {
        let Test { script, limit, .. } = self.test;
        let Some(bad) = self.good.and(self.bad) else { return Ok(None) };
        if further_commands(script).is_empty() {
            return Ok(None);
        }
        Ok(AllCommands::of(script, bad, *limit, Judge::new(self.check.interrupt))?
            .slow
            .map(|it| it.script))
    }

    fn draft(&self, script: &Script) -> anyhow::Result<SuiteTest> {
        let answers = &self.answers[..script.queries().count()];
        let mut test = SuiteTest::new(self.format, script, answers, self.found_in)?;

        if self.format == Format::Cvc5 {
            test = self.test.options.iter().fold(test, |test, it| test.with_argument(it));
        }
        Ok(match self.format {
            _ if !self.is_of_model() => test,
            Format::Z3 => test.with_option("model_validate", true),
            Format::Cvc5 => test.with_argument("--check-models"),
        })
    }

    /// Whether it comes from a finding that may be an invalid model.
    fn is_of_model(&self) -> bool {
        self.test.checks_model
            && self.test.found_in.is_some()
            && self.answers.contains(&Answer::Sat)
    }

    /// Makes the good version pass, and limits the work. Returns its run if it passes.
    fn fit_to_good(
        &self,
        fitted: &mut Fitted,
        good: &InstalledProver,
    ) -> Result<Option<Trial>, OracleError> {
        let mut first_failure = None;
        for mut test in self.list_variants(&fitted.test) {
            let trial = test.run(good.solver(), self.check.interrupt)?;
            adopt_output(&mut test, &trial);

            let Some(failure) = test.find_failure(&trial) else {
                let limited = self.limit_work(&test, good)?;
                if limited.is_none() {
                    fitted.warnings.push("it has no limit on the work".to_owned());
                }
                fitted.test = limited.unwrap_or(test);
                fitted.test.add_exemptions(good.solver(), self.check.interrupt)?;
                return Ok(Some(trial));
            };

            first_failure.get_or_insert(failure);
            if trial.answer == Answer::Timeout {
                break;
            }
        }

        fitted.warnings.extend(first_failure.map(|why| {
            format!(
                "the good version {} fails it, because {why}; try another --reference",
                good.name()
            )
        }));
        Ok(None)
    }

    /// The test, and then with ever more of what makes a good version fail switched off: warnings,
    /// and the validation of models, which Z3's suite asks for.
    fn list_variants(&self, test: &SuiteTest) -> Vec<SuiteTest> {
        let quiet = match self.format {
            Format::Z3 => test.clone().with_option("warning", false),
            Format::Cvc5 => test.clone().with_argument("--quiet"),
        };

        let mut variants = vec![test.clone(), quiet];
        if self.format == Format::Z3 && !self.is_of_model() {
            let unvalidated = |it: SuiteTest| it.with_option("model_validate", false);
            variants.extend(variants.clone().into_iter().map(unvalidated));
        }
        variants
    }

    fn limit_work(
        &self,
        test: &SuiteTest,
        good: &InstalledProver,
    ) -> Result<Option<SuiteTest>, OracleError> {
        let counting = test.clone().with_last_command("(get-info :all-statistics)");
        let output = counting.run(good.solver(), self.check.interrupt)?.run.whole_output();
        let Some(work) = output.and_then(|[output, _]| work_in(&statistics(&output))) else {
            return Ok(None);
        };

        let option = if self.format == Format::Z3 { "rlimit" } else { "rlimit-per" };
        let most = work.saturating_mul(WORK_FACTOR).max(LEAST_WORK);
        self.keep_if_good_passes(test.clone().with_option(option, most))
    }

    /// cvc5 has no option for this.
    fn limit_memory(
        &self,
        test: &SuiteTest,
        good_run: Option<&Trial>,
    ) -> Result<Option<SuiteTest>, OracleError> {
        let Some(good_run) = good_run.filter(|_| self.format == Format::Z3) else {
            return Ok(None);
        };

        let megabytes =
            (MEMORY_FACTOR * (good_run.run.peak_memory_bytes >> 20)).max(LEAST_MEGABYTES);
        self.keep_if_good_passes(test.clone().with_option("memory_max_size", megabytes))
    }

    fn keep_if_good_passes(&self, test: SuiteTest) -> Result<Option<SuiteTest>, OracleError> {
        let trial =
            self.good.map(|good| test.run(good.solver(), self.check.interrupt)).transpose()?;
        Ok(trial.is_some_and(|it| test.find_failure(&it).is_none()).then_some(test))
    }

    fn run_bad(&self, test: &SuiteTest) -> Result<Option<Trial>, OracleError> {
        self.bad.map(|bad| test.run(bad.solver(), self.check.interrupt)).transpose()
    }
}

/// Larger sizes of the template of which this script is one size, while they have the same queries.
fn enlarge(script: &Script) -> impl Iterator<Item = Script> {
    let is_exact = |(template, size): &(Template, u32)| {
        template.script(*size).is_some_and(|it| canonical_hash(&it) == canonical_hash(script))
    };
    let found = Template::find_in(script).into_iter().find(is_exact);

    let larger = LARGER.into_iter().map_while(move |factor| {
        let (template, size) = found.as_ref()?;
        template.script(size.checked_mul(factor)?)
    });
    larger.take_while(|it| it.queries().count() == script.queries().count())
}

fn has_timed_tactic(command: &Command) -> bool {
    command.has_tactic()
        && matches!(command, Command::Other(text) if text.as_str().contains("(try-for"))
}

/// Expects what the good version prints beside the right answers, such as values.
fn adopt_output(test: &mut SuiteTest, trial: &Trial) {
    let Some([output, _]) = trial.run.whole_output() else { return };
    // A last command such as `get-consequences` may print an answer too.
    let answers = output.lines().filter(|line| Answer::said(line).is_some());
    let answers = answers.take(test.expected.lines().count());
    let is_complaint = |line: &str| line.starts_with("(error") || line == "unsupported";

    if answers.eq(test.expected.lines()) && !output.lines().any(is_complaint) {
        test.expected = output;
    }
}

/// `None` if the bad version fails the test by itself.
fn describe_weakness(test: &SuiteTest, bad: &str, trial: &Trial) -> Option<String> {
    if test.find_failure(trial).is_none() {
        return Some(format!("{bad} passes it, so it guards nothing"));
    }

    (trial.answer == Answer::Timeout && trial.run.stopped.is_some()).then(|| {
        format!(
            "{bad} was stopped after {PATIENCE_SECONDS} s, so only the suite's timeout fails it"
        )
    })
}
