//! Bad input to the subcommands that run solvers: one clear line, the documented exit code, nothing
//! overwritten.

use std::fs;
use std::path::Path;

use crate::support::program::{
    WELL_FORMED, assert_one_clear_line, folder_with, program, run, text,
};
use crate::support::shell_solver::solver_that;

#[test]
fn evaluate_goes_on_after_a_bad_file_and_tells_why_the_reference_refuses() {
    let folder = folder_with("good.smt2", WELL_FORMED);
    fs::write(folder.path().join("bad.smt2"), "(assert\n").expect("a file");
    let refusing = "echo '(error \"no models today\")'; exit 1";
    let solvers = [
        solver_that(folder.path(), "ready", "echo sat"),
        solver_that(folder.path(), "refusing", refusing),
    ];
    let profiles = folder.path().join("own.toml");
    fs::write(&profiles, solvers.concat()).expect("a file");
    let evaluate = ["evaluate", "--no-coverage", "--profiles", text(&profiles)];
    let solvers = ["--target", "ready", "--reference", "refusing"];
    let mut with_json = program();
    with_json.args(evaluate).args(solvers).args(["--json", text(folder.path()), "-"]);
    let output = with_json.write_stdin(WELL_FORMED).output().expect("the program starts");
    let rows: serde_json::Value = serde_json::from_slice(&output.stdout).expect("JSON");
    assert_eq!(output.status.code(), Some(2));
    assert!(rows[0]["error"].as_str().is_some_and(|error| error.contains("bad.smt2:")), "{rows}");
    for row in [&rows[1], &rows[2]] {
        assert_eq!(
            (row["target_result"].as_str(), row["reference_result"].as_str()),
            (Some("sat"), Some("error"))
        );
        assert!(
            row["reference_detail"]
                .as_str()
                .is_some_and(|detail| detail.contains("no models today")),
            "{rows}"
        );
        assert!(row["target_seconds"].is_number() && row["reference_seconds"].is_null(), "{rows}");
    }
    let output =
        program().args(evaluate).args(solvers).arg(folder.path().join("good.smt2")).output();
    let output = output.expect("the program starts");
    let printed = String::from_utf8_lossy(&output.stdout);
    assert!(
        printed
            .lines()
            .any(|line| line.contains("reference_result") && line.contains("no models today"))
    );
    assert!(
        printed.lines().any(|line| line.split_whitespace().eq(["reference_seconds", "-"])),
        "{printed}"
    );
    assert_eq!(output.status.code(), Some(0), "{printed}");
}

#[test]
fn evaluate_tells_what_is_finished_when_it_is_interrupted() {
    let folder = folder_with("1.smt2", WELL_FORMED);
    let last = WELL_FORMED.replace("(check-sat)", "(assert (= 1 2))\n(check-sat)");
    fs::write(folder.path().join("2.smt2"), last).expect("a file");
    // At the second script the solver has the program itself interrupted, as Ctrl-C would.
    let interrupts = "if grep -q '= 1 2' \"$1\"; then kill -INT $PPID; sleep 100; fi; echo sat";
    let solvers = [
        solver_that(folder.path(), "ready", "echo sat"),
        solver_that(folder.path(), "slow", interrupts),
    ];
    let profiles = folder.path().join("own.toml");
    fs::write(&profiles, solvers.concat()).expect("a file");
    let evaluate = ["evaluate", "--no-coverage", "--profiles", text(&profiles), "--target", "slow"];
    for json in [false, true] {
        let mut program = program();
        program.args(evaluate).args(["--reference", "ready", text(folder.path())]);
        let output = if json { program.arg("--json") } else { &mut program }
            .output()
            .expect("the program starts");
        let printed = String::from_utf8_lossy(&output.stdout).into_owned();
        let said = String::from_utf8_lossy(&output.stderr).into_owned();
        assert_eq!(output.status.code(), Some(130), "{said}");
        assert!(
            printed.contains("1.smt2") && printed.contains("sat") && !printed.contains("2.smt2"),
            "{printed}"
        );
        assert!(
            !json || serde_json::from_slice::<serde_json::Value>(&output.stdout).is_ok(),
            "{printed}"
        );
    }
}

