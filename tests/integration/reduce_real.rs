//! Reduces, compares versions and triages with the real solvers.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::sync::LazyLock;
use std::time::Duration;

use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::parser::{ParseOptions, parse};
use msf_smt::smtlib::printer::{self, PrintOptions};
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::complexity::complexity;
use msf_solvers::solver::answer::Answer;

use crate::support::folder::{Folder, has};
use crate::support::installed::{script, solver, text};
use crate::support::timing::{ample_for, limit_for, option};

/// The reference has a quarter of it.
static LIMIT: LazyLock<Duration> = LazyLock::new(|| {
    Duration::from_millis(400).max(4 * ample_for(&solver("cvc4"), &for_cvc4(&script(HIDDEN))))
});

/// Z3str3 4.8.10 does not solve the third assertion, which stands among others, and in it a term
/// does the harm; CVC4 1.6 says `sat` at once. The shape of the paper's Fig. 1(d).
const HIDDEN: &str = "(declare-fun u () String)\n(declare-fun v () String)\n\
                      (assert (= (str.++ u \"-\" u) \"ab-ab\"))\n\
                      (assert (str.in.re v (re.+ (re.range \"a\" \"c\"))))\n\
                      (assert (not (or (< n 3) (not (> (str.indexof \"kL?]q7mm4x\" t n) \
                      (str.to.int (str.replace s \"x\" \"yz\")))))))";

fn for_cvc4(script: &Script) -> String {
    text(script, &solver("cvc4"))
}

fn write(folder: &Path, name: &str, script: &Script) {
    let text = printer::print(script, Dialect::SmtLib25, &PrintOptions::default())
        .expect("the dialect spells it");
    fs::write(folder.join(name), text).expect("a file");
}

fn read(path: &Path) -> Script {
    let text = fs::read_to_string(path).expect("the result");
    parse(&text, "result", &ParseOptions { dialect: Some(Dialect::SmtLib25) })
        .expect("a sound script")
}

/// A folder with this script as `in.smt2`.
fn write_input(input: &Script) -> Folder {
    let folder = Folder::new("", &["z3str3", "cvc4"]);
    write(&folder.path(""), "in.smt2", input);
    folder
}

/// The command that reduces `in.smt2` to `out.smt2`.
fn spell_reduce(options: &str, limit: Duration) -> String {
    format!(
        "reduce in.smt2 {options} --target z3str3 --reference cvc4 --limit {} \
         --reference-limit {} --confirm-limit 0s --out out.smt2",
        option(limit),
        option(*LIMIT / 4)
    )
}

/// Reduces, and gives the result and what was done.
fn reduce(folder: &Folder, options: &str, limit: Duration) -> (Script, serde_json::Value) {
    let summary = folder.json(&spell_reduce(options, limit));
    (read(&folder.path("out.smt2")), summary)
}

fn answer(name: &str, script: &Script, limit: Duration) -> Answer {
    mulstringfuzz::solve(script, &solver(name), limit).expect("the solver runs")
}

#[test]
#[ignore = "a long check"]
fn a_slow_assertion_is_found_among_others_and_made_small() {
    let folder = write_input(&script(HIDDEN));
    // Z3str3 answers a script on the way in about 0.35 s, so at `LIMIT` the machine would decide
    // the result.
    let limit = 4 * *LIMIT;
    let (result, summary) = reduce(&folder, "--keep slow --keep-status", limit);
    assert_eq!(result.assertions().count(), 1);
    assert!(complexity(&result) <= 11, "{}", complexity(&result));
    assert!(summary["after"]["bytes"].as_u64() <= Some(139), "{summary}");
    assert!(summary["spent"]["slow_runs"].as_u64() <= Some(24), "{summary}");
    // Judged again, by the solvers alone, at the limit that was asked for.
    assert_eq!(answer("z3str3", &result, limit), Answer::Timeout);
    assert_eq!(answer("cvc4", &result, *LIMIT), Answer::Sat);
}

