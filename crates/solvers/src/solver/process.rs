//! Runs one command under limits and says what became of it: the only place of the crate that
//! starts processes.
//!
//! One thread drives a run: it starts the child in a process group of its own, then sleeps in
//! `poll` on the child's exit and its two output pipes, waking at least every 20 ms to read the CPU
//! clocks of the child and its descendants. What is over within a millisecond is not looked at:
//! that costs as much as such a run itself.
//! At the end the whole group is killed and reaped, whatever happened, so that no process outlives
//! its run. Only a persistent child of a fork server lives on, if it has started no other.

mod brand;
mod breakpoints;
mod budget;
mod capture;
mod cgroup;
mod clone;
mod command;
mod confinement;
mod folder;
mod forked;
mod group;
mod inherited;
mod interrupt;
mod oom;
mod sampling;
mod sanitizer;
mod scratch;
mod server;
mod shortage;
mod spawn;
mod status;
mod watch;

use std::io;
use std::os::fd::AsFd;
use std::path::PathBuf;
use std::time::{Duration, Instant};

pub use nix::sys::signal::Signal;

use brand::Brand;
pub use breakpoints::{Breakpoints, Covering, RARE};
use cgroup::Cgroup;
pub use command::{Command, Limits, Observer};
pub use confinement::{Permissions, describe_missing_confinement};
pub use forked::servers_cpu_seconds;
pub use group::Following;
use group::Group;
pub use inherited::inherited_limits_below;
pub use interrupt::Interrupt;
pub use sampling::{STACK_SAMPLER, Sampling};
pub use sanitizer::is_sanitized;
pub use scratch::Scratch;
pub(crate) use server::{Fork, NotServed, Server};
pub use server::{Mode, SCRIPT};
pub use shortage::patiently;
pub use watch::Pause;
use watch::{Started, Watched};

/// When a run's CPU clocks are looked at first.
const FIRST_LOOK: Duration = Duration::from_millis(1);
/// A failed process whose peak resident memory reached this share of its limit failed for lack of
/// memory: allocators fail somewhat below the limit, because `RLIMIT_AS` counts code, stacks and
/// reserved pages too.
const MEMORY_OUT_SHARE: f64 = 0.85;

/// How a process ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Exit {
    /// By itself, with this exit code.
    Code(i32),
    /// By this signal.
    Signal(i32),
}

/// Why a process was stopped, or could not go on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stopped {
    /// It had used its CPU time.
    Cpu,
    /// It had used its elapsed time.
    Wall,
    /// It needed more memory than allowed: it was stopped for that, failed close to the limit, or
    /// the kernel killed it.
    Memory,
    /// Somebody else killed it: by a `SIGKILL` that we did not send, with little memory used and
    /// before its time was up.
    Killed,
    /// It printed more than allowed, or wrote more into files.
    Output,
    /// It had more processes and threads than allowed.
    Threads,
    Interrupted,
}

/// What became of a command.
#[derive(Clone, Debug)]
pub struct Run {
    /// The beginning of standard output, [`Limits::output_bytes`] at most.
    pub stdout: Vec<u8>,
    /// The beginning of standard error, [`Limits::output_bytes`] at most.
    pub stderr: Vec<u8>,
    /// Bytes printed on standard output in all.
    pub stdout_bytes: u64,
    /// Whether a stream was longer than what was kept of it.
    pub truncated: bool,
    /// How the process ended.
    pub exit: Exit,
    /// Why it was stopped, if it was.
    pub stopped: Option<Stopped>,
    /// CPU seconds, user and system, of the process and its descendants: the true figure, which may
    /// be a little over the limit.
    pub cpu_seconds: f64,
    /// Elapsed seconds.
    pub wall_seconds: f64,
    /// The largest resident memory that was seen, in bytes; 0 if the process ended before it was
    /// looked at.
    pub peak_memory_bytes: u64,
}

impl Run {
    /// A run that the budget has refused.
    fn refused() -> Self {
        Run {
            stdout: Vec::new(),
            stderr: Vec::new(),
            stdout_bytes: 0,
            truncated: false,
            exit: Exit::Signal(libc::SIGKILL),
            stopped: Some(Stopped::Interrupted),
            cpu_seconds: 0.0,
            wall_seconds: 0.0,
            peak_memory_bytes: 0,
        }
    }

