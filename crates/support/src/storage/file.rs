//! Writing files so that neither a crash nor a full disk leaves half a file behind.

use std::ffi::OsStr;
use std::fs::{File, Metadata, OpenOptions};
use std::io::{self, Write};
use std::os::fd::AsFd;
use std::os::unix::fs::{FileExt, MetadataExt};
use std::path::{Path, PathBuf};

use atomic_write_file::AtomicWriteFile;

use super::error::RecordError;
use crate::failure::NotWritten;

/// Replaces a file as a whole: a reader, and whoever comes after a crash, sees the old content or
/// the new, never a part. The file keeps its mode. A link, device or pipe stays what it is, and is
/// written in place.
///
/// # Errors
/// [`RecordError::Write`]; the old content stays.
pub fn write_atomically(path: &Path, content: &[u8]) -> Result<(), RecordError> {
    replace(path, content).map_err(RecordError::write(path))
}

/// The same, for a caller with errors of its own.
pub fn replace(path: &Path, content: &[u8]) -> std::io::Result<()> {
    if let Some(mut output) = find_standard_output(path) {
        return output.write_all(content);
    } else if is_special(path) {
        return std::fs::write(path, content);
    }

    let mut file = AtomicWriteFile::open(path)?;
    file.write_all(content)?;
    file.commit()
}

/// Whether [`write_atomically`] can replace this file: for a verb that writes it only after a long
/// time.
pub fn can_write(path: &Path) -> Result<(), RecordError> {
    let tried = if !is_special(path) {
        AtomicWriteFile::open(path).and_then(AtomicWriteFile::discard)
    } else if is_stream(path) || !path.exists() {
        // The reader of a pipe would take the try for the whole result.
        Ok(())
    } else {
        OpenOptions::new().write(true).open(path).map(drop)
    };
    tried.map_err(RecordError::write(path))
}

/// Whether something other than a plain file has this name.
fn is_special(path: &Path) -> bool {
    path.symlink_metadata().is_ok_and(|it| !it.is_file())
}

/// Our own output or error stream, if `path` is a link to it. Opening `/dev/stdout` again would
/// empty a log that the shell appends to.
fn find_standard_output(path: &Path) -> Option<File> {
    let identify = |it: Metadata| (it.dev(), it.ino());
    let named = identify(path.metadata().ok().filter(|_| path.is_symlink())?);

    let copies =
        [io::stdout().as_fd().try_clone_to_owned(), io::stderr().as_fd().try_clone_to_owned()];
    let mut outputs = copies.into_iter().flatten().map(File::from);
    outputs.find(|it| it.metadata().is_ok_and(|it| identify(it) == named))
}

/// Whether `path` leads to a device, a pipe or our own output, where a second write does not
/// replace the first.
pub fn is_stream(path: &Path) -> bool {
    path.metadata().is_ok_and(|it| !it.is_file() && !it.is_dir())
        || find_standard_output(path).is_some()
}

/// Whether `name` is what a process left that was killed while it wrote the file `intended`:
/// `.NAME.` and six random characters, or `NAME.new` of releases up to 0.6.0.
pub fn is_unfinished(name: &OsStr, intended: &str) -> bool {
    let name = name.to_string_lossy();
    let random = name.strip_prefix(&format!(".{intended}."));
    random.is_some_and(|it| it.len() == 6) || name.strip_suffix(".new") == Some(intended)
}

/// A file that only grows. Every append is one unbuffered write; one that fails is taken back.
#[derive(Debug)]
pub struct AppendFile {
    path: PathBuf,
    file: File,
    length: u64,
}

impl AppendFile {
    pub fn open(path: &Path) -> Result<Self, RecordError> {
        let options =
            OpenOptions::new().read(true).write(true).create(true).truncate(false).open(path);
        let file = options.map_err(RecordError::write(path))?;
        let length = file.metadata().map_err(RecordError::read(path))?.len();
        Ok(AppendFile { path: path.to_owned(), file, length })
    }

    pub fn read_only(path: &Path) -> Result<Self, RecordError> {
        let file = File::open(path).map_err(RecordError::read(path))?;
        let length = file.metadata().map_err(RecordError::read(path))?.len();
        Ok(AppendFile { path: path.to_owned(), file, length })
    }

    pub fn path(&self) -> &Path {
        &self.path
    }

    /// The file's length in bytes: where the next append goes.
    pub fn length(&self) -> u64 {
        self.length
    }

    /// Appends; after an error the file is as it was before.
    pub fn append(&mut self, bytes: &[u8]) -> Result<(), RecordError> {
        self.overwrite_from(self.length, bytes)
    }

