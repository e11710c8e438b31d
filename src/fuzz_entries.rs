//! Runs the private parsers for the targets in `fuzz/`. It is no part of the library's interface.
//!
//! Any input may be refused. A function panics only where it has found a bug.

use std::any::Any;
use std::fmt::Debug;
use std::path::{Path, PathBuf};

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::commands::job::status::page_of;
use crate::defects::explain::{read_callgrind, read_triggers, sampled_frames};
use crate::defects::oracle::model::Model;
use crate::defects::oracle::optima::read_optima;
use crate::defects::oracle::refusal::name_command;
use crate::defects::store::Store;
use crate::defects::store::views::List;
use crate::experiments::{Coverages, Hunts, Plan, Searches, Spec};
use crate::fuzzing::config::{RunConfig, RunOptions};
use crate::fuzzing::record::format::CheckpointRecord;
use crate::fuzzing::record::{ObservationLog, read_lines, read_members, read_summary};
use crate::report::study::Run;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::script::Script;
use msf_solvers::coverage::{Archive, LineSlot};
use msf_solvers::solver::statistics::statistics;

/// Reads statistics, instantiations, stacks, counts, optima and a refusal from what a run printed.
pub fn check_solver_output(output: &str, message: &str) {
    assert!(statistics(output).len() <= output.len());
    assert!(read_triggers(output).len() <= output.lines().count());
    assert!(sampled_frames(output).count() <= output.lines().count());
    assert!(read_callgrind(output).functions.len() <= 2 * output.lines().count());

    let optima = read_optima(&Script::new(), "", output);
    assert!(optima.iter().all(|optimum| !optimum.value.is_empty()));

    assert!(name_command(message, output) == message || message.contains(": "));
}

/// Reads a list of values, which must add one assertion each to a script that has one.
pub fn check_values(output: &str, make_script: impl FnOnce() -> Script) {
    let Some(model) = Model::read(output) else { return };
    let script = make_script();

    for dialect in Dialect::ALL {
        if let Ok(asserted) = model.asserted(&script, dialect) {
            assert_eq!(asserted.assertions().count(), 1 + model.values.len(), "{model:?}");
        }
    }
}

/// Reads an observation log, and all that it holds.
pub fn check_log(path: &Path) {
    let Ok(log) = ObservationLog::read(path) else { return };

    for fingerprint in log.fingerprints_before(u32::MAX) {
        drop(log.find(fingerprint));
    }
    let _ = (log.similarity(1, 0), log.spent(), log.last_generation());
}

/// Reads the checkpoint of a run.
pub fn check_checkpoint(run: &Path) {
    drop(read_members(run, false));
}

/// Reads the head of a checkpoint, which must be written and read as the same.
pub fn check_checkpoint_head(json: &[u8]) {
    if let Ok(record) = serde_json::from_slice::<CheckpointRecord>(json) {
        assert_survives_json(&record);
    }
}

/// Reads the summary, the table of lines and the defect store of a run.
pub fn check_results(run: &Path) {
    if let Ok(Some(summary)) = read_summary(run) {
        assert_survives_json(&summary);
    }

    if let Ok(table) = read_lines(run) {
        let mut archive = Archive::new(table.file_of_slot.clone());
        archive.merge(&(0..8).map(|slot| (LineSlot::new(slot), 1)).collect());
        for (slot, _) in archive.iter() {
            assert!(table.location(slot).is_some(), "a line without a place");
        }
    }

    if let Ok(Some(store)) = Store::read(run) {
        drop(List::of(&store, None).markdown());
    }
}

/// Reads a folder as `status` does.
pub fn check_status(folder: &Path) {
    drop(page_of(&[folder.to_owned()], false));
}

/// Reads a run as `report` does.
pub fn check_run(run: &Path) {
    drop(Run::read(run, String::new()));
}

/// Reads a configuration, which must be written and read as the same. `write_beside` stores a text
/// in the same folder, because the paths in a configuration are relative to its file.
pub fn check_config(path: &Path, write_beside: impl FnOnce(&str) -> PathBuf) {
    let Ok(config) = RunOptions::read(path).and_then(RunConfig::resolve) else { return };

    let written = write_beside(&config.to_toml().expect("writable"));
    let options = RunOptions::read(&written).expect("own TOML");
    assert_eq!(RunConfig::resolve(options).expect("own settings"), config);
}

/// Reads an experiment. A plan that passes its check must have settings for its runs.
pub fn check_experiment(path: &Path) {
    let Ok(spec) = Spec::read(path) else { return };

    for scale in spec.scale.keys() {
        let plan = spec.keys_at(scale).expect("a scale of its own").plan();
        if plan.check().is_ok() {
            configure_first_tasks(&plan);
        }
    }
}

fn configure_first_tasks(plan: &Plan) {
    const CHECKED: &str = "a plan that was checked";
    let kind: &dyn Any = &*plan.kind;

    for task in plan.tasks().take(20) {
        if let Some(searches) = kind.downcast_ref::<Searches>() {
            searches.config(task.arm, plan.seed_of(task.repeat)).expect(CHECKED);
        } else if let Some(hunts) = kind.downcast_ref::<Hunts>() {
            hunts.config_of(task.arm).expect(CHECKED);
        } else if let Some(coverages) = kind.downcast_ref::<Coverages>() {
            coverages.config().expect(CHECKED);
        }
    }
}

fn assert_survives_json<T: Serialize + DeserializeOwned + PartialEq + Debug>(value: &T) {
    let json = serde_json::to_vec(value).expect("writable");
    assert_eq!(&serde_json::from_slice::<T>(&json).expect("own JSON"), value);
}
