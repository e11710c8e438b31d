//! `regress`, `bisect`, `export` and the nightly job, on releases of Z3 and on copies with planted
//! causes.

use std::process::Command;
use std::time::Duration;

use crate::support::folder::{Folder, has};
use crate::support::timing::{limit_for, option};

const HEAD: &str = "(set-logic QF_S)(declare-const a String)(declare-const b String)";
/// Z3 5.4.2 answers it, and 5.5.0 does not.
const REGRESSION: &str = "(assert (= (str.indexof a b 2) (str.len a)))";
/// Each is slow without one of the two rewrites.
const WITNESSES: [&str; 2] = [
    r#"(assert (distinct (str.prefixof a (str.from_int 7)) (str.prefixof a "7")))"#,
    r#"(assert (= (str.to_int (str.++ b "a")) 0))"#,
];
const PLANTS: [&str; 2] = ["mk_str_itos", "mk_str_stoi"];

/// A folder with the witnesses in `in/`, and with Z3s that have no, one and two plants as `z0`,
/// `z1` and `z2`.
fn planted() -> Folder {
    let folder = Folder::new("", &["z3@5.4.2", "cvc5", "cvc4@1.8"]);
    folder.link("z0", "z3@5.4.2");
    let plants = PLANTS
        .map(|it| {
            format!("{{ function = 'seq_rewriter::{it}', returns = 5, generator = 'strings' }}")
        })
        .join(",");
    let arms = [PLANTS[0], "all-strings"];
    folder.write(
        "plants.toml",
        format!(
            "title = 'Plants'\nplants = [{plants}]\n\
             scale.tiny = {{ solver = 'z3@5.4.2', budget = '200ms', arms = {arms:?} }}"
        ),
    );
    folder.run("experiment run plants.toml --scale tiny --out planted");
    for ((count, witness), arm) in (1..).zip(WITNESSES).zip(arms) {
        std::fs::rename(
            folder.path(&format!("planted/{arm}/z3")),
            folder.path(&format!("z{count}")),
        )
        .expect("a copy");
        folder.write(&format!("in/{count}.smt2"), format!("{HEAD}{witness}(check-sat)"));
    }
    folder
}

/// A limit at which Z3 5.4.2 is quick on all these assertions.
fn limit(assertions: &[&str]) -> String {
    let of = |it| limit_for("z3@5.4.2", &format!("{HEAD}{it}(check-sat)"), Duration::from_secs(1));
    option(assertions.iter().map(of).max().expect("a script"))
}

fn git(folder: &Folder, words: &str) -> String {
    let identity =
        ["-c", "user.name=Test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false"];
    let output = Command::new("git")
        .current_dir(folder.path("repo"))
        .args(identity)
        .args(words.split(' '))
        .output()
        .expect("git");
    assert!(output.status.success(), "{output:?}");
    String::from_utf8_lossy(&output.stdout).into_owned()
}

#[test]
fn regress_judges_every_answer_and_has_the_exit_codes_of_git_bisect() {
    let folder = Folder::new(&format!("{HEAD}{REGRESSION}(check-sat)"), &["z3@5.4.2", "z3@5.5.0"]);
    has(&folder.run("regress a.smt2 --target z3@5.4.2"), &["passes 1 of 1"]);
    has(
        &folder.ends(1, "regress a.smt2 --target z3@5.5.0 --limit 300ms --bisect --junit j.xml"),
        &["no answer in 0.3 s"],
    );
    has(&folder.read("j.xml"), &["<failure"]);
    folder
        .write("b.smt2", "; EXPECT: unsat\n; EXPECT: unsat\n(check-sat)(assert false)(check-sat)");
    has(&folder.ends(1, "regress b.smt2 --target z3@5.4.2"), &["sat to query 1", "expected unsat"]);
    folder.write("own/instance.smt2", "(check-sat)");
    folder.write("own/other.smt2", "; COMMAND-LINE: smt.relevancy=0\n; EXPECT: sat\n(check-sat)");
    has(
        &folder.ends(1, "regress own --target z3@5.4.2"),
        &["ERROR", "COMMAND-LINE has smt.relevancy=0"],
    );
    has(&folder.run("regress own --target 'z3@5.4.2 smt.relevancy=0'"), &["passes 2 of 2"]);
    for (code, line) in [
        (3, "a.smt2 --target ./none"),
        (125, "a.smt2 --target ./none --bisect"),
        (2, "none --target z3@5.4.2"),
        (128, "a.smt2 --target z3@5.4.2 --limt 1s --bisect"),
        (128, "none --target z3@5.4.2 --bisect"),
    ] {
        folder.ends(code, &format!("regress {line}"));
    }
}

