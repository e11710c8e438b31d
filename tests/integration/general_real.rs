//! The general generator on real solvers, and what becomes of its kinds of script.

use crate::support::folder::{Folder, has};
use crate::support::sweep::Sweep;
use crate::support::timing::{option, users_limit_for};

const ONLY_SEARCH: &str =
    "--limit 200ms --jobs 1 --seed 1 --no-hunt --no-learn --no-confirm --no-triage --out run";

/// The rows of a run, and how many of them a solver has refused.
fn rows_and_refused(folder: &Folder) -> (String, usize) {
    let rows = folder.read("run/evaluations.csv");
    let refused =
        rows.lines().filter(|row| row.contains(",error,") || row.contains(",unsupported,")).count();
    (rows, refused)
}

#[test]
fn solvers_of_any_age_refuse_few_scripts() {
    let pairs = [["z3@5.5.0", "z3@4.8.10"], ["cvc5@1.4.2", "cvc5@1.4.2"], ["bitwuzla", "z3@5.5.0"]];
    for [target, reference] in Sweep::one_in(3).draw(pairs) {
        let folder = Folder::new("", &[target, reference]);
        folder.run(&format!(
            "fuzz --generator all --target {target} --reference {reference} --evaluations 300 \
             {ONLY_SEARCH}"
        ));
        let (rows, refused) = rows_and_refused(&folder);
        assert!(refused < 15, "{target} or {reference} refuses {refused}: {rows}");
        has(&rows, &["mixed-BitVec"]);
        // The safe mode of cvc5 refuses floating-point numbers.
        assert_eq!(rows.contains("mixed-FloatingPoint"), !target.starts_with("cvc5"));
        assert_eq!(rows.contains("mixed-String"), target != "bitwuzla");
        assert!(!folder.read("run/vocabulary.json").contains("smtfd"), "Z3 does not support it");
    }
}

#[test]
fn a_part_that_a_solver_lacks_is_refused_before_the_run() {
    let folder = Folder::new("", &["bitwuzla", "z3@5.5.0"]);
    let line =
        format!("fuzz --generator sequences --target bitwuzla --reference z3@5.5.0 {ONLY_SEARCH}");
    has(&folder.ends(3, &line), &["do not both read the scripts of --generator sequences"]);
    assert!(!folder.path("run").exists());
}

#[test]
fn an_objective_is_the_one_command_that_stays_and_only_z3_gets_its_test() {
    // Z3 5.0.0 goes on improving an objective without a bound.
    let script = "(set-option :smt.ematching false)(declare-const a Int)(declare-const b Int)\
                  (declare-const c Int)(declare-const p Bool)(define-fun unused () Int (abs c))\
                  (push 1)(assert (! (> 4 (mod b 6) b) :named n))(assert-soft p)\
                  (maximize (+ 0 (* 1 (mod 0 a))))(check-sat)";
    let folder = Folder::new(script, &["z3@5.0.0", "z3@4.16.0", "cvc5@1.4.2"]);
    let limit = option(users_limit_for("z3@4.16.0", script));
    let solvers = "--target z3@5.0.0 --reference z3@4.16.0";
    let list = folder.json(&format!(
        "triage a.smt2 {solvers} --limit {limit} --confirm-limit {limit} --no-explain --out t"
    ));
    assert_eq!(list["defects"][0]["cause"]["needs"], serde_json::json!(["objective"]), "{list}");
    has(
        &folder.read("t/clusters/001/report.md"),
        &["`mod` and an objective.", "An objective may be unbounded"],
    );

    let reduced = folder.read("t/clusters/001/reduced.smt2");
    let dropped = ["set-option", "push", "assert-soft", "unused", "(* 1", "(+ 0"];
    has(&reduced, &["(maximize var0)"]);
    assert!(!dropped.iter().any(|it| reduced.contains(it)), "{reduced}");

    folder.run("regress t --target z3@4.16.0");
    folder.ends(1, "regress t --target z3@5.0.0 --limit 500ms");

    folder.run("export t --format z3 --out tests");
    folder.run("regress tests --target z3@4.16.0");
    has(&folder.ends(2, "export t --format cvc5 --out others"), &["cvc5 cannot read it"]);
}

