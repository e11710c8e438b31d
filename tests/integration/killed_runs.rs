//! A solver that is killed at its CPU limit yields its coverage and its trace every time, and
//! leaves nothing behind.
//!
//! Each test is alone in its process: it looks at all that the process holds.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::{Instrumented, Observe, Observed};
use msf_solvers::solver::process::Interrupt;
use msf_solvers::trace::TraceLines;

use crate::support::counted::{self, observe};
use crate::support::installed::{built, map_folder, script};
use crate::support::own_process::passed_in_own_process;

fn names(folder: &Path) -> Vec<String> {
    let entries = fs::read_dir(folder).expect("a folder");
    entries
        .map(|entry| entry.expect("an entry").file_name().to_string_lossy().into_owned())
        .collect()
}

/// Our open descriptors and mappings that are shared memory.
fn shared_memory() -> usize {
    let mapped = fs::read_to_string("/proc/self/maps").expect("our mappings");
    let open = fs::read_dir("/proc/self/fd").expect("our descriptors").filter_map(|entry| {
        let target = fs::read_link(entry.ok()?.path()).ok()?;
        target.to_string_lossy().contains("memfd:").then_some(())
    });
    mapped.lines().filter(|line| line.contains("memfd:")).count() + open.count()
}

/// What a run could leave on disk or as named shared memory: whatever bears our process's number.
fn left_behind() -> Vec<String> {
    let folders = [std::env::temp_dir(), PathBuf::from("/dev/shm")];
    let ours = format!("mulstringfuzz-run-{}", std::process::id());
    folders
        .iter()
        .filter(|folder| folder.exists())
        .flat_map(|folder| names(folder))
        .filter(|name| name.starts_with(&ours) || name.contains("mulstringfuzz-counters"))
        .collect()
}

fn run(observe: &Observe, script: &Script) -> Observed {
    let solver = &observe.instrumented.as_ref().expect("a build").solver;
    observe.run(script, solver, &Interrupt::new()).expect("the solver runs")
}

fn assert_killed_runs(
    runs: usize,
    observe: &Observe,
    script: &Script,
    is_complete: impl Fn(&Observed) -> bool,
) {
    let before = (left_behind(), shared_memory());
    for number in 0..runs {
        let seen = run(observe, script);
        let seconds = seen.cpu_seconds;
        assert!(seconds >= observe.limit.as_secs_f64(), "run {number} ended after {seconds} s");
        assert!(is_complete(&seen), "run {number} is incomplete");
    }
    assert_eq!((left_behind(), shared_memory()), before);
}

#[test]
fn a_run_killed_at_its_limit_shows_its_coverage_and_leaves_nothing() {
    if passed_in_own_process() {
        return;
    }
    let observe = observe(counted::open(), None, Duration::from_millis(100));
    let has_lines = |seen: &Observed| seen.coverage.as_ref().is_some_and(|it| it.len() > 500);

    // The first run makes what later ones use again.
    let script = counted::script(64, counted::ENDLESS);
    run(&observe, &script);
    assert_killed_runs(5, &observe, &script, has_lines);
}

#[test]
#[ignore = "needs the instrumented Z3"]
fn a_run_killed_at_its_limit_always_shows_its_coverage_and_trace_and_leaves_nothing() {
    if passed_in_own_process() {
        return;
    }
    let instrumented =
        Instrumented::open(built("z3str3-gcov"), &map_folder(), &Interrupt::new()).expect("sound");
    let mut observe = observe(instrumented, Some(TraceLines::Raw), Duration::from_secs(20));
    let script = script("(assert (> (str.indexof \"kL?]q7mm4x\" t n) (str.to.int s)))");
    let is_complete = |seen: &Observed| {
        seen.coverage.as_ref().is_some_and(|lines| lines.len() > 10_000)
            && seen.trace.as_ref().is_some_and(|events| events.len() > 1000)
    };

    // Z3's deterministic limit shows how long this machine needs to get far enough.
    let within =
        |step: u32| run(&Observe { soft_limit: Some(250_u64 << step), ..observe.clone() }, &script);
    let needed = (0..8).map(within).find(is_complete).expect("a run that gets far enough");
    observe.limit = Duration::from_secs_f64(2.5 * needed.cpu_seconds);
    assert_killed_runs(100, &observe, &script, is_complete);
}
