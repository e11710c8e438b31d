//! Where scripts that are made go: numbered files of an empty folder, or standard output.

use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use anyhow::{bail, ensure};

use crate::defects::results::scripts_at;
use msf_support::failure::{AlreadyReported, NotWritten};
use msf_support::stderr::say;
use msf_support::storage::file::replace;

/// Why scripts could not be put where the user wants them.
#[derive(Debug, thiserror::Error)]
pub(crate) enum OutputError {
    /// The folder has files already: a usage error (exit code 2), so that nothing is ever
    /// overwritten.
    #[error("{} is not empty: choose a new folder for --out", .0.display())]
    NotEmpty(PathBuf),
    /// A folder or file could not be written (exit code 4).
    #[error("{0}")]
    Write(#[from] NotWritten),
}

/// Writes one script to the file that the user names for it.
pub(crate) fn write_one(path: &Path, text: &str) -> Result<(), NotWritten> {
    // A full disk must not cost an earlier result. A new file has none, and is spared the wait.
    let written =
        if path.exists() { replace(path, text.as_bytes()) } else { fs::write(path, text) };
    written.map_err(|source| NotWritten { path: path.to_owned(), source })
}

/// Does the `work` of one script for all that `input` means. A script goes to `out`; the scripts
/// below a folder go to the same places below the new folder `out`. One that fails is reported, and
/// does not stop the others.
///
/// # Errors
/// A folder without scripts or without `out`, a result that cannot be written, and at the end that
/// some script failed.
pub(crate) fn for_each_script(
    input: &Path,
    out: Option<&Path>,
    mut work: impl FnMut(&Path, Option<&Path>) -> anyhow::Result<()>,
) -> anyhow::Result<()> {
    if !input.is_dir() {
        return work(input, out);
    }
    let Some(out) = out else {
        bail!("{} is a folder: name one for the results with --out", input.display())
    };
    let files = scripts_at(input)?;
    ensure!(!files.is_empty(), "{} contains no .smt2 files", input.display());
    Destination::open(Some(out), files.len())?;
    let mut ended = Ok(());
    for file in &files {
        // What is written is not compressed, and must not replace the result of another file.
        let plain = msf_smt::text::uncompressed_name(file);
        let is_taken =
            plain != *file && (plain.exists() || out.join(plain.strip_prefix(input)?).exists());
        let place = out.join(
            if is_taken { file.with_added_extension("smt2") } else { plain }.strip_prefix(input)?,
        );
        let folder = place.parent().unwrap_or(out);
        fs::create_dir_all(folder)
            .map_err(|source| NotWritten { path: folder.to_owned(), source })?;
        match work(file, Some(&place)) {
            Ok(()) => {}
            Err(error) if error.is::<NotWritten>() || error.is::<OutputError>() => {
                return Err(error);
            }
            Err(error) => {
                say!("error: {error:#}");
                ended = Err(AlreadyReported.into());
            }
        }
    }
    ended
}

/// The destination of a sequence of scripts.
#[derive(Debug)]
pub(crate) enum Destination {
    /// `000001.smt2`, `000002.smt2`, … in a folder.
    Folder {
        /// The folder.
        folder: PathBuf,
        /// How many digits a number has.
        digits: usize,
    },
    /// Standard output, with `(reset)` lines between scripts, so that a solver can read them all at
    /// once.
    StandardOutput,
}

impl Destination {
    /// A destination for `count` scripts: `folder`, which is made if it does not exist, or standard
    /// output.
    pub(crate) fn open(folder: Option<&Path>, count: usize) -> Result<Destination, OutputError> {
        let Some(folder) = folder else { return Ok(Destination::StandardOutput) };
        let failed = |source| NotWritten { path: folder.to_path_buf(), source };
        fs::create_dir_all(folder).map_err(failed)?;
        if fs::read_dir(folder).map_err(failed)?.next().is_some() {
            return Err(OutputError::NotEmpty(folder.to_path_buf()));
        }
        Ok(Destination::Folder {
            folder: folder.to_path_buf(),
            digits: count.to_string().len().max(6),
        })
    }

    /// Whether scripts go to standard output, one after the other.
    pub(crate) fn is_stream(&self) -> bool {
        matches!(self, Destination::StandardOutput)
    }

    /// What stands between two scripts of a stream.
    pub(crate) const SEPARATOR: &'static str = "(reset)\n";

    /// Writes script number `number` (from 1) to its own file.
    pub(crate) fn write_file(&self, number: usize, text: &str) -> Result<(), OutputError> {
        let Destination::Folder { folder, digits } = self else { return Self::write_stream(text) };
        let path = folder.join(format!("{number:0digits$}.smt2"));
        Ok(write_one(&path, text)?)
    }

    /// Writes text to standard output. A reader that stopped reading is no error.
    pub(crate) fn write_stream(text: &str) -> Result<(), OutputError> {
        let mut output = io::stdout().lock();
        match output.write_all(text.as_bytes()).and_then(|()| output.flush()) {
            Err(error) if error.kind() == io::ErrorKind::BrokenPipe => std::process::exit(0),
            Err(source) => {
                Err(NotWritten { path: PathBuf::from("standard output"), source }.into())
            }
            Ok(()) => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_are_numbered_and_never_overwritten() {
        let scratch = tempfile::tempdir().expect("a temporary folder");
        let folder = scratch.path().join("new");
        let destination = Destination::open(Some(&folder), 12).expect("an empty folder");
        destination.write_file(12, "(check-sat)\n").expect("a writable folder");
        assert_eq!(
            fs::read_to_string(folder.join("000012.smt2")).expect("the file"),
            "(check-sat)\n"
        );
        assert!(matches!(Destination::open(Some(&folder), 1), Err(OutputError::NotEmpty(_))));
    }
}
