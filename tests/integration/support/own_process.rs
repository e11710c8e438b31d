//! Tests that run this test program again.

use std::process::Command;

/// Set where a test has a process to itself. cargo-nextest sets it.
const ALONE: (&str, &str) = ("NEXTEST_EXECUTION_MODE", "process-per-test");

/// What the test harness calls the test `name` of the module at this `module_path!()`.
pub(crate) fn test_name(module: &str, name: &str) -> String {
    format!("{}::{name}", module.split_once("::").expect("a module of this crate").1)
}

/// Runs the one test `name` of the module at this `module_path!()`.
pub(crate) fn running(module: &str, name: &str) -> Command {
    exactly(&test_name(module, name))
}

fn exactly(test: &str) -> Command {
    let mut command = Command::new(std::env::current_exe().expect("our own path"));
    command.args([test, "--exact"]).env(ALONE.0, ALONE.1);
    command
}

/// For a test that looks at all that its process holds. Under `cargo test`, where tests share a
/// process, it runs the calling test in a new one and answers true: the caller has passed, and
/// returns.
pub(crate) fn passed_in_own_process() -> bool {
    let thread = std::thread::current();
    let is_alone = std::env::var(ALONE.0).is_ok_and(|mode| mode == ALONE.1);
    let Some(test) = thread.name().filter(|name| *name != "main" && !is_alone) else {
        return false;
    };
    let ended = exactly(test).output().expect("we start");
    let printed = String::from_utf8_lossy(&ended.stdout);
    assert!(ended.status.success() && printed.contains("1 passed"), "{printed}");
    true
}
