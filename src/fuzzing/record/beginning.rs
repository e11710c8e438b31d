//! What a run begins with, and what is read of it later: configuration, environment, lines and
//! seeds.

use std::fs;
use std::io::{BufRead, BufReader, Read};
use std::path::Path;

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::format::{Environment, LineTable};
use crate::fuzzing::config::RunConfig;
use msf_solvers::compression::LEVEL;
use msf_support::storage::file::write_atomically;
use msf_support::storage::{RecordError, RunDirectory, names};

/// The last column of `evaluations.csv` in a run with screening.
pub(super) const WORK_COLUMN: &str = "target_work";
/// The line table within `observations/`.
const LINES: &str = "lines";
/// The seeds within `observations/`.
const SEEDS: &str = "seeds.json";
/// Most bytes that a table may be unpacked.
const LARGEST_TABLE: u64 = 1 << 28;

/// Writes all of it into a new run directory; the configuration last.
pub(super) fn write(
    directory: &RunDirectory,
    config: &RunConfig,
    environment: &Environment,
    lines: &LineTable,
    seeds: &[(String, String)],
) -> Result<(), RecordError> {
    write_table(&directory.path(names::OBSERVATIONS).join(LINES), lines)?;
    let path = directory.path(names::OBSERVATIONS).join(SEEDS);
    let json = serde_json::to_vec(seeds).map_err(|error| RecordError::damaged(&path, error))?;
    write_atomically(&path, &json)?;
    directory.write_json(names::ENVIRONMENT, environment)?;
    // A directory that has a configuration is a run that can be resumed: what comes after it is
    // made then too, and what comes before it may be there when a new run begins
    // (`RunDirectory::check_free`).
    write_config(directory, config)
}

/// Writes a large table as compressed JSON.
pub(super) fn write_table(path: &Path, table: &impl Serialize) -> Result<(), RecordError> {
    let json = serde_json::to_vec(table).map_err(|error| RecordError::damaged(path, error))?;
    let compressed = zstd::encode_all(json.as_slice(), LEVEL).map_err(RecordError::write(path))?;
    write_atomically(path, &compressed)
}

pub(super) fn read_table<T: DeserializeOwned>(path: &Path) -> Result<T, RecordError> {
    let bytes = fs::read(path).map_err(RecordError::read(path))?;
    let decoder =
        zstd::Decoder::new(bytes.as_slice()).map_err(|error| RecordError::damaged(path, error))?;
    let mut json = Vec::new();
    // One that claims to be larger ends in the middle, which is no table.
    decoder
        .take(LARGEST_TABLE)
        .read_to_end(&mut json)
        .map_err(|error| RecordError::damaged(path, error))?;
    serde_json::from_slice(&json).map_err(|error| RecordError::damaged(path, error))
}

/// Writes the configuration, in the place of an earlier one.
///
/// # Errors
/// [`RecordError::Write`]; an earlier one stays.
pub(super) fn write_config(
    directory: &RunDirectory,
    config: &RunConfig,
) -> Result<(), RecordError> {
    let path = directory.path(names::CONFIG);
    let toml = config.to_toml().map_err(|error| RecordError::damaged(&path, error))?;
    directory.write(names::CONFIG, toml.as_bytes())
}

/// Refuses a configuration that has lost the screening which the run's table shows.
pub(crate) fn check_screening(config: &RunConfig, root: &Path) -> Result<(), RecordError> {
    let table = fs::File::open(root.join(names::EVALUATIONS)).map(BufReader::new);
    let header = table.ok().and_then(|table| table.lines().next()?.ok()).unwrap_or_default();
    if !config.screens && header.contains(WORK_COLUMN) {
        let why = "the run screens its scripts, but [screening] is missing; copy that from a run \
                   with the same solvers";
        return Err(RecordError::damaged(&root.join(names::CONFIG), why));
    }
    Ok(())
}

/// The line table of a run directory.
pub(crate) fn read_lines(root: &Path) -> Result<LineTable, RecordError> {
    let path = root.join(names::OBSERVATIONS).join(LINES);
    let table: LineTable = read_table(&path)?;
    if table.is_sound() {
        Ok(table)
    } else {
        Err(RecordError::damaged(&path, "a line has no file or no number"))
    }
}

/// How many lines the run's instrumented build has. Two builds of one solver differ in that if
/// their compilers or recipes do, and their coverage is then not comparable. None of a run without
/// such a build, or without its table.
pub(crate) fn count_build_lines(root: &Path) -> Option<usize> {
    read_lines(root).ok().map(|table| table.line_of_slot.len()).filter(|&lines| lines > 0)
}

/// The names and texts of a run's seeds.
pub(crate) fn read_seeds(root: &Path) -> Result<Vec<(String, String)>, RecordError> {
    let path = root.join(names::OBSERVATIONS).join(SEEDS);
    let json = fs::read(&path).map_err(RecordError::read(&path))?;
    serde_json::from_slice(&json).map_err(|error| RecordError::damaged(&path, error))
}

/// The environment in which a run began.
pub(crate) fn read_environment(root: &Path) -> Result<Environment, RecordError> {
    let path = root.join(names::ENVIRONMENT);
    let json = fs::read(&path).map_err(RecordError::read(&path))?;
    serde_json::from_slice(&json).map_err(|error| RecordError::damaged(&path, error))
}
