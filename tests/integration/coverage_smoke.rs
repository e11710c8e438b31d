//! An experiment of coverage on the real instrumented solver: killed in the middle, started again,
//! tables.

use std::fs;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

use msf_support::storage::RunDirectory;
use nix::sys::signal::{Signal, killpg};
use nix::unistd::Pid;
use serde_json::Value;

use crate::support::counted;
use crate::support::installed::built;
use crate::support::stored::{number, read_json};
use crate::support::timing::{has_ended, in_one_attempt, wait_until};

/// What the seeds assert. They take milliseconds, and run different code.
const SEEDS: [&str; 6] = [
    "(= (bvadd x y) (bvnot x))",
    "(bvult (bvudiv x y) (bvurem y x))",
    "(= (concat x y) (concat y (bvneg x)))",
    "(distinct (bvshl x y) (bvlshr y x))",
    "(bvslt (bvmul x x) (bvxor x y))",
    "(= x (ite (bvule x y) (bvand x y) (bvor x y)))",
];

/// Writes the experiment, for Boolector and these seeds.
fn write_shortened(folder: &Path) {
    let text = include_str!("../../experiments/typefuzz-coverage.toml");
    let text = text.replace("z3str3-gcov@4.8.10", counted::NAME);
    fs::write(folder.join("coverage.toml"), text).expect("a specification");

    fs::create_dir(folder.join("typefuzz")).expect("a folder");
    for (number, formula) in SEEDS.iter().enumerate() {
        let seed = format!(
            "(set-logic QF_BV)(declare-const x (_ BitVec 6))(declare-const y (_ BitVec 6))\
             (assert {formula})(check-sat)"
        );
        fs::write(folder.join(format!("typefuzz/{number}.smt2")), seed).expect("a seed");
    }
}

fn experiment(folder: &Path, out: &str) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_mulstringfuzz"));
    command.current_dir(folder).args([
        "experiment",
        "run",
        "coverage.toml",
        "--scale",
        "evening",
        "--repeats",
        "1",
    ]);
    command.args(["--limit", "60s", "--quiet", "--jobs", "1", "--out", out]);
    command
}

fn succeeded(output: &Output) -> String {
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).into_owned()
}

/// How far an unfinished run is. Its checkpoint begins with a line of JSON.
fn read_progress(root: &Path) -> Value {
    let checkpoint = fs::read(root.join("covered.bin")).expect("a checkpoint");
    let line = checkpoint.split(|&byte| byte == b'\n').next().expect("a line");
    serde_json::from_slice(line).expect("a sound checkpoint")
}

/// Starts the experiment, and kills it and all its children as soon as one seed of this run is
/// done.
fn kill_in_the_middle(folder: &Path, out: &str, root: &Path) {
    let attempt = || {
        fs::remove_dir_all(folder.join(out)).ok();
        let mut child = experiment(folder, out)
            .process_group(0)
            .stdout(Stdio::null())
            .spawn()
            .expect("it starts");
        wait_until("a finished seed", || {
            root.join("covered.bin").is_file() || has_ended(&mut child)
        });
        // It may have ended already.
        let _ = killpg(
            Pid::from_raw(i32::try_from(child.id()).expect("a process number")),
            Signal::SIGKILL,
        );
        child.wait().expect("our child");
        wait_until("the end of the run's process", || !RunDirectory::is_in_use(root));
        read_progress(root)
    };
    in_one_attempt(attempt, |progress| number(&progress["done"]) < number(&progress["of"]));
}

/// How many branches two measurements may differ by: what a solver's clock and addresses decide
/// takes one more now and then.
const BRANCHES: f64 = 10.0;
/// The same, in a table of shares: of some ten thousand branches.
const BRANCHES_PERCENT: f64 = 0.1;

