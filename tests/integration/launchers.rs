//! The commands of ours for solvers that come as libraries: they behave as the solvers' own
//! commands do.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use msf_smt::semantics::evaluate::Evaluator;
use msf_smt::semantics::model::read;
use msf_smt::semantics::value::Value;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::parser::{ParseOptions, parse};
use msf_smt::smtlib::script::Script;
use msf_smt::smtlib::signature::table;
use msf_smt::smtlib::sort::Sort;
use msf_smt::smtlib::symbol::Symbol;
use msf_smt::smtlib::term::Head;
use msf_solvers::solver::answer::{Answer, check_sat_answers};
use msf_solvers::solver::fragments::readable_fragment;
use msf_solvers::solver::installed::{RunOptions, Solver};
use msf_solvers::solver::process::{self, Command, Exit, Interrupt, Limits, Run, Signal, Stopped};
use msf_solvers::solver::profile::Profiles;
use msf_solvers::solver::provision::{Setup, probe, provide};

use crate::support::installed;
use crate::support::installed::{cache, solver};
use crate::support::sweep::Sweep;
use crate::support::timing::{PATIENCE, ample_for};

/// Generous: these scripts take hundredths of a second on an idle machine.
const CPU_SECONDS: f64 = 30.0;
const LAUNCHED: [&str; 4] = ["bitwuzla", "boolector", "cvc5@1.4.2", "cvc5@1.1.2"];

/// Everything that a session does, but for errors. Only the first question has a value of `x` in
/// each model.
const SESSION: &str = "(set-option :produce-models true)\n(set-logic QF_BV)\n\
                       (declare-fun x () (_ BitVec 8))\n(declare-fun b () Bool)\n\
                       (assert (= x #x2a))\n(check-sat)\n(get-model)\n(get-value (x))\n(push 1)\n\
                       (assert (bvult x #x02))\n(check-sat)\n(pop 1)\n(check-sat-assuming (b))\n\
                       (get-value (b))\n(exit)\n(check-sat)\n";

fn run(solver: &Solver, script: &str, options: RunOptions) -> (Answer, Run) {
    solver
        .solve_with(script, &Limits::cpu(CPU_SECONDS), &Interrupt::new(), options)
        .expect("the solver runs")
}

fn with_options(name: &str, options: &str) -> Solver {
    let mut solver = solver(name);
    solver.spec = format!("{name} {options}").parse().expect("a solver's name");
    solver
}

#[test]
fn a_session_of_all_commands_is_answered_as_the_solvers_command_would() {
    for name in LAUNCHED {
        let solver = solver(name);
        probe(&solver, &Interrupt::new()).unwrap_or_else(|error| panic!("{name}: {error}"));
        let options =
            RunOptions { incremental: true, model: true, seed: Some(7), ..RunOptions::default() };
        let (_, run) = run(&solver, SESSION, options);
        assert_eq!(
            check_sat_answers(&run),
            [Answer::Sat, Answer::Unsat, Answer::Sat],
            "{name}: {}",
            run.stdout_text()
        );
        let printed = run.stdout_text();
        assert!(
            printed.contains("#b00101010") && printed.contains("((b true))"),
            "{name}: {printed}"
        );
        assert_eq!(run.stderr_text(), "", "{name}");
        // Boolector tells its last answer by its exit code.
        assert_eq!(run.exit, Exit::Code(if name == "boolector" { 10 } else { 0 }), "{name}");
    }
}

#[test]
fn what_is_wrong_is_said_behind_the_answers_before_it_and_ends_the_run() {
    let script = "(set-logic QF_BV)\n(declare-fun x () (_ BitVec 8))\n(check-sat)\n\
                  (assert (= y x))\n(check-sat)\n";
    for name in LAUNCHED {
        let (answer, run) =
            run(&solver(name), script, RunOptions { incremental: true, ..RunOptions::default() });
        std::assert_matches!(answer, Answer::Rejected(_), "{name}: {answer}");
        let printed = run.stdout_text();
        let (answered, error) = printed.split_once('\n').expect("two lines");
        assert!(
            answered == "sat" && error.starts_with("(error \"") && error.contains("instance.smt2"),
            "{printed}"
        );
        assert_eq!((run.exit, error.lines().count()), (Exit::Code(1), 1), "{name}: {printed}");
        let before = Answer::before_refusal(&run, &[]).expect("an answer before");
        assert_eq!(before.0, Answer::Sat, "{name}");
    }
}

