//! The client of a fork server: a solver that has set itself up once, and forks for each script.
//!
//! `launchers/fork_server.c` is the other side. A forked child is our own child, so it is watched,
//! limited and cleaned up by the same code as a new process.

use std::fs::File;
use std::io::{self, Write};
use std::os::fd::{AsFd, AsRawFd, OwnedFd, RawFd};
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{LazyLock, mpsc};
use std::time::{Duration, Instant};

use nix::errno::Errno;
use nix::poll::{PollFd, PollFlags, PollTimeout, poll};
use nix::sys::memfd::{MFdFlags, memfd_create};
use nix::sys::socket::{AddressFamily, MsgFlags, SockFlag, SockType, recv, socketpair};
use nix::unistd::Pid;
use parking_lot::Mutex;

use super::brand::Brand;
use super::breakpoints::{Breakpoints, Covering};
use super::capture::Capture;
use super::cgroup::Cgroup;
use super::forked::{self, Forked, Unreaped};
use super::group::Group;
use super::sampling::Sampling;
use super::spawn::{self, Child};
use super::status::{children, cpu_clock};
use super::watch::{LONGEST_SLEEP, Pause, Started};
use super::{Command, Exit, Interrupt, Limits, Run, Scratch, Stopped, patiently};

/// The script's name in a run's folder: short and fixed, because some solvers print it in their
/// messages.
pub const SCRIPT: &str = "instance.smt2";
/// The library, as `build.rs` compiled it.
const LIBRARY: &[u8] = include_bytes!(concat!(env!("OUT_DIR"), "/fork_server.so"));
/// The numbers under which a server finds its blocks, its socket and the library.
const BLOCKS_DESCRIPTOR: RawFd = 197;
const CONTROL_DESCRIPTOR: RawFd = 198;
const LIBRARY_DESCRIPTOR: RawFd = 199;
/// The variable with the settings of the C library. Versions before 2.35 ignore ours.
const TUNABLES: &str = "GLIBC_TUNABLES";
/// How long a server may take to reply before it counts as dead.
const PATIENCE: Duration = Duration::from_secs(10);
/// A persistent child that has waited so long is ended, to free its memory.
const LONGEST_WAIT: Duration = Duration::from_secs(5);

static LIVING: AtomicUsize = AtomicUsize::new(0);

/// What a child does after its script.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// It ends.
    SingleScript,
    /// It restores the server's memory if it can, and waits for another script.
    Persistent,
}

/// Why a server did not start, or did not fork. It says nothing about a script.
#[derive(Debug, thiserror::Error)]
pub(crate) enum NotServed {
    #[error("it starts threads or processes before it reads a script")]
    Threads,
    #[error("it sets a timer before it reads a script")]
    Timer,
    #[error("it does not stop where it reads a script")]
    Ended,
    #[error("it is built with a sanitizer")]
    Sanitized,
    #[error("interrupted")]
    Interrupted,
    #[error("{0}")]
    System(#[from] io::Error),
}

/// What a child is to do.
#[derive(Clone, Copy)]
pub(crate) struct Fork<'a> {
    /// Its folder, from [`Server::make_folder`].
    pub(crate) folder: &'a Path,
    /// Bytes at the script's beginning that the server's preamble stood for.
    pub(crate) skipped: usize,
    /// If not 0, so many blanks follow the script, and the child exits when it has read them.
    pub(crate) blanks: usize,
    pub(crate) pause: Option<Pause<'a>>,
    /// Only for a server that was started with these breakpoints.
    pub(crate) covering: Option<Covering<'a>>,
    pub(crate) sampling: Option<Sampling<'a>>,
}

/// A running server. Many threads may use it at once. Dropping it ends it.
pub(crate) struct Server {
    program: PathBuf,
    pid: Pid,
    /// What it printed before it was ready.
    printed: Vec<u8>,
    line: Mutex<Line>,
    /// The persistent children without a script, the most recently used last.
    waiting: Mutex<Vec<Forked>>,
    /// It and its children are confined to this folder, so theirs lie in it.
    scratch: Scratch,
}

