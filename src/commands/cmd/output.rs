//! Standard output, where verbs print: what a reader that left misses is no error, and any other
//! failure is.

use std::io::{self, Write};
use std::path::PathBuf;

use nix::sys::stat::fstat;

use crate::commands::exit::Status;
use msf_support::failure::{AlreadyReported, NotWritten};

/// Standard output, for a verb's result. What a reader that stopped reading misses is no error; any
/// other failure is remembered, and is what the program ends with.
#[derive(Debug, Default)]
pub(crate) struct StandardOutput {
    failure: Option<io::Error>,
    /// Nobody reads any more.
    is_closed: bool,
}

impl StandardOutput {
    /// The verb's result, or the failure to print it.
    ///
    /// # Errors
    /// [`NotWritten`] (exit code 4), or the verb's own.
    pub(crate) fn finish<T>(mut self, result: anyhow::Result<T>) -> anyhow::Result<T> {
        // What was not flushed so far may fail only now.
        drop(self.flush());
        match self.failure {
            Some(source) => {
                Err(NotWritten { path: PathBuf::from("standard output"), source }.into())
            }
            None => result,
        }
    }

    /// Prints the help or version that was asked for, or to standard error what is wrong with the
    /// command line.
    ///
    /// # Errors
    /// [`AlreadyReported`] for a wrong command line, [`NotWritten`] for a help that could not be
    /// printed.
    pub(crate) fn tell_usage(mut self, told: &clap::Error) -> anyhow::Result<Status> {
        let printed = told.print();
        if told.use_stderr() {
            return Err(AlreadyReported.into());
        }
        drop(self.outcome(printed.map(|()| 0), 0));
        self.finish(Ok(Status::Done))
    }

    /// The outcome of an attempt to write `whole` bytes.
    fn outcome(&mut self, attempt: io::Result<usize>, whole: usize) -> io::Result<usize> {
        match attempt {
            Err(error) if error.kind() == io::ErrorKind::BrokenPipe || is_hang_up(&error) => {
                self.is_closed = true;
                Ok(whole)
            }
            Err(error) if error.kind() == io::ErrorKind::Interrupted => Err(error),
            Err(error) => {
                let kind = error.kind();
                self.failure.get_or_insert(error);
                Err(kind.into())
            }
            written => written,
        }
    }
}

/// Whether the error says that our terminal was closed. The same number from a file is a failing
/// disk.
fn is_hang_up(error: &io::Error) -> bool {
    // A closed terminal no longer answers `isatty`.
    let is_device =
        || fstat(io::stdout()).is_ok_and(|it| it.st_mode & libc::S_IFMT == libc::S_IFCHR);
    error.raw_os_error() == Some(libc::EIO) && is_device()
}

impl Write for StandardOutput {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let attempt =
            if self.is_closed { Ok(bytes.len()) } else { io::stdout().lock().write(bytes) };
        self.outcome(attempt, bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        let attempt = if self.is_closed { Ok(()) } else { io::stdout().lock().flush() };
        self.outcome(attempt.map(|()| 0), 0).map(|_| ())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reader_that_stopped_is_no_failure_and_a_full_disk_is() {
        let mut output = StandardOutput::default();
        let tried = output.outcome(Err(io::ErrorKind::BrokenPipe.into()), 7);
        assert_eq!((tried.ok(), output.is_closed), (Some(7), true));
        assert_eq!(output.write(b"nobody reads this").ok(), Some(17));
        assert_eq!(output.finish(Ok(1)).ok(), Some(1));
        let mut output = StandardOutput::default();
        assert!(output.outcome(Err(io::ErrorKind::StorageFull.into()), 7).is_err());
        let error = output.finish(Ok(1)).expect_err("nothing was printed");
        assert_eq!(crate::commands::exit::code(&error), 4);
    }
}
