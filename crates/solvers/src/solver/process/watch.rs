//! Watches a started process until it ends or reaches a limit, whoever started it.

use std::io;
use std::os::fd::{AsFd, AsRawFd, BorrowedFd, OwnedFd, RawFd};
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use nix::errno::Errno;
use nix::poll::{PollFd, PollFlags, PollTimeout, poll};
use nix::sys::socket::{MsgFlags, recv};

use super::capture::Capture;
use super::folder::Folder;
use super::group::Group;
use super::sampling::Ticker;
use super::{Exit, Interrupt, Limits, Observer, ProcessError, Run, Signal, Stopped};

/// How long a run sleeps at most between two looks at its CPU clocks: the overshoot of the CPU
/// limit, per thread.
pub(super) const LONGEST_SLEEP: Duration = Duration::from_millis(20);
/// The same for a run that only elapsed time limits: there is nothing to overshoot, and looking
/// costs time.
const LONGEST_REST: Duration = Duration::from_millis(200);
/// Who ends a whole job (a cluster at its time limit, a closing session) sends its processes the
/// signal one after the other: how long after a child's death we wait for our own, and how often we
/// look.
const SAME_SIGNAL_PATIENCE: Duration = Duration::from_millis(500);
const SAME_SIGNAL_LOOK: Duration = Duration::from_millis(5);
/// The signal that asks a persistent child to give its script up, and how long it may take.
const GIVE_UP: (Signal, Duration) = (Signal::SIGUSR2, Duration::from_millis(100));

/// A point at which a run is stopped until somebody has decided whether it goes on. That saves
/// starting it again.
#[derive(Clone, Copy)]
pub struct Pause<'a> {
    /// The run's CPU seconds at that point.
    pub after_seconds: f64,
    /// Whether it goes on to its limit. If not, it ends as if that were reached.
    pub goes_on: &'a dyn Fn() -> bool,
}

/// The processes of a run.
pub(super) struct Watched<'a> {
    pub(super) group: &'a mut Group,
    pub(super) pidfd: BorrowedFd<'a>,
    /// The socket on which a persistent child reports the end of its script.
    pub(super) control: Option<BorrowedFd<'a>>,
}

pub(super) struct Started<'a> {
    pub(super) stdout: OwnedFd,
    pub(super) stderr: OwnedFd,
    pub(super) observer: Option<Observer>,
    pub(super) program: &'a Path,
    pub(super) at: Instant,
    /// Where it runs.
    pub(super) folder: Option<PathBuf>,
    /// As [`Command::graceful`](super::Command::graceful).
    pub(super) graceful: Option<(Signal, Duration)>,
    /// When its clocks are looked at first.
    pub(super) first_look: Duration,
    pub(super) pause: Option<Pause<'a>>,
    /// Whether it is asked for its stacks after the pause.
    pub(super) is_sampled: bool,
}

/// Watches a run to its end, then kills and reaps all its processes. A persistent child that has
/// reported the end of its script lives on.
pub(super) fn to_its_end(
    Watched { group, pidfd, control }: Watched<'_>,
    started: Started<'_>,
    limits: &Limits,
    interrupt: &Interrupt,
) -> Result<Run, ProcessError> {
    let Started { stdout, stderr, observer, program, folder, graceful, pause, .. } = started;
    let folder = folder.filter(|_| limits.file_bytes < u64::MAX);
    let mut watch = Watch {
        group,
        folder: folder.map(|folder| Folder::new(folder, limits.file_bytes)),
        pidfd,
        control,
        reported: None,
        stdout: Capture::new(stdout, limits.output_bytes, observer),
        stderr: Capture::new(stderr, limits.output_bytes, None),
        limits,
        interrupt,
        graceful,
        started: started.at,
        stopping: None,
        pause,
        is_sampled: started.is_sampled,
        ticker: None,
    };
    let watched = watch.until_exit(started.first_look);
    let is_killed = watch.stopping.as_ref().is_some_and(|stopping| stopping.killed);
    let usage = match watch.reported {
        Some(exit) if !is_killed => Ok(watch.group.finish_script(exit)),
        _ => watch.group.kill_and_reap(),
    };
    let wall_seconds = watch.started.elapsed().as_secs_f64();
    let failed = |source: io::Error| ProcessError::Watch { program: program.to_owned(), source };
    watched.map_err(|errno| failed(errno.into()))?;
    let usage = usage.map_err(failed)?;
    watch.stdout.drain();
    watch.stderr.drain();
    let told_to_end =
        matches!(usage.exit, Exit::Signal(libc::SIGTERM | libc::SIGINT | libc::SIGHUP));
    let stopped = match watch.stopping {
        Some(stopping) => Some(stopping.reason),
        None if told_to_end && set_within(interrupt, SAME_SIGNAL_PATIENCE) => {
            Some(Stopped::Interrupted)
        }
        None => usage.limit_reached(limits),
    };
    Ok(Run {
        stdout_bytes: watch.stdout.total(),
        truncated: watch.stdout.truncated() || watch.stderr.truncated(),
        stdout: watch.stdout.into_kept(),
        stderr: watch.stderr.into_kept(),
        exit: usage.exit,
        stopped,
        cpu_seconds: usage.cpu_seconds,
        wall_seconds,
        peak_memory_bytes: usage.peak_memory_bytes,
    })
}

