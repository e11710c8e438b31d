//! `scripts/measurements/stored-runs.sh`, on a tiny experiment in the place of the real one.

use std::fs;
use std::process::Command;

use crate::support::experiment::SLOW;
use crate::support::folder::{Folder, has};
use crate::support::shell_solver::write_executable;

const OUT: &str = "runs/overnight-workstation";
const TINY: &str = r#"
title = "Tiny"
baseline = "default"
compute = ["results", "solved", "fronts"]
settings = { instrumented = "none", variant = "no-coverage", population = 4, generations = 1, limit = "200ms" }
scale.workstation = { repeats = 1, measure-limit = "200ms" }
arm = [{ name = "default" }]
"#;

#[test]
#[ignore = "a long check"]
fn a_stored_run_gives_the_same_tables_and_can_be_reported_continued_and_triaged() {
    let folder = Folder::new("", &["z3str3", "cvc4"]);
    folder.write(
        "scripts/measurements/stored-runs.sh",
        include_str!("../../scripts/measurements/stored-runs.sh"),
    );
    folder.write(
        "scripts/measurements/portable-environment.sed",
        include_str!("../../scripts/measurements/portable-environment.sed"),
    );
    folder.write(
        "scripts/measurements/drop-links.sed",
        include_str!("../../scripts/measurements/drop-links.sed"),
    );
    let arm_plots = include_str!("../../scripts/measurements/arm-plots.sh");
    write_executable(&folder.path("scripts/measurements/arm-plots.sh"), arm_plots);
    folder.write("tiny.toml", TINY);
    let script = |step: &str| {
        let mut bash = Command::new("bash");
        bash.arg(folder.path("scripts/measurements/stored-runs.sh"))
            .env("MULSTRINGFUZZ", env!("CARGO_BIN_EXE_mulstringfuzz"));
        let output = bash.arg(step).output().expect("bash");
        assert!(output.status.success(), "{step}: {}", String::from_utf8_lossy(&output.stderr));
    };
    folder.run(&format!("experiment run tiny.toml --out {OUT}"));
    let tables = folder.run(&format!("experiment tables {OUT}"));
    script("store");
    fs::remove_dir_all(folder.path("runs")).expect("a folder");
    script("report");
    let page = folder.read("results/overnight/report.html");
    has(&page, &["Tiny", ">mulstringfuzz experiment task"]);
    for local in [
        env!("CARGO_BIN_EXE_mulstringfuzz"),
        &folder.path("runs").to_string_lossy(),
        r#"href="../"#,
    ] {
        assert!(!page.contains(local), "{local}");
    }
    has(&folder.read("results/overnight/plots/cdf.csv"), &["default"]);
    script("restore");
    assert_eq!(folder.run(&format!("experiment tables {OUT}")), tables);
    has(
        &folder.read(&format!("{OUT}/runs/default/001/environment.json")),
        &[r#""executable": "z3""#],
    );

    let results = format!("{OUT}/runs/default/001/result_set.csv");
    let rows = folder.read(&results).lines().count();
    fs::remove_file(folder.path(&results)).expect("a file");
    let archive =
        || fs::read(folder.path("results/overnight/runs/default/001.tar.gz")).expect("an archive");
    let measured = archive();
    script("store");
    assert!(archive() == measured, "a run that is not measured replaced one that is");
    folder.run(&format!("experiment run tiny.toml --out {OUT}"));
    assert_eq!(folder.read(&results).lines().count(), rows);

    let population = format!("{OUT}/runs/default/001/population");
    fs::remove_dir_all(folder.path(&population)).expect("a folder");
    folder.write(&format!("{population}/000001.smt2"), SLOW);
    script("causes");
    has(&folder.read("results/overnight/causes/default-001.md"), &["1 confirmed", "`str.substr`"]);
}
