//! Which tests a list of scripts stands for: their expected answers and limits, and the further
//! examples of their defects.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::ensure;
use serde::Deserialize;

use super::test::Test;
use crate::defects::hunt::outcome::Defect as Finding;
use crate::defects::hunt::outcome::names::FINDING_JSON;
use crate::defects::oracle::correctness::FindingKind;
use crate::defects::oracle::omissions::describe_queries_after_exit;
use crate::defects::oracle::performance::Confirmed;
use crate::defects::oracle::queries::query_in;
use crate::defects::results::{home_of, scripts_at};
use crate::defects::store::Store;
use crate::defects::store::views::{EXAMPLES, REPORT_JSON, SCRIPT};
use msf_smt::operator::declarations::is_status;
use msf_smt::smtlib::canonical::canonical_hash;
use msf_smt::smtlib::script::{Command, Script};
use msf_solvers::solver::answer::Answer;
use msf_support::storage::{names, read_json};

/// The limit of a script that has none on record.
const LIMIT: Duration = Duration::from_secs(5);
/// Further examples of one defect that are taken, the smallest first.
const MOST_EXAMPLES: usize = 8;

/// Reads users' files. The dialect of a script may depend on the run that it lies in, which this
/// folder does not know.
pub(crate) trait Files {
    fn text(&self, file: &Path) -> anyhow::Result<String>;

    /// The script that `text` is. It has a query, or another command that may take long.
    fn script(&self, file: &Path, text: &str) -> anyhow::Result<Script>;
}

/// How scripts become tests.
pub(crate) struct Suite<'a> {
    pub(crate) files: &'a dyn Files,
    /// The paths that the user named. A script among them stands for itself alone.
    pub(crate) named: &'a [PathBuf],
    /// Replaces the limits on record.
    pub(crate) limit: Option<Duration>,
    /// Whether examples that were not confirmed are tests too.
    pub(crate) all_examples: bool,
}

impl Suite<'_> {
    /// The test of each script, followed by those of its defect's other examples.
    pub(crate) fn tests(&self, scripts: &[PathBuf]) -> anyhow::Result<Vec<Test>> {
        let (mut tests, mut stores) = (Vec::new(), BTreeMap::new());
        for file in scripts {
            let best = self.test(file)?;
            let folder = file.with_file_name(EXAMPLES);
            let has_others =
                file.ends_with(names::REDUCED) && !self.named.contains(file) && folder.is_dir();
            let mut others = if has_others { scripts_at(&folder)? } else { Vec::new() };
            others.sort_by_cached_key(|it| it.metadata().map_or(0, |it| it.len()));
            tests.push(best.clone());
            let Some(home) = home_of(file).filter(|_| !others.is_empty()) else {
                continue;
            };
            let confirmed = stores.entry(home.to_owned()).or_insert_with(|| confirmed_in(home));
            for (place, other) in others.iter().enumerate() {
                let (found_in, answered_by) = (best.found_in.clone(), best.answered_by.clone());
                let test = Test {
                    limit: best.limit,
                    checks_model: false,
                    found_in,
                    answered_by,
                    ..self.test(other)?
                };
                if (self.all_examples && place < MOST_EXAMPLES)
                    || confirmed.contains(&canonical_hash(&test.queries_alone()))
                {
                    tests.push(test);
                }
            }
        }
        Ok(tests)
    }

    fn test(&self, file: &Path) -> anyhow::Result<Test> {
        let text = self.files.text(file)?;
        let mut script = self.files.script(file, &text)?;
        let beside = Some(file.with_extension("expected.out")).filter(|it| it.is_file());
        let beside = beside.map(|it| self.files.text(&it)).transpose()?;
        let expected = expected(file, &text, beside.as_deref(), &script)?;
        // A solver would turn a wrong answer into an error.
        script.commands.retain(|it| !matches!(it, Command::Other(text) if is_status(*text)));
        let folder = file
            .parent()
            .filter(|_| file.ends_with(names::REDUCED) && file.with_file_name(SCRIPT).is_file());
        let name =
            folder.filter(|it| !it.as_os_str().is_empty()).unwrap_or(file).display().to_string();
        let options = directives(&text, "COMMAND-LINE:").next().unwrap_or_default();
        let mut test = Test {
            name,
            file: file.to_owned(),
            script,
            expected,
            options: options.split_whitespace().map(str::to_owned).collect(),
            omission: describe_queries_after_exit(&text),
            limit: LIMIT,
            checks_model: true,
            is_generated: folder.is_some_and(is_generated),
            ..Test::default()
        };
        if let Some(confirmed) = folder.and_then(report_in).and_then(|report| report.confirmed) {
            test.fit_to(&confirmed);
            (test.checks_model, test.found_in) = (false, confirmed.target.parse().ok());
            test.answered_by = confirmed.reference.parse().ok();
            test.expected.pop();
            test.expected.push(confirmed.verification.is_verified().then_some(confirmed.answer));
        } else if let Some(finding) = folder.and_then(finding_in) {
            test.found_in = finding.solvers.first().and_then(|it| it.parse().ok());
            if finding.kind == FindingKind::RefutationUnsoundness
                && let Some(expected) = test.expected.get_mut(query_in(&finding.because))
            {
                *expected = Some(Answer::Sat);
            }
        }
        Ok(Test { limit: self.limit.unwrap_or(test.limit), ..test })
    }
}

