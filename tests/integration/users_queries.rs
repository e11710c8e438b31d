//! A user's own slow query: all of it is read and timed, and luck is not called a regression.

use std::time::Duration;

use crate::support::folder::{Folder, has};
use crate::support::timing::{limit_for, option};

/// The grammar has no abduct of a size that cvc5 reaches.
const SLOW_ABDUCT: &str = "(set-option :produce-abducts true)(set-logic QF_LIA)\
                           (declare-const a Int)(declare-const b Int)(check-sat)\
                           (get-abduct g (= (* 977 a) (+ (* 613 b) 90011)) ((S Bool) (T Int)) ((S \
                           Bool ((< T T))) (T Int (a b 1 (- T T)))))";

/// Z3 may make one instance, so the order of the axioms decides whether it finds the contradiction.
/// No clock does.
const UNSTABLE: &str = "(set-option :auto_config false)(set-option :smt.mbqi false)\
                        (set-option :smt.qi.max_instances 0)(declare-fun f (Int) Int)\
                        (declare-fun g (Int) Int)(declare-const unused Int)\
                        (assert (forall ((x Int)) (! (> (f x) 0) :pattern ((f x)))))\
                        (assert (forall ((x Int)) (! (> (g x) 0) :pattern ((g x)))))\
                        (assert (< (f 1) 0))(assert (> (g 1) 5))(check-sat)";

#[test]
fn a_command_after_the_query_is_timed_and_named() {
    let folder = Folder::new(SLOW_ABDUCT, &["cvc5@1.4.2"]);
    let limit =
        option(limit_for("cvc5@1.4.2", "(set-logic ALL)(check-sat)", Duration::from_millis(500)));
    has(
        &folder.ends(1, &format!("regress a.smt2 --target cvc5@1.4.2 --limit {limit}")),
        &["FAIL", "(get-abduct g", "does not end"],
    );
    folder.write("b.smt2", "(set-logic ALL)(assert false)(check-sat)(get-model)");
    let said = folder.run(&format!("matrix a.smt2 b.smt2 --solver cvc5@1.4.2 --limit {limit}"));
    has(&said, &["| a | > ", "the slow command is (get-abduct g", "| b | unsat "]);
}

#[test]
fn a_command_that_a_short_budget_has_left_out_is_timed_by_the_next_triage() {
    let folder = Folder::new(SLOW_ABDUCT, &["cvc5@1.4.2"]);
    folder.write("b.smt2", SLOW_ABDUCT.replace("977", "983"));
    let triage = "triage a.smt2 b.smt2 --target cvc5@1.4.2 --reference cvc5@1.4.2 --limit 2s";

    let said = folder.run(&format!("{triage} --budget 3500ms"));
    has(&said, &["b.smt2: commands such as get-value are left out", "--budget 7s"]);

    let said = folder.run(&format!("{triage} --budget 8s"));
    has(&said, &["b.smt2: the slow command is (get-abduct"]);
    assert!(!said.contains("is not slow"), "{said}");
}

#[test]
fn what_z3_reads_is_run_and_a_misspelled_name_stays_an_error() {
    let folder =
        Folder::new("(declare-const r Real)(assert (= (mod r 5) 2))(check-sat)", &["z3@5.5.0"]);
    folder.write("b.smt2", "(declare-const l (List Bool))(assert (head (tail l)))(check-sat)");
    folder.write(
        "c.smt2",
        "(declare-rel p (Int))(declare-rel q ())(rule (p 1))(rule (=> (p 2) q))(query q)",
    );
    folder.write(
        "d.smt2",
        "(set-logic ALL_SUPPORTED)(declare-const s String)(assert (= s \"a\"))(check-sat)",
    );
    folder.write("e.smt2", "(declare-const v Bool)(assert (< 1 (+ v 0) 1))(check-sat)");
    folder.write("f.smt2", "(simplify (+ 1 2))");
    let line = "matrix a.smt2 b.smt2 c.smt2 d.smt2 e.smt2 f.smt2 --solver z3@5.5.0";
    let said = folder.run(line);
    has(
        &said,
        &[
            "| a | sat",
            "| b | sat",
            "| c | unsat",
            "| d | sat",
            "| e | unsat",
            "| f | done",
            "note: e.smt2:1:",
        ],
    );
    // Our evaluator does not see the rules or the unchecked assertion, so it must not find a model.
    has(&folder.run("regress c.smt2 e.smt2 --target z3@5.5.0"), &["passes 2 of 2"]);
    folder.write("g.smt2", "(assert (> w 1))(check-sat)");
    has(
        &folder.ends(2, "matrix g.smt2 --solver z3@5.5.0"),
        &["g.smt2:1:12: found the unknown symbol w"],
    );
}

