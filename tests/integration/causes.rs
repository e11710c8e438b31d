//! One defect per cause, and where the solver is stuck: on copies of Z3 with planted causes.

use std::process::Command;
use std::time::Duration;

use serde_json::Value;

use crate::support::folder::{Folder, has};
use crate::support::timing::{limit_for, option};

const SPECIFICATION: &str = r#"title = "Two plants"
plants = [
  { function = "seq_rewriter::mk_str_itos", returns = 5, generator = "strings" },
  { function = "seq_rewriter::mk_str_stoi", returns = 5, generator = "strings" },
]
scale.tiny = { solver = "z3@5.4.2", budget = "200ms", arms = ["all-strings"] }
"#;
const SOLVERS: &str = "--target planted/all-strings/z3 --reference z3@5.4.2";
const FROM_INT: [&str; 2] = [
    r#"(assert (distinct (str.prefixof a (str.from_int 7)) (str.prefixof a "7")))"#,
    r#"(assert (distinct (str.prefixof (str.from_int 17) a) (str.prefixof "17" a)))"#,
];
const TO_INT: &str = r#"(assert (= (str.to_int (str.++ b "a")) 0))"#;

fn script(assertions: &str) -> String {
    format!(
        "(set-logic QF_S)(declare-const a String)(declare-const b String){assertions}(check-sat)"
    )
}

fn limit() -> String {
    option(limit_for("z3@5.4.2", &script(TO_INT), Duration::from_secs(1)))
}

/// A folder with the Z3 of this specification.
fn planted_in(specification: &str) -> Folder {
    let folder = Folder::new("", &["z3@5.4.2", "cvc5", "cvc4@1.8", "z3str3"]);
    folder.write("plants.toml", specification);
    let table = folder.run("experiment run plants.toml --scale tiny --out planted");
    has(&table, &["| `all-strings` | 0 | 0 |"]);
    folder
}

