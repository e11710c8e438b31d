//! Where scripts that are made go: numbered files of an empty folder, or standard output.

use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use anyhow::{bail, ensure};

use super::place::{NotEmpty, new_folder};
use crate::defects::results::scripts_at;
use msf_support::failure::{AlreadyReported, NotWritten};
use msf_support::stderr::say;
use msf_support::storage::file::replace;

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
    new_folder(out)?;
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
            Err(error) if error.is::<NotWritten>() || error.is::<NotEmpty>() => {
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

/// Writes text to standard output. A reader that stopped reading is no error.
pub(super) fn write_stream(text: &str) -> Result<(), NotWritten> {
    let mut output = io::stdout().lock();
    match output.write_all(text.as_bytes()).and_then(|()| output.flush()) {
        Err(error) if error.kind() == io::ErrorKind::BrokenPipe => std::process::exit(0),
        written => {
            written.map_err(|source| NotWritten { path: PathBuf::from("standard output"), source })
        }
    }
}