#[test]
fn cvc5_gets_no_conversion_in_a_logic_of_reals_and_keeps_the_models_that_it_must_block() {
    let reals = "(set-logic QF_LRA)(declare-const r Real)(declare-const p Bool)\
                 (assert (let ((n (ite p 3 -4))) (< (+ n 1) r n)))(check-sat)";
    let folder = Folder::new(reals, &["cvc5@1.4.2"]);
    let blocked = "(set-option :produce-models true)(set-logic ALL)(declare-const p Bool)(assert p)\
                   (check-sat)(block-model-values (p))(check-sat)";
    folder.write("b.smt2", blocked);
    has(&folder.run("matrix a.smt2 b.smt2 --solver cvc5@1.4.2"), &["| a | unsat", "| b | unsat"]);
}

#[test]
fn an_unstable_query_is_counted_written_and_reduced() {
    let folder = Folder::new(UNSTABLE, &["z3@5.5.0"]);
    folder.write("b.smt2", "(declare-const n Int)(assert (> n 1))(assert (< n 1))(check-sat)");
    let all = folder.json("matrix a.smt2 b.smt2 --solver z3@5.5.0 --perturb 4 --out s");
    assert_eq!(
        [0, 1].map(|row| all["rows"][row]["verdict"].as_str()),
        [Some("unstable"), Some("stable")],
        "{all:#}"
    );
    has(&folder.read("s/stability.md"), &["| 4 of 4 | 4 of 4 | 4 of 4 |"]);
    let forms = folder
        .run("matrix s/forms/001-a.quickest.smt2 s/forms/001-a.slowest.smt2 --solver z3@5.5.0");
    has(&forms, &["quickest | unsat", "slowest | unknown"]);
    let explain =
        "explain s/forms/001-a.slowest.smt2 --against s/forms/001-a.quickest.smt2 --budget 1ms";
    let said = folder.run(&format!("{explain} --target z3@5.5.0 --reference z3@5.5.0 --limit 1s"));
    has(&said, &["gives up instead of looping", "Only the fast script instantiates these"]);
    has(
        &folder.run(
            "reduce a.smt2 --keep unstable --target z3@5.5.0 --strategy ddmin --keep-names --out \
             r.smt2",
        ),
        &["z3@5.5.0 unstable"],
    );
    assert!(!folder.read("r.smt2").contains("unused"));
    assert_eq!(
        folder.json("matrix r.smt2 --solver z3@5.5.0 --perturb 4")["rows"][0]["verdict"],
        "unstable"
    );
    has(
        &folder.ends(2, "reduce b.smt2 --keep unstable --target z3@5.5.0"),
        &["is not unstable enough"],
    );
    folder.write("c.smt2", "(assert (> w 1))(check-sat)");
    has(
        &folder.ends(2, "reduce c.smt2 --keep unstable --target z3@5.5.0"),
        &["c.smt2:1:12: found the unknown symbol w"],
    );
}

#[test]
fn a_program_does_not_regress_from_itself() {
    let script = "(declare-const x (_ BitVec 32))(declare-const y (_ BitVec 32))\
                  (assert (= (bvmul x y) (bvadd x #x00000007)))(check-sat)";
    let (folder, weak) = (Folder::new(script, &["z3@5.5.0"]), "z3@5.5.0 rlimit=5000");
    let row =
        &folder.json(&format!("matrix a.smt2 --solver z3@5.5.0 --solver '{weak}'"))["rows"][0];
    assert_eq!((row["first_bad"].as_str(), row["regressed"].as_bool()), (Some(weak), Some(false)));
}

#[test]
fn explain_names_what_differs_from_the_fast_script_and_the_quantifier_that_loops() {
    let axiom = "(declare-fun f (Int) Int)\
                 (assert (forall ((x Int)) (! (> (f x) (f (+ x 1))) :pattern ((f x)) :qid \
                 falling)))";
    let options = "(set-option :smt.qi.eager_threshold 1000000)(set-option :smt.mbqi false)";
    let folder =
        Folder::new(&format!("{options}{axiom}(assert (> (f 0) 0))(check-sat)"), &["z3@5.5.0"]);
    folder
        .write("b.smt2", format!("{options}{axiom}(assert (> (f 0) 0))(assert false)(check-sat)"));
    let all = folder.json(
        "explain a.smt2 --against b.smt2 --target z3@5.5.0 --reference z3@5.5.0 --limit 400ms \
         --budget 1ms",
    );
    assert_eq!(all["against"]["only_in_fast"][0], "(assert false)");
    assert_eq!(all["quantifiers"][0]["name"], "falling", "{all:#}");
}

