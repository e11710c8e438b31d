//! No subcommand drops a crash, wrong answer or error, and each gets the same steps.

use crate::support::folder::{Folder, has};
use crate::support::installed::solver;
use crate::support::shell_solver::write_executable;

/// All queries are `sat`, but Z3 4.8.10 says `unsat` from the second on.
const WRONG_LATER: &str = "(declare-const up Int)(declare-const down Int)
    (declare-fun p (Int) Bool)(declare-fun q (Int) Bool)
    (assert (not (p (+ 1 up))))(assert (p down))(assert (= 0 (+ up down)))(check-sat)
    (assert (q up))(assert (p 1))(check-sat)
    (declare-const spare Bool)(assert (=> spare (q (+ down 7))))(check-sat)";

/// Z3 5.5.0 overflows its stack, and 5.4.2 says `sat`.
fn nest_options() -> String {
    let regex = format!("{}(str.to_re \"a\"){}", "(re.opt ".repeat(32_000), ")".repeat(32_000));
    format!("(declare-const secret String)(assert (str.in_re secret {regex}))(check-sat)")
}

#[test]
fn a_crash_that_needs_size_fails_a_triage_and_is_shown_small() {
    let folder = Folder::new(&nest_options(), &["z3@5.5.0", "z3@5.4.2"]);
    let triage = "triage a.smt2 --target z3@5.5.0 --reference z3@5.4.2 --fail-on-defect";
    has(&folder.ends(1, &format!("{triage} --out out")), &["1 finding", "crashes", "first bad"]);

    let page = folder.read("out/hunt/findings/001/finding.md");
    has(
        &page,
        &["at n = 3", "python3 grow.py", "z3@5.5.0 is the first bad release after z3@5.4.2"],
    );
    assert!(page.len() < 4000 && !page.contains("secret"), "{page}");
    has(&folder.read("out/hunt/findings/001/grow.py"), &["re.opt"]);

    has(&folder.ends(1, "regress out --target z3@5.5.0"), &["FAIL"]);
    has(&folder.run(&format!("{triage} --known out --out again")), &["(known)"]);
}

#[test]
fn a_search_of_templates_reports_a_wrong_answer_on_large_scripts() {
    let folder = Folder::new("", &["z3@5.5.0"]);
    let z3 = solver("z3@5.5.0").executable;
    // Each operator that it gets wrong would cost a further reduction.
    let swapping = format!(
        "#!/bin/sh\nfor last; do :; done\n\
         [ -f \"$last\" ] && [ $(wc -c <\"$last\") -gt 600 ] && grep -qF '(div ' \"$last\" \
         || exec '{0}' \"$@\"\n\
         '{0}' \"$@\" | sed 's/^sat$/unsat/'\n",
        z3.display()
    );
    write_executable(&folder.path("z3"), &swapping);

    folder.ends(
        1,
        "fuzz --target ./z3 --reference z3@5.5.0 --generator growth --generations 0 --no-confirm \
         --jobs 1 --fail-on-defect --out run",
    );
    has(&folder.read("run/suspects.csv"), &["contradiction"]);
    has(&folder.read("run/hunt/hunt.json"), &["refutation-unsoundness"]);
}

#[test]
fn a_wrong_unsat_of_an_incremental_script_gets_an_assignment() {
    let script = r#"(declare-const n Int)(push 1)
        (assert (= (str.++ "" (str.from_int n) "a") "a"))(check-sat)(check-sat)"#;
    let folder = Folder::new(script, &["cvc4", "z3seq"]);

    folder.run("hunt --seeds a.smt2 --strategy none --solver cvc4 --solver z3seq --out out");
    has(&folder.read("out/findings/001/finding.md"), &["This assignment satisfies it"]);
    folder.run("eval out/findings/001/reduced.smt2 --model out/findings/001/assignment.smt2");
}

#[test]
fn a_wrong_answer_does_not_count_as_solved_and_is_bisected() {
    let folder = Folder::new(WRONG_LATER, &["z3@4.8.10", "z3@4.8.9"]);

    let compared =
        folder.json("compare a.smt2 --target z3@4.8.10 --reference z3@4.8.9 --no-triage");
    assert_eq!(compared["target"]["solved"], 0, "{compared}");

    has(&folder.run("bisect a.smt2 --good z3@4.8.9 --bad z3@4.8.10"), &["first bad", "4.8.10"]);
}

