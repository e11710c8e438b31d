//! Evaluation with solvers that are a few lines of the shell.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::time::Duration;

use super::evaluation::{BredScript, Timed};
use super::written::undecided_operator;
use super::{Evaluate, Evaluator, Fusion, Instrumented, Observe};
use crate::coverage::gcda;
use crate::solver::answer::Answer;
use crate::solver::installed::Solver;
use crate::solver::process::Interrupt;
use crate::solver::profile::Profiles;
use crate::solver::provision::{Cache, find};
use crate::trace::{LineTexts, Trace, TraceLines, read_trace};
use msf_smt::smtlib::script::Script;

/// A limit that no solver reaches which does not loop.
const AMPLE: Duration = Duration::from_secs(20);

/// A solver that `does` this, with `more` lines in its profile. Its trace is one line: its name and
/// its arguments.
fn solver(folder: &Path, name: &str, does: &str, more: &str) -> Solver {
    let program = folder.join(name);
    let first = format!(
        "case \"$*\" in --version) echo Mine 1.2.3; exit;; *trace=9*) echo {name} \"$*\" >&9;; \
         esac"
    );
    fs::write(&program, format!("#!/bin/sh\n{first}\n{does}\n")).expect("a file");
    fs::set_permissions(&program, fs::Permissions::from_mode(0o755)).expect("an executable");
    let profile = format!(
        "[[solver]]\nname = \"{name}\"\nversion = \"1.2\"\n\
         source = {{ kind = \"path\", path = \"{}\" }}\nprobe = [\"--version\"]\n\
         dialect = \"smtlib-2.6\"\ntrace = [\"trace={{fd}}\"]\nsoft_limit = [\"limit={{limit}}\"]\n\
         {more}\n",
        program.display()
    );
    let file = folder.join("own.toml");
    fs::write(&file, profile).expect("a file");
    let profiles = Profiles::with_file(Some(&file)).expect("a sound profile");
    find(&name.parse().expect("a name"), &profiles, &Cache::at(folder)).expect("a solver")
}

/// An instrumented solver named `counting`, of one unit without functions, whose counters come in a
/// data file.
fn instrumented(folder: &Path) -> Instrumented {
    let stamp = 7;
    let notes = [u32::from_be_bytes(*b"gcno"), u32::from_be_bytes(*b"B22*"), stamp, 0, 0, 1];
    fs::write(folder.join("unit.gcno"), notes.map(u32::to_le_bytes).concat()).expect("a file");
    let data = folder.join("unit.gcda");
    fs::write(&data, gcda::write(&gcda::Data { stamp, functions: Vec::new() })).expect("a file");
    let does = format!("cp '{}' \"$GCOV_PREFIX\"; echo sat", data.display());
    let solver = solver(
        folder,
        "counting",
        &does,
        r#"instrumented = { notes = ".", counters = "data-files" }"#,
    );
    Instrumented::open(solver, folder, &Interrupt::new()).expect("a sound build")
}

/// Observation of traces alone.
fn traces() -> Observe {
    let trace = Some(TraceLines::Raw);
    Observe {
        instrumented: None,
        trace,
        fusion: Fusion::Fused,
        limit: AMPLE,
        soft_limit: None,
        max_trace_lines: None,
    }
}

fn trace(line: &str) -> Trace {
    read_trace(format!("{line}\n").as_bytes(), TraceLines::Raw, None).expect("readable")
}

/// A script over a string `s`.
fn script(commands: &str) -> Script {
    let text = format!("(declare-fun s () String) {commands} (check-sat)");
    Script::read(&text)
}

fn bred_script() -> BredScript {
    BredScript::new(0, script(""))
}

/// An evaluator that observes traces, of a target that `does` this and a reference that answers at
/// once.
fn evaluator(folder: &Path, does: &str, limit: Duration) -> Evaluator {
    let (target, reference) =
        (solver(folder, "target", does, ""), solver(folder, "reference", "echo sat", ""));
    Evaluator { target, reference, observe: traces(), limit, timings: 1, frugal: false }
}