/// What one thread at a time may use of a server.
struct Line {
    control: OwnedFd,
    group: Group,
    unreaped: Unreaped,
    /// A reply that comes late would be taken for that to the next request.
    is_broken: bool,
}

impl std::fmt::Debug for Server {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Server")
            .field("program", &self.program)
            .field("pid", &self.pid)
            .finish_non_exhaustive()
    }
}

impl Server {
    /// Starts `command`, whose script is [`SCRIPT`], and waits until it has read `preamble`.
    pub(crate) fn start(
        command: Command,
        mode: Mode,
        breakpoints: Option<&Breakpoints>,
        preamble: &str,
        interrupt: &Interrupt,
    ) -> Result<Self, NotServed> {
        if super::is_sanitized(&command.program) {
            return Err(NotServed::Sanitized);
        }
        let mut scratch = Scratch::new().map_err(io::Error::other)?;
        scratch.write(SCRIPT, preamble.as_bytes()).map_err(io::Error::other)?;
        let (control, theirs) = control_sockets()?;
        let mut library = File::from(
            memfd_create("fork_server.so", MFdFlags::MFD_CLOEXEC).map_err(io::Error::from)?,
        );
        library.write_all(LIBRARY)?;
        let program = command.program.clone();
        let features = [
            if breakpoints.is_some() { "breakpoints" } else { "" },
            if mode == Mode::Persistent { "persistent" } else { "" },
        ];
        let mut command = command
            .in_folder(scratch.path())
            .inherit(CONTROL_DESCRIPTOR, theirs)
            .inherit(LIBRARY_DESCRIPTOR, library.into())
            // Each child has another folder, but the server's variables.
            .env("TMPDIR", ".")
            .env("MULSTRINGFUZZ_SERVER", features.join(" "))
            .env("LD_PRELOAD", format!("/proc/self/fd/{LIBRARY_DESCRIPTOR}"))
            // Or each child would look the same symbols up again.
            .env("LD_BIND_NOW", "1");
        command.inherited.extend(
            breakpoints.map(Breakpoints::descriptor).transpose()?.map(|it| (BLOCKS_DESCRIPTOR, it)),
        );
        // Without a preamble each child sets the solver up, and Z3 then fills 16 MB. Huge pages
        // save about a third of such a run.
        if preamble.is_empty() && std::env::var_os(TUNABLES).is_none() {
            command = command.env(TUNABLES, "glibc.malloc.hugetlb=1");
        }
        let (Child { pid, stdout, stderr: _open, .. }, cgroup) = spawn_lasting(command)?;
        let line = Line {
            control,
            group: Group::new(pid, None, cgroup),
            unreaped: Unreaped::default(),
            is_broken: false,
        };
        LIVING.fetch_add(1, Ordering::Relaxed);
        let mut server = Server {
            program,
            pid,
            printed: Vec::new(),
            line: Mutex::new(line),
            waiting: Mutex::default(),
            scratch,
        };
        let reply = server.line.lock().reply(interrupt)?;
        match reply {
            0 if children(pid.as_raw()).is_empty() => {}
            0 | 1 => return Err(NotServed::Threads),
            _ => return Err(NotServed::Timer),
        }

        // Standard error has only warnings, such as cvc5's about a missing logic.
        let mut capture = Capture::new(stdout, usize::MAX, None);
        capture.drain();
        server.printed = capture.into_kept();
        Ok(server)
    }

    /// How many servers this process has.
    pub(crate) fn living() -> usize {
        LIVING.load(Ordering::Relaxed)
    }

    /// What it printed on standard output for its preamble.
    pub(crate) fn printed(&self) -> &[u8] {
        &self.printed
    }

    pub(crate) fn mapped_files(&self) -> Vec<PathBuf> {
        let maps = std::fs::read_to_string(format!("/proc/{}/maps", self.pid)).unwrap_or_default();
        maps.lines().filter_map(|line| Some(line[line.find('/')?..].into())).collect()
    }

    /// Makes the folder in which a child can run `script`.
    pub(crate) fn make_folder(&self, script: &str) -> io::Result<Scratch> {
        self.scratch.make_inner(SCRIPT, script.as_bytes()).map_err(io::Error::other)
    }

