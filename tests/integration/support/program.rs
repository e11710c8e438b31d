//! Runs the program with a list of arguments, and checks how it refuses them.

use std::fs;
use std::path::Path;

use assert_cmd::Command;

pub(crate) fn program() -> Command {
    Command::cargo_bin("mulstringfuzz").expect("the program is built with its tests")
}

/// Runs the program, and returns its exit code and standard error.
pub(crate) fn run(arguments: &[&str]) -> (i32, String) {
    let output = program().args(arguments).output().expect("the program starts");
    (output.status.code().unwrap_or(-1), String::from_utf8_lossy(&output.stderr).into_owned())
}

/// A folder with one file.
pub(crate) fn folder_with(name: &str, text: &str) -> tempfile::TempDir {
    let folder = tempfile::tempdir().expect("a scratch folder");
    fs::write(folder.path().join(name), text).expect("a file in it");
    folder
}

pub(crate) fn text(path: &Path) -> &str {
    path.to_str().expect("a path in UTF-8")
}

/// One line that starts with `error:` and holds all of `words`.
pub(crate) fn assert_one_clear_line(stderr: &str, words: &[&str]) {
    let is_note = |line: &str| {
        line.trim().is_empty() || line.starts_with("note: ") || line.contains("gets no fork server")
    };
    let errors: Vec<&str> = stderr.lines().filter(|line| !is_note(line)).collect();
    assert_eq!(errors.len(), 1, "one line: {stderr}");
    for word in words {
        assert!(errors[0].contains(word), "{word:?} is in {:?}", errors[0]);
    }
}

pub(crate) const WELL_FORMED: &str =
    "(declare-fun x () String)\n(assert (= (str.len x) 3))\n(check-sat)\n";