#[test]
fn a_reduction_that_the_budget_has_paused_goes_on_where_it_was() {
    let padding =
        (0..300).map(|it| format!("(declare-const c{it} Int)(assert (> c{it} {}))", it * it % 97));
    let folder =
        Folder::new(&(padding.collect::<String>() + WRONG_LATER), &["z3@4.8.10", "z3@4.8.9"]);
    let finding = |options: &str| {
        folder.run(&format!("hunt {options}"));
        let outcome: serde_json::Value =
            serde_json::from_str(&folder.read("out/hunt.json")).unwrap();
        assert_eq!(outcome["defects"].as_array().map(Vec::len), Some(1), "{outcome}");
        outcome["defects"][0].clone()
    };

    let paused = finding(
        "--seeds a.smt2 --strategy none --solver z3@4.8.10 --solver z3@4.8.9 --budget 1s --out out",
    );
    has(&paused["size_note"].to_string(), &["the budget was used up"]);

    let finished = finding("--resume out --budget 10m");
    assert!(
        finished["size_note"].is_null() && finished["bytes"].as_u64() < Some(400),
        "{finished}"
    );
    assert_eq!(finished["bytes_before"], paused["bytes_before"]);
    assert!(!folder.read("out/findings/001/reduced.smt2").contains("spare"));
}

#[test]
fn an_error_during_solving_is_reduced_but_a_refusal_is_not() {
    let script = "(set-logic ALL)(declare-const spare Int)(declare-const value Int)(assert (> spare 4))
        (assert (= (store ((as const (Array Int Int)) 0) 1 2) (store ((as const (Array Int Int)) 0) 5 value)))
        (check-sat)";
    let folder = Folder::new(script, &["cvc5@1.3.2", "z3@5.5.0"]);
    let pair = "--target cvc5@1.3.2 --reference z3@5.5.0";

    folder.run(&format!("reduce a.smt2 --keep result {pair} --out small.smt2"));
    assert_eq!(folder.read("small.smt2").matches("(assert").count(), 1);

    has(&folder.run(&format!("compare a.smt2 {pair} --out out")), &["ends a query with an error"]);
    assert!(!folder.read("out/hunt-answers/findings/001/reduced.smt2").contains("spare"));

    folder.write("b.smt2", "(declare-const a Bool)(assert ((_ at-most 1) a a))(check-sat)");
    has(&folder.ends(2, &format!("reduce b.smt2 --keep result {pair}")), &["does not accept"]);
}

#[test]
fn a_model_with_quantifiers_outweighs_two_releases() {
    let clauses = "(set-logic HORN)(declare-fun p (Int) Bool)(declare-fun q (Int) Bool)
        (assert (forall ((b Bool) (x Int)) (=> (= x (ite b 8 4)) (p x))))
        (assert (forall ((b Bool) (y Int) (x Int)) (=> (and (p y) (= x (ite b 8 y))) (p x))))
        (assert (forall ((x Int)) (=> (p x) (q x))))
        (assert (forall ((x Int)) (=> (> x 50) (q (* 2 x)))))
        (assert (=> (q 1) (q 4)))(assert (=> (q 1) false))(check-sat)";
    let folder = Folder::new(clauses, &["z3@4.8.10", "z3@4.13.0", "z3@5.5.0"]);
    folder.run(
        "hunt --seeds a.smt2 --strategy none --solver z3@4.8.10 --solver z3@4.13.0 \
         --solver z3@5.5.0 --minimise none --out out",
    );

    let outcome: serde_json::Value = serde_json::from_str(&folder.read("out/hunt.json")).unwrap();
    let accused: Vec<&String> = outcome["accused"].as_object().unwrap().keys().collect();
    assert_eq!(accused, ["z3@4.13.0", "z3@4.8.10"]);
    has(&outcome.to_string(), &["fp.xform.slice=false"]);
}
