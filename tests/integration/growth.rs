//! Defects that grow with size, on real solvers. An exponential law needs no machine of a certain
//! speed.

use std::fmt::Write;
use std::process::{Command, Stdio};

use serde_json::Value;

use crate::support::folder::{Folder, has};
use crate::support::marks::{MARK, assert_no_mark};
use crate::support::timing::wait_until;

const PAIR: &str = "--target cvc5@1.4.2 --reference cvc4";
const SOLVERS: [&str; 2] = ["cvc5@1.4.2", "cvc4"];
/// A size must take a second to count, so longer limits would show nothing more.
const LIMITS: &str = "--limit 1s --confirm-limit 1s";
const FUNCTION: &str = "AssertionPipeline::push_back";

/// cvc5 splits a conjunction without a cache, so it visits each level three times for each visit of
/// the level above.
fn conjunctions(levels: usize) -> String {
    name_conjunctions("p", "t", levels)
}

fn name_conjunctions(flag: &str, stem: &str, levels: usize) -> String {
    let mut script = format!(
        "(set-logic ALL)(declare-const {flag} Bool)(declare-const x Int)(assert (< x 5))\
         (assert (let (({stem}0 {flag}))"
    );
    for level in 0..levels {
        let below = format!("{stem}{level}");
        let _ = write!(script, " (let (({stem}{} (and (and {below} {below}) {below})))", level + 1);
    }
    format!("{script} {stem}{levels}{})) (check-sat)", ")".repeat(levels))
}

fn assert_exponential(growth: &Value) {
    assert_eq!(growth["law"]["kind"], "exponential", "{growth:#}");
    assert_eq!(growth["measure"], "the depth of a term");
    has(growth["function"].as_str().expect("a function"), &[FUNCTION]);

    let example = growth["example"].as_str().expect("an example");
    assert!(example.len() < 300 && !example.contains("(< x 5)"), "{example}");
}

#[test]
#[ignore = "a long check"]
fn a_large_script_gets_its_law_a_program_and_a_regression_test() {
    let folder = Folder::new(&conjunctions(24), &SOLVERS);
    folder.write("b.smt2", conjunctions(22));

    let list = folder.json(&format!("triage a.smt2 b.smt2 {PAIR} --out triaged"));
    let [defect] = &list["defects"].as_array().expect("defects")[..] else { panic!("{list:#}") };
    assert_eq!((&defect["kind"], &defect["answer_verified"]), (&"growth".into(), &true.into()));
    assert_eq!(defect["members"].as_array().map(Vec::len), Some(2));
    assert_exponential(&defect["cause"]["growth"]);

    let issue = folder.read("triaged/clusters/001/issue.md");
    has(&issue, &["That is exponential.", FUNCTION, "```python", "| n | bytes |"]);
    assert!(issue.lines().count() < 75, "{issue}");
    roxmltree::Document::parse(&folder.read("triaged/clusters/001/growth.svg")).expect("a plot");

    let printed = Command::new("python3")
        .arg(folder.path("triaged/clusters/001/grow.py"))
        .arg(defect["cause"]["growth"]["size"].to_string())
        .output()
        .expect("Python");
    assert_eq!(printed.stdout, folder.read("triaged/clusters/001/reduced.smt2").as_bytes());

    has(&folder.ends(1, "regress triaged --target cvc5@1.4.2"), &["no answer"]);
    folder.run("regress triaged --target cvc4");

    let said = folder.run("export triaged --format cvc5 --out exported");
    assert!(!said.contains("guards nothing"), "{said}");

    folder.write("c.smt2", conjunctions(26));
    for (known, out) in [("triaged", "again"), ("triaged/clusters/001/reduced.smt2", "by-file")] {
        let again = folder.json(&format!("triage c.smt2 {PAIR} --known {known} --out {out}"));
        assert_eq!(again["defects"], Value::Array(Vec::new()), "{again:#}");
    }
}

#[test]
#[ignore = "a long check"]
fn a_larger_size_is_confirmed_if_the_target_answers_the_last_one() {
    let folder = Folder::new(&conjunctions(24), &SOLVERS);
    let triage = format!("triage a.smt2 {PAIR} --out out");
    folder.run(&triage);

    // The store now ends with a reduction whose last size is quick, as load can make it.
    let mut store = String::new();
    for line in folder.read("out/defects.jsonl").lines() {
        let mut event: Value = serde_json::from_str(line).expect("JSON");
        let Some(growing) = event.pointer_mut("/fact/1/reduced/form/signature/growing") else {
            let _ = writeln!(store, "{line}");
            continue;
        };

        growing["size"] = 11.into();
        let _ = writeln!(store, "{event}\n\"saved\"");
        break;
    }
    folder.write("out/defects.jsonl", store);
    // The list would show that the store has lost its confirmation.
    std::fs::remove_file(folder.path("out/triage.json")).expect("a list");

    let list = folder.json(&triage);
    let defect = &list["defects"][0];
    assert_eq!(defect["cause"]["growth"]["size"], 22, "{list:#}");
    assert_eq!(defect["confirmed"]["failing"], "slow");
    has(&folder.read("out/clusters/001/issue.md"), &["python3 grow.py 22"]);
}