#[test]
fn an_exported_test_fails_from_the_release_that_bisect_names() {
    let folder = Folder::new(
        &format!("{HEAD}{REGRESSION}(check-sat)"),
        &["z3@5.4.2", "z3@5.5.0", "cvc5", "cvc4@1.8"],
    );
    let limit = limit(&[REGRESSION]);
    for format in ["z3", "cvc5"] {
        let said =
            folder.run(&format!("export a.smt2 --limit {limit} --format {format} --out {format}"));
        let name = said.split(".smt2").next().expect("a name");
        if format == "z3" {
            assert_eq!(folder.read(&format!("{name}.expected.out")), "sat\n");
        } else {
            assert!(
                folder
                    .read(&format!("{name}.smt2"))
                    .starts_with("; EXPECT: sat\n(set-logic QF_SLIA)\n")
            );
        }
        folder.run(&format!("regress {format} --target z3@5.4.2"));
    }
    assert_eq!(
        folder.json(&format!("bisect z3 --good z3@5.4.2 --bad z3@5.5.0 --limit {limit}"))["tests"]
            [0]["first_bad"],
        "z3@5.5.0"
    );
}

#[test]
fn an_exported_test_limits_the_work_so_that_the_bad_release_fails_it_however_long_a_suite_waits() {
    let folder = Folder::new(&format!("{HEAD}{REGRESSION}(check-sat)"), &["z3@5.4.2", "z3@5.5.0"]);
    let export = "export a.smt2 --format z3 --reference z3@5.4.2";
    assert!(!folder.run(&format!("{export} --target z3@5.5.0 --out tests")).contains("warning"));
    has(&folder.ends(1, "regress tests --target z3@5.5.0 --limit 1m"), &["unknown"]);
    folder.run("regress tests --target z3@5.4.2");
    has(&folder.run(&format!("{export} --target z3@5.4.2 --out idle")), &["guards nothing"]);
    has(
        &folder.ends(2, "export a.smt2 --format cvc5 --reference z3@5.4.2 --out other"),
        &["no version of cvc5"],
    );
}

#[test]
fn bisect_marks_a_merge_and_refuses_a_clone_that_lacks_objects() {
    let folder = Folder::new(&format!("{HEAD}{REGRESSION}(check-sat)"), &["z3@5.4.2", "z3@5.5.0"]);
    folder.link("good", "z3@5.4.2");
    folder.link("bad", "z3@5.5.0");
    let commit = |solver: &str| {
        folder.write("repo/build", format!("ln -s '{}' z3", folder.path(solver).display()));
        git(&folder, "add .");
        git(&folder, &format!("commit -m {solver}"));
    };
    folder.write("repo/build", "");
    git(&folder, "init -b main");
    commit("good");
    git(&folder, "checkout -b side");
    commit("bad");
    git(&folder, "checkout main");
    git(&folder, "merge --no-ff -m joined side");
    let limit = limit(&[REGRESSION]);
    let bisect = format!(
        "bisect a.smt2 --limit {limit} --good HEAD~1 --bad HEAD --build 'sh build' --target z3 \
         --work work"
    );
    has(&folder.run(&format!("{bisect} --repo repo")), &["(joined); it is a merge"]);
    git(&folder, "config uploadpack.allowFilter true");
    for (name, option, hint) in [
        ("shallow", "--depth=1", "--unshallow"),
        ("partial", "--filter=blob:none", "without --filter"),
    ] {
        git(&folder, &format!("clone {option} file://{} ../{name}", folder.path("repo").display()));
        has(&folder.ends(2, &format!("{bisect} --repo {name}")), &[hint]);
    }
}

#[test]
#[ignore = "a long check"]
fn a_night_fails_only_for_a_new_cause_and_bisect_names_its_commit() {
    let folder = planted();
    std::fs::create_dir(folder.path("nights")).expect("a folder");
    let limit = limit(&WITNESSES);
    let fuzz = format!(
        "fuzz --reference z3@5.4.2 --limit {limit} --confirm-limit {limit} --seeds in --pop 2 \
         --generations 0 --no-triage --no-hunt --known nights --fail-on-regression"
    );
    for (night, (target, code, summary)) in [
        ("z1", 1, "New defect 001: a missing rewrite of `str.from_int`"),
        ("z1", 0, "still fails"),
        ("z2", 1, "New defect 001: a missing rewrite of `str.to_int`"),
        ("z0", 0, "**fixed**"),
    ]
    .into_iter()
    .enumerate()
    {
        folder.ends(code, &format!("{fuzz} --target ./{target} --out nights/{night}"));
        has(
            &folder.read(&format!("nights/{night}/summary.md")),
            &[summary, &format!("# {code} new defect")],
        );
        assert_eq!(
            folder.read(&format!("nights/{night}/junit.xml")).contains("<failure"),
            code == 1
        );
    }

    has(
        &folder.ends(1, &format!("{fuzz} --target ./z1 --out nights/4")),
        &["fails again: defect 001 of nights/0"],
    );
    has(
        &folder.read("nights/4/summary.md"),
        &["1 fixed defect back", "; returned/001.smt2\n", "str.from_int"],
    );
    has(
        &folder.ends(1, &format!("regress nights/4 --target ./z1 --limit {limit}")),
        &["FAIL  nights/4/returned/001"],
    );
    folder.run(&format!("{fuzz} --target ./z1 --out nights/5"));

    folder.write("repo/build", "");
    git(&folder, "init");
    for (number, solver) in
        ["z0", "z0", "z1", "z1", "missing", "z1", "z2", "z2"].into_iter().enumerate()
    {
        folder.write("repo/build", format!("cp '{}' z3 # {number}", folder.path(solver).display()));
        git(&folder, "add .");
        git(&folder, &format!("commit -m change-{number}"));
    }
    folder.write("repo/build", "not committed");
    let bisect = "bisect nights --repo repo --good HEAD~7 --bad HEAD --build 'sh build' --target \
                  z3 --work work";
    has(&folder.run(bisect), &["skipped: the build failed"]);
    has(&folder.read("nights/0/defects/001/report.md"), &["change-2"]);
    has(&folder.read("nights/2/defects/001/report.md"), &["change-6"]);
    assert_eq!(folder.json(bisect)["builds"], 0);
    assert_eq!(
        (folder.read("repo/build"), git(&folder, "status --short")),
        ("not committed".into(), " M build\n".into())
    );
}

