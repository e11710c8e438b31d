//! Whatever change of its folder fails, or is the last one: what was recorded before stays, and the
//! run goes on from there.

use crate::defects::oracle::performance::{Reason, Verdict};
use crate::defects::store::Runs;
use crate::engine_tests::scripted::{
    Options, assert_same_results, config, instant_run, not_confirmed, read, resume, run,
};
use crate::engine_tests::support::faults::{Kind, at_change};
use crate::engine_tests::support::own_process;
use crate::engine_tests::support::sweep::Sweep;
use crate::engine_tests::teacher::Teacher;
use crate::fuzzing::record::read_lessons;
use crate::fuzzing::run::{FuzzRunError, Report};
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::answer::Answer;
use std::os::unix::process::ExitStatusExt;
use std::path::Path;
use std::process::{ExitStatus, Stdio};

/// Names the run directory for the child process.
const VARIABLE: &str = "CAMPAIGN_TEST_FAULTS";
const CONFIG: &str = "population = 5\ngenerations = 2\nseed = 9\nlearn = true";
/// The child's exit code where a result could not be written.
const NOT_WRITTEN: i32 = 4;

/// Refutes what has an even number of assertions, and cannot verify the rest.
fn doubt(script: &Script, runs: Runs<'_>) -> Verdict {
    assert!(runs.known.len() <= 1, "a run that was made is not made again");
    if runs.known.is_empty() {
        (runs.on_run)(&instant_run());
    }

    let is_even = script.assertions().count().is_multiple_of(2);
    not_confirmed(if is_even { Reason::TargetEnds(Answer::Sat) } else { Reason::Unverified })
}

/// Begins the run, or goes on with it. One thread: the changes of its folder have the same order
/// each time.
fn go_on(root: &Path) -> Result<Report, FuzzRunError> {
    let teacher = Teacher::default();
    let options =
        Options { jobs: 1, learn: Some(&teacher), confirm: Some(&doubt), ..Options::default() };
    if root.join("config.toml").exists() {
        resume(root, "", &options)
    } else {
        run(root, &config(CONFIG), &options)
    }
}

/// What the child process does.
fn go_on_and_exit(root: &Path) -> ! {
    std::process::exit(match go_on(root) {
        Ok(_) => 0,
        Err(FuzzRunError::Record(error)) if error.is_write() => NOT_WRITTEN,
        Err(error) => panic!("{error}"),
    });
}

fn with_fault(root: &Path, at: u32, kind: Kind) -> ExitStatus {
    let mut command =
        own_process::running(module_path!(), "a_run_goes_on_after_a_kill_at_any_change");
    command.args(["--nocapture"]).env(VARIABLE, root).stdout(Stdio::null());
    at_change(&mut command, root.parent().unwrap(), at, kind);
    command.status().unwrap()
}

/// A folder for thousands of writes that nobody waits for.
fn folder_in_memory() -> tempfile::TempDir {
    tempfile::tempdir_in("/dev/shm").or_else(|_| tempfile::tempdir()).unwrap()
}

/// The states of the candidates and defects, by script, and how many runs each has.
fn suspicions(root: &Path) -> Vec<(String, usize)> {
    let mut found = Vec::new();
    for folder in ["candidates", "defects"] {
        for entry in std::fs::read_dir(root.join(folder)).unwrap() {
            let folder = entry.unwrap().path();
            let runs = read(&folder, "runs.csv").lines().count();
            found.push((read(&folder, "defect.json"), runs));
        }
    }
    found.sort();
    found
}

/// Lets each change in turn be faulty, in a new run and in the one that goes on with it, and the
/// run end without a fault.
fn each_change(kind: Kind, is_told: impl Fn(ExitStatus) -> bool) {
    let folder = folder_in_memory();
    let whole = folder.path().join("whole");
    go_on(&whole).unwrap();
    assert!(!read_lessons(&whole).unwrap().is_empty() && suspicions(&whole).len() > 1);
    let mut faults = 0;
    // What changes nothing that counts, such as a file that is removed in passing, may fail untold:
    // a few in a row at most.
    let mut untold = 0;
    let sweep = Sweep::one_in(20).with_seed(kind as u64);
    for at in sweep.draw(1..) {
        let home = folder_in_memory();
        let root = home.path().join("run");
        let status = with_fault(&root, at, kind);
        assert!(status.success() || is_told(status), "{kind:?} at change {at}: {status}");
        faults += usize::from(!status.success());
        untold = if status.success() { untold + 1 } else { 0 };
        if untold > 5 {
            break;
        }
        if root.exists() {
            // In what the first fault left.
            let again = with_fault(&root, 1 + at % 23, kind);
            assert!(
                again.success() || is_told(again),
                "{kind:?} at change {at}, and again: {again}"
            );
        }
        go_on(&root).unwrap_or_else(|error| panic!("{kind:?} at change {at}: {error}"));
        assert_same_results(&whole, &root);
        assert_eq!(suspicions(&whole), suspicions(&root), "{kind:?} at change {at}");
    }
    assert!(faults > sweep.share_of(100), "{kind:?}: {faults}");
}

fn is_write_error(status: ExitStatus) -> bool {
    status.code() == Some(NOT_WRITTEN)
}

#[test]
fn a_run_goes_on_after_a_disk_that_is_full_at_any_change() {
    each_change(Kind::Full, is_write_error);
}

#[test]
fn a_run_goes_on_after_a_write_that_fails_at_any_change() {
    each_change(Kind::Broken, is_write_error);
}

#[test]
fn a_run_goes_on_after_rights_that_are_lost_at_any_change() {
    each_change(Kind::Denied, is_write_error);
}

#[test]
fn a_run_goes_on_after_a_kill_at_any_change() {
    if let Some(root) = std::env::var_os(VARIABLE) {
        go_on_and_exit(Path::new(&root));
    }
    each_change(Kind::Kill, |status| status.signal() == Some(9));
}