#[test]
fn options_are_taken_as_the_commands_take_them() {
    let script = "(set-logic QF_BV)\n(declare-fun x () (_ BitVec 8))\n(assert (bvult #x01 x))\n\
                  (check-sat)\n";
    let taken = [
        ("bitwuzla", "--rewrite-level=0 --bv-solver prop -s 3 --time-limit 900000"),
        ("boolector", "--rewrite-level=0 --sat-engine cadical -s 3 --no-var-subst -x --time 900"),
        (
            "cvc5@1.4.2",
            "--simplification=none --bv-solver bitblast --no-bv-eager-eval --seed 3 \
             --tlimit=900000 -i",
        ),
        (
            "cvc5@1.1.2",
            "--simplification=none --bv-solver bitblast --no-bv-to-bool --seed 3 --tlimit=900000 \
             -i",
        ),
    ];
    for (name, options) in taken {
        let (answer, run) = run(&with_options(name, options), script, RunOptions::default());
        assert_eq!(answer, Answer::Sat, "{name}: {}{}", run.stdout_text(), run.stderr_text());
        for options in ["--no-such-option", "--seed", "--seed=many"] {
            let (answer, _) =
                self::run(&with_options(name, options), script, RunOptions::default());
            std::assert_matches!(answer, Answer::Rejected(_), "{name} {options}: {answer}");
        }
    }
}

#[test]
fn cvc5_dumps_what_verifiers_ask_for_after_each_answer() {
    let script = "(set-logic QF_UF)(declare-const p Bool)(assert (! p :named first))(check-sat)\
                  (assert (not p))(check-sat)";
    for name in ["cvc5@1.4.2", "cvc5@1.1.2"] {
        for (option, printed) in [
            ("--dump-models", "sat\n(\n(define-fun p () Bool true)"),
            ("--dump-unsat-cores", "unsat\n(\nfirst"),
            ("--dump-proofs", "unsat\n("),
        ] {
            let options = RunOptions { incremental: true, ..RunOptions::default() };
            let (answer, run) = run(&with_options(name, option), script, options);
            let output = run.stdout_text();
            assert!(answer == Answer::Unsat && output.contains(printed), "{name}: {output}");
        }
    }
}

#[test]
fn cvc5_dumps_a_model_after_an_incomplete_search_but_not_after_a_limit() {
    let script = "(set-logic ALL)(declare-fun g (Int) Int)(assert (forall ((n Int)) (< (g n) n)))\
                  (check-sat)";
    for name in ["cvc5@1.4.2", "cvc5@1.1.2"] {
        for (options, has_model) in
            [("--dump-models", true), ("--dump-models --rlimit-per=1", false)]
        {
            let (_, run) = run(&with_options(name, options), script, RunOptions::default());
            let output = run.stdout_text();

            assert!(output.starts_with("unknown"), "{name} {options}: {output}");
            assert_eq!(output.contains("(define-fun g"), has_model, "{name} {options}: {output}");
        }
    }
}

#[test]
fn a_link_to_a_launcher_works_and_a_copy_advises_to_remove_nothing() {
    let home = tempfile::tempdir().expect("a folder");
    let bin = home.path().join("bin");
    let launcher = solver("bitwuzla").executable;
    std::fs::create_dir(&bin).expect("a folder");
    std::os::unix::fs::symlink(&launcher, bin.join("link")).expect("a link");
    std::fs::copy(&launcher, bin.join("copy")).expect("a copy");

    let ask_version = |name| {
        let command = Command::new(bin.join(name)).arg("--version");
        process::run(command, &Limits::cpu(CPU_SECONDS), &Interrupt::new()).expect("it starts")
    };
    assert_eq!(ask_version("link").exit, Exit::Code(0));

    let said = ask_version("copy").stderr_text();
    assert!(said.contains("link it instead") && !said.contains("remove"), "{said}");
}

#[test]
fn strings_and_numbers_are_refused_in_the_solvers_words() {
    for name in ["bitwuzla", "boolector"] {
        for sort in ["String", "Int", "Real"] {
            let script = format!("(declare-fun x () {sort})\n(check-sat)\n");
            let (answer, _) = run(&solver(name), &script, RunOptions::default());
            assert!(
                answer.detail().contains(&format!("invalid sort '{sort}'")),
                "{name}: {answer}"
            );
        }
    }
    let (answer, _) = run(
        &solver("cvc5@1.4.2"),
        "(declare-fun x () String)\n(check-sat)\n",
        RunOptions::default(),
    );
    assert_eq!(answer, Answer::Sat);
}