/// Whether `interrupt` is set now or soon.
fn set_within(interrupt: &Interrupt, patience: Duration) -> bool {
    let until = Instant::now() + patience;
    while !interrupt.is_set() && Instant::now() < until {
        std::thread::sleep(SAME_SIGNAL_LOOK);
    }
    interrupt.is_set()
}

impl Limits {
    fn longest_sleep(&self) -> Duration {
        if self.cpu_seconds.is_finite() || self.memory_bytes < u64::MAX {
            LONGEST_SLEEP
        } else {
            LONGEST_REST
        }
    }
}

/// A stop under way: why, and when `SIGKILL` follows.
struct Stopping {
    reason: Stopped,
    kill_at: Instant,
    killed: bool,
}

struct Watch<'a> {
    group: &'a mut Group,
    folder: Option<Folder>,
    pidfd: BorrowedFd<'a>,
    /// Until the child has closed it.
    control: Option<BorrowedFd<'a>>,
    /// How a persistent child's script has ended.
    reported: Option<Exit>,
    stdout: Capture,
    stderr: Capture,
    limits: &'a Limits,
    interrupt: &'a Interrupt,
    graceful: Option<(Signal, Duration)>,
    /// Later by the time of a pause.
    started: Instant,
    stopping: Option<Stopping>,
    /// Until it has come.
    pause: Option<Pause<'a>>,
    is_sampled: bool,
    /// From the end of the pause until the run is stopped.
    ticker: Option<Ticker>,
}