#[test]
fn the_issue_of_a_users_script_says_only_what_is_true() {
    let script = "(declare-const low String)(assert (str.in_re \"xy\" (re.+ (re.range low \"z\"))))\
                  (check-sat)";
    let folder = Folder::new(script, &["z3@5.0.0", "z3@4.16.0"]);
    let limit = option(limit_for("z3@4.16.0", script, Duration::from_secs(1)));
    folder.run(&format!(
        "triage a.smt2 --target z3@5.0.0 --reference z3@4.16.0 --limit {limit} --no-explain --out \
         t"
    ));
    let issue = folder.read("t/issue.md");
    has(
        &issue,
        &[
            "4 of 4 random seeds it gives up",
            "an argument that is not a literal",
            "fails on 4 and z3@4.16.0 on 0",
        ],
    );
    assert!(!issue.contains("fuzz") && !issue.contains("gives no answer"), "{issue}");
}

#[test]
#[ignore = "a long check"]
fn a_script_that_takes_a_gigabyte_has_that_property_and_a_small_one_does_not() {
    // Z3 keeps every power of two below the width. A large numeral would make it a growth defect.
    let wide = "(declare-const x (_ BitVec 150))\
                (assert (bvule ((_ repeat 999) x) (bvnot ((_ repeat 999) (_ bv0 150)))))(check-sat)";
    let folder = Folder::new(wide, &["z3@5.5.0", "cvc5@1.4.2"]);
    let reduce = "--keep memory --target z3@5.5.0 --reference cvc5@1.4.2 --limit 30s --strategy \
                  ddmin --keep-names";
    has(&folder.run(&format!("reduce a.smt2 {reduce}")), &["bvule", "z3@5.5.0 takes 1 GB or more"]);
    folder.run(
        "triage a.smt2 --target z3@5.5.0 --reference cvc5@1.4.2 --limit 30s --no-explain --out t",
    );
    let issue = folder.read("t/issue.md");
    has(
        &issue,
        &[
            "GB of memory or more",
            "(_ bv0 149850)",
            "The failure needs `bvule`",
            "Reduced from 115 bytes",
        ],
    );
    has(&folder.ends(1, "regress t --target z3@5.5.0"), &["FAIL", " MB "]);
    folder.write("b.smt2", wide.replace("999", "2"));
    has(&folder.ends(2, &format!("reduce b.smt2 {reduce}")), &["where it must take 1000 MB"]);
}

#[test]
#[ignore = "a long check"]
fn a_reference_that_needs_more_than_a_tenth_of_the_limit_still_confirms_a_users_script() {
    let script = "(declare-const s String)(declare-const t String)(declare-const f Float32)\
                  (declare-const g Float32)(assert (< (str.to_int s) (str.to_int t)))\
                  (assert (fp.isSubnormal (fp.mul RTZ f g)))(check-sat)";
    let folder = Folder::new(script, &["z3@5.5.0", "cvc5@1.4.2"]);
    // This is six times what the reference takes.
    let limit = option(limit_for("cvc5@1.4.2", script, Duration::ZERO) / 5);
    let line = format!(
        "triage a.smt2 --target z3@5.5.0 --reference cvc5@1.4.2 --limit {limit} --no-explain \
         --out t"
    );
    has(&folder.run(&line), &["confirmed as defect 001"]);
}

#[test]
fn a_solver_that_ignores_its_own_timeout_is_said_to() {
    let script = "(declare-const w String)\
                  (assert (str.in_re (str.++ \"q\" w) (re.* (re.++ (re.* (str.to_re \"r\")) \
                  (re.opt (str.to_re \"s\"))))))(check-sat)";
    let folder = Folder::new(script, &["cvc4@1.8", "z3@5.5.0"]);
    let said =
        folder.run("explain a.smt2 --target cvc4@1.8 --reference z3@5.5.0 --limit 1s --budget 1ms");
    has(&said, &["The solver ignores its own timeout: with `(set-option :tlimit-per 50)`"]);
}