/// A folder with this script, and a Z3 that lacks one rewrite each of arrays, bit-vectors and
/// strings. A script of one theory meets only one of them, so tests can share the copy.
fn planted_in_three_theories(script: &str) -> Folder {
    let folder = Folder::shared("three-plants", || {
        let others = r#"array_rewriter::mk_store_core", returns = 5, generator = "strings" },
  { function = "bv_rewriter::mk_bv_rotate_left"#;
        planted_in(&SPECIFICATION.replace("seq_rewriter::mk_str_itos", others))
    });

    folder.write("a.smt2", script);
    folder
}

/// A folder with the two plants, and with scripts of these assertions in `in/`.
fn planted(scripts: &[&str]) -> Folder {
    let folder = planted_in(SPECIFICATION);
    for (number, assertions) in scripts.iter().enumerate() {
        folder.write(&format!("in/{number}.smt2"), script(assertions));
    }
    folder
}

#[test]
#[ignore = "a long check"]
fn a_script_with_two_planted_causes_gives_both_and_every_count_agrees() {
    let folder = planted(&[FROM_INT[1], &format!("{}{TO_INT}", FROM_INT[0])]);
    let limit = limit();
    let fuzz = format!(
        "fuzz {SOLVERS} --limit {limit} --confirm-limit {limit} --seeds in --pop 2 --generations \
         0 --no-hunt"
    );
    folder.run(&format!("{fuzz} --no-confirm --out run"));
    folder.run("triage run --out run/triage --no-explain --limit 900ms --budget 1ms");
    let other = folder.read("run/triage/defects.jsonl");
    let triage = folder.json("triage run --out run/triage --no-explain");
    assert_eq!(
        folder.read("run/triage-1/defects.jsonl"),
        other,
        "a triage with other options is kept"
    );
    let defects = triage["defects"].as_array().expect("a list");
    let mut causes: Vec<_> = defects
        .iter()
        .map(|it| format!("{} {}", it["cause"]["summary"], it["severity"]["members"]))
        .collect();
    causes.sort();
    assert_eq!(
        causes,
        ["\"a missing rewrite of `str.from_int`\" 2", "\"a missing rewrite of `str.to_int`\" 1"]
    );
    for file in [
        "001/reduced.smt2",
        "002/reduced.smt2",
        "001/report.md",
        "002/issue.md",
        "002/flamegraph.svg",
    ] {
        assert_eq!(
            folder.read(&format!("run/defects/{file}")),
            folder.read(&format!("run/triage/clusters/{file}"))
        );
    }
    let issues = folder.read("run/defects/001/issue.md") + &folder.read("run/defects/002/issue.md");
    assert!(issues.contains("; the reference simplifies it to\n(- 1)"), "{issues}");
    let summary: Value = serde_json::from_str(&folder.read("run/summary.json")).expect("JSON");
    let replayed = folder.json("fuzz --replay run --out again");
    for count in [
        &summary["defects"],
        &folder.json("status run")["runs"][0]["confirmed"],
        &replayed["defects"],
        &folder.json("status run again")["confirmed"],
    ] {
        assert_eq!(count, 2);
    }
    folder.run("report run again --out page");
    assert!(
        folder.read("page/report.html").contains("has 2 confirmed performance defects;"),
        "two runs have each cause once"
    );
    assert_eq!(
        folder.json(&format!("{fuzz} --known run/triage --fail-on-defect --out next"))["defects"],
        0
    );
}

#[test]
#[ignore = "a long check"]
fn the_search_aims_at_the_rewrites_that_the_target_has_lost() {
    let folder = planted(&[]);
    // With more jobs, so few generations would end before the first probes are built.
    let size = format!("--limit {} --pop 4 --generations 2 --jobs 1", limit());
    folder.run(&format!("fuzz {SOLVERS} {size} --no-confirm --no-hunt --out run"));
    folder.run("fuzz --resume run --generations 4 --jobs 1 --no-triage --no-hunt");
    folder.run("fuzz --replay run --out again");
    let [run, again] = ["run", "again"].map(|run| folder.read(&format!("{run}/evaluations.csv")));
    let probes: Vec<&str> = run.lines().filter(|row| row.contains(",probe,")).collect();
    assert!(
        !probes.is_empty() && probes.iter().all(|row| !row.contains(",sat,")) && run == again,
        "{run}"
    );
}

#[test]
fn a_quick_seed_with_a_lost_rewrite_of_arrays_gives_slow_probes() {
    let seed = "(declare-const m (Array Int Int))(declare-const n (Array Int Int))\
                (assert (= n (store m 0 (select m 0))))(check-sat)";
    let folder = planted_in_three_theories(seed);
    let size = format!("--limit {} --pop 4 --generations 1 --jobs 1", limit());
    folder.run(&format!(
        "fuzz {SOLVERS} --generator seeds --seeds a.smt2 {size} --no-confirm --no-hunt --out run"
    ));
    let rows = folder.read("run/evaluations.csv");
    let is_candidate = |row: &str| row.contains(",probe,,timeout,") && row.contains(",unsat,");
    assert!(rows.lines().any(is_candidate), "{rows}");
    has(
        &folder.read("run/summary.md"),
        &["differs from the reference's in `array_rewriter::mk_store_core`, `bv_", "`, `seq_"],
    );
}

#[test]
fn a_build_that_gives_up_on_two_operators_because_of_one_function_has_one_defect() {
    let rotation = |side| {
        format!(
            "(declare-const a (_ BitVec 8))(assert (bvult ((_ rotate_{side} 1) a) (bvmul a a)))\
             (check-sat)"
        )
    };
    let folder = planted_in_three_theories(&rotation("left"));
    folder.write("b.smt2", rotation("right"));
    let options = format!("{SOLVERS} --limit {} --no-explain", limit());
    let triage = |rest| folder.json(&format!("triage {options} {rest}"))["defects"].take();

    triage("a.smt2 --out both");
    assert_eq!(triage("b.smt2 --known both --out right").as_array().map(Vec::len), Some(0));

    // The first triage goes on, so its script is not reduced again.
    let both = triage("a.smt2 b.smt2 --out both");
    assert_eq!(both.as_array().map(Vec::len), Some(1), "{both}");
    assert_eq!(
        [&both[0]["kind"], &both[0]["cause"]["changed_function"]],
        ["gives-up", "bv_rewriter::mk_bv_rotate_left"]
    );
    assert_eq!(both[0]["severity"]["members"], 2);
    has(
        &folder.read("both/clusters/001/report.md"),
        &["reason for `unknown` is `operator rotate_"],
    );
    has(
        &folder.read("both/clusters/001/issue.md"),
        &["you must simplify", "has the same version number, and fails"],
    );
}

#[test]
fn a_binary_with_symbols_names_its_loop_and_a_stripped_one_has_counters() {
    let folder = planted_in_three_theories(&script(TO_INT));
    let explain = || {
        folder.json(&format!("explain a.smt2 {SOLVERS} --limit 400ms --budget 1s"))["stuck"].clone()
    };
    let stuck = explain();
    assert!(
        stuck["functions"].to_string().contains("smt::")
            && stuck["functions"][0]["reference_share"].is_number(),
        "{stuck}"
    );
    assert!(
        Command::new("strip")
            .arg(folder.path("planted/all-strings/z3"))
            .status()
            .expect("binutils")
            .success()
    );
    let stuck = explain();
    assert!(
        stuck["not_sampled"].to_string().contains("stripped") && stuck["counters"][0].is_object(),
        "{stuck}"
    );
}
