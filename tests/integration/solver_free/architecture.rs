//! The rules of the house, checked: which module may use which, who may spawn, write, print or read
//! a clock, how much the verbs may hold, and that ARCHITECTURE.md names only paths and
//! functions that exist.

use std::fs;
use std::path::{Path, PathBuf};

/// All Rust files below `folder` but those of unit tests, sorted.
fn rust_files(folder: &Path) -> Vec<PathBuf> {
    let is_test =
        |path: &Path| relative(&path.with_extension("")).split('/').any(|step| step == "tests");
    all_rust_files(folder).into_iter().filter(|path| !is_test(path)).collect()
}

/// All Rust files below `folder`, sorted.
fn all_rust_files(folder: &Path) -> Vec<PathBuf> {
    let mut found = Vec::new();
    let mut folders = vec![folder.to_path_buf()];
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(&folder).expect("a readable source folder") {
            let path = entry.expect("a readable entry").path();
            if path.is_dir() {
                folders.push(path);
            } else if path.extension().is_some_and(|extension| extension == "rs") {
                found.push(path);
            }
        }
    }
    found.sort();
    found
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

/// The path of a file below `src`.
fn relative(path: &Path) -> String {
    path.strip_prefix(root().join("src")).expect("a file below src").display().to_string()
}

/// The module that a file is, as the names after `crate`.
fn module(path: &Path) -> Vec<String> {
    let steps = relative(&path.with_extension(""));
    steps.split('/').filter(|step| !["mod", "lib"].contains(step)).map(str::to_owned).collect()
}

/// The modules that a file declares, in its order.
fn declared(file: &str) -> Vec<String> {
    let text = fs::read_to_string(root().join("src").join(file)).expect("a module's file");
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
                    "crate" => whole.clear(),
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
    let place = |path: &[String]| order.iter().position(|name| *name == path[parent.len()]);
    let mut wrong = Vec::new();
    for path in rust_files(&root().join("src")) {
        let own = module(&path);
        let Some(own) = is_within(&own).then(|| place(&own)).flatten() else { continue };
        // An item of the parent may come from any of its modules.
        let is_below =
            |used: &&Vec<String>| is_within(used) && place(used).is_none_or(|used| used > own);
        // Another test has the rule for `compat`, which also uses the released paths.
        let is_allowed =
            |used: &&Vec<String>| used[0] == "compat" || relative(&path).starts_with("compat");
        for used in used(&path).iter().filter(is_below).filter(|used| !is_allowed(used)) {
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
    for folder in ["smt", "solvers", "defects", "fuzzing", "commands", "fuzzing/run"] {
        let parent: Vec<&str> = folder.split('/').collect();
        assert_eq!(uses_from_below(&parent, &format!("{folder}.rs")), Vec::<String>::new());
    }
}

/// The only files beside the library's root that may use `compat`. Each reads folders that a
/// release may have written.
const READERS_OF_OLD_FOLDERS: [(&str, &str); 6] = [
    (
        "commands/cmd/experiment.rs",
        "experiments with plants, which had no plan, and built-in ones that have changed",
    ),
    ("commands/job/fuzz/start.rs", "resumes and replays runs of formats 1 and 2"),
    ("defects/store/import.rs", "candidates that a release kept as folders"),
    ("fuzzing/record/beginning.rs", "screening.toml"),
    (
        "fuzzing/record/recorder.rs",
        "the folders of candidates, for the released methods that return them",
    ),
    (
        "report/study/run.rs",
        "a run's configuration, which a released field offers as the released type",
    ),
];

#[test]
fn only_the_root_and_the_readers_of_old_folders_use_compat() {
    // The root exports the released paths, so `crate::config::Config` would lead there too.
    let folders = declared("lib.rs");
    let leads_to_compat =
        |path: &Vec<String>| path.first().is_some_and(|it| it == "compat" || !folders.contains(it));
    let files = rust_files(&root().join("src"))
        .into_iter()
        .filter(|file| used(file).iter().any(leads_to_compat));
    let users: Vec<String> =
        files.map(|file| relative(&file)).filter(|file| !file.starts_with("compat")).collect();
    assert_eq!(users, READERS_OF_OLD_FOLDERS.map(|(file, _)| file));
}

/// The name of the type to which a line adds methods, if it begins such a block.
fn extended_type(line: &str) -> Option<&str> {
    let rest = line.strip_prefix("impl").filter(|rest| !rest.contains(" for "))?;
    let (_generics, extended) = rest.split_once(' ')?;
    extended.split(['<', ' ']).next()
}

/// No import shows the call of a method, and only the compiler knows the type of its receiver. So
/// `src/lib.rs` lets the compiler refuse such calls, and this test checks that it knows them all.
#[test]
fn the_engine_cannot_call_a_method_that_compat_adds_to_its_types() {
    assert!(code(&root().join("src/lib.rs")).contains("#![cfg_attr(test, deny(deprecated))]"));

    let mut blocks = 0;
    for file in rust_files(&root().join("src/compat")) {
        let code = code(&file);
        let imports = used(&file);
        let words: Vec<&str> = code.split(|c: char| !c.is_alphanumeric()).collect();
        let is_released = |name: &str| {
            let is_here = words.windows(2).any(|it| it == ["struct", name] || it == ["enum", name]);
            is_here
                || imports.iter().any(|path| path[0] == "compat" && path[path.len() - 1] == name)
        };

        for (above, line) in code.lines().zip(code.lines().skip(1)) {
            if extended_type(line).is_some_and(|name| !is_released(name)) {
                let attribute = "#[cfg_attr(test, deprecated";
                assert!(
                    above.starts_with(attribute),
                    "{}: {line} needs {attribute}…",
                    relative(&file)
                );
                blocks += 1;
            }
        }
    }
    assert!(blocks > 15, "only {blocks} blocks were found");

    // The attribute that deprecates has a value, and one that allows has none.
    let is_exempt = |file: &&PathBuf| code(file).replace("deprecated =", "").contains("deprecated");
    let files = all_rust_files(&root().join("src"));
    let exempt: Vec<String> = files.iter().filter(is_exempt).map(|it| relative(it)).collect();
    assert_eq!(exempt, ["lib.rs"], "no other file may allow such calls");
}

#[test]
fn smtlib_stands_alone() {
    for path in rust_files(&root().join("crates/smt/src/smtlib")) {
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
    for path in rust_files(&root().join("src")) {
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
        // Scripts that are made go to standard output if the user names no folder.
        &[
            "support/stderr.rs",
            "commands/console",
            "commands/cmd/",
            "main.rs",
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
    let files = rust_files(&root().join("src/commands/cmd"));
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
    for path in rust_files(&root().join("src/fuzzing/search")) {
        let code = code(&path);
        for word in
            ["std::path", "PathBuf", "std::fs", "std::time", "Instant", "std::process", "std::env"]
        {
            assert!(!code.contains(word), "{}: {word}", path.display());
        }
    }
}

/// Where files may be written, and what files they are.
const WRITERS: [(&str, &str); 13] = [
    ("support/storage/", "files that are never left half written"),
    ("fuzzing/record/", "the formats of a run"),
    ("compat/", "the formats of the releases"),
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
        let path = root().join("src").join(place);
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
            && ["src/", "tests/", "scripts/", "gcov-tools/", "benches/", "fuzz/", "docs/", ".ci/"]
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
    let main = fs::read_to_string(root().join("src/main.rs")).expect("src/main.rs");
    assert!(
        main.lines().count() <= 60,
        "main.rs parses, dispatches, and maps errors to exit codes"
    );
    for path in rust_files(&root().join("src")) {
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
        if word.starts_with("src/") {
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