#[test]
#[ignore = "a long check"]
fn against_an_older_release_a_second_plant_in_the_string_solver_fails_the_next_night() {
    let folder = planted();
    folder.link("older", "z3@5.4.1");
    std::fs::create_dir(folder.path("nights")).expect("a folder");
    let limit = limit(&WITNESSES);
    let fuzz = format!(
        "fuzz --reference ./older --limit {limit} --confirm-limit {limit} --seeds in --pop 2 \
         --generations 0 --no-triage --no-hunt --known nights --fail-on-regression"
    );

    for (night, operator) in [(1, "str.from_int"), (2, "str.to_int")] {
        folder.ends(1, &format!("{fuzz} --target ./z{night} --out nights/{night}"));
        has(
            &folder.read(&format!("nights/{night}/summary.md")),
            &["# 1 new defect", &format!("a missing rewrite of `{operator}`"), "5.4.1 → 5.4.2"],
        );
    }
}

#[test]
#[ignore = "a long check"]
fn all_theories_get_their_turn_and_the_run_can_be_replayed() {
    let folder = Folder::new("", &["z3@5.4.2", "cvc5@1.4.2"]);
    folder.run(
        "fuzz --generator all --target z3@5.4.2 --reference cvc5@1.4.2 --limit 200ms \
         --generations 1 --no-hunt --no-learn --no-confirm --out run",
    );
    folder.run("fuzz --resume run --generations 2");
    let rows = folder.read("run/evaluations.csv");
    has(
        &rows,
        &[
            "qf-nia",
            "qf-lra",
            "qf-fp",
            "qf-ax",
            "datatypes",
            "sequences",
            "uflia",
            "incremental",
            "strings",
            "qf-bv",
        ],
    );
    folder.run("fuzz --replay run --out again");
    assert_eq!(folder.read("again/evaluations.csv"), rows);
}

#[test]
fn a_version_that_says_unknown_has_a_regression() {
    let script = "(declare-const a Int)(declare-const b (Seq Int))\
                  (assert (not (seq.contains b (seq.++ b (seq.extract b 1 a)))))(check-sat)";
    let folder = Folder::new(script, &["z3@5.4.2", "z3@5.5.0", "cvc5@1.4.2"]);
    let limit = option(limit_for("z3@5.4.2", script, Duration::from_secs(2)));
    folder.run(&format!(
        "triage a.smt2 --target z3@5.5.0 --reference z3@5.4.2 --limit {limit} --confirm-limit \
         {limit} --out out"
    ));
    has(&folder.read("out/clusters/001/report.json"), &[r#""kind": "gives-up""#]);
    has(&folder.ends(1, "regress out --target z3@5.5.0"), &["unknown"]);
    folder.run("regress out --target z3@5.4.2");
}

#[test]
fn a_large_query_is_cut_to_its_unsat_core_in_three_steps() {
    let axiom = |n| {
        format!(
            "(declare-fun f{n} (Int) Int)\
             (assert (forall ((x Int)) (! (> (f{n} x) {n}) :pattern ((f{n} x)))))"
        )
    };
    let queries = "(push 1)(assert (< (f1 0) 0))(check-sat)(pop 1)\
                   (assert (< (+ (f7 0) (f150 0) (f299 0)) 0))(check-sat)";
    let folder = Folder::new(
        &((0..300).map(axiom).collect::<String>() + "(set-info :status unsat)" + queries),
        &["z3@5.4.2", "cvc5@1.4.2"],
    );
    folder.run(
        "reduce a.smt2 --keep result --target z3@5.4.2 --reference cvc5@1.4.2 --max-tests 3 --out \
         b.smt2",
    );
    let reduced = folder.read("b.smt2");
    assert_eq!(
        (reduced.matches("(assert").count(), reduced.matches("(check-sat").count()),
        (4, 1),
        "{reduced}"
    );
}
