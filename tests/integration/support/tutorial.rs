//! Follows a tutorial: runs its commands, and compares their output with the page, up to numbers
//! and scripts.

use std::path::{Path, PathBuf};
use std::process::Command;

use super::folder::Folder;
use super::markdown::Page;

pub(crate) const INSTALL: (&str, &str) = ("cargo install --locked --path .", "");
/// Exit code 1 means that defects were found, which is what the tutorials are for.
const PRELUDE: &str = r#"set -e; mulstringfuzz() { "$PROGRAM" "$@" || [ $? = 1 ]; }"#;

/// What chance does not decide of a line: a table's header, the number of a row's cells, or the
/// first words of anything else.
fn shape(line: &str, is_header: bool) -> String {
    let line = line.trim();
    if line.starts_with('|') && !is_header {
        return "|".repeat(line.matches('|').count());
    }
    let fixed = if is_header {
        line
    } else {
        line.split([':', ',', ';', '`', '(']).next().unwrap_or_default()
    };
    let words = fixed
        .split_whitespace()
        .filter(|word| !word.contains(|it: char| it.is_ascii_digit()) || is_header);
    let words: Vec<&str> = words.map(|word| word.trim_end_matches('s')).collect();
    match words[..] {
        [] => {
            line.split(' ').next().unwrap_or_default().replace(|it: char| it.is_ascii_digit(), "")
        }
        _ => words.join(" "),
    }
}

/// A line `…` stands for lines that a page leaves out.
fn shapes(text: &str) -> Vec<String> {
    let lines: Vec<&str> = text.lines().filter(|line| !["", "…"].contains(&line.trim())).collect();
    let is_header =
        |place: usize| lines.get(place + 1).is_some_and(|next| next.starts_with("| ---"));
    let mut shapes: Vec<String> =
        lines.iter().enumerate().map(|(place, line)| shape(line, is_header(place))).collect();
    // Chance also decides how many rows or assertions there are.
    shapes.dedup();
    shapes
}

/// Runs the page's commands with each text of `smaller` replaced. A block of another language shows
/// the output of the one before it.
pub(crate) fn follow(page: &str, folder: &Folder, smaller: &[(&str, &str)]) {
    let blocks = Page::read(&tutorials().join(page)).blocks;
    for (text, _) in smaller {
        assert!(
            blocks.iter().any(|(_, block)| block.contains(text)),
            "{page} no longer has {text:?}"
        );
    }
    let (mut printed, mut compared) = (String::new(), 0);
    for (language, block) in blocks {
        let block = smaller.iter().fold(block, |block, (text, small)| block.replace(text, small));
        if language == "sh" {
            let mut shell = Command::new("bash");
            shell.args(["-c", &format!("{PRELUDE}\n{block}")]).current_dir(folder.path(""));
            let output =
                shell.env("PROGRAM", env!("CARGO_BIN_EXE_mulstringfuzz")).output().expect("bash");
            assert!(
                output.status.success(),
                "{block}\n{}",
                String::from_utf8_lossy(&output.stderr)
            );
            printed = String::from_utf8(output.stdout).expect("UTF-8");
            continue;
        }
        let mut real = shapes(&printed).into_iter();
        for shown in shapes(&block) {
            assert!(
                real.any(|it| it == shown),
                "{page} shows {shown:?} in\n{block}\nbut the output is\n{printed}"
            );
        }
        compared += 1;
    }
    assert!(compared >= 3, "{page} shows {compared} outputs");
}

pub(crate) fn tutorials() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/tutorials")
}

#[test]
fn a_shape_ignores_numbers_and_scripts_but_not_words_and_columns() {
    assert_eq!(
        shapes("found 3 defects, a:\n  001 (assert a)"),
        shapes("found 1 defect, b:\n  002 (assert b)")
    );
    assert_ne!(shapes("found 3 defects"), shapes("confirmed 3 defects"));
    assert_ne!(shapes("| a | b |\n| --- | --- |"), shapes("| a | c |\n| --- | --- |"));
}
