//! Promise 1: every subcommand, flag, exit code, file name, JSON key, CSV column and library item of
//! the last release is still there, or has an upgrade step.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;

use serde_json::Value;

use super::{LAST_RELEASE, Left, files, fixtures};
use crate::support::sweep::is_whole;

/// One line for each thing that a program can depend on.
type Interface = BTreeSet<String>;

/// What the last release had and this version has not: files and keys with all that is in them, each
/// with the words by which the changelog gives its upgrade step.
const REMOVED: [(&str, &str); 0] = [];

/// What only an instrumented target shows. Whole sweeps have one.
const COUNTED: [&str; 8] = [
    "explain.json .where_time_goes",
    "environment.json .solvers.instrumented",
    "RUN/coverage.info",
    "plots/convergence-hypervolume",
    "plots/convergence-lines",
    "plots/pareto-lines-complexity",
    "plots/pareto-space",
    "plots/pareto-time-lines",
];

/// Keys of a defect that only some scripts give it, and times decide which scripts a search finds.
const KEYS_BY_CHANCE: [&str; 3] = [".step.agreement", ".verification.agreed", ".members[].is_part"];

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
const BY_CHANCE: [&str; 8] =
    ["default", "work", "general", "niches", "caused", "templates", "grown", "suspected"];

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

fn is_within(line: &str, name: &str) -> bool {
    line.split_once(name).is_some_and(|(_, rest)| rest.is_empty() || rest.starts_with(['.', ' ']))
}

/// What the last release has that `today` lacks, of the lines that begin with one of `kinds`.
fn lost(today: &Interface, kinds: &[&str]) -> Vec<String> {
    let recorded = interface(Left::by(LAST_RELEASE).folder.path());
    recorded
        .difference(today)
        .filter(|line| kinds.iter().any(|kind| line.starts_with(kind)))
        .filter(|line| !line.starts_with(CORPUS_KEY))
        .filter(|line| !REMOVED.iter().any(|(name, _)| is_within(line, name)))
        .filter(|line| !KEYS_BY_CHANCE.iter().any(|name| is_within(line, name)))
        .filter(|line| is_whole() || !COUNTED.iter().any(|name| is_within(line, name)))
        .cloned()
        .collect()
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
fn every_subcommand_and_flag_of_the_last_release_is_still_there() {
    let lost = lost(&today(&["--help-only"]), &["command ", "flag ", "value "]);
    assert!(lost.is_empty(), "programs written against it need these: {lost:#?}");
}

#[test]
fn every_exit_code_file_key_and_column_of_the_last_release_is_still_there() {
    let arguments: &[&str] = if is_whole() { &[] } else { &["--no-z3-build"] };
    let lost = lost(&today(arguments), &["exit ", "file ", "key ", "column ", "place "]);
    assert!(lost.is_empty(), "programs written against it need these: {lost:#?}");
}

#[test]
fn what_is_removed_has_an_upgrade_step() {
    let changelog = include_str!("../../../CHANGELOG.md");
    let newest = changelog.split("\n## ").nth(1).expect("a version");
    for (line, words) in REMOVED {
        assert!(newest.contains(words), "CHANGELOG.md does not say what to do about {line}");
    }
}

/// The compiler checks the names at the library's root, and the methods and fields of its guide.
mod library {
    use std::path::Path;

    #[expect(unused_imports, reason = "they only have to exist")]
    use mulstringfuzz::{
        Answer, Command, Defect, Dialect, Feedback, FuzzRng, Generator, MutationContext,
        MutationResult, Mutator, Outcome, ParseError, ParseOptions, PrintError, PrintOptions,
        Reducer, Solver, Summary, TermId, Triager, below, find_solver, parse, pick, print, solve,
    };
    use mulstringfuzz::{Fuzzer, Interrupt, Measured, Sample, Script, Terms};

    #[expect(dead_code, reason = "it only has to compile")]
    fn use_what_no_example_uses(fuzzer: Fuzzer, sample: &Sample<'_>, run: &Path) {
        let Sample { script, answer, work_ratio, features, measured, .. } = sample;
        let Measured { target_seconds, t_score, coverage_score, complexity, .. } = measured;
        println!("{answer} {work_ratio} {features:?}");
        println!("{target_seconds} {t_score} {coverage_score} {complexity}");

        let term = script.assertions().next().expect("an assertion");
        let _arguments = Terms::arguments(&script.terms, term);
        Script::substitute_in_assertions(&mut (*script).clone(), |_| Some(term));

        let fuzzer = fuzzer
            .limit(std::time::Duration::ZERO)
            .variant("paper")
            .jobs(std::num::NonZeroUsize::MIN)
            .profiles(run)
            .objective("size", |sample| sample.measured.t_score)
            .interrupt(&Interrupt::new());
        drop(fuzzer.resume(run));
        drop(fuzzer.replay(run, run));
    }
}
