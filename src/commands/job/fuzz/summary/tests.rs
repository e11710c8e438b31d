use std::fs;
use std::path::Path;

use super::*;
use crate::fuzzing::run::Usage;

fn summary() -> Summary {
    serde_json::from_value(serde_json::json!({
        "variant": "default", "seed": 1, "target": "t", "reference": "r", "evaluations": 63,
        "evaluations_per_minute": 62.6, "generations": 1, "stop_reason": "budget", "population": 40,
        "front_size": 1, "total_lines": null, "mean_lines": null, "mean_t_score": 1.5,
        "timeouts": 1, "defects": 1, "candidates": 7, "refuted": 0, "mean_complexity": 12.0,
        "hypervolume": null, "invalid": 6, "killed": 3, "wall_seconds": 60.2,
        "solver_core_seconds": 1.0, "total_core_seconds": 1.0,
        "solver_share": 0.961,
    }))
    .expect("a summary")
}

fn fuzzed(summary: &Summary, root: &Path, is_interrupted: bool) -> Fuzzed {
    let (summary, root) = (summary.clone(), root.to_owned());
    Fuzzed {
        profiles: None,
        summary,
        root,
        replayed: None,
        is_interrupted,
        failures: super::super::aftermath::Failures::default(),
        usage: Usage::default(),
    }
}

fn text(summary: &Summary, is_interrupted: bool) -> String {
    fuzzed(summary, Path::new("runs/first"), is_interrupted).text()
}

#[test]
fn a_run_says_how_it_has_used_its_cores() {
    let elapsed = Duration::from_mins(1);
    let usage = Usage { elapsed, all: 114.0, searching: 80.0, examining: 23.0, checking: 0.0 };
    let fuzzed = Fuzzed { usage, ..fuzzed(&summary(), Path::new("runs/first"), false) };

    assert_eq!(
        fuzzed.text().lines().nth(1),
        Some(
            "speed: 1.0 scripts a second, 1.9 cores busy: 70 % search, 20 % slow scripts, 10 % \
             overhead"
        )
    );
}

#[test]
fn a_run_says_what_came_out_where_it_is_and_what_to_do_next() {
    let aftermath = Aftermath {
        triage: Some("triage/triage.md".into()),
        wrong_answers: Some(2),
        other_findings: Some(1),
        alike_findings: Some(5),
        unjudged_suspects: Some(4),
        hunt: Some("hunt".into()),
        ..Aftermath::default()
    };
    insta::assert_snapshot!(text(&Summary { aftermath, internal_errors: 1, ..summary() }, false), @r"
    tried 63 scripts in 60 s; stopped by: budget
    final population of 40: 1 timeout, mean t-score 1.500, mean complexity 12.0
    the target refuses 2 of 63 scripts
    warning: the target was killed from outside on 3 of 63 scripts, so these have no result
    1 internal error in mulstringfuzz, please report: runs/first/internal-errors

    found 1 defect, a cause that makes t slow or give up:
    other scripts that seemed slow: 7 not examined yet
    found 2 wrong answers, invalid models or crashes, see runs/first/hunt
      not counted, in runs/first/hunt: 1 finding with no solver proven wrong, 5 probable duplicates, 4 suspect answers not checked

    next:
      read the list of defects: runs/first/triage/triage.md
      see the results in a browser: mulstringfuzz report runs/first
      check the slow scripts: mulstringfuzz triage runs/first --out runs/first/triage
    ");
}

#[test]
fn a_run_without_defects_says_so_and_names_the_step_that_may_find_one() {
    let of = |defects, candidates| text(&Summary { defects, candidates, ..summary() }, false);
    assert!(
        of(0, 5).contains("\nfound no defect") && of(0, 5).ends_with(" --out runs/first/triage\n"),
        "{}",
        of(0, 5)
    );
    assert!(!of(0, 0).contains("seemed slow") && !of(0, 0).contains("triage"), "{}", of(0, 0));
    assert!(of(2, 0).contains("\nfound 2 defects, "), "{}", of(2, 0));
}

#[test]
fn a_run_that_was_interrupted_says_how_it_goes_on() {
    insta::assert_snapshot!(text(&Summary { variant: "corpus".into(), ..summary() }, true), @r"
    tried 63 scripts in 60 s; stopped by: budget
    the target refuses 3 of 63 scripts
    warning: the target was killed from outside on 3 of 63 scripts, so these have no result

    found 1 defect, a cause that makes t slow or give up:
    other scripts that seemed slow: 7 not examined yet

    next:
      see the results in a browser: mulstringfuzz report runs/first
      interrupted; resume with: mulstringfuzz fuzz --resume runs/first
    ");
}

#[test]
fn each_distinct_defect_is_named_with_its_assertions_and_its_file() {
    let root = tempfile::tempdir().expect("a folder");
    let long = "c".repeat(60);
    let script = format!(
        "(declare-fun a () String)\n(assert (= a \"b\"))\n(assert true)\n\
         (assert (= a \"{long}\"))\n(assert false)\n(check-sat)\n"
    );
    let folder = root.path().join("defects/001");
    fs::create_dir_all(&folder).expect("a folder");
    let report = r#"{"number":1,"cause":{"summary":"`str.at`","function":"f","joined":[{"because":"","certainty":"low"}]}}"#;
    for (name, text) in [("instance.smt2", ""), ("reduced.smt2", &script), ("report.json", report)]
    {
        fs::write(folder.join(name), text).expect("a file");
    }
    let report = format!("      report: {}/report.md", folder.display());
    assert_eq!(
        fuzzed(&summary(), root.path(), false).each_defect(),
        [
            "  001 (assert (= a \"b\")) (assert true) …",
            "      cause: `str.at`; stuck in f; seen in 1 script",
            &report
        ]
    );
}
