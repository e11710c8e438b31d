//! Calls of git and of other tools in a repository.

use std::collections::BTreeSet;
use std::path::Path;

use anyhow::{Context, ensure};

use super::{Ends, Revision};
use crate::defects::oracle::OracleError;
use crate::solvers::solver::process::{Command, Interrupt, Limits, Run, find_program, run};

/// The elapsed time that a tool other than the build may take.
pub(super) const TOOL_SECONDS: f64 = 3600.0;
/// In a hook of git these name the user's repository, whatever folder a command runs in.
const GIT_VARIABLES: [&str; 3] = ["GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE"];

/// The good commit, and those after it on the first-parent line of the bad one.
pub(super) fn range(repo: &Path, ends: Ends<'_>, interrupt: &Interrupt) -> anyhow::Result<Vec<Revision>> {
    let [good, bad] = [ends.good, ends.bad].map(|end| {
        git(repo, &["rev-parse", "--verify", "--end-of-options", &format!("{end}^{{commit}}")], interrupt)
            .with_context(|| format!("{end} is not a commit of {}", repo.display()))
    });
    let (good, bad) = (good?, bad?);
    let is_ordered = good != bad && git(repo, &["merge-base", "--is-ancestor", &good, &bad], interrupt).is_ok();
    ensure!(is_ordered, "--good {} is not an ancestor of --bad {}; `git merge-base` names one", ends.good, ends.bad);
    let log = |range: &str| {
        git(
            repo,
            &[
                "log",
                "--no-show-signature",
                "--first-parent",
                "--reverse",
                "--abbrev=12",
                "--format=%h %s",
                range,
                "--",
            ],
            interrupt,
        )
    };
    let lines = log(&format!("{good}^!"))? + "\n" + &log(&format!("{good}..{bad}"))?;
    // A commit without the good one in its history may lack a fix of it.
    let later = git(repo, &["rev-list", "--ancestry-path", &format!("{good}..{bad}")], interrupt)?;
    let later: BTreeSet<&str> = later.lines().chain([good.as_str()]).collect();
    // An abbreviated name sorts just before the whole one.
    let descends = |name| later.range::<&str, _>(name..).next().is_some_and(|it| it.starts_with(name));
    let commits =
        lines.lines().map(|line| line.split_once(' ').unwrap_or((line, ""))).filter(|&(name, _)| descends(name));
    Ok(commits.map(|(name, subject)| Revision { name: name.to_owned(), subject: Some(subject.to_owned()) }).collect())
}

pub(super) fn git(folder: &Path, arguments: &[&str], interrupt: &Interrupt) -> anyhow::Result<String> {
    let ended = tool("git", arguments, folder, TOOL_SECONDS, interrupt)?;
    ensure!(ended.succeeded(), "git {} in {}: {}", arguments[0], folder.display(), ended.stderr_text().trim());
    Ok(ended.stdout_text().trim().to_owned())
}

pub(super) fn tool(
    program: &str,
    arguments: &[&str],
    folder: &Path,
    seconds: f64,
    interrupt: &Interrupt,
) -> anyhow::Result<Run> {
    let environment = std::env::vars_os().filter(|(name, _)| !GIT_VARIABLES.iter().any(|it| name == it)).collect();
    let command = Command { environment, clear_environment: true, ..Command::new(find_program(program)?) };
    let ended = run(
        command.args(arguments).in_folder(folder),
        &Limits { output_bytes: 1 << 28, ..Limits::wall(seconds) },
        interrupt,
    )?;
    ensure!(!interrupt.is_set(), OracleError::Interrupted);
    Ok(ended)
}
