//! Users' scripts on real solvers: several queries or none, options, tactics, definitions and old
//! spellings.

use std::time::Duration;

use crate::support::folder::{Folder, has};
use crate::support::installed::solver;
use crate::support::timing::{ample_for, option, users_limit_for};

const SOLVERS: [&str; 2] = ["z3@5.5.0", "cvc5@1.4.2"];
const BOTH: &str = "--solver z3@5.5.0 --solver cvc5@1.4.2 --limit 2s";
/// Z3's `qe` gets negative divisors wrong.
const WRONG_TACTIC: &str = "(set-logic ALL)(declare-const r Int)(assert (>= r 1))\
                            (assert (exists ((m Int)) (= r (mod m (- 3)))))(check-sat-using qe)";
/// Slow for Z3 5.5.0, and quick for 5.4.2.
const SLOW: &str = r#"(str.contains (str.from_int (str.len a)) "0")"#;
const KEEP_SLOW: &str = "reduce a.smt2 --keep slow --target z3@5.5.0 --reference z3@5.4.2 \
                         --confirm-limit 0s --max-tests 12 -o b.smt2";

#[test]
fn an_earlier_unknown_counts_and_names_its_query() {
    let folder = Folder::new(
        "(declare-const n Int)(assert (> n 0))(check-sat-using skip)(assert (< n 0))(check-sat)",
        &SOLVERS,
    );
    has(
        &folder.run(&format!("matrix a.smt2 {BOTH}")),
        &["| z3@5.5.0 | - |", "query 1 of 2: unknown (all answers: unknown unsat)"],
    );
    let pair = "a.smt2 --target z3@5.5.0 --reference cvc5@1.4.2";
    has(
        &folder.run(&format!("evaluate {pair} --no-coverage")),
        &["target unknown, reference sat", "target unsat, reference unsat"],
    );
    has(
        &folder.run(&format!("reduce {pair} --keep result")),
        &["keeping query 1 of 2", "(check-sat-using skip)"],
    );
}

#[test]
fn an_earlier_wrong_answer_is_proved_and_kept() {
    let folder = Folder::new(
        &format!("{WRONG_TACTIC}(push 1)(assert (< r 0))(check-sat)(pop 1)(check-sat)"),
        &SOLVERS,
    );
    has(
        &folder.run("matrix a.smt2 --answers --solver z3@5.5.0"),
        &["wrong unsat", "unsat to query 1,"],
    );
    has(
        &folder.run(
            "reduce a.smt2 --keep result --target z3@5.5.0 --trusted cvc5@1.4.2 --max-tests 30",
        ),
        &["keeping query 1 of 3", "qe)"],
    );
    let hunt = folder.json(&format!("hunt --strategy none --seeds a.smt2 {BOTH} --out h"));
    assert_eq!(hunt["defects"][0]["kind"], "refutation-unsoundness", "{hunt}");
    assert!(!folder.read("h/findings/001/reduced.smt2").contains("push"));
}

#[test]
fn what_a_pop_or_an_assumption_takes_back_accuses_nobody() {
    let script = "(set-option :smt.mbqi false)(declare-const p Bool)(assert p)\
                  (check-sat-assuming ((not p)))(check-sat)(push 1)(assert (not p))(check-sat)\
                  (pop 1)(check-sat)(exit)(check-sat-using fail)";
    has(
        &Folder::new(script, &SOLVERS)
            .run(&format!("hunt --strategy none --seeds a.smt2 {BOTH} --out h")),
        &["no defects"],
    );
}

#[test]
fn a_scripts_own_tactic_is_part_of_the_test() {
    let folder = Folder::new(WRONG_TACTIC, &SOLVERS);
    folder.ends(
        1,
        &format!(
            "hunt --strategy none --seeds a.smt2 {BOTH} --minimise none --out h --fail-on-defect"
        ),
    );
    has(
        &folder.read("h/findings/001/finding.md"),
        &["z3@5.5.0 answers unsat", "qe)", "The same script for cvc5@1.4.2"],
    );
}

#[test]
fn a_script_without_a_query_blames_nobody() {
    let folder = Folder::new("(declare-const p Bool)(assert p)", &SOLVERS);
    let matrix = folder.json(&format!("matrix a.smt2 {BOTH}"));
    assert!(
        matrix["rows"][0].is_null() && matrix["left_out"].to_string().contains("no check-sat"),
        "{matrix}"
    );
    for command in ["reduce --keep result", "evaluate", "explain", "triage --out t"] {
        has(
            &folder.ends(2, &format!("{command} a.smt2 --target z3@5.5.0 --reference cvc5@1.4.2")),
            &["has no check-sat"],
        );
    }
    has(
        &folder.run(&format!("hunt --strategy none --seeds a.smt2 {BOTH} --out h")),
        &["has no check-sat"],
    );
}

#[test]
fn only_the_unknown_option_is_dropped_and_an_error_has_its_reason() {
    let folder = Folder::new(
        "(set-option :fmf-bound true)(set-option :smt.mbqi false)(check-sat)",
        &SOLVERS,
    );
    folder.write("b.smt2", "(check-sat-using nosuch)");
    let said = folder.run("matrix a.smt2 b.smt2 --solver z3@5.5.0");
    has(
        &said,
        &[
            "| a | sat",
            "z3@5.5.0 does not accept (set-option :fmf-bound true)",
            "- b, z3@5.5.0: (error",
        ],
    );
    assert!(!said.contains("mbqi"), "{said}");
}

