//! The commits of a git range, built in a clone of our own. Each commit has a folder with its log, executable and outcomes.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::path::{Component, Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, bail, ensure};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use super::{Bisect, History, Revision};
use crate::commands::job::hunt::half_of;
use crate::commands::job::place::remove_folder;
use crate::commands::job::solvers::provided;
use crate::defects::guard::test::{Outcome, Test};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::prover::InstalledProver;
use crate::smt::smtlib::dialect::Dialect;
use crate::smt::smtlib::printer::{PrintOptions, print};
use crate::solvers::solver::process::{Command, Interrupt, Limits, Run, find_program, run};
use crate::solvers::solver::profile::{Profiles, SolverSpec};
use crate::solvers::solver::provision::Cache;
use crate::support::failure::{self, NotWritten, SolverUnusable};
use crate::support::shell::{quote, words};
use crate::support::stderr::progress;
use crate::support::storage::{read_json, write_atomically};

/// If the first so many builds all fail, the command is more likely at fault than the commits.
pub(super) const MOST_FAILURES: usize = 4;
const GIT_SECONDS: f64 = 3600.0;
const STATE: &str = "state.json";
/// In a hook of git these name the user's repository, whatever folder a command runs in.
const GIT_VARIABLES: [&str; 3] = ["GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE"];

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
struct State {
    /// Why the build failed.
    broken: Option<String>,
    /// Whether the executable is in the commit's folder.
    is_kept: bool,
    outcomes: BTreeMap<String, Outcome>,
}

pub(super) struct Commits {
    revisions: Vec<Revision>,
    states: Vec<State>,
    work: PathBuf,
    build: String,
    build_limit: Duration,
    /// Relative to the clone.
    executable: PathBuf,
    options: Vec<String>,
    profiles: Profiles,
    builds: usize,
    _lock: File,
}

impl Commits {
    pub(super) fn open(args: &Bisect, build: &str, target: &str, interrupt: &Interrupt) -> anyhow::Result<Self> {
        let mut options = words(target)
            .filter(|it| !it.is_empty())
            .context("--target must be a path, optionally followed by options")?;
        let executable = PathBuf::from(options.remove(0));
        let is_inside = executable.components().all(|it| matches!(it, Component::Normal(_) | Component::CurDir))
            && executable.file_name().is_some();
        ensure!(
            is_inside,
            "--target {} must be relative to the top of the repository: the build runs in a clone",
            executable.display()
        );
        let repo = args.repo.canonicalize().with_context(|| format!("cannot read {}", args.repo.display()))?;
        let origin = git(&repo, &["rev-parse", "--path-format=absolute", "--git-common-dir"], interrupt)?;
        let revisions = range(&repo, [&args.good, &args.bad], interrupt)?;
        let home = match &args.work {
            Some(work) => std::path::absolute(work)?,
            None => Cache::locate()?.folder().join("bisect"),
        };
        let work = home.join(&hash(&format!("{origin}\n{build}\n{}", executable.display()))[..12]);
        let lock = fs::create_dir_all(&work)
            .and_then(|()| File::create(work.join("lock")))
            .map_err(|source| NotWritten { path: work.clone(), source })?;
        ensure!(
            lock.try_lock().is_ok(),
            "another bisection is running in {}: wait for it, or name another --work",
            work.display()
        );
        progress!("{} commits; builds and results are kept in {}", revisions.len(), work.display());
        if !work.join("clone").is_dir() {
            remove_folder(&work.join("cloning"))?;
            // It borrows the objects, so it also has the commits that come later.
            git(&work, &["clone", "--quiet", "--shared", "--no-checkout", &origin, "cloning"], interrupt)?;
            fs::rename(work.join("cloning"), work.join("clone"))?;
        }
        let state = |it: &Revision| read_json(&work.join(&it.name).join(STATE)).ok().flatten().unwrap_or_default();
        let (states, profiles) = (revisions.iter().map(state).collect(), args.suite.profiles()?);
        let mut commits = Commits {
            revisions,
            states,
            work,
            build: build.to_owned(),
            build_limit: args.build_limit,
            executable,
            options,
            profiles,
            builds: 0,
            _lock: lock,
        };
        // A solver may have been killed or starved.
        for state in &mut commits.states {
            state.outcomes.retain(|_, outcome| *outcome != Outcome::Error);
        }
        // What failed while nothing worked is tried again.
        if !commits.has_worked() {
            for (state, revision) in
                commits.states.iter_mut().zip(&commits.revisions).filter(|(state, _)| state.broken.is_some())
            {
                *state = State::default();
                remove_folder(&commits.work.join(&revision.name))?;
            }
        }
        Ok(commits)
    }

