//! The rules of the house, checked: which module may use which, who may spawn, write, print or read
//! a clock, how much the verbs may hold, and that ARCHITECTURE.md names only paths and
//! functions that exist.

use std::fs;
use std::path::{Path, PathBuf};

/// The crates below the root. Here they count as its first folders.
const CRATES: [&str; 3] = ["support", "smt", "solvers"];

/// The Rust files of all crates whose [`relative`] paths begin so, without those of unit tests.
fn rust_files(beginning: &str) -> Vec<PathBuf> {
    let is_test =
        |path: &Path| relative(&path.with_extension("")).split('/').any(|step| step == "tests");
    let folders = CRATES.into_iter().chain([""]).map(source);
    folders
        .flat_map(|folder| walkdir::WalkDir::new(folder).sort_by_file_name())
        .map(|entry| entry.expect("a readable source folder").into_path())
        .filter(|path| path.extension().is_some_and(|extension| extension == "rs"))
        .filter(|path| relative(path).starts_with(beginning) && !is_test(path))
        .collect()
}

/// The file or folder with this [`relative`] path.
fn source(relative: &str) -> PathBuf {
    let (first, rest) = relative.split_once('/').unwrap_or((relative, ""));
    if CRATES.contains(&first) {
        root().join("crates").join(first).join("src").join(rest)
    } else {
        root().join("src").join(relative)
    }
}

fn root() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR"))
}

/// The code of a file: without comment lines and without its unit tests.
fn code(path: &Path) -> String {
    let text = fs::read_to_string(path).expect("a readable source file");
    let text = text.split("#[cfg(test)]\nmod tests").next().unwrap_or_default();
    text.lines().filter(|line| !line.trim_start().starts_with("//")).collect::<Vec<_>>().join("\n")
}

/// The path of a file without `crates` and `src`, such as `smt/text.rs` or `defects/store.rs`.
fn relative(path: &Path) -> String {
    let path = path.strip_prefix(root()).expect("a file of the project").display().to_string();
    path.trim_start_matches("crates/").replacen("src/", "", 1)
}

/// The module that a file is, as the names after `crate`.
fn module(path: &Path) -> Vec<String> {
    let steps = relative(&path.with_extension(""));
    steps.split('/').filter(|step| !["mod", "lib"].contains(step)).map(str::to_owned).collect()
}

/// The modules that a file declares, in its order.
fn declared(file: &str) -> Vec<String> {
    let text = fs::read_to_string(source(file)).expect("a module's file");
    let lines =
        text.lines().map(|line| line.trim_start_matches("pub ").trim_start_matches("pub(crate) "));
    lines
        .filter_map(|line| Some(line.strip_prefix("mod ")?.split_once(';')?.0.to_owned()))
        .collect()
}

/// The paths that begin a text: `a::{b, c::d}` gives `a::b` and `a::c::d`.
fn paths(text: &str) -> Vec<Vec<String>> {
    let text = text.trim_start();
    if let Some(list) = text.strip_prefix('{') {
        let (mut found, mut depth) = (paths(list), 0);
        for (place, character) in list.char_indices() {
            match character {
                '{' => depth += 1,
                '}' if depth == 0 => break,
                '}' => depth -= 1,
                ',' if depth == 0 => found.extend(paths(&list[place + 1..])),
                _ => {}
            }
        }
        return found;
    }
    let (name, rest) =
        text.split_at(text.find(|c: char| !c.is_alphanumeric() && c != '_').unwrap_or(text.len()));
    let below = rest.strip_prefix("::").map_or_else(|| vec![Vec::new()], paths);
    below
        .into_iter()
        .filter(|_| !name.is_empty())
        .map(|path| [vec![name.to_owned()], path].concat())
        .collect()
}

/// What a file names by `crate::` or `super::`, from the crate's root.
fn used(file: &Path) -> Vec<Vec<String>> {
    let code = code(file);
    let mut used = Vec::new();
    for (place, _) in code.match_indices("crate::").chain(code.match_indices("super::")) {
        if code[..place].ends_with("::") || code[..place].ends_with("pub(in ") {
            continue;
        }
        for path in paths(&code[place..]) {
            let mut whole = module(file);
            for name in path {
                match name.as_str() {
                    "crate" => whole.truncate(usize::from(file.starts_with(root().join("crates")))),
                    "super" => drop(whole.pop()),
                    "self" => {}
                    _ => whole.push(name),
                }
            }
            used.push(whole);
        }
    }
    used
}