#[test]
fn standard_output_that_is_full_is_told_and_has_an_exit_code_of_its_own() {
    let folder = folder_with("good.smt2", WELL_FORMED);
    let good = folder.path().join("good.smt2");
    let profiles = folder.path().join("own.toml");
    fs::write(&profiles, solver_that(folder.path(), "ready", "echo sat")).expect("a file");
    let with_solver = ["--profiles", text(&profiles), text(&good)];
    let verbs: [Vec<&str>; 9] = [
        vec!["--help"],
        vec!["fuzz", "--help"],
        vec!["completions", "bash"],
        vec!["generate", "strings", "-n", "10"],
        vec!["convert", "--dialect", "smtlib-2.6", text(&good)],
        vec!["check", "--json", text(&good)],
        vec!["mutate", "mulstringfuzz", text(&good)],
        [
            &["evaluate", "--no-coverage", "--target", "ready", "--reference", "ready"],
            &with_solver[..],
        ]
        .concat(),
        [&["matrix", "--solver", "ready"], &with_solver[..]].concat(),
    ];
    for arguments in verbs {
        let full = fs::OpenOptions::new()
            .write(true)
            .open("/dev/full")
            .expect("a device that is always full");
        let mut command = std::process::Command::new(program().get_program());
        let output = command.args(&arguments).stdout(full).output().expect("the program starts");
        let stderr = String::from_utf8_lossy(&output.stderr);
        assert_eq!(output.status.code(), Some(4), "{arguments:?}: {stderr}");
        assert!(stderr.contains("cannot write standard output"), "{arguments:?}: {stderr}");
    }
}

#[test]
fn an_empty_seed_folder_is_refused() {
    let (seeds, out) =
        (tempfile::tempdir().expect("a folder"), tempfile::tempdir().expect("a folder"));
    let run_folder = out.path().join("run");
    let (code, stderr) = run(&[
        "fuzz",
        "--variant",
        "no-coverage",
        "--seeds",
        text(seeds.path()),
        "--out",
        text(&run_folder),
    ]);
    assert_eq!(code, 2, "{stderr}");
    assert_one_clear_line(&stderr, &["seed", text(seeds.path())]);
    assert!(!run_folder.exists(), "nothing is left behind");
}

#[test]
fn an_unwritable_output_folder_is_reported() {
    // A file where a folder is wanted is unwritable even for root.
    let folder = folder_with("file", "");
    let out = folder.path().join("file").join("run");
    let (code, stderr) =
        run(&["fuzz", "--variant", "no-coverage", "--generations", "1", "--out", text(&out)]);
    assert_eq!(code, 4, "{stderr}");
    assert_one_clear_line(&stderr, &[text(&out)]);
}

#[test]
fn a_missing_solver_is_named() {
    let out = tempfile::tempdir().expect("a folder");
    let run_folder = out.path().join("run");
    let (code, stderr) = run(&["fuzz", "--target", "no-such-solver", "--out", text(&run_folder)]);
    assert_eq!(code, 3, "{stderr}");
    assert_one_clear_line(&stderr, &["no-such-solver"]);
    assert!(!run_folder.exists(), "nothing is left behind");
}

#[test]
fn an_existing_run_directory_is_never_overwritten() {
    let folder = folder_with("summary.json", "{\"mine\": true}");
    let (code, stderr) = run(&[
        "fuzz",
        "--variant",
        "no-coverage",
        "--generations",
        "1",
        "--out",
        text(folder.path()),
    ]);
    assert_eq!(code, 2, "{stderr}");
    assert_one_clear_line(&stderr, &[text(folder.path()), "--resume"]);
    assert_eq!(
        fs::read_to_string(folder.path().join("summary.json")).expect("still there"),
        "{\"mine\": true}"
    );
}

