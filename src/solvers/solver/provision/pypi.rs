//! Packages of the Python package index: downloaded by `pip`, verified by hash, unpacked into the cache.

use std::fs;
use std::path::PathBuf;

use super::archive::{Kind, check_hash, hash_file, move_into_place, unpack};
use super::{Cache, ProvisionError, Setup, Step, launcher, record, tool};
use crate::solvers::solver::profile::{Launcher, Profile};

/// A downloaded and verified file.
pub(super) struct Download {
    pub(super) file: PathBuf,
    pub(super) sha256: String,
    /// Removes the file when dropped.
    _folder: tempfile::TempDir,
}

/// Where the wheel of `package` is unpacked.
pub(super) fn place(cache: &Cache, package: &str, release: &str) -> PathBuf {
    cache.folder().join("packages").join(format!("{package}-{release}"))
}

/// Downloads and unpacks the wheel of `package`, unless it is there, makes its launcher if it needs one, and the solver's
/// record.
pub(super) fn provide(
    setup: &Setup<'_>,
    package: &str,
    release: &str,
    launcher: Option<Launcher>,
    profile: &Profile,
) -> Result<(), ProvisionError> {
    let folder = unpacked(setup, package, release)?;
    let _lock = setup.cache.lock(&format!("{package}-{release}"), setup)?;
    if let Some(launcher) = launcher {
        launcher::install(setup, &folder, launcher)?;
    }
    record::make(&folder, profile)
}

/// Downloads and unpacks the wheel of `package`, unless it is there. Returns its folder.
pub(super) fn unpacked(setup: &Setup<'_>, package: &str, release: &str) -> Result<PathBuf, ProvisionError> {
    let folder = place(setup.cache, package, release);
    let _lock = setup.cache.lock(&format!("{package}-{release}"), setup)?;
    if !folder.is_dir() {
        let download = download(setup, package, release, Kind::Wheel)?;
        (setup.progress)(Step::Stage(&format!("unpacking {package} {release}")));
        let unpacked = setup.cache.temporary()?;
        unpack(setup, &download.file, unpacked.path(), Kind::Wheel)?;
        setup.cache.make("packages")?;
        move_into_place(unpacked, &folder)?;
    }
    Ok(folder)
}

/// Downloads `package`. Its hash must be the pinned one, or else that of the first download on this machine.
pub(super) fn download(
    setup: &Setup<'_>,
    package: &str,
    release: &str,
    kind: Kind,
) -> Result<Download, ProvisionError> {
    let purpose = format!("download {package} {release}");
    let python = tool::python(&purpose)?;
    (setup.progress)(Step::Stage(&format!("downloading {package} {release} ({})", kind.name())));
    let folder = setup.cache.temporary()?;
    let pinned = setup.profiles.pin(package, release, kind.name());
    let requirement = match pinned {
        Some(sha256) => format!("{package}=={release} --hash=sha256:{sha256}\n"),
        None if release.contains(char::is_alphabetic) => format!("{package}=={release}\n"),
        // Some versions were only published again, as 4.8.0.0.post1.
        None => format!("{package}>={release},<={release}.post99\n"),
    };
    let requirements = folder.path().join("requirements.txt");
    fs::write(&requirements, requirement).map_err(|source| ProvisionError::files(&requirements, source))?;
    let files = folder.path().join("files");
    let mut command = python
        .args(["-m", "pip", "--disable-pip-version-check", "--quiet", "download", "--no-deps", "--progress-bar=off"])
        .arg("--dest")
        .arg(&files)
        .arg("--requirement")
        .arg(&requirements)
        .arg(match kind {
            Kind::Wheel => "--only-binary=:all:".to_owned(),
            // Only this package: its build tools may be wheels.
            Kind::Source => format!("--no-binary={package}"),
        });
    if pinned.is_some() {
        command = command.arg("--require-hashes");
    }
    tool::succeed(command, &purpose, setup.interrupt)?;
    let file = record::files(&files).into_iter().next().ok_or_else(|| ProvisionError::ToolFailed {
        purpose,
        exit: "no file was downloaded".to_owned(),
        output: String::new(),
    })?;
    let sha256 = hash_file(&file)?;
    let name = file.file_name().unwrap_or_default().display().to_string();
    check_hash(setup, &name, pinned, &sha256)?;
    Ok(Download { file, sha256, _folder: folder })
}
