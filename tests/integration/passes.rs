//! A check with `--fail-on-…` passes only if it has checked everything, and else says why.

use crate::support::folder::{Folder, has};
use crate::support::regressions::GIVES_UP_ON_STRINGS;
use crate::support::timing::{option, users_limit_for};

const SOLVERS: [&str; 2] = ["z3@5.5.0", "z3@5.4.2"];
const PAIR: &str = "--target z3@5.5.0 --reference z3@5.4.2";

const EASY: &str = "(declare-const n Int)(assert (> n 3))(check-sat)";
/// The logic has no integers.
const REFUSED: &str = "(set-logic QF_BV)(declare-const n Int)(assert (> n 3))(check-sat)";
/// The smallest solution has 16 digits.
const HARD: &str = "(declare-const x Int)(declare-const y Int)(declare-const z Int)\
                    (assert (= 33 (+ (* x x x) (* y y y) (* z z z))))(check-sat)";

fn folder() -> Folder {
    let folder = Folder::new(EASY, &SOLVERS);
    folder.write("refused.smt2", REFUSED);
    folder.write("broken.smt2", "(assert");
    folder.write("idle.smt2", "(declare-const p Bool)");
    folder
}

#[track_caller]
fn assert_incomplete(folder: &Folder, line: &str, why: &str) {
    let said = folder.ends(5, line);
    has(said.lines().last().expect("a line"), &["error: ", why]);
}

#[test]
fn a_comparison_fails_for_each_query_that_it_has_not_compared() {
    let folder = folder();
    let compare = |inputs| format!("compare {inputs} {PAIR} --no-triage --fail-on-regression");

    for (inputs, why) in [
        ("a.smt2 --budget 1ms", "nothing was checked: 1 script left unsettled by the budget"),
        ("refused.smt2 --quiet", "nothing was checked: 1 script refused by both"),
        ("a.smt2 refused.smt2", "incomplete: 1 script refused by both"),
        ("a.smt2 broken.smt2", "incomplete: 1 script could not be read"),
    ] {
        assert_incomplete(&folder, &compare(inputs), why);
    }
    folder.run(&format!("compare a.smt2 broken.smt2 {PAIR}"));

    folder.write("lost.smt2", GIVES_UP_ON_STRINGS);
    has(&folder.ends(1, &compare("lost.smt2 broken.smt2")), &["warning: the check is incomplete"]);
}

#[test]
fn a_timeout_of_both_solvers_passes_unless_it_hides_a_later_query() {
    let folder = folder();
    folder.write("hard.smt2", HARD);
    folder.write("hidden.smt2", format!("{HARD}(assert (> x 0))(check-sat)"));
    let limit = option(users_limit_for("z3@5.4.2", EASY));
    let compare = |inputs| format!("compare {inputs} {PAIR} --limit {limit} --fail-on-regression");

    folder.run(&compare("a.smt2 hard.smt2 idle.smt2"));
    assert_incomplete(&folder, &compare("hard.smt2"), "nothing was checked");
    assert_incomplete(&folder, &compare("a.smt2 hidden.smt2"), "1 script left unsettled");
}

#[test]
fn a_triage_fails_for_each_script_that_it_has_not_settled() {
    let folder = folder();
    let triage = |inputs| format!("triage {inputs} {PAIR} --no-explain --fail-on-defect");

    folder.run(&triage("a.smt2 idle.smt2 -o whole"));
    for (inputs, why) in [
        ("a.smt2 --budget 0s -o cut", "nothing was checked: 1 script left unsettled"),
        ("a.smt2 broken.smt2 refused.smt2 -o unread", "2 scripts could not be read or run"),
    ] {
        assert_incomplete(&folder, &triage(inputs), why);
    }
}

#[test]
fn a_search_passes_once_it_has_run_a_script() {
    let folder = folder();
    // Without a fork server a search sets no breakpoints, which would take seconds.
    let fuzz = format!("fuzz {PAIR} --seeds a.smt2 --executor process -j 1 --fail-on-regression");

    assert_incomplete(&folder, &format!("{fuzz} --budget 1ms -o empty"), "nothing was checked");
    has(&folder.read("empty/junit.xml"), &["failures=\"1\"", "nothing was checked"]);
    has(&folder.read("empty/summary.md"), &["No pass"]);

    folder.run(&format!("{fuzz} --evaluations 1 -o short"));
    has(&folder.read("short/junit.xml"), &["failures=\"0\""]);
}

#[test]
fn a_hunt_must_judge_an_answer_and_without_a_strategy_every_seed() {
    let folder = folder();
    folder.write("hard.smt2", HARD);
    let hunt = |seeds| format!("hunt --solver z3@5.5.0 --fail-on-defect --seeds a.smt2 {seeds}");

    folder.run(&hunt("broken.smt2 -n 2 -o storm"));
    folder.run(&hunt("idle.smt2 --strategy none -o whole"));
    for (seeds, why) in [
        ("-n 0 -o empty", "nothing was checked"),
        ("broken.smt2 --strategy none -o unread", "1 script could not be read"),
        ("refused.smt2 --strategy none -o refused", "1 script refused"),
        ("hard.smt2 --strategy none --limit 0.3s -o hard", "1 script without enough answers"),
        ("refused.smt2 --strategy none -n 1 -o cut", "seeds may be left"),
    ] {
        assert_incomplete(&folder, &hunt(seeds), why);
    }
}
