//! What all verbs have in common: files, folders and `-` as input, `--seed`, and last lines that
//! say where to look.

use std::fs;
use std::path::Path;

use assert_cmd::Command;
use msf_solvers::solver::installed::RunOptions;

use crate::support::installed;

const SCRIPT: &str =
    "(set-logic QF_S)\n(declare-fun x () String)\n(assert (= (str.len x) 3))\n(check-sat)\n";

/// A folder with `in/a.smt2` and `in/deep/a.smt2`.
fn folder() -> tempfile::TempDir {
    let folder = tempfile::tempdir().expect("a folder");
    fs::create_dir_all(folder.path().join("in/deep")).expect("room");
    fs::write(folder.path().join("in/a.smt2"), SCRIPT).expect("room");
    fs::write(folder.path().join("in/deep/a.smt2"), SCRIPT.replace('3', "4")).expect("room");
    folder
}

/// Runs a command line in a folder with [`SCRIPT`] on standard input, and returns all that it
/// prints.
fn run(folder: &Path, line: &str, code: i32) -> String {
    let mut program =
        Command::cargo_bin("mulstringfuzz").expect("the program is built with its tests");
    let output = program
        .args(line.split(' '))
        .current_dir(folder)
        .write_stdin(SCRIPT)
        .output()
        .expect("it starts");
    let printed = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    assert_eq!(output.status.code(), Some(code), "{line}: {printed}");
    printed
}

#[test]
fn verbs_take_standard_input_and_end_with_their_files() {
    let folder = folder();
    for (line, file) in [
        ("generate strings -o fresh", "fresh"),
        ("mutate typefuzz - -o mutants", "mutants"),
        ("convert --dialect smtlib-2.5 - -o old.smt2", "old.smt2"),
        ("reduce - --keep result -o small.smt2", "small.smt2"),
        ("hunt -i - -n 3 --solver z3seq --solver cvc4 -o hunt", "hunt/hunt.json"),
        ("matrix - --solver cvc4 --seed 2 -o matrix", "matrix/matrix.md"),
        ("triage - --no-explain --seed 2 -o triage", "triage/triage.md"),
    ] {
        let printed = run(folder.path(), line, 0);
        assert!(
            printed.lines().rev().take(3).any(|line| line == format!("see {file}")),
            "{line}: {printed}"
        );
    }
    let mut resumed = Command::cargo_bin("mulstringfuzz").expect("the program");
    let resumed = resumed
        .args(["hunt", "--resume", "hunt", "-n", "20"])
        .current_dir(&folder)
        .assert()
        .success();
    assert!(
        resumed.get_output().stdout.starts_with(b"20 scripts"),
        "standard input is not needed again"
    );
    assert_eq!(run(folder.path(), "generate strings -q -o quiet", 0), "");
    assert!(run(folder.path(), "similarity - in/a.smt2 -j 2", 0).starts_with('1'));
}

#[test]
fn a_folder_of_scripts_gives_a_folder_of_results_whatever_is_wrong_with_one() {
    let folder = folder();
    let at = folder.path();
    run(at, "check in -j 2", 0);
    run(at, "mutate typefuzz in -n 2 -o mutants", 0);
    assert!(
        at.join("mutants/a.mutants/000002.smt2").is_file()
            && at.join("mutants/deep/a.mutants/000002.smt2").is_file()
    );
    fs::write(at.join("in/bad.smt2"), "(assert").expect("room");
    assert!(run(at, "convert --dialect smtlib-2.6 in -o new", 2).contains("bad.smt2:1:"));
    assert!(
        fs::read_to_string(at.join("new/deep/a.smt2")).expect("a script").contains("(str.len x) 4")
    );
    assert!(run(at, "convert --dialect smtlib-2.6 in", 2).contains("--out"));
    assert!(run(at, "explain in", 2).contains("expected one file, not a folder"));
}

#[test]
fn numbered_runs_start_from_a_file_a_folder_or_standard_input_and_a_triage_has_their_solvers() {
    let folder = folder();
    let at = folder.path();
    for (seeds, number, count) in [("-", 1, 1), ("in/a.smt2", 2, 1), ("in", 3, 2)] {
        let search = "--target z3seq --limit 300ms --pop 2 --generations 0 --no-confirm \
                      --no-triage --no-hunt --executor process";
        let printed = run(at, &format!("fuzz -i {seeds} {search}"), 0);
        let out = format!("runs/fuzz-00{number}");
        assert!(
            printed.contains(&out) && at.join(&out).join("summary.json").is_file(),
            "{printed}"
        );

        let rows = fs::read_to_string(at.join(&out).join("evaluations.csv")).expect("a record");
        assert_eq!(rows.matches(",seed,").count(), count, "{seeds}");
        assert!(
            run(at, &format!("fuzz --replay {out} -o again-{number}"), 0)
                .contains("they are those of")
        );
    }
    let listed =
        run(at, "triage runs/fuzz-003 in/a.smt2 --no-explain --budget 0s --json -q -o triage", 0);
    assert!(
        listed.contains("\"target\": \"z3seq@4.8.10\"")
            && listed.contains("\"limit_seconds\": 0.3"),
        "{listed}"
    );
}

#[test]
fn a_solver_without_strings_is_refused_before_the_run_begins() {
    let folder = folder();
    let own = installed::solver("bitwuzla@0.10.0").executable;
    let by_path = format!("--target {} --like bitwuzla@0.10.0", own.display());
    for role in ["--target bitwuzla@0.10.0", "--reference bitwuzla@0.10.0", &by_path] {
        let printed = run(folder.path(), &format!("fuzz {role} --evaluations 1 -o run"), 3);
        assert!(
            printed.ends_with("has no strings: choose another logic, such as --generator qf-bv\n"),
            "{printed}"
        );
        assert!(!folder.path().join("run").exists());
    }
}

#[test]
fn a_seed_reaches_the_solver_in_its_own_spelling_unless_the_run_has_another() {
    let mut solver = installed::solver("z3seq");
    solver.spec = solver.spec.seeded(Some(7));
    let command = |seed| {
        format!(
            "{:?}",
            solver.command_with(Path::new("a"), RunOptions { seed, ..RunOptions::default() })
        )
    };
    assert!(
        command(None).contains("smt.random_seed=7") && !command(None).contains("random-seed"),
        "{}",
        command(None)
    );
    assert!(command(Some(2)).contains("smt.random_seed=2") && !command(Some(2)).contains("seed=7"));
}

#[test]
fn setup_runs_no_python_file_of_the_working_folder() {
    let folder = folder();
    for module in ["pip.py", "zipfile.py"] {
        fs::write(folder.path().join(module), "raise SystemExit(9)").expect("room");
    }
    let mut program = Command::cargo_bin("mulstringfuzz").expect("the program");
    program
        .args(["setup", "bitwuzla@0.10.0"])
        .env("MULSTRINGFUZZ_CACHE", folder.path().join("cache"))
        .current_dir(&folder)
        .assert()
        .success();
}

#[test]
fn any_number_of_jobs_is_lowered_with_one_warning() {
    let folder = folder();
    for name in ["z3str3", "cvc4"] {
        installed::solver(name);
    }
    for line in [
        "generate strings -n 3 -o fresh",
        "fuzz --pop 2 --evaluations 2 --no-confirm --no-learn --no-hunt --executor process -o run",
        "setup cvc4",
    ] {
        let printed = run(folder.path(), &format!("{line} -j {}", usize::MAX), 0);
        assert_eq!(printed.matches("is too many for this machine").count(), 1, "{line}: {printed}");
    }
}