/// Whether two tables are equal but for their columns about branches, which differ by `most` at
/// most.
fn are_alike(left: &str, right: &str, most: f64) -> bool {
    let rows = |text: &str| -> Vec<csv::StringRecord> {
        let reader = csv::ReaderBuilder::new().has_headers(false).from_reader(text.as_bytes());
        reader.into_records().map(|row| row.expect("a row")).collect()
    };
    let (left, right) = (rows(left), rows(right));
    let is_alike = |column: &str, left: &str, right: &str| {
        let numbers = left
            .parse::<f64>()
            .ok()
            .zip(right.parse::<f64>().ok())
            .filter(|_| column.starts_with("branches"));
        left == right || numbers.is_some_and(|(left, right)| (left - right).abs() <= most)
    };
    let heading = &left[0];
    let are_alike = |(left, right): (&csv::StringRecord, &csv::StringRecord)| {
        left.len() == right.len()
            && heading
                .iter()
                .zip(left.iter().zip(right))
                .all(|(column, (left, right))| is_alike(column, left, right))
    };
    left.len() == right.len() && left.iter().zip(&right).all(are_alike)
}

#[test]
fn a_killed_measurement_goes_on_to_the_same_table() {
    built(counted::NAME);
    let scratch = tempfile::tempdir().expect("a folder");
    let folder = scratch.path();
    write_shortened(folder);
    let root =
        |out: &str, arm: &str| -> PathBuf { folder.join(out).join("runs").join(arm).join("001") };

    let killed = root("killed", "typefuzz-mutants");
    kill_in_the_middle(folder, "killed", &killed);
    let before = read_progress(&killed);
    assert!((1.0..number(&before["of"])).contains(&number(&before["done"])), "{before}");
    assert!(!killed.join("coverage.json").exists());
    let printed = succeeded(&experiment(folder, "killed").output().expect("it starts"));

    // One that nobody kills comes to the same, but for the time.
    succeeded(&experiment(folder, "whole").output().expect("it starts"));
    let measured = |out: &str, arm: &str| {
        let mut measured = read_json(&root(out, arm).join("coverage.json"));
        measured["solver_seconds"] = Value::Null;
        measured
    };
    for arm in ["seeds", "opfuzz-mutants", "typefuzz-mutants"] {
        let mut killed = measured("killed", arm);
        let mut whole = measured("whole", arm);

        let branches = [&mut killed, &mut whole]
            .map(|run| number(&run["totals"]["branches"]["covered"].take()));
        assert!((branches[0] - branches[1]).abs() <= BRANCHES, "{branches:?}");
        assert_eq!(killed, whole);
    }
    let table = |out: &str, name: &str| {
        fs::read_to_string(folder.join(out).join("tables").join(name)).expect("a table")
    };
    for (name, most) in [("only-here.csv", BRANCHES), ("gains.csv", BRANCHES_PERCENT)] {
        let (killed, whole) = (table("killed", name), table("whole", name));
        assert!(are_alike(&killed, &whole, most), "{killed}, {whole}");
    }

    assert!(
        printed.contains("(17.2 %)") && printed.contains("| TypeFuzz + OpFuzz"),
        "the paper's beside ours: {printed}"
    );
    let seeds = measured("whole", "seeds");
    assert_eq!(seeds["scripts"], SEEDS.len());
    assert_eq!(seeds["without_counters"], 0);
    assert!(number(&seeds["totals"]["lines"]["covered"]) > 1000.0, "{seeds}");
    let branches = &seeds["totals"]["branches"];
    assert!(number(&branches["covered"]) < number(&branches["total"]) / 2.0, "{seeds}");

    let mutants = number(&measured("whole", "typefuzz-mutants")["scripts"]);
    assert!(mutants > 5.0 * SEEDS.len() as f64, "ten of each, or nearly: {mutants}");
    // A union covers what its parts cover, and no more.
    assert!(table("whole", "only-here.csv").contains("\nseeds,both,1,0,0,0,0\n"));

    let again = experiment(folder, "killed").output().expect("it starts");
    assert_eq!(succeeded(&again), printed, "nothing is left to do");
}
