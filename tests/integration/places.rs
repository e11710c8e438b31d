//! Provisional places on a real solver: from the ladder's samples to the merge of runs.

use serde_json::Value;

use crate::support::folder::{Folder, has};

/// Each run has so many slow scripts, all with one cause.
const SCRIPTS: usize = 8;

/// Searches only scripts on which Z3str3 loops, and examines none. Their lengths differ by run.
fn search(folder: &Folder, run: usize, options: &str) {
    for number in 0..SCRIPTS {
        let length = SCRIPTS * run + number;
        let script = format!(
            "(declare-const a Int)(declare-const b Int)\
             (assert (= 1 (str.len (str.from_int a))))(assert (< {length} b))(check-sat)"
        );
        folder.write(&format!("seeds{run}/{number}.smt2"), script);
    }

    folder.run(&format!(
        "fuzz --target z3str3 --reference z3seq --instrumented none --generator seeds \
         --seeds seeds{run} --evaluations {SCRIPTS} --limit 1s --confirm-limit 1s --no-learn \
         --no-confirm --no-triage --no-hunt --out run{run} {options}"
    ));

    // A seed gets no probable cause, so these stand for scripts that the search has bred.
    let store = format!("run{run}/defects.jsonl");
    folder.write(&store, folder.read(&store).replace(r#""origin":"seed""#, r#""origin":"input""#));
}

fn count(value: &Value) -> usize {
    value.as_array().map_or_else(|| value.as_u64().expect("a number") as usize, Vec::len)
}

#[test]
#[ignore = "a long check"]
fn a_merge_examines_one_script_of_a_place_and_the_triage_of_a_run_all() {
    let folder = Folder::new("", &["z3str3", "z3seq"]);
    search(&folder, 1, "");
    search(&folder, 2, "--executor process");
    for run in ["run1", "run2"] {
        let report = folder.read(&format!("{run}/candidates/{SCRIPTS:03}/report.md"));
        has(&report, &["The target was stuck in the string solver, in `"]);
    }

    let merged = folder.json("triage run1 run2 --no-explain --out merged");
    let defect = &merged["defects"][0];
    let probable = count(&defect["cause"]["probable"]);
    assert_eq!((count(&merged["defects"]), &merged["stopped"]), (1, &Value::Null), "{merged:#}");
    assert_eq!(count(&defect["members"]) + probable, count(&merged["instances"]), "{merged:#}");
    assert!(probable > SCRIPTS, "{merged:#}");
    has(&folder.read("merged/triage.json"), &["not tried: probably defect 001"]);
    assert!(folder.path("merged/clusters/001/probable").is_dir());

    let again = folder.json("triage run1 run2 --no-explain --out merged");
    assert_eq!((&again["stopped"], &again["dropped"]), (&Value::Null, &merged["dropped"]));

    let checked = folder.json("triage run1 --no-explain --out checked");
    assert_eq!(count(&checked["defects"][0]["cause"]["probable"]), 0, "{checked:#}");
    assert!(count(&checked["defects"][0]["members"]) > SCRIPTS / 2, "{checked:#}");
}

#[test]
fn a_merge_lists_once_the_wrong_answer_that_two_runs_have_found() {
    let folder = Folder::new("", &["z3str3", "z3seq"]);
    // Z3str3 4.8.10 calls it satisfiable.
    let script = "(declare-const t String)(assert (str.< t t))(check-sat)";
    folder.write("seeds/order.smt2", script);
    for run in ["run1", "run2"] {
        // Without a fork server a search sets no breakpoints, which would take seconds.
        folder.run(&format!(
            "fuzz --target z3str3 --reference z3seq --instrumented none --generator seeds \
             --seeds seeds --evaluations 1 --limit 200ms --executor process --out {run}"
        ));
    }

    let merged = folder.json("triage run1 run2 --out merged");
    assert_eq!(count(&merged["findings"]), 1, "{merged:#}");
    assert_eq!(count(&merged["unchecked_suspects"]), 0, "{merged:#}");
    has(
        &folder.read("merged/triage.md"),
        &["| [001](../run1/hunt/findings/001/finding.md) |", "| 2 |"],
    );

    // A run that still goes on has no summary.
    std::fs::remove_file(folder.path("run1/summary.json")).expect("a summary");
    assert_eq!(folder.json("status run1")["findings"], 1);
}