#[test]
fn models_of_arrays_and_functions_are_read_and_hold() {
    let script = "(set-option :produce-models true)\n(set-logic QF_AUFBV)\n\
                  (declare-fun a () (Array (_ BitVec 2) (_ BitVec 4)))\n\
                  (declare-fun f ((_ BitVec 2)) (_ BitVec 4))\n\
                  (assert (distinct (select a #b01) (f #b10)))\n(check-sat)\n(get-model)\n";
    let parsed = parse(script, "script", &ParseOptions::default()).expect("a script");
    for name in LAUNCHED {
        let (answer, run) =
            run(&solver(name), script, RunOptions { model: true, ..RunOptions::default() });
        assert_eq!(answer, Answer::Sat, "{name}");
        let model = read(&run.stdout_text(), name, &parsed, Dialect::SmtLib26);
        let model = model.unwrap_or_else(|error| panic!("{name}: {error}"));
        let mut evaluator = Evaluator::new(&parsed, &model);
        for assertion in parsed.assertions() {
            assert_eq!(
                evaluator.value(assertion),
                Ok(Value::Bool(true)),
                "{name}: {}",
                run.stdout_text()
            );
        }
    }
}

/// A multiplication to turn round, for minutes.
const ENDLESS: &str = "(set-logic QF_BV)\n(declare-fun x () (_ BitVec 64))\n\
                       (declare-fun y () (_ BitVec 64))\n\
                       (assert (= (bvmul x y) #x70e5a4b1c3d2f697))\n\
                       (assert (bvult #x0000000000000001 x))\n\
                       (assert (bvult x #x00000000ffffffff))\n\
                       (assert (bvult #x0000000000000001 y))\n\
                       (assert (bvult y #x00000000ffffffff))\n(check-sat)\n";

#[test]
fn a_run_ends_at_its_limits_and_when_it_is_interrupted() {
    let ample = Limits::cpu(CPU_SECONDS);
    for name in LAUNCHED {
        let solver = solver(name);
        let end = |limits: Limits, interrupt: &Interrupt| {
            let (answer, run) = solver.solve(ENDLESS, &limits, interrupt).expect("the solver runs");
            (answer, run.stopped)
        };
        let nobody = Interrupt::new();
        assert_eq!(end(Limits::cpu(0.1), &nobody), (Answer::Timeout, Some(Stopped::Cpu)), "{name}");
        assert_eq!(
            end(Limits { wall_seconds: 0.1, ..ample }, &nobody),
            (Answer::Timeout, Some(Stopped::Wall)),
            "{name}"
        );
        let soon = Instant::now() + Duration::from_millis(100);
        let interrupted = nobody.until(Some(soon), |halt| end(ample, halt));
        assert_eq!(interrupted, (Answer::Interrupted, Some(Stopped::Interrupted)), "{name}");
    }
}

#[test]
fn a_run_out_of_memory_is_told_from_a_crash() {
    let script = "(set-logic QF_BV)\n(declare-fun x () (_ BitVec 8000))\n\
                  (declare-fun y () (_ BitVec 8000))\n\
                  (assert (= (bvmul x y) (bvnot (bvudiv x y))))\n\
                  (assert (bvult (bvmul x x) (bvmul y y)))\n(check-sat)\n";
    let limits = Limits { memory_bytes: 120_000_000, ..Limits::cpu(CPU_SECONDS) };
    for name in LAUNCHED {
        let (answer, run) =
            solver(name).solve(script, &limits, &Interrupt::new()).expect("the solver runs");
        assert_eq!(answer, Answer::MemoryOut, "{name}: {}{}", run.stdout_text(), run.stderr_text());
    }
}

#[test]
fn a_signal_ends_a_launcher_as_it_ends_a_command() {
    let file = tempfile::Builder::new().suffix(".smt2").tempfile().expect("a file");
    std::fs::write(&file, ENDLESS).expect("room");
    for name in LAUNCHED {
        let solver = solver(name);
        // The launcher must get past its start.
        let limit =
            ample_for(&solver, &solver.profile.self_test.satisfiable()).as_secs_f64().max(0.3);
        for signal in [Signal::SIGTERM, Signal::SIGINT, Signal::SIGSEGV] {
            let mut command = Command::new(&solver.executable).arg(file.path());
            command.graceful = Some((signal, PATIENCE));
            let run = process::run(command, &Limits::cpu(limit), &Interrupt::new())
                .expect("the solver runs");
            assert_eq!(run.exit, Exit::Signal(signal as i32), "{name}: {}", run.stderr_text());
        }
    }
}

