//! A verifier's query keeps its cause, and is explained by its axioms, queries and resource limits.

use std::fmt::Write;

use crate::support::folder::{Folder, has};
use crate::support::regressions::{ALSO_SLOW, SLOW};

/// Each instance of `longer` makes the term that triggers the next one. `counted` only follows it.
const MATCHING_LOOP: &str = "(set-option :auto_config false)(set-option :smt.mbqi false)
(set-option :smt.qi.eager_threshold 50)
(declare-sort Path 0)(declare-fun step (Path) Path)(declare-fun hops (Path) Int)
(assert (forall ((p Path)) (! (<= 0 (hops p)) :pattern ((hops p)) :qid counted)))
(assert (forall ((p Path)) (! (< (hops p) (hops (step p))) :pattern ((hops p)) :qid longer)))
(declare-const home Path)(assert (< (hops home) 9))(check-sat)";

/// Z3 must factor a prime, and its resource limit ends that. No clock does.
const LIMITED: &str = "(declare-const a (_ BitVec 64))(declare-const b (_ BitVec 64))
(push 1)
(assert (= (bvmul a b) (_ bv2305843009213693951 64)))
(assert (bvult a (_ bv4294967296 64)))(assert (bvult b (_ bv4294967296 64)))
(set-option :rlimit 200000)
(check-sat)
(set-option :rlimit 0)
(pop 1)";

const QUICK: &str = "(declare-const n Int)(assert (< 1 n 3))(check-sat)";

#[test]
fn the_axiom_that_triggers_itself_comes_first_with_its_line() {
    let folder = Folder::new(MATCHING_LOOP, &["z3@5.5.0"]);

    let said = folder.run("explain a.smt2 --target z3@5.5.0 --reference z3@5.5.0 --limit 1s");

    has(&said, &["`longer` in line 5", "It triggers itself", "50 generations deep", "Without it"]);
    assert!(said.find("## Quantifiers") < said.find("## Where"), "{said}");
}

#[test]
fn a_used_up_resource_limit_is_named() {
    let folder = Folder::new(LIMITED, &["z3@5.5.0", "z3@5.4.2"]);

    let said = folder.run("explain a.smt2 --target z3@5.5.0 --reference z3@5.5.0 --limit 1s");
    has(&said, &["canceled"]);

    let said = folder.run("compare a.smt2 --target z3@5.5.0 --reference z3@5.4.2 --no-triage");
    has(&said, &["z3@5.5.0 uses up its :rlimit"]);
    has(&folder.read("compared/compare.csv"), &["target_units,reference_units"]);
}

#[test]
fn the_slow_query_of_an_incremental_script_is_named() {
    let script = format!("(push 1){QUICK}(pop 1)(push 1){SLOW}(pop 1)");
    let folder = Folder::new(&script, &["z3@5.5.0", "z3@5.4.2"]);

    let said = folder
        .run("explain a.smt2 --target z3@5.5.0 --reference z3@5.4.2 --limit 0.5s --budget 3s");

    has(&said, &["Query 2 of 2 takes over", "It is no better alone"]);
}

#[test]
fn a_reduction_names_the_cause_that_it_keeps_and_expands_no_definition() {
    let mut script = "(declare-const s String)(define-fun d0 () Int (str.len s))".to_owned();
    for level in 1..=60 {
        let below = level - 1;
        write!(script, "(define-fun d{level} () Int (+ d{below} d{below}))").expect("written");
    }
    script += "(assert (<= 0 d60))";
    script += ALSO_SLOW;
    let folder = Folder::new(&script, &["z3@5.5.0", "z3@5.4.2"]);

    let said = folder.run(
        "reduce a.smt2 --keep slow --target z3@5.5.0 --reference z3@5.4.2 --limit 0.3s \
         --confirm-limit 0s --budget 2m --out b.smt2",
    );

    has(&said, &["keeping its cause: "]);
    assert!(folder.read("b.smt2").len() < 300, "{}", folder.read("b.smt2"));
}

#[test]
fn a_matrix_ranks_options_and_takes_no_refusal_for_a_success() {
    let arrow = "(declare-const f (=> Int Bool))(assert (select f 7))(check-sat)";
    let folder = Folder::new(arrow, &["z3@5.5.0", "cvc5@1.4.2"]);
    let axiom = "(declare-fun f (Int) Int)(assert (forall ((x Int)) (< 1 (f x))))(check-sat)";
    folder.write("b.smt2", axiom);
    folder.write("c.smt2", "(declare-const p Bool)(assert ((_ at-most 1) p p))(check-sat)");

    let said = folder.run(
        "matrix a.smt2 b.smt2 c.smt2 --solver cvc5@1.4.2 --solver z3@5.5.0 \
         --solver 'z3@5.5.0 smt.mbqi=false smt.auto_config=false' --out m",
    );

    let rows = ["\n| z3@5.5.0 | 3 |", "smt.auto_config=false | 2 |", "\n| cvc5@1.4.2 | 1 |"];
    has(&said, &rows);
    assert!(rows.map(|it| said.find(it)).is_sorted(), "{said}");
    assert!(!said.contains("regression"), "{said}");
    assert!(folder.path("m/cdf.pdf").is_file());
}

#[test]
fn queries_that_are_slow_only_together_are_a_defect() {
    let query = |number: u32| {
        format!(
            "(push 1)(declare-const x Float32)(declare-const y Float32)\
             (assert (= y (fp.mul RNE x x)))\
             (push 1)(assert (= x ((_ to_fp 8 24) RNE {number}.5)))(check-sat)(pop 2)"
        )
    };
    let script: String = (1..=200).map(query).collect();
    let folder = Folder::new(&script, &["z3@5.5.0", "bitwuzla@0.10.0"]);

    let said = folder.run(
        "triage a.smt2 --target z3@5.5.0 --reference bitwuzla@0.10.0 --limit 1s \
         --confirm-limit 1s --budget 12s",
    );

    has(&said, &["queries are slow only together"]);
    assert!(!said.contains("is not slow"), "{said}");
}
