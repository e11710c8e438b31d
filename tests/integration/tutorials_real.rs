//! The tutorials run at a small scale. `table1_smoke.rs` follows the one for researchers.

use std::time::Duration;

use crate::support::folder::{Folder, has};
use crate::support::timing::{limit_for, option, users_limit_for};
use crate::support::tutorial::{INSTALL, follow, tutorials};

fn example_query() -> String {
    std::fs::read_to_string(tutorials().join("query.smt2")).expect("the query")
}

#[test]
fn a_verifiers_user_goes_from_a_slow_query_to_its_cause() {
    let folder = Folder::new("", &[]);
    folder.write("docs/tutorials/query.smt2", example_query());
    let limit = format!("--limit {}", option(users_limit_for("z3@5.4.2", &example_query())));
    follow("slow-query.md", &folder, &[INSTALL, ("--limit 1s", &limit)]);
    let reduced = folder.read("compared/triage/clusters/001/reduced.smt2");
    assert!(
        reduced.contains("str.from_int") && reduced.matches("(assert").count() < 7,
        "{reduced}"
    );
    assert!(
        ["flamegraph.svg", "issue.md"]
            .iter()
            .all(|it| folder.path("compared/triage/clusters/001").join(it).is_file())
    );
}

#[test]
fn a_solver_developer_goes_from_a_build_to_an_issue_and_a_nightly_job() {
    // A seed that is slow takes the place of minutes of search.
    let slow = "(declare-fun a () String)(assert (= (str.from_code (str.len a)) (str.++ \"a\" a)))\
                (check-sat)";
    let folder = Folder::new(slow, &[]);
    let limit = option(limit_for("z3@5.4.2", slow, Duration::from_millis(500)));
    let small = &format!("--seeds a.smt2 --evaluations 1 --limit {limit} --confirm-limit {limit}");
    follow("own-build.md", &folder, &[INSTALL, ("--budget 2m", small), ("--budget 1m", small)]);
    let releases = "<b>Affected:</b> build/z3@5.5.0.";
    has(&folder.read("nights/1/report/report.html"), &["<summary>report</summary>", releases]);
    assert!(folder.path("new-tests").read_dir().expect("tests").count() >= 2);
}