#[test]
fn an_explanation_has_the_template_and_its_loop_without_the_users_words() {
    let folder = Folder::new("", &SOLVERS);
    folder.write("zqx/zqx.smt2", name_conjunctions("zqxFlag", MARK, 24));

    let explained = folder.json(&format!("explain zqx/zqx.smt2 {PAIR} --limit 1s --out zqx/out"));
    assert_exponential(&explained["template"]);
    assert!(explained["template"]["chain"]["not_counted"].is_null(), "{explained:#}");
    let said = ["## How it grows", "That is exponential.", "recursive |", "## Equivalent forms"];
    has(&folder.read("zqx/out/explanation.md"), &said);

    has(&assert_no_mark(&folder, "zqx/out", false), &["grow.py", "growth.svg"]);
    has(&folder.read("zqx/out/private-grow.py"), &[MARK]);
}

#[test]
fn an_issue_has_the_repeating_pass_a_quick_twin_other_versions_and_none_of_the_users_words() {
    // cvc5 drops the cache of its substitutions after each equation.
    let mut script = "(set-logic QF_UF)(declare-sort ZqxSort 0)\
                      (declare-fun zqxNext (ZqxSort) ZqxSort)(declare-const zqx0 ZqxSort)"
        .to_owned();
    for copy in 0..4096 {
        let next = copy + 1;
        let _ = write!(script, "(declare-const zqx{next} ZqxSort)");
        let _ = write!(script, "(assert (= zqx{next} (zqxNext zqx{copy})))");
    }
    let folder = Folder::new("", &["cvc5@1.4.2", "cvc5@1.4.0", "z3@5.4.1"]);
    folder.write("zqx/zqx.smt2", format!("{script}(check-sat)"));

    // If no template were found, a reduction without a budget would take very long.
    let solvers = "--target cvc5@1.4.2 --reference z3@5.4.1 --also cvc5@1.4.0";
    let list =
        folder.json(&format!("triage zqx/zqx.smt2 {solvers} {LIMITS} --budget 4m --out zqx/out"));
    let defect = &list["defects"][0];
    assert_eq!(defect["kind"], "growth", "{list:#}");
    assert_eq!(defect["versions"]["solvers"][0], "cvc5@1.4.0", "{defect:#}");

    let chain = &defect["cause"]["growth"]["chain"];
    has(chain["repeater"].as_str().unwrap_or_default(), &["NonClausalSimp::applyInternal"]);

    let issue = folder.read("zqx/out/clusters/001/issue.md");
    has(&issue, &["| cost of one call |", "the target is quick ", "1.4.0"]);

    has(&folder.read("zqx/out/issue.md"), &["```python", "were replaced"]);
    has(&assert_no_mark(&folder, "zqx/out", false), &["grow.py", "issue.md"]);
    has(&folder.read("zqx/out/clusters/001/private-names.tsv"), &["\tzqx\n"]);
}

#[test]
fn a_search_of_templates_is_resumed_replayed_and_reported() {
    let folder = Folder::new("", &SOLVERS);
    let tried = |run: &str| {
        let templates: Value =
            serde_json::from_str(&folder.read(&format!("{run}/templates.json"))).expect("JSON");
        templates["tried"].as_u64().expect("a count")
    };

    let options = "--generator growth --pop 4 --jobs 2 --no-confirm --no-learn";
    let said = folder.run(&format!("fuzz {PAIR} {options} --generations 0 --out run"));
    let first = tried("run");
    has(&said, &[&format!("tried {first} templates")]);
    has(&folder.run("status run"), &[&format!("generation 0, {first} templates")]);

    has(&folder.read("run/summary.md"), &[&format!(": {first} templates, seed")]);

    folder.run("fuzz --resume run --generations 1");
    assert!(tried("run") > first);

    folder.run("fuzz --replay run --out replayed");
    assert_eq!(tried("replayed"), tried("run"));
    folder.run("report run");
    let page = folder.read("run/report/report.html");
    assert!(page.contains("id=\"defects\"") && !page.contains("id=\"pareto\""));
}

#[test]
fn a_killed_search_of_templates_keeps_its_clock_and_shows_its_progress() {
    let folder = Folder::new("", &SOLVERS);
    let read = |name: &str, key: &str| {
        let text = std::fs::read_to_string(folder.path(name)).ok()?;
        serde_json::from_str::<Value>(&text).ok()?[key].as_f64()
    };
    let seconds = || read("run/clock.json", "wall_seconds").unwrap_or_default();

    let fuzz = format!("fuzz {PAIR} --generator growth --jobs 1 --no-confirm --no-learn --out run");
    let mut child = folder.command(&fuzz).stderr(Stdio::null()).spawn().expect("it starts");
    wait_until("a second is saved", || seconds() >= 1.0);
    child.kill().expect("it runs");
    child.wait().expect("it ends");

    let used = seconds();
    assert!(folder.json("status run")["runs"][0]["elapsed_seconds"].as_f64() >= Some(1.0));
    folder.run("fuzz --resume run --budget 1s");
    assert!(read("run/summary.json", "wall_seconds") >= Some(used));
}
