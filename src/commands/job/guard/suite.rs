//! The scripts that a user means by paths: the confirmed defects of runs and triages, the findings
//! of hunts, and scripts.

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::ensure;

use crate::commands::job::input::{read, split_file, with_query};
use crate::commands::job::recorded::read_labels;
use crate::commands::job::users_script::Reader;
use crate::defects::guard::suite::{self, Files};
use crate::defects::guard::test::Test;
use crate::defects::oracle::commands::asks_anything;
use crate::defects::results::{Part, PathKind, parts_at, scripts_at};
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::{Profiles, SolverSpec};
use msf_solvers::solver::provision::{Cache, known_profiles};
use msf_support::duration::parse_duration;
use msf_support::note;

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

    /// The confirmed examples of each defect, and the others too if `all_examples`.
    pub(super) fn tests(
        &self,
        all_examples: bool,
        solvers: &[SolverSpec],
        interrupt: &Interrupt,
    ) -> anyhow::Result<Vec<Test>> {
        ensure!(self.limit != Some(Duration::ZERO), "--limit must be longer than 0");
        let mut files = Vec::new();
        for path in &self.paths {
            // This says what is wrong with the path, and which files are skipped.
            scripts_at(path)?;
            let parts = parts_at(path)?;
            ensure!(!parts.is_empty(), "{} has no run, defect or script in it", path.display());

            let scripts = scripts_of(&parts)?;
            if scripts.is_empty() {
                note::once(&format!("{} has no confirmed defect, and so no test", path.display()));
            }
            files.extend(scripts);
        }

        let files_of_user = UsersFiles(Reader::new(solvers, self.profiles.as_deref(), interrupt));
        suite::Suite { files: &files_of_user, named: &self.paths, limit: self.limit, all_examples }
            .tests(&files)
    }
}

/// The test of the finding in a folder, unless it is a mere disagreement.
pub(in crate::commands::job) fn test_of_finding(
    folder: &Path,
    interrupt: &Interrupt,
) -> anyhow::Result<Option<Test>> {
    let files = &UsersFiles(Reader::new(&[], None, interrupt));
    let suite = suite::Suite { files, named: &[], limit: None, all_examples: false };
    Ok(suite.tests(suite::script_of(folder).as_slice())?.pop())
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
}

/// The scripts that are tests. A result of ours may well have none.
fn scripts_of(parts: &[Part]) -> anyhow::Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for part in parts {
        match part.kind {
            PathKind::File => files.extend(split_file(part.path.clone())),
            PathKind::Defect => files.extend(suite::script_of(&part.path)),
            _ => files.extend(scripts_of(&part.contents()?)?),
        }

        let hunt = part.hunt()?;
        if part.kind == PathKind::Run && !hunt.is_empty() {
            let [target, _] = read_labels(&part.path)?;
            files.extend(scripts_of(&hunt)?.into_iter().filter(|it| suite::is_about(it, &target)));
        } else if part.kind == PathKind::Triage {
            files.extend(scripts_of(&hunt)?);
        }
    }
    Ok(files)
}