/// The uses that go against the order in which the file of the module `parent` declares its
/// modules.
fn uses_from_below(parent: &[&str], file: &str) -> Vec<String> {
    let order = declared(file);
    assert!(order.len() > 3, "{file} lists its modules: {order:?}");
    let is_within = |path: &[String]| path.len() > parent.len() && path[..parent.len()] == *parent;
    let exports: Vec<Vec<String>> =
        code(&source(file)).split(" use ").skip(1).flat_map(paths).collect();
    let place = |path: &[String]| {
        let name = &path[parent.len()];
        let export = exports.iter().find(|it| it.last() == Some(name) && order.contains(&it[0]));
        order.iter().position(|it| it == export.map_or(name, |path| &path[0]))
    };
    let mut wrong = Vec::new();
    for path in rust_files("") {
        let own = module(&path);
        let Some(own) = is_within(&own).then(|| place(&own)).flatten() else { continue };
        // An item that the parent defines may come from any of its modules.
        let is_below =
            |used: &&Vec<String>| is_within(used) && place(used).is_none_or(|used| used > own);
        for used in used(&path).iter().filter(is_below) {
            wrong.push(format!("{} uses {}", relative(&path), used.join("::")));
        }
    }
    wrong
}

#[test]
fn imports_are_read_in_all_their_forms() {
    let read: Vec<String> =
        paths("a::{b, c::{d, self},\n e as f,};").iter().map(|path| path.join("::")).collect();
    assert_eq!(read, ["a::b", "a::c::d", "a::c::self", "a::e"]);
}

#[test]
fn there_are_at_most_nine_folders_and_each_uses_only_those_above_it() {
    assert!(declared("lib.rs").len() <= 9);
    assert_eq!(uses_from_below(&[], "lib.rs"), Vec::<String>::new());
}

#[test]
fn within_a_folder_a_module_uses_only_those_above_it() {
    for name in ["smt", "solvers"] {
        assert_eq!(uses_from_below(&[name], &format!("{name}/lib.rs")), Vec::<String>::new());
    }
    for folder in
        ["defects", "fuzzing", "commands", "fuzzing/run", "defects/store", "defects/cause"]
    {
        let parent: Vec<&str> = folder.split('/').collect();
        assert_eq!(uses_from_below(&parent, &format!("{folder}.rs")), Vec::<String>::new());
    }
    for name in ["oracle", "hunt"] {
        let wrong = uses_from_below(&["defects", name], &format!("defects/{name}/mod.rs"));
        assert_eq!(wrong, Vec::<String>::new());
    }
}

#[test]
fn smtlib_stands_alone() {
    for path in rust_files("smt/smtlib/") {
        let used = used(&path);
        assert!(
            used.iter().all(|it| it.starts_with(&["smt".into(), "smtlib".into()])),
            "{}: {used:?}",
            path.display()
        );
    }
}

/// Fails if one of `words` occurs in the code of a file outside the places where it is allowed.
fn only_in(words: &[&str], allowed: &[&str], why: &str) {
    let mut wrong = Vec::new();
    for path in rust_files("") {
        let relative = relative(&path);
        if allowed.iter().any(|place| relative.starts_with(place)) {
            continue;
        }
        let code = code(&path);
        wrong.extend(
            words
                .iter()
                .filter(|word| code.contains(**word))
                .map(|word| format!("{relative}: {word}")),
        );
    }
    assert!(wrong.is_empty(), "{why}: {wrong:#?}");
}

#[test]
fn only_the_process_runner_spawns() {
    only_in(
        &["std::process::Command", "process::Command::new", "posix_spawn", "libc::fork", "execv"],
        &["solvers/solver/process"],
        "solver/process.rs alone spawns",
    );
}

/// `Run::whole_output` refuses an output that was cut. These places can do with a beginning.
#[test]
fn output_that_may_be_cut_is_read_only_where_that_does_no_harm() {
    only_in(
        &["stdout_text()"],
        &[
            "solvers/solver/process.rs",
            // The answer says that the output was cut, and nothing else of it counts then.
            "solvers/solver/answer",
            "solvers/solver/installed",
            "defects/oracle/prover/installed.rs",
            "fuzzing/screen/target.rs",
            "fuzzing/vocabulary.rs",
            // `tool::succeed` has refused a cut output, and a version stands at the beginning.
            "solvers/solver/provision/",
            // Each item has an end mark, and a missing one is not measured.
            "defects/explain/counters.rs",
            "defects/store/simplification.rs",
            // It is only copied to a log.
            "experiments/planted/run.rs",
        ],
        "a list or a count must come from `whole_output`",
    );
}

#[test]
fn only_the_console_and_the_verbs_print() {
    only_in(
        &["println!", "print!(", "io::stderr()", "io::stdout()"],
        // Results go to standard output if the user names that, or no folder.
        &[
            "support/stderr.rs",
            "support/storage/file.rs",
            "commands/console",
            "commands/cmd/",
            "commands/program.rs",
            "commands/job/destination.rs",
        ],
        "only console and cmd print",
    );
    // Work that takes hours tells how far it is.
    only_in(
        &["say!(", "progress!("],
        &["support/stderr.rs", "commands/", "defects/guard/", "experiments/"],
        "the engines tell a monitor instead",
    );
}

