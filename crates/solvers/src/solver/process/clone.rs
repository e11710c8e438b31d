//! The system call that makes a child which shares our memory until `exec`, in a control group if
//! there is one.
//!
//! The child is born in its group (`clone3`). Moving it there afterwards would take up to 30 ms,
//! longer than most runs.

use std::ffi::{c_int, c_void};
use std::io;
use std::os::fd::{AsRawFd, BorrowedFd, FromRawFd, OwnedFd};
use std::sync::LazyLock;

use nix::errno::Errno;
use nix::sys::signal::{SigSet, SigmaskHow, pthread_sigmask};
use nix::unistd::Pid;

/// Bytes of the child's stack until `exec`: it makes a few dozen system calls and holds small
/// arrays only.
const STACK_BYTES: usize = 64 << 10;
const FLAGS: c_int = libc::CLONE_VM | libc::CLONE_VFORK | libc::CLONE_PIDFD;

/// What the child runs.
type Entry = extern "C" fn(*mut c_void) -> c_int;

/// Whether we may call `clone3`: old kernels lack it, and the filters of many containers refuse it.
#[expect(unsafe_code, reason = "clone3 has no safe interface")]
pub(super) fn can_start_in_a_cgroup() -> bool {
    // SAFETY: arguments of size 0 are refused before anything is read or made.
    cfg!(target_arch = "x86_64")
        && Errno::result(unsafe { libc::syscall(libc::SYS_clone3, 0_usize, 0_usize) })
            == Err(Errno::EINVAL)
}

/// Whether the kernel cannot tell by a descriptor that a child has ended. Distributions add that to
/// old releases, and containers hide calls of new ones, so both signs must agree.
#[expect(unsafe_code, reason = "pidfd_open has no safe interface")]
static LACKS_PIDFD: LazyLock<bool> = LazyLock::new(|| {
    let release = std::fs::read_to_string("/proc/sys/kernel/osrelease").unwrap_or_default();
    // SAFETY: no process has the number 0, so the call makes nothing.
    let opened = Errno::result(unsafe { libc::syscall(libc::SYS_pidfd_open, 0, 0) });
    is_before_pidfd(&release) && opened == Err(Errno::ENOSYS)
});

fn is_before_pidfd(release: &str) -> bool {
    let mut numbers = release.split(['.', '-']).map_while(|it| it.trim().parse::<u32>().ok());
    numbers.next().zip(numbers.next()).is_some_and(|version| version < (5, 3))
}

/// Makes a child that runs `entry(argument)`; returns its number and a descriptor that is readable
/// once it has ended. By then the child has either begun a new program or exited. Where the kernel
/// refuses the control group, it starts outside of it.
///
/// # Safety
/// `entry` must make only async-signal-safe calls, and end in `exec` or `_exit`. `argument` must be
/// valid for it.
#[expect(
    unsafe_code,
    reason = "clone has no safe interface; nothing else starts a process without copying our \
              memory map"
)]
pub(super) unsafe fn clone(
    entry: Entry,
    argument: *mut c_void,
    cgroup: Option<BorrowedFd<'_>>,
) -> io::Result<(Pid, OwnedFd)> {
    if *LACKS_PIDFD {
        let reason = "the kernel is too old to watch solvers: use Linux 5.3 or newer";
        return Err(io::Error::new(io::ErrorKind::Unsupported, reason));
    }

    // Of numbers that are aligned as a stack must be.
    let mut stack = vec![0_u128; STACK_BYTES / size_of::<u128>()];
    let mut pidfd: c_int = -1;
    // No signal handler of ours may run in the child while it shares our memory.
    let mut before = SigSet::empty();
    pthread_sigmask(SigmaskHow::SIG_SETMASK, Some(&SigSet::all()), Some(&mut before))?;
    // SAFETY: the stack is writable, outlives the call and grows down from its end. CLONE_VFORK
    // suspends this thread until the child has called exec or exited, so the child is the only one
    // to use the stack and `argument` meanwhile.
    let made = unsafe {
        cgroup
            .and_then(|cgroup| clone_into(cgroup, entry, argument, &mut stack, &mut pidfd))
            .map_or_else(
                || {
                    let top = stack.as_mut_ptr_range().end.cast();
                    Errno::result(libc::clone(
                        entry,
                        top,
                        FLAGS | libc::SIGCHLD,
                        argument,
                        &raw mut pidfd,
                    ))
                },
                Ok,
            )
    };
    pthread_sigmask(SigmaskHow::SIG_SETMASK, Some(&before), None)?;
    // SAFETY: if clone succeeded, the kernel has stored a new descriptor, which nobody else owns.
    Ok((Pid::from_raw(made?), unsafe { OwnedFd::from_raw_fd(pidfd) }))
}

/// `clone3` into a control group; `None` if it fails. The C library offers no function for it, and
/// `syscall` cannot serve: the child would return from that function on an empty stack.
#[cfg(target_arch = "x86_64")]
#[expect(unsafe_code, reason = "clone3 has no safe interface")]
unsafe fn clone_into(
    cgroup: BorrowedFd<'_>,
    entry: Entry,
    argument: *mut c_void,
    stack: &mut [u128],
    pidfd: &mut c_int,
) -> Option<c_int> {
    /// Too large for the type that it has in the crate `libc`.
    const CLONE_INTO_CGROUP: u64 = 1 << 33;
    let arguments = libc::clone_args {
        flags: FLAGS as u64 | CLONE_INTO_CGROUP,
        pidfd: std::ptr::from_mut(pidfd) as u64,
        child_tid: 0,
        parent_tid: 0,
        exit_signal: libc::SIGCHLD as u64,
        stack_size: size_of_val(stack) as u64,
        stack: stack.as_mut_ptr() as u64,
        tls: 0,
        set_tid: 0,
        set_tid_size: 0,
        cgroup: cgroup.as_raw_fd() as u64,
    };
    let result: i64;
    // SAFETY: for us this is one system call, which changes only rax, rcx and r11. The child gets 0
    // in rax and our other registers, and calls `entry` on its own stack, which is aligned to 16
    // bytes; `entry` never returns.
    unsafe {
        std::arch::asm!(
            "syscall",
            "test rax, rax",
            "jnz 2f",
            "mov rdi, r12",
            "call r13",
            "ud2",
            "2:",
            inlateout("rax") libc::SYS_clone3 => result,
            in("rdi") &raw const arguments,
            in("rsi") size_of_val(&arguments),
            in("r12") argument,
            in("r13") entry,
            out("rcx") _,
            out("r11") _,
        );
    }
    c_int::try_from(result).ok().filter(|&pid| pid > 0)
}

#[cfg(not(target_arch = "x86_64"))]
#[expect(unsafe_code, reason = "has the signature of the real one")]
unsafe fn clone_into(
    _: BorrowedFd<'_>,
    _: Entry,
    _: *mut c_void,
    _: &mut [u128],
    _: &mut c_int,
) -> Option<c_int> {
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_release_before_5_3_is_too_old() {
        assert!(["4.18.0-553.el8\n", "5.2.21"].into_iter().all(is_before_pidfd));
        assert!(!["5.3.0", "5.15-rc1", "6.1\n", ""].into_iter().any(is_before_pidfd));
    }
}
