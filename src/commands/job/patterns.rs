//! The patterns that a user means by a path: those of a file, or those that a triage or a run has
//! learned.

use std::collections::BTreeSet;
use std::os::unix::fs::FileTypeExt;
use std::path::{Path, PathBuf};

use anyhow::{Context, ensure};

use super::input::{parsed, read, read_script};
use crate::defects::known::{self, Pattern};
use crate::defects::reports::growth::PROGRAM;
use crate::defects::results::{PathKind, home_of, list, name_of, scripts_at, whole_record};
use crate::defects::store::import::Scope;
use crate::defects::store::views::{CLUSTERS, ISSUE, REPORT_JSON, SCRIPT};
use crate::fuzzing::record::Lesson;
use msf_smt::smtlib::script::Script;
use msf_support::stderr::say;
use msf_support::storage::names::{DEFECTS, LOCK, PATTERN, REDUCED};
use msf_support::storage::{read_json, version};

/// What a file that is named as known holds.
pub(super) enum KnownFile {
    /// The lines of a `known.jsonl` that lies apart from its run.
    Lessons(Vec<Lesson>),
    /// It asserts something. A file of patterns has only definitions.
    Script(Box<Script>),
    Patterns,
}

impl KnownFile {
    pub(super) fn read(file: &Path) -> anyhow::Result<Self> {
        // A pipe, such as the shell's `<(…)`, can be read only once.
        if file.metadata().is_ok_and(|metadata| metadata.file_type().is_fifo()) {
            return Ok(KnownFile::Patterns);
        }

        let text = read(file)?;
        if text.starts_with('{') || file.extension().is_some_and(|it| it == "jsonl") {
            let lessons: Result<_, _> =
                serde_json::Deserializer::from_str(&text).into_iter().collect();
            return lessons
                .map(KnownFile::Lessons)
                .with_context(|| format!("{} is not the known.jsonl of a run", file.display()));
        }

        let script = parsed(file, &text).ok().filter(|it| it.assertions().next().is_some());
        Ok(script.map(Box::new).map_or(KnownFile::Patterns, KnownFile::Script))
    }
}

/// What is known at a path.
#[derive(Default)]
pub(super) struct KnownAt {
    pub(super) patterns: Vec<Pattern>,
    /// Scripts that the user names, and the reduced scripts of a run or triage that has no pattern
    /// at all.
    unlearned: Vec<PathBuf>,
}

impl KnownAt {
    fn add_file(&mut self, file: &Path) -> anyhow::Result<()> {
        match KnownFile::read(file)? {
            KnownFile::Script(_) => self.unlearned.push(file.to_owned()),
            KnownFile::Patterns => self.patterns.extend(parse_patterns(&read(file)?, file)?),
            KnownFile::Lessons(lessons) => {
                for text in lessons.iter().filter_map(|lesson| lesson.pattern.as_ref()) {
                    self.patterns.extend(parse_patterns(text, file)?);
                }
            }
        }
        Ok(())
    }
}

fn parse_patterns(text: &str, file: &Path) -> anyhow::Result<Vec<Pattern>> {
    known::read(text, &file.display().to_string()).context("a pattern cannot be read")
}

/// The patterns at these paths, in their order. Where a run or triage has none, each confirmed
/// script is its own pattern.
pub(crate) fn patterns_at(paths: &[PathBuf]) -> anyhow::Result<Vec<Pattern>> {
    patterns_within(paths, Scope::Unrefuted)
}

/// Those of [`patterns_at`] whose causes lie in a scope.
pub(super) fn patterns_within(paths: &[PathBuf], scope: Scope) -> anyhow::Result<Vec<Pattern>> {
    let mut all = Vec::new();
    for path in paths {
        let KnownAt { patterns, unlearned } = known_at(path, scope)?;
        all.extend(patterns);
        all.extend(whole_scripts(&unlearned)?);
    }
    Ok(all)
}

