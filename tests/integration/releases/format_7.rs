//! Promise 2 for what 0.6.0 first stored: templates, and defects that grow with size.

use super::{Left, RELEASES};
use crate::support::installed::solver;

#[test]
fn the_default_search_replays_and_resumes() {
    Left::by(RELEASES[5]).assert_opens_whole("general", "work", ["z3@5.5.0", "z3@5.4.2"]);
}

#[test]
fn a_search_of_templates_keeps_its_candidates_and_goes_on() {
    for name in ["z3@5.5.0", "cvc5@1.4.2"] {
        solver(name);
    }
    let left = Left::by(RELEASES[5]);
    let stored = left.json("templates/summary.json");

    let resumed = left.printed_json(
        "fuzz --resume templates --solver-budget 1ms --no-confirm --no-triage --no-hunt",
    );
    assert_eq!(resumed["candidates"], stored["candidates"]);
    assert_eq!(left.read("templates/format"), "mulstringfuzz 9\n");
}

#[test]
fn a_growth_defect_keeps_its_number_its_law_and_its_program() {
    for name in ["cvc5@1.4.2", "cvc4"] {
        solver(name);
    }
    let left = Left::by(RELEASES[5]);
    let stored = &left.json("grown/triage.json")["defects"][0];
    let program = left.read("grown/clusters/001/grow.py");

    let again = &left.printed_json("triage levels.smt2 --budget 1ms --out grown")["defects"][0];
    assert_eq!(again["kind"], "growth", "{again:#}");
    assert_eq!(again["number"], stored["number"]);
    for key in ["law", "measure", "function", "size", "example", "python"] {
        assert_eq!(again["cause"]["growth"][key], stored["cause"]["growth"][key], "{key}");
    }
    assert_eq!(left.read("grown/clusters/001/grow.py"), program);
}