    fn has_worked(&self) -> bool {
        self.states.iter().any(|state| !state.outcomes.is_empty())
    }

    fn folder(&self, revision: usize) -> PathBuf {
        self.work.join(&self.revisions[revision].name)
    }

    fn key(&self, Test { script, expected, limit, checks_model, .. }: &Test) -> String {
        hash(&format!(
            "{:?}",
            (
                print(script, Dialect::SmtLib26, &PrintOptions::default()).ok(),
                expected,
                limit,
                checks_model,
                &self.options
            )
        ))
    }

    fn save(&self, revision: usize) -> anyhow::Result<()> {
        Ok(write_atomically(&self.folder(revision).join(STATE), &serde_json::to_vec(&self.states[revision])?)?)
    }

    /// The commit's executable; `Err` inside says why there is none.
    fn built(&mut self, revision: usize, interrupt: &Interrupt) -> anyhow::Result<Result<PathBuf, String>> {
        let (folder, clone, name) = (self.folder(revision), self.work.join("clone"), &self.revisions[revision].name);
        let (kept, made, log) = (
            folder.join(self.executable.file_name().unwrap_or_default()),
            clone.join(&self.executable),
            folder.join("build.log"),
        );
        if self.states[revision].is_kept && kept.is_file() {
            return Ok(Ok(kept));
        }
        if let Some(why) = &self.states[revision].broken {
            return Ok(Err(why.clone()));
        }
        fs::create_dir_all(&folder).map_err(|source| NotWritten { path: folder, source })?;
        // Other products of the last build stay, so that this one is incremental. A killed git leaves its lock.
        for stale in [&made, &clone.join(".git/index.lock")] {
            if stale
                .parent()
                .and_then(|it| it.canonicalize().ok())
                .zip(clone.canonicalize().ok())
                .is_some_and(|(it, clone)| it.starts_with(clone))
            {
                fs::remove_file(stale).ok();
            }
        }
        git(&clone, &["checkout", "--quiet", "--force", "--detach", name], interrupt)?;
        progress!("{name}: building");
        self.builds += 1;
        let line = format!("exec >{} 2>&1\n{}", quote(&log.to_string_lossy()), self.build);
        let ended = tool("sh", &["-c", &line], (&clone, self.build_limit.as_secs_f64()), interrupt)?;
        let why = match () {
            () if ended.stopped.is_some() => {
                return Ok(Err(format!("the build was killed, or reached --build-limit; see {}", log.display())));
            }
            () if !ended.succeeded() => Some("the build failed".to_owned()),
            () => (!made.is_file()).then(|| format!("the build did not produce {}", self.executable.display())),
        };
        let state = &mut self.states[revision];
        state.broken = why.map(|why| format!("{why}; see {}", log.display()));
        state.is_kept =
            state.broken.is_none() && stands_alone(&made, &clone, interrupt) && fs::copy(&made, &kept).is_ok();
        self.save(revision)?;
        Ok(self.states[revision].broken.clone().map_or(Ok(made), Err))
    }
}

impl History for Commits {
    fn revisions(&self) -> &[Revision] {
        &self.revisions
    }

