//! Packages of the Python package index: downloaded by `pip`, verified by hash, unpacked into the
//! cache.

use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;

use super::archive::{PackageKind, check_hash, hash_file, move_into_place, unpack};
use super::{Cache, ProvisionError, Setup, launcher, record, tool};
use crate::solver::profile::{Launcher, Profile};

/// Has pip take the wheels of a Python for which nearly every release has one.
pub(super) const COMMON_PYTHON: &str = "--python-version=3.11";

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

/// Downloads and unpacks the wheel of `package`, unless it is there, makes its launcher if it needs
/// one, and the solver's record.
pub(super) fn provide(
    setup: &Setup<'_>,
    package: &str,
    release: &str,
    launcher: Option<Launcher>,
    profile: &Profile,
) -> Result<(), ProvisionError> {
    let fits_any_python = launcher.is_some_and(launcher::is_compiled);
    let folder = unpacked(setup, package, release, fits_any_python)?;
    let _lock = setup.cache.lock(&format!("{package}-{release}"), setup)?;
    if let Some(launcher) = launcher {
        launcher::install(setup, &folder, launcher)?;
    }
    record::make(&folder, profile)
}

/// Downloads and unpacks the wheel of `package`, unless it is there. Returns its folder.
pub(super) fn unpacked(
    setup: &Setup<'_>,
    package: &str,
    release: &str,
    fits_any_python: bool,
) -> Result<PathBuf, ProvisionError> {
    let folder = place(setup.cache, package, release);
    let _lock = setup.cache.lock(&format!("{package}-{release}"), setup)?;
    if !folder.is_dir() {
        let download = download(setup, package, release, PackageKind::Wheel, fits_any_python)?;
        setup.tell(&format!("unpacking {package} {release}"));
        let unpacked = setup.cache.temporary()?;
        unpack(setup, &download.file, unpacked.path(), PackageKind::Wheel)?;
        setup.cache.make("packages")?;
        move_into_place(unpacked, &folder)?;
    }
    Ok(folder)
}

/// Downloads `package`. Its hash must be the pinned one, or else that of the first download on this
/// machine. A wheel `fits_any_python` if we use only its libraries.
pub(super) fn download(
    setup: &Setup<'_>,
    package: &str,
    release: &str,
    kind: PackageKind,
    fits_any_python: bool,
) -> Result<Download, ProvisionError> {
    let purpose = format!("download {package} {release}");
    setup.tell(&format!("downloading {package} {release} ({})", kind.name()));
    let folder = setup.cache.temporary()?;
    let pinned = setup.profiles.pin(package, release, kind.name());
    let (requirements, files) =
        (folder.path().join("requirements.txt"), folder.path().join("files"));
    let fetch = |requirement: &str, python_version: Option<&str>| {
        fs::write(&requirements, requirement).map_err(ProvisionError::files(&requirements))?;
        let command = tool::pip(&purpose)?
            .args(["--quiet", "download", "--no-deps", "--progress-bar=off"])
            .arg("--dest")
            .arg(&files)
            .arg("--requirement")
            .arg(&requirements)
            .arg(match kind {
                PackageKind::Wheel => "--only-binary=:all:".to_owned(),
                // Only this package: its build tools may be wheels.
                PackageKind::Source => format!("--no-binary={package}"),
            })
            .args(pinned.map(|_| "--require-hashes"))
            .args(python_version);
        let fetched = tool::succeed(command, &purpose, setup.interrupt);

        // pip takes the wheel of another platform for a tampered one, because its hash differs.
        if let Err(ProvisionError::ToolFailed { output, .. }) = &fetched {
            check_platform(output, &purpose)?;
            if let Some(output) = describe_missing_release(output, package, release) {
                return Err(ProvisionError::tool_failed(&purpose, "no such release", output));
            }
        }
        fetched.map(drop)
    };
    let exact = format!("{package}=={release}\n");
    let requirement = match pinned {
        Some(sha256) => format!("{package}=={release} --hash=sha256:{sha256}\n"),
        None if release.contains(char::is_alphabetic) => exact.clone(),
        // Some versions were only published again, as 4.8.0.0.post1.
        None => format!("{package}>={release},<={release}.post99\n"),
    };
    match fetch(&requirement, None) {
        // pip takes a yanked release only by `==`, and an old release has no wheel for a new
        // Python.
        Err(first @ ProvisionError::ToolFailed { .. }) if pinned.is_none() => {
            let again = fetch(&exact, fits_any_python.then_some(COMMON_PYTHON));
            again.map_err(|error| {
                if matches!(error, ProvisionError::Interrupted) { error } else { first }
            })?;
        }
        fetched => fetched?,
    }
    let file = record::files(&files).into_iter().next().ok_or_else(|| {
        ProvisionError::tool_failed(&purpose, "no file was downloaded", String::new())
    })?;
    let sha256 = hash_file(&file)?;
    let name = file.file_name().unwrap_or_default().display().to_string();
    check_platform(&name, &purpose)?;
    check_hash(setup, &name, pinned, &sha256)?;
    Ok(Download { file, sha256, _folder: folder })
}

