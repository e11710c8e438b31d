//! `compare` on real solvers: verdicts, causes, files, and what a second comparison costs.

use std::time::Duration;

use serde_json::Value;

use crate::support::folder::{Folder, has};
use crate::support::installed::solver;
use crate::support::regressions::{GIVES_UP_ON_STRINGS, SLOW};
use crate::support::shell_solver::solver_that;
use crate::support::timing::{ample_for, option, users_limit_for, with_enough_time};

const EASY: &str = "(declare-const p Bool)(assert p)(check-sat)(get-model)";
const UNSATISFIABLE: &str = "(assert false)(check-sat)(get-model)";
const HOSTILE_NAME: &str = "=1+1 <img src=x>";

const UPGRADE: &str = "--target z3@5.5.0 --reference z3@5.4.2";
const ONLY_SEARCH: &str = "--evaluations 1 --no-triage --no-hunt --no-confirm --out run";

/// A folder with these scripts below `q`, and the option for a limit in which 5.4.2 answers all.
fn folder_with(scripts: &[(&str, &str)]) -> (Folder, String) {
    let folder = Folder::new("", &["z3@5.4.2", "z3@5.5.0"]);
    for (name, script) in scripts {
        folder.write(&format!("q/{name}.smt2"), script);
    }

    let limit = Duration::from_millis(500).max(4 * ample_for(&solver("z3@5.4.2"), SLOW));
    (folder, format!("--limit {}", option(limit)))
}

fn find<'a>(compared: &'a Value, name: &str) -> &'a Value {
    let queries = compared["queries"].as_array().expect("a list");
    queries.iter().find(|it| it["name"] == name).unwrap_or_else(|| panic!("{name}: {compared}"))
}

fn count_runs(folder: &Folder, out: &str) -> usize {
    folder.read(&format!("{out}/runs.jsonl")).matches("\"key\"").count()
}

#[test]
fn each_query_gets_its_verdict_and_names_stay_text() {
    let later_query = format!("(check-sat)(push 1){SLOW}(pop 1)(check-sat)");
    let (folder, limit) = folder_with(&[
        (HOSTILE_NAME, GIVES_UP_ON_STRINGS),
        ("log", &later_query),
        ("easy", EASY),
        ("no model", UNSATISFIABLE),
        ("typo", "(assert sise)(check-sat)"),
    ]);

    let compared = folder.json(&format!("compare q {UPGRADE} {limit} --no-triage"));
    let verdicts =
        [HOSTILE_NAME, "log", "easy", "no model"].map(|it| &find(&compared, it)["verdict"]);
    assert_eq!(verdicts, ["lost", "lost", "same", "same"], "{compared}");
    assert_eq!(find(&compared, "log")["detail"], "check-sat 2 of 3");
    assert_eq!([&compared["target"]["solved"], &compared["reference"]["solved"]], [2, 4]);
    has(&compared["left_out"].to_string(), &["typo.smt2:1", "sise"]);

    has(&folder.read("compared/compare.csv"), &["\n'=1+1 <img src=x>,lost,unknown,"]);
    let summary = folder.read("compared/compare.md");
    assert!(summary.contains("## 2 regressions") && !summary.contains("img"), "{summary}");
    let page = folder.read("compared/compare.html");
    has(&page, &["=1+1 &lt;img src=x&gt;", "id=\"scatter\"", "id=\"cdf\"", "class=\"sortable\""]);
    assert!(!page.contains("<img"));

    // The other direction needs no new run.
    let runs = count_runs(&folder, "compared");
    let downgrade = format!("compare q --target z3@5.4.2 --reference z3@5.5.0 {limit}");
    let said = folder.ends(5, &format!("{downgrade} --fail-on-regression"));
    has(&said, &["|    0 |      0 |    2 |      0 |   2 |", "next: mulstringfuzz fuzz"]);
    assert_eq!(count_runs(&folder, "compared"), runs);
}