#[test]
fn a_budget_ends_a_reduction_with_a_script_that_is_still_slow() {
    let _installed = [solver("z3str3"), solver("cvc4")];
    let folder = tempfile::tempdir().expect("a folder");
    write(folder.path(), "in.smt2", &script(HIDDEN));
    let reduce = |limit: Duration, budget: Duration| {
        Command::new(env!("CARGO_BIN_EXE_mulstringfuzz"))
            .current_dir(folder.path())
            .args("reduce in.smt2 --keep slow --target z3str3 --reference cvc4".split(' '))
            .args("--any-cause --confirm-limit 0s --jobs 1 --out out.smt2 --json".split(' '))
            .args(["--limit", &option(limit), "--budget", &option(budget)])
            .output()
            .expect("the program starts")
    };

    let refused = reduce(Duration::from_secs(600), Duration::from_secs(1));
    let said = String::from_utf8_lossy(&refused.stderr);
    assert!(said.contains("--budget 1s ended before the input was checked"), "{said}");
    assert!(!refused.status.success() && !folder.path().join("out.smt2").exists());

    // The whole reduction takes about 20 slow runs.
    let stopped = reduce(*LIMIT, 10 * *LIMIT);
    assert!(stopped.status.success(), "{stopped:?}");
    let summary: serde_json::Value = serde_json::from_slice(&stopped.stdout).expect("JSON");
    assert_eq!(summary["ended"], "limits", "{summary}");

    // A script on the way needs about `LIMIT`, so a second run at that limit could answer it.
    let result = read(&folder.path().join("out.smt2"));
    assert_eq!(answer("z3str3", &result, *LIMIT / 2), Answer::Timeout);
}

#[test]
fn of_two_defects_in_one_script_the_other_is_found_without_what_is_known() {
    let folder = write_input(&script(
        "(assert (= (str.substr s n 1) \"a\"))\n(assert (distinct \"\" (int.to.str n)))",
    ));
    folder.write(
        "known.smt2",
        "(define-fun substr ((s String) (from Int) (n Int)) String (str.substr s (! from \
         :not-literal) n))\n",
    );

    let (result, _) = reduce(&folder, "--keep slow --known known.smt2", *LIMIT);
    let operators = result.telling_operators();
    assert!(
        operators.contains("str.from_int") && !operators.contains("str.substr"),
        "{operators:?}"
    );
    assert_eq!(answer("z3str3", &result, *LIMIT), Answer::Timeout);
}

#[test]
fn wrong_answers_and_exit_codes_are_kept() {
    // Z3str3 4.8.10 says `sat` to a string below itself.
    let wrong = script(
        "(assert (and (str.< (str.++ s \"a\") (str.++ s \"a\")) (= (str.len t) 3)))\n\
         (assert (> n 4))",
    );
    let (result, _) = reduce(&write_input(&wrong), "--keep result", *LIMIT);
    assert_eq!(result.assertions().count(), 1);
    assert_eq!(
        (answer("z3str3", &result, *LIMIT), answer("cvc4", &result, *LIMIT)),
        (Answer::Sat, Answer::Unsat)
    );
    let (result, _) = reduce(&write_input(&wrong), "--keep invalid-model", *LIMIT);
    assert!(complexity(&result) < complexity(&wrong));
    // Any program: here one that looks for a word.
    let (result, summary) = reduce(&write_input(&wrong), "--keep 'script:grep -q str.len'", *LIMIT);
    let text = printer::print(&result, Dialect::SmtLib25, &PrintOptions::default())
        .expect("it can be spelled");
    assert!(text.contains("str.len") && !text.contains("str.<"), "{text}");
    assert!(summary["kept"].as_str().is_some_and(|kept| kept.contains("exit code 0")), "{summary}");
}

#[test]
fn an_input_without_the_property_is_told() {
    let folder = write_input(&script("(assert (< (str.to.int t) (str.to.int s)))"));
    for (keep, words) in [
        ("slow", "is not slow"),
        ("crash", "nothing to keep"),
        ("invalid-model", "nothing to keep"),
    ] {
        has(&folder.ends(2, &spell_reduce(&format!("--keep {keep}"), *LIMIT)), &[words]);
    }
}

