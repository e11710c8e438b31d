//! One defect for each change between two releases, on real releases of Z3 and cvc5.

use std::time::Duration;

use serde_json::json;

use crate::support::folder::{Folder, has};
use crate::support::regressions::{ALSO_SLOW, GIVES_UP_ON_STRINGS, SLOW};
use crate::support::timing::{limit_for, option, users_limit_for};

fn limits(reference: &str, limit: Duration) -> String {
    let limit = option(limit);
    format!("--reference {reference} --limit {limit} --confirm-limit {limit}")
}

#[test]
fn a_new_string_solver_is_one_defect_and_a_wrong_reference_is_none() {
    let folder = Folder::new("", &["z3@4.15.4", "z3@5.4.2", "z3@5.5.0", "cvc5@1.4.2"]);
    for (number, script) in [SLOW, ALSO_SLOW, GIVES_UP_ON_STRINGS].iter().enumerate() {
        folder.write(&format!("in/{number}.smt2"), script);
    }
    folder.write(
        "in/wrong.smt2",
        "(declare-const a Bool)\
         (assert (= (lambda ((i Int)) (ite a 1 0)) (store (lambda ((i Int)) i) 0 0)))(check-sat)",
    );

    let limits = limits("z3@4.15.4", users_limit_for("z3@4.15.4", ALSO_SLOW));
    let list = folder.json(&format!("triage in --target z3@5.5.0 {limits} --no-explain --out t"));

    assert_eq!(list["defects"].as_array().map(Vec::len), Some(1), "{list}");
    let members = list["defects"][0]["members"].as_array().expect("a list");
    assert!(members.iter().map(|it| it["reduced"].is_object()).eq([true, false, false]), "{list}");
    has(
        &folder.read("t/triage.md"),
        &[
            "| the string solver (5.4.2 → 5.5.0): a missing rewrite of `str.in_re` |",
            "wrong: the reference has a fault",
        ],
    );
    has(&folder.read("t/issue.md"), &["### Further examples", "the target gives up with"]);

    // The decision names `str.in_re`, which the other scripts lack.
    folder.run("mark t 1 --wont-fix 'the old solver was unsound'");
    let again =
        format!("triage in --target z3@5.5.0 {limits} --no-explain --fail-on-defect --out t");
    folder.ends(1, &again);
    has(&folder.read("t/triage.md"), &["is marked", "Not excused"]);
}

#[test]
#[ignore = "a long check"]
fn a_changed_default_is_named_and_an_experimental_operator_is_ranked_last() {
    let script = "(set-logic QF_NIA)(declare-const a Int)(assert (not ((_ divisible 2) (div a 0))))\
                  (assert ((_ divisible 2) (div 0 0)))(check-sat)";
    let folder = Folder::new(script, &["cvc5@1.3.2", "cvc5@1.4.2", "z3@5.4.2"]);
    folder.write(
        "b.smt2",
        "(declare-const a Int)(declare-const b Int)\
         (assert (< (int.log2 a) (int.log2 b)))(check-sat)",
    );

    let limits = limits("cvc5@1.3.2", users_limit_for("cvc5@1.3.2", script));
    let list = folder
        .json(&format!("triage b.smt2 a.smt2 --target cvc5@1.4.2 {limits} --no-explain --out t"));

    let first = &list["defects"][0];
    assert_eq!(first["cause"]["cures"], json!(["--sat-solver=minisat"]));
    assert_eq!(first["comparison"]["significant"], false, "its forms repeat one run");
    assert_eq!(list["defects"][1]["cause"]["folded"], "experimental");
    has(
        &folder.read("t/issue.md"),
        &["| yes | a changed default, formerly `--sat-solver=minisat`"],
    );
}

#[test]
#[ignore = "a long check"]
fn a_known_change_covers_a_script_of_its_component_on_which_its_build_is_slow_too() {
    let folder = Folder::new(SLOW, &["z3@5.4.2", "z3@5.5.0", "cvc5@1.4.2"]);
    folder.write("b.smt2", ALSO_SLOW);
    folder.link("z3", "z3@5.5.0");
    std::fs::create_dir(folder.path("nights")).expect("a folder");

    let fuzz = format!(
        "fuzz --target ./z3 {} --evaluations 1 --jobs 1 --no-hunt --no-triage --known nights \
         --fail-on-regression",
        limits("z3@5.4.2", limit_for("z3@5.4.2", ALSO_SLOW, Duration::from_secs(1)))
    );
    folder.ends(1, &format!("{fuzz} --seeds a.smt2 --out nights/1"));
    let second = folder.run(&format!("{fuzz} --seeds b.smt2 --out nights/2"));
    has(&second, &["1 with a cause already found"]);

    // One further byte makes it another build, so the first night's build is asked.
    let rebuilt = [std::fs::read(folder.path("z3")).expect("a build"), vec![0]].concat();
    std::fs::copy(folder.path("z3"), folder.path("rebuilt")).expect("an executable");
    folder.write("rebuilt", rebuilt);
    std::fs::rename(folder.path("rebuilt"), folder.path("z3")).expect("a build");
    let third = folder.run(&format!("{fuzz} --seeds b.smt2 --out nights/3"));
    has(&third, &["1 with a cause already found", "not fixed yet: 1 known defect"]);
}
