//! Evaluates scripts with the real solvers: what counts as slow, what as invalid, and what a killed
//! run still shows.

use std::sync::LazyLock;
use std::time::Duration;

use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::printer::{self, PrintOptions};
use msf_solvers::coverage::read_data_folder;
use msf_solvers::evaluate::complexity::complexity;
use msf_solvers::evaluate::evaluation::{Observation, Timed};
use msf_solvers::evaluate::{Evaluator, Fusion, Instrumented, Observe, runtime};
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::trace::{TraceLines, similarity};

use crate::support::counted;
use crate::support::folder::Folder;
use crate::support::installed::{built, map_folder, script, solver, text};
use crate::support::timing::{REFERENCE_SHARE, limit_for, option};

static LIMIT: LazyLock<Duration> = LazyLock::new(|| {
    limit_for("cvc4", &text(&script(SLOW), &solver("cvc4")), Duration::from_millis(400))
});

/// Z3str3 4.8.10 does not solve this; CVC4 1.6 says `sat` at once. The shape of the paper's Fig.
/// 1(d).
const SLOW: &str = "(assert (> (str.indexof \"kL?]q7mm4x\" t n) (str.to.int s)))";
/// The same after exchanging two variables of one sort.
const SLOW_TWIN: &str = "(assert (> (str.indexof \"kL?]q7mm4x\" s n) (str.to.int t)))";
/// Both solve this at once. The shape of the paper's Fig. 1(a).
const QUICK: &str = "(assert (< (str.to.int t) (str.to.int s)))";

/// The instrumented target.
fn instrumented() -> Instrumented {
    Instrumented::open(built("z3str3-gcov"), &map_folder(), &Interrupt::new())
        .expect("a sound build")
}

fn evaluator(instrumented: Option<Instrumented>, fusion: Fusion) -> Evaluator {
    let trace = Some(TraceLines::Raw);
    let observe = Observe {
        instrumented,
        trace,
        fusion,
        limit: *LIMIT,
        soft_limit: None,
        max_trace_lines: None,
    };
    Evaluator {
        target: solver("z3str3"),
        reference: solver("cvc4"),
        observe,
        limit: *LIMIT,
        timings: 1,
        frugal: false,
    }
}

fn observe(evaluator: &Evaluator, assertions: &str) -> Observation {
    evaluator.observe_script(&script(assertions), &Interrupt::new()).expect("the solvers run")
}

fn score(target: &Timed, reference: &Timed) -> f64 {
    runtime::t_score(target, reference, *LIMIT)
}

/// Whether the target runs out of time and the reference is quick, which makes a candidate.
fn is_slow(Observation { target, reference, .. }: &Observation) -> bool {
    let quick = (*LIMIT / REFERENCE_SHARE).as_secs_f64();
    runtime::ran_out(target, *LIMIT)
        && reference.answer.is_solved()
        && reference.cpu_seconds <= quick
}

#[test]
fn a_slow_target_scores_and_its_killed_run_has_a_trace() {
    let evaluator = evaluator(None, Fusion::Fused);
    let slow = observe(&evaluator, SLOW);
    assert_eq!((&slow.target.answer, &slow.reference.answer), (&Answer::Timeout, &Answer::Sat));
    let score = score(&slow.target, &slow.reference);
    assert!(score > 1.5 * LIMIT.as_secs_f64() && score < 2.0 * LIMIT.as_secs_f64(), "{score}");
    assert!(is_slow(&slow));
    let trace = slow.trace.expect("a trace");
    assert!(trace.len() > 1000, "{} lines", trace.len());
    assert!(slow.coverage.is_none());
    assert!(slow.solver_seconds > slow.target.cpu_seconds + slow.reference.cpu_seconds);

    let quick = observe(&evaluator, QUICK);
    assert!(quick.target.answer.is_solved() && quick.reference.answer.is_solved());
    assert!(!is_slow(&quick));
    let other = quick.trace.expect("a trace");
    assert!((similarity(&other, &other) - 1.0).abs() < f64::EPSILON);
    assert!(similarity(&trace, &other) < 0.9);
}

#[test]
fn a_frugal_evaluator_gives_up_where_the_reference_is_slow_and_loses_no_candidate() {
    let frugal = Evaluator { frugal: true, ..evaluator(None, Fusion::Fused) };
    let slow = observe(&frugal, SLOW);
    assert!(is_slow(&slow));

    let both_slow = observe(&Evaluator { reference: solver("z3str3"), ..frugal }, SLOW);
    for run in [&both_slow.target, &both_slow.reference] {
        assert!(run.answer == Answer::Timeout && !runtime::ran_out(run, *LIMIT), "{run:?}");
    }
    assert!(both_slow.trace.is_none(), "nothing else runs");
}

#[test]
#[ignore = "needs the instrumented Z3"]
fn a_killed_run_has_coverage_too_fused_or_apart() {
    let instrumented = instrumented();
    for fusion in [Fusion::Fused, Fusion::Apart] {
        let evaluator = evaluator(Some(instrumented.clone()), fusion);
        for assertions in [SLOW, QUICK] {
            let observation = observe(&evaluator, assertions);
            let lines = observation.coverage.expect("coverage").len();
            assert!(lines > 5000, "{fusion:?}: {lines} lines");
            assert!(observation.trace.is_some_and(|trace| !trace.is_empty()));
        }
    }
}