#[test]
fn offers_lead_to_the_cause_of_losses_which_are_no_regressions_once_they_are_known() {
    let spare = format!("(declare-const spare Int)(assert (> spare 7)){GIVES_UP_ON_STRINGS}");
    let (folder, limit) = folder_with(&[("a query", &spare), ("copy", &spare), ("easy", EASY)]);
    let compare = format!("compare q {UPGRADE} {limit}");
    let offered = |said: &str| {
        let offer = said.lines().find_map(|line| line.strip_prefix("next: mulstringfuzz "));
        offer.expect("an offer").to_owned()
    };

    let said = folder.run(&format!("{compare} --no-triage --budget 1ms -o 'my out'"));
    has(&said, &["| unsettled |", "Not finished"]);

    let said = folder.run(&offered(&said).replace("--budget 1ms", ""));
    has(&said, &["## 2 regressions", "`a query`"]);

    let said = folder.ends(1, &format!("{} --fail-on-regression", offered(&said)));
    has(&said, &["## 1 cause", "| 001 | 2 | ", "5.4.2 → 5.5.0"]);
    let compared: Value = serde_json::from_str(&folder.read("my out/compare.json")).expect("JSON");
    let change = &compared["changes"][0];
    assert!(!change["example"].to_string().contains('7'), "{change}");
    let report = change["report"].as_str().expect("a path");
    assert!(folder.path("my out").join(report).is_file());

    // This variant sets no breakpoints, which would take seconds.
    let small = format!("--variant diverse {ONLY_SEARCH}");
    folder.run(&offered(&said).replace("--budget 10m", &small));
    has(&folder.read("run/evaluations.csv"), &["a query.smt2"]);

    // The same file is known by its text, and another one by its cause.
    folder.write("q/other.smt2", GIVES_UP_ON_STRINGS);
    let knowing = format!("{compare} --fail-on-regression --known 'my out'");
    has(&folder.run(&format!("{knowing} --out second")), &["Known already: 3 regressions"]);
    has(&folder.ends(2, &format!("{knowing} --out 'my out'")), &["is also --out"]);
}

#[test]
fn an_option_that_restores_a_loss_is_tried_on_all_queries() {
    let script = "(set-logic QF_NIA)(declare-const a Int)(assert (not ((_ divisible 2) (div a 0))))\
                  (assert ((_ divisible 2) (div 0 0)))(check-sat)";
    let folder = Folder::new(script, &["cvc5@1.3.2", "cvc5@1.4.2"]);
    folder.write("easy.smt2", EASY);
    let limit = option(users_limit_for("cvc5@1.3.2", script));

    let solvers = "--target cvc5@1.4.2 --reference cvc5@1.3.2";
    let compared = folder.json(&format!("compare a.smt2 easy.smt2 {solvers} --limit {limit}"));
    let effect = &compared["options"][0];
    assert_eq!(effect["option"], "--sat-solver=minisat", "{compared}");
    assert_eq!([&effect["restored"], &effect["others"]["same"]], [1, 1], "{effect}");
}

#[test]
fn an_unfinished_comparison_replaces_no_finished_one() {
    let (folder, limit) = folder_with(&[("lost", GIVES_UP_ON_STRINGS)]);
    let compare = format!("compare q {UPGRADE} {limit} --no-triage --fail-on-regression");
    folder.ends(1, &compare);
    let finished = folder.read("compared/compare.json");

    has(&folder.ends(1, &format!("{compare} --budget 1ms")), &["keeps its result"]);
    assert_eq!(folder.read("compared/compare.json"), finished);

    // The folder must not seem to hold the result of other queries.
    folder.write("q/new.smt2", EASY);
    has(&folder.ends(5, &format!("{compare} --budget 1ms")), &["kept in compared/earlier-1"]);
    assert_eq!(folder.read("compared/earlier-1/compare.json"), finished);
    has(&folder.read("compared/compare.md"), &["on 2 queries", "Not finished"]);
    has(&folder.run(&format!("{compare} --known compared/earlier-1")), &["Known already: 1"]);
}

#[test]
fn an_option_that_the_new_version_lacks_is_a_regression_and_stands_in_every_file() {
    let (folder, limit) =
        folder_with(&[("old", &format!("(set-option :smt.seq.split_w_len false){EASY}"))]);

    let said = folder.ends(1, &format!("compare q {UPGRADE} {limit} --fail-on-regression"));
    has(
        &said,
        &["| `old` | refused |", "does not accept :smt.seq.split_w_len; without that: same"],
    );

    let downgrade = format!("compare q --target z3@5.4.2 --reference z3@5.5.0 {limit} -o back");
    folder.run(&format!("{downgrade} --fail-on-regression"));
    for ending in ["md", "csv", "json", "html"] {
        has(&folder.read(&format!("back/compare.{ending}")), &[":smt.seq.split_w_len"]);
    }
    for command in ["matrix q --solver z3@5.5.0 --json", "regress q --target z3@5.5.0 --json"] {
        has(&folder.run(command), &["does not accept: :smt.seq.split_w_len"]);
    }
}

