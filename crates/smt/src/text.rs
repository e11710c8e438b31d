//! A user's file → its text. Every reader of users' files starts here.
//!
//! Nothing is guessed or repaired, because the user's solver would read the file otherwise. The
//! name says whether a file is compressed, and a byte order mark whether it is UTF-16. All else is
//! UTF-8. So Latin-1's `é` is refused in `(assert (= s "café"))`, but harmless in `; café`.

pub mod spelling;
mod characters;
mod compression;
mod includes;
pub mod log;

use std::fs::File;
use std::io;
use std::path::Path;

use crate::smtlib::dialect::Dialect;
use crate::smtlib::parser::{ParseError, ParseOptions, parse, parse_lenient};
use crate::smtlib::script::Script;
pub use compression::{MOST_BYTES, decompress, is_compressed, read_bytes, uncompressed_name};
pub use includes::{expand_includes, list_included};

/// What comments and literals look like.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Syntax {
    SmtLib,
    /// TOML, and lists with comments after `#`.
    Settings,
}

/// The text of a file of settings.
pub fn read_settings(file: &Path) -> io::Result<String> {
    let bytes = read_bytes(file, File::open(file)?)?;
    decode(&bytes, &file.display().to_string(), Syntax::Settings).map_err(invalid)
}

/// The text in the bytes of a file, without its byte order mark.
pub fn decode(bytes: &[u8], file: &str, syntax: Syntax) -> Result<String, ParseError> {
    let (text, encoding, is_damaged) = encoding_rs::UTF_8.decode(bytes);
    log::check_length(&text, file)?;
    characters::check(&text, file, syntax, is_damaged.then_some(encoding.name()))?;
    Ok(text.into_owned())
}

/// The script in the text of a user's file. An error has the line of the file, also if `file` names
/// one script of a log. Without a dialect, the text decides.
pub fn parse_file(file: &Path, text: &str, dialect: Option<Dialect>) -> Result<Script, ParseError> {
    parse(text, &file.display().to_string(), &ParseOptions { dialect }).map_err(log::place_in_file)
}

/// The same by [`parse_lenient`].
pub fn parse_file_leniently(
    file: &Path,
    text: &str,
    dialect: Option<Dialect>,
) -> Result<Script, ParseError> {
    parse_lenient(text, &file.display().to_string(), &ParseOptions { dialect })
        .map_err(log::place_in_file)
}

fn invalid(why: impl Into<Box<dyn std::error::Error + Send + Sync>>) -> io::Error {
    io::Error::new(io::ErrorKind::InvalidData, why)
}

#[cfg(test)]
mod tests;
