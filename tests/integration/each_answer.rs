//! Each model and each optimum of a script is checked, on real faults of Z3's releases.

use std::fmt::Write;

use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use serde_json::Value;

use crate::support::folder::{Folder, has};
use crate::support::installed::solver;
use crate::support::shell_solver::write_executable;

const BAD: &str = "z3@5.5.0";
const GOOD: &str = "z3@5.4.2";
const CVC5: &str = "cvc5@1.5.0";

/// Z3 5.5.0 gives both fields the empty string. Only the second query shows that.
const LATER_MODEL: &str = "(declare-datatype Pair ((pair (left String) (right String))))\n\
    (declare-const p Pair)\n(check-sat)\n(push 1)\n\
    (assert (> (str.len (right p)) (str.len (left p))))\n(check-sat)\n(pop 1)\n";

/// The height approaches 9. Z3 stops at a value below it.
const APPROACHED: &str = "(declare-const height Real)\n(declare-const gap Real)\n\
    (assert (> gap 0.0))\n(assert (= (* gap (- 9.0 height)) 2.0))\n(maximize height)\n(check-sat)\n";

fn read_json(folder: &Folder, name: &str) -> Value {
    serde_json::from_str(&folder.read(name)).expect("JSON")
}

#[test]
fn every_command_finds_the_invalid_model_of_a_later_query_under_a_push() {
    let folder = Folder::new(LATER_MODEL, &[BAD, GOOD]);
    let finding = "z3@5.5.0 answers sat to query 2 with a model that does not hold";
    let both = format!("--solver {BAD} --solver {GOOD} --limit 5s");
    let pair = format!("--target {BAD} --reference {GOOD} --limit 5s");

    let hunt = format!("hunt --seeds a.smt2 --strategy none {both} --fail-on-defect --out hunt");
    has(&folder.ends(1, &hunt), &["invalid-model"]);
    has(&folder.run(&format!("matrix a.smt2 --answers {both}")), &[finding]);
    has(&folder.run(&format!("matrix a.smt2 --perturb 1 {both}")), &["| wrong |", finding]);
    has(&folder.ends(1, &format!("triage a.smt2 {pair} --fail-on-defect --out t")), &["model"]);

    folder.ends(1, &format!("compare a.smt2 {pair} --fail-on-regression --out c"));
    let summary = folder.read("c/compare.md");
    has(&summary, &["| z3@5.5.0 (target) | 0 |", "| query 1 | wrong |", "first bad release"]);
    assert!(!summary.contains("a.smt2"), "{summary}");
}

#[test]
fn a_wrong_model_that_both_versions_give_is_no_regression_and_not_solved() {
    let folder = Folder::new(LATER_MODEL, &[BAD]);
    let pair = format!("--target {BAD} --reference '{BAD} smt.random_seed=1' --limit 5s");

    folder.run(&format!("compare a.smt2 {pair} --fail-on-regression --no-triage --out c"));
    has(&folder.read("c/compare.md"), &["(target) | 0 |", "(reference) | 0 |"]);
}

#[test]
fn two_wrong_optima_are_both_wrong_and_neither_is_solved() {
    let folder = Folder::new(APPROACHED, &["z3@4.16.0", "z3@5.1.0"]);
    let pair = "--target z3@4.16.0 --reference z3@5.1.0 --limit 5s";

    folder.ends(1, &format!("compare a.smt2 {pair} --fail-on-regression --no-triage --out c"));
    let wrong = ["z3@4.16.0 gives a wrong optimum", "z3@5.1.0 gives a wrong optimum"];
    has(&folder.read("c/compare.md"), &[wrong[0], wrong[1], "(target) | 0 |", "(reference) | 0 |"]);

    let matrix = "matrix a.smt2 --answers --solver z3@4.16.0 --solver z3@5.1.0 --limit 5s";
    has(&folder.run(matrix), &wrong);
}

