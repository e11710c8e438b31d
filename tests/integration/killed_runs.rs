//! A solver that is killed at its CPU limit yields its coverage and its trace every time, and
//! leaves nothing behind.
//!
//! One test, alone in its process: it looks at all that the process holds.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use msf_solvers::evaluate::{Fusion, Instrumented, Observe, Observed};
use msf_solvers::solver::process::Interrupt;
use msf_solvers::trace::TraceLines;

use crate::support::installed::{built, map_folder, script};
use crate::support::own_process::passed_in_own_process;

const RUNS: usize = 100;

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

fn is_complete(seen: &Observed) -> bool {
    seen.coverage.as_ref().is_some_and(|lines| lines.len() > 10_000)
        && seen.trace.as_ref().is_some_and(|events| events.len() > 1000)
}

#[test]
fn a_run_killed_at_its_limit_always_shows_its_coverage_and_trace_and_leaves_nothing() {
    if passed_in_own_process() {
        return;
    }
    let instrumented =
        Instrumented::open(built("z3str3-gcov"), &map_folder(), &Interrupt::new()).expect("sound");
    let solver = instrumented.solver.clone();
    let mut observe = Observe {
        instrumented: Some(instrumented),
        trace: Some(TraceLines::Raw),
        fusion: Fusion::Fused,
        limit: Duration::from_secs(20),
        soft_limit: None,
        max_trace_lines: None,
    };
    let script = script("(assert (> (str.indexof \"kL?]q7mm4x\" t n) (str.to.int s)))");
    let run = |observe: &Observe| {
        observe.run(&script, &solver, &Interrupt::new()).expect("the solver runs")
    };
    // Z3's deterministic limit shows how long this machine needs to get far enough.
    let mut by_work =
        (0..8).map(|step| run(&Observe { soft_limit: Some(250 << step), ..observe.clone() }));
    let needed = by_work.find(is_complete).expect("a run that gets far enough").cpu_seconds;
    observe.limit = Duration::from_secs_f64(2.5 * needed);
    let (before, held) = (left_behind(), shared_memory());
    let mut complete = 0;
    for _ in 0..RUNS {
        let seen = run(&observe);
        assert!(
            seen.cpu_seconds >= observe.limit.as_secs_f64(),
            "it was not killed: {} s",
            seen.cpu_seconds
        );
        complete += usize::from(is_complete(&seen));
    }
    assert_eq!(complete, RUNS);
    assert_eq!((left_behind(), shared_memory()), (before, held));
}