/// A solver that answers everything, and has no limit of its own to be told: its script and its
/// profile.
fn own_solver(folder: &Path) {
    fs::write(folder.join("own.toml"), solver_that(folder, "mine", "echo sat")).expect("a file");
}

#[test]
fn a_limit_that_the_solver_does_not_have_is_refused_by_every_verb() {
    let folder = folder_with("good.smt2", WELL_FORMED);
    own_solver(folder.path());
    let (script, out, profiles) = (
        folder.path().join("good.smt2"),
        folder.path().join("run"),
        folder.path().join("own.toml"),
    );
    let solvers = ["--target", "mine", "--reference", "mine", "--profiles", text(&profiles)];
    let evaluate = ["evaluate", text(&script), "--no-coverage"];
    let fuzz = ["fuzz", "--variant", "no-coverage", "--evaluations", "1", "--out", text(&out)];
    for verb in [&evaluate[..], &fuzz[..]] {
        let (code, stderr) = run(&[verb, &solvers, &["--observe-soft-limit", "9"]].concat());
        assert_eq!(code, 2, "{stderr}");
        assert_one_clear_line(&stderr, &["mine@1.2.3 has no limit of its own"]);
    }
    assert!(!out.exists(), "nothing is left behind");
    let (code, stderr) = run(&[&evaluate[..], &solvers, &["--observe-soft-limit", "0"]].concat());
    assert_eq!(code, 0, "none is asked for: {stderr}");
}

#[test]
fn explain_tells_at_once_what_it_cannot_read_find_or_write() {
    let folder = folder_with("good.smt2", WELL_FORMED);
    let good = folder.path().join("good.smt2");
    let (code, stderr) = run(&["explain", text(&folder.path().join("missing.smt2"))]);
    assert_eq!(code, 2, "{stderr}");
    assert_one_clear_line(&stderr, &["missing.smt2"]);
    let (code, stderr) = run(&["explain", text(&good), "--target", "nosuch"]);
    assert_eq!(code, 3, "{stderr}");
    assert_one_clear_line(&stderr, &["nosuch"]);
    let (code, stderr) = run(&["explain", text(&good), "--out", text(&good.join("below"))]);
    assert_eq!(code, 4, "{stderr}");
    assert_one_clear_line(&stderr, &["below"]);
}

#[test]
fn a_property_that_anything_has_is_doubted() {
    let folder = folder_with("input.smt2", WELL_FORMED);
    let command = "script:echo told >&2; true";
    let (code, stderr) =
        run(&["reduce", text(&folder.path().join("input.smt2")), "--keep", command]);
    assert_eq!(code, 0, "{stderr}");
    assert!(stderr.contains("warning: an empty script has the property too"), "{stderr}");
    assert!(stderr.contains("for the input, it wrote to standard error:\ntold\n"), "{stderr}");
}

#[test]
fn reduce_refuses_places_and_limits_before_anything_runs() {
    let folder = folder_with("s.smt2", WELL_FORMED);
    let script = folder.path().join("s.smt2");
    let linked = folder.path().join("link.smt2");
    std::os::unix::fs::symlink(&script, &linked).expect("a link");
    let reduce = ["reduce", text(&script), "--keep", "slow", "--target", "no-such-solver"];
    for out in [&script, &linked] {
        let (code, stderr) = run(&[&reduce[..], &["--out", text(out)]].concat());
        assert_eq!(code, 2, "{stderr}");
        assert_one_clear_line(&stderr, &["is also an input"]);
        assert_eq!(fs::read_to_string(&script).expect("still there"), WELL_FORMED);
    }
    let (code, stderr) =
        run(&[&reduce[..], &["--out", text(&folder.path().join("missing/x.smt2"))]].concat());
    assert_eq!(code, 4, "{stderr}");
    assert_one_clear_line(&stderr, &["missing/x.smt2"]);
    let (code, stderr) = run(&[&reduce[..], &["--out", text(folder.path())]].concat());
    assert_eq!(code, 4, "{stderr}");
    let (code, stderr) =
        run(&[&reduce[..], &["--limit", "500ms", "--confirm-limit", "100ms"]].concat());
    assert_eq!(code, 2, "{stderr}");
    assert_one_clear_line(&stderr, &["--confirm-limit 100ms", "--limit 500ms"]);
    assert_eq!(
        fs::read_dir(folder.path()).expect("the folder").count(),
        2,
        "nothing is left behind"
    );
}