#[test]
fn an_unsupported_operator_never_counts_as_slow() {
    let evaluator = evaluator(None, Fusion::Fused);
    let observation =
        observe(&evaluator, &format!("{SLOW}\n(assert (= (str.replace_all s t \"a\") t))"));
    std::assert_matches!(
        observation.target.answer,
        Answer::Unsupported(_),
        "{}",
        observation.target.answer
    );
    assert!(!runtime::is_valid(&observation.target));
    assert!(!is_slow(&observation));
    assert!(observation.trace.is_none(), "nothing else runs");
}

#[test]
fn a_reference_that_cannot_read_the_script_is_never_fast() {
    // CVC4 1.6 has no complement of regular languages.
    let observation =
        observe(&evaluator(None, Fusion::Fused), "(assert (str.in.re s (re.comp (str.to.re t))))");
    assert!(observation.reference.answer.is_refusal(), "{}", observation.reference.answer);
    let charged = runtime::reference_seconds(&observation.reference, *LIMIT);
    assert!((charged - LIMIT.as_secs_f64()).abs() < f64::EPSILON);
    assert!(score(&observation.target, &observation.reference) <= LIMIT.as_secs_f64());
}

#[test]
fn a_literal_means_the_same_to_both_solvers() {
    // In SMT-LIB 2.5 this literal is six characters; a naive copy would be one to Z3 4.8.10, and
    // five to CVC4 1.6.
    let length =
        |length: u32| format!("(assert (= s \"\\u{{41}}\"))\n(assert (= (str.len s) {length}))");
    let evaluator = evaluator(None, Fusion::Fused);
    let mut satisfied = 0;
    for candidate in [1, 5, 6] {
        let observation = observe(&evaluator, &length(candidate));
        assert_eq!(observation.target.answer, observation.reference.answer, "length {candidate}");
        satisfied += u32::from(observation.target.answer == Answer::Sat);
    }
    assert_eq!(satisfied, 1);
}

#[test]
fn exchanging_two_variables_keeps_the_complexity() {
    assert_eq!(complexity(&script(SLOW)), 11);
    assert_eq!(complexity(&script(SLOW_TWIN)), 11);
}

/// A folder with `slow.smt2` and `quick.smt2`.
fn write_scripts() -> Folder {
    let folder = Folder::new("", &["z3str3", "cvc4"]);
    for (name, assertions) in [("slow.smt2", SLOW), ("quick.smt2", QUICK)] {
        let text = printer::print(&script(assertions), Dialect::SmtLib25, &PrintOptions::default());
        folder.write(name, text.expect("printable"));
    }
    folder
}

/// What `evaluate` prints with these arguments, for the paper's pair of solvers.
fn evaluate(folder: &Folder, arguments: &str) -> serde_json::Value {
    folder.json(&format!("evaluate {arguments} --limit {}", option(*LIMIT)))
}

#[test]
fn the_verb_prints_one_object_per_file_under_the_names_of_the_csv() {
    let folder = write_scripts();
    let rows = evaluate(&folder, "slow.smt2 quick.smt2 --no-coverage");

    assert_eq!(
        (rows[0]["target_result"].as_str(), rows[1]["target_result"].as_str()),
        (Some("timeout"), Some("sat"))
    );
    assert_eq!(rows[0]["complexity"], 11);
    assert!(rows[0]["t_score"].as_f64() > Some(1.5 * LIMIT.as_secs_f64()));
    assert!(rows[0]["lines_covered"].is_null() && rows[0]["trace_lines"].as_u64() > Some(1000));
    assert_eq!(rows[1]["bytes"], folder.read("quick.smt2").len());
}

#[test]
fn the_verb_writes_coverage_for_the_compilers_tools() {
    let folder = counted::folder();
    let evaluate = format!("evaluate quick.smt2 {} --gcda data --totals", counted::SOLVERS);
    let rows = folder.json(&evaluate);

    let instrumented = counted::open();
    let data = folder.path("data/quick");
    let counters = read_data_folder(&data, &instrumented.map).expect("data files");
    let lines = instrumented.map.line_counts(&counters).len();
    assert_eq!(rows[0]["lines_covered"], lines);
    let totals = &rows[1]["together"];
    assert_eq!(totals["lines"]["covered"], lines);
    assert_eq!(totals["lines"]["total"], instrumented.map.slots());
    for share in [&totals["functions"], &totals["branches"]] {
        assert!(
            share["covered"].as_u64() > Some(100)
                && share["covered"].as_u64() < share["total"].as_u64(),
            "{share}"
        );
    }

    let files = walkdir::WalkDir::new(data).into_iter().flatten().map(|it| it.path().to_owned());
    let notes: Vec<_> = files.filter(|it| it.extension().is_some_and(|it| it == "gcno")).collect();
    assert!(!notes.is_empty() && notes.iter().all(|link| link.exists()), "{notes:?}");
}
