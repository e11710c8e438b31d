//! An experiment of planted causes on a real Z3: `run`, `status` and `tables`, also of a folder
//! without a plan.

use std::fs;

use serde_json::{Value, json};

use crate::support::folder::{Folder, has};

/// The search ends at its first defect, so its budget is only a guard against a search without end.
const SPECIFICATION: &str = r#"
title = "Two plants"
plants = [
  { function = "seq_rewriter::mk_str_itos", returns = 5, generator = "strings" },
  { function = "seq_rewriter::mk_str_stoi", returns = 5, generator = "strings" },
]
scale.causes = { solver = "z3@5.4.2", budget = "200ms", arms = ["mk_str_itos"] }
scale.searches = { solver = "z3@5.4.2", budget = "10m", arms = ["mk_str_itos"], searches = ["work"] }
"#;

fn folder() -> Folder {
    let folder = Folder::new("", &["z3@5.4.2", "cvc5", "cvc4@1.8"]);
    folder.write("two.toml", SPECIFICATION);
    folder
}

/// `ARM PHASE` of each run.
fn phases(folder: &Folder, out: &str) -> Vec<String> {
    let status = folder.json(&format!("experiment status {out}"));
    let word = |run: &Value, key: &str| run[key].as_str().expect("a word").to_owned();
    status["runs"]
        .as_array()
        .expect("runs")
        .iter()
        .map(|run| word(run, "arm") + " " + &word(run, "phase"))
        .collect()
}

#[test]
#[ignore = "a long check"]
fn a_search_finds_the_plant_and_its_defect_is_labelled_with_it() {
    let folder = folder();
    let trials = folder.json("experiment run two.toml --scale searches --out searches");
    let seconds = trials[0]["runs"][0][0].as_f64().unwrap_or_else(|| panic!("a cause: {trials}"));
    assert_eq!((&trials[0]["arm"], &trials[0]["search"]), (&json!("mk_str_itos"), &json!("work")));
    assert_eq!(phases(&folder, "searches"), ["mk_str_itos/work finished"]);
    let row = &folder.json("experiment tables searches")[0]["rows"][0];
    assert_eq!((&row["found"], &row["median_seconds"]), (&json!(1.0), &json!(seconds)));
    has(&folder.read("searches/searches.md"), &["| `mk_str_itos` | `work` | 1 of 1 |"]);
    has(&folder.read("searches/tables/runs.csv"), &["\nmk_str_itos,work,1,0,"]);

    // What a budget of wall time finds depends on the machine, so the defect to label is that of
    // the search.
    folder.run("experiment run two.toml --scale causes --out causes");
    let arm = |name: &str| folder.path(&format!("causes/mk_str_itos/{name}"));
    fs::remove_dir_all(arm("run")).expect("a run");
    fs::rename(folder.path("searches/mk_str_itos/work-001/run"), arm("run")).expect("a run");
    let defects = fs::read_dir(arm("run/defects")).expect("defects").flatten();
    let times: Value =
        defects.map(|it| (it.file_name().to_string_lossy().into_owned(), json!(7.0))).collect();
    fs::write(arm("times.json"), times.to_string()).expect("a file");
    fs::remove_file(arm("labels.json")).expect("a file");
    assert_eq!(phases(&folder, "causes"), ["mk_str_itos measuring"]);
    has(&folder.ends(2, "experiment tables causes"), &["no run in causes is finished yet"]);
    assert_eq!(folder.json("experiment run causes")[0]["causes"], json!({ "mk_str_itos": 7.0 }));
    let table = folder.json("experiment tables causes --only causes");
    assert_eq!(
        table[0]["rows"],
        json!([{ "arm": "mk_str_itos", "cause": "mk_str_itos", "seconds": 7.0 }])
    );
    has(&folder.read("causes/planted.md"), &["### Two plants\n", "| `mk_str_itos` | "]);
}

#[test]
fn a_folder_without_a_plan_has_status_and_tables_and_gets_further_arms() {
    let folder = folder();
    let run = "experiment run two.toml --scale causes --out out";
    folder.run(run);
    let tables = folder.run("experiment tables out");
    for added_since in
        ["experiment.toml", "mk_str_itos/plants.json", "mk_str_itos/lock", "mk_str_itos/format"]
    {
        fs::remove_file(folder.path("out").join(added_since)).expect("a file");
    }
    assert_eq!(phases(&folder, "out"), ["mk_str_itos finished"]);
    assert_eq!(folder.run("experiment tables out"), tables);

    has(
        &folder.ends(2, &format!("{run} --seed 9")),
        &["differs in the solver, reference, budget, seed or program"],
    );
    let printed = folder.read("out/mk_str_itos/printed.txt");
    has(
        &folder.run(&format!("{run} --arms mk_str_stoi")),
        &["| `mk_str_itos` |", "| `mk_str_stoi` |"],
    );
    assert_eq!(phases(&folder, "out"), ["mk_str_stoi finished"]);
    assert_eq!(
        folder.read("out/mk_str_itos/printed.txt"),
        printed,
        "a finished arm is not run again"
    );
}

#[test]
fn a_mistake_is_named_before_any_run_and_can_be_corrected_in_the_same_folder() {
    let folder = folder();
    let run = "experiment run two.toml --scale causes --out out";
    has(&folder.ends(2, &format!("{run} --arms none")), &["no arm none", "all-strings"]);
    has(&folder.ends(2, &format!("{run} --repeats 2")), &["need a scale with searches"]);
    folder.ends(3, &format!("{run} --target ./none"));
    folder.write(
        "two.toml",
        SPECIFICATION.replace("seq_rewriter::mk_str_itos", "rewriter::mk_str_itos"),
    );
    has(&folder.ends(2, run), &["has no function rewriter::mk_str_itos"]);
    assert_eq!(phases(&folder, "out"), ["mk_str_itos waiting"]);
    folder.write("two.toml", SPECIFICATION.replace("returns = 5", "return = 5"));
    has(&folder.ends(2, run), &["line 4", "`return`"]);
}