/// What is known at a path: the patterns of a file, or the defects of the runs and triages in a
/// folder.
pub(super) fn known_at(path: &Path, scope: Scope) -> anyhow::Result<KnownAt> {
    let path = whole_record(path);
    let mut known = KnownAt::default();
    if !path.is_dir() {
        return known.add_file(path).map(|()| known);
    }

    let mut files = scripts_at(path)?;
    let below = list(path)?;
    let has_results = is_result(path);
    // A nightly job's folder is empty at first, and its runs may have no defects.
    let is_for_runs = below.iter().all(|it| is_blank(it)) || below.iter().any(|it| is_result(it));
    ensure!(
        has_results || is_for_runs || !files.is_empty(),
        "{} has no run, triage, pattern or script in it",
        path.display()
    );
    files
        .retain(|file| scope == Scope::Unrefuted || !lies_in(file, CLUSTERS) || is_confirmed(file));

    let learned: BTreeSet<_> =
        files.iter().filter(|file| file.ends_with(PATTERN)).map(|file| home_of(file)).collect();
    let mut unreduced = Vec::new();
    for file in &files {
        let is_reduced = file.ends_with(REDUCED);
        let is_smallest =
            is_reduced || (file.ends_with(SCRIPT) && !file.with_file_name(REDUCED).is_file());
        let is_loose = !has_results
            && file.parent() == Some(path)
            && !file.ends_with(SCRIPT)
            && !file.with_file_name(PATTERN).is_file();

        if file.ends_with(PATTERN) {
            known.patterns.extend(parse_patterns(&read(file)?, file)?);
        } else if is_smallest && file.with_file_name(PROGRAM).is_file() {
            // A growth defect is known by its function. Its operators are harmless in a small script.
        } else if is_smallest && is_confirmed(file) {
            let scripts = if is_reduced { &mut known.unlearned } else { &mut unreduced };
            scripts.extend((!learned.contains(&home_of(file))).then(|| file.clone()));
        } else if is_loose {
            known.add_file(file)?;
        }
    }
    known.patterns.extend(whole_scripts(&unreduced)?);
    Ok(known)
}

/// Whether it is a hidden file such as `.gitkeep`, or a run that failed before it had begun.
fn is_blank(path: &Path) -> bool {
    let is_hidden = |path: &Path| name_of(path).starts_with('.');
    let is_ours = |it: &PathBuf| it.file_name().is_some_and(version::is_own) || it.ends_with(LOCK);

    is_hidden(path)
        || list(path).is_ok_and(|all| all.iter().any(is_ours) || all.iter().all(|it| is_hidden(it)))
}

fn is_result(folder: &Path) -> bool {
    matches!(PathKind::of(folder), PathKind::Run | PathKind::Triage | PathKind::Experiment)
}

/// Whether a script lies in the folder of a confirmed defect, of a run or of a triage.
fn is_confirmed(file: &Path) -> bool {
    // Format 1 has no text of an issue.
    let says_so = || {
        let report = read_json::<serde_json::Value>(&file.with_file_name(REPORT_JSON));
        report.ok().flatten().is_some_and(|report| !report["confirmed"].is_null())
    };
    lies_in(file, DEFECTS)
        || file.with_file_name(ISSUE).is_file()
        || (lies_in(file, CLUSTERS) && says_so())
}

/// Whether a file is FOLDER/NNN/FILE.
fn lies_in(file: &Path, folder: &str) -> bool {
    file.ancestors().nth(2).is_some_and(|above| above.ends_with(folder))
}

fn whole_scripts(files: &[PathBuf]) -> anyhow::Result<Vec<Pattern>> {
    let mut patterns = Vec::new();
    for (file, number) in files.iter().zip(1..) {
        match known::of_whole(&read_script(file)?.0, &format!("defect-{number}")) {
            Some(pattern) => patterns.push(pattern),
            None => say!(
                "warning: {} cannot serve as a pattern, so its defect may be found again",
                file.display()
            ),
        }
    }
    Ok(patterns)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn patterns_may_come_from_a_pipe() {
        let (reader, mut writer) = std::io::pipe().expect("a pipe");
        std::io::Write::write_all(&mut writer, b"(define-fun a ((s String)) String (str.at s 1))")
            .expect("room");
        drop(writer);
        let path = format!("/dev/fd/{}", std::os::fd::AsRawFd::as_raw_fd(&reader));
        assert_eq!(patterns_at(&[path.into()]).expect("patterns").len(), 1);
    }

    #[test]
    fn a_folder_means_the_patterns_in_it_and_a_file_its_own() {
        let folder = tempfile::tempdir().expect("a folder");
        let cluster = folder.path().join("clusters/001");
        std::fs::create_dir_all(&cluster).expect("a folder");
        assert!(
            format!("{:#}", patterns_at(&[folder.path().into()]).expect_err("none"))
                .contains("has no run")
        );
        std::fs::write(cluster.join("reduced.smt2"), "(check-sat)").expect("a file");
        std::fs::write(cluster.join(PATTERN), "(define-fun a ((s String)) String (str.at s 1))")
            .expect("a file");
        let named = |path: &Path| -> Vec<String> {
            let patterns = patterns_at(&[path.to_owned()]).expect("patterns");
            patterns.iter().map(|pattern| pattern.name.to_string()).collect()
        };
        assert_eq!(named(folder.path()), ["a"]);
        assert_eq!(named(&cluster.join(PATTERN)), ["a"]);
        assert!(patterns_at(&[cluster.join("reduced.smt2")]).is_err());
        let confirmed = || {
            patterns_within(&[folder.path().into()], Scope::StillJudged).expect("patterns").len()
        };
        assert_eq!(confirmed(), 0);
        std::fs::write(cluster.join(ISSUE), "").expect("a file");
        assert_eq!(confirmed(), 1);
    }
}
