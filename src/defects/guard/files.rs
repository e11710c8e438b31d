//! Two helpers for the folders that keep work between calls.

use std::path::Path;

use sha2::{Digest, Sha256};

use crate::support::failure::NotWritten;

/// Removes a folder, if it is there.
///
/// # Errors
/// [`NotWritten`].
pub(crate) fn remove_folder(folder: &Path) -> Result<(), NotWritten> {
    match std::fs::remove_dir_all(folder) {
        Err(source) if source.kind() != std::io::ErrorKind::NotFound => {
            Err(NotWritten { path: folder.to_owned(), source })
        }
        _ => Ok(()),
    }
}

/// The first half of a digest, which tells seeds apart.
pub(crate) fn half_of(hash: Sha256) -> String {
    format!("{:032x}", hash.finalize().first_chunk().map_or(0, |half| u128::from_be_bytes(*half)))
}
