//! A log of scripts that end in `(exit)` is that many scripts, in every command.

use crate::support::folder::{Folder, has};

const SOLVERS: [&str; 2] = ["z3@5.5.0", "z3@5.4.2"];
const UPGRADE: &str = "--target z3@5.5.0 --reference z3@5.4.2";

/// Both scripts declare `a`. Z3 5.5.0 gives up on the second, which begins in line 5.
const LOG: &str = "(declare-const a Int)(assert (> a 0))\n(check-sat)\n(exit)\n\n; query 2\n\
                   (declare-const a String)(assert (=> (str.contains \"01\" a) false))\n\
                   (assert (= 0 (str.len a)))(check-sat)\n(exit)\n";

#[test]
fn commands_for_many_scripts_take_each_script_by_itself() {
    let folder = Folder::new(LOG, &SOLVERS);

    let said = folder.ends(1, &format!("compare a.smt2 {UPGRADE} --fail-on-regression"));
    has(&said, &["on 2 queries", "## 1 cause"]);
    has(&folder.read("compared/compare.csv"), &["\na:5,lost,", "\na:1,same,", ",a.smt2:5,"]);

    let matrix = folder.json("matrix a.smt2 --solver z3@5.4.2 --solver z3@5.5.0");
    assert_eq!(matrix["rows"][1]["instance"], "a:5", "{matrix}");
    assert_eq!(matrix["rows"][1]["regressed"], true);

    has(&folder.ends(1, "regress a.smt2 --target z3@5.5.0"), &["FAIL  a.smt2:5", "1 of 2"]);
    has(&folder.run(&format!("export a.smt2 {UPGRADE} --format z3 -o tests")), &[": a.smt2:5"]);

    folder.run(&format!("triage a.smt2 {UPGRADE} --limit 1s --no-explain --out t"));
    has(&folder.read("t/clusters/001/reduced.smt2"), &["str.contains"]);

    let options =
        "--generator seeds --evaluations 2 --executor process --no-triage --no-hunt --no-confirm";
    folder.run(&format!("fuzz {UPGRADE} --seeds a.smt2 {options} --out run"));
    has(&folder.read("run/evaluations.csv"), &["1-1--a.smt2", "5-1--a.smt2"]);
}

#[test]
fn commands_for_one_script_take_the_whole_log_or_the_script_that_a_line_names() {
    let folder = Folder::new(LOG, &SOLVERS);
    assert_eq!(folder.run("check a.smt2"), "");

    has(&folder.run("eval a.smt2 --search"), &["a log of 2 scripts", "a.smt2:5 names the last"]);
    has(&folder.run("convert a.smt2 --dialect smtlib-2.6"), &["(exit)\n(declare-fun a () String)"]);

    let second = folder.run("convert a.smt2:5 --dialect smtlib-2.6");
    assert!(second.starts_with("(declare-fun a () String)"), "{second}");
    has(&folder.ends(2, "check a.smt2:6"), &["no script begins at a.smt2:6", "at a.smt2:5"]);
}

#[test]
fn an_error_in_one_script_names_the_line_of_the_log_and_stops_no_other() {
    let folder = Folder::new(&LOG.replace("(str.len a)", "(str.len b)"), &SOLVERS);

    for command in ["check a.smt2", "check a.smt2:5"] {
        has(&folder.ends(2, command), &["a.smt2:7:23: "]);
    }
    let said = folder.ends(5, &format!("compare a.smt2 {UPGRADE} --fail-on-regression"));
    has(&said, &["on 1 query", "skipped a.smt2:7:23: ", "the check is incomplete"]);
}

#[test]
fn a_script_that_is_cut_short_stays_one_script_and_says_so() {
    let script = "(declare-const a Int)(check-sat)(exit)(assert (> a 0))(check-sat)";
    let folder = Folder::new(script, &SOLVERS);

    let compared = folder.json(&format!("compare a.smt2 {UPGRADE}"));
    let note = "a query after (exit) is not run";
    assert_eq!(compared["queries"][0]["notes"][0], note);
    for command in ["matrix a.smt2 --solver z3@5.5.0", "regress a.smt2 --target z3@5.5.0"] {
        has(&folder.json(command).to_string(), &[note]);
    }
}