impl Watch<'_> {
    /// Returns when the child or its script has ended, by itself or stopped by us.
    fn until_exit(&mut self, first_look: Duration) -> Result<(), Errno> {
        let mut next_look = self.started
            + first_look.min(Duration::try_from_secs_f64(self.next_limit()).unwrap_or(first_look));
        // A short run's output fits into the pipes, so only its end wakes us. Each waking costs a
        // twentieth of such a run.
        if self.wait(next_look.saturating_duration_since(Instant::now()), false)? {
            return Ok(());
        }
        while !self.wait(self.time_to_sleep(next_look), true)? {
            if let Some(ticker) = &mut self.ticker {
                ticker.ask_if_due(self.group);
            }
            // Output wakes us too, and says nothing about the clocks.
            if Instant::now() >= next_look || self.prints_too_much() || self.interrupt.is_set() {
                next_look = Instant::now() + self.enforce();
            }
        }
        Ok(())
    }

    fn time_to_sleep(&self, next_look: Instant) -> Duration {
        let waking = self.ticker.as_ref().map_or(next_look, |it| it.next.min(next_look));
        waking.saturating_duration_since(Instant::now())
    }

    /// Stops the run if it has reached a limit; says how long to sleep until the next look.
    fn enforce(&mut self) -> Duration {
        let now = Instant::now();
        if let Some(stopping) = &mut self.stopping {
            if self.interrupt.is_set() && stopping.reason != Stopped::Interrupted {
                stopping.kill_at = now;
            }
            if now >= stopping.kill_at && !stopping.killed {
                self.group.signal(Signal::SIGKILL);
                stopping.killed = true;
            }
            return LONGEST_SLEEP;
        }
        let used = self.group.look();
        // Time that the process spent waiting for a core is the machine's, not the solver's: on a
        // loaded machine the guard would otherwise stop a busy solver before its CPU limit, and
        // call that a timeout.
        let wall = now.duration_since(self.started).as_secs_f64()
            - self.group.seconds_waiting_for_a_core();
        let reason = if self.interrupt.is_set() {
            Stopped::Interrupted
        } else if used.cpu_seconds >= self.limits.cpu_seconds {
            Stopped::Cpu
        } else if wall >= self.limits.wall_seconds {
            Stopped::Wall
        } else if used.resident_bytes > self.limits.memory_bytes {
            Stopped::Memory
        } else if used.threads > self.limits.threads {
            Stopped::Threads
        } else if self.prints_too_much()
            || self.folder.as_mut().is_some_and(|folder| folder.is_too_full(now))
        {
            Stopped::Output
        } else if let Some(pause) =
            self.pause.take_if(|pause| used.cpu_seconds >= pause.after_seconds)
        {
            if self.goes_on_after(pause) {
                let left = self.limits.cpu_seconds - used.cpu_seconds;
                let left = Duration::try_from_secs_f64(left).unwrap_or(LONGEST_SLEEP);
                self.ticker = self.is_sampled.then(|| Ticker::over(left));
                return left.min(LONGEST_SLEEP);
            }
            if self.interrupt.is_set() { Stopped::Interrupted } else { Stopped::Cpu }
        } else {
            let cpu_left = (self.next_limit() - used.cpu_seconds) / used.threads.max(1) as f64;
            // Often at first, so that the memory of a quick run is seen as well.
            let next_look = wall.clamp(0.002, self.limits.longest_sleep().as_secs_f64());
            let left = cpu_left.min(self.limits.wall_seconds - wall).min(next_look);
            // A millisecond at least, so that the last stretch before the limit is not spent
            // spinning.
            return Duration::from_secs_f64(left.max(0.001));
        };
        self.stop(reason, now);
        LONGEST_SLEEP
    }

    /// The CPU seconds at which the run pauses or ends next.
    fn next_limit(&self) -> f64 {
        self.pause.map_or(f64::INFINITY, |pause| pause.after_seconds).min(self.limits.cpu_seconds)
    }

    fn goes_on_after(&mut self, pause: Pause<'_>) -> bool {
        let paused = Instant::now();
        self.group.signal(Signal::SIGSTOP);
        // A panic in the decision must not leave a stopped solver behind.
        let goes_on = catch_unwind(AssertUnwindSafe(pause.goes_on)).unwrap_or_else(|panic| {
            self.group.end();
            resume_unwind(panic)
        });
        if goes_on {
            self.group.signal(Signal::SIGCONT);
        }
        self.started += paused.elapsed();
        goes_on
    }

    fn prints_too_much(&self) -> bool {
        self.stdout.total() + self.stderr.total() > self.limits.printed_bytes
    }

    /// Begins to stop the run: gently first if the command asks for it and the user does not wait.
    fn stop(&mut self, reason: Stopped, now: Instant) {
        let gentle = match reason {
            Stopped::Interrupted => None,
            Stopped::Cpu if self.control.is_some() => Some(GIVE_UP),
            _ => self.graceful,
        };
        let (signal, grace) = gentle.unwrap_or((Signal::SIGKILL, Duration::ZERO));

        self.ticker = None;
        self.group.signal(signal);
        if gentle.is_some() {
            // A paused run handles no signal.
            self.group.signal(Signal::SIGCONT);
        }
        self.stopping = Some(Stopping { reason, kill_at: now + grace, killed: gentle.is_none() });
    }

    /// Sleeps until the child ends, `sleep` has passed, or, if it `reads`, the child prints. True
    /// when it has ended.
    fn wait(&mut self, sleep: Duration, reads: bool) -> Result<bool, Errno> {
        let mut sources = vec![PollFd::new(self.pidfd, PollFlags::POLLIN)];
        let open = [&self.stdout, &self.stderr]
            .into_iter()
            .filter(|_| reads)
            .filter_map(Capture::descriptor)
            .chain(self.control);
        sources.extend(open.map(|descriptor| PollFd::new(descriptor, PollFlags::POLLIN)));
        // Rounded up: poll counts milliseconds, and a sleep of none would spin.
        let timeout =
            PollTimeout::try_from(sleep.as_micros().div_ceil(1000)).unwrap_or(PollTimeout::MAX);
        match poll(&mut sources, timeout) {
            Ok(_) | Err(Errno::EINTR) => {}
            Err(errno) => return Err(errno),
        }
        let ready: Vec<RawFd> = sources
            .iter()
            .filter(|source| source.any().unwrap_or(false))
            .map(|source| source.as_fd().as_raw_fd())
            .collect();
        let ended = ready.contains(&self.pidfd.as_raw_fd());
        for capture in [&mut self.stdout, &mut self.stderr] {
            if capture
                .descriptor()
                .is_some_and(|descriptor| ready.contains(&descriptor.as_raw_fd()))
            {
                capture.read_some();
            }
        }
        if let Some(control) = self.control.take_if(|it| ready.contains(&it.as_raw_fd())) {
            self.reported = read_report(control).filter(|_| !ended);
        }
        Ok(ended || self.reported.is_some())
    }
}

/// How a persistent child's script has ended; `None` if the child itself is ending.
fn read_report(control: BorrowedFd<'_>) -> Option<Exit> {
    let mut word = [0; 4];
    let length = recv(control.as_raw_fd(), &mut word, MsgFlags::MSG_DONTWAIT);

    (length == Ok(word.len())).then(|| match i32::from_ne_bytes(word) {
        ..0 => Exit::Signal(libc::SIGKILL),
        code => Exit::Code(code),
    })
}
