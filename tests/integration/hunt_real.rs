//! Hunts with the real solvers: a wrong `unsat` under STORM's truth, a wrong model, silence where
//! nobody is wrong, and wrong answers to type-aware mutants of harmless seeds.

use std::fs;
use std::path::Path;
use std::process::Output;

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::support::folder::Folder;
use crate::support::installed::solver;
use crate::support::stored::{items, number};

/// Z3 4.8.10 rewrites the second disjunct wrongly, to false.
const REPLACED: &str = "(declare-fun a () String)\n(declare-fun x () Int)\n\
                        (assert (or (= x 7) (= \"qqqq\" (str.replace_all \"qq\" \"q\" \"qq\"))))\n\
                        (assert (not (and (= (str.len a) x) (str.prefixof \"zz\" a))))\n\
                        (check-sat)\n";

/// What `hunt --json` prints for these seeds, solvers and options. Findings are not reduced.
fn hunt(seeds: &[&str], solvers: &[&str], options: &str) -> Value {
    let folder = Folder::new("", solvers);
    for (place, text) in seeds.iter().enumerate() {
        folder.write(&format!("seeds/{place}.smt2"), text);
    }

    let solvers = solvers.join(" --solver ");
    folder.json(&format!(
        "hunt --seeds seeds --solver {solvers} {options} --limit 2s --jobs 2 --minimise none \
         --out out"
    ))
}

/// The same on the seeds themselves.
fn check(seeds: &[&str], solvers: &[&str]) -> Value {
    hunt(seeds, solvers, "--strategy none")
}

/// Each of the solvers, and no other, gave these answers.
#[track_caller]
fn assert_all_answer(hunted: &Value, solvers: &[&str], counts: &Value) {
    // A name without a version means the newest that is installed, so the labels may vary.
    let answers = hunted["answers"].as_object().expect("the answers of each solver");
    assert_eq!(answers.len(), solvers.len(), "{answers:?}");
    assert!(answers.values().all(|it| it == counts), "{answers:?}");
}

#[test]
fn the_solver_with_the_wrong_model_is_named_and_nobody_else() {
    let text = "(declare-fun x () String)\n(assert (str.< x \"\"))\n(assert (= (str.len x) 1))\n\
                (check-sat)\n";
    let hunted = check(&[text], &["z3str3", "cvc4", "z3"]);
    assert_eq!(hunted["accused"], json!({"z3str3@4.8.10": {"solution-unsoundness": 1}}));

    let evidence = hunted["defects"][0]["evidence"][0].as_str().expect("evidence");
    assert!(evidence.starts_with("(str.< x \"\") is false"), "{evidence}");
}

#[test]
fn nobody_is_accused_of_escapes_that_old_and_new_solvers_spell_differently() {
    let text = "(declare-fun x () String)\n(assert (= x \"\\u{41}\\\\n\"))\n\
                (assert (= (str.len x) 4))\n(check-sat)\n";
    let solvers = ["z3seq", "cvc4", "z3"];
    let hunted = check(&[text], &solvers);

    assert_eq!(hunted["defects"], json!([]));
    assert_all_answer(&hunted, &solvers, &json!({"sat": 1}));
}

#[test]
fn a_model_that_names_a_regular_language_is_checked_and_not_mistaken_for_another() {
    let text = "(declare-const shape RegLan)\n(declare-const x String)\n\
                (assert (= shape (re.+ (re.union (str.to_re \"p\") (re.++ (str.to_re \"q\") \
                (str.to_re \"r\"))))))\n(assert (str.in_re x shape))\n\
                (assert (not (str.in_re \"q\" shape)))\n(check-sat)\n";
    let hunted = check(&[text], &["z3seq", "z3", "cvc4"]);

    assert_eq!(hunted["defects"], json!([]));
    assert_eq!(hunted["instances"], 1);
}

/// What the verb prints of a seed with this text, and the folder that it writes `out` in.
fn hunted(text: &str, options: &[&str]) -> (Output, TempDir) {
    let folder = tempfile::tempdir().expect("a scratch folder");
    let file = folder.path().join("seed.smt2");
    fs::write(&file, text).expect("a file");
    let mut command = assert_cmd::Command::cargo_bin("mulstringfuzz")
        .expect("the program is built with its tests");
    command
        .arg("hunt")
        .arg("--seeds")
        .arg(&file)
        .arg("--out")
        .arg(folder.path().join("out"))
        .args(options);
    (command.output().expect("the program starts"), folder)
}

