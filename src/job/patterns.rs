//! The patterns that a user means by a path: those of a file, or those that a triage or a run has learned.

use std::path::{Path, PathBuf};

use anyhow::{Context, ensure};

use super::input::read;
use super::instances::scripts_at;
use crate::known::{self, Pattern};
use crate::record::names::PATTERN;

/// The patterns at these paths, in their order.
///
/// # Errors
/// A path that cannot be read, a file that holds no pattern, or a folder without one.
pub(crate) fn patterns_at(paths: &[PathBuf]) -> anyhow::Result<Vec<Pattern>> {
    let mut patterns = Vec::new();
    for path in paths {
        patterns.extend(patterns_and_others_at(path, |_| false)?.0);
    }
    Ok(patterns)
}

/// The patterns at a path and, if it is a folder, the other scripts in it that are `wanted`.
///
/// # Errors
/// A path that cannot be read, a file that holds no pattern, or a folder with neither a pattern nor a wanted script.
pub(super) fn patterns_and_others_at(
    path: &Path,
    wanted: fn(&Path) -> bool,
) -> anyhow::Result<(Vec<Pattern>, Vec<PathBuf>)> {
    if !path.is_dir() {
        return Ok((patterns_in(path)?, Vec::new()));
    }
    let (mut patterns, mut others) = (Vec::new(), Vec::new());
    for file in scripts_at(path)? {
        if file.ends_with(PATTERN) {
            patterns.extend(patterns_in(&file)?);
        } else if wanted(&file) {
            others.push(file);
        }
    }
    let is_empty = patterns.is_empty() && others.is_empty();
    ensure!(!is_empty, "{} has no {PATTERN} in it: no defect's pattern was learned there", path.display());
    Ok((patterns, others))
}

fn patterns_in(file: &Path) -> anyhow::Result<Vec<Pattern>> {
    known::read(&read(file)?, &file.display().to_string()).context("a pattern cannot be read")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_folder_means_the_patterns_in_it_and_a_file_its_own() {
        let folder = tempfile::tempdir().expect("a folder");
        let cluster = folder.path().join("clusters/001");
        std::fs::create_dir_all(&cluster).expect("a folder");
        std::fs::write(cluster.join("reduced.smt2"), "(check-sat)").expect("a file");
        assert!(format!("{:#}", patterns_at(&[folder.path().into()]).expect_err("none")).contains(PATTERN));
        std::fs::write(cluster.join(PATTERN), "(define-fun a ((s String)) String (str.at s 1))").expect("a file");
        let named = |path: &Path| -> Vec<String> {
            let patterns = patterns_at(&[path.to_owned()]).expect("patterns");
            patterns.iter().map(|pattern| pattern.name.to_string()).collect()
        };
        assert_eq!(named(folder.path()), ["a"]);
        assert_eq!(named(&cluster.join(PATTERN)), ["a"]);
        assert!(patterns_at(&[cluster.join("reduced.smt2")]).is_err());
    }
}
