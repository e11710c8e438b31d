//! Calls of git and of other tools in a repository.

use std::collections::BTreeSet;
use std::path::Path;

use anyhow::{Context, ensure};

use super::{Ends, Revision};
use crate::defects::oracle::OracleError;
use msf_solvers::solver::process::{Command, Interrupt, Limits, Run, find_program, run};

/// The elapsed time that a tool other than the build may take.
pub(super) const TOOL_SECONDS: f64 = 3600.0;
/// In a hook of git these name the user's repository, whatever folder a command runs in.
const GIT_VARIABLES: [&str; 3] = ["GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE"];

/// The good commit, and those after it on the first-parent line of the bad one.
pub(super) fn range(
    repo: &Path,
    ends: Ends<'_>,
    interrupt: &Interrupt,
) -> anyhow::Result<Vec<Revision>> {
    check_whole(repo, interrupt)?;
    let ask = |arguments: &[&str]| git(repo, arguments, interrupt);
    let is_shallow = ask(&["rev-parse", "--is-shallow-repository"])? == "true";
    let hint = if is_shallow {
        ", which is a shallow clone: run `git fetch --unshallow` in it"
    } else {
        ""
    };
    let [good, bad] = [ends.good, ends.bad].map(|end| {
        ask(&["rev-parse", "--verify", "--end-of-options", &format!("{end}^{{commit}}")])
            .with_context(|| format!("{end} is not a commit of {}{hint}", repo.display()))
    });
    let (good, bad) = (good?, bad?);
    let is_ordered = good != bad && ask(&["merge-base", "--is-ancestor", &good, &bad]).is_ok();
    ensure!(
        is_ordered,
        "--good {} is not an ancestor of --bad {}; `git merge-base` names one",
        ends.good,
        ends.bad
    );
    let log = |range: &str| {
        ask(&[
            "log",
            "--no-show-signature",
            "--first-parent",
            "--reverse",
            "--abbrev=12",
            "--format=%h%x09%p%x09%s",
            range,
            "--",
        ])
    };
    let lines = log(&format!("{good}^!"))? + "\n" + &log(&format!("{good}..{bad}"))?;
    // A commit without the good one in its history may lack a fix of it.
    let later = ask(&["rev-list", "--ancestry-path", &format!("{good}..{bad}")])?;
    let later: BTreeSet<&str> = later.lines().chain([good.as_str()]).collect();
    // An abbreviated name sorts just before the whole one.
    let descends = |name: &str| later.range(name..).next().is_some_and(|it| it.starts_with(name));
    let revision = |line: &str| {
        let mut fields = line.splitn(3, '\t');
        let name = fields.next()?.to_owned();
        let is_merge = fields.next().is_some_and(|parents| parents.contains(' '));
        let subject = Some(fields.next().unwrap_or("").to_owned());
        Some(Revision { name, subject, is_merge })
    };
    Ok(lines.lines().filter_map(revision).filter(|it| descends(&it.name)).collect())
}

/// Our clone borrows the objects of the repository, and cannot fetch those that it lacks.
fn check_whole(repo: &Path, interrupt: &Interrupt) -> anyhow::Result<()> {
    ensure!(
        git(repo, &["config", "--get-regexp", r"^remote\..*\.promisor$", "true"], interrupt)
            .is_err(),
        "{} is a partial clone, which lacks the files of older commits: run `git clone` again \
         without --filter",
        repo.display()
    );
    Ok(())
}

pub(super) fn git(
    folder: &Path,
    arguments: &[&str],
    interrupt: &Interrupt,
) -> anyhow::Result<String> {
    let ended = tool("git", arguments, folder, TOOL_SECONDS, interrupt)?;
    ensure!(
        ended.succeeded(),
        "git {} in {}: {}",
        arguments[0],
        folder.display(),
        ended.stderr_text().trim()
    );
    let [output, _] = ended.whole_output().context("git has printed too much to read")?;
    Ok(output.trim().to_owned())
}

pub(super) fn tool(
    program: &str,
    arguments: &[&str],
    folder: &Path,
    seconds: f64,
    interrupt: &Interrupt,
) -> anyhow::Result<Run> {
    let environment = std::env::vars_os()
        .filter(|(name, _)| !GIT_VARIABLES.iter().any(|it| name == it))
        .collect();
    let command =
        Command { environment, clear_environment: true, ..Command::new(find_program(program)?) };
    let ended = run(command.args(arguments).in_folder(folder), &Limits::wall(seconds), interrupt)?;
    ensure!(!interrupt.is_set(), OracleError::Interrupted);
    Ok(ended)
}
