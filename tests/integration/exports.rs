//! An exported test fails on the bad version and passes on the good one, or a warning says why not.

use crate::support::folder::{Folder, has};

const VERSIONS: [&str; 2] = ["z3@5.4.2", "z3@5.5.0"];
const EXPORT: &str =
    "export a.smt2 --format z3 --reference z3@5.4.2 --target z3@5.5.0 --limit 1s --out tests";
const HEAD: &str = "(set-info :status sat)(declare-const a String)(declare-const b String)";
/// Z3 5.4.2 answers it, and 5.5.0 does not.
const REGRESSION: &str = "(assert (= (str.indexof a b 2) (str.len a)))";

/// The script and the expected output that an export has written.
fn read_test(folder: &Folder, said: &str) -> [String; 2] {
    let name = said.split(".smt2").next().expect("a name");
    ["smt2", "expected.out"].map(|ending| folder.read(&format!("{name}.{ending}")))
}

#[test]
fn a_scripts_own_limit_does_not_cancel_that_of_the_test() {
    let script = format!("{HEAD}(set-option :rlimit 0){REGRESSION}(check-sat)");
    let folder = Folder::new(&script, &VERSIONS);

    let said = folder.run(EXPORT);
    assert!(!said.contains("warning"), "{said}");
    assert_eq!(read_test(&folder, &said)[0].matches(":rlimit").count(), 1);
    has(&folder.ends(1, "regress tests --target z3@5.5.0 --limit 1m"), &["unknown"]);
}

#[test]
fn a_warning_of_the_good_version_is_switched_off_because_the_suite_compares_standard_error() {
    let script = "(set-info :status unsat)(declare-fun f (Int) Int)\
                  (assert (forall ((x Int) (y Int)) (! (> (f x) y) :pattern ((f x)))))\
                  (assert false)(check-sat)";
    let folder = Folder::new(script, &VERSIONS);

    let said = folder.run(EXPORT);
    has(&said, &["z3@5.5.0 passes it, so it guards nothing"]);
    has(&read_test(&folder, &said)[0], &["(set-option :warning false)"]);
}

#[test]
fn a_slow_command_stays_in_the_test_with_what_the_good_version_prints() {
    let script = format!("{HEAD}(check-sat){REGRESSION}(apply smt)");
    let folder = Folder::new(&script, &VERSIONS);

    let said = folder.run(EXPORT);
    assert!(!said.contains("guards nothing") && !said.contains("good version"), "{said}");

    let [test, expected] = read_test(&folder, &said);
    has(&test, &["(apply smt)"]);
    assert!(expected.starts_with("sat\n(goals"), "{expected}");
}

#[test]
fn a_good_version_that_fails_its_test_is_named_with_its_output() {
    let folder = Folder::new("(set-info :status sat)(assert false)(check-sat)", &VERSIONS);
    has(&folder.run(EXPORT), &["the good version z3@5.4.2 fails it, because it prints `unsat`"]);
}

#[test]
fn a_test_that_safe_builds_of_cvc5_refuse_requires_an_unrestricted_one() {
    let folder = Folder::new("", &["cvc5@1.5.0", "z3@5.5.0"]);
    let export = |name: &str, assertion: &str| {
        let script = format!("(set-logic ALL)(set-info :status sat){assertion}(check-sat)");
        folder.write("a.smt2", script);
        folder.run(&format!("export a.smt2 --format cvc5 --reference cvc5@1.5.0 --out {name}"));

        let file = std::fs::read_dir(folder.path(name)).expect("a folder").flatten().next();
        std::fs::read_to_string(file.expect("a test").path()).expect("its text")
    };

    let restricted = export("sets", "(declare-const s (Set Int))(assert (= (set.card s) 2))");
    assert!(restricted.starts_with("; REQUIRES: unrestricted-mode\n"), "{restricted}");
    assert!(!export("plain", "(declare-const n Int)(assert (> n 2))").contains("REQUIRES"));
}
