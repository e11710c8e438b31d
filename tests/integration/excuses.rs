//! A night passes only if each failure is old by a run of an earlier build, and nothing is in doubt.

use std::cell::Cell;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::support::folder::{Folder, has};
use crate::support::installed::{cache, solver};
use crate::support::shell_solver::write_executable;

const SOLVERS: &str = "--target ./new/z3 --reference ./old/z3";
const DECLARATIONS: &str = "(declare-const s String)(declare-const x Int)";
const TO_CODE: &str = "(= (str.to_code s) x)";
const DIV: &str = "(= (div x 3) 5)";
const HARMLESS: &str = "(= (str.len s) 2)";

/// A folder of nights, with the builds `new/z3` and `old/z3` and a cache of its own.
struct Story {
    folder: Folder,
    nights: Cell<u32>,
    cache: PathBuf,
}

impl Story {
    fn begin() -> Self {
        let folder = Folder::new("", &[]);
        let story = Story { cache: folder.path("cache"), folder, nights: Cell::new(0) };
        story.folder.write("nights/.gitkeep", "");
        story.build("old", &[]);
        story
    }

    /// Each fault is a text and its harm. They lie in a library, so the program never changes.
    fn build(&self, name: &str, faults: &[(&str, &str)]) {
        let source =
            Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/integration/support/faulty_build.c");
        let faults = faults.iter().map(|(text, harm)| format!("{{{text:?}, {harm}}},"));
        let faults = format!("-DFAULTS={}", faults.collect::<Vec<_>>().concat());
        let z3 = format!("-DZ3=\"{}\"", solver("z3@5.4.2").executable.display());

        let folder = self.folder.path(name);
        fs::create_dir_all(&folder).expect("a folder");
        let compile = |arguments: &[&str]| {
            let status = Command::new("gcc").current_dir(&folder).args(arguments).status();
            assert!(status.expect("gcc starts").success());
        };
        compile(&[
            "-shared",
            "-fPIC",
            &faults,
            &z3,
            &source.to_string_lossy(),
            "-o",
            "libfaults.so",
        ]);
        compile(&["-L.", "-lfaults", "-Wl,-rpath,$ORIGIN,--enable-new-dtags", "-o", "z3"]);
    }

    #[track_caller]
    fn run(&self, code: i32, line: &str) {
        let mut command = self.folder.command(line);
        let output = command.env("MULSTRINGFUZZ_CACHE", &self.cache).output();

        let output = output.expect("it starts");
        let said = [output.stdout, output.stderr].concat();
        assert_eq!(output.status.code(), Some(code), "{line}\n{}", String::from_utf8_lossy(&said));
    }

    /// The summary of the next night, which runs a seed for each assertion and ends with this code.
    #[track_caller]
    fn night(&self, code: i32, assertions: &[&str], options: &str) -> String {
        self.nights.update(|it| it + 1);
        let night = self.nights.get();
        for (number, assertion) in assertions.iter().enumerate() {
            let script = format!("{DECLARATIONS}(assert {assertion})(check-sat)");
            self.folder.write(&format!("seeds/{night}/{number}.smt2"), script);
        }

        let search =
            format!("--generator seeds --seeds seeds/{night} --evaluations {}", assertions.len());
        self.run(
            code,
            &format!(
                "fuzz {SOLVERS} --jobs 1 {search} --known nights \
                 --fail-on-regression --out nights/{night} {options}"
            ),
        );
        self.folder.read(&format!("nights/{night}/summary.md"))
    }
}

#[test]
fn a_crash_with_a_known_message_is_new_unless_the_earlier_build_crashes_on_its_script() {
    let story = Story::begin();
    story.build("new", &[("str.to_code", "CRASH")]);
    story.night(1, &[TO_CODE], "");
    story.run(0, "mark nights/1 1 --wont-fix 'it is going away'");
    assert_eq!(fs::read_dir(story.cache.join("targets")).expect("a kept build").count(), 1);
    assert!(!story.cache.join("builds").exists(), "eviction must not reach instrumented solvers");

    story.build("new", &[("str.to_code", "CRASH"), ("(div", "CRASH")]);
    has(&story.night(1, &[TO_CODE, DIV], ""), &["1 new finding, 1 regression", "(div "]);

    story.build("new", &[("(div", "CRASH"), ("str.to_code", "CRASH")]);
    let summary = story.night(0, &[TO_CODE, DIV], "");
    assert_eq!(summary.matches("still fails").count(), 2, "{summary}");

    // The history tells the two apart as well.
    story.run(0, "mark nights 2 --wont-fix 'so is this'");
    has(&story.folder.read("mulstringfuzz-decisions.toml"), &["going away", "so is this"]);
}

