//! The tests that a user means by paths: the confirmed defects of runs and triages, the findings of hunts, and scripts.

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::ensure;

use crate::commands::job::folders::{Results, entries, has_any};
use crate::commands::job::fuzz::aftermath::label;
use crate::commands::job::input::{parsed, read, with_query};
use crate::commands::job::instances::scripts_at;
use crate::commands::job::recorded::recorded;
use crate::defects::guard::test::Test;
use crate::defects::hunt::outcome::Defect as Finding;
use crate::defects::hunt::outcome::names::FINDINGS;
use crate::defects::oracle::correctness::Kind;
use crate::defects::oracle::performance::Confirmed;
use crate::defects::store::Store;
use crate::defects::store::views::{CLUSTERS, INSTANCE, REPORT_JSON, WITNESSES};
use crate::smt::operator::declarations::is_status;
use crate::smt::smtlib::canonical::canonical_hash;
use crate::smt::smtlib::script::{Command, Script};
use crate::solvers::solver::answer::Answer;
use crate::solvers::solver::profile::Profiles;
use crate::solvers::solver::provision::{Cache, known_profiles};
use crate::support::duration::parse_duration;
use crate::support::storage::{names, read_json, version};

/// The limit of a script that has none on record.
const LIMIT: Duration = Duration::from_secs(5);
/// Further witnesses of one defect that are taken, the smallest first.
const MOST_WITNESSES: usize = 8;

// The arguments that the three subcommands share. A doc comment would replace their descriptions.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct Suite {
    /// Runs, triages, hunts, folders of defects, scripts, or folders with any of these
    #[arg(value_name = "PATH", required = true)]
    paths: Vec<PathBuf>,
    /// CPU time of each run [default: that of the defect's search; else 5s]
    #[arg(long, value_name = "TIME", value_parser = parse_duration)]
    limit: Option<Duration>,
    /// A file with more solver profiles
    #[arg(long, value_name = "FILE")]
    profiles: Option<PathBuf>,
}

impl Suite {
    pub(super) fn profiles(&self) -> anyhow::Result<Profiles> {
        Ok(known_profiles(self.profiles.as_deref(), &Cache::locate()?)?)
    }

    /// The confirmed witnesses of each defect, and the others too if `all_witnesses`.
    pub(super) fn tests(&self, all_witnesses: bool) -> anyhow::Result<Vec<Test>> {
        ensure!(self.limit != Some(Duration::ZERO), "--limit must be longer than 0");
        let mut files = Vec::new();
        for path in &self.paths {
            let before = files.len();
            // This says what is wrong with the path, and which files are skipped.
            scripts_at(path)?;
            ensure!(
                gather(path, &mut files)? || files.len() > before,
                "{} has no run, defect or script in it",
                path.display()
            );
        }
        let (mut tests, mut stores) = (Vec::new(), std::collections::BTreeMap::new());
        for file in files {
            let best = self.test(&file)?;
            let folder = file.with_file_name(WITNESSES);
            let mut others = if file.ends_with(names::REDUCED) && !self.paths.contains(&file) && folder.is_dir() {
                scripts_at(&folder)?
            } else {
                Vec::new()
            };
            others.sort_by_cached_key(|it| it.metadata().map_or(0, |it| it.len()));
            tests.push(best.clone());
            let Some(home) = file.ancestors().nth(3).filter(|_| !others.is_empty()) else { continue };
            let confirmed = stores.entry(home.to_owned()).or_insert_with(|| confirmed_in(home));
            for (place, other) in others.iter().enumerate() {
                let test = Test { limit: best.limit, checks_model: false, ..self.test(other)? };
                if (all_witnesses && place < MOST_WITNESSES) || confirmed.contains(&canonical_hash(&test.script)) {
                    tests.push(test);
                }
            }
        }
        Ok(tests)
    }

