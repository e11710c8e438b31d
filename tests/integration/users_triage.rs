//! A user's slow script ends in a true text: with any solver, and with or without a reference.

use crate::support::folder::{Folder, has};
use crate::support::installed::{cache, solver};
use crate::support::regressions::SLOW;
use crate::support::shell_solver::{solver_that, write_executable};
use crate::support::timing::{ample_for, option, users_limit_for};

const EASY: &str = "(set-logic ALL)(check-sat)";

fn limit(reference: &str, script: &str) -> String {
    option(users_limit_for(reference, script))
}

/// What a command prints on a machine that has only these releases of Z3.
fn run_with_only(folder: &Folder, releases: &[&str], code: i32, line: &str) -> String {
    let packages = folder.path("cache/packages");
    std::fs::create_dir_all(&packages).expect("a folder");
    for name in releases.iter().map(|release| format!("z3-solver-{release}.0")) {
        let link = packages.join(&name);
        if !link.exists() {
            let installed = cache().folder().join("packages").join(name);
            std::os::unix::fs::symlink(installed, link).expect("a link");
        }
    }

    let output = folder.command(line).env("MULSTRINGFUZZ_CACHE", folder.path("cache")).output();
    let output = output.expect("the program starts");
    let said = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    assert_eq!(output.status.code(), Some(code), "{line}: {said}");
    said
}

#[test]
fn without_a_quick_solver_a_script_is_located_and_with_one_it_is_a_defect() {
    let padded = format!("(declare-const spare Int)(assert (> spare 7)){SLOW}");
    let folder = Folder::new(&padded, &["z3@5.4.2", "z3@5.5.0"]);
    let limit = limit("z3@5.4.2", SLOW);
    let common = format!("a.smt2 --target z3@5.5.0 --limit {limit} --confirm-limit {limit}");
    let triage = format!("triage {common} --no-explain");

    let said = run_with_only(&folder, &["5.5.0"], 5, &format!("{triage} --fail-on-defect"));
    has(&said, &["No defect without a quick reference, but 1 cause", "| no reference |"]);
    let report = folder.read("triaged/clusters/001/report.md");
    has(&report, &["**no defect**", "str.in_re", "It is in `"]);
    assert!(!folder.read("triaged/clusters/001/reduced.smt2").contains('7'));
    assert!(!folder.path("triaged/issue.md").exists());

    // A cause names the operators of its regular expression.
    has(&folder.read("triaged/triage.md"), &["`str.in_re`, on `re.*`"]);

    let reduce = format!("reduce {common} --keep slow --max-tests 4");
    has(&run_with_only(&folder, &["5.5.0"], 0, &reduce), &["slow, without a reference"]);

    let said = run_with_only(&folder, &["5.4.2"], 0, &triage);
    has(&said, &["z3@5.4.2 is the reference", "1 confirmed"]);
    has(&folder.read("triaged-1/clusters/001/report.md"), &["**no defect**"]);
}

#[test]
fn a_newer_release_is_the_reference_if_the_older_one_is_slow_too() {
    let script = "(declare-const a Int)(declare-const b Int)(declare-const c Int)\
                  (assert (= (* a b c) 180))(assert (= c (+ a b)))\
                  (assert (and (<= 0 a 99) (<= 0 b 99) (<= 0 c 99)))(check-sat)";
    let folder = Folder::new(script, &["z3@4.8.10", "z3@4.12.2", "z3@5.5.0"]);
    let limit = option(ample_for(&solver("z3@5.5.0"), script));

    let triage = format!("triage a.smt2 --target z3@4.12.2 --limit {limit} --budget 2s");
    let said = run_with_only(&folder, &["4.8.10", "4.12.2", "5.5.0"], 0, &triage);
    has(&said, &["z3@5.5.0 is the reference"]);
}