    /// Whether the process ended by itself with exit code 0.
    pub fn succeeded(&self) -> bool {
        self.stopped.is_none() && self.exit == Exit::Code(0)
    }

    /// Standard output and error as text; `None` if some of them was dropped, or a limit or an
    /// interrupt has ended the process. Lists and counts are read through this.
    pub fn whole_output(&self) -> Option<[String; 2]> {
        (!self.truncated && self.stopped.is_none())
            .then(|| [self.stdout_text(), self.stderr_text()])
    }

    /// Standard output as text; bytes that are not UTF-8 become replacement characters.
    pub fn stdout_text(&self) -> String {
        String::from_utf8_lossy(&self.stdout).into_owned()
    }

    /// Standard error as text; bytes that are not UTF-8 become replacement characters.
    pub fn stderr_text(&self) -> String {
        String::from_utf8_lossy(&self.stderr).into_owned()
    }
}

/// Why a command could not be run at all. What a running process does is a [`Run`], never an error.
#[derive(Debug, thiserror::Error)]
pub enum ProcessError {
    /// The executable is not there, or may not be executed.
    #[error("cannot run {}: {source}", program.display())]
    Start { program: PathBuf, source: io::Error },
    #[error("no program named {0} on the PATH")]
    NotFound(String),
    /// A string of the command holds a NUL byte, or a descriptor's number is below 3.
    #[error("{} cannot be passed to a process: {reason}", program.display())]
    Invalid { program: PathBuf, reason: String },
    /// A system call failed while the process ran.
    #[error("watching {} failed: {source}", program.display())]
    Watch { program: PathBuf, source: io::Error },
    #[error("cannot make the scratch folder {}: {source}", folder.display())]
    Scratch { folder: PathBuf, source: io::Error },
}

/// The path of the executable `name` on the `PATH`.
pub fn find_program(name: &str) -> Result<PathBuf, ProcessError> {
    use std::os::unix::fs::PermissionsExt;
    let path = std::env::var_os("PATH").unwrap_or_default();
    std::env::split_paths(&path)
        .map(|folder| folder.join(name))
        .find(|file| {
            file.metadata()
                .is_ok_and(|data| data.is_file() && data.permissions().mode() & 0o111 != 0)
        })
        .ok_or_else(|| ProcessError::NotFound(name.to_owned()))
}

/// Runs `command` under `limits` until it ends, a limit stops it, or `interrupt` is set.
///
/// When it returns, every process of the run is dead: the group is killed and reaped, and so are
/// descendants that left the group and the session, whoever their parents were
/// ([`Following::Sight`] misses some). Safe to call from many threads at once. A thread that calls
/// it must outlive the call (the kernel kills the child when the thread that started it ends).
///
/// # Errors
/// When the process cannot be started or watched. A process that fails, hangs, crashes or is
/// stopped is a [`Run`].
pub fn run(command: Command, limits: &Limits, interrupt: &Interrupt) -> Result<Run, ProcessError> {
    run_pausing(command, None, limits, interrupt)
}

/// The same, with a pause if there is one.
pub(crate) fn run_pausing(
    command: Command,
    pause: Option<Pause<'_>>,
    limits: &Limits,
    interrupt: &Interrupt,
) -> Result<Run, ProcessError> {
    let (program, folder, graceful) =
        (command.program.clone(), command.folder.clone(), command.graceful);
    Group::prepare();
    let (brand, cgroup) = (Brand::next(), Cgroup::next());
    let at = Instant::now();
    let spawn::Child { pid, pidfd, stdout, stderr, observer } =
        spawn::spawn(command, limits, brand, cgroup.as_ref())?;

    let mut group = Group::new(pid, brand, cgroup);
    let watched = Watched { group: &mut group, pidfd: pidfd.as_fd(), control: None };
    let started = Started {
        stdout,
        stderr,
        observer,
        program: &program,
        at,
        folder,
        graceful,
        first_look: FIRST_LOOK,
        pause,
        is_sampled: false,
    };
    watch::to_its_end(watched, started, limits, interrupt)
}