#[test]
#[ignore = "a long check"]
fn versions_are_compared_and_findings_become_few_defects() {
    let folder = Folder::new("", &["z3str3", "cvc4", "z3@5.4.1"]);
    let raw = folder.path("raw");
    fs::create_dir(&raw).expect("a folder");
    let slow = |literal: &str, more: &str| {
        script(&format!("(assert (> (str.indexof \"{literal}\" t n) (str.to.int s)))\n{more}"))
    };
    write(&raw, "one.smt2", &slow("kL?]q7mm4x", "(assert (> n 3))"));
    write(&raw, "two.smt2", &slow("zz9:plural", "(assert (not (= s \"abc\")))"));
    write(&raw, "quick.smt2", &script("(assert (< (str.to.int t) (str.to.int s)))"));
    // With less, a slow machine reduces to a script that both solvers answer in 0.7 s.
    let limit = limit_for(
        "cvc4",
        &for_cvc4(&slow("kL?]q7mm4x", "(assert (> n 3))")),
        Duration::from_millis(1500),
    );
    let limit = option(limit);

    let triage = format!(
        "triage raw --out triage --also z3@5.4.1 --limit {limit} --confirm-limit {limit} \
         --no-explain --fail-on-defect --json"
    );
    let output = folder.command(&triage).output().expect("the program starts");
    assert_eq!(output.status.code(), Some(1), "{output:?}");
    let triaged: serde_json::Value = serde_json::from_slice(&output.stdout).expect("JSON");
    let defects = &triaged["defects"];
    assert_eq!(
        defects.as_array().map(Vec::len),
        Some(1),
        "two instances of one defect: {defects:#}"
    );
    assert_eq!(defects[0]["severity"]["members"], 2);
    let report = folder.read("triage/clusters/001/report.md");
    for words in [
        "## Random seeds",
        "## Equivalent forms",
        "## Other versions",
        "## Found as",
        "Neither solver reports an error",
    ] {
        assert!(report.contains(words), "{words}: {report}");
    }
    // Once more: what was reduced is not reduced again, and says the same.
    let instance = folder.read("triage/clusters/001/reduced.smt2");
    folder.ends(1, &triage);
    assert_eq!(folder.read("triage/clusters/001/reduced.smt2"), instance);

    let matrix = folder.json(&format!(
        "matrix triage raw/quick.smt2 --solver z3str3@4.8.10 --solver z3@5.4.1 --limit {limit} \
         --out matrix"
    ));
    assert_eq!(matrix["rows"][0]["first_bad"], "z3str3@4.8.10", "{matrix:#}");
    // Z3 5.4.1 answers, but with another string solver: that is no fix of Z3str3.
    assert_eq!(matrix["rows"][0]["cells"][1]["verdict"], "answers", "{matrix:#}");
    assert_eq!(matrix["rows"][0]["first_good"], serde_json::Value::Null, "{matrix:#}");
    assert_eq!(matrix["rows"][1]["first_bad"], serde_json::Value::Null, "{matrix:#}");
    for file in ["matrix.svg", "matrix.png", "matrix.csv", "matrix.md"] {
        assert!(folder.path("matrix").join(file).is_file(), "{file}");
    }
}

#[test]
#[ignore = "a long check"]
fn a_script_with_two_defects_is_peeled_and_shows_both() {
    let folder = tempfile::tempdir().expect("a folder");
    let raw = folder.path().join("raw");
    fs::create_dir(&raw).expect("a folder");
    // Z3str3 4.8.10 does not solve either.
    let substr = "(assert (= \"ab\" (str.substr t n 3)))";
    let number = "(assert (str.in.re (int.to.str n) (re.+ (str.to.re \"a\"))))";
    write(&raw, "substr.smt2", &script(substr));
    write(&raw, "both.smt2", &script(&format!("{substr}\n{number}")));
    let limit = option(limit_for("cvc4", &for_cvc4(&script(substr)), Duration::from_millis(500)));
    let triage = |out: &Path, known: &[&Path]| -> serde_json::Value {
        let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_mulstringfuzz"));
        command.arg("triage").arg(&raw).arg("--out").arg(out).args([
            "--limit",
            &limit,
            "--confirm-limit",
            &limit,
        ]);
        command.args(["--no-explain", "--json"]);
        for known in known {
            command.arg("--known").arg(known);
        }
        let output = command.output().expect("the program starts");
        let told = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.success(), "{told}");
        assert!(!known.is_empty() || told.contains("confirmed as defect 002"), "{told}");
        serde_json::from_slice(&output.stdout).expect("JSON")
    };
    let out = folder.path().join("triage");
    let peeled = triage(&out, &[]);
    let defects = peeled["defects"].as_array().expect("a list");
    assert_eq!(defects.len(), 2, "{peeled}");
    let pattern = |defect: &serde_json::Value| {
        defect["pattern"]["text"].as_str().unwrap_or_default().to_owned()
    };
    for operator in ["str.substr", "str.from_int"] {
        assert_eq!(
            defects.iter().filter(|defect| pattern(defect).contains(operator)).count(),
            1,
            "{peeled}"
        );
    }
    for defect in defects {
        let (slow, tried) =
            (defect["pattern"]["slow"].as_u64(), defect["pattern"]["tried"].as_u64());
        assert!(slow.is_some() && 2 * slow.unwrap_or(0) >= tried.unwrap_or(u64::MAX), "{defect}");
    }
    // Neither holds the pattern of the other, so that each is left where the other is known.
    let first = out.join("clusters/001/pattern.smt2");
    let left = triage(&folder.path().join("again"), &[&first]);
    let texts: Vec<String> =
        left["defects"].as_array().expect("a list").iter().map(pattern).collect();
    assert_eq!(texts.len(), 1, "{left}");
    assert!(
        !texts[0].is_empty() && texts[0] != fs::read_to_string(&first).expect("a pattern"),
        "{left}"
    );
}
