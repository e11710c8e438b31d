//! `experiment task`, started by hand with several jobs.

use std::fs;

use mulstringfuzz::record::format::ResultRow;
use mulstringfuzz::record::{read_population, read_rows};

use crate::support::folder::{Folder, has};

const TINY: &str = r#"
title = "Tiny"
baseline = "default"
compute = ["results"]
settings = { instrumented = "none", variant = "no-coverage", population = 6, generations = 1, limit = "100ms" }
scale.workstation = { repeats = 1, measure-limit = "200ms" }
arm = [{ name = "default" }]
"#;
const TASK: &str = "experiment task out --run default/001";
const RUN: &str = "out/runs/default/001";

#[test]
fn several_jobs_search_and_then_measure_each_missing_member_once() {
    let folder = Folder::new("", &["z3str3", "cvc4"]);
    folder.write("tiny.toml", TINY);
    folder.run("experiment run tiny.toml --out out");
    has(&folder.read(&format!("{RUN}/environment.json")), &[r#""jobs": 1"#]);
    fs::remove_dir_all(folder.path(RUN)).expect("a folder");
    has(&folder.ends(2, &format!("{TASK} --jobs 0")), &["--jobs"]);

    let results = format!("{RUN}/result_set.csv");
    let finish = || {
        folder.run(&format!("{TASK} --jobs 3"));
        let rows: Vec<ResultRow> = read_rows(&folder.path(&results)).expect("a result set");
        let mut measured: Vec<u32> = rows.iter().map(|row| row.id).collect();
        measured.sort_unstable();
        let members: Vec<u32> = read_population(&folder.path(RUN)).expect("a population").into_keys().collect();
        assert_eq!((measured.len(), measured), (6, members));
    };
    finish();
    has(&folder.read(&format!("{RUN}/environment.json")), &[r#""jobs": 3"#]);

    let kept: String = folder.read(&results).split_inclusive('\n').take(3).collect();
    folder.write(&results, &kept);
    finish();
    assert!(folder.read(&results).starts_with(&kept), "measured members ran again");
}
