//! What fails a nightly job, and that a disturbed run changes no verdict.

use std::time::Duration;

use crate::support::folder::{Folder, has};
use crate::support::installed::solver;
use crate::support::regressions::{ALSO_SLOW, GIVES_UP_ON_SEQUENCES, SLOW};
use crate::support::shell_solver::write_executable;
use crate::support::stored::read_json;
use crate::support::timing::{limit_for, option};

/// Writes `z3`, a release of Z3 that first does `disturbance` on scripts with `word`.
fn disturbed(folder: &Folder, release: &str, word: &str, disturbance: &str) {
    let z3 = solver(release).executable;
    let z3 = z3.display();
    write_executable(
        &folder.path("z3"),
        &format!(
            "#!/bin/sh\nfor last; do :; done\n\
             if grep -qs {word} -- \"$last\"; then {disturbance}; fi\nexec '{z3}' \"$@\"\n"
        ),
    );
}

/// A disturbance of the first run alone. It leaves a mark, which `--profiles own.toml` allows.
fn only_once(folder: &Folder, disturbance: &str) -> String {
    folder.write("own.toml", "[[solver]]\nname = \"z3\"\nlike = \"z3\"\nwritable = [\".\"]\n");
    let mark = folder.path("disturbed");
    format!("[ -e '{0}' ] || {{ : >'{0}'; {disturbance}; }}", mark.display())
}

/// A folder with Z3 5.5.0 as `build/z3`, and the command of a night that runs little besides its
/// seeds.
fn nights() -> (Folder, String) {
    let folder = Folder::new(SLOW, &["z3@5.4.2", "z3@5.5.0"]);
    for name in ["nights", "build"] {
        std::fs::create_dir(folder.path(name)).expect("a folder");
    }
    folder.link("build/z3", "z3@5.5.0");
    folder.write("easy.smt2", "(declare-const a String)(assert (= a \"b\"))(check-sat)");
    let limit = option(limit_for("z3@5.4.2", SLOW, Duration::from_secs(1)));
    let fuzz = format!(
        "fuzz --target ./build/z3 --reference z3@5.4.2 --limit {limit} --confirm-limit {limit} \
         --evaluations 1 --jobs 1 --no-hunt --known nights"
    );
    (folder, fuzz)
}

#[test]
#[ignore = "a long check"]
fn a_regression_that_one_night_did_not_confirm_fails_the_next() {
    let (folder, fuzz) = nights();
    folder.ends(
        5,
        &format!("{fuzz} --fail-on-regression --seeds a.smt2 --no-confirm --out nights/1"),
    );
    has(&folder.read("nights/1/summary.md"), &["# 0 new defects", "1 further candidate"]);

    // This run takes it as known, and so neither tries nor reports it.
    folder.run(&format!("{fuzz} --seeds easy.smt2 --out nights/1a"));

    // The user's seed comes first.
    let longer = fuzz.replace("--evaluations 1", "--evaluations 2");
    let said =
        folder.ends(1, &format!("{longer} --fail-on-regression --seeds easy.smt2 --out nights/2"));
    has(&said, &["that the runs of --known left unconfirmed"]);
    has(
        &folder.read("nights/2/summary.md"),
        &["1 regression", "str.in_re", "gives no answer in", "\nbuild/z3@5.5.0 against z3@5.4.2"],
    );
    assert!(
        folder.read("nights/2/defects/001/issue.md").starts_with("build/z3@5.5.0 gives no answer")
    );

    let said = folder.run(&format!("{fuzz} --fail-on-regression --seeds a.smt2 --out nights/3"));
    assert!(!said.contains("left unconfirmed"), "{said}");

    let report = read_json(&folder.path("nights/2/defects/001/report.json"));
    let cause = report["cause"]["summary"].as_str().expect("a cause");
    has(&folder.read("nights/3/summary.md"), &["still fails", cause]);

    assert!(!folder.run("export nights/2 --format z3 --out tried").contains("not tried"));
    std::fs::remove_file(folder.path("build/z3")).expect("the build is there");
    has(
        &folder.run("export nights/2 --format z3 --out untried"),
        &["was not tried on a bad version"],
    );
}

#[test]
#[ignore = "a long check"]
fn fail_on_defect_fails_once_and_takes_no_unreported_candidate_as_known() {
    let (folder, fuzz) = nights();
    let fuzz = format!("{fuzz} --fail-on-defect --no-triage --seeds a.smt2");
    folder.ends(1, &format!("{fuzz} --out nights/1"));
    folder.run(&format!("{fuzz} --out nights/2"));

    std::fs::remove_dir_all(folder.path("nights")).expect("a folder");
    std::fs::create_dir(folder.path("nights")).expect("a folder");
    folder.ends(5, &format!("{fuzz} --no-confirm --out nights/1"));
    folder.ends(1, &format!("{fuzz} --out nights/2"));
}

#[test]
fn one_slow_run_does_not_lose_a_defect_on_which_the_target_gives_up() {
    let folder = Folder::new(GIVES_UP_ON_SEQUENCES, &["z3@5.4.2", "cvc5@1.4.2"]);
    disturbed(&folder, "z3@5.5.0", "seq.extract", &only_once(&folder, "while :; do :; done"));
    let limit = option(limit_for("z3@5.4.2", GIVES_UP_ON_SEQUENCES, Duration::from_secs(2)));
    folder.run(&format!(
        "triage a.smt2 --target ./z3 --reference z3@5.4.2 --limit {limit} --confirm-limit {limit} \
         --no-explain --jobs 1 --out out --profiles own.toml"
    ));
    has(&folder.read("out/clusters/001/report.json"), &[r#""kind": "gives-up""#]);
}

#[test]
fn z3_does_not_pass_a_test_by_a_run_in_which_a_time_slice_went_by_without_work() {
    let folder = Folder::new(SLOW, &[]);
    disturbed(&folder, "z3@5.4.2", "str.in_re", "sleep 2");
    has(&folder.ends(1, "regress a.smt2 --target ./z3"), &["ERROR", "the machine is too busy"]);
    disturbed(&folder, "z3@5.4.2", "str.in_re", &only_once(&folder, "sleep 2"));
    has(&folder.run("regress a.smt2 --target ./z3 --profiles own.toml"), &["passes 1 of 1"]);
}

#[test]
#[ignore = "a long check"]
fn a_script_that_a_fix_has_missed_becomes_a_defect_again() {
    let (folder, fuzz) = nights();
    let fuzz = fuzz.replace("--evaluations 1", "--evaluations 2") + " --fail-on-regression";
    folder.write("in/slow.smt2", SLOW);
    folder.write("in/unfixed.smt2", ALSO_SLOW);
    folder.ends(1, &format!("{fuzz} --seeds in --no-triage --out nights/1"));
    has(&folder.read("nights/1/summary.md"), &["# 1 new defect", "str.in_re"]);

    // The pattern of the defect occurs in the missed script too.
    folder.write(
        "nights/1/defects/001/pattern.smt2",
        "(define-fun fixed ((a String) (b String)) String (str.++ a b))",
    );

    let good = solver("z3@5.4.2").executable;
    disturbed(&folder, "z3@5.5.0", "str.in_re", &format!("exec '{}' \"$@\"", good.display()));
    std::fs::rename(folder.path("z3"), folder.path("build/z3")).expect("a build");
    folder.ends(1, &format!("{fuzz} --seeds easy.smt2 --no-triage --out nights/2"));
    has(&folder.read("nights/2/summary.md"), &["# 1 new defect", "str.to_int", "**fixed**"]);
}
