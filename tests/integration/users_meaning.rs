//! A solver gets what the user's file means, and nobody is called wrong where we do not know that.

use crate::support::folder::{Folder, has};

const Z3: &str = "z3@5.5.0";
const UPGRADE: &str = "--target z3@5.5.0 --reference z3@5.4.2";

#[test]
fn a_non_ascii_literal_is_the_bytes_that_z3_reads() {
    let script = "(set-info :status sat)(assert (= (str.len \"añ\") 3))(check-sat)";
    let folder = Folder::new(script, &[Z3]);

    folder.run("regress a.smt2 --target z3@5.5.0");
}

#[test]
fn no_unsat_is_refuted_after_an_unknown_command_or_the_last_optimum() {
    let optima = "(declare-const m Int)(declare-const n Int)(assert (and (<= 0 m 1) (= n (- m))))\
                  (maximize m)(maximize n)(check-sat)(check-sat)(check-sat)";
    let folder = Folder::new(optima, &[Z3]);
    folder.run("regress a.smt2 --target 'z3@5.5.0 opt.priority=pareto'");

    for script in [
        format!("(set-option :opt.priority pareto){optima}"),
        format!("(set-option :opt.priority box){optima}"),
        "(declare-const p Bool)(assert p)(assert-not p)(check-sat)".to_owned(),
    ] {
        folder.write("a.smt2", script);
        has(&folder.run("regress a.smt2 --target z3@5.5.0"), &["unsat"]);
        has(&folder.run("eval a.smt2 --search"), &["unknown"]);
    }
}

#[test]
fn an_included_file_is_part_of_the_script() {
    let folder = Folder::new("", &[Z3, "z3@5.4.2"]);
    folder.write("in/q.smt2", "(declare-const p Bool)\n(include \"axioms\")(assert p)(check-sat)");
    has(&folder.ends(2, "check in/q.smt2"), &["in/q.smt2:2:1: ", "there is no file in/axioms"]);

    folder.write("in/axioms", "(assert (not p))");
    has(&folder.run("regress in/q.smt2 --target z3@5.5.0"), &["unsat"]);
    has(&folder.run("eval in/q.smt2 --search"), &["unknown"]);

    folder.run(&format!("compare in/q.smt2 {UPGRADE} --fail-on-regression"));
    has(&folder.read("compared/compare.csv"), &[",same,"]);
}

#[test]
fn no_option_of_a_log_reaches_its_next_script() {
    let script = "(declare-const n Int)(assert (> (* n n) 8))(check-sat)(exit)\n";
    let folder = Folder::new(&format!("(set-option :rlimit 1){script}{script}"), &[Z3, "z3@5.4.2"]);

    let rows = folder.json(&format!("evaluate a.smt2 {UPGRADE} --no-coverage"));
    assert_eq!(rows[0]["target_result"], "unknown");
    assert_eq!(rows[1]["target_result"], "sat");
    assert_eq!(rows[1]["file"], "a.smt2:2");

    has(&folder.ends(2, &format!("explain a.smt2 {UPGRADE}")), &[":rlimit", "such as a.smt2:2"]);
}

#[test]
fn names_that_are_overloaded_by_sort_are_checked_evaluated_and_mutated() {
    let script = "(set-logic ALL)(declare-const c Int)(declare-const c String)(declare-const n Int)\
                  (assert (< 1 (as c Int) (str.len (as c String))))(assert (> n 2))(check-sat)";
    let folder = Folder::new(script, &[]);
    folder.run("check a.smt2");

    let model = "((define-fun c () Int 2)(define-fun c () String \"abc\")(define-fun n () Int 3))";
    folder.write("model", model);
    let values = folder.json("eval a.smt2 --model model");
    assert_eq!([&values[0]["value"], &values[1]["value"]], ["true", "true"]);

    for mutator in ["typefuzz", "opfuzz", "storm", "mulstringfuzz"] {
        folder.run(&format!("mutate {mutator} a.smt2 --count 20 --out {mutator}"));
        folder.run(&format!("check {mutator}"));
    }
}

/// The one file that `export` writes of the script for this version of cvc5.
fn export_to_cvc5(script: &str, solver: &str) -> String {
    let folder = Folder::new(&format!("; EXPECT: unsat\n{script}(check-sat)"), &[solver]);
    let said = folder.run(&format!("export a.smt2 --format cvc5 --reference {solver} --out t"));
    assert!(!said.contains("fails it"), "{said}");

    let mut files = std::fs::read_dir(folder.path("t")).expect("a folder").flatten();
    let test = files.find(|it| it.path().extension().is_some_and(|it| it == "smt2"));
    std::fs::read_to_string(test.expect("a test").path()).expect("a text")
}

#[test]
fn an_exported_test_disables_only_the_testers_that_the_good_version_fails() {
    let needs_preprocessing = "(declare-const v (_ BitVec 1))\
                               (assert (forall ((w (_ BitVec 1))) (= w (bvsmod v (bvor w v)))))";
    has(&export_to_cvc5(needs_preprocessing, "cvc5@1.3.2"), &["; DISABLE-TESTER: unsat-core\n"]);

    let plain = export_to_cvc5("(declare-const n Int)(assert (< n n))", "cvc5@1.3.2");
    assert!(!plain.contains("DISABLE-TESTER"), "{plain}");
}

#[test]
fn an_exported_test_has_the_option_that_its_arrays_need() {
    let script = "(declare-const a (Array Int Int))(assert (not (eqrange a a 1 2)))";
    has(&export_to_cvc5(script, "cvc5@1.3.2"), &["; COMMAND-LINE: --arrays-exp"]);
}
