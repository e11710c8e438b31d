//! Distinct defects at the smallest scale, on the real solvers: killed in the middle of a triage,
//! started again, tables.

use std::fs;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use nix::sys::signal::{Signal, killpg};
use nix::unistd::Pid;

use crate::support::installed::solver;
use crate::support::stored::{number, read_column, read_json};
use crate::support::timing::{has_ended, wait_until};

/// Runs, or continues, one arm beside the baseline `diverse-learn`.
fn run_again(folder: &Path, arm: &str) -> Command {
    let spec = Path::new(env!("CARGO_MANIFEST_DIR")).join("experiments/distinct.toml");
    let mut command = Command::new(env!("CARGO_BIN_EXE_mulstringfuzz"));
    command.current_dir(folder).args(["experiment", "run"]).arg(spec);
    command.args(["--arms", arm, "--scale", "smoke", "--quiet", "--jobs", "1"]);
    command
}

fn status_of(run: &Path) -> serde_json::Value {
    let mut command = Command::new(env!("CARGO_BIN_EXE_mulstringfuzz"));
    let output = command.args(["status", "--json"]).arg(run).output().expect("it starts");
    serde_json::from_slice(&output.stdout).expect("JSON")
}

/// Whether the triage of an arm has stored what a step cost.
fn keeps_a_cost(home: &Path) -> bool {
    let store = |arm: &str| {
        fs::read_to_string(home.join(arm).join("001/triage/defects.jsonl")).unwrap_or_default()
    };
    ["random", "diverse-learn"].iter().any(|arm| store(arm).contains("{\"spent\":"))
}

/// How many defects an arm had found at each moment of the table.
fn read_curve(table: &Path, arm: &str) -> Vec<f64> {
    let arms: Vec<String> = read_column(table, "arm");
    let points = arms.iter().zip(read_column(table, "distinct"));
    points.filter(|(name, _)| *name == arm).map(|(_, distinct)| distinct).collect()
}

#[test]
#[ignore = "a long check"]
fn a_killed_triage_goes_on_and_arms_are_compared_by_distinct_defects() {
    solver("z3str3");
    solver("cvc4");
    let scratch = tempfile::tempdir().expect("a folder");
    let folder = scratch.path();

    let mut first = run_again(folder, "random")
        .process_group(0)
        .stdout(Stdio::null())
        .spawn()
        .expect("it starts");
    let home = folder.join("runs/distinct-smoke/runs");
    wait_until("a step of a triage", || keeps_a_cost(&home) || has_ended(&mut first));
    let group = Pid::from_raw(i32::try_from(first.id()).expect("a process number"));
    // It may have ended in the same moment.
    let _ = killpg(group, Signal::SIGKILL);
    first.wait().expect("our child");

    let output = run_again(folder, "random").output().expect("it starts");
    let said = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{said}");
    let printed = String::from_utf8_lossy(&output.stdout);
    assert!(printed.starts_with("### Defects against Archive of elites, learning"), "{printed}");

    let tables = folder.join("runs/distinct-smoke/tables");
    for arm in ["random", "diverse-learn"] {
        let root: PathBuf = home.join(arm).join("001");
        let triaged = read_json(&root.join("triaged.json"));
        // The run and the confirmation at the end may go on: three runs of both, ten seeds.
        let allowed = number(&triaged["allowed_seconds"]) + 6.0;
        assert!(number(&triaged["solver_seconds"]) < allowed, "{triaged}");
        assert_eq!(status_of(&root)["confirmed"], triaged["distinct"]);

        // Each defect was found after the start of the search, and by its end.
        let found = read_curve(&tables.join("discovery.csv"), arm);
        assert_eq!(found.first(), Some(&0.0), "{arm}: {found:?}");
        assert_eq!(found.last(), Some(&number(&triaged["distinct"])), "{arm}: {found:?}");
    }

    let curve = fs::read_to_string(tables.join("discovery.csv")).expect("the curve");
    assert!(curve.starts_with("arm,runs,seconds,distinct\nrandom,1,0,0\n"), "{curve}");
    let before = fs::read_to_string(tables.join("runs.csv")).expect("the runs");
    assert!(
        before.lines().next().is_some_and(|head| head.ends_with("distinct,all_seconds")),
        "{before}"
    );
    assert!(before.contains("\nrandom,1,1,,,"), "lines that nobody counted are not 0: {before}");
    assert!(!tables.join("compare-timeouts.csv").exists(), "only distinct defects are compared");
    // The arm `random` stays in the folder although it is not named.
    assert!(
        run_again(folder, "diverse-learn")
            .stdout(Stdio::null())
            .status()
            .expect("it starts")
            .success()
    );
    assert_eq!(
        fs::read_to_string(tables.join("runs.csv")).expect("the runs"),
        before,
        "nothing is left to do"
    );
}