/// The neighbours of a release that pip's list of versions lacks.
fn describe_missing_release(output: &str, package: &str, release: &str) -> Option<String> {
    // Z3's packages have a fourth number, which is no part of its version.
    let read = |version: &str| -> Option<Vec<u32>> {
        version.split('.').take(3).map(|it| it.parse().ok()).collect()
    };
    let show =
        |version: &Vec<u32>| version.iter().map(u32::to_string).collect::<Vec<_>>().join(".");

    let (listed, _) = output.split_once("(from versions: ")?.1.split_once(')')?;
    let versions: BTreeSet<Vec<u32>> = listed.split(", ").filter_map(read).collect();
    let wanted = read(release).filter(|it| !versions.contains(it))?;

    let before = versions.range::<Vec<u32>, _>(..&wanted).next_back();
    let nearest = match (before, versions.range::<Vec<u32>, _>(&wanted..).next()) {
        (Some(before), Some(after)) => format!("are {} and {}", show(before), show(after)),
        (before, after) => format!("is {}", show(before.or(after)?)),
    };
    let solver = if package == "z3-solver" { "Z3" } else { package };
    Some(format!("there is no package of {solver} {}; the nearest {nearest}", show(&wanted)))
}

/// Refuses a text that names a wheel for another platform than ours.
fn check_platform(text: &str, purpose: &str) -> Result<(), ProvisionError> {
    let tags =
        text.split_whitespace().filter_map(|word| word.split_once(".whl")?.0.rsplit_once('-'));
    let is_ours = |tag: &str| tag == "any" || (tag.contains("linux") && tag.ends_with("x86_64"));

    match tags.map(|(_, tag)| tag).find(|tag| !is_ours(tag)) {
        None => Ok(()),
        Some(tag) => Err(ProvisionError::ToolFailed {
            purpose: purpose.to_owned(),
            exit: "unsupported platform".to_owned(),
            output: format!("pip is set to {tag}, but mulstringfuzz runs only on Linux on x86-64"),
        }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_missing_release_is_named_with_its_neighbours() {
        let of = |listed: &str, release| {
            let output = format!("ERROR: Could not find a version (from versions: {listed})");
            describe_missing_release(&output, "z3-solver", release)
        };
        let listed = "4.8.0.0.post1, 4.15.1.0, 4.15.3.0, 4.16.0.0";

        assert_eq!(
            of(listed, "4.15.2.0").as_deref(),
            Some("there is no package of Z3 4.15.2; the nearest are 4.15.1 and 4.15.3")
        );
        assert!(of(listed, "9.0.0.0").is_some_and(|it| it.ends_with("nearest is 4.16.0")));
        assert_eq!([of(listed, "4.15.1.0"), of("none", "4.15.1.0")], [None, None]);
    }

    #[test]
    fn a_wheel_of_another_platform_is_named_as_such() {
        let of = |tag| check_platform(&format!("from x/z3-5.0-py3-none-{tag}.whl (hash)"), "get");

        assert!(of("manylinux_2_27_x86_64").is_ok() && of("any").is_ok());
        assert!(of("macosx_13_0_x86_64").is_err());
        let message = of("manylinux_2_38_aarch64").expect_err("another processor").to_string();
        assert!(message.contains("pip is set to manylinux_2_38_aarch64"), "{message}");
    }
}
