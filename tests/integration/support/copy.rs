//! Copies of folders that a test is going to change.

use std::path::Path;
use std::process::Command;

/// Copies what `from` holds into `to`, with its links, permissions and times.
pub(crate) fn copy_folder(from: &Path, to: &Path) {
    std::fs::create_dir_all(to).expect("a folder");

    let status = Command::new("cp").arg("-a").arg(from.join(".")).arg(to).status();
    assert!(status.expect("cp starts").success());
}