#[test]
fn reduce_says_who_does_not_have_the_property_and_why() {
    let folder = folder_with("s.smt2", "(assert (= 1 \"a\"))\n(check-sat)\n");
    let profiles = folder.path().join("own.toml");
    let solvers = [
        solver_that(folder.path(), "rejecting", "echo '(error \"line 1 column 9: bad\")'; exit 1"),
        solver_that(folder.path(), "ready", "echo sat"),
        solver_that(folder.path(), "unsure", "echo unknown"),
        solver_that(folder.path(), "spinning", "while :; do :; done"),
    ];
    fs::write(&profiles, solvers.concat()).expect("a file");
    let script = folder.path().join("s.smt2");
    let refused = |keep: &str, target: &str, reference: &str| {
        // Only the endless solver uses its limit up.
        let limit = if target == "spinning" { "300ms" } else { "30s" };
        let (code, stderr) = run(&[
            &[
                "reduce",
                text(&script),
                "--keep",
                keep,
                "--limit",
                limit,
                "--profiles",
                text(&profiles),
            ][..],
            &["--target", target, "--reference", reference],
        ]
        .concat());
        assert_eq!(code, 2, "{stderr}");
        stderr
    };
    let where_it_is = "s.smt2:1:9";
    assert_one_clear_line(
        &refused("slow", "ready", "rejecting"),
        &["rejecting@1.2.3 does not accept the script: error", where_it_is],
    );
    assert_one_clear_line(
        &refused("slow", "rejecting", "ready"),
        &["rejecting@1.2.3 does not accept", where_it_is],
    );
    assert_one_clear_line(
        &refused("slow", "ready", "unsure"),
        &["unsure@1.2.3 is not quick: unknown", "--reference"],
    );
    assert_one_clear_line(
        &refused("slow", "ready", "ready"),
        &["ready@1.2.3 is not slow: sat", "30 s"],
    );
    assert_one_clear_line(
        &refused("crash", "spinning", "ready"),
        &["nothing to keep", "--keep slow"],
    );
    assert_one_clear_line(
        &refused("result", "rejecting", "ready"),
        &["does not accept the script", where_it_is],
    );
}

#[test]
fn explain_says_if_there_is_nothing_to_explain() {
    let folder = folder_with("s.smt2", WELL_FORMED);
    let solvers = [
        solver_that(folder.path(), "rejecting", "echo '(error \"bad\")'; exit 1"),
        solver_that(folder.path(), "ready", "echo sat"),
        solver_that(folder.path(), "unsure", "echo unknown"),
    ];
    let profiles = folder.path().join("own.toml");
    fs::write(&profiles, solvers.concat()).expect("a file");
    let script = folder.path().join("s.smt2");
    let explain = [
        "explain",
        text(&script),
        "--profiles",
        text(&profiles),
        "--budget",
        "10ms",
        "--against",
        text(&script),
    ];
    let (code, stderr) =
        run(&[&explain[..], &["--target", "rejecting", "--reference", "ready"]].concat());
    assert_eq!(code, 2, "{stderr}");
    assert_one_clear_line(&stderr, &["s.smt2: rejecting@1.2.3 does not accept the script"]);
    let (code, stderr) =
        run(&[&explain[..], &["--target", "ready", "--reference", "unsure"]].concat());
    assert_eq!(code, 0, "{stderr}");
    for words in [
        "is not slow for ready@1.2.3: sat",
        "unsure@1.2.3 does not answer",
        "is the same script as",
    ] {
        assert!(stderr.contains(words), "{words}: {stderr}");
    }
}

