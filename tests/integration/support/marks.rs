//! Finds a user's words in what is written for others.

use std::fmt::Write;
use std::fs;

use super::folder::Folder;

/// A test puts it in every name, literal, comment and folder.
pub(crate) const MARK: &str = "zqx";
const FOR_OTHERS: [&str; 5] =
    ["issue.md", "finding.md", "compare.md", "grow.py", "reduced.smt2.txt"];

/// Returns the names of the files that it has read.
pub(crate) fn assert_no_mark(folder: &Folder, out: &str, is_all_for_others: bool) -> String {
    let root = folder.path("").display().to_string();
    let mut read = String::new();

    for entry in walkdir::WalkDir::new(folder.path(out)).into_iter().flatten() {
        let name = entry.file_name().to_string_lossy();
        let is_plot = entry.path().extension().is_some_and(|it| it == "svg");
        if entry.path().is_file() && (is_all_for_others || is_plot || FOR_OTHERS.contains(&&*name))
        {
            let text = fs::read_to_string(entry.path()).expect("a text");
            let is_clean = !text.to_lowercase().contains(MARK) && !text.contains(&root);
            assert!(is_clean && !name.contains(MARK), "{}:\n{text}", entry.path().display());
            let _ = write!(read, "{name} ");
        }
    }
    read
}
