//! The released paths of `fuzzing`.

pub use crate::fuzzing::status;

/// NSGA-II, the single-objective baseline and the archive of elites.
pub mod search {
    pub use crate::compat::run::variant::{
        CoverageObjective, Crowding, Strategy, TimeObjective, UnknownVariant, Variant,
    };
    pub use crate::fuzzing::search::*;
}

/// The search loop.
pub mod campaign {
    pub use self::CompareTraces as Similarity;
    pub use crate::compat::defects::Confirmable;
    pub use crate::compat::run::campaign::{Campaign, Reserve, Setup, Source, grace};
    pub use crate::compat::run::examiner::{Confirm, Learn, Learned};
    pub use crate::fuzzing::campaign::*;
}

/// Everything that decides a run.
pub mod config {
    pub use crate::compat::run::config::Config;
    pub use crate::compat::run::settings::Settings;
    pub use crate::fuzzing::config::*;
    pub use crate::support::duration::{self, DurationError, format_duration, parse_duration};
}

/// The run directory.
pub mod record {
    pub use crate::compat::defects::folders::{
        BY_TRIAGE, DefectStore, Findings, RunList, SearchRuns, open_defects, read_confirmation,
        read_defect,
    };
    pub use crate::fuzzing::record::*;
    pub use crate::support::storage::{
        RecordError, Row, RunDirectory, Table, can_write, internal_errors, names, read_json,
        read_last_row, read_rows, write_atomically,
    };
}
