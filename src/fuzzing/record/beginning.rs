//! What a run begins with, and what is read of it later: configuration, environment, lines and seeds.

use std::fs;
use std::io::{BufRead, BufReader, Read};
use std::path::Path;

use super::format::{Environment, LineTable};
use crate::fuzzing::config::{Config, Screening};
use crate::support::storage::file::write_atomically;
use crate::support::storage::{RecordError, RunDirectory, names};

/// The last column of `evaluations.csv` in a run with a ladder.
pub(super) const WORK_COLUMN: &str = "target_work";
/// The line table within `observations/`.
const LINES: &str = "lines";
/// The seeds within `observations/`.
const SEEDS: &str = "seeds.json";
/// The level at which zstd compresses the line table: its default.
const COMPRESSION_LEVEL: i32 = 3;
/// Most bytes that a line table may be unpacked.
const LARGEST_TABLE: u64 = 1 << 28;

/// Writes all of it into a new run directory; the configuration last.
///
/// # Errors
/// [`RecordError::Write`].
pub(super) fn write(
    directory: &RunDirectory,
    config: &Config,
    environment: &Environment,
    lines: &LineTable,
    seeds: &[(String, String)],
) -> Result<(), RecordError> {
    let path = directory.path(names::OBSERVATIONS).join(LINES);
    let json = serde_json::to_vec(lines).map_err(|error| RecordError::damaged(&path, error))?;
    let compressed = zstd::encode_all(json.as_slice(), COMPRESSION_LEVEL).map_err(RecordError::write(&path))?;
    write_atomically(&path, &compressed)?;
    let path = directory.path(names::OBSERVATIONS).join(SEEDS);
    let json = serde_json::to_vec(seeds).map_err(|error| RecordError::damaged(&path, error))?;
    write_atomically(&path, &json)?;
    directory.write_json(names::ENVIRONMENT, environment)?;
    // A directory that has a configuration is a run that can be resumed: what comes after it is made then too, and what
    // comes before it may be there when a new run begins (`RunDirectory::check_free`).
    write_config(directory, config)
}

/// Writes the configuration, in the place of an earlier one.
///
/// # Errors
/// [`RecordError::Write`]; an earlier one stays.
pub(super) fn write_config(directory: &RunDirectory, config: &Config) -> Result<(), RecordError> {
    let path = directory.path(names::CONFIG);
    let toml = config.to_toml().map_err(|error| RecordError::damaged(&path, error))?;
    directory.write(names::CONFIG, toml.as_bytes())
}

/// Records how a run that is about to begin screens; a run that does not has no such file.
///
/// # Errors
/// [`RecordError::Write`].
pub(crate) fn write_screening(directory: &RunDirectory, screening: &Screening) -> Result<(), RecordError> {
    let path = directory.path(names::SCREENING);
    if *screening == Screening::default() {
        // A run that was killed before it began may have left one.
        return if path.exists() { fs::remove_file(&path).map_err(RecordError::write(&path)) } else { Ok(()) };
    }
    let toml = toml::to_string_pretty(screening).map_err(|error| RecordError::damaged(&path, error))?;
    directory.write(names::SCREENING, toml.as_bytes())
}

/// How the run in `root` screens.
///
/// # Errors
/// [`RecordError`].
pub(crate) fn read_screening(root: &Path) -> Result<Screening, RecordError> {
    let path = root.join(names::SCREENING);
    let screening: Screening = match fs::read_to_string(&path) {
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => Screening::default(),
        text => {
            toml::from_str(&text.map_err(RecordError::read(&path))?).map_err(|why| RecordError::damaged(&path, why))?
        }
    };
    let table = fs::File::open(root.join(names::EVALUATIONS)).map(BufReader::new);
    let header = table.ok().and_then(|table| table.lines().next()?.ok()).unwrap_or_default();
    if screening.ladder.is_none() && header.contains(WORK_COLUMN) {
        let why = "the run has a ladder of limits, but the file is missing or lacks it; copy it from a run with the same solvers";
        return Err(RecordError::damaged(&path, why));
    }
    Ok(screening)
}

/// The line table of a run directory.
///
/// # Errors
/// [`RecordError`].
pub fn read_lines(root: &Path) -> Result<LineTable, RecordError> {
    let path = root.join(names::OBSERVATIONS).join(LINES);
    let bytes = fs::read(&path).map_err(RecordError::read(&path))?;
    let decoder = zstd::Decoder::new(bytes.as_slice()).map_err(|error| RecordError::damaged(&path, error))?;
    let mut json = Vec::new();
    // One that claims to be larger ends in the middle, which is no table.
    decoder.take(LARGEST_TABLE).read_to_end(&mut json).map_err(|error| RecordError::damaged(&path, error))?;
    let table: LineTable = serde_json::from_slice(&json).map_err(|error| RecordError::damaged(&path, error))?;
    if table.is_sound() { Ok(table) } else { Err(RecordError::damaged(&path, "a line has no file or no number")) }
}

/// The names and texts of a run's seeds.
///
/// # Errors
/// [`RecordError`].
pub fn read_seeds(root: &Path) -> Result<Vec<(String, String)>, RecordError> {
    let path = root.join(names::OBSERVATIONS).join(SEEDS);
    let json = fs::read(&path).map_err(RecordError::read(&path))?;
    serde_json::from_slice(&json).map_err(|error| RecordError::damaged(&path, error))
}

/// The environment in which a run began.
///
/// # Errors
/// [`RecordError`].
pub fn read_environment(root: &Path) -> Result<Environment, RecordError> {
    let path = root.join(names::ENVIRONMENT);
    let json = fs::read(&path).map_err(RecordError::read(&path))?;
    serde_json::from_slice(&json).map_err(|error| RecordError::damaged(&path, error))
}
