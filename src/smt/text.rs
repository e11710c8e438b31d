//! A file as people save it → its text. Every reader of users' files starts here, and line numbers
//! stay those of the file.

mod compression;
mod encoding;
pub(crate) mod log;
mod pasted;

use std::io;
use std::path::Path;

use crate::smt::smtlib::dialect::Dialect;
use crate::smt::smtlib::parser::{ParseError, ParseOptions, decode, parse, parse_lenient};
use crate::smt::smtlib::script::Script;
pub(crate) use compression::{decompressing, uncompressed_name};

/// What comments and literals look like.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Syntax {
    SmtLib,
    /// TOML, and lists with comments after `#`.
    Settings,
}

/// The text of a file of settings.
pub(crate) fn read_settings(file: &Path) -> io::Result<String> {
    let bytes = unpacked(std::fs::read(file)?)?;
    cleaned(&bytes, &file.display().to_string(), Syntax::Settings).map_err(invalid)
}

/// The bytes without compression, and with UTF-8 in place of UTF-16 or UTF-32.
pub(crate) fn unpacked(bytes: Vec<u8>) -> io::Result<Vec<u8>> {
    encoding::narrowed(compression::decompressed(bytes)?)
}

/// The text of [`unpacked`] bytes, without what editors and web pages have added.
pub(crate) fn cleaned(bytes: &[u8], file: &str, syntax: Syntax) -> Result<String, ParseError> {
    let bytes = bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(bytes);
    decode(pasted::normalised(&pasted::unfenced(bytes, file, syntax)?, file, syntax)?, file)
}

/// The script in the text of a user's file. An error has the line of the file, also if `file` names
/// one script of a log. Without a dialect, the text decides.
pub(crate) fn parse_file(
    file: &Path,
    text: &str,
    dialect: Option<Dialect>,
) -> Result<Script, ParseError> {
    parse(text, &file.display().to_string(), &ParseOptions { dialect }).map_err(log::place_in_file)
}

/// The same by [`parse_lenient`].
pub(crate) fn parse_file_leniently(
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