#[test]
fn a_reduction_keeps_its_result_although_the_input_has_definitions_and_other_queries() {
    let script = format!(
        "(declare-const a String)(declare-const unused Int)(define-fun other () Bool (< unused 3))\
         (define-fun all () Bool (and other {SLOW}))(check-sat)(assert all)(check-sat)(check-sat)"
    );
    let folder = Folder::new(&script, &["z3@5.5.0", "z3@5.4.2"]);
    let limit = users_limit_for("z3@5.4.2", &script);
    let limits = format!("--limit {} --reference-limit {}", option(limit), option(limit / 2));
    has(&folder.run(&format!("{KEEP_SLOW} {limits}")), &["keeping query 2 of 3"]);
    assert!(!folder.read("b.smt2").contains("define-fun"));
}

#[test]
fn a_good_version_must_answer_the_input_and_the_result() {
    let folder = Folder::new(
        &format!("(declare-const a String)(assert {SLOW})(assert false)(check-sat)"),
        &SOLVERS,
    );
    let keep = "reduce a.smt2 --keep 'script:grep -q \"str.contains (str.from_int (str.len a)) \
                .0.)\"' -o b.smt2";
    let limit =
        Duration::from_millis(500).max(ample_for(&solver("z3@5.5.0"), &folder.read("a.smt2")));
    folder.run(&format!("{keep} --good z3@5.5.0 --good-limit {}", option(limit)));
    has(&folder.read("b.smt2"), &["(assert false)"]);
    folder.run(keep);
    assert!(!folder.read("b.smt2").contains("false"));
    folder.write("a.smt2", format!("(declare-const a String)(assert {SLOW})(check-sat)"));
    has(
        &folder.ends(2, &format!("{keep} --good z3@5.5.0 --good-limit 200ms")),
        &["is not a good version"],
    );
}

#[test]
fn old_and_new_forms_reach_each_solver_as_it_reads_them() {
    let folder = Folder::new("", &["z3@4.8.7", "cvc4", "z3@5.5.0", "cvc5@1.4.2"]);
    for (script, solver, answer) in [
        ("(declare-fun f (RegLan (Array Int (RegEx String))) Bool)", "z3@4.8.7", "sat"),
        (
            "(set-logic ALL)(declare-const s String)\
             (assert (str.in_re s ((_ re.loop 2 1) re.allchar)))",
            "cvc4",
            "unsat",
        ),
        (
            "(declare-const s String)(assert (str.in_re s (re.comp (str.to_re \"a\"))))",
            "z3@4.8.7",
            "sat",
        ),
        ("(declare-const p Bool)(check-sat p (not p))", "cvc5@1.4.2", "sat"),
        ("(assert (= (** 3 2) 9))", "z3@5.5.0", "sat"),
        ("(assert (= (bvxnor #b1 #b0 #b0) #b1))", "cvc5@1.4.2", "sat"),
    ] {
        folder.write("a.smt2", format!("{script}(check-sat)"));
        has(
            &folder.run(&format!("matrix a.smt2 --solver {solver}")),
            &[&format!("| a | {answer} ")],
        );
    }
    has(&folder.ends(2, "check a.smt2"), &["bvxnor"]);
}

#[test]
fn eval_pairs_each_model_with_its_query() {
    let folder = Folder::new(
        "(declare-const n Int)(push 1)(assert (= n 1))(check-sat)(pop 1)(assert (= n 2))\
         (check-sat)",
        &[],
    );
    folder.write("out", "an echo\nsat\n((n 1))\nsat\n((n 3))\n");
    let all = folder.json("eval a.smt2 --model out");
    let values: Vec<String> = all
        .as_array()
        .expect("a list")
        .iter()
        .map(|it| format!("{} {}", it["query"], it["value"]))
        .collect();
    assert_eq!(values.join(", ").replace('"', ""), "1 true, 2 false");
}

#[test]
fn a_tactic_that_z3_lacks_and_an_option_of_meaning_contradict_nobody() {
    let folder = Folder::new(
        "(set-option :rewriter.hi_div0 false)(assert (= (bvudiv #x1 #x0) #x3))(check-sat)",
        &SOLVERS,
    );
    assert!(folder.json(&format!("matrix a.smt2 {BOTH}"))["rows"][0]["contradiction"].is_null());
    folder.write("a.smt2", "(check-sat-using nosuch)");
    has(
        &folder.run("matrix a.smt2 --answers --solver z3@5.5.0"),
        &["runs without the script's options and tactics"],
    );
}

#[test]
fn a_script_of_a_run_is_read_in_the_dialect_of_its_target() {
    let folder = Folder::new(
        r#"(declare-const a String)(assert (= a "\u{1}"))(assert (= (str.len a) 1))(check-sat)"#,
        &["z3str3", "cvc4"],
    );
    folder.run(
        "fuzz --variant paper --instrumented none --seeds a.smt2 --pop 1 --generations 0 \
         --no-triage --no-hunt --out run",
    );
    let script = "run/population/000000.smt2";
    has(&folder.read(script), &[r#""\x01""#]);
    let converted = folder.run(&format!("convert {script} --dialect smtlib-2.6"));
    assert!(converted.contains(r#""\u{1}""#) && !converted.contains("warning"), "{converted}");
    folder.run(&format!("matrix {script} --solver cvc4 --out table"));
    has(&folder.read("table/matrix.csv"), &[",sat,"]);
}