    /// Gives a script to a waiting child or a new one, and watches it as [`run`](super::run) does.
    /// The run's CPU time includes that of the fork, or of restoring the child.
    pub(crate) fn run(
        &self,
        fork: Fork<'_>,
        limits: &Limits,
        interrupt: &Interrupt,
    ) -> Result<Run, NotServed> {
        if let Some(child) = self.take_waiting(limits)
            && let Ok(run) = self.run_in(Some(child), fork, limits, interrupt)
        {
            // A crash counts only in a child that has run nothing else. 1 is an error in the script.
            let has_crashed = matches!(run.stopped, None | Some(Stopped::Killed))
                && !matches!(run.exit, Exit::Code(0 | 1));
            if !has_crashed {
                return Ok(run);
            }
        }
        self.run_in(None, fork, limits, interrupt)
    }

    fn run_in(
        &self,
        waiting: Option<Forked>,
        fork: Fork<'_>,
        limits: &Limits,
        interrupt: &Interrupt,
    ) -> Result<Run, NotServed> {
        let [(stdout, their_stdout), (stderr, their_stderr)] = patiently(spawn::outputs)?;
        let outputs = [their_stdout.as_raw_fd(), their_stderr.as_raw_fd()];
        let (child, forking) = match waiting {
            Some(child) => {
                child.send(&request(fork, limits, child.brand), &outputs)?;
                (child, Duration::ZERO)
            }
            None => self.fork(fork, limits, outputs)?,
        };
        drop((their_stdout, their_stderr));

        let started = Started {
            stdout,
            stderr,
            observer: None,
            program: &self.program,
            at: Instant::now(),
            folder: Some(fork.folder.to_owned()),
            graceful: None,
            // Most children end before that, and a look costs a tenth of such a run.
            first_look: LONGEST_SLEEP,
            pause: fork.pause,
            is_sampled: fork.sampling.is_some(),
        };
        let (run, child) = child.watch(started, limits, interrupt).map_err(io::Error::other)?;
        self.waiting.lock().extend(child);

        if let Some(covering) = fork.covering {
            covering.collect(fork.folder);
        }
        if let Some(sampling) = fork.sampling {
            sampling.collect(fork.folder);
        }
        Ok(Run { cpu_seconds: run.cpu_seconds + forking.as_secs_f64(), ..run })
    }

    /// A new child that runs this script, and the server's CPU time for it.
    fn fork(
        &self,
        fork: Fork<'_>,
        limits: &Limits,
        outputs: [RawFd; 2],
    ) -> Result<(Forked, Duration), NotServed> {
        let brand = Brand::next();
        let cgroup = Cgroup::next();
        let (control, theirs) = patiently(control_sockets)?;

        let mut descriptors = outputs.to_vec();
        descriptors.push(theirs.as_raw_fd());
        descriptors.extend(cgroup.as_ref().map(|cgroup| cgroup.descriptor().as_raw_fd()));

        let mut line = self.line.lock();
        let pid = line.ask(&request(fork, limits, brand), &descriptors)?;
        let forking = line.newly_used(self.pid);
        drop(line);

        Ok((Forked::new(pid, control, brand, cgroup, limits)?, forking))
    }

    /// The most recently used child that can run under these limits.
    fn take_waiting(&self, limits: &Limits) -> Option<Forked> {
        let mut waiting = self.waiting.lock();
        let place = waiting.iter().rposition(|child| child.can_keep(limits))?;
        Some(waiting.remove(place))
    }

    pub(crate) fn has_waiting_child(&self) -> bool {
        !self.waiting.lock().is_empty()
    }

    pub(crate) fn end_unused_children(&self) {
        self.waiting.lock().retain(|child| child.last_used.elapsed() < LONGEST_WAIT);
    }
}

impl Line {
    /// Sends a request, and returns the child.
    fn ask(&mut self, request: &[u8], descriptors: &[RawFd]) -> Result<Pid, NotServed> {
        if std::mem::replace(&mut self.is_broken, true) {
            return Err(NotServed::Ended);
        }
        forked::send(&self.control, request, descriptors)?;
        // No interrupt: a child that nobody learns of would run on.
        let reply = self.reply(&Interrupt::new())?;
        self.is_broken = false;
        if reply > 0 {
            Ok(Pid::from_raw(reply))
        } else {
            Err(io::Error::from_raw_os_error(-reply).into())
        }
    }

