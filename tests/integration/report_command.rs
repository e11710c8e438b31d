//! What `report` prints and how it ends, on the runs that a release left. The page itself is tested
//! in `tests/engine/report_page.rs`.

use std::fs;

use crate::releases::Left;

#[test]
fn the_verb_says_where_the_report_is() {
    let left = Left::by("39214868");

    let row = left.printed_json("report paper");
    assert_eq!(row["report"], "paper/report/report.html");
    assert_eq!(row["runs"], 1);
    assert!(left.path("paper/report/report.html").is_file());

    let output = left.run("report paper confirmed");
    assert_eq!(output.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&output.stderr).contains("--out"), "{output:?}");

    let output = left.run("report paper confirmed --out /dev/null/no");
    assert_eq!(output.status.code(), Some(4), "{output:?}");
}

#[test]
fn a_cluster_whose_folder_was_cleared_away_is_named() {
    let left = Left::by("39214868");
    fs::remove_dir_all(left.path("default/triage/clusters/001")).expect("a cluster");

    let output = left.run("report default");
    let said = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{said}");
    assert!(said.contains("triage/clusters/001 is reported without its instance.smt2"), "{said}");
}
