//! Fork servers on real solvers, and the default search by the ladder of limits.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::process::{Command, Output};

use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::installed::RunOptions;
use msf_solvers::solver::process::{Interrupt, Limits};

use crate::support::installed::{random_scripts, solver, text};
use crate::support::shell_solver::solver_that;

/// Answers nothing to a script with `str.at`, and a model that does not hold to one with
/// `str.replace`.
const TARGET: &str = r#"grep -q 'str.at' "$1" && while :; do :; done
if grep -q '"wrong"' "$1"; then echo 'sat'; echo '((define-fun var0 () String "right"))'; exit; fi
echo unknown"#;

/// Says `unsat` to a script with `str.at` after 0.4 s of CPU time, however fast the machine is.
const LATE: &str = r#"grep -q 'str.at' "$1" || { echo unknown; exit; }
until read -r _ _ _ _ _ _ _ _ _ _ _ _ _ user system _ </proc/$$/stat && [ $((user + system)) -ge 40 ]; do :; done
echo unsat"#;

type Row = BTreeMap<String, String>;

fn program(folder: &Path, words: &str) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_mulstringfuzz"));
    command.current_dir(folder).args(words.split_whitespace()).output().expect("the program starts")
}

/// What a command that succeeds says on standard error.
fn told(folder: &Path, words: &str) -> String {
    let output = program(folder, words);
    let told = String::from_utf8_lossy(&output.stderr).into_owned();
    assert_eq!(output.status.code(), Some(0), "{words}: {told}");
    told
}

fn rows(run: &Path) -> Vec<Row> {
    let table = csv::Reader::from_path(run.join("evaluations.csv")).expect("a table");
    table.into_deserialize().collect::<Result<_, _>>().expect("rows")
}

fn json(file: &Path) -> serde_json::Value {
    serde_json::from_slice(&fs::read(file).expect("a file")).expect("JSON")
}

/// A folder with the solvers `mine`, `late`, `mute` and `other`, and seeds with these assertions.
fn with_shell_solvers(assertions: &[&str]) -> tempfile::TempDir {
    let folder = tempfile::tempdir().expect("a folder");
    let solvers =
        [("mine", TARGET), ("late", LATE), ("mute", "echo unknown"), ("other", "echo unsat")];
    let profiles = solvers.map(|(name, does)| solver_that(folder.path(), name, does)).concat();
    fs::write(folder.path().join("own.toml"), profiles).expect("a file");
    fs::create_dir(folder.path().join("seeds")).expect("a folder");
    for (number, assertion) in assertions.iter().enumerate() {
        let script = format!("(declare-fun var0 () String)\n(assert {assertion})\n(check-sat)\n");
        fs::write(folder.path().join(format!("seeds/{number}.smt2")), script).expect("a seed");
    }
    folder
}

#[test]
fn a_forked_solver_prints_what_a_new_process_prints() {
    let interrupt = Interrupt::new();
    for name in ["z3str3", "z3@5.4.1", "cvc5@1.4.2", "bitwuzla", "boolector"] {
        let plain = solver(name);
        let served = plain.for_screening(&interrupt);
        assert!(served.is_served() && !plain.is_served(), "{name}");
        let test = plain.profile.self_test;
        let mut texts =
            vec![test.unsatisfiable(), test.satisfiable() + "(assert y)\n", test.satisfiable()];
        if !name.starts_with('b') {
            texts.extend(
                random_scripts(&plain, &solver("cvc4")).take(5).map(|script| text(&script, &plain)),
            );
            // What a header prints belongs to each run.
            texts.extend(std::iter::repeat_n(
                format!("(set-option :no-such 1)\n{}", test.satisfiable()),
                4,
            ));
        }
        for text in texts.iter().chain(&texts[..3]) {
            let [new, forked] = [&plain, &served].map(|solver| {
                solver
                    .solve_with(text, &Limits::cpu(0.3), &interrupt, RunOptions::default())
                    .expect("a run")
            });
            if ![&new.0, &forked.0].contains(&&Answer::Timeout) {
                assert_eq!(
                    (new.0, new.1.stdout_text()),
                    (forked.0, forked.1.stdout_text()),
                    "{name}: {text}"
                );
            }
        }
    }
    assert!(!solver("cvc4").for_screening(&interrupt).is_served(), "it is linked statically");
}

