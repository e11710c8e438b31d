//! Solvers run as their own commands do, and reports say of them only what is true.

use std::time::Duration;

use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::answer::crash::is_same_crash;
use msf_solvers::solver::process::{Interrupt, Limits, Run};

use crate::support::fixture::compiled_c;
use crate::support::folder::{Folder, has};
use crate::support::installed::solver;
use crate::support::timing::{limit_for, option, users_limit_for};

const SLOW_FOR_CVC5: &str = "(set-logic ALL)(declare-const a Int)\
                             (assert (str.in_re (str.from_int a) (re.+ (str.to_re \"a\"))))\
                             (check-sat)";

/// A triage of `a.smt2` whose budget is so many times its limit.
fn triage(limit: Duration, runs: u32) -> String {
    let [limit, budget] = [limit, runs * limit].map(option);
    format!(
        "triage a.smt2 --limit {limit} --confirm-limit {limit} --budget {budget} --no-explain \
         --out t"
    )
}

fn solved(name: &str, text: &str) -> (Answer, Run) {
    solver(name).solve(text, &Limits::cpu(20.0), &Interrupt::new()).expect("it runs")
}

#[test]
fn the_launchers_keep_their_options_across_a_reset() {
    for version in ["1.1.2", "1.4.2"] {
        let (_, run) = solved(
            &format!("cvc5@{version} --seed=5 -o inst"),
            &"(get-option :seed)(get-option :incremental)(reset)".repeat(3),
        );
        assert_eq!(run.stdout_text(), "5\nfalse\n".repeat(3), "{version}");
    }
}

#[test]
fn a_solvers_own_time_limit_is_a_timeout() {
    for name in
        ["cvc5@1.4.2 --tlimit=500", "cvc5@1.4.2 --tlimit-per=200", "cvc5@1.1.2 --tlimit=500"]
    {
        assert_eq!(solved(name, SLOW_FOR_CVC5).0, Answer::Timeout, "{name}");
    }
}

#[test]
fn failed_assertions_of_z3_differ_by_file_and_line() {
    let (_, run) = solved("z3@5.5.0", "(check-sat)");
    let crash = |file, line| {
        let stderr = format!(
            "ASSERTION VIOLATION\nFile: ../src/{file}\nLine: {line}\nUNEXPECTED CODE WAS REACHED.\n\
             Z3 4.8.10\n"
        )
        .into_bytes();
        Answer::of(&Run { stderr, ..run.clone() }).detail().to_owned()
    };
    let same = [("a.cpp", 7), ("a.cpp", 8), ("b.cpp", 7)]
        .map(|(file, line)| is_same_crash(&crash("a.cpp", 7), &crash(file, line)));
    assert_eq!(same, [true, false, false]);
}

#[test]
fn cvc5_is_also_tried_in_safe_mode_without_expert_options_or_claims_about_seeds() {
    let folder = Folder::new(SLOW_FOR_CVC5, &["cvc5@1.4.2", "z3@5.5.0"]);
    let limit = users_limit_for("z3@5.5.0", SLOW_FOR_CVC5);
    folder.run(&format!("{} --target cvc5@1.4.2 --reference z3@5.5.0", triage(limit, 90)));
    let issue = folder.read("t/clusters/001/issue.md");
    has(
        &issue,
        &[
            "`cvc5 --lang smt2.6 instance.smt2`",
            "also shows with `--safe-mode=safe`",
            "its library",
        ],
    );
    assert!(!issue.contains("seed") && !issue.contains("fuzzer"), "{issue}");
    has(&folder.read("t/benchexec.xml"), &["<option>--lang</option>\n  <option>smt2.6</option>"]);
    let array =
        "(declare-const a (Array Int Int))(assert (= a ((as const (Array Int Int)) 1)))(check-sat)";
    assert_eq!(solved("cvc5@1.4.2", array).0, Answer::Sat);
}

#[test]
#[ignore = "a long check"]
fn an_unsat_of_an_older_z3_alone_confirms_a_defect_but_no_regression() {
    let script = "(declare-const x (_ BitVec 27))(declare-const n (_ BitVec 27))\
                  (assert (not (= x (ext_rotate_left (ext_rotate_right x n) n))))(check-sat)";
    let folder = Folder::new(script, &["z3@4.15.0"]);
    folder.link("mine", "z3@4.15.1");
    let limit = limit_for("z3@4.15.0", script, Duration::from_secs(1));
    let said = folder.run(&format!("{} --target ./mine --reference z3@4.15.0", triage(limit, 4)));
    has(&said, &["--solver z3@4.15.0 --solver /"]);
    has(&folder.read("t/issue.md"), &["| 001 | not known |", "Unverified answer: `unsat`"]);
    has(&folder.read("t/triage.json"), &["\"answer_verified\": false"]);
    let matrix = folder.json(&format!(
        "matrix a.smt2 --solver z3@4.15.0 --solver ./mine --limit {}",
        option(limit / 5)
    ));
    assert_eq!(matrix["rows"][0]["regressed"], true);
}