#[test]
fn a_report_names_the_release_that_is_set_up_at_which_a_script_turns_slow() {
    let script = |formula| {
        format!(
            "(declare-const x Int)(declare-const y Int)(assert {formula})(maximize x)(check-sat)"
        )
    };
    let folder = Folder::new("", &["z3@4.15.4", "z3@4.15.8", "z3@4.16.0", "z3@5.0.0"]);
    folder.write("a.smt2", script("(distinct x (mod x y))"));
    let solvers = "--target z3@5.0.0 --reference z3@4.15.4";
    let limit = option(users_limit_for("z3@4.15.4", &script("(distinct x (mod x y))")));
    let list = folder.json(&format!(
        "triage a.smt2 {solvers} --limit {limit} --confirm-limit {limit} --no-explain --out t"
    ));
    let onset = &list["defects"][0]["cause"]["onset"];
    assert_eq!([&onset["good"], &onset["bad"]], ["4.16.0", "5.0.0"], "{list}");
    // A machine may have set up further releases.
    assert!(
        onset["also_good"].as_array().is_some_and(|it| it.contains(&"4.15.8".into())),
        "{list}"
    );
    has(
        &folder.read("t/clusters/001/report.md"),
        &["version 4.16.0 answers the script and 5.0.0 does not"],
    );
    // The older releases answer it only with their default seed.
    has(
        &folder.read("t/clusters/001/issue.md"),
        &["Not shown: the script is unstable in both versions"],
    );
}

#[test]
fn a_recursion_without_a_solution_makes_no_answer_wrong() {
    // Z3 ignores the function. cvc5 finds that none satisfies the definition.
    let script = "(set-logic ALL)(declare-const a Int)(define-fun-rec f ((n Int)) Bool (not (f n)))\
                  (assert (> a 0))(check-sat)";
    let folder = Folder::new(script, &["z3@5.5.0", "cvc5@1.4.2"]);
    has(&folder.run("matrix a.smt2 --solver z3@5.5.0"), &[" sat"]);
    let said = folder
        .run("hunt --seeds a.smt2 --strategy none --solver z3@5.5.0 --solver cvc5@1.4.2 --out h");
    assert!(!said.contains("unsound") && !folder.path("h/findings/001").exists(), "{said}");
}

#[test]
fn the_experiment_counts_a_defect_only_with_the_features_and_the_releases_of_a_report() {
    let folder = Folder::new("", &["z3@5.4.2", "z3@5.5.0"]);
    let report = |link: &str, more: &str| {
        format!(
            "{{ link = '{link}', set = 's', solver = 'z3', good = '5.4.2', bad = '5.5.0', \
             last-bad = '5.5.0', {more} }}"
        )
    };
    let reports = [
        report("same", "needs = ['str.at|str.indexof']"),
        report("other-feature", "needs = ['minimize']"),
        report("other-releases", "needs = [], good-again = '5.5.0'"),
    ];
    let spec = format!(
        "title = 'T'\nreports = [{}]\nscale.tiny = {{ set = 's', budget = '100ms', jobs = 2 }}",
        reports.join(",")
    );
    folder.write("spec.toml", spec);
    let run = "experiment run spec.toml --scale tiny --out e";
    has(&folder.run(run), &["of 3", "other-feature"]);
    // The budget is too short for a search, so the run is given a defect and measured again.
    let root = "e/runs/z3-5.4.2-5.5.0/001";
    let slow = "(set-logic QF_S)(declare-const a String)(declare-const b String)\
                (assert (= (str.indexof a b 2) (str.len a)))(check-sat)";
    folder.write(&format!("{root}/run/defects/099/reduced.smt2"), slow);
    folder.write(&format!("{root}/times.json"), r#"{"099": 7.0}"#);
    std::fs::remove_file(folder.path(&format!("{root}/outcomes.json"))).expect("it was written");
    has(
        &folder.run(run),
        &[
            "Found: 1 of 3, and 1 by the reduced",
            "defect 099 after 7 s",
            "no defect has its features",
            "on other releases",
        ],
    );
    has(&folder.read(&format!("{root}/run/environment.json")), &[r#""jobs": 2"#]);

    // The reduction has lost the features, but a further script of the defect has them.
    folder.write(&format!("{root}/run/defects/099/reduced.smt2"), "(check-sat)");
    folder.write(&format!("{root}/run/defects/099/witnesses/7.smt2"), slow);
    std::fs::remove_file(folder.path(&format!("{root}/outcomes.json"))).expect("it was written");
    has(&folder.run(run), &["Found: 1 of 3, and 0 by the reduced", "099/witnesses/7.smt2"]);
}