#[test]
fn right_optima_and_an_option_that_frees_division_accuse_nobody() {
    let folder = Folder::new("", &[BAD, CVC5]);
    folder.write(
        "seeds/optima.smt2",
        "(declare-const x Real)(declare-const n Int)(assert (< x 2.5))(assert (> n 3))\
         (push 1)(maximize x)(check-sat)(pop 1)(push 1)(maximize n)(check-sat)(pop 1)\
         (assert-soft (< n 2) :weight 3)(assert-soft (= n 7))(check-sat)",
    );
    folder.write(
        "seeds/division.smt2",
        "(set-option :rewriter.hi-div0 false)(declare-const v (_ BitVec 4))(push 1)\
         (assert (distinct v (bvurem v #x0)))(check-sat)(pop 1)(check-sat)",
    );

    let bounded = "(declare-const n Int)(assert (< 0 n 9))";
    let others = [
        "(check-sat)(set-option :OPT.priority box)(maximize n)(minimize n)(check-sat)",
        "(maximize n)(check-sat)(assert (< n 4))(check-sat-using smt)(get-objectives)",
        "(assert-soft (> n 7) :id g)(assert-soft (< n 3) :id |g| :weight 2)(check-sat)",
    ];
    for (number, rest) in others.iter().enumerate() {
        folder.write(&format!("seeds/{number}.smt2"), format!("{bounded}{rest}"));
    }

    let solvers = format!("--solver {BAD} --solver {CVC5} --limit 5s");
    let said = folder.run(&format!("hunt --seeds seeds --strategy none {solvers} --out hunt"));
    has(&said, &["5 scripts", "no defects"]);
}

#[test]
fn an_optimum_is_wrong_if_the_solvers_own_model_or_answer_contradicts_it() {
    let folder = Folder::new("", &[GOOD]);
    let z3 = solver(GOOD).executable;
    let judge = |script: &str, change: &str| {
        folder.write("a.smt2", format!("(declare-const n Int){script}(maximize n)(check-sat)"));
        let wrapper = format!("#!/bin/sh\n'{}' \"$@\" | sed '{change}'\n", z3.display());
        write_executable(&folder.path("z3"), &wrapper);
        folder.run("matrix a.smt2 --answers --solver ./z3 --limit 5s")
    };

    has(&judge("(assert (< 0 n 78))", "s/^ *77)/ 70)/"), &["its own model has another value"]);

    // Our evaluator cannot check a model with a square root.
    let root = "(declare-const r Real)(assert (= (* r r) 3.0))(assert (< 0 n 78))";
    has(&judge(root, "s/(n 77)/(n 70)/"), &["it says sat when it is asked for a better value"]);
}

#[test]
fn our_floating_point_values_are_those_of_two_solvers() {
    const QUERIES: usize = 300;
    let mut rng = rand::rngs::StdRng::seed_from_u64(1);
    let mut script = String::new();

    for _ in 0..QUERIES {
        let mode = *["RNE", "RNA", "RTP", "RTN", "RTZ"].choose(&mut rng).expect("a mode");
        // With 3 bits of exponent, most results overflow, underflow or round.
        let [a, b, c] = [(); 3].map(|()| format!("((_ to_fp 3 5) #x{:02x})", rng.random::<u8>()));
        let terms = [
            format!("(fp.add {mode} {a} {b})"),
            format!("(fp.sub {mode} {a} {b})"),
            format!("(fp.mul {mode} {a} {b})"),
            format!("(fp.div {mode} {a} {b})"),
            format!("(fp.fma {mode} {a} {b} {c})"),
            format!("(fp.sqrt {mode} {a})"),
            format!("(fp.roundToIntegral {mode} {a})"),
            format!("((_ to_fp 3 5) {mode} (/ {}.0 7.0))", rng.random::<u8>()),
            format!("((_ to_fp 3 5) {mode} ((_ to_fp 2 3) {mode} {a}))"),
            format!("(ite (fp.leq {a} {b}) (fp.neg {c}) (fp.abs {c}))"),
        ];
        let term = terms.choose(&mut rng).expect("a term");
        let _ = writeln!(script, "(push 1)(assert (= x {term}))(check-sat)(pop 1)");
    }

    let script = format!("(set-logic ALL)(declare-const x (_ FloatingPoint 3 5))\n{script}");
    let folder = Folder::new(&script, &[BAD, CVC5]);
    let solvers = format!("--solver {BAD} --solver '{CVC5} --fp-exp' --limit 60s");
    folder.run(&format!("hunt --seeds a.smt2 --strategy none {solvers} --fail-on-defect --out h"));

    let hunt = read_json(&folder, "h/hunt.json");
    assert_eq!(hunt["models"][BAD]["evaluated"], QUERIES, "{hunt}");
}