#[test]
fn a_wrong_answer_that_widens_is_new_although_it_has_the_shape_of_a_marked_one() {
    let story = Story::begin();
    story.build("new", &[(" 77777)", "UNSAT")]);
    story.night(1, &["(= (mod x 77777) 5)"], "");
    story.run(0, "mark nights 1 --wont-fix 'nobody needs that'");

    story.build("new", &[("(mod", "UNSAT")]);
    story.night(1, &["(= (mod x 77777) 5)", "(= (mod x 7) 5)"], "");
    story.night(0, &["(= (mod x 8) 5)"], "");
}

#[test]
fn the_faults_of_the_reference_excuse_nothing() {
    let story = Story::begin();
    story.build("old", &[("str.to_code", "UNSAT")]);
    story.build("new", &[]);
    has(&story.night(0, &[TO_CODE], ""), &["only the reference has it"]);
    // The target's model holds, so that contradiction needs no further check.
    story.night(0, &[TO_CODE], "--no-hunt");

    story.build("old", &[]);
    story.build("new", &[("str.to_code", "UNSAT")]);
    story.night(1, &[TO_CODE], "");
}

#[test]
fn a_crash_is_a_regression_although_its_reduced_script_crashes_the_reference_too() {
    let story = Story::begin();
    story.build("old", &[("(str.to_code \"\")", "CRASH")]);
    story.build("new", &[("str.to_code", "CRASH")]);

    has(&story.night(1, &[TO_CODE], ""), &["1 regression", "instance.smt2"]);
    has(&story.folder.read("nights/1/hunt/findings/001/reduced.smt2"), &["(str.to_code \"\")"]);
}

#[test]
fn a_filed_crash_that_is_fixed_and_returns_fails_one_night_even_if_its_own_night_is_deleted() {
    let story = Story::begin();
    story.build("new", &[("str.to_code", "CRASH")]);
    story.night(1, &[TO_CODE], "");
    story.run(0, "mark nights 1 --filed https://example.org/7");
    has(&story.night(0, &[HARMLESS], ""), &["still fails", "example.org/7"]);

    fs::remove_dir_all(story.folder.path("nights/1")).expect("a night");
    story.build("new", &[]);
    has(&story.night(0, &[HARMLESS], ""), &["**fixed**"]);

    story.build("new", &[("str.to_code", "CRASH")]);
    has(&story.night(1, &[HARMLESS], ""), &["Fails again", "str.to_code"]);
    assert!(!story.night(0, &[TO_CODE], "").contains("example.org/7"));
}

#[test]
fn a_late_crash_on_a_seed_is_no_pass_until_a_summary_has_reported_it() {
    let story = Story::begin();
    story.build("new", &[("str.to_code", "LATE_CRASH")]);
    has(&story.night(5, &[TO_CODE], "--no-hunt"), &["**No pass**", "unchecked", "suspects/"]);

    story.build("new", &[("str.to_code", "CRASH")]);
    story.night(1, &[HARMLESS], "");

    // This is what a kill leaves after the finding.
    for name in ["summary.md", "summary.json"] {
        fs::remove_file(story.folder.path("nights/2").join(name)).expect("a summary");
    }
    story.night(1, &[HARMLESS], "");
    story.night(0, &[TO_CODE], "");
}

#[test]
fn a_seed_that_the_search_does_not_reach_is_no_pass() {
    let story = Story::begin();
    story.build("new", &[("str.to_code", "CRASH")]);
    story.night(0, &[HARMLESS], "");

    story.folder.write("seeds/1/1.smt2", format!("{DECLARATIONS}(assert {TO_CODE})(check-sat)"));
    let search = "--generator seeds --seeds seeds/1 --evaluations 1 --jobs 1";
    story.run(5, &format!("fuzz {SOLVERS} {search} --fail-on-regression --out short"));
    has(&story.folder.read("short/summary.md"), &["**No pass**", "did not run 1 seed"]);
}

#[test]
fn a_folder_of_triages_has_a_page_whose_numbers_mark_takes() {
    let story = Story::begin();
    story.build("new", &[("str.to_code", "CRASH"), ("(div", "UNSAT")]);
    for (number, assertion) in [(1, TO_CODE), (2, TO_CODE), (10, DIV)] {
        story.folder.write("query.smt2", format!("{DECLARATIONS}(assert {assertion})(check-sat)"));
        story.run(0, &format!("triage query.smt2 {SOLVERS} --out triages/{number}"));
    }

    story.run(0, "mark triages 1 --wont-fix 'it is going away'");
    story.run(0, "report triages");
    has(&story.folder.read("mulstringfuzz-decisions.toml"), &["crash", "going away"]);
    has(&story.folder.read("triages/report/report.html"), &["1, 2", "going away"]);
}