/// What a test needs of a defect's report.
#[derive(Deserialize)]
struct Report {
    /// The key is required: a report without it does not say that the defect is unconfirmed.
    #[serde(deserialize_with = "Option::deserialize")]
    confirmed: Option<Confirmed>,
    confirmed_by_run: Option<bool>,
}

fn report_in(folder: &Path) -> Option<Report> {
    read_json(&folder.join(REPORT_JSON)).ok()?
}

/// Whether the record of a defect or finding says that a generator of ours made its script.
fn is_generated(folder: &Path) -> bool {
    #[derive(Deserialize)]
    struct Record {
        generated: bool,
    }
    let read = |name| read_json::<Record>(&folder.join(name)).ok()?;
    read(REPORT_JSON).or_else(|| read(FINDING_JSON)).is_some_and(|it| it.generated)
}

fn finding_in(folder: &Path) -> Option<Finding> {
    #[derive(Deserialize)]
    struct Record {
        defect: Finding,
    }
    Some(read_json::<Record>(&folder.join(FINDING_JSON)).ok()??.defect)
}

/// The script that tests the defect in a folder. An unconfirmed defect has none, and neither has a
/// mere disagreement.
pub(crate) fn script_of(folder: &Path) -> Option<PathBuf> {
    let is_unconfirmed = report_in(folder)
        .is_some_and(|it| it.confirmed.is_none() && it.confirmed_by_run != Some(true));
    if is_unconfirmed || finding_in(folder).is_some_and(|it| it.kind == FindingKind::Disagreement) {
        return None;
    }
    [names::REDUCED, SCRIPT].map(|it| folder.join(it)).into_iter().find(|it| it.is_file())
}

/// Whether the script belongs to a finding about the solver of this label.
pub(crate) fn is_about(script: &Path, solver: &str) -> bool {
    let finding = script.parent().and_then(finding_in);
    finding.is_some_and(|finding| finding.solvers.iter().any(|it| it == solver))
}

/// What a script says of its answers: by `; EXPECT:` lines, the text of a file `NAME.expected.out`
/// `beside` it, or `:status`.
fn expected(
    file: &Path,
    text: &str,
    beside: Option<&str>,
    script: &Script,
) -> anyhow::Result<Vec<Option<Answer>>> {
    let commented = directives(text, "EXPECT:").filter(|_| beside.is_none());
    let lines = commented.chain(beside.iter().flat_map(|it| it.lines()));
    let listed: Vec<_> = lines.map(str::trim).filter_map(Answer::said).map(Some).collect();
    let queries = script.queries().count();
    if !listed.is_empty() {
        ensure!(
            listed.len() == queries,
            "{}: expected answers ({}) and queries ({queries}) differ in number",
            file.display(),
            listed.len()
        );
        return Ok(listed);
    }
    let status = |command: &Command| match command {
        Command::Other(text) if is_status(*text) => {
            text.as_str().split([' ', ')', '\n']).find_map(Answer::said).filter(Answer::is_solved)
        }
        _ => None,
    };
    let before_queries = script.commands.split(Command::is_query).take(queries);
    Ok(before_queries.map(|before| before.iter().rev().find_map(status)).collect())
}

/// What follows `name` in the comments that begin with it.
fn directives<'a>(text: &'a str, name: &'a str) -> impl Iterator<Item = &'a str> {
    text.lines().filter_map(move |line| line.strip_prefix(';')?.trim_start().strip_prefix(name))
}

/// The scripts that were each reported as a defect. They stay tests when their causes turn out to
/// be one.
fn confirmed_in(home: &Path) -> Vec<u128> {
    let store = Store::read(home).ok().flatten();
    let confirmed = store.iter().flat_map(Store::entries).filter(|it| it.is_confirmed());
    confirmed.map(|it| canonical_hash(it.script())).collect()
}