#[test]
fn a_cure_of_another_solver_verifies_the_references_answer() {
    let root = "(set-logic ALL)(declare-const r Real)(assert (= (* r r) 7.0))(check-sat)";
    let folder = Folder::new(root, &[BAD, CVC5]);

    folder.link("cvc5", CVC5);
    folder.link("z3", BAD);

    // Without a cache there is no third solver.
    let triage = "triage a.smt2 --target ./cvc5 --reference ./z3 --limit 0.4s --confirm-limit 0.5s";
    let mut command = folder.command(&format!("{triage} --out t"));
    let ended = command.env("MULSTRINGFUZZ_CACHE", folder.path("cache")).output().expect("a run");
    assert!(ended.status.success(), "{ended:?}");

    let issue = folder.read("t/clusters/001/issue.md");
    has(&issue, &["cvc5@1.5.0 with --nl-cov", "Expected: `sat`", "when it was stopped"]);
    assert!(!folder.read("t/triage.md").contains("ranked last"));
}

#[test]
fn an_explanation_says_how_fast_the_memory_grows() {
    let product = "(declare-const a (_ BitVec 4096))(declare-const b (_ BitVec 4096))\
                   (assert (bvult (bvmul a b) (bvxor a b)))(check-sat)";
    let folder = Folder::new(product, &[BAD]);

    let explain = format!("explain a.smt2 --target {BAD} --reference {BAD} --limit 2s --budget 6s");
    has(&folder.run(&explain), &["The memory grows by ", " MB a second"]);
}

#[test]
fn a_script_means_what_its_solver_reads() {
    let folder = Folder::new("", &[BAD, CVC5]);
    folder.write(
        "alphabet.smt2",
        r#"(set-option :strings-alpha-card 300000)(set-logic QF_SLIA)
           (assert (< (str.len "\u{40000}") 2))(check-sat)"#,
    );
    let said = folder.run(&format!("matrix alphabet.smt2 --solver {CVC5}"));
    assert!(said.contains("| sat ") && !said.contains("dialect"), "{said}");

    folder.write(
        "poly.smt2",
        "(declare-type-var T)(declare-fun first (T T) T)\
         (assert (> (first 1 2) (str.len (first \"a\" \"b\"))))(check-sat)",
    );
    folder.run("check poly.smt2");

    // A copy in the old dialect names it, and so stays satisfiable.
    folder
        .write("new.smt2", r#"(set-info :status sat)(assert (= (str.len "\u{7}") 1))(check-sat)"#);
    folder.run("convert new.smt2 --dialect smtlib-2.5 --out old.smt2");
    has(&folder.read("old.smt2"), &["(set-info :smt-lib-version 2.5)", r"\x07"]);
    has(&folder.run(&format!("regress old.smt2 --target {BAD}")), &["passes 1 of 1"]);
}

#[test]
fn an_optimum_that_nobody_can_check_prevents_a_pass() {
    let front = "(set-option :opt.priority pareto)(declare-const n Int)(assert (< 0 n 4))\
                 (maximize n)(minimize n)(check-sat)";
    let folder = Folder::new(front, &[BAD, GOOD]);

    let hunt = format!("hunt --seeds a.smt2 --strategy none --solver {BAD} --fail-on-defect -o h");
    has(&folder.ends(5, &hunt), &["1 result could not be checked", "Pareto front"]);

    let compare = format!("compare a.smt2 --target {BAD} --reference {GOOD} --fail-on-regression");
    has(&folder.ends(5, &compare), &["with a model or optimum that could not be checked"]);
}

#[test]
fn an_exported_test_of_a_wrong_optimum_expects_the_right_one() {
    let folder = Folder::new(APPROACHED, &["z3@4.16.0", BAD, CVC5]);

    let said =
        folder.run(&format!("export a.smt2 --format z3 --target z3@4.16.0 --reference {BAD} -o t"));
    assert!(!said.contains("guards nothing"), "{said}");

    let test = said.lines().find_map(|it| it.split_once(".smt2: ")).expect("a test").0;
    has(&folder.read(&format!("{test}.expected.out")), &["(objectives", "epsilon"]);
}
