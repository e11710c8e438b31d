//! Promise 1 for the program: every subcommand, flag, exit code, file name, JSON key and CSV column
//! of a release is still there.
//!
//! An interface is a list of lines. The snapshots beside this file are those of the releases; they
//! never change.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;

use serde_json::Value;

use super::{Left, RELEASES, files, fixtures};

type Interface = BTreeSet<String>;

/// What the first release offered and the second replaced, so that no program can offer both: the
/// beginnings of such lines, each with the words by which `docs/reference/releases.md` gives its
/// upgrade step.
const REPLACED: [(&str, &str); 3] = [
    ("key TRIAGE/triage.json []", "`triage.json`"),
    ("key printed/triage.json []", "`triage --json`"),
    ("place searches/tables/results.csv", "`tables/results.csv`"),
];

/// Objects whose keys chance decides: names of solvers, seeds and answers, and which law of growth
/// fits.
const MAPS: [&str; 9] = [
    ".answers",
    ".answers.*",
    ".accused",
    ".accused.*",
    ".logics",
    ".logics.*",
    ".findings",
    ".asked",
    ".law",
];

/// The keys of a corpus are the names of the scripts that a run happened to keep.
const CORPUS_KEY: &str = "key RUN/corpus.json ";

/// The folders whose contents chance decides.
const BY_CHANCE: [&str; 5] = ["default", "work", "general", "niches", "caused"];

/// The interface that shows in a folder which the scenario left.
fn interface(folder: &Path) -> Interface {
    let mut lines = Interface::new();
    for file in files(folder) {
        let path = file.strip_prefix(folder).expect("inside").to_str().expect("UTF-8");
        let text = || fs::read_to_string(&file).expect("text");
        if let Some(name) = path.strip_prefix("help/mulstringfuzz") {
            options(
                &format!("mulstringfuzz{}", name.trim_end_matches(".txt").replace('_', " ")),
                &text(),
                &mut lines,
            );
        } else if path == "exit-codes.txt" {
            lines.extend(text().lines().map(|line| format!("exit {line}")));
        } else if let Some(name) = public_name(path) {
            lines.insert(format!("file {name}"));
            match file.extension().and_then(|extension| extension.to_str()) {
                Some("json") => keys(
                    &format!("key {name} "),
                    &serde_json::from_str(&text()).expect(path),
                    &mut lines,
                ),
                // Every release that has a defect store says that its lines may change with the
                // format.
                Some("jsonl")
                    if !path.ends_with("log.jsonl") && !path.ends_with("defects.jsonl") =>
                {
                    for line in text().lines() {
                        keys(
                            &format!("key {name} "),
                            &serde_json::from_str(line).expect(path),
                            &mut lines,
                        );
                    }
                }
                Some("csv") => {
                    let text = text();
                    let header = text.lines().next().unwrap_or_default().split(',');
                    for (column, place) in header.zip(1..) {
                        lines.extend([
                            format!("column {name} {column}"),
                            format!("place {name} {place:02} {column}"),
                        ]);
                    }
                }
                _ => {}
            }
        }
    }
    lines
}

/// The name of a file without what chance decides: its number or hash, and which run, hunt or
/// triage has it. None of files that only this program reads, and of the folders whose contents are
/// chance.
fn public_name(path: &str) -> Option<String> {
    let steps: Vec<&str> = path.split('/').collect();
    if steps.contains(&"observations")
        || steps.contains(&"reduced")
        || steps.len() == 1
        || BY_CHANCE.contains(&steps[0])
    {
        return None;
    }
    if let ["exported", name] = steps[..] {
        return Some(format!(
            "exported/fuzz-HASH.{}",
            name.strip_prefix("fuzz-")?.split_once('.')?.1
        ));
    }
    let last = |name: &str| steps.iter().rposition(|step| *step == name);
    let (kind, rest) = match (last("hunt"), last("triage"), &steps[..]) {
        (Some(at), ..) => ("HUNT", &steps[at + 1..]),
        (_, Some(at), _) => ("TRIAGE", &steps[at + 1..]),
        (
            ..,
            ["paper" | "confirmed" | "witnessed", rest @ ..]
            | ["searches", "runs", _, _, rest @ ..],
        ) => ("RUN", rest),
        _ => (steps[0], &steps[1..]),
    };
    let numbered = |step: &&str| match step.find(|character: char| !character.is_ascii_digit()) {
        Some(0) => (*step).to_owned(),
        end => format!("N{}", end.map_or("", |end| &step[end..])),
    };
    Some(format!("{kind}/{}", rest.iter().map(numbered).collect::<Vec<_>>().join("/")))
}