/// For each operator of the signature table, by its name and number of indices, a script that
/// applies it to literals.
fn one_script_for_each_operator() -> BTreeMap<String, Script> {
    let (bit, bits) = (Sort::bit_vec(1), Sort::bit_vec(4));
    let values = [
        (Sort::BOOL, "true"),
        (bits, "#x3"),
        (bit, "#b1"),
        (Sort::bit_vec(8), "#x05"),
        (Sort::array(bits, bits), "a"),
        (Sort::INT, "2"),
        (Sort::REAL, "2.0"),
        (Sort::STRING, "\"a\""),
        (Sort::REGLAN, "re.allchar"),
        (Sort::named(Symbol::new("RoundingMode")), "RNE"),
        (Sort::new(Symbol::new("FloatingPoint"), &[8, 24], &[]), "(_ +zero 8 24)"),
        (Sort::new(Symbol::new("Seq"), &[], &[Sort::INT]), "(seq.unit 2)"),
    ];
    let sorts = values.map(|(sort, _)| sort);
    let value = |sort: &Sort| values.iter().find(|(own, _)| own == sort).map(|(_, value)| *value);
    let mut scripts = BTreeMap::new();
    for instance in sorts.iter().flat_map(|&sort| table().instances(sort, &sorts)) {
        let Some(arguments) = instance.parameters.iter().map(value).collect::<Option<Vec<_>>>()
        else {
            continue;
        };
        let indices: Vec<String> =
            instance.indices.last().into_iter().flatten().map(u32::to_string).collect();
        let name = instance.op.name();
        let head = if indices.is_empty() {
            name.to_owned()
        } else {
            format!("(_ {name} {})", indices.join(" "))
        };
        let term =
            if arguments.is_empty() { head } else { format!("({head} {})", arguments.join(" ")) };
        let atom = if instance.result == Sort::REGLAN {
            format!("(str.in_re \"a\" {term})")
        } else {
            format!("(= {term} {term})")
        };
        let text = format!(
            "(set-logic ALL)(declare-fun a () (Array (_ BitVec 4) (_ BitVec 4)))(assert {atom})\
             (check-sat)"
        );
        // The few that need their sort spelled out are not tried.
        if let Ok(script) = parse(&text, name, &ParseOptions { dialect: Some(Dialect::SmtLib26) }) {
            scripts.entry(format!("{name}/{}", indices.len())).or_insert(script);
        }
    }
    scripts
}

#[test]
fn every_operator_that_a_profile_admits_is_read() {
    let scripts = one_script_for_each_operator();
    let mut refused = Vec::new();
    for (name, seed) in LAUNCHED.into_iter().chain(["cvc5@1.0.9", "z3@5.4.1", "yices"]).zip(0..) {
        let solver = solver(name);
        let fragment = readable_fragment(&[&solver.profile]).expect("known names");
        let has = |script: &Script, term| match script.terms.head(term) {
            Head::Operator(op) => fragment.operators.contains(op),
            _ => true,
        };
        let admitted = scripts
            .iter()
            .filter(|(_, it)| it.terms.subterms(it.assertions()).all(|term| has(it, term)));
        let admitted: Vec<_> = admitted.collect();
        eprintln!("{name}: {} of {} operators", admitted.len(), scripts.len());
        assert!(admitted.len() > 40, "{name}");
        for (operator, script) in Sweep::one_in(8).with_seed(seed).draw(admitted) {
            let (answer, _) =
                run(&solver, &installed::text(script, &solver), RunOptions::default());
            if matches!(answer, Answer::Rejected(_) | Answer::Crash(_)) {
                refused.push(format!("{name} {operator}: {answer}"));
            }
        }
    }
    assert!(refused.is_empty(), "{}", refused.join("\n"));
}

#[test]
fn a_package_without_a_c_interface_is_said_to_be_one() {
    let (profiles, cache, interrupt) = (Profiles::built_in(), cache(), Interrupt::new());
    let setup = Setup {
        profiles: &profiles,
        cache: &cache,
        progress: Arc::new(|_| {}),
        interrupt: &interrupt,
        jobs: 1,
    };
    let error = provide(&"cvc5@1.0.7".parse().expect("a name"), &setup)
        .expect_err("no command")
        .to_string();
    assert!(error.contains("neither the command cvc5 nor a C interface"), "{error}");
}
