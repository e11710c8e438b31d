//! The subcommands that run no solver: what they print, and how they refuse bad input.

use std::fs;

use crate::support::program::{
    WELL_FORMED, assert_one_clear_line, folder_with, program, run, text,
};

#[test]
fn a_malformed_file_is_reported_with_line_and_column() {
    let folder = folder_with("bad.smt2", "(declare-fun x () Int)\n(assert (= x 1)\n(check-sat)\n");
    let (code, stderr) = run(&["check", text(&folder.path().join("bad.smt2"))]);
    assert_eq!(code, 2, "{stderr}");
    assert_one_clear_line(&stderr, &["bad.smt2:3:", "expected"]);
}

#[test]
fn an_unknown_sort_is_reported_by_name() {
    let folder = folder_with("bad.smt2", "(declare-fun x () Strin)\n(check-sat)\n");
    let (code, stderr) = run(&["check", text(&folder.path().join("bad.smt2"))]);
    assert_eq!(code, 2, "{stderr}");
    assert_one_clear_line(&stderr, &["bad.smt2:1:19", "Strin"]);
}

#[test]
fn check_is_silent_on_success() {
    let folder = folder_with("good.smt2", WELL_FORMED);
    let output = program()
        .arg("check")
        .arg(folder.path().join("good.smt2"))
        .output()
        .expect("the program starts");
    assert_eq!((output.status.code(), output.stdout.len(), output.stderr.len()), (Some(0), 0, 0));
}

#[test]
fn check_goes_on_after_a_file_that_cannot_be_read_and_searches_folders() {
    let folder = folder_with("good.smt2", WELL_FORMED);
    fs::create_dir(folder.path().join("deep")).expect("a folder");
    fs::write(folder.path().join("deep/bad.smt2"), "(assert\n").expect("a file");
    fs::write(folder.path().join("latin1.smt2"), b"(set-info :x \"\xff\")").expect("a file");
    let missing = folder.path().join("missing.smt2");
    let mut check = program();
    check.args(["check", "--json", text(&missing), text(folder.path()), "-"]);
    let output = check.write_stdin(WELL_FORMED).output().expect("the program starts");
    let files: serde_json::Value = serde_json::from_slice(&output.stdout).expect("JSON");
    let files = files.as_array().expect("an entry for each file");
    let valid: Vec<_> = files.iter().map(|file| file["valid"].as_bool()).collect();
    assert_eq!(valid, [false, false, true, false, true].map(Some), "{files:?}");
    assert!(
        files[0]["error"].as_str().is_some_and(|error| error.contains("cannot read")),
        "{files:?}"
    );
    assert!(files[1]["errors"][0]["line"].is_u64() && files[1]["error"].is_null(), "{files:?}");
    assert!(
        files[3]["error"].as_str().is_some_and(|error| error.contains("not UTF-8")),
        "{files:?}"
    );
    assert_eq!(output.status.code(), Some(2));
}

#[test]
fn a_missing_file_is_named() {
    let (code, stderr) = run(&["check", "no-such-file.smt2"]);
    assert_eq!(code, 2, "{stderr}");
    assert_one_clear_line(&stderr, &["no-such-file.smt2"]);
}

#[test]
fn convert_prints_the_other_dialect() {
    let folder = folder_with(
        "old.smt2",
        "(declare-fun x () String)\n(assert (= (str.to.int x) 3))\n(check-sat)\n",
    );
    let output = program()
        .args(["convert", "--dialect", "smtlib-2.6"])
        .arg(folder.path().join("old.smt2"))
        .output()
        .expect("the program starts");
    assert!(output.status.success());
    assert!(String::from_utf8_lossy(&output.stdout).contains("(assert (= (str.to_int x) 3))"));
}

#[test]
fn generated_scripts_never_overwrite_files() {
    let folder = folder_with("mine.smt2", WELL_FORMED);
    let (code, stderr) = run(&["generate", "strings", "-n", "3", "--out", text(folder.path())]);
    assert_eq!(code, 2, "{stderr}");
    assert_eq!(fs::read_dir(folder.path()).expect("the folder").count(), 1);
}

#[test]
fn the_same_seed_generates_the_same_scripts() {
    let generate =
        |seed: &str| program().args(["generate", "strings", "-n", "20", "--seed", seed]).output();
    let (first, second, other) =
        (generate("7").unwrap(), generate("7").unwrap(), generate("8").unwrap());
    assert!(first.status.success());
    assert_eq!(first.stdout, second.stdout);
    assert_ne!(first.stdout, other.stdout);
}

