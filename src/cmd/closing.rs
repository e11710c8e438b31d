//! The last lines of a verb that has written results: the files worth opening, and the next command to type. They go to
//! standard error, so that standard output stays data; `--quiet` leaves them out.

use std::path::{Path, PathBuf};

use crate::console::progress;
use crate::shell::quote;

/// The most files that are named.
const MOST_FILES: usize = 6;

/// Names those of the files that exist, in their order, and the next command if `next` has words.
pub(super) fn close(files: impl IntoIterator<Item = PathBuf>, next: &[&str]) {
    for file in files.into_iter().filter(|file| file.exists()).take(MOST_FILES) {
        progress!("see {}", file.display());
    }
    if !next.is_empty() {
        let words: Vec<String> = next.iter().map(|word| quote(word)).collect();
        progress!("next: mulstringfuzz {}", words.join(" "));
    }
}

/// Closes a verb that has written scripts to `out`.
pub(super) fn close_scripts(out: &Path) {
    close([out.to_owned()], &["matrix", &out.to_string_lossy(), "--solver", "z3", "--solver", "cvc5"]);
}