#[test]
fn a_script_that_is_slow_for_the_named_reference_costs_one_run_of_each_solver() {
    let folder = Folder::new(SLOW, &["z3@5.5.0"]);
    let solvers = "--target z3@5.5.0 --reference 'z3@5.5.0 smt.random_seed=1'";

    let list = folder.json(&format!("triage a.smt2 {solvers} --limit 300ms"));
    assert_eq!(list["spent"][0]["solver_calls"], 2, "{list}");
    has(&list["dropped"][0]["reason"].to_string(), &["is not quick", "Both are slow"]);
}

#[test]
fn a_script_is_confirmed_as_it_came_if_only_its_parts_together_are_slow_enough() {
    let assertion = |name| format!("(declare-const {name} String)(assert (str.contains s {name}))");
    let assertions = ["t", "u", "v"].map(assertion).concat();
    let script = format!("(declare-const s String){assertions}(check-sat)");
    let folder = Folder::new(&script, &["z3@5.5.0"]);

    // No real solver takes the same time on every machine.
    let half_a_second_each = "ticks=$((50 * $(grep -c '^(assert (str.contains . .))$' \"$1\")))\n\
         while read -r line </proc/$$/stat; set -- $line; [ $((${14} + ${15})) -lt $ticks ]; do :; done\n\
         echo sat";
    folder.write("own.toml", solver_that(&folder.path(""), "adding", half_a_second_each));

    let list = folder.json(
        "triage a.smt2 --profiles own.toml --target adding --reference z3@5.5.0 --limit 300ms \
         --confirm-limit 900ms --no-explain",
    );
    assert_eq!(list["defects"][0]["kind"], "no-answer", "{list}");
    assert_eq!(list["defects"][0]["instance"].to_string().matches("(assert").count(), 3);
}

#[test]
fn a_definition_that_hangs_after_the_answer_is_named_and_reduced() {
    // Each bit doubles the time, and these take seconds. More would only prolong the reduction.
    let row = (1..22).fold("one".to_owned(), |row, _| format!("(concat one {row})"));
    let script = format!(
        "(set-logic QF_BV)(declare-const x (_ BitVec 1))(declare-const y (_ BitVec 1))\
         (declare-const other (_ BitVec 7))(assert (bvult other #b0000101))(check-sat)\
         (define-fun one () (_ BitVec 1) (bvand x y))\
         (define-fun zero () Bool (= (_ bv0 24) (concat #b00 (bvnot {row}))))"
    );
    let folder = Folder::new(&script, &["boolector", "z3@5.5.0"]);

    // At a longer confirm limit, the target answers the reduced script, and the issue has a larger
    // one.
    let limit = limit("z3@5.5.0", &script);
    folder.run(&format!(
        "triage a.smt2 --target boolector --reference z3@5.5.0 --limit {limit} \
         --confirm-limit {limit} --no-explain"
    ));
    let issue = folder.read("triaged/clusters/001/issue.md");
    has(&issue, &["does not finish the `define-fun` after its answer"]);
    assert!(!issue.contains("no answer") && !issue.contains("BitVec 7"), "{issue}");
    has(&folder.read("triaged/triage.md"), &["`rewrite_eq_exp`"]);
}

#[test]
fn an_option_for_models_stays_and_giving_up_counts_against_another_solver() {
    let script = "(set-logic ALL)(set-option :produce-models true)(declare-fun f (Int) Int)\
                  (assert (forall ((x Int)) (> (f x) 7)))(check-sat)";
    let folder = Folder::new(script, &["cvc5@1.4.2", "z3@5.5.0"]);
    let limit = limit("z3@5.5.0", script);

    let list = folder.json(&format!(
        "triage a.smt2 --target cvc5@1.4.2 --reference z3@5.5.0 --limit {limit} --no-explain"
    ));
    assert_eq!(list["defects"][0]["kind"], "gives-up", "{list}");
    has(&folder.read("triaged/defects.jsonl"), &["(set-option :produce-models true)\\n(set-logic"]);
}