#[test]
fn an_unknown_generator_lists_those_that_exist() {
    let (code, stderr) = run(&["generate", "sonnets", "-n", "1"]);
    assert_eq!(code, 2, "{stderr}");
    assert!(stderr.contains("strings"), "{stderr}");
}

/// What the program prints on standard output, if it succeeds.
fn printed(arguments: &[&str]) -> String {
    let output = program().args(arguments).output().expect("the program starts");
    assert!(output.status.success(), "{arguments:?}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("UTF-8")
}

#[test]
fn every_generator_of_stringfuzz_has_a_kind_with_parameters_of_its_own() {
    let kinds =
        ["concats", "lengths", "overlaps", "equality", "regex", "random-text", "random-ast"];
    let help = printed(&["generate", "--help"]);
    for kind in kinds {
        let kind = format!("stringfuzz-{kind}");
        assert!(help.contains(&kind), "{kind} is in the help");
        let folder = tempfile::tempdir().expect("a scratch folder");
        let arguments = [
            "generate",
            &kind,
            "-n",
            "3",
            "--seed",
            "5",
            "--jobs",
            "2",
            "--out",
            text(folder.path()),
        ];
        assert_eq!(printed(&arguments), "");
        assert_eq!(fs::read_dir(folder.path()).expect("the folder").count(), 3);
        let first =
            fs::read_to_string(folder.path().join("000001.smt2")).expect("the first of them");
        assert_eq!(first, printed(&["generate", "--seed", "5", &kind]));
        assert_eq!(first.starts_with("(set-logic QF_S)"), kind != "stringfuzz-random-text");
    }
    let regex = printed(&[
        "generate",
        "stringfuzz-regex",
        "--terms",
        "1",
        "--lit-min",
        "3",
        "--membership",
        "not-in",
    ]);
    assert!(regex.contains("(assert (not (str.in.re var0 (str.to.re \""), "{regex}");
    assert!(printed(&["generate", "stringfuzz-random-ast", "--meaningful"]).contains("(assert "));
}

#[test]
fn a_swarm_is_a_kind_whose_scripts_the_seed_decides() {
    assert!(printed(&["generate", "--help"]).contains("swarm"));
    let scripts = printed(&["generate", "swarm", "-n", "20", "--seed", "5"]);
    assert_eq!(scripts, printed(&["generate", "swarm", "-n", "20", "--seed", "5", "--jobs", "2"]));
    assert_ne!(scripts, printed(&["generate", "swarm", "-n", "20", "--seed", "6"]));
    assert_eq!(scripts.matches("(check-sat)").count(), 20);
}

#[test]
fn generate_and_fuzz_know_the_same_generators() {
    let program = mulstringfuzz::program::command();
    let verb = |name| program.find_subcommand(name).expect("a subcommand");
    let option = verb("fuzz")
        .get_arguments()
        .find(|it| it.get_long() == Some("generator"))
        .expect("the option");
    let mut of_fuzz: Vec<String> =
        option.get_possible_values().iter().map(|it| it.get_name().to_owned()).collect();
    // These make no fresh scripts.
    let mut kinds = vec!["seeds", "growth"];
    kinds.extend(verb("generate").get_subcommands().map(clap::Command::get_name));
    of_fuzz.sort();
    kinds.sort_unstable();
    assert_eq!(of_fuzz, kinds);
    assert_one_clear_line(&run(&["generate", "seeds"]).1, &["mulstringfuzz mutate"]);
    assert_one_clear_line(&run(&["generate", "growth"]).1, &["grow.py"]);
    assert_one_clear_line(
        &run(&["fuzz", "--generator", "stringfuzz-random-text"]).1,
        &["writes no scripts"],
    );
    assert_eq!(
        printed(&["generate", "mixed", "-n", "100", "--dialect", "smtlib-2.5"])
            .matches("(reset)")
            .count(),
        99
    );
    for kind in
        kinds.into_iter().filter(|it| !["seeds", "growth", "stringfuzz-random-text"].contains(it))
    {
        let folder = tempfile::tempdir().expect("a scratch folder");
        printed(&["generate", kind, "-n", "5", "--out", text(folder.path())]);
        assert_eq!(printed(&["check", text(folder.path())]), "", "{kind}");
        let first = fs::read_to_string(folder.path().join("000001.smt2")).expect("a script");
        assert!(first.contains("(check-sat"), "{kind}: {first}");
    }
}

#[test]
fn parameters_that_do_not_fit_are_told_in_one_line() {
    let (code, stderr) = run(&["generate", "stringfuzz-lengths", "--concats", "3"]);
    assert_eq!(code, 2, "{stderr}");
    assert_one_clear_line(&stderr, &["5 variables make at most 2 concatenations"]);
    let (code, stderr) = run(&["generate", "stringfuzz-regex", "--operators", "spx"]);
    assert_eq!(code, 2, "{stderr}");
    assert!(stderr.contains("'x'"), "{stderr}");
}

#[test]
fn transformers_are_named_and_follow_one_another() {
    let script = "(set-logic QF_S)\n(set-info :status sat)\n(declare-fun x () String)\n\
                  (assert (= (str.to.int x) (str.len (str.++ x \"ab\"))))\n(check-sat)\n";
    let folder = folder_with("seed.smt2", script);
    let file = folder.path().join("seed.smt2");
    let mutate =
        |arguments: &[&str]| printed(&[&["mutate", "stringfuzz", text(&file)], arguments].concat());
    let both = mutate(&["--transformer", "reverse", "--transformer", "multiply", "--factor", "3"]);
    assert!(both.contains(r#"(str.++ "bbbaaa" x)"#) && !both.contains(":status"), "{both}");
    assert!(both.starts_with("(set-logic QF_S)\n"), "{both}");
    // One that has nothing to work on changes nothing.
    assert!(mutate(&["--transformer", "multiply", "--factor", "1"]).contains(r#"(str.++ x "ab")"#));
    assert_eq!(
        mutate(&["-n", "9", "--seed", "3"]),
        mutate(&["-n", "9", "--seed", "3", "--jobs", "2"])
    );
    let (code, stderr) = run(&["mutate", "stringfuzz", text(&file), "--transformer", "shuffle"]);
    assert_eq!(code, 2, "{stderr}");
    assert!(stderr.contains("unprintable"), "{stderr}");
    let (code, stderr) = run(&["mutate", "alchemy", text(&file)]);
    assert_eq!(code, 2, "{stderr}");
    assert_one_clear_line(&stderr, &["alchemy", "mulstringfuzz, stringfuzz"]);
}

#[test]
fn type_aware_mutants_are_drawn_or_enumerated() {
    let script = "(declare-fun x () String)\n(assert (= (str.replace x \"B\" x) x))\n(check-sat)\n";
    let folder = folder_with("seed.smt2", script);
    let (file, rules) = (folder.path().join("seed.smt2"), folder.path().join("rules"));
    let mutate = |way: &str, arguments: &[&str]| {
        printed(&[&["mutate", way, text(&file)], arguments].concat())
    };
    // Chains are the same however many threads make them, and wherever one begins.
    let options = ["-n", "2500", "--chain", "7", "--seed", "3"];
    assert_eq!(
        mutate("typefuzz", &options),
        mutate("typefuzz", &[&options[..], &["--jobs", "2"]].concat())
    );
    let exchanged = mutate("opfuzz", &["-n", "100", "--exhaustive"]);
    assert!(exchanged.contains("(= (str.replace_all x \"B\" x) x)"), "{exchanged}");
    assert_eq!(exchanged.matches("(reset)").count() + 1, exchanged.matches("(check-sat)").count());
    // z3str3 4.8.10 reads no `str.rev`, and rules say what may be exchanged.
    assert!(
        !mutate("typefuzz", &["-n", "300", "--exhaustive", "--solver", "z3str3"])
            .contains("str.rev")
    );
    std::fs::write(&rules, "; only this\nstr.replace -> str.replace_all\n").expect("a file");
    assert_eq!(
        mutate("opfuzz", &["-n", "9", "--exhaustive", "--exchange", text(&rules)])
            .matches("(check-sat)")
            .count(),
        1
    );
    std::fs::write(&rules, "str.replace, str.swap\n").expect("a file");
    let (code, stderr) = run(&["mutate", "opfuzz", text(&file), "--exchange", text(&rules)]);
    assert_eq!(code, 2, "{stderr}");
    assert_one_clear_line(&stderr, &["rules:1:14", "str.swap"]);
    let (code, stderr) =
        run(&["mutate", "fuzzchick", text(&folder_with("a", "(assert true)").path().join("a"))]);
    assert_eq!(code, 2, "{stderr}");
    assert_one_clear_line(&stderr, &["no mutation applies"]);
}

#[test]
fn help_names_every_verb_and_exit_code() {
    let output = program().arg("--help").output().expect("the program starts");
    let help = String::from_utf8_lossy(&output.stdout);
    let verbs = [
        "setup",
        "fuzz",
        "evaluate",
        "explain",
        "reduce",
        "triage",
        "matrix",
        "similarity",
        "generate",
        "mutate",
    ];
    for word in
        verbs.into_iter().chain(["check", "convert", "eval", "completions", "manual", "130"])
    {
        assert!(help.contains(word), "{word} is in the help");
    }
}

#[test]
fn every_shell_has_completions_that_know_the_verbs() {
    for shell in ["bash", "elvish", "fish", "powershell", "zsh"] {
        let script = printed(&["completions", shell]);
        // Fish names an option without its dashes.
        let option = if shell == "fish" { "-l diff" } else { "--diff" };
        assert!(script.contains("similarity") && script.contains(option), "{shell}");
    }
}

#[test]
fn manual_pages_are_written_for_the_program_and_each_verb() {
    let folder = tempfile::tempdir().unwrap();
    let pages = folder.path().join("man/man1");
    assert_eq!(printed(&["manual", text(&pages)]).trim_end(), text(&pages));
    let page = |name: &str| std::fs::read_to_string(pages.join(name)).unwrap();
    assert!(page("mulstringfuzz.1").contains(".SH SUBCOMMANDS"));
    assert!(page("mulstringfuzz-similarity.1").contains("side by side"));
    let (code, stderr) = run(&["manual", "/proc/nowhere"]);
    assert_eq!(code, 4, "{stderr}");
    assert_one_clear_line(&stderr, &["/proc/nowhere"]);
}

const EVALUATED: &str = "(set-logic QF_NIA)
(declare-fun x () Int)
(declare-fun y () Int)
(assert (< x 5))
(assert (and (> x y) (or (= x 0) (= (div x 2) 3))))
(assert (= (div x 0) 1)) (assert (= y 1))
(assert (let ((p (< x 4)))
  (! (not p) :named n)))
(check-sat)
";

#[test]
fn eval_prints_a_value_and_its_evidence_for_each_assertion() {
    let folder = folder_with("s.smt2", EVALUATED);
    fs::write(folder.path().join("m"), "sat\n(\n  (define-fun x () Int 3)\n)\n").expect("a model");
    let eval = |arguments: &[&str]| {
        let mut eval = program();
        eval.current_dir(folder.path()).args(["eval", "s.smt2", "--model", "m"]).args(arguments);
        let output = eval.output().expect("the program starts");
        assert!(
            output.status.success(),
            "whatever the values: {}",
            String::from_utf8_lossy(&output.stderr)
        );
        String::from_utf8(output.stdout).expect("UTF-8")
    };
    insta::assert_snapshot!(eval(&[]), @r"
    s.smt2:4:1: true
    s.smt2:5:1: false
    s.smt2:6:1: free
    s.smt2:6:26: unknown: the model gives no value for y
    s.smt2:7:1: false
    ");
    insta::assert_snapshot!(eval(&["-v"]), @r"
    s.smt2:4:1: true
        (< x 5) is true, where x is 3
    s.smt2:5:1: false
        (= x 0) is false, where x is 3
        (= (div x 2) 3) is false, where (div x 2) is 1
    s.smt2:6:1: free
        (= (div x 0) 1) is free, where (div x 0) is free
    s.smt2:6:26: unknown: the model gives no value for y
        (= y 1) is unknown (the model gives no value for y), where y is unknown (the model gives no value for y)
    s.smt2:7:1: false
        (< x 4) is true, where x is 3
    ");
    let json: serde_json::Value = serde_json::from_str(&eval(&["--json"])).expect("JSON");
    assert_eq!(json[1]["value"], "false");
    assert_eq!(json[1]["evidence"][1]["arguments"][0]["value"], "1");
    assert_eq!((json[3]["line"].as_u64(), json[3]["column"].as_u64()), (Some(6), Some(26)));
}

#[test]
fn eval_refuses_what_is_no_model() {
    let folder = folder_with("s.smt2", EVALUATED);
    let model = folder.path().join("m");
    fs::write(&model, "unsat\n").expect("no model");
    let (code, stderr) =
        run(&["eval", text(&folder.path().join("s.smt2")), "--model", text(&model)]);
    assert_eq!(code, 2, "{stderr}");
    assert_one_clear_line(&stderr, &["m:1:1", "unsat"]);
    fs::write(&model, "\n; nothing\n").expect("an empty model");
    let (code, stderr) =
        run(&["eval", text(&folder.path().join("s.smt2")), "--model", text(&model)]);
    assert_eq!(code, 2, "{stderr}");
    assert_one_clear_line(&stderr, &["/m is empty"]);
    // Without variables there is nothing that a model could say.
    let ground = folder.path().join("ground.smt2");
    fs::write(&ground, "(assert (= (+ 1 1) 2))\n(check-sat)\n").expect("a script");
    assert_eq!(run(&["eval", text(&ground), "--model", text(&model)]).0, 0);
    let (code, stderr) = run(&["eval", "-", "--model", "-"]);
    assert_eq!(code, 2, "{stderr}");
    assert_one_clear_line(&stderr, &["standard input"]);
}