#[test]
fn no_option_or_declaration_outlives_its_script_in_persistent_mode() {
    let plain = "(declare-const a Int)(assert (= a 7))(check-sat)(echo \"end\")\n";
    let with_option = format!("(set-option :print-success true)\n{plain}");

    for name in ["z3@5.4.1", "cvc5@1.4.2"] {
        let served = solver(name).for_screening(&Interrupt::new());
        let print = |text: &str| {
            served.solve(text, &Limits::cpu(5.0), &Interrupt::new()).expect("a run").1.stdout_text()
        };

        let expected = [print(plain), print(&with_option)];
        assert!(
            expected[0].starts_with("sat") && expected[1].starts_with("success"),
            "{expected:?}"
        );
        // That is often enough for each header to get a server.
        for round in 0..50 {
            assert_eq!([print(plain), print(&with_option)], expected, "{name}, round {round}");
        }
    }
}

#[test]
fn a_search_with_a_ladder_screens_records_in_order_and_any_jobs_resume_and_replay_it() {
    let folder = tempfile::tempdir().expect("a folder");
    let (folder, alone) = (folder.path(), "--no-triage --no-hunt --no-confirm");
    let _installed = [solver("z3@5.4.1"), solver("cvc4")];
    let said = told(
        folder,
        &format!(
            "fuzz --variant diverse --target z3@5.4.1 {alone} --no-learn --pop 4 --generations 6 \
             -j 5 -o run"
        ),
    );
    assert_eq!(said.matches("gets no fork server").count(), 1, "{said}");
    assert!(
        said.contains(
            "cvc4 gets no fork server, so each run is a new process: it is linked statically"
        ),
        "{said}"
    );

    let before = rows(&folder.join("run"));
    told(folder, &format!("fuzz --resume run {alone} --generations 8 -j 2"));
    let rows = rows(&folder.join("run"));
    assert_eq!(rows[..before.len()], before);
    assert_eq!(rows.iter().filter(|row| row["operator"] == "small").count(), 8);
    let is_skipped = |row: &Row| row["reference_result"] == "skipped";
    assert!(rows.iter().filter(|row| is_skipped(row)).count() > rows.len() / 4);
    assert!(
        !rows.iter().any(|row| is_skipped(row)
            && (row["generation"] == "0" || row["target_result"] == "timeout"))
    );
    assert!(
        rows.iter().all(|row| !row["target_result"].ends_with("sat")
            || row["target_work"].parse::<u64>().is_ok())
    );

    // With several jobs, generations overlap.
    let numbers = |column: &str| -> Vec<usize> {
        rows.iter().map(|row| row[column].parse().expect("a number")).collect()
    };
    assert!(numbers("id").into_iter().eq(0..rows.len()));
    assert!(numbers("generation").is_sorted());
    assert_eq!(numbers("generation").last(), Some(&8));

    let table = |run: &str| fs::read(folder.join(run).join("evaluations.csv")).expect("a table");
    for jobs in [1, 3] {
        told(folder, &format!("fuzz --replay run -o again-{jobs} -j {jobs}"));
        assert_eq!(table(&format!("again-{jobs}")), table("run"), "{jobs} jobs");
    }

    assert_eq!(program(folder, "fuzz --resume run --no-ladder").status.code(), Some(2));
    let said =
        told(folder, &format!("fuzz --resume run {alone} --generations 9 --executor process"));
    assert!(!said.contains("fork server"), "{said}");
    let config = fs::read_to_string(folder.join("run/config.toml")).expect("it is there");
    let (without_ladder, _) = config.split_once("[screening]").expect("the table");
    fs::write(folder.join("run/config.toml"), without_ladder).expect("writable");
    assert_eq!(
        program(folder, "fuzz --resume run --generations 10").status.code(),
        Some(2),
        "it would be another search"
    );
}