    fn reply(&self, interrupt: &Interrupt) -> Result<i32, NotServed> {
        let until = Instant::now() + PATIENCE;
        let timeout = PollTimeout::try_from(LONGEST_SLEEP).unwrap_or(PollTimeout::MAX);
        while !interrupt.is_set() {
            match poll(&mut [PollFd::new(self.control.as_fd(), PollFlags::POLLIN)], timeout) {
                Ok(0) | Err(Errno::EINTR) if Instant::now() < until => {}
                Ok(1) => {
                    let mut word = [0; 4];
                    let length = recv(self.control.as_raw_fd(), &mut word, MsgFlags::MSG_DONTWAIT);
                    let reply = (length == Ok(word.len())).then_some(i32::from_ne_bytes(word));
                    return reply.ok_or(NotServed::Ended);
                }
                _ => return Err(NotServed::Ended),
            }
        }
        Err(NotServed::Interrupted)
    }

    /// The server's CPU time since the last fork. Its start is no script's cost, so the first fork
    /// gets none.
    fn newly_used(&mut self, server: Pid) -> Duration {
        let now = cpu_clock(server.as_raw()).unwrap_or_default();
        let before = self.unreaped.advance_to(now);
        if before.is_zero() { Duration::ZERO } else { now.saturating_sub(before) }
    }
}

impl Drop for Line {
    fn drop(&mut self) {
        LIVING.fetch_sub(1, Ordering::Relaxed);
        self.group.end();
    }
}

/// Our end and the other one of a socket for requests and replies.
fn control_sockets() -> io::Result<(OwnedFd, OwnedFd)> {
    Ok(socketpair(AddressFamily::Unix, SockType::SeqPacket, None, SockFlag::SOCK_CLOEXEC)?)
}

/// The bytes of the library's `struct request`.
fn request(fork: Fork<'_>, limits: &Limits, brand: Option<Brand>) -> Vec<u8> {
    let limits = spawn::rlimits(limits, brand).into_iter();
    let words =
        limits.flat_map(|(resource, limit)| [u64::from(resource), limit.rlim_cur, limit.rlim_max]);
    let removed = fork.covering.map_or(0, |it| it.breakpoints.removed());
    let mut bytes: Vec<u8> = words
        .chain([fork.skipped as u64, fork.blanks as u64, removed])
        .flat_map(u64::to_ne_bytes)
        .collect();
    // The server is in another folder than we are.
    let folder = std::path::absolute(fork.folder).unwrap_or_else(|_| fork.folder.to_owned());
    bytes.extend(folder.as_os_str().as_bytes());
    bytes.push(0);
    bytes
}

/// Starts a server from a thread that never ends: the kernel kills a server and its children when
/// that thread does.
fn spawn_lasting(command: Command) -> io::Result<(Child, Option<Cgroup>)> {
    type Order = (Command, mpsc::Sender<io::Result<(Child, Option<Cgroup>)>>);
    static ORDERS: LazyLock<mpsc::Sender<Order>> = LazyLock::new(|| {
        let (orders, received) = mpsc::channel::<Order>();
        let start_all = move || {
            for (command, result) in received {
                let cgroup = Cgroup::next();
                // Without a limit of CPU time and without a brand: a child can only lower what it
                // inherits.
                let limits = Limits { cpu_seconds: f64::INFINITY, ..Limits::cpu(0.0) };
                let child =
                    spawn::spawn(command, &limits, None, cgroup.as_ref()).map_err(io::Error::other);
                result.send(child.map(|child| (child, cgroup))).ok();
            }
        };
        // Without the thread every order fails, and solvers run as new processes.
        std::thread::Builder::new().name("servers".to_owned()).spawn(start_all).ok();
        orders
    });
    Group::prepare();
    let (result, received) = mpsc::channel();
    ORDERS.send((command, result)).ok();
    received.recv().map_err(|_| io::Error::other("no thread could be started for it"))?
}
