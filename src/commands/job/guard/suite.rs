//! The scripts that a user means by paths: the confirmed defects of runs and triages, the findings
//! of hunts, and scripts.

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::ensure;

use crate::commands::job::folders::{Results, entries, has_any};
use crate::commands::job::input::{read, with_query};
use crate::commands::job::instances::scripts_at;
use crate::commands::job::recorded::recorded;
use crate::commands::job::users_script::Reader;
use crate::defects::guard::suite::{self, Files};
use crate::defects::guard::test::Test;
use crate::defects::hunt::outcome::names::FINDINGS;
use crate::defects::oracle::all_commands::asks_anything;
use crate::defects::store::views::CLUSTERS;
use crate::smt::smtlib::script::Script;
use crate::solvers::solver::process::Interrupt;
use crate::solvers::solver::profile::{Profiles, SolverSpec};
use crate::solvers::solver::provision::{Cache, known_profiles};
use crate::support::duration::parse_duration;
use crate::support::storage::{names, version};

// The arguments that the three subcommands share. A doc comment would replace their descriptions.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct Suite {
    /// Runs, triages, hunts, folders of defects, scripts, or folders with any of these
    #[arg(value_name = "PATH", required = true)]
    paths: Vec<PathBuf>,
    /// CPU time of each solver run [default: that of the defect's search; else 5s]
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
    pub(super) fn tests(
        &self,
        all_witnesses: bool,
        solvers: &[SolverSpec],
        interrupt: &Interrupt,
    ) -> anyhow::Result<Vec<Test>> {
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
        let files_of_user = UsersFiles(Reader::new(solvers, self.profiles.as_deref(), interrupt));
        suite::Suite { files: &files_of_user, named: &self.paths, limit: self.limit, all_witnesses }
            .tests(&files)
    }
}

struct UsersFiles<'a>(Reader<'a>);

impl Files for UsersFiles<'_> {
    fn text(&self, file: &Path) -> anyhow::Result<String> {
        read(file)
    }

    fn script(&self, file: &Path, text: &str) -> anyhow::Result<Script> {
        let script = self.0.whole(file, text)?;
        if asks_anything(&script) { Ok(script) } else { with_query(file, script) }
    }

    fn scripts_in(&self, folder: &Path) -> anyhow::Result<Vec<PathBuf>> {
        scripts_at(folder)
    }
}

/// Adds the scripts at a path. Says whether it has met a result of ours, which may well have none.
fn gather(path: &Path, files: &mut Vec<PathBuf>) -> anyhow::Result<bool> {
    if !path.is_dir() {
        files.push(path.to_owned());
        return Ok(false);
    }
    version::check(path)?;
    if suite::is_defect(path) {
        files.extend(suite::script_of(path));
        return Ok(true);
    }
    let mut is_result = has_any(path, &[Results::Run, Results::Triage, Results::Hunt]);
    let only: Option<&[&str]> =
        is_result.then_some(&[names::DEFECTS, names::RETURNED, CLUSTERS, FINDINGS]);
    for below in &entries(path, only)? {
        is_result |= gather(below, files)?;
    }
    if Results::Run.are_in(path) && path.join(names::HUNT).is_dir() {
        let ((config, environment), mut found) = (recorded(path)?, Vec::new());
        let target = environment.label(&config.target, "target")?;
        gather(&path.join(names::HUNT), &mut found)?;
        files.extend(found.into_iter().filter(|it| suite::is_about(it, &target)));
    }
    Ok(is_result)
}
