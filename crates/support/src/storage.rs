//! Stored folders: their names, lock and format version, and files that neither a crash nor a full
//! disk leaves half written.

mod directory;
mod error;
pub mod file;
pub mod internal_errors;
pub mod json_lines;
mod reader;
pub mod rendered;
pub mod table;
pub mod version;

pub use directory::{RunDirectory, names};
pub use error::RecordError;
pub use file::{can_write, write_atomically};
pub use reader::{each_row, if_there, read_json, read_last_row, read_rows, read_sound_rows};
pub use table::Table;