    /// Replaces everything from `offset` on, by one write if the new end is not shorter than the
    /// old.
    pub(crate) fn overwrite_from(&mut self, offset: u64, bytes: &[u8]) -> Result<(), RecordError> {
        let end = offset + bytes.len() as u64;
        let written = self
            .file
            .write_all_at(bytes, offset)
            .and_then(|()| if end < self.length { self.file.set_len(end) } else { Ok(()) });
        if let Err(source) = written {
            // Taking back is all that can be done; a torn end that stays is repaired when the run
            // is resumed.
            drop(self.file.set_len(self.length.max(offset)));
            return Err(RecordError::Write { path: self.path.clone(), source });
        }
        self.length = end;
        Ok(())
    }

    pub fn truncate(&mut self, length: u64) -> Result<(), RecordError> {
        self.file.set_len(length).map_err(RecordError::write(&self.path))?;
        self.length = length;
        Ok(())
    }

    /// Makes sure that what was appended survives a power cut.
    pub fn sync(&self) -> Result<(), RecordError> {
        self.file.sync_data().map_err(RecordError::write(&self.path))
    }

    /// Reads a part of the file.
    pub fn read_at(&self, offset: u64, length: usize) -> Result<Vec<u8>, RecordError> {
        let mut bytes = vec![0; length];
        self.file.read_exact_at(&mut bytes, offset).map_err(RecordError::read(&self.path))?;
        Ok(bytes)
    }
}

/// Removes a folder, if it is there.
pub fn remove_folder(folder: &Path) -> Result<(), NotWritten> {
    let removed = unless_missing(std::fs::remove_dir_all(folder));
    removed.map_err(|source| NotWritten { path: folder.to_owned(), source })
}

/// Takes the removal of what is not there for a success.
pub fn unless_missing(removed: io::Result<()>) -> io::Result<()> {
    match removed {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        removed => removed,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_append_that_fails_is_taken_back() {
        let mut full = AppendFile {
            path: "/dev/full".into(),
            file: OpenOptions::new().write(true).open("/dev/full").unwrap(),
            length: 0,
        };
        let error = full.append(b"row\n").unwrap_err();
        assert!(error.is_write(), "{error}");
        assert_eq!(full.length(), 0);
    }

    #[test]
    fn a_replacement_leaves_no_other_file() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("summary.json");
        write_atomically(&path, b"old").unwrap();
        write_atomically(&path, b"new").unwrap();
        assert_eq!(std::fs::read(&path).unwrap(), b"new");
        assert_eq!(std::fs::read_dir(folder.path()).unwrap().count(), 1);
        assert!(write_atomically(&folder.path().join("no/where"), b"x").unwrap_err().is_write());
    }

    #[test]
    fn a_link_and_a_mode_are_kept() {
        use std::os::unix::fs::{PermissionsExt, symlink};

        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("private");
        let link = folder.path().join("link");
        symlink("private", &link).unwrap();
        write_atomically(&link, b"first").unwrap();
        std::fs::set_permissions(&file, PermissionsExt::from_mode(0o600)).unwrap();

        for (path, content) in [(&file, "by its name"), (&link, "linked")] {
            can_write(path).unwrap();
            write_atomically(path, content.as_bytes()).unwrap();

            assert_eq!(std::fs::read_to_string(&file).unwrap(), content);
            assert_eq!(file.metadata().unwrap().permissions().mode() & 0o777, 0o600);
            assert!(link.is_symlink());
        }
        assert!(can_write(folder.path()).is_err());
    }

    #[test]
    fn what_a_killed_writer_leaves_is_recognised() {
        let folder = tempfile::tempdir().unwrap();
        let _unfinished = AtomicWriteFile::open(folder.path().join("format")).unwrap();
        let left = std::fs::read_dir(folder.path()).unwrap().next().unwrap().unwrap().file_name();

        assert!(is_unfinished(&left, "format"));
        assert!(is_unfinished("format.new".as_ref(), "format"));
        assert!(!is_unfinished(&left, "lock"));
        assert!(!is_unfinished(".format.swp".as_ref(), "format"));
    }

    #[test]
    fn a_bare_name_is_in_the_working_directory() {
        // Tests run in the package's folder.
        let name = Path::new("a-bare-name.test");
        write_atomically(name, b"new").unwrap();
        assert_eq!(std::fs::read(name).unwrap(), b"new");
        std::fs::remove_file(name).unwrap();
    }

    #[test]
    fn the_end_of_a_file_can_be_replaced() {
        let folder = tempfile::tempdir().unwrap();
        let mut file = AppendFile::open(&folder.path().join("a")).unwrap();
        file.append(b"one\ntwo\n").unwrap();
        file.overwrite_from(4, b"2\n").unwrap();
        assert_eq!(std::fs::read(file.path()).unwrap(), b"one\n2\n");
        file.append(b"three\n").unwrap();
        assert_eq!(file.read_at(6, 5).unwrap(), b"three");
    }
}