#[test]
fn another_optimum_is_a_regression_unless_the_reference_is_proven_wrong() {
    // Z3 4.15.3 says that the largest `fee` is 0.
    let script = "(set-option :opt.priority box)(declare-const fee Real)(declare-const b Real)\
                  (assert (< fee 5))(maximize fee)(maximize b)(check-sat)";
    let folder = Folder::new(script, &["z3@4.15.3", "z3@4.8.10"]);
    let compare = |code, target, reference| {
        let solvers = format!("--target z3@{target} --reference z3@{reference}");
        folder.ends(code, &format!("compare a.smt2 {solvers} --fail-on-regression"))
    };

    let optima = "the optimum of fee is 0 against 5 - epsilon; z3@4.15.3 gives a wrong optimum";
    has(&compare(1, "4.15.3", "4.8.10"), &["| `a` | opposite |", optima]);
    assert!(!folder.read("compared/compare.md").contains("fee"));
    has(&compare(0, "4.8.10", "4.15.3"), &["z3@4.15.3 gives a wrong optimum"]);

    let matrix = folder.run("matrix a.smt2 --solver z3@4.8.10 --solver z3@4.15.3");
    has(&matrix, &["contradict each other", "the optimum of fee is 0"]);
}

#[test]
fn a_wrong_answer_is_no_win() {
    let script = "(declare-const n Int)(assert (= (* 2 n) 246912))(check-sat)";
    let folder = Folder::new(script, &["z3@5.5.0"]);
    // No release is known to be wrong where another gives up.
    let solvers = [("liar", "echo unsat"), ("unsure", "echo unknown")];
    folder.write("own.toml", solvers.map(|it| solver_that(&folder.path(""), it.0, it.1)).concat());
    let compare = |target| {
        let solvers = format!("--profiles own.toml --target {target} --reference unsure");
        folder.json(&format!("compare a.smt2 {solvers} --no-triage"))
    };

    let wrong = compare("liar");
    assert_eq!([&wrong["counts"]["wrong"], &wrong["target"]["solved"]], [1, 0], "{wrong}");
    assert_eq!(find(&wrong, "a")["regression"], true);

    let right = compare("z3@5.5.0");
    assert_eq!(find(&right, "a")["verdict"], "won");
    assert_eq!(find(&right, "a")["check"]["result"], "verified");
}

#[test]
fn a_proof_that_another_solver_loses_gets_its_option_and_stays_a_proof() {
    let script = "(set-logic ALL)(declare-const cells (Array (_ BitVec 24) (_ BitVec 4)))\
                  (declare-const j (_ BitVec 12))\
                  (assert (forall ((i (_ BitVec 12))) \
                  (= #x1 (select cells (bvadd #x000003 ((_ zero_extend 12) i))))))\
                  (assert (= #x2 (select cells (bvadd #x000003 ((_ zero_extend 12) j)))))\
                  (check-sat)";
    let folder = Folder::new(script, &["cvc5@1.4.2", "z3@5.5.0"]);
    folder.write("easy.smt2", EASY);
    let limit = option(users_limit_for("z3@5.5.0", script));

    let solvers = "--target cvc5@1.4.2 --reference z3@5.5.0";
    let compared = folder.json(&format!("compare a.smt2 easy.smt2 {solvers} --limit {limit}"));
    let cure = &find(&compared, "a")["cure"];
    assert_eq!([&cure["option"], &cure["run"]["result"]], ["--enum-inst", "unsat"]);
    has(&folder.read("compared/compare.md"), &["## Cures", "restores 1 of the 1"]);

    // The option is tried on all queries.
    let effect = &compared["options"][0];
    assert_eq!(effect["option"], "--enum-inst", "{compared}");
    assert_eq!([&effect["restored"], &effect["others"]["same"]], [1, 1], "{effect}");

    let report = folder.read("compared/triage/clusters/001/report.md");
    assert!(report.contains("unsat") && !report.contains("QF_"), "{report}");
}

#[test]
fn an_error_names_the_users_line_and_the_offer_a_file_that_has_a_query() {
    let script = "; two scripts\n(assert true)(check-sat)(exit)\n\n(assert true)\n\n\
                  (assert\n  (= \"a\" \"b\"))\n(check-sat)";
    let folder = Folder::new(script, &["bitwuzla", "z3@5.5.0"]);
    folder.write("idle.smt2", "(declare-const p Bool)");

    let said = folder.run("compare idle.smt2 a.smt2 --target bitwuzla --reference z3@5.5.0");
    has(&said, &["a.smt2:6: ", "skipped idle.smt2: it has no check-sat", "--seeds a.smt2"]);
    assert!(!said.contains("instance.smt2"), "{said}");
}

#[test]
fn an_opposite_answer_is_a_regression_unless_the_reference_is_proven_wrong() {
    let script = "(declare-const n Int)(assert (> n 3))(check-sat)";
    let (folder, limit) = folder_with(&[("wrong", script)]);
    // No release is known to be wrong on so small a script.
    folder.write("own.toml", solver_that(&folder.path(""), "liar", "echo unsat"));
    let compare = format!("compare q --profiles own.toml {limit} --fail-on-regression");

    let said = folder.ends(1, &format!("{compare} --target liar --reference z3@5.5.0"));
    has(&said, &["| `wrong` | opposite | unsat", "is wrong", "finding.md"]);
    folder.run(&format!("{compare} --target z3@5.5.0 --reference liar"));
}

