//! Reads a run's configuration. Format 4 kept a part of it in `screening.toml`, and earlier formats
//! have no key `ladder`.

use std::fs;
use std::path::Path;

use serde::Deserialize;

use crate::fuzzing::config::{Added, RunConfig, RunOptions, Screening};
use crate::fuzzing::record::check_screening;
use crate::fuzzing::screen::ScreeningLimits;
use crate::fuzzing::search::Variant;
use msf_support::storage::{RecordError, if_there, names};

const SCREENING_FILE: &str = "screening.toml";

#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case", default)]
struct ScreeningFile {
    /// The variant, where `config.toml` said `diverse` in its place.
    variant: Option<Variant>,
    objectives: Vec<String>,
    further_references: Vec<String>,
    small_slots: u32,
    small_skipped: u16,
    scheduled: bool,
    unknown_counts: bool,
    compares_work: bool,
    #[serde(rename = "ladder")]
    limits: Option<ScreeningLimits>,
}

/// The options in a TOML file. Those of a run's `config.toml` include what format 4 kept beside it.
pub(crate) fn read_options(file: &Path) -> anyhow::Result<RunOptions> {
    let options = RunOptions::read(file)?.with_small_as_variant()?;
    match file.parent().filter(|_| file.ends_with(names::CONFIG)) {
        Some(run) => Ok(add_screening_file(options, run)?),
        None => Ok(options),
    }
}

/// The configuration of the run in `root`.
pub(crate) fn read_config(root: &Path) -> Result<RunConfig, RecordError> {
    let path = root.join(names::CONFIG);
    let options = RunOptions::read(&path).map_err(|error| RecordError::damaged(&path, error))?;
    let config = config_of_run(options, root)?;
    check_screening(&config, root).map(|()| config)
}

/// The same from the options in its `config.toml`, for readers that do not need screening.
pub(crate) fn config_of_run(options: RunOptions, root: &Path) -> Result<RunConfig, RecordError> {
    let path = root.join(names::CONFIG);
    let options = add_screening_file(options, root)?;
    // Earlier formats have no key `ladder`, and their `diverse` may have run without screening.
    let options = RunOptions { screens: Some(options.screening.is_some()), ..options };
    RunConfig::resolve(options).map_err(|error| RecordError::damaged(&path, error))
}

/// The options of the `config.toml` in `root`, with those that the run keeps beside it.
fn add_screening_file(options: RunOptions, root: &Path) -> Result<RunOptions, RecordError> {
    let path = root.join(SCREENING_FILE);
    if options.screening.is_some() || options.added.is_some() {
        return Ok(options);
    }
    let Some(text) = if_there(&path, fs::read_to_string)? else { return Ok(options) };
    let file: ScreeningFile =
        toml::from_str(&text).map_err(|why| RecordError::damaged(&path, why))?;
    let screening = |limits| Screening {
        small_slots: file.small_slots,
        small_skipped: file.small_skipped,
        scheduled: file.scheduled,
        unknown_counts: file.unknown_counts,
        compares_work: file.compares_work,
        limits,
    };
    let variant = file.variant.filter(|_| options.variant == Some(Variant::Diverse));
    let adds_screening = file.limits.is_some() && !options.variant.is_some_and(Variant::screens);
    Ok(RunOptions {
        variant: variant.or(options.variant),
        screens: if adds_screening { Some(true) } else { options.screens },
        further_references: Some(file.further_references),
        added: Some(Added { objectives: file.objectives, ..Added::default() }),
        screening: file.limits.map(screening),
        ..options
    })
}
