//! The commits of a git range, built in a clone of our own. Each commit has a folder with its log,
//! executable and outcomes.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::path::{Component, Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, bail, ensure};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use super::git::{TOOL_SECONDS, git, range, tool};
use super::{Ends, History, MOST_FAILURES, Provide, Revision};
use crate::defects::guard::bisection::Order;
use crate::defects::guard::test::{Outcome, Test};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::prover::InstalledProver;
use msf_smt::smtlib::dialect::Dialect;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::SolverSpec;
use msf_solvers::solver::provision::Cache;
use msf_support::digest::half_of;
use msf_support::failure::{NotWritten, SolverUnusable, message};
use msf_support::shell::quote;
use msf_support::stderr::progress;
use msf_support::storage::file::remove_folder;
use msf_support::storage::{read_json, write_atomically};

const STATE: &str = "state.json";

/// How the commits of a repository are built.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Build<'a> {
    pub(crate) repo: &'a Path,
    /// For the shell.
    pub(crate) command: &'a str,
    /// The executable that it produces, with options.
    pub(crate) target: &'a str,
    /// Elapsed time after which a build counts as broken.
    pub(crate) limit: Duration,
    /// Where clones and builds are kept; in the cache folder if none.
    pub(crate) work: Option<&'a Path>,
}

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
struct State {
    /// Why the build failed.
    broken: Option<String>,
    /// Whether the executable is in the commit's folder.
    is_kept: bool,
    outcomes: BTreeMap<String, Outcome>,
}

pub(crate) struct Commits<'a> {
    revisions: Vec<Revision>,
    states: Vec<State>,
    work: PathBuf,
    build: Build<'a>,
    /// Relative to the clone.
    executable: PathBuf,
    options: Vec<String>,
    provide: Provide<'a>,
    builds: usize,
    _lock: File,
}

