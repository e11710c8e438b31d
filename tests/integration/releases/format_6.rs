//! Promise 2 for what 0.5.0 first stored: the search `work` as the default, and comparisons.

use super::{Left, RELEASES};
use crate::support::installed::solver;

const SOLVERS: [&str; 2] = ["z3@5.5.0", "z3@5.4.2"];
const COMPARE: &str =
    "compare regression.smt2 quick.smt2 --target z3@5.5.0 --reference z3@5.4.2 --limit 1s";

#[test]
fn the_default_search_replays_and_resumes() {
    Left::by(RELEASES[4]).assert_opens_whole("general", "work", SOLVERS);
}

#[test]
fn a_comparison_is_known_and_continues_with_its_change() {
    for name in SOLVERS {
        solver(name);
    }
    let left = Left::by(RELEASES[4]);
    let stored = left.json("caused/compare.json");

    left.printed(&format!("{COMPARE} --known caused --no-triage --fail-on-regression --out new"));

    let continued = left.printed_json(&format!("{COMPARE} --out caused"));
    for (verdict, count) in stored["counts"].as_object().expect("counts") {
        assert_eq!(&continued["counts"][verdict], count, "{continued:#}");
    }
    assert!(!left.path("caused/earlier-1").exists());
    assert_eq!(continued["changes"][0]["number"], 1, "{continued:#}");
    assert_eq!(continued["changes"][0]["cause"], stored["changes"][0]["cause"]);
}

#[test]
fn the_change_of_a_comparison_is_a_regression_test() {
    for name in SOLVERS {
        solver(name);
    }
    let left = Left::by(RELEASES[4]);

    assert_eq!(left.run("regress caused --target z3@5.5.0").status.code(), Some(1));
    left.printed("regress caused --target z3@5.4.2 --limit 10s");
}