#[test]
fn an_operator_that_a_solver_cannot_decide_is_found_in_every_command_with_terms() {
    let folder = tempfile::tempdir().expect("a folder");
    let solver =
        solver(folder.path(), "plain", "echo sat", r#"rejects = { strings = ["str.is_digit"] }"#);
    for commands in [
        "(assert (not (str.is_digit s)))",
        "(check-sat-assuming ((str.is_digit s)))",
        "(define-fun f ((t String)) Bool (str.is_digit t))",
        "(define-fun-rec f ((t String)) Bool (or (str.is_digit t) (f s)))",
    ] {
        assert_eq!(
            undecided_operator(&script(commands), &solver),
            Some("str.is_digit"),
            "{commands}"
        );
    }
    assert_eq!(undecided_operator(&script("(assert (str.contains s s))"), &solver), None);
}

#[test]
fn a_glance_observes_a_target_that_answers_and_nothing_observes_one_that_refuses() {
    for (does, is_observed) in [("echo sat", true), ("echo '(error \"no\")'", false)] {
        let folder = tempfile::tempdir().expect("a folder");
        let seen = evaluator(folder.path(), does, AMPLE)
            .glance(&bred_script(), &Interrupt::new())
            .expect("they run");
        assert_eq!(seen.trace.is_some(), is_observed, "{does}");
    }
}

#[test]
fn a_target_that_runs_out_is_observed_only_if_it_had_the_whole_limit() {
    let folder = tempfile::tempdir().expect("a folder");
    let endless_unless_traced = "[ \"$1\" = trace=9 ] || while :; do :; done";
    let evaluator = evaluator(folder.path(), endless_unless_traced, Duration::from_millis(20));
    let whole = evaluator.observe(&bred_script(), &Interrupt::new()).expect("they run");
    assert_eq!((whole.target.answer, whole.trace.is_some()), (Answer::Timeout, true));
    let glanced = evaluator.glance(&bred_script(), &Interrupt::new()).expect("they run");
    assert_eq!((glanced.target.answer, glanced.trace.is_some()), (Answer::Timeout, false));
}

#[test]
fn the_seconds_of_an_observation_are_those_of_all_its_runs() {
    let folder = tempfile::tempdir().expect("a folder");
    let mut evaluator = evaluator(folder.path(), "echo sat", AMPLE);
    let traced = evaluator.observe(&bred_script(), &Interrupt::new()).expect("they run");
    assert!(
        traced.solver_seconds > traced.reference.cpu_seconds + traced.target.cpu_seconds,
        "{traced:?}"
    );
    evaluator.observe.trace = None;
    let timed = evaluator.observe(&bred_script(), &Interrupt::new()).expect("they run");
    assert_eq!(timed.solver_seconds, timed.reference.cpu_seconds + timed.target.cpu_seconds);
}

#[test]
fn a_trace_comes_with_its_texts_from_a_run_under_the_soft_limit() {
    let folder = tempfile::tempdir().expect("a folder");
    let plain = solver(folder.path(), "plain", "echo sat", "");
    let observe = Observe { soft_limit: Some(500), ..traces() };
    let mut texts = LineTexts::default();
    let found = observe
        .trace_and_texts(&script(""), &plain, Some(&mut texts), &Interrupt::new())
        .expect("it runs");
    let found = found.expect("a trace");
    let lines: Vec<&str> = found.line_hashes().map(|hash| texts.of(hash)).collect();
    assert_eq!(lines, ["plain limit=500 trace=9 instance.smt2"]);
}

#[test]
fn the_trace_is_the_instrumented_targets_if_fused_and_the_plain_ones_if_apart() {
    let folder = tempfile::tempdir().expect("a folder");
    let (plain, instrumented) =
        (solver(folder.path(), "plain", "echo sat", ""), instrumented(folder.path()));
    for (fusion, name) in [(Fusion::Fused, "counting"), (Fusion::Apart, "plain")] {
        let observe = Observe { instrumented: Some(instrumented.clone()), fusion, ..traces() };
        let observed = observe.run(&script(""), &plain, &Interrupt::new()).expect("they run");
        assert_eq!(
            observed.trace.as_deref(),
            Some(&trace(&format!("{name} trace=9 instance.smt2")))
        );
        assert!(observed.coverage.is_some(), "{fusion:?}");
    }
}

#[test]
fn only_an_instrumented_target_has_counters_and_an_answer_beside_them() {
    let folder = tempfile::tempdir().expect("a folder");
    let (script, interrupt) = (script(""), Interrupt::new());
    let observe = Observe { instrumented: Some(instrumented(folder.path())), ..traces() };
    let counters = observe.counters(&script, &interrupt).expect("it runs").expect("counters");
    let answered = observe.answered(&script, &interrupt).expect("it runs").expect("an answer");
    assert_eq!((answered.answer, answered.counters), (Answer::Sat, Some(counters)));
    std::assert_matches!(traces().counters(&script, &interrupt), Ok(None));
    std::assert_matches!(traces().answered(&script, &interrupt), Ok(None));
}

#[test]
fn a_refused_script_has_no_trace_and_the_error_quotes_the_solver() {
    let folder = tempfile::tempdir().expect("a folder");
    let plain = solver(folder.path(), "plain", "echo '(error \"unknown sort\")'", "");
    let error = traces()
        .trace_and_texts(&script(""), &plain, None, &Interrupt::new())
        .expect_err("a refusal");
    assert!(error.to_string().contains("unknown sort"), "{error}");
}

#[test]
fn names_come_from_a_run_with_a_quarter_of_the_soft_limit() {
    let folder = tempfile::tempdir().expect("a folder");
    let arguments = folder.path().join("arguments");
    let plain = solver(
        folder.path(),
        "plain",
        &format!("echo \"$*\" >'{}'; echo sat", arguments.display()),
        "writable = [\".\"]",
    );
    let observe = Observe { soft_limit: Some(400), ..traces() };
    let observed = observe.names(&script(""), &plain, &Interrupt::new()).expect("it runs");
    assert!(observed.trace.is_some_and(|names| !names.is_empty()));
    assert_eq!(fs::read_to_string(arguments).expect("a file"), "limit=100 trace=9 instance.smt2\n");
}

#[test]
fn tables_tell_a_skipped_run_from_one_that_ran() {
    let answered = Timed { answer: Answer::Sat, ..Timed::skipped() };
    assert_eq!([Timed::skipped().result(), answered.result()], ["skipped", "sat"]);
}