    fn builds(&self) -> usize {
        self.builds
    }

    fn is_free(&self, test: &Test, revision: usize) -> bool {
        let State { broken, is_kept, outcomes } = &self.states[revision];
        *is_kept || broken.is_some() || (!outcomes.is_empty() && outcomes.contains_key(&self.key(test)))
    }

    fn test(
        &mut self,
        revision: usize,
        tests: &[&Test],
        interrupt: &Interrupt,
    ) -> anyhow::Result<Result<Vec<Outcome>, String>> {
        let keys: Vec<String> = tests.iter().map(|test| self.key(test)).collect();
        let new: Vec<_> =
            tests.iter().zip(&keys).filter(|(_, key)| !self.states[revision].outcomes.contains_key(*key)).collect();
        if !new.is_empty() {
            let spec = self.built(revision, interrupt)?.map(|path| SolverSpec {
                name: path.display().to_string(),
                version: None,
                options: self.options.clone(),
            });
            let solver = match spec
                .and_then(|spec| provided(&spec, &self.profiles, interrupt).map_err(|error| failure::message(&error)))
            {
                Ok(solver) => InstalledProver::new(solver),
                Err(_) if interrupt.is_set() => bail!(OracleError::Interrupted),
                Err(why) if self.builds >= MOST_FAILURES.min(self.revisions.len()) && !self.has_worked() => {
                    bail!(SolverUnusable(format!(
                        "none of {} builds works, so check --build and --target: {why}",
                        self.builds
                    )))
                }
                Err(why) => return Ok(Err(why)),
            };
            for (test, key) in new {
                self.states[revision].outcomes.insert(key.clone(), test.run(&solver, interrupt)?.outcome);
                self.save(revision)?;
            }
        }
        Ok(Ok(keys.iter().map(|key| self.states[revision].outcomes[key]).collect()))
    }
}

/// The good commit, and those after it on the first-parent line of the bad one.
fn range(repo: &Path, ends: [&str; 2], interrupt: &Interrupt) -> anyhow::Result<Vec<Revision>> {
    let [good, bad] = ends.map(|end| {
        git(repo, &["rev-parse", "--verify", "--end-of-options", &format!("{end}^{{commit}}")], interrupt)
            .with_context(|| format!("{end} is not a commit of {}", repo.display()))
    });
    let (good, bad) = (good?, bad?);
    let is_ordered = good != bad && git(repo, &["merge-base", "--is-ancestor", &good, &bad], interrupt).is_ok();
    ensure!(is_ordered, "--good {} is not an ancestor of --bad {}; `git merge-base` names one", ends[0], ends[1]);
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

/// Whether a copy behaves as the executable does. A wrapper script, or a program with libraries in the clone, would run a later build.
fn stands_alone(executable: &Path, clone: &Path, interrupt: &Interrupt) -> bool {
    let is_binary = fs::read(executable).is_ok_and(|bytes| bytes.starts_with(b"\x7fELF"));
    let is_system = |path: &str| ["/lib", "/usr/lib"].iter().any(|it| path.starts_with(it));
    is_binary
        && tool("ldd", &[&executable.to_string_lossy()], (clone, GIT_SECONDS), interrupt)
            .is_ok_and(|it| it.stdout_text().split(" => ").skip(1).all(is_system))
}

fn git(folder: &Path, arguments: &[&str], interrupt: &Interrupt) -> anyhow::Result<String> {
    let ended = tool("git", arguments, (folder, GIT_SECONDS), interrupt)?;
    ensure!(ended.succeeded(), "git {} in {}: {}", arguments[0], folder.display(), ended.stderr_text().trim());
    Ok(ended.stdout_text().trim().to_owned())
}

fn tool(
    program: &str,
    arguments: &[&str],
    (folder, seconds): (&Path, f64),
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

fn hash(text: &str) -> String {
    half_of(Sha256::new_with_prefix(text))
}