#[test]
fn a_solver_gets_the_logic_and_the_spelling_that_it_needs_and_a_warm_up_blames_nobody() {
    let folder = Folder::new(
        "(declare-const b (_ BitVec 4))(check-sat)(assert (bvult b #x0))(check-sat)",
        &["yices", "z3@5.5.0", "cvc5@1.4.2"],
    );
    has(&folder.run("matrix a.smt2 --solver yices"), &["| a | unsat", "so it gets QF_BV"]);

    folder.write(
        "b.smt2",
        "(declare-const s String)(check-sat)(assert (= s \"a\" \"b\"))(check-sat)",
    );
    has(&folder.run("matrix b.smt2 --solver z3@5.5.0 --solver yices"), &["query 2 of 2: unsat"]);

    folder.write(
        "c.smt2",
        "(set-option :global-decls true)(set-option :smt.mbqi false)(declare-fun f (Int) Int)\
         (assert (forall ((x Int)) (! (< (f x) 0) :pattern ((f x)))))\
         (push 1)(declare-const c Int)(check-sat)(pop 1)(assert (> (f c) 0))(check-sat)",
    );
    let row = &folder.json("matrix c.smt2 --solver z3@5.5.0 --solver cvc5@1.4.2")["rows"][0];
    assert!(row["first_bad"].is_null() && row["cells"][1]["result"] == "unsat", "{row}");
    folder.run("regress c.smt2 --target z3@5.5.0");
}

#[test]
fn a_conversion_gets_the_name_that_the_solver_knows_in_the_scripts_logic() {
    let script = "(set-logic QF_BVLIA)(declare-const n Int)\
                  (assert (= (ubv_to_int ((_ int_to_bv 4) n)) 3))(check-sat)";
    let folder = Folder::new(script, &["z3@5.5.0"]);
    has(&folder.run("matrix a.smt2 --solver z3@5.5.0"), &["| a | sat"]);
}

#[test]
fn a_fault_of_the_script_is_bad_input() {
    let folder = Folder::new(
        "(declare-const size Int)(check-sat)(get-value (size sise))",
        &["z3@5.5.0", "z3str3"],
    );
    has(&folder.ends(2, "regress a.smt2 --target z3@5.5.0"), &["unknown symbol sise"]);

    folder.write("b.smt2", "(declare-const s String)(assert (= (str.rev s) s))(check-sat)");
    has(&folder.ends(2, "similarity b.smt2 b.smt2"), &["does not accept the script"]);
}

#[test]
fn a_build_of_cvc5_has_its_commit_and_a_static_build_its_remedy() {
    let folder = Folder::new(EASY, &["cvc5@1.4.2", "yices"]);
    let banner = "cvc5 1.4.3.dev+main@0123abc\\ncompiled with GCC version 13.3.0";
    let wrapper = format!(
        "#!/bin/sh\n[ \"$1\" != --version ] || exec printf '{banner}'\nexec '{}' \"$@\"\n",
        solver("cvc5@1.4.2").executable.display()
    );
    write_executable(&folder.path("cvc5"), &wrapper);
    has(&folder.run("matrix a.smt2 --solver ./cvc5"), &["cvc5@1.4.3.dev+main-0123abc"]);

    let said = folder.run("triage a.smt2 --target yices --reference cvc5@1.4.2");
    has(&said, &["it is linked statically\n"]);

    // Only a user who has built the solver can follow advice on building it.
    std::fs::copy(solver("yices").executable, folder.path("yices-smt2")).expect("a copy");
    let said = folder.run("triage a.smt2 --target ./yices-smt2 --reference cvc5@1.4.2 --out own");
    has(&said, &["it is linked statically; build it with `make bin`"]);
}

#[test]
fn a_solver_whose_option_excludes_strings_still_works() {
    let folder = Folder::new(EASY, &["cvc5@1.4.2"]);
    has(&folder.run("matrix a.smt2 --solver 'cvc5@1.4.2 --force-logic=QF_NRA'"), &["| a | sat"]);
}
