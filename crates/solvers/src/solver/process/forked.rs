//! A child of a fork server. In persistent mode it takes further scripts on a socket of its own.

use std::io::{self, IoSlice};
use std::os::fd::{AsFd, AsRawFd, FromRawFd, OwnedFd, RawFd};
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use nix::errno::Errno;
use nix::sys::socket::{ControlMessage, MsgFlags, sendmsg};
use nix::unistd::Pid;

use super::brand::Brand;
use super::cgroup::Cgroup;
use super::group::Group;
use super::watch::{self, Started, Watched};
use super::{Interrupt, Limits, ProcessError, Run, patiently};

/// The kernel adds a process's CPU time to that of our children only when it has ended.
static UNREAPED_NANOSECONDS: AtomicU64 = AtomicU64::new(0);

/// CPU seconds of the servers and persistent children that live now.
pub fn servers_cpu_seconds() -> f64 {
    UNREAPED_NANOSECONDS.load(Ordering::Relaxed) as f64 / 1e9
}

/// What one living process adds to [`servers_cpu_seconds`].
#[derive(Default)]
pub(super) struct Unreaped(Duration);

impl Unreaped {
    /// Takes in the process's clock, and returns the reading before.
    pub(super) fn advance_to(&mut self, clock: Duration) -> Duration {
        let before = self.0;
        self.0 = clock.max(before);

        let added = self.0.saturating_sub(before);
        UNREAPED_NANOSECONDS.fetch_add(added.as_nanos() as u64, Ordering::Relaxed);
        before
    }
}

impl Drop for Unreaped {
    fn drop(&mut self) {
        UNREAPED_NANOSECONDS.fetch_sub(self.0.as_nanos() as u64, Ordering::Relaxed);
    }
}

/// Dropping it ends it.
pub(super) struct Forked {
    pidfd: OwnedFd,
    control: OwnedFd,
    group: Group,
    pub(super) brand: Option<Brand>,
    /// Its limits of memory and files, which it cannot raise for a later script.
    fixed_limits: [u64; 2],
    pub(super) last_used: Instant,
    unreaped: Unreaped,
}

impl Forked {
    /// Takes charge of a child that the server has just made. It is ended if that fails.
    pub(super) fn new(
        pid: Pid,
        control: OwnedFd,
        brand: Option<Brand>,
        cgroup: Option<Cgroup>,
        limits: &Limits,
    ) -> io::Result<Self> {
        let mut group = Group::new(pid, brand, cgroup);
        let pidfd = patiently(|| pidfd_open(pid)).inspect_err(|_| group.end())?;

        Ok(Forked {
            pidfd,
            control,
            group,
            brand,
            fixed_limits: [limits.memory_bytes, limits.file_bytes],
            last_used: Instant::now(),
            unreaped: Unreaped::default(),
        })
    }

    pub(super) fn can_keep(&self, limits: &Limits) -> bool {
        self.fixed_limits == [limits.memory_bytes, limits.file_bytes]
    }

    /// Gives a waiting child its next script.
    pub(super) fn send(&self, request: &[u8], descriptors: &[RawFd]) -> io::Result<()> {
        send(&self.control, request, descriptors)
    }

    /// Watches its script to the end. Returns the child too, if that waits for another script.
    pub(super) fn watch(
        mut self,
        started: Started<'_>,
        limits: &Limits,
        interrupt: &Interrupt,
    ) -> Result<(Run, Option<Self>), ProcessError> {
        let watched = Watched {
            group: &mut self.group,
            pidfd: self.pidfd.as_fd(),
            control: Some(self.control.as_fd()),
        };
        let run = watch::to_its_end(watched, started, limits, interrupt)?;
        if self.group.has_ended() {
            return Ok((run, None));
        }

        self.unreaped.advance_to(self.group.earlier_cpu_time());
        self.last_used = Instant::now();
        Ok((run, Some(self)))
    }
}

impl Drop for Forked {
    fn drop(&mut self) {
        self.group.end();
    }
}

/// Sends a request and its descriptors to a server or a persistent child.
pub(super) fn send(control: &OwnedFd, request: &[u8], descriptors: &[RawFd]) -> io::Result<()> {
    let parts = [IoSlice::new(request)];
    let passed = [ControlMessage::ScmRights(descriptors)];

    sendmsg::<()>(control.as_raw_fd(), &parts, &passed, MsgFlags::MSG_NOSIGNAL, None)?;
    Ok(())
}

#[expect(unsafe_code, reason = "pidfd_open has no safe interface")]
fn pidfd_open(pid: Pid) -> io::Result<OwnedFd> {
    // SAFETY: the call reads no memory, and returns a new descriptor that nobody else owns.
    unsafe {
        Ok(OwnedFd::from_raw_fd(
            Errno::result(libc::syscall(libc::SYS_pidfd_open, pid.as_raw(), 0))? as RawFd,
        ))
    }
}