impl<'a> Commits<'a> {
    pub(crate) fn open(
        build: Build<'a>,
        ends: Ends<'_>,
        provide: Provide<'a>,
        interrupt: &Interrupt,
    ) -> anyhow::Result<Self> {
        let mut options = shlex::split(build.target)
            .filter(|it| !it.is_empty())
            .context("--target must be a path, optionally followed by options")?;
        let executable = PathBuf::from(options.remove(0));
        let is_inside = executable
            .components()
            .all(|it| matches!(it, Component::Normal(_) | Component::CurDir))
            && executable.file_name().is_some();
        ensure!(
            is_inside,
            "--target {} must be relative to the top of the repository: the build runs in a clone",
            executable.display()
        );
        let repo = build
            .repo
            .canonicalize()
            .with_context(|| format!("cannot read {}", build.repo.display()))?;
        let origin =
            git(&repo, &["rev-parse", "--path-format=absolute", "--git-common-dir"], interrupt)?;
        let revisions = range(&repo, ends, interrupt)?;
        let home = match build.work {
            Some(work) => std::path::absolute(work)?,
            None => Cache::locate()?.folder().join("bisect"),
        };
        let work = home
            .join(&hash(&format!("{origin}\n{}\n{}", build.command, executable.display()))[..12]);
        let lock = fs::create_dir_all(&work)
            .and_then(|()| File::create(work.join("lock")))
            .map_err(|source| NotWritten { path: work.clone(), source })?;
        ensure!(
            lock.try_lock().is_ok(),
            "another bisection is running in {}: wait for it, or name another --work",
            work.display()
        );
        progress!("{} commits; builds and results are kept in {}", revisions.len(), work.display());
        // Of a shallow repository git makes a copy, which lacks the commits that were fetched
        // since.
        let clone = work.join("clone");
        let has = |it: &Revision| git(&clone, &["cat-file", "-e", &it.name], interrupt).is_ok();
        if !clone.is_dir() || !revisions.first().into_iter().chain(revisions.last()).all(has) {
            ensure!(!interrupt.is_set(), OracleError::Interrupted);
            remove_folder(&clone)?;
            remove_folder(&work.join("cloning"))?;
            // It borrows the objects, so it also has the commits that come later.
            let arguments = ["clone", "--quiet", "--shared", "--no-checkout", &origin, "cloning"];
            git(&work, &arguments, interrupt)?;
            fs::rename(work.join("cloning"), clone)?;
        }
        let state = |it: &Revision| {
            read_json(&work.join(&it.name).join(STATE)).ok().flatten().unwrap_or_default()
        };
        let states = revisions.iter().map(state).collect();
        let mut commits = Commits {
            revisions,
            states,
            work,
            build,
            executable,
            options,
            provide,
            builds: 0,
            _lock: lock,
        };
        // A solver may have been killed or starved.
        for state in &mut commits.states {
            state.outcomes.retain(|_, outcome| *outcome != Outcome::Error);
        }
        // What failed while nothing worked is tried again.
        if !commits.has_worked() {
            let states = commits.states.iter_mut().zip(&commits.revisions);
            for (state, revision) in states.filter(|(state, _)| state.broken.is_some()) {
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

    fn key(&self, test: &Test) -> String {
        let Test { script, expected, limit, checks_model, checks_memory, .. } = test;
        let text = script.to_text(Dialect::SmtLib26).ok();
        hash(&format!("{:?}", (text, expected, limit, checks_model, checks_memory, &self.options)))
    }

    fn save(&self, revision: usize) -> anyhow::Result<()> {
        let json = serde_json::to_vec(&self.states[revision])?;
        Ok(write_atomically(&self.folder(revision).join(STATE), &json)?)
    }

    /// The commit's executable; `Err` inside says why there is none.
    fn built(
        &mut self,
        revision: usize,
        interrupt: &Interrupt,
    ) -> anyhow::Result<Result<PathBuf, String>> {
        let name = &self.revisions[revision].name;
        let folder = self.folder(revision);
        let clone = self.work.join("clone");
        let kept = folder.join(self.executable.file_name().unwrap_or_default());
        let made = clone.join(&self.executable);
        let log = folder.join("build.log");
        if self.states[revision].is_kept && kept.is_file() {
            return Ok(Ok(kept));
        }
        if let Some(why) = &self.states[revision].broken {
            return Ok(Err(why.clone()));
        }
        fs::create_dir_all(&folder).map_err(|source| NotWritten { path: folder, source })?;
        // Other products of the last build stay, so that this one is incremental. A killed git
        // leaves its lock.
        for stale in [&made, &clone.join(".git/index.lock")] {
            if let Some(Ok(parent)) = stale.parent().map(Path::canonicalize)
                && clone.canonicalize().is_ok_and(|clone| parent.starts_with(clone))
            {
                fs::remove_file(stale).ok();
            }
        }
        git(&clone, &["checkout", "--quiet", "--force", "--detach", name], interrupt)?;
        progress!("{name}: building");
        self.builds += 1;
        let line = format!("exec >{} 2>&1\n{}", quote(&log.to_string_lossy()), self.build.command);
        let ended = tool("sh", &["-c", &line], &clone, self.build.limit.as_secs_f64(), interrupt)?;
        if ended.stopped.is_some() {
            let why = "the build was killed, or reached --build-limit";
            return Ok(Err(format!("{why}; see {}", log.display())));
        }
        let why = if ended.succeeded() {
            (!made.is_file())
                .then(|| format!("the build did not produce {}", self.executable.display()))
        } else {
            Some("the build failed".to_owned())
        };
        let state = &mut self.states[revision];
        state.broken = why.map(|why| format!("{why}; see {}", log.display()));
        state.is_kept = state.broken.is_none()
            && stands_alone(&made, &clone, interrupt)
            && fs::copy(&made, &kept).is_ok();
        self.save(revision)?;
        Ok(self.states[revision].broken.clone().map_or(Ok(made), Err))
    }
}

impl History for Commits<'_> {
    fn order(&self) -> Order {
        Order::Halving
    }

    fn revisions(&self) -> &[Revision] {
        &self.revisions
    }

    fn builds(&self) -> usize {
        self.builds
    }

    fn is_free(&self, test: &Test, revision: usize) -> bool {
        let State { broken, is_kept, outcomes } = &self.states[revision];
        *is_kept
            || broken.is_some()
            || (!outcomes.is_empty() && outcomes.contains_key(&self.key(test)))
    }

    fn test(
        &mut self,
        revision: usize,
        tests: &[&Test],
        interrupt: &Interrupt,
    ) -> anyhow::Result<Result<Vec<Outcome>, String>> {
        let keys: Vec<String> = tests.iter().map(|test| self.key(test)).collect();
        let known = &self.states[revision].outcomes;
        let new: Vec<_> = tests.iter().zip(&keys).filter(|it| !known.contains_key(it.1)).collect();
        if !new.is_empty() {
            let spec = self.built(revision, interrupt)?.map(|path| SolverSpec {
                name: path.display().to_string(),
                version: None,
                options: self.options.clone(),
            });
            let solver = match spec
                .and_then(|spec| (self.provide)(&spec).map_err(|error| message(&error)))
            {
                Ok(solver) => InstalledProver::new(solver),
                Err(_) if interrupt.is_set() => bail!(OracleError::Interrupted),
                Err(why)
                    if self.builds >= MOST_FAILURES.min(self.revisions.len())
                        && !self.has_worked() =>
                {
                    bail!(SolverUnusable(format!(
                        "none of {} builds works, so check --build and --target: {why}",
                        self.builds
                    )))
                }
                Err(why) => return Ok(Err(why)),
            };
            for (test, key) in new {
                let outcome = test.run(&solver, interrupt)?.outcome;
                self.states[revision].outcomes.insert(key.clone(), outcome);
                self.save(revision)?;
            }
        }
        Ok(Ok(keys.iter().map(|key| self.states[revision].outcomes[key]).collect()))
    }
}

/// Whether a copy behaves as the executable does. A wrapper script, or a program with libraries in
/// the clone, would run a later build.
fn stands_alone(executable: &Path, clone: &Path, interrupt: &Interrupt) -> bool {
    let is_binary = fs::read(executable).is_ok_and(|bytes| bytes.starts_with(b"\x7fELF"));
    let is_system = |path: &str| ["/lib", "/usr/lib"].iter().any(|it| path.starts_with(it));
    let list_libraries = || {
        let ldd = tool("ldd", &[&executable.to_string_lossy()], clone, TOOL_SECONDS, interrupt);
        ldd.ok()?.whole_output()
    };
    is_binary && list_libraries().is_some_and(|[list, _]| list.split(" => ").skip(1).all(is_system))
}

fn hash(text: &str) -> String {
    half_of(Sha256::new_with_prefix(text))
}
