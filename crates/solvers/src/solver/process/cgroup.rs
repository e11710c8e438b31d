//! The control group of a run (cgroups v2), where the kernel lets us make one: the kernel counts
//! and kills its processes.
//!
//! It lies below our own group, whose limits go on to hold for it. It has no controllers, because a
//! group with processes cannot hand any down (the root can, and is not used then): memory and
//! processes are limited as they are without it.

use std::fs::{self, File};
use std::os::fd::{AsFd, BorrowedFd};
use std::path::{Path, PathBuf};
use std::sync::OnceLock;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use super::clone::can_start_in_a_cgroup;
use super::scratch::subfolders;
use super::status::Status;

/// If this variable is set, we make no control groups.
const NO_CGROUPS: &str = "MULSTRINGFUZZ_NO_CGROUPS";
/// How the names of our groups begin. The number of the owning process and that of its run follow.
const PREFIX: &str = "mulstringfuzz-";
/// Where systems mount version 2: alone, or beside version 1.
const MOUNTS: [&str; 2] = ["/sys/fs/cgroup", "/sys/fs/cgroup/unified"];
/// How long we wait for killed processes to leave a group. After that, removing it is left to a
/// later process of ours.
const PATIENCE: Duration = Duration::from_secs(1);

/// A control group for one run. Dropping it kills its processes and removes it.
pub(super) struct Cgroup {
    folder: PathBuf,
    /// Its path as `/proc/PID/cgroup` has it.
    name: PathBuf,
    /// The open folder, locked while the run lasts.
    handle: File,
}

impl Cgroup {
    /// A new, empty group; `None` where we may make none.
    pub(super) fn next() -> Option<Cgroup> {
        static PARENT: OnceLock<Option<Parent>> = OnceLock::new();
        PARENT.get_or_init(Parent::usable).as_ref()?.child()
    }

    /// The descriptor with which a process is started in the group.
    pub(super) fn descriptor(&self) -> BorrowedFd<'_> {
        self.handle.as_fd()
    }

    /// Whether this process, living or dead, is in the group or in one below it.
    pub(super) fn contains(&self, pid: i32) -> bool {
        name_of(&pid.to_string()).is_some_and(|name| name.starts_with(&self.name))
    }

    /// The CPU time of all processes that ever were in the group, also of those that nobody waited
    /// for.
    pub(super) fn cpu_time(&self) -> Duration {
        let text = fs::read_to_string(self.folder.join("cpu.stat")).unwrap_or_default();
        let microseconds =
            text.lines().find_map(|line| line.strip_prefix("usage_usec ")?.parse().ok());
        Duration::from_micros(microseconds.unwrap_or(0))
    }

    /// Kills all its processes at once, so that none can fork in between.
    pub(super) fn kill(&self) {
        kill(&self.folder);
    }
}

impl Drop for Cgroup {
    fn drop(&mut self) {
        if fs::remove_dir(&self.folder).is_err() {
            end(&self.folder);
        }
    }
}

/// The group that we are in ourselves.
struct Parent {
    folder: PathBuf,
    name: PathBuf,
}

impl Parent {
    /// Our group, if we can start processes in groups below it and kill these (Linux 5.14). Ends
    /// what dead runs left there.
    fn usable() -> Option<Parent> {
        if std::env::var_os(NO_CGROUPS).is_some() || !can_start_in_a_cgroup() {
            return None;
        }
        let name = name_of("self")?;
        let below = name.strip_prefix("/").ok()?;
        let mount =
            MOUNTS.iter().map(Path::new).find(|mount| mount.join("cgroup.controllers").exists())?;
        let parent = Parent { folder: mount.join(below), name };
        let says = |file| fs::read_to_string(parent.folder.join(file)).unwrap_or_default();
        // A container may see its host's groups under its own names, and solvers must not leave its
        // limits.
        let is_ours = says("cgroup.procs").lines().any(|pid| pid.parse() == Ok(std::process::id()));
        // Groups of threads take no processes. The root has no type.
        let is_plain = matches!(says("cgroup.type").trim(), "" | "domain")
            && says("cgroup.subtree_control").trim().is_empty();
        if !is_ours || !is_plain {
            return None;
        }
        // The kernel asks for this right when a process is started in another group.
        File::options().write(true).open(parent.folder.join("cgroup.procs")).ok()?;
        parent.end_abandoned();
        parent.child()?.folder.join("cgroup.kill").exists().then_some(parent)
    }

    fn child(&self) -> Option<Cgroup> {
        static NEXT: AtomicU64 = AtomicU64::new(0);
        let own =
            format!("{PREFIX}{}-{}", std::process::id(), NEXT.fetch_add(1, Ordering::Relaxed));
        let folder = self.folder.join(&own);
        fs::create_dir(&folder).ok()?;
        let Some(handle) = locked(&folder) else {
            fs::remove_dir(&folder).ok();
            return None;
        };
        Some(Cgroup { folder, name: self.name.join(own), handle })
    }

    /// Ends the groups of processes of ours that were killed before they could do so.
    fn end_abandoned(&self) {
        let owner = |folder: &Path| {
            folder.file_name()?.to_str()?.strip_prefix(PREFIX)?.split('-').next()?.parse().ok()
        };
        for folder in subfolders(&self.folder) {
            // The lock as well as the number: in another container, the number means another
            // process.
            if owner(&folder).is_some_and(Status::has_ended)
                && let Some(_held) = locked(&folder)
            {
                end(&folder);
            }
        }
    }
}

/// The group of a process (a number, or `self`) in version 2.
fn name_of(process: &str) -> Option<PathBuf> {
    let groups = fs::read_to_string(format!("/proc/{process}/cgroup")).ok()?;
    groups.lines().find_map(|line| line.strip_prefix("0::")).map(PathBuf::from)
}

fn locked(folder: &Path) -> Option<File> {
    File::open(folder).ok().filter(|handle| handle.try_lock().is_ok())
}

fn kill(folder: &Path) {
    fs::write(folder.join("cgroup.kill"), "1").ok();
}

/// Kills the processes of a group, and removes it with the groups below it: a task of an experiment
/// has runs of its own.
fn end(folder: &Path) {
    kill(folder);
    let begun = Instant::now();
    loop {
        subfolders(folder).for_each(|below| end(&below));
        let is_busy =
            fs::remove_dir(folder).is_err_and(|error| error.raw_os_error() == Some(libc::EBUSY));
        if !is_busy || begun.elapsed() > PATIENCE {
            return;
        }
        std::thread::sleep(Duration::from_millis(1));
    }
}
