//! Whole runs on a scripted evaluator, and the reports on them.
//!
//! They need the library's private types, so `src/lib.rs` compiles them into its unit tests. They
//! start no solver, and may run as threads of one process.

mod runs;
mod recorded;
mod report_page;
mod scripted;
mod teacher;

/// What these tests share with the integration tests.
#[path = "../integration/support"]
#[allow(dead_code, reason = "the integration tests use the rest")]
mod support {
    use msf_support::random;

    pub(super) mod copy;
    pub(super) mod faults;
    mod fixture;
    pub(super) mod own_process;
    pub(super) mod sweep;
    pub(super) mod waiting;
}