/// A verb reads its arguments, calls one thing, and prints. White space does not count, so that
/// packing gains nothing.
#[test]
fn the_verbs_stay_thin() {
    let files = rust_files("commands/cmd/");
    let text = |path: &PathBuf| fs::read_to_string(path).expect("a readable source file");
    let text: String = files.iter().map(text).collect();
    let size = text.chars().filter(|character| !character.is_whitespace()).count();
    assert!(
        files.len() > 20 && size < 125_000,
        "src/commands/cmd has {size} characters: what is more than a verb belongs to a job"
    );
}

#[test]
fn the_search_never_sees_a_path_a_clock_or_a_process() {
    for path in rust_files("fuzzing/search/") {
        let code = code(&path);
        for word in
            ["std::path", "PathBuf", "std::fs", "std::time", "Instant", "std::process", "std::env"]
        {
            assert!(!code.contains(word), "{}: {word}", path.display());
        }
    }
}

/// Where files may be written, and what files they are.
const WRITERS: [(&str, &str); 12] = [
    ("support/storage/", "files that are never left half written"),
    ("fuzzing/record/", "the formats of a run"),
    ("defects/guard/", "the clone and the builds of a bisection"),
    ("report/", "the page and its plots"),
    ("commands/job/", "what a user named a file for, and folders that are copied as a whole"),
    ("experiments/", "the lock on an experiment's folder, and what its tasks leave"),
    (
        "solvers/solver/process/scratch.rs",
        "what a solver is given, in a folder that goes with its run",
    ),
    ("solvers/solver/process/cgroup.rs", "orders to the kernel"),
    ("solvers/solver/provision", "the cache of solvers"),
    ("solvers/coverage/cache_file.rs", "the cache of maps of builds"),
    ("solvers/coverage/data_folder.rs", "counters in the compiler's own format, for its own tools"),
    (
        "defects/reduce/property/command.rs",
        "what a user's command is shown, in a folder that goes with its run",
    ),
];

#[test]
fn results_are_written_by_few() {
    let words = [
        "fs::write",
        "fs::copy",
        "File::create",
        "File::options",
        "OpenOptions",
        "NamedTempFile",
        "tempfile::",
    ];
    only_in(
        &words,
        &WRITERS.map(|(place, _)| place),
        "whoever has a result gives it to record or report",
    );
    for (place, files) in WRITERS {
        let path = source(place);
        assert!(path.exists(), "{place} ({files}) is gone, and needs no permission to write");
    }
}

#[test]
fn every_path_that_the_maps_name_exists() {
    for (map, least) in [("ARCHITECTURE.md", 20), ("CONTRIBUTING.md", 15)] {
        let named = paths_named_in(map);
        assert!(named > least, "{map} is a map: it names only {named} paths");
    }
}

/// How many paths of the repository a document names, each of which must exist.
fn paths_named_in(map: &str) -> usize {
    let text = fs::read_to_string(root().join(map)).expect("a document");
    let mut named = 0;
    for word in text.split('`').skip(1).step_by(2) {
        let looks_like_a_path = word.contains('/')
            && !word.contains([' ', '<', '*', '$', '('])
            && [
                "src/",
                "crates/",
                "tests/",
                "scripts/",
                "gcov-tools/",
                "benches/",
                "fuzz/",
                "docs/",
                ".ci/",
            ]
            .iter()
            .any(|start| word.starts_with(start));
        if looks_like_a_path {
            named += 1;
            assert!(root().join(word).exists(), "{map} names {word}, which does not exist");
        }
    }
    named
}

#[test]
fn main_stays_short_and_every_file_says_what_it_is() {
    let main = fs::read_to_string(source("commands/program.rs")).expect("the program's main");
    assert!(
        main.lines().count() <= 60,
        "program.rs parses, dispatches, and maps errors to exit codes"
    );
    for path in rust_files("") {
        let text = fs::read_to_string(&path).expect("a readable source file");
        assert!(
            text.starts_with("//!"),
            "{}: the first line says what the file is",
            path.display()
        );
    }
}

/// In "The way of one script", each `function()` stands behind the path of its file.
#[test]
fn every_function_on_the_way_of_one_script_is_in_its_file() {
    let text = fs::read_to_string(root().join("ARCHITECTURE.md")).expect("ARCHITECTURE.md");
    let way = text.split("\n## The way of one script\n").nth(1).expect("the section");
    let way = way.split("\n## ").next().unwrap_or_default();
    let (mut file, mut found) = (String::new(), 0);
    for word in way.split('`').skip(1).step_by(2) {
        if word.starts_with("src/") || word.starts_with("crates/") {
            file = fs::read_to_string(root().join(word))
                .unwrap_or_else(|_| panic!("{word} is no file"));
        } else if let Some(name) = word.strip_suffix("()") {
            let is_there = [format!("fn {name}("), format!("fn {name}<")]
                .iter()
                .any(|form| file.contains(form));
            assert!(
                is_there,
                "there is no function {name} in the file that ARCHITECTURE.md names before it"
            );
            found += 1;
        }
    }
    assert!(found > 15, "the way has {found} functions only");
}