#[test]
fn what_a_full_disk_has_left_of_a_first_night_stops_no_later_one() {
    let story = Story::begin();
    story.build("new", &[]);
    for name in ["lock", "format", "log.jsonl", "population/.keep"] {
        story.folder.write(&format!("nights/0/{name}"), "");
    }

    story.night(0, &[HARMLESS], "");
}

#[test]
fn a_run_whose_target_was_rebuilt_is_no_pass() {
    let story = Story::begin();
    story.build("new", &[]);
    story.night(0, &[HARMLESS], "");

    story.build("new", &[("str.to_code", "CRASH")]);
    story.run(5, "fuzz --resume nights/1 --fail-on-regression");
    has(&story.folder.read("nights/1/summary.md"), &["**No pass**", "the target", "has changed"]);
}

#[test]
fn a_slow_script_like_a_known_defect_is_new_if_the_earlier_build_answers_it() {
    // A slow defect needs a third solver, which verifies its answer.
    solver("cvc5@1.4.2");
    let story = Story { cache: cache().folder().to_owned(), ..Story::begin() };
    let limits = "--limit 600ms --confirm-limit 600ms --no-triage";
    let seeds = ["(= (mod x 77777) 5)", "(= (mod x 7) 5)"];
    story.build("new", &[(" 77777)", "LOOP")]);
    story.night(1, &seeds[..1], limits);

    story.build("new", &[(" 77777)", "LOOP"), ("str.to_code", "CRASH")]);
    story.night(0, &seeds[..1], limits);

    story.build("new", &[("(mod", "LOOP")]);
    has(&story.night(1, &seeds[1..], limits), &["1 new defect", "still fails"]);
}

#[test]
fn a_decision_covers_no_query_of_a_triage_that_its_build_answers() {
    solver("cvc5@1.4.2");
    let story = Story { cache: cache().folder().to_owned(), ..Story::begin() };
    let limits = "--limit 600ms --confirm-limit 600ms";
    story.build("new", &[(" 7)", "LOOP")]);
    story.night(1, &["(= (mod x 7) 5)"], &format!("{limits} --no-triage"));
    story.run(0, "mark nights/1 1 --wont-fix 'nobody needs that'");

    story.build("new", &[("(mod", "LOOP")]);
    let wider = format!("{DECLARATIONS}(assert (= (mod (+ x x) 12) 4))(check-sat)");
    story.folder.write("seeds/1/wider.smt2", wider);
    story.run(
        1,
        &format!("triage seeds/1 {SOLVERS} {limits} --budget 20s --fail-on-defect --out t"),
    );
}

#[test]
#[ignore = "a long check"]
fn a_seed_on_which_the_reference_needs_a_while_shows_a_wrong_answer_and_a_loop() {
    solver("cvc5@1.4.2");
    let story = Story { cache: cache().folder().to_owned(), ..Story::begin() };
    story.build("old", &[("(div", "LATE")]);

    story.build("new", &[("(div", "UNSAT")]);
    has(&story.night(1, &[DIV], ""), &["1 new finding"]);

    story.build("new", &[("(div", "LOOP")]);
    let options = "--limit 1s --confirm-limit 2s --no-triage --budget 3m";
    fs::remove_dir_all(story.folder.path("nights/1")).expect("a night");
    has(&story.night(1, &[DIV], options), &["1 new defect"]);
}

#[test]
fn a_safe_build_of_cvc5_has_no_further_safe_mode_in_which_every_script_would_seem_experimental() {
    let folder = Folder::new("", &[]);
    assert!(solver("cvc5@1.4.2").in_safe_mode().is_some());

    let mut cvc5 = solver("cvc5@1.4.2");
    let wrapper =
        format!("#!/bin/sh\nexec '{}' --safe-mode=safe \"$@\"\n", cvc5.executable.display());
    write_executable(&folder.path("cvc5"), &wrapper);
    cvc5.executable = folder.path("cvc5");
    assert!(cvc5.in_safe_mode().is_none());
}

#[test]
fn a_defect_whose_answer_nobody_verifies_withholds_one_pass() {
    let story = Story::begin();
    let unsatisfiable = "(and (= (div x 3) 5) (< x 0))";
    let limits = "--limit 0.4s --confirm-limit 0.4s";

    story.build("new", &[("(div", "LOOP")]);
    has(&story.night(5, &[unsatisfiable], limits), &["nobody verifies the answer to defect 001"]);

    story.build("new", &[("(div", "LOOP"), ("str.rev", "LOOP")]);
    story.night(0, &[unsatisfiable], limits);
}
