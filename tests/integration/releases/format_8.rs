//! Promise 2 for what 0.7.0 first stored: decisions, and findings in a run's store.

use super::{Left, RELEASES};
use crate::support::folder::has;
use crate::support::installed::solver;

fn left() -> Left {
    for name in ["z3str3", "cvc4"] {
        solver(name);
    }
    Left::by(RELEASES[6])
}

#[test]
fn the_default_search_replays_and_resumes() {
    Left::by(RELEASES[6]).assert_opens_whole("general", "work", ["z3@5.5.0", "z3@5.4.2"]);
}

#[test]
fn a_decision_still_excuses_its_defect() {
    let regress = "regress confirmed/defects/001 --target z3str3 --decisions decisions.toml";
    has(&left().printed(regress), &["KNOWN", "example.org/1"]);
}

#[test]
fn a_decision_excuses_its_defect_in_a_new_night() {
    let left = left();
    let search = "--generator seeds --seeds confirmed/defects/001/instance.smt2 --evaluations 1 --no-triage --no-hunt";
    let limits = "--limit 400ms --confirm-limit 400ms --jobs 1";
    left.printed(&format!(
        "fuzz {search} {limits} --decisions decisions.toml --fail-on-defect --out new"
    ));

    has(&left.read("new/summary.md"), &["## Marked defects", "example.org/1"]);
}

#[test]
fn a_finding_is_made_again_from_the_store_of_its_run() {
    let left = left();
    let script = "suspected/hunt/findings/001/reduced.smt2";
    let stored = left.read(script);
    std::fs::remove_dir_all(left.path("suspected/hunt")).expect("a hunt");

    assert_eq!(left.printed_json("fuzz --resume suspected")["wrong_answers"], 1);
    assert_eq!(left.read(script), stored);
}
