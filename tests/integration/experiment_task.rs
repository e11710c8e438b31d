//! `experiment task`, started by hand with several jobs.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Stdio;

use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;

use crate::support::experiment::{SLOW, text, until};
use crate::support::folder::{Folder, has};
use crate::support::stored::{list_population, read_column};
use crate::support::timing::PATIENCE;

const TINY: &str = r#"
title = "Tiny"
baseline = "default"
compute = ["results"]
settings = { instrumented = "none", variant = "no-coverage", population = 6, generations = 1, limit = "50ms", observe-limit = "50ms" }
scale.workstation = { repeats = 1, measure-limit = "200ms" }
arm = [{ name = "default" }]
"#;
const TASK: &str = "experiment task out --run default/001";
const RUN: &str = "out/runs/default/001";
const RESULTS: &str = "out/runs/default/001/result_set.csv";

fn finished() -> Folder {
    Folder::shared("tiny-experiment", || {
        let folder = Folder::new("", &["z3str3", "cvc4"]);
        folder.write("tiny.toml", TINY);
        folder.run("experiment run tiny.toml --out out");
        folder
    })
}

fn measured(folder: &Folder) -> Vec<u32> {
    read_column(&folder.path(RESULTS), "id")
}

/// The folders in `/proc` of the solvers that this process has started.
fn solvers_of(parent: u32) -> Vec<PathBuf> {
    let says = |process: &Path, file: &str, part: &str| {
        fs::read_to_string(process.join(file)).is_ok_and(|it| it.contains(part))
    };
    let processes =
        fs::read_dir("/proc").expect("the processes").flatten().map(|entry| entry.path());
    processes
        .filter(|it| {
            says(it, "status", &format!("PPid:\t{parent}\n")) && says(it, "cmdline", ".smt2")
        })
        .collect()
}

#[test]
fn several_jobs_search_and_then_measure_each_missing_member_once() {
    let folder = finished();
    fs::remove_dir_all(folder.path(RUN)).expect("a folder");
    has(&folder.ends(2, &format!("{TASK} --jobs 0")), &["--jobs"]);
    let finish = || {
        has(&folder.run(&format!("{TASK} --jobs 3")), &["default/001 is finished"]);
        let mut ids = measured(&folder);
        ids.sort_unstable();
        let members: Vec<u32> = list_population(&folder.path(RUN)).into_keys().collect();
        assert_eq!((ids.len(), ids), (6, members));
    };
    finish();
    has(&folder.read(&format!("{RUN}/environment.json")), &[r#""jobs": 3"#]);

    let kept: String = folder.read(RESULTS).split_inclusive('\n').take(3).collect();
    folder.write(RESULTS, &kept);
    // These would fail if they ran again.
    for id in measured(&folder) {
        folder.write(&format!("{RUN}/population/{id:06}.smt2"), "(");
    }
    finish();
    assert!(folder.read(RESULTS).starts_with(&kept));
    has(&folder.ends(2, "experiment task out --run default/1"), &["such as default/001"]);
}

#[test]
fn the_runs_of_an_experiment_are_triaged_into_one_list() {
    let folder = Folder::new(SLOW, &["z3str3", "cvc4"]);
    let night = r#"
title = "Night"
baseline = "search"
compute = ["results"]
settings = { instrumented = "none", generator = "seeds", seeds = "a.smt2", limit = "500ms" }
scale.workstation = { repeats = 2, measure-limit = "50ms", triage = { budget = "5m", confirm-limit = "500ms" } }
arm = [{ name = "search", settings = { variant = "diverse", ladder = true, population = 2, evaluations = 1 } }]
"#;
    folder.write("night.toml", night);
    folder.run("experiment run night.toml --out out");

    // The runs have confirmed the defect, so the list needs no solver time.
    let list =
        folder.json("triage out --out defects --confirm-limit 500ms --budget 1ms --no-explain");
    assert_eq!(list["instances"], 2, "{list}");
    assert_eq!(list["solver_seconds"].as_f64().map(f64::round), Some(0.0), "{list}");
    has(&folder.read("defects/triage.md"), &["1 distinct defect", "1 confirmed"]);

    // Our evaluator has checked CVC4's model, and the commands work on any machine.
    let evidence = ["with these values every assertion is true", "| `cvc4 --lang", "| `z3 smt."];
    has(&folder.read("defects/clusters/001/report.md"), &evidence);

    fs::remove_dir_all(folder.path("out/runs")).expect("a folder");
    has(&folder.ends(2, "triage out --out none"), &["has begun no search"]);
}

#[test]
fn a_mistyped_folder_is_named_as_it_was_typed() {
    let folder = Folder::new("", &[]);
    has(
        &folder.ends(2, "experiment tables runs/tabel1-evening"),
        &["no folder or file runs/tabel1-evening,"],
    );
    has(
        &folder.ends(2, "experiment tables table1"),
        &["runs/table1-workstation is not an experiment"],
    );
}

#[test]
fn members_are_measured_at_once_and_an_interrupt_records_none_of_them() {
    let folder = finished();
    folder.write("out/experiment.toml", folder.read("out/experiment.toml").replace("200ms", "10h"));
    fs::remove_file(folder.path(RESULTS)).expect("a file");
    for path in list_population(&folder.path(RUN)).into_values() {
        fs::write(path, SLOW).expect("a script");
    }
    let task = folder
        .command(&format!("{TASK} --jobs 3"))
        .stderr(Stdio::piped())
        .spawn()
        .expect("it starts");
    let solvers = until(
        "three solvers",
        PATIENCE,
        || Some(solvers_of(task.id())).filter(|it| it.len() == 3),
        String::new,
    );
    kill(Pid::from_raw(i32::try_from(task.id()).expect("a process number")), Signal::SIGINT)
        .expect("it runs");
    let output = task.wait_with_output().expect("it ends");
    assert_eq!(output.status.code(), Some(130));
    has(&text(&output), &["interrupted; run the same command to resume"]);
    assert_eq!(measured(&folder), [0; 0]);
    assert!(solvers.iter().all(|solver| !solver.exists()), "a solver stayed behind");
}

#[test]
fn a_search_with_a_budget_of_wall_time_gets_one_core() {
    let folder = finished();
    let plan = folder.read("out/experiment.toml");
    let with_budget = plan.replace("generations = 1", "generations = 1\nbudget = '10h'");
    folder.write("out/experiment.toml", with_budget);
    fs::remove_dir_all(folder.path(RUN)).expect("a folder");
    has(&folder.ends(2, &format!("{TASK} --jobs 2")), &["elapsed time", "leave out --jobs"]);
    assert!(!folder.path(RUN).exists());
}