#[test]
fn a_solver_behind_a_wrapper_runs_again_in_a_second_comparison() {
    let (folder, limit) = folder_with(&[("easy", "(assert true)(check-sat)")]);
    let answer = folder.path("answer");
    let does = format!("cat '{}'", answer.display());
    folder.write("own.toml", solver_that(&folder.path(""), "wrapped", &does));
    let compare = format!(
        "compare q --profiles own.toml --target wrapped --reference z3@5.5.0 {limit} --no-triage"
    );

    for (answer, verdict) in [("sat", "same"), ("unknown", "lost")] {
        folder.write("answer", answer);
        assert_eq!(find(&folder.json(&compare), "easy")["verdict"], verdict);
    }

    // A known loss does not cover a wrong answer.
    let checking = format!("{compare} --known compared --out next --fail-on-regression");
    folder.run(&checking);
    folder.write("answer", "unsat");
    folder.ends(1, &checking);
}

#[test]
fn bad_input_is_refused_with_its_cause() {
    let (folder, _) = folder_with(&[("easy", EASY)]);
    folder.write("empty/notes.txt", "");
    folder.write("broken/a.smt2", "(assert");

    for (arguments, cause) in [
        (format!("empty {UPGRADE}"), "empty holds no queries"),
        (format!("missing {UPGRADE}"), "cannot read missing"),
        (format!("broken {UPGRADE}"), "no query can be read: broken/a.smt2:1"),
        (format!("q {UPGRADE} --out empty"), "does not hold a comparison"),
        (format!("q {UPGRADE} --known missing"), "cannot read --known missing"),
        ("q --target z3@5.5.0 --reference z3@5.5.0".to_owned(), "are both z3@5.5.0"),
    ] {
        has(&folder.ends(2, &format!("compare {arguments}")), &[cause]);
    }
}

#[test]
fn a_search_first_runs_a_seed_with_its_options_and_later_queries() {
    let seed = format!("(set-option :smt.relevancy 0)(set-option :timeout 9)(check-sat){SLOW}");
    let (folder, limit) = folder_with(&[("log", &seed)]);

    // Without a fork server a search sets no breakpoints, which would take seconds.
    folder.run(&format!(
        "fuzz {UPGRADE} {limit} --generator seeds --seeds q --executor process --no-learn \
         {ONLY_SEARCH}"
    ));
    let candidate = folder.read("run/candidates/001/instance.smt2");
    has(&candidate, &[":smt.relevancy 0", "str.in_re"]);
    assert_eq!(candidate.matches("(check-sat)").count(), 2);
    assert!(!candidate.contains(":timeout"), "{candidate}");
}

#[test]
#[ignore = "a long check"]
fn a_slower_query_gets_a_cause() {
    let script = "(declare-const key String)(assert (= (str.len key) 120))(check-sat)";
    let folder = Folder::new(script, &["z3@4.15.1", "z3@4.15.3"]);
    let compare = "compare a.smt2 --target z3@4.15.3 --reference z3@4.15.1 --limit 1m";

    let compared = with_enough_time(Duration::from_secs(40), |budget| {
        let compared = folder.json(&format!("{compare} --budget {}", option(budget)));
        let change = &compared["changes"][0];
        (compared["stopped"].is_null() || (change.is_object() && change["doubt"].is_null()))
            .then_some(compared)
    });
    assert_eq!(find(&compared, "a")["verdict"], "slower", "{compared}");
    assert_eq!(find(&compared, "a")["change"], 1, "{compared}");
    has(&folder.read("compared/triage/clusters/001/report.json"), &["\"kind\": \"slower\""]);
}

#[test]
fn a_lost_query_gets_a_cause_although_both_solvers_are_stuck_on_a_later_one() {
    let factors = "(declare-const n (_ BitVec 62))\
                   (assert (bvult (_ bv1 62) n))(assert (bvult n (_ bv2305843009213693951 62)))\
                   (assert (= (bvurem (_ bv2305843009213693951 62) n) (_ bv0 62)))(check-sat)";
    let (folder, limit) =
        folder_with(&[("log", &format!("{GIVES_UP_ON_STRINGS}(reset){factors}"))]);

    let compared = folder.json(&format!("compare q {UPGRADE} {limit}"));
    assert_eq!(find(&compared, "log")["detail"], "check-sat 1 of 2", "{compared}");
    assert_eq!(find(&compared, "log")["change"], 1, "{compared}");
}
