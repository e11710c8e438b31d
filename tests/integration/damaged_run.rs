//! Each kind of file in the folder of a run, a hunt or an experiment is emptied, cut, changed and
//! overwritten: every verb that reads it says which file it is, or does without it, and never fails
//! by a fault of its own.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Output;

use crate::support::copy::copy_folder;
use crate::support::shell_solver::{EXPERIMENT, program_without_real_solvers, solver_that};
use crate::support::sweep::Sweep;

/// Answers as a solver does to what it is asked besides.
const READY: &str = "echo sat; if grep -q get-model \"$1\"; then echo '()'; fi";
/// Out of memory on some scripts, and wrong on others. A timeout would need a limit so short that
/// the reference might miss it.
const FAULTY: &str = "if grep -q 'str.replace_re ' \"$1\"; then echo 'out of memory'; exit 1; fi
if grep -q str.prefixof \"$1\"; then echo unsat; exit; fi";

fn program(folder: &Path, arguments: &str) -> Output {
    let mut command = program_without_real_solvers();
    command
        .current_dir(folder)
        .args(arguments.split_whitespace())
        .output()
        .expect("the program starts")
}

/// The files below a folder, by kind: their paths, in which numbers are `#`.
fn files_by_kind(root: &Path) -> BTreeMap<String, PathBuf> {
    let mut found = BTreeMap::new();
    let mut folders = vec![root.to_owned()];
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(&folder).expect("a folder") {
            let path = entry.expect("an entry").path();
            if path.is_dir() {
                folders.push(path);
                continue;
            }
            let name = path.strip_prefix(root).expect("it is below").to_string_lossy().into_owned();
            let parts = name.split('/').map(|part| {
                let stem = part.split('.').next().unwrap_or_default();
                let is_number = stem.len() > 2
                    && stem.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b'-');
                if is_number { part.replacen(stem, "#", 1) } else { part.to_owned() }
            });
            let kind = parts.collect::<Vec<_>>().join("/");
            found.entry(kind).or_insert_with(|| PathBuf::from(name));
        }
    }
    found
}

/// The ways in which a file is damaged.
const DAMAGE: [&str; 4] = ["emptied", "cut", "changed", "overwritten"];

fn damage(path: &Path, how: &str) {
    let mut bytes = fs::read(path).expect("a file");
    match how {
        "emptied" => bytes.clear(),
        "cut" => bytes.truncate(bytes.len() / 2),
        "changed" => {
            let middle = bytes.len() / 2;
            if let Some(byte) = bytes.get_mut(middle) {
                *byte ^= 0x55;
            }
        }
        _ => bytes = b"\xff\xfe{[(\"\0,,\n9999999999999999999999,-1,NaN\n".repeat(9),
    }
    fs::write(path, bytes).expect("a file");
}

/// A folder with the solvers, in which this command has made `whole`.
fn after(command: &str) -> tempfile::TempDir {
    let scratch = tempfile::tempdir_in("/dev/shm")
        .or_else(|_| tempfile::tempdir())
        .expect("a scratch folder");
    let folder = scratch.path();
    let mine = solver_that(folder, "mine", &format!("{FAULTY}\n{READY}"));
    fs::write(folder.join("own.toml"), mine + &solver_that(folder, "other", READY))
        .expect("a file");
    // A run that has lost its measurements is unfinished again, and tables need one that is
    // finished.
    fs::write(folder.join("tiny.toml"), EXPERIMENT.replace("repeats = 1", "repeats = 2"))
        .expect("a file");
    let seed = "(declare-const s String)(assert (str.prefixof s s))(check-sat)";
    fs::write(folder.join("seed.smt2"), seed).expect("a file");
    let begun = program(folder, command);
    assert!(begun.status.success(), "{}", String::from_utf8_lossy(&begun.stderr));
    scratch
}

#[test]
fn damage_to_any_file_of_a_hunt_is_told_by_every_verb_that_reads_it() {
    let folder = after(
        "hunt --seeds seed.smt2 --strategy none --solver mine --solver other --profiles own.toml \
         --out whole",
    );
    let verbs = ["status run", "hunt --resume run --quiet"];
    assert!(times_told(folder.path(), &verbs, Sweep::one_in(1)) > 2);
}

#[test]
fn damage_to_any_file_of_an_experiment_is_told_by_every_verb_that_reads_it() {
    let folder = after("experiment run tiny.toml --profiles own.toml --limit 50ms --out whole");
    let verbs = [
        "experiment status run",
        "experiment tables run",
        "experiment run run --profiles own.toml --quiet",
    ];
    let sweep = Sweep::one_in(3);
    assert!(times_told(folder.path(), &verbs, sweep) > sweep.share_of(5));
}

#[test]
fn damage_to_any_file_of_a_run_is_told_by_every_verb_that_reads_it() {
    let folder = after(
        "fuzz --profiles own.toml --target mine --reference other --variant no-coverage --limit \
         5s --confirm-limit 6s --pop 6 --generations 2 --jobs 2 --seed 3 --quiet --out whole",
    );
    let kinds = files_by_kind(&folder.path().join("whole"));
    assert!(kinds.len() > 25 && kinds.contains_key("triage/triage.json"), "{kinds:?}");
    let verbs = [
        "status run",
        "report run --out page",
        "fuzz --replay run --out again --quiet",
        "fuzz --resume run --profiles own.toml --no-triage --no-hunt --quiet",
        "triage run --target mine --reference other --profiles own.toml --limit 5s --budget 0s \
         --no-explain --out run/triage",
    ];
    let sweep = Sweep::one_in(8);
    assert!(times_told(folder.path(), &verbs, sweep) > sweep.share_of(20));
}

/// Runs the verbs on damaged copies of `whole`, which are named `run`. Returns how often one
/// failed, naming the file.
fn times_told(folder: &Path, verbs: &[&str], sweep: Sweep) -> usize {
    let files = files_by_kind(&folder.join("whole"));
    // Two ways for each kind: all ways are met by some file of each folder.
    let cases = files.iter().enumerate().flat_map(|file| [(file, 0), (file, 1)]);

    let mut told = 0;
    for ((number, (kind, file)), way) in sweep.draw(cases) {
        let how = DAMAGE[(number + way) % DAMAGE.len()];
        let root = folder.join("run");
        copy_folder(&folder.join("whole"), &root);
        damage(&root.join(file), how);

        // Drawing its plots takes the page most of the time of this test.
        for verb in verbs.iter().filter(|verb| way == 0 || !verb.starts_with("report")) {
            let output = program(folder, verb);
            let said = String::from_utf8_lossy(&output.stderr);
            let what = format!("{kind} {how}, `{verb}`: {:?}\n{said}", output.status.code());
            assert!(output.status.code().is_some_and(|code| code != 101), "{what}");
            assert!(!said.contains("panicked") && !said.contains("internal error"), "{what}");
            if !output.status.success() {
                told += 1;
                let name = file.file_name().expect("a name").to_string_lossy();
                assert!(said.contains(&*name), "{what}");
            }
        }

        for left in ["run", "page", "again"] {
            fs::remove_dir_all(folder.join(left)).ok();
        }
    }
    told
}
