//! `screening.toml`, in which format 4 kept what its `config.toml` could not say. New runs still
//! get a copy, for programs that read it.

use std::fs;
use std::path::Path;

use serde::{Deserialize, Serialize};

use crate::fuzzing::config::{Added, RunConfig, RunOptions, Screening};
use crate::fuzzing::screen::Rungs;
use crate::fuzzing::search::Variant;
use crate::support::storage::{RecordError, RunDirectory, names};

#[derive(Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case", default)]
struct ScreeningFile {
    /// The variant, where `config.toml` said `diverse` in its place.
    variant: Option<Variant>,
    #[serde(skip_serializing_if = "is_default")]
    objectives: Vec<String>,
    further_references: Vec<String>,
    small_slots: u32,
    #[serde(skip_serializing_if = "is_default")]
    small_skipped: u16,
    #[serde(skip_serializing_if = "is_default")]
    scheduled: bool,
    #[serde(skip_serializing_if = "is_default")]
    unknown_counts: bool,
    #[serde(skip_serializing_if = "is_default")]
    compares_work: bool,
    ladder: Option<Rungs>,
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

/// The options of the `config.toml` in `root`, with those that the run keeps beside it.
pub(crate) fn completed(options: RunOptions, root: &Path) -> Result<RunOptions, RecordError> {
    let path = root.join(names::SCREENING);
    if options.screening.is_some() || options.added.is_some() {
        return Ok(options);
    }
    let text = match fs::read_to_string(&path) {
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => return Ok(options),
        text => text.map_err(RecordError::read(&path))?,
    };
    let file: ScreeningFile =
        toml::from_str(&text).map_err(|why| RecordError::damaged(&path, why))?;
    let screening = |ladder| Screening {
        small_slots: file.small_slots,
        small_skipped: file.small_skipped,
        scheduled: file.scheduled,
        unknown_counts: file.unknown_counts,
        compares_work: file.compares_work,
        ladder,
    };
    Ok(RunOptions {
        variant: file
            .variant
            .filter(|_| options.variant == Some(Variant::Diverse))
            .or(options.variant),
        ladder: file
            .ladder
            .map(|_| true)
            .filter(|_| !options.variant.is_some_and(Variant::screens))
            .or(options.ladder),
        further_references: Some(file.further_references),
        added: Some(Added { objectives: file.objectives, ..Added::default() }),
        screening: file.ladder.map(screening),
        ..options
    })
}

/// Writes the copy. A run that needs none of its keys has no such file.
pub(crate) fn write(directory: &RunDirectory, config: &RunConfig) -> Result<(), RecordError> {
    let mut file = ScreeningFile {
        variant: Some(config.variant).filter(|it| it.needs_ladder()),
        objectives: config.added.objectives.clone(),
        further_references: config.further_references.clone(),
        ..ScreeningFile::default()
    };
    if let Some(screening) = &config.screening {
        file.small_slots = screening.small_slots;
        file.small_skipped = screening.small_skipped;
        file.scheduled = screening.scheduled;
        file.unknown_counts = screening.unknown_counts;
        file.compares_work = screening.compares_work;
        file.ladder = Some(screening.ladder);
    }

    let path = directory.path(names::SCREENING);
    if file == ScreeningFile::default() {
        // A run that was killed before it began may have left one.
        return if path.exists() {
            fs::remove_file(&path).map_err(RecordError::write(&path))
        } else {
            Ok(())
        };
    }
    let toml = toml::to_string_pretty(&file).map_err(|error| RecordError::damaged(&path, error))?;
    directory.write(names::SCREENING, toml.as_bytes())
}