#[test]
fn triage_never_mixes_its_result_with_what_is_there() {
    let folder = tempfile::tempdir().expect("a folder");
    let input = folder.path().join("in");
    fs::create_dir(&input).expect("a folder");
    fs::write(input.join("a.smt2"), WELL_FORMED).expect("a file");
    let triage = |input: &Path, out: &Path, more: &[&str]| {
        let arguments = ["triage", text(input), "--out", text(out), "--target", "no-such-solver"];
        run(&[&arguments[..], more].concat())
    };
    for out in [input.clone(), input.join("new")] {
        let (code, stderr) = triage(&input, &out, &[]);
        assert_eq!(code, 2, "{stderr}");
        assert_one_clear_line(&stderr, &["whose scripts are to be triaged"]);
    }
    let other = folder.path().join("other");
    fs::create_dir(&other).expect("a folder");
    fs::write(other.join("notes.txt"), "mine").expect("a file");
    let (code, stderr) = triage(&input, &other, &[]);
    assert_eq!(code, 2, "{stderr}");
    assert_one_clear_line(&stderr, &["other is not empty", "choose a new folder"]);
    let out = folder.path().join("out");
    let (code, stderr) = triage(&input, &out, &["--limit", "1s", "--confirm-limit", "500ms"]);
    assert_eq!(code, 2, "{stderr}");
    assert_one_clear_line(&stderr, &["--confirm-limit 500ms is below --limit 1s"]);
    let (code, stderr) = triage(&other, &folder.path().join("new"), &[]);
    assert_eq!(code, 2, "{stderr}");
    assert_one_clear_line(
        &stderr,
        &["no scripts to triage in", text(&other), "found no .smt2 files"],
    );
    assert_eq!(fs::read_dir(&input).expect("the folder").count(), 1, "nothing is left behind");
}

#[test]
fn matrix_goes_on_past_a_bad_script_and_replaces_nothing() {
    let folder = folder_with("good.smt2", WELL_FORMED);
    fs::write(folder.path().join("bad.smt2"), "(assert\n").expect("a file");
    let solvers = [
        solver_that(folder.path(), "ready", "echo sat"),
        solver_that(folder.path(), "other", "echo unsat"),
    ];
    let profiles = folder.path().join("own.toml");
    fs::write(&profiles, solvers.concat()).expect("a file");
    let out = folder.path().join("out");
    let matrix = |solvers: [&str; 2]| {
        let arguments =
            ["matrix", text(folder.path()), "--profiles", text(&profiles), "--out", text(&out)];
        let solvers = ["--solver", solvers[0], "--solver", solvers[1]];
        program().args(arguments).args(solvers).output().expect("the program starts")
    };
    for solvers in [["ready", "ready"], ["ready", "ready@1.2.3"]] {
        let twice = matrix(solvers);
        assert_eq!(twice.status.code(), Some(2));
        assert_one_clear_line(
            &String::from_utf8_lossy(&twice.stderr),
            &["--solver ready", "is given twice"],
        );
    }
    let done = matrix(["ready", "other"]);
    let (table, stderr) =
        (String::from_utf8_lossy(&done.stdout), String::from_utf8_lossy(&done.stderr));
    assert!(done.status.success(), "{stderr}");
    for words in ["| good | sat! ", "Left out:", "- bad: ", "bad.smt2:"] {
        assert!(table.contains(words), "{words}: {table}");
    }
    let runs = fs::read_to_string(out.join("runs.csv")).expect("the runs");
    assert!(
        runs.starts_with("instance,solver,result,seconds,verdict,detail\ngood,ready@1.2.3,sat,"),
        "{runs}"
    );
    let first = fs::read_to_string(out.join("matrix.md")).expect("the table");
    let again = matrix(["other", "ready"]);
    assert_eq!(again.status.code(), Some(2));
    assert_one_clear_line(
        &String::from_utf8_lossy(&again.stderr),
        &["out is not empty", "choose a new folder"],
    );
    assert_eq!(fs::read_to_string(out.join("matrix.md")).expect("the table"), first);
}
