//! A budget of solver time on scripts that real solvers find hard.

use crate::support::folder::{Folder, has};

const SOLVERS: &str = "--target z3@5.5.0 --reference cvc5@1.4.2";

/// Each script has an easy query, and then asks for the factors of a large prime.
fn folder_of_hard_scripts() -> Folder {
    let folder = Folder::new("", &["z3@5.5.0", "cvc5@1.4.2"]);
    for width in 61..67 {
        let script = format!(
            "(set-logic QF_BV)(declare-const a (_ BitVec {width}))(check-sat)\
             (define-fun prime () (_ BitVec {width}) (_ bv2305843009213693951 {width}))\
             (assert (and (bvult (_ bv1 {width}) a) (bvult a prime)))\
             (assert (= (bvurem prime a) (_ bv0 {width})))(check-sat)"
        );
        folder.write(&format!("q/{width}.smt2"), &script);
    }
    folder
}

#[test]
fn a_script_that_is_hard_for_both_takes_one_run_of_each() {
    let list = folder_of_hard_scripts().json(&format!("triage q/61.smt2 {SOLVERS} --limit 400ms"));

    has(&list["dropped"].to_string(), &["Both are slow", "to query 2"]);
    // The third is a quick one for the model of the first query.
    assert_eq!(list["spent"][0]["solver_calls"], 3, "{list}");
}

#[test]
fn many_jobs_pass_the_budget_by_one_run_at_most() {
    let triage = format!("triage q {SOLVERS} --limit 400ms --budget 600ms --jobs 6");
    let list = folder_of_hard_scripts().json(&triage);

    assert_eq!(list["stopped"], "budget", "{list}");
    assert_eq!(list["spent"][0]["solver_calls"], 2, "{list}");
}

#[test]
fn a_search_for_a_reference_that_the_budget_ends_is_offered_again() {
    let said = folder_of_hard_scripts().run("triage q --target z3@5.5.0 --limit 1s --budget 500ms");

    has(&said, &["--budget ended the search for one", "--budget 1s"]);
    assert!(!said.contains("--reference z3@5.5.0"), "{said}");
}

#[test]
fn a_hunt_asks_no_second_solver_after_its_budget() {
    let solvers = "--solver z3@5.5.0 --solver cvc5@1.4.2 --limit 5s";
    let hunt = format!("hunt --seeds q --strategy none {solvers} --budget 1s --jobs 3 --out h");
    let outcome = folder_of_hard_scripts().json(&hunt);

    assert_eq!(outcome["ended"], "budget", "{outcome}");
    assert_eq!(outcome["instances"], 0, "{outcome}");
}