/// The options in the help of a subcommand, with their short names and the values that they list.
fn options(command: &str, help: &str, lines: &mut Interface) {
    lines.insert(format!("command {command}"));
    let mut option = "";
    for line in help.lines() {
        let text = line.trim_start();
        if text.starts_with('-') && !text.starts_with("- ") && line.len() - text.len() <= 6 {
            let usage = text.split("  ").next().unwrap_or_default();
            let value = if usage.contains('<') { " VALUE" } else { "" };
            for word in usage.split([' ', ',']).filter(|word| word.starts_with('-')) {
                option = word.trim_end_matches('.');
                lines.insert(format!("flag {command} {option}{value}"));
            }
        }
        let listed =
            text.split_once("[possible values: ").map(|(_, list)| list.trim_end_matches(']'));
        let values = listed
            .or_else(|| text.strip_prefix("- ")?.split(':').next())
            .into_iter()
            .flat_map(|list| list.split(", "));
        lines.extend(
            values.map(|value| format!("value {command} {option} {}", value.trim_end_matches(','))),
        );
    }
}

fn keys(path: &str, value: &Value, lines: &mut Interface) {
    match value {
        Value::Array(items) => {
            for item in items {
                keys(&format!("{path}[]"), item, lines);
            }
        }
        Value::Object(fields) => {
            let is_map = MAPS.iter().any(|map| path.ends_with(map));
            for (key, inner) in fields {
                let path = format!("{path}.{}", if is_map { "*" } else { key });
                keys(&path, inner, lines);
                lines.insert(path);
            }
        }
        _ => {}
    }
}

#[test]
fn the_recorded_lists_are_those_of_the_releases() {
    for left in Left::by_every_release() {
        insta::assert_snapshot!(
            left.release,
            Vec::from_iter(interface(left.folder.path())).join("\n")
        );
    }
}

/// What the releases have that `today` lacks, of the lines that begin with one of `kinds`.
fn lost(today: &Interface, kinds: &[&str]) -> Vec<String> {
    let lost_of = |release| {
        let is_replaced = |line: &str| {
            release == RELEASES[0] && REPLACED.iter().any(|(old, _)| line.starts_with(old))
        };
        let recorded = interface(Left::by(release).folder.path());
        let lost = recorded
            .difference(today)
            .filter(|line| kinds.iter().any(|kind| line.starts_with(kind)));
        lost.filter(|line| !is_replaced(line) && !line.starts_with(CORPUS_KEY))
            .map(|line| format!("{release}: {line}"))
            .collect::<Vec<_>>()
    };
    RELEASES.into_iter().flat_map(lost_of).collect()
}

/// The interface that the scenario shows of today's program.
fn today(arguments: &[&str]) -> Interface {
    let folder = tempfile::tempdir().expect("a folder");
    let program = Path::new(env!("CARGO_BIN_EXE_mulstringfuzz")).parent().expect("a folder");
    let path = format!("{}:{}", program.display(), std::env::var("PATH").expect("a PATH"));
    let mut scenario = Command::new(fixtures().join("scenario.sh"));
    let ended = scenario
        .args(arguments)
        .current_dir(folder.path())
        .env("PATH", path)
        .output()
        .expect("it starts");
    assert!(ended.status.success(), "{}", String::from_utf8_lossy(&ended.stderr));
    interface(folder.path())
}

#[test]
fn every_subcommand_and_flag_of_a_release_is_still_there() {
    let lost = lost(&today(&["--help-only"]), &["command ", "flag ", "value "]);
    assert!(lost.is_empty(), "programs written against a release need these: {lost:#?}");
}

#[test]
fn every_exit_code_file_key_and_column_of_a_release_is_still_there() {
    let lost = lost(&today(&[]), &["exit ", "file ", "key ", "column ", "place "]);
    assert!(lost.is_empty(), "programs written against a release need these: {lost:#?}");
}

#[test]
fn what_cannot_be_kept_has_an_upgrade_step() {
    let manual = include_str!("../../../docs/reference/releases.md");
    for (line, words) in REPLACED {
        assert!(
            manual.contains(words),
            "docs/reference/releases.md does not say what to do about {line}"
        );
    }
}