#[test]
fn z3_5_1_writes_traces_and_a_refused_trace_is_an_error() {
    let folder =
        Folder::new("(declare-const n Int)(assert (> (* n n) 9))(check-sat)", &["z3@5.1.0"]);
    folder.write("b.smt2", "(check-sat)");
    assert!(
        folder.json("similarity a.smt2 b.smt2 --target z3@5.1.0")["similarity"]
            .as_f64()
            .expect("a number")
            < 1.0
    );
    has(
        &folder.ends(3, "similarity a.smt2 b.smt2 --target 'z3@5.1.0 nosuch=1'"),
        &["a.smt2", "wrote no trace"],
    );
}

#[test]
fn a_release_with_a_suffix_is_found_and_a_path_with_a_blank_gets_a_hint() {
    let folder = Folder::new("(check-sat)", &["z3@4.8.0"]);
    folder.link("my z3", "z3@5.5.0");
    has(&folder.ends(3, "matrix a.smt2 --solver './my z3'"), &["quotes inside the quotes"]);
}

#[test]
fn findings_about_helper_solvers_are_kept_apart() {
    // CVC4 1.6 gets `str.<` wrong.
    let script = "(declare-const s String)(assert (= s \"b\"))(assert (not (str.< s \"1\")))\
                  (assert (not (str.< \"b\" \"1\")))(check-sat)";
    let folder = Folder::new(script, &["cvc4", "z3@5.5.0", "cvc5@1.4.2"]);
    let said = folder.run(
        "fuzz --target cvc5@1.4.2 --reference z3@5.5.0 --seeds a.smt2 --no-ladder --pop 2 \
         --evaluations 1 --fail-on-defect --out r",
    );
    has(&said, &["found no wrong answer, invalid model or crash", "helper solvers"]);
    assert!(!folder.path("r/hunt/findings/001").exists());
}

#[test]
fn a_build_with_address_sanitizer_runs_and_its_memory_error_is_a_crash() {
    // Z3 behind a first look at its script, which writes past a buffer if the script has `div`. It
    // also leaks.
    let source = r#"
        #include <stdio.h>
        #include <stdlib.h>
        #include <string.h>
        #include <sys/wait.h>
        #include <unistd.h>
        int main(int count, char **words) {
            char *volatile text = calloc(4096, 1);
            FILE *file = fopen(words[count - 1], "r");
            if (file && fread(text, 1, 4095, file) && strstr(text, "(div ")) text[4096] = 1;
            text = NULL;
            if (fork() == 0) execv(Z3, words);
            int status = 0;
            wait(&status);
            return WEXITSTATUS(status);
        }"#;
    let z3 = format!("-DZ3=\"{}\"", solver("z3@5.5.0").executable.display());
    let folder = Folder::new("(declare-const n Int)(assert (> n 1))(check-sat)", &[]);
    folder.write("b.smt2", "(declare-const n Int)(assert (> (div n 2) 1))(check-sat)");
    for (name, linking) in [("sanitized", "-Wl,-Bdynamic"), ("sanitized-static", "-static-libasan")]
    {
        // GCC 12's runtime may not start in a position-independent program on newer kernels.
        let built = compiled_c(name, source, &["-fsanitize=address", "-no-pie", linking, &z3]);
        let said = folder.ends(1, &format!("regress a.smt2 b.smt2 --target '{}'", built.display()));
        has(&said, &["PASS  a.smt2", "FAIL  b.smt2: crash", "heap-buffer-overflow", " in main"]);
    }
}

#[test]
fn an_option_that_safe_mode_refuses_stops_no_search() {
    let folder = Folder::new("", &["cvc5@1.4.2", "z3@5.5.0"]);
    folder.run(
        "fuzz --target 'cvc5@1.4.2 --no-nl-cov' --reference z3@5.5.0 --generator all \
         --evaluations 4 --limit 200ms --no-triage --no-hunt --no-confirm --no-learn --out run",
    );
    assert!(folder.read("run/evaluations.csv").lines().count() > 4);
}