#[test]
fn the_first_reference_that_answers_counts_and_a_wrong_model_is_noticed() {
    let slow = [r#"(= (str.at var0 1) "a")"#, r#"(= (str.at var0 0) "no")"#];
    let folder = with_shell_solvers(&[slow[0], slow[1], r#"(= var0 "wrong")"#]);
    let (folder, run) = (folder.path(), folder.path().join("run"));
    let common = "--profiles own.toml --target mine --seeds seeds --pop 3 --generations 0 \
                  --no-learn --no-triage --no-hunt";
    let references = "--reference small-models --reference mute --reference other";
    told(folder, &format!("fuzz {common} {references} --no-confirm -o run"));
    let answered_by = |number: &str| {
        let record = json(&run.join("candidates").join(number).join("defect.json"));
        (
            record["id"].as_u64().expect("a number"),
            record["reference"].as_str().expect("a name").to_owned(),
        )
    };
    let expected = [(0, "small-models".to_owned()), (1, "other".to_owned())];
    assert_eq!(BTreeMap::from(["001", "002"].map(answered_by)), BTreeMap::from(expected));
    assert_eq!(rows(&run)[2]["target_result"], "invalid-model");
    assert!(run.join("suspects/000002.smt2").is_file());
    assert_eq!(json(&run.join("environment.json"))["solvers"]["reference-3"]["name"], "other");
    told(folder, "report run");
    let page = fs::read_to_string(run.join("report/report.html")).expect("a page");
    assert!(
        page.contains("# reference, small-models: sat")
            && page.contains("# reference, other: unsat")
    );
    assert!(page.contains("further-references") && !page.contains("# reference, mute"));
    let config: toml::Table =
        fs::read_to_string(run.join("config.toml")).expect("a file").parse().expect("TOML");
    assert_eq!(config["further-references"], vec!["small-models", "other"].into());

    // Without an answer of a reference, the target stays at the first step.
    told(folder, &format!("fuzz {common} --reference mute -o alone"));
    assert_eq!(fs::read_dir(folder.join("alone/candidates")).expect("a folder").count(), 0);
    for (refused, why) in [
        ("--reference small-models", "cannot say unsat"),
        ("--reference mute --reference other --no-ladder", "several"),
    ] {
        let output = program(folder, &format!("fuzz {common} {refused} -o refused"));
        assert!(
            output.status.code() == Some(2)
                && String::from_utf8_lossy(&output.stderr).contains(why),
            "{output:?}"
        );
    }
}

#[test]
fn a_defect_that_only_the_model_search_answers_is_confirmed_with_its_model_and_command() {
    let folder = with_shell_solvers(&[r#"(= (str.at var0 1) "a")"#]);
    let solvers = "--profiles own.toml --target mine --reference mute --reference small-models";
    let bounds = "--seeds seeds --pop 1 --generations 0 --limit 500ms --confirm-limit 500ms \
                  --no-learn --no-triage --no-hunt";
    told(folder.path(), &format!("fuzz {solvers} {bounds} -o run"));
    let report =
        fs::read_to_string(folder.path().join("run/defects/001/report.md")).expect("a report");
    assert!(
        report.contains("small-models says sat") && report.contains("every assertion is true"),
        "{report}"
    );
    assert!(report.contains("`mulstringfuzz eval --search instance.smt2`"), "{report}");
    let printed =
        program(&folder.path().join("run/defects/001"), "eval --search instance.smt2").stdout;
    assert!(printed.starts_with(b"sat\n((var0 \""), "{}", String::from_utf8_lossy(&printed));
}

#[test]
fn generate_small_leaves_out_what_is_known() {
    let folder = tempfile::tempdir().expect("a folder");
    let pattern = "(define-fun known ((s String) (t String)) Bool (str.prefixof s t))";
    fs::write(folder.path().join("known.smt2"), pattern).expect("a file");
    let scripts = |more: &str| {
        String::from_utf8(program(folder.path(), &format!("generate small -n 300 {more}")).stdout)
            .expect("text")
    };
    let (all, unknown) = (scripts(""), scripts("--known known.smt2"));
    assert!(all.contains("str.prefixof") && !unknown.contains("str.prefixof"));
    assert_eq!(unknown.matches("(check-sat)").count(), 300);
}

#[test]
fn a_reference_that_breaks_after_generation_0_ends_the_run() {
    let folder = tempfile::tempdir().expect("a folder");
    let folder = folder.path();
    let breaks = format!(
        "if [ -e {}/broken ]; then echo '(error \"no\")'; else echo sat; fi",
        folder.display()
    );
    // Without a model, the reference is asked about each `sat`.
    let target = r#"if grep -q 'str.in_re' "$1"; then echo unknown; else echo sat; fi"#;
    fs::write(
        folder.join("own.toml"),
        solver_that(folder, "mine", target) + &solver_that(folder, "other", &breaks),
    )
    .expect("a file");
    let common = "fuzz --profiles own.toml --no-triage --no-hunt";
    told(
        folder,
        &format!("{common} --target mine --reference other --pop 8 --generations 0 -o run"),
    );
    fs::write(folder.join("broken"), "").expect("a file");
    let output = program(folder, &format!("{common} --resume run --generations 20"));
    let said = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.code() == Some(3) && said.contains("the reference refuses"), "{said}");
}

#[test]
fn a_candidate_that_is_answered_within_the_whole_limit_is_refuted_and_in_no_defect() {
    let folder = with_shell_solvers(&[r#"(= (str.at var0 1) "a")"#]);
    let (folder, solvers) = (folder.path(), "--profiles own.toml --target late --reference other");
    told(
        folder,
        &format!(
            "fuzz {solvers} --seeds seeds --pop 1 --generations 1 --no-confirm --no-triage \
             --no-hunt -o run"
        ),
    );
    assert_eq!(json(&folder.join("run/candidates/001/defect.json"))["state"], "refuted");
    told(folder, "triage run --profiles own.toml --budget 1s --no-explain -o triaged");
    assert_eq!(
        json(&folder.join("triaged/triage.json"))["dropped"][0]["reason"],
        "not slow at the whole limit"
    );
}

#[test]
fn a_reduction_that_is_refused_late_leaves_its_output_file_as_it_was() {
    let folder = with_shell_solvers(&["(= (str.at var0 0) var0)"]);
    let folder = folder.path();
    fs::write(folder.join("old.smt2"), "mine").expect("a file");
    let reduce = "reduce seeds/0.smt2 --keep slow --profiles own.toml --target late --reference \
                  other --max-tests 1";
    for (out, content) in [("old.smt2", Some("mine")), ("new.smt2", None)] {
        assert_eq!(program(folder, &format!("{reduce} --out {out}")).status.code(), Some(2));
        assert_eq!(fs::read_to_string(folder.join(out)).ok().as_deref(), content);
    }
}

#[test]
fn a_hunt_climbs_to_what_a_hard_seed_needs_unless_it_has_a_limit() {
    let folder = with_shell_solvers(&[r#"(= var0 "b")"#, r#"(= (str.at var0 1) "a")"#]);
    let hunt = "hunt --profiles own.toml --solver late --seeds seeds --minimise none";
    // With a limit, the first scripts of the hard seed are answered already.
    let hunts = [("ladder", "-n 20", true), ("whole", "-n 12 --limit 2s", false)];
    for (out, more, has_ladder) in hunts {
        let said = told(folder.path(), &format!("{hunt} {more} -o {out}"));
        let outcome = json(&folder.path().join(out).join("hunt.json"));
        assert_eq!(
            outcome["answers"]["late@1.2.3"]["timeout"].is_number(),
            has_ladder,
            "{outcome}"
        );
        assert_eq!(said.contains("stopped slow runs early"), has_ladder, "{said}");
        assert_eq!(outcome["defects"][0]["kind"], "refutation-unsoundness");
    }
}