#[test]
fn storm_finds_a_wrong_unsat_and_leaves_a_page_and_a_small_instance_with_its_assignment() {
    let options = "--solver z3seq --limit 2s --incremental 0.3 --seed 1 -n 15 --fail-on-defect";
    solver("z3seq");
    let (output, folder) = hunted(REPLACED, &options.split(' ').collect::<Vec<_>>());
    let out = folder.path().join("out");
    assert_eq!(output.status.code(), Some(1), "{}", String::from_utf8_lossy(&output.stderr));
    let read = |name: &str| {
        fs::read_to_string(out.join(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
    };
    let reduced = read("findings/001/reduced.smt2");
    assert!(reduced.contains("str.replace_all") && reduced.lines().count() <= 3, "{reduced}");
    assert!(read("findings/001/finding.md").contains("answers unsat, but the assignment"));
    let json: serde_json::Value = serde_json::from_str(&read("hunt.json")).expect("JSON");
    assert_eq!((&json["instances"], &json["unsatisfied"]), (&15.into(), &0.into()));
    let wrong = number(&json["accused"]["z3seq@4.8.10"]["refutation-unsoundness"]);
    assert!(wrong >= 5.0, "{wrong} of 15 instances assert what Z3 refutes wrongly");
    assert_eq!(json["defects"][0]["kind"], "refutation-unsoundness");
    assert!(Path::new(&out.join("findings/001/instance.smt2")).is_file());
}

#[test]
fn a_finding_by_a_tactic_is_reduced_and_written_with_it() {
    let by_tactic = "z3seq 'check-sat-using=(then simplify smt)'";
    let options =
        ["--solver", by_tactic, "--limit", "2s", "-n", "5", "--seed", "3", "--fail-on-defect"];
    let (output, folder) = hunted(REPLACED, &options);
    assert_eq!(output.status.code(), Some(1), "{}", String::from_utf8_lossy(&output.stderr));
    let finding = folder.path().join("out/findings/001");
    let read = |name: &str| {
        fs::read_to_string(finding.join(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
    };
    let reduced = read("reduced.smt2");
    assert!(
        reduced.contains("(check-sat-using (then simplify smt))") && reduced.lines().count() <= 3,
        "{reduced}"
    );
    assert!(read("instance.smt2").contains("(check-sat-using (then simplify smt))"));
    let page = read("finding.md");
    assert!(
        page.contains("\nz3 smt.string_solver=seq instance.smt2\n"),
        "the tactic is in the file: {page}"
    );
}

#[test]
fn a_solvers_model_of_the_seed_serves_as_an_assignment_whose_truth_is_computed() {
    // No assignment of ours is likely to satisfy this; the solver's does.
    let text = "(set-logic SLIA)\n(declare-sort A 0)\n(declare-fun e () A)\n\
                (declare-fun x () Int)\n(assert (or (= (* 7 x) 91) (not (= e e))))\n(check-sat)\n";
    let options = [
        "--solver",
        "z3@5.4.1",
        "--models-from",
        "z3seq",
        "--limit",
        "2s",
        "-n",
        "10",
        "--incremental",
        "0",
        "--json",
    ];
    let (output, _folder) = hunted(text, &options);
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let json: serde_json::Value = serde_json::from_slice(&output.stdout).expect("JSON");
    assert_eq!((&json["instances"], &json["unsatisfied"]), (&10.into(), &0.into()));
    assert_eq!(json["answers"]["z3@5.4.1"]["sat"], 10, "{json}");
}

#[test]
fn solvers_that_refuse_what_is_added_to_a_script_still_answer_it() {
    let declared = "(set-logic QF_BV)\n(declare-fun x () (_ BitVec 8))\n";
    let seeds: [&str; 4] = [
        &format!("{declared}(assert (bvult #x10 x))\n(check-sat)\n"),
        &format!("{declared}(assert (bvult x x))\n(check-sat)\n(get-model)\n"),
        &format!("(set-option :nosuch.option true)\n{declared}(assert (= x #x07))\n(check-sat)\n"),
        &format!("{declared}(assert (distinct x #x07))\n(check-sat-using (then simplify smt))\n"),
    ];
    let solvers = ["z3", "cvc5", "cvc5@1.4.2", "yices", "boolector@1.5", "boolector", "bitwuzla"];
    let hunted = check(&seeds, &solvers);

    assert_eq!(hunted["defects"], json!([]), "nobody is wrong");
    assert_all_answer(&hunted, &solvers, &json!({"sat": 3, "unsat": 1}));
}

#[test]
fn every_solver_answers_a_script_that_asks_several_times() {
    let text = "(set-logic QF_BV)\n(declare-fun x () (_ BitVec 8))\n(assert (bvult #x10 x))\n\
                (push 1)\n(assert (= x #x20))\n(check-sat)\n(pop 1)\n(assert (= x #x30))\n\
                (check-sat)\n";
    let solvers = ["z3", "cvc4", "cvc5", "cvc5@1.4.2", "yices", "boolector", "bitwuzla"];

    assert_all_answer(&check(&[text], &solvers), &solvers, &json!({"sat": 1}));
}

#[test]
fn a_page_says_how_the_wrong_model_is_seen_by_whom() {
    let text = "(declare-fun x () String)\n(assert (str.< x \"\"))\n(assert (= (str.len x) 1))\n\
                (check-sat)\n";
    let (output, folder) = hunted(text, &["--strategy", "none", "--solver", "z3str3"]);
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let page =
        fs::read_to_string(folder.path().join("out/findings/001/finding.md")).expect("a page");
    assert!(page.contains("With z3str3@4.8.10, version 4.8.10:\n\n```sh\nz3 "), "{page}");
    let commands =
        page.split("```sh\n").nth(1).and_then(|rest| rest.split("```").next()).expect("commands");
    let lines: Vec<&str> = commands.lines().collect();
    assert!(lines[0].ends_with(" instance.smt2 > model.txt"), "{commands}");
    assert_eq!(
        lines[1],
        "mulstringfuzz eval instance.smt2 --model model.txt --dialect smtlib-2.5 -v"
    );
    assert!(
        lines.len() < 3 || lines[2].contains("model_validate=true instance.smt2"),
        "{commands}"
    );
}

#[test]
fn one_program_under_two_names_is_asked_once() {
    let text = "(declare-const p Bool)\n(assert p)\n(check-sat)\n";
    let path = solver("z3@5.4.1").executable.display().to_string();
    let (output, _folder) =
        hunted(text, &["--strategy", "none", "--solver", "z3@5.4.1", "--solver", &path, "--json"]);
    let told = String::from_utf8_lossy(&output.stderr);
    assert!(told.contains("is the same program with the same options as z3@5.4.1"), "{told}");
    let json: serde_json::Value = serde_json::from_slice(&output.stdout).expect("JSON");
    assert_eq!(json["answers"].as_object().map(serde_json::Map::len), Some(1), "{json}");
}

/// Hunts among the mutants that are one step from the seed, until a solver is wrong in this way.
fn hunt_neighbours(seed: &str, solvers: [&str; 2], kind: &str, options: &str) -> Value {
    hunt(&[seed], &solvers, &format!("{options} --chain 1 --exhaustive --until {kind}"))
}

/// The number of the first mutant on which this solver alone is wrong in this way.
#[track_caller]
fn find_first_wrong(hunted: &Value, name: &str, kind: &str) -> f64 {
    let alone = json!([solver(name).label()]);
    let is_sought = |defect: &&Value| defect["kind"] == kind && defect["solvers"] == alone;

    let defect = items(&hunted["defects"]).iter().find(is_sought);
    number(&defect.unwrap_or_else(|| panic!("no {kind} of {name}: {hunted:#}"))["instance"])
}

/// Of Figure 8c of the paper, with the other replacement.
#[test]
fn opfuzz_finds_a_wrong_model_next_to_its_seed() {
    let seed = "(declare-fun p () Bool)(declare-fun k () Int)(declare-fun t () String)\
                (declare-fun u () String)\
                (assert (= t (str.++ (str.replace_all u (str.substr (ite p t u) 0 k) t) u)))\
                (check-sat)";
    let kind = "invalid-model";
    let hunted = hunt_neighbours(seed, ["z3seq", "z3"], kind, "--strategy opfuzz -n 10");

    assert!(find_first_wrong(&hunted, "z3seq", kind) <= 4.0, "{hunted:#}");
    assert_eq!(hunted["refusals"], json!({}));
}

/// Z3 4.8.10 folds `str.replace_all` of literals wrongly.
#[test]
fn opfuzz_finds_a_wrong_unsat_next_to_its_seed() {
    let seed = "(declare-fun k () Int)\
                (assert (= \"mnmnmnmn\" (str.replace \"mnmn\" \"mn\" \"mnmn\")))(assert (< 0 k))\
                (check-sat)";
    let kind = "refutation-unsoundness";
    let hunted = hunt_neighbours(seed, ["z3seq", "z3"], kind, "--strategy opfuzz -n 20");

    find_first_wrong(&hunted, "z3seq", kind);
}

#[test]
fn fuzzchick_and_typefuzz_find_wrong_answers_a_step_away() {
    let taken_twice = "(declare-fun n () Int)(declare-fun w () String)\
                       (assert (= (str.++ (str.substr \"A\" 0 n) \"B\" w) \"B\"))(check-sat)";
    let kind = "refutation-unsoundness";
    let hunted =
        hunt_neighbours(taken_twice, ["cvc4@1.8", "z3"], kind, "--strategy fuzzchick -n 60");
    find_first_wrong(&hunted, "cvc4@1.8", kind);

    // An operator that is not in the seed.
    let replaced = "(declare-fun k () Int)(assert (= \"mnmnmnmn\" (str.++ \"mn\" \"mnmn\")))\
                    (assert (< 0 k))(check-sat)";
    let options = "--strategy typefuzz --operators str.replace_all -n 400";
    let hunted = hunt_neighbours(replaced, ["z3seq", "z3"], kind, options);
    find_first_wrong(&hunted, "z3seq", kind);
}
