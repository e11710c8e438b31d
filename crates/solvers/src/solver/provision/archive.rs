//! Downloaded archives, from whichever registry: verified by hash, unpacked, and moved into the
//! cache.

use std::collections::BTreeMap;
use std::fs;
use std::io;
use std::path::Path;

use sha2::{Digest, Sha256};

use super::{ProvisionError, Setup, record, unpack};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum PackageKind {
    /// Built, for this machine.
    Wheel,
    Source,
}

impl PackageKind {
    pub(super) fn name(self) -> &'static str {
        match self {
            PackageKind::Wheel => "wheel",
            PackageKind::Source => "source",
        }
    }
}

/// Compares a file's hash with the pinned one, or the one that was seen first, which is remembered.
pub(super) fn check_hash(
    setup: &Setup<'_>,
    file: &str,
    pinned: Option<&str>,
    actual: &str,
) -> Result<(), ProvisionError> {
    let store = setup.cache.folder().join("hashes.json");
    let _lock = setup.cache.lock("hashes", setup)?;
    let damaged = |error| {
        io::Error::other(format!("{error}; remove the file to trust unpinned downloads anew"))
    };
    let seen = match fs::read(&store) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => {
            Ok(BTreeMap::<String, String>::new())
        }
        read => read.and_then(|bytes| serde_json::from_slice(&bytes).map_err(damaged)),
    };
    let mut seen = seen.map_err(ProvisionError::files(&store))?;
    if let Some(expected) =
        pinned.or(seen.get(file).map(String::as_str)).filter(|expected| *expected != actual)
    {
        let (expected, actual) = (expected.to_owned(), actual.to_owned());
        return Err(ProvisionError::WrongHash { file: file.to_owned(), expected, actual });
    }
    if seen.insert(file.to_owned(), actual.to_owned()).is_none() {
        if pinned.is_none() {
            setup.tell(&format!("{file} is not pinned: it is trusted on first use"));
        }
        record::write_json(&store, &seen)?;
    }
    Ok(())
}

/// The SHA-256 of a file, in hexadecimal.
pub(super) fn hash_file(path: &Path) -> Result<String, ProvisionError> {
    let files = ProvisionError::files(path);
    let mut file = fs::File::open(path).map_err(files)?;
    let mut digest = Sha256::new();
    let mut chunk = vec![0; 1 << 16];
    loop {
        match io::Read::read(&mut file, &mut chunk).map_err(files)? {
            0 => return Ok(hexadecimal(&digest.finalize())),
            read => digest.update(&chunk[..read]),
        }
    }
}

/// The SHA-256 of a text, in hexadecimal.
pub(super) fn hash_text(text: &str) -> String {
    hexadecimal(&Sha256::digest(text))
}

fn hexadecimal(bytes: &[u8]) -> String {
    use std::fmt::Write;
    bytes.iter().fold(String::new(), |mut text, byte| {
        // Writing to a string cannot fail.
        write!(text, "{byte:02x}").ok();
        text
    })
}

/// Unpacks a wheel or a source distribution into `folder`, and writes nowhere else.
pub(super) fn unpack(
    setup: &Setup<'_>,
    file: &Path,
    folder: &Path,
    kind: PackageKind,
) -> Result<(), ProvisionError> {
    let unpacked = fs::File::open(file).and_then(|archive| match kind {
        PackageKind::Wheel => unpack::zip(archive, folder, setup.interrupt),
        PackageKind::Source => unpack::tar_gz(archive, folder, setup.interrupt),
    });
    match unpacked {
        Ok(()) => Ok(()),
        Err(_) if setup.interrupt.is_set() => Err(ProvisionError::Interrupted),
        Err(error) if error.kind() == io::ErrorKind::StorageFull => {
            Err(ProvisionError::files(folder)(error))
        }
        Err(error) => Err(ProvisionError::ToolFailed {
            purpose: format!("unpack {}", file.file_name().unwrap_or_default().display()),
            exit: "the archive is refused".to_owned(),
            output: error.to_string(),
        }),
    }
}

/// Renames a finished temporary folder to `place`.
pub(super) fn move_into_place(
    unpacked: tempfile::TempDir,
    place: &Path,
) -> Result<(), ProvisionError> {
    use std::os::unix::fs::PermissionsExt;
    // Temporary folders are private; the cache's are as readable as the user's other files.
    fs::set_permissions(unpacked.path(), fs::Permissions::from_mode(0o755))
        .and_then(|()| fs::rename(unpacked.path(), place))
        .map_err(ProvisionError::files(place))?;
    // It is no longer there to be removed.
    let _path = unpacked.keep();
    Ok(())
}
