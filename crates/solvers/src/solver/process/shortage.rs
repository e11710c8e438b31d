//! Waits out a shortage of processes, memory or descriptors, which others on the machine usually
//! give back soon.

use std::io;
use std::time::Duration;

const ATTEMPTS: u32 = 8;
/// Each further pause is twice as long as the one before: 13 s in all.
const FIRST_PAUSE: Duration = Duration::from_millis(100);

/// Calls `acquire` until it no longer fails because of a shortage, for at most 13 s.
///
/// # Errors
/// Any other error of `acquire`, at once; or the last one, if the shortage lasts.
pub fn patiently<T>(mut acquire: impl FnMut() -> io::Result<T>) -> io::Result<T> {
    let mut pause = FIRST_PAUSE;
    for _ in 1..ATTEMPTS {
        match acquire() {
            Err(error) if is_shortage(&error) => {
                tracing::warn!(%error, "cannot start a process now; retrying");
                std::thread::sleep(pause);
                pause *= 2;
            }
            done => return done,
        }
    }
    acquire()
}

fn is_shortage(error: &io::Error) -> bool {
    matches!(error.raw_os_error(), Some(libc::EAGAIN | libc::ENOMEM | libc::EMFILE | libc::ENFILE))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shortage_is_waited_out_and_another_error_is_not() {
        let mut tries = 0;
        let mut failing = |errno, until| {
            tries = 0;
            let result = patiently(|| {
                tries += 1;
                if tries < until { Err(io::Error::from_raw_os_error(errno)) } else { Ok(()) }
            });
            (result.is_ok(), tries)
        };
        assert_eq!(failing(libc::EAGAIN, 3), (true, 3));
        assert_eq!(failing(libc::ENOENT, 3), (false, 1));
    }
}
