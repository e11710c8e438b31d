//! A marked cause fails no check, a new one does, and nights have one history.

use crate::support::folder::{Folder, has};
use crate::support::installed::solver;
use crate::support::regressions::{GIVES_UP_ON_STRINGS, SLOW};
use crate::support::shell_solver::write_executable;
use crate::support::timing::{option, users_limit_for};

const FILE: &str = "mulstringfuzz-decisions.toml";

/// Writes `z3`, which crashes on scripts with any of these operators.
fn build(folder: &Folder, operators: &[&str]) {
    let z3 = solver("z3@5.4.2").executable;
    let crash = |it| format!("grep -qsF '({it} ' -- \"$last\" && kill -SEGV $$\n");
    let crashes: String = operators.iter().map(crash).collect();

    let text =
        format!("#!/bin/sh\nfor last; do :; done\n{crashes}exec '{}' \"$@\"\n", z3.display());
    write_executable(&folder.path("z3"), &text);
}

/// The cells of the history's rows, without the cause.
fn read_history(folder: &Folder) -> Vec<String> {
    folder.run("report nights");
    let page = folder.read("nights/report/report.html");
    let table = page.split("id=\"history\"").nth(1).and_then(|it| it.split("</section>").next());

    let describe = |row: &str| {
        let cells = row.split("</td>").take(4).map(|it| it.rsplit('>').next().unwrap_or_default());
        let cells: Vec<&str> = cells.collect();
        [cells[0], cells[2], cells[3]].join(" ")
    };
    // The reports in its rows have tables too.
    let rows = table.expect("a history").split("<tbody").skip(1).map(describe);
    rows.filter(|it| it.starts_with("00")).collect()
}

#[test]
fn a_marked_crash_fails_no_night_and_a_new_one_does_until_it_is_fixed() {
    let folder = Folder::new("", &["z3@5.4.2"]);
    for operator in ["str.to_code", "str.to_int"] {
        let script = format!("(declare-const a String)(assert (= 7 ({operator} a)))(check-sat)");
        folder.write(&format!("seeds/{operator}.smt2"), script);
    }
    std::fs::create_dir(folder.path("nights")).expect("a folder");
    let night = |code, number: u32, known: &str| {
        let fuzz = "fuzz --target ./z3 --reference z3@5.4.2 --seeds seeds --evaluations 2 --jobs 1";
        folder.ends(code, &format!("{fuzz} --fail-on-regression {known} --out nights/{number}"));
        folder.read(&format!("nights/{number}/summary.md"))
    };

    build(&folder, &["str.to_code"]);
    night(1, 1, "--known nights");
    folder.run("mark nights 1 --filed https://example.org/7");
    has(&night(0, 2, ""), &["## Marked defects", "example.org/7"]);
    has(&folder.run("regress nights --target ./z3"), &["KNOWN"]);
    folder.ends(1, "regress nights --target ./z3 --bisect");

    build(&folder, &["str.to_code", "str.to_int"]);
    has(&night(1, 3, "--known nights"), &["1 regression", "str.to_int"]);
    folder.ends(1, "triage nights/1 nights/3 --fail-on-defect --out merged");
    build(&folder, &["str.to_code"]);
    has(&night(0, 4, "--known nights"), &["**fixed**"]);
    assert_eq!(read_history(&folder), ["001 1 ", "002 3 4"]);

    folder.run("mark nights 2 --same-as 1");
    assert_eq!(read_history(&folder), ["001 1 "]);
    has(&folder.ends(2, "mark nights 1 --same-as 2"), &["has this cause already"]);

    folder.run("mark nights 1 --undo");
    let said = folder.ends(1, "regress nights --target ./z3");
    assert!(!said.contains("skipped"), "the files of our own report are no news: {said}");
}

#[test]
fn a_marked_finding_fails_no_hunt() {
    let script = "(declare-const a String)(assert (= 7 (str.to_code a)))(check-sat)";
    let folder = Folder::new(script, &["z3@5.4.2"]);
    build(&folder, &["str.to_code"]);
    let hunt =
        "hunt --strategy none --seeds a.smt2 --solver ./z3 --solver z3@5.4.2 --fail-on-defect";

    folder.ends(1, &format!("{hunt} --out first"));
    folder.run("mark first 1 --wont-fix 'it is going away'");
    folder.run(&format!("{hunt} --out second"));
}

#[test]
fn a_decision_follows_a_defect_on_which_the_target_gives_up() {
    assert_decision_follows(GIVES_UP_ON_STRINGS, "str.contains");
}

/// The place and the cure of a slow cause come from timed runs.
#[test]
#[ignore = "a long check"]
fn a_decision_follows_a_slow_defect() {
    assert_decision_follows(SLOW, "str.in_re");
}

/// A mark on the script's defect holds in another triage and in a comparison, but not for a crash
/// on its `operator`.
fn assert_decision_follows(script: &str, operator: &str) {
    let folder = Folder::new(script, &["z3@5.4.2", "z3@5.5.0"]);
    let limit = option(users_limit_for("z3@5.4.2", script));
    let pair = format!("a.smt2 --target z3@5.5.0 --reference z3@5.4.2 --limit {limit}");
    let triage = format!("triage {pair} --confirm-limit {limit} --no-explain --fail-on-defect");

    folder.ends(1, &format!("{triage} --out first"));
    folder.run("mark first 1 --wont-fix 'the old rewrite was unsound'");
    has(&folder.run(&format!("{triage} --out second")), &["won't fix: the old rewrite"]);
    folder.run(&format!("compare {pair} --fail-on-regression --out compared"));
    has(&folder.run("export first --format z3 --out tests"), &["is left out: won't fix"]);

    has(&folder.run("regress first --target z3@5.5.0"), &["KNOWN"]);
    build(&folder, &[operator]);
    has(&folder.ends(1, "regress first --target ./z3"), &["FAIL", "crash"]);
}

#[test]
fn a_damaged_file_of_decisions_is_named_with_its_line_and_stays() {
    let folder = Folder::new("(check-sat)", &[]);
    let text = "[[decision]]\ntitle = \"a\"\nwontfix = \"b\"\n";
    folder.write(FILE, text);

    for command in ["mark", "regress a.smt2 --target z3", "fuzz --out run"] {
        has(&folder.ends(2, command), &[FILE, "line 3", "wontfix"]);
    }
    assert!(folder.read(FILE) == text && !folder.path("run").exists());
}
