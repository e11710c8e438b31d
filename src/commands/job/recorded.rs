//! A run that is recorded: its configuration, and whether the solvers are still those that it was
//! made with.

use std::os::unix::fs::MetadataExt;
use std::path::Path;

use anyhow::Context;

use crate::defects::identity::read_build;
use crate::defects::results::has_store;
use crate::defects::store::Store;
use crate::defects::store::import::Standing;
use crate::fuzzing::config::{RunConfig, RunOptions};
use crate::fuzzing::record::format::{Environment, SolverRecord};
use crate::fuzzing::record::{read_environment, read_summary};
use crate::migrations::{self, config_of_run};
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::profile::{SolverSpec, Version};
use msf_solvers::solver::provision::{Cache, find, keep_build, known_profiles, name_build};
use msf_support::stderr::say;
use msf_support::storage::{RecordError, names, version};

/// A run as a CI job shows it.
pub(crate) const JOB_SUMMARY: &str = "summary.md";
/// The first release whose `summary.json` lists what a run has reported.
const FIRST_WITH_LIST: &str = "0.8.0";

/// The configuration and the environment of an earlier run.
pub(crate) fn recorded(root: &Path) -> anyhow::Result<(RunConfig, Environment)> {
    version::check(root)?;
    let config = root.join(names::CONFIG);
    if !config.is_file() {
        return Err(RecordError::NotARun { path: root.to_owned(), missing: names::CONFIG }.into());
    }
    let options = RunOptions::read(&config)?;
    // A run's own configuration says everything: defaults in place of what is lost would be another
    // run's.
    if options.target.is_none() || options.reference.is_none() || options.seed.is_none() {
        return Err(
            RecordError::damaged(&config, "it does not name target, reference and seed").into()
        );
    }
    Ok((config_of_run(options, root)?, read_environment(root)?))
}

/// The store of an earlier run, of any format.
pub(crate) fn read_store(root: &Path) -> anyhow::Result<Store> {
    Ok(migrations::read_store(root, &recorded(root)?.0.store_setting())?)
}

/// The same with its suspects and findings, but without the candidates that only an old run's
/// folders have.
pub(crate) fn read_answers(root: &Path) -> anyhow::Result<Store> {
    let mut store = match Store::read(root)? {
        Some(store) => store,
        None => Store::new(root, recorded(root)?.0.store_setting()),
    };
    migrations::complete_answers(&mut store, root)?;
    Ok(store)
}

/// The labels of an earlier run's target and reference, with their recorded versions.
pub(crate) fn read_labels(root: &Path) -> anyhow::Result<[String; 2]> {
    let (config, environment) = recorded(root)?;
    let target = environment.label(&config.target, "target")?;
    Ok([target, environment.label(&config.reference, "reference")?])
}

/// Checks that the solver in a role is that of an earlier run, and warns if it has been built again
/// since.
///
/// # Errors
/// Names both versions.
pub(crate) fn check_same(
    environment: &Environment,
    role: &str,
    solver: &Solver,
) -> anyhow::Result<()> {
    let now = record(solver);
    let before =
        environment.solvers.get(role).with_context(|| format!("the run had no {role} solver"))?;
    anyhow::ensure!(
        (&now.name, &now.version) == (&before.name, &before.version),
        "the run's {role} was {} {}, this is {} {}",
        before.name,
        before.version,
        now.name,
        now.version
    );
    if is_rebuilt(solver, &now, before) {
        say!(
            "warning: the {role}, {}, has changed since the run began: the results may mix two \
             builds",
            now.executable
        );
    }
    Ok(())
}

/// What is recorded of a solver.
pub(crate) fn record(solver: &Solver) -> SolverRecord {
    let arguments =
        solver.profile.arguments.iter().chain(solver.spec.arguments()).cloned().collect();
    SolverRecord {
        name: solver.spec.name.clone(),
        version: solver.version.to_string(),
        executable: solver.executable.display().to_string(),
        arguments,
        modified_at: solver.executable.metadata().ok().map(|file| file.mtime()),
        build: solver.profile.instrumented.is_none().then(|| name_build(solver)).flatten(),
    }
}

/// Whether a solver, whose record is `now`, is another build than it was. Without a digest, the time
/// of its file tells.
fn is_rebuilt(solver: &Solver, now: &SolverRecord, before: &SolverRecord) -> bool {
    match before.build {
        Some(_) => before.build != now.build,
        None => {
            solver.is_own_build()
                && before.modified_at.is_some()
                && before.modified_at != now.modified_at
        }
    }
}

/// The target and the reference of a run, or why they are no longer those that it began with.
pub(crate) fn find_unchanged(
    root: &Path,
    profiles: Option<&Path>,
) -> anyhow::Result<Result<[Solver; 2], String>> {
    let (config, environment) = recorded(root)?;
    let cache = Cache::locate()?;
    let profiles = known_profiles(profiles, &cache)?;

    let look_up = |named: &str, role: &str| {
        let solver = SolverSpec::parse(named).ok().and_then(|it| find(&it, &profiles, &cache).ok());
        let before = environment.solvers.get(role);
        solver
            .filter(|it| !before.is_some_and(|before| is_rebuilt(it, &record(it), before)))
            .ok_or_else(|| format!("the {role}, {named}, has changed since the run began"))
    };
    let target = look_up(&config.target, "target");
    Ok(target.and_then(|target| Ok([target, look_up(&config.reference, "reference")?])))
}

/// How far a run with the target `build` can rely on the run in `root`.
pub(crate) fn read_standing(root: &Path, build: Option<&str>) -> anyhow::Result<Standing> {
    let aftermath = read_summary(root)?.map_or_default(|it| it.aftermath);

    // Earlier releases list nothing. Formats 1 and 2 have neither a store nor a `summary.md`.
    let version = read_environment(root)?.version.parse::<Version>();
    let is_old = version.is_ok_and(|it| FIRST_WITH_LIST.parse().is_ok_and(|first| it < first));
    let has_reported_all = is_old && (root.join(JOB_SUMMARY).is_file() || !has_store(root));

    let judged_in = read_build(root);
    Ok(Standing {
        is_other_build: build.is_none() || judged_in.as_deref() != build,
        build: judged_in,
        excused_in: aftermath.excused_in,
        reported: aftermath.reported.or_else(|| (!has_reported_all).then(Vec::new)),
    })
}

/// Keeps the build for later runs. They can do without it, so a full cache fails no run.
pub(crate) fn keep(target: &Solver) {
    if let Err(error) = Cache::locate().and_then(|cache| keep_build(target, &cache)) {
        say!("warning: later runs cannot ask this build, because it is not kept: {error}");
    }
}
