//! Explains slow scripts with the real solvers: which functions are named, and what the verb
//! writes.

use std::time::Duration;

use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::printer::{self, PrintOptions};
use msf_solvers::coverage::FunctionTable;
use msf_solvers::solver::process::Interrupt;
use serde_json::Value;

use crate::support::counted;
use crate::support::folder::{Folder, has};
use crate::support::installed::script;
use crate::support::stored::{items, number};

/// Z3str3 4.8.10 does not solve this; CVC4 1.6 says `sat` at once. The shape of the paper's Fig.
/// 1(c).
const SLOW: &str = "(assert (< (str.to.int \"5c5\") 9))\n\
                    (assert (> (str.indexof \"-[QWERT5c5\" t n) (str.to.int s)))";
/// Both solve this at once. The shape of the paper's Fig. 1(a).
const QUICK: &str = "(assert (< (str.to.int t) (str.to.int s)))";
/// Z3's deterministic limit: about two seconds of work, the same on every machine.
const WORK: u64 = 80_000;

/// A folder with `slow.smt2` and `quick.smt2`.
fn write_scripts(solvers: &[&str]) -> Folder {
    let folder = Folder::new("", solvers);
    for (name, assertions) in [("slow.smt2", SLOW), ("quick.smt2", QUICK)] {
        let text = printer::print(&script(assertions), Dialect::SmtLib25, &PrintOptions::default());
        folder.write(name, text.expect("printable"));
    }
    folder
}

/// Where the time of the slow script goes, by counts that the solver's own limit ends.
fn count_lines(folder: &Folder, options: &str) -> Value {
    // The budget must allow for the observed runs. The tiny limit keeps all other runs short.
    let limits =
        format!("--observe-soft-limit {WORK} --observe-limit 60s --budget 3m --limit 10ms");
    let line = format!("explain slow.smt2 --instrumented z3str3-gcov {limits} {options}");
    folder.json(&line)["where_time_goes"].take()
}

#[track_caller]
fn assert_string_theory_leads(found: &Value) {
    let begins = |text: &Value, start: &str| text.as_str().expect("a text").starts_with(start);

    let five = &items(&found["functions"])[..5];
    assert!(five.iter().any(|each| begins(&each["name"], "smt::theory_str::")), "{five:?}");
    assert!(
        five.iter().all(|each| !begins(&each["file"], "util/") && number(&each["line"]) > 0.0),
        "{five:?}"
    );
    assert!(five.is_sorted_by(|one, other| number(&one["share"]) >= number(&other["share"])));

    let generic = items(&found["generic"]);
    assert!(generic.iter().any(|each| begins(&each["file"], "util/")), "{generic:?}");
    let share = number(&found["generic_share"]);
    assert!(share > 0.1 && share < 0.95, "{share}");

    assert!(
        items(&found["lines"]).iter().all(|line| number(&line["slow"]) > number(&line["fast"]))
    );
}

#[test]
#[ignore = "needs the instrumented Z3"]
fn the_string_theory_is_among_the_five_hottest_and_containers_are_not() {
    let folder = write_scripts(&["z3str3", "cvc4"]);

    let alone = count_lines(&folder, "");
    assert_string_theory_leads(&alone);
    assert!(alone["fast"].is_null(), "{alone}");

    let beside = count_lines(&folder, "--against quick.smt2");
    assert_string_theory_leads(&beside);
    assert!(number(&beside["fast"]["executions"]) * 3.0 < number(&beside["slow"]["executions"]));
}

#[test]
fn a_ranking_against_a_fast_script_is_the_same_each_time() {
    let folder = counted::folder();
    let limits = "--observe-limit 60s --budget 3m --limit 10ms";
    let explain = format!("explain hard.smt2 --against quick.smt2 {} {limits}", counted::SOLVERS);
    let [found, again] = [(); 2].map(|()| folder.json(&explain)["where_time_goes"].take());

    let functions = items(&found["functions"]);
    assert!(functions.is_sorted_by(|one, other| number(&one["share"]) >= number(&other["share"])));
    assert!(functions.iter().any(|it| it["name"].to_string().contains("aig")), "{found}");
    assert!(number(&found["fast"]["executions"]) * 2.0 < number(&found["slow"]["executions"]));
    for key in ["functions", "lines", "generic", "generic_share"] {
        assert_eq!(found[key], again[key], "{key}");
    }
}

#[test]
fn the_lines_of_all_functions_make_the_lines_of_the_run() {
    let instrumented = counted::open();
    let notes = instrumented.solver.notes().expect("it is instrumented");
    let map = &instrumented.map;
    let table = FunctionTable::read(&notes, map).expect("sound notes");
    let observe = counted::observe(instrumented.clone(), None, Duration::from_secs(60));

    let counters = observe.counters(&counted::script(8, 35), &Interrupt::new());
    let counters = counters.expect("it runs").expect("counters");
    let lines = map.line_counts(&counters);
    let of_functions =
        map.function_counts(&counters).flat_map(|(_, lines)| lines.iter().collect::<Vec<_>>());
    assert_eq!(of_functions.collect::<msf_solvers::coverage::LineCounts>(), lines);
    // Every function that ran has a name and a place.
    for (function, _) in map.function_counts(&counters) {
        let found = table.get(function).expect("in the table");
        assert!(!found.name.is_empty() && !found.file.is_empty() && found.line > 0, "{found:?}");
    }
}

/// Little time for each run.
const SHORT_RUNS: &str = "--limit 200ms --observe-limit 200ms";

#[test]
fn a_script_without_a_template_gets_counts_and_no_law() {
    let folder = counted::folder();
    let out = folder.path("new/folder");
    let explain = format!("explain endless.smt2 {} {SHORT_RUNS}", counted::SOLVERS);
    let found = folder.json(&format!("{explain} --budget 6s --out new/folder"));

    assert_eq!(found["where_time_goes"]["kind"], "counted");
    assert_eq!(found["where_time_goes"]["functions"].as_array().map(Vec::len), Some(10));
    assert!(found["template"].is_null() && !out.join("growth.svg").exists(), "{found}");
    has(&folder.read("new/folder/explanation.md"), &["## How it grows", "No law is known"]);
}

#[test]
fn without_an_instrumented_build_the_reader_is_told() {
    let folder = write_scripts(&["z3seq", "cvc4"]);
    let line =
        format!("explain quick.smt2 --target cvc4 --reference z3seq {SHORT_RUNS} --budget 2s");
    let output = folder.command(&line).output().expect("the program starts");
    assert!(output.status.success(), "{output:?}");

    let text = String::from_utf8_lossy(&output.stdout);
    has(&text, &["## Where the time goes", "no instrumented build"]);
}
