//! How a solver is run on one script: as a new process, or as a child of a fork server.
//!
//! A fork server only screens. What a report shows comes from a new process, whose command a reader
//! can repeat.

mod check;
mod forking;
mod preamble;

use std::fmt::Debug;

pub(super) use check::fastest;

use parking_lot::Mutex;

use super::process::{
    Command, Covering, Interrupt, Limits, Pause, ProcessError, Run, SCRIPT, Sampling, Scratch,
    run_pausing,
};

/// Runs a solver's command on a script.
pub(super) trait Executor: Debug + Send + Sync {
    /// Runs `command` in a scratch folder in which `script` is the file [`SCRIPT`]. Every limit
    /// holds, and no process that the solver has started is left.
    fn execute(
        &self,
        task: Task<'_>,
        limits: &Limits,
        interrupt: &Interrupt,
    ) -> Result<Run, ProcessError>;

    fn forks(&self) -> bool;
}

/// One run of a solver.
pub(super) struct Task<'a> {
    pub(super) command: Command,
    pub(super) script: &'a str,
    /// Whether the solver is instrumented, so that the compiler's coverage runtime may write files.
    pub(super) writes_coverage: bool,
    pub(super) watching: Watching<'a>,
}

/// What is done with a run beside enforcing its limits.
#[derive(Clone, Copy, Default)]
pub struct Watching<'a> {
    pub pause: Option<Pause<'a>>,
    pub covering: Option<Covering<'a>>,
    pub sampling: Option<Sampling<'a>>,
}

/// Starts a process for each run.
#[derive(Debug)]
pub(super) struct NewProcess;

impl Executor for NewProcess {
    fn execute(
        &self,
        task: Task<'_>,
        limits: &Limits,
        interrupt: &Interrupt,
    ) -> Result<Run, ProcessError> {
        let mut scratch = Scratch::new()?;
        scratch.write(SCRIPT, task.script.as_bytes())?;

        let mut command = task.command.in_folder(scratch.path());
        // Z3 5.1 takes any argument with a slash for the script, so a link leads to the trace's
        // pipe.
        for argument in &mut command.arguments {
            if let Some(number) =
                argument.to_str().and_then(|it| it.strip_prefix("trace_file_name=/dev/fd/"))
                && std::os::unix::fs::symlink(
                    format!("/dev/fd/{number}"),
                    scratch.path().join("trace"),
                )
                .is_ok()
            {
                *argument = "trace_file_name=trace".into();
            }
        }
        if task.writes_coverage {
            // Before the command's own variables, which may say otherwise.
            command.environment.insert(0, ("GCOV_PREFIX".into(), scratch.path().into()));
        }
        run_pausing(command, task.watching.pause, limits, interrupt)
    }

    fn forks(&self) -> bool {
        false
    }
}

/// Which executor screens scripts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, clap::ValueEnum)]
pub enum Choice {
    /// The first that the solver allows: a fork server in persistent mode, one without it, or none
    #[default]
    Auto,
    /// A fork server without persistent mode where the solver allows one
    Fork,
    /// A new process for each run
    Process,
}

static CHOICE: Mutex<Choice> = Mutex::new(Choice::Auto);

impl Choice {
    /// The variable that stands for `--executor`, also for the processes of an experiment.
    pub const VARIABLE: &str = "MULSTRINGFUZZ_EXECUTOR";

    /// Makes this the choice for all solvers of this process.
    pub fn apply(self) {
        *CHOICE.lock() = self;
    }

    /// The choice of this process.
    pub fn current() -> Self {
        *CHOICE.lock()
    }

    /// The word on the command line.
    pub fn name(self) -> &'static str {
        match self {
            Choice::Auto => "auto",
            Choice::Fork => "fork",
            Choice::Process => "process",
        }
    }
}
