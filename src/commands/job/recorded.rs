//! A run that is recorded: its configuration, and whether the solvers are still those that it was
//! made with.

use std::os::unix::fs::MetadataExt;
use std::path::Path;

use anyhow::Context;

use crate::defects::store::Store;
use crate::fuzzing::config::{RunConfig, RunOptions};
use crate::fuzzing::record::format::{Environment, SolverRecord};
use crate::fuzzing::record::read_environment;
use crate::migrations::{self, config_of_run};
use msf_solvers::solver::installed::Solver;
use msf_support::stderr::say;
use msf_support::storage::{RecordError, names, version};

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
    if before.modified_at.is_some() && before.modified_at != now.modified_at {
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
    }
}