    fn test(&self, file: &Path) -> anyhow::Result<Test> {
        let text = read(file)?;
        let mut script = with_query(file, parsed(file, &text)?)?;
        let expected = expected(file, &text, &script)?;
        // A solver would turn a wrong answer into an error.
        script.commands.retain(|it| !matches!(it, Command::Other(text) if is_status(*text)));
        let folder =
            file.parent().filter(|_| file.ends_with(names::REDUCED) && file.with_file_name(INSTANCE).is_file());
        let name = folder.filter(|it| !it.as_os_str().is_empty()).unwrap_or(file).display().to_string();
        let mut test = Test {
            name,
            file: file.to_owned(),
            script,
            expected,
            options: directives(&text, "COMMAND-LINE:")
                .take(1)
                .flat_map(str::split_whitespace)
                .map(str::to_owned)
                .collect(),
            limit: LIMIT,
            checks_model: true,
            found_in: None,
        };
        if let Some(confirmed) = folder.and_then(|it| part::<Confirmed>(it, REPORT_JSON, "confirmed")) {
            // What is only slower may be answered just after the limit.
            test.limit = confirmed.settings.search_limit / if confirmed.answered_after().is_some() { 2 } else { 1 };
            (test.checks_model, test.found_in) = (false, confirmed.target.parse().ok());
            test.expected.pop();
            test.expected.push(confirmed.verification.is_verified().then_some(confirmed.answer));
        } else if let Some(finding) = folder.and_then(finding_in) {
            test.found_in = finding.solvers.first().and_then(|it| it.parse().ok());
            let query = finding
                .because
                .split_once("unsat to query ")
                .and_then(|(_, rest)| rest.split(',').next()?.parse().ok())
                .unwrap_or(1_usize);
            if let Some(expected) =
                test.expected.get_mut(query.saturating_sub(1)).filter(|_| finding.kind == Kind::RefutationUnsoundness)
            {
                *expected = Some(Answer::Sat);
            }
        }
        Ok(Test { limit: self.limit.unwrap_or(test.limit), ..test })
    }
}

fn part<T: serde::de::DeserializeOwned>(folder: &Path, file: &str, key: &str) -> Option<T> {
    serde_json::from_value(read_json::<serde_json::Value>(&folder.join(file)).ok()??.get_mut(key)?.take()).ok()
}

fn finding_in(folder: &Path) -> Option<Finding> {
    part(folder, "finding.json", "defect")
}

/// Adds the scripts at a path. Says whether it has met a result of ours, which may well have none.
fn gather(path: &Path, files: &mut Vec<PathBuf>) -> anyhow::Result<bool> {
    if !path.is_dir() {
        files.push(path.to_owned());
        return Ok(false);
    }
    version::check(path)?;
    if path.join(INSTANCE).is_file()
        && [REPORT_JSON, "defect.json", "finding.json"].iter().any(|it| path.join(it).is_file())
    {
        let is_unconfirmed = part::<()>(path, REPORT_JSON, "confirmed").is_some()
            && part(path, REPORT_JSON, "confirmed_by_run") != Some(true);
        if !is_unconfirmed && finding_in(path).is_none_or(|it| it.kind != Kind::Disagreement) {
            files.extend([names::REDUCED, INSTANCE].map(|it| path.join(it)).into_iter().find(|it| it.is_file()));
        }
        return Ok(true);
    }
    let mut is_result = has_any(path, &[Results::Run, Results::Triage, Results::Hunt]);
    let only: Option<&[&str]> = is_result.then_some(&[names::DEFECTS, CLUSTERS, FINDINGS]);
    for below in &entries(path, only)? {
        is_result |= gather(below, files)?;
    }
    if Results::Run.are_in(path) && path.join(names::HUNT).is_dir() {
        let ((config, environment), mut found) = (recorded(path)?, Vec::new());
        let target = label(&config.target, "target", &environment)?;
        gather(&path.join(names::HUNT), &mut found)?;
        files.extend(
            found
                .into_iter()
                .filter(|it| it.parent().and_then(finding_in).is_some_and(|it| it.solvers.contains(&target))),
        );
    }
    Ok(is_result)
}

/// What a script says of its answers: by `; EXPECT:` lines, a file `NAME.expected.out`, or `:status`.
fn expected(file: &Path, text: &str, script: &Script) -> anyhow::Result<Vec<Option<Answer>>> {
    let beside = Some(file.with_extension("expected.out")).filter(|it| it.is_file()).map(|it| read(&it)).transpose()?;
    let commented = directives(text, "EXPECT:").filter(|_| beside.is_none());
    let listed: Vec<_> =
        commented.chain(beside.iter().flat_map(|it| it.lines())).filter_map(Answer::said).map(Some).collect();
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
    Ok(script
        .commands
        .split(Command::is_query)
        .take(queries)
        .map(|before| before.iter().rev().find_map(status))
        .collect())
}

/// What follows `name` in the comments that begin with it.
fn directives<'a>(text: &'a str, name: &'a str) -> impl Iterator<Item = &'a str> {
    text.lines().filter_map(move |line| line.strip_prefix(';')?.trim_start().strip_prefix(name))
}

/// The scripts that were each reported as a defect. They stay tests when their causes turn out to be one.
fn confirmed_in(home: &Path) -> Vec<u128> {
    let store = Store::read(home).ok().flatten();
    store.iter().flat_map(Store::entries).filter(|it| it.is_confirmed()).map(|it| canonical_hash(it.script())).collect()
}
