//! Packages of the machine's Debian archive, unpacked into the cache: nothing is installed on the
//! machine.

use std::path::{Path, PathBuf};

use super::archive::{check_hash, hash_file, move_into_place};
use super::{Cache, ProvisionError, Setup, record, tool};
use crate::solver::process::{Command, find_program};
use crate::solver::profile::{Profile, Version};

/// Where the packages are unpacked.
pub(super) fn place(cache: &Cache, packages: &[String], version: &Version) -> PathBuf {
    let name = packages.first().map_or("none", String::as_str);
    cache.folder().join("packages").join(format!("{name}-{version}-debian"))
}

/// Takes the command that the machine has, if it has the version asked for, or unpacks the packages
/// privately.
pub(super) fn provide(
    setup: &Setup<'_>,
    packages: &[String],
    version: &Version,
    profile: &Profile,
) -> Result<(), ProvisionError> {
    let folder = place(setup.cache, packages, version);
    let name = folder.file_name().unwrap_or_default().display().to_string();
    let _lock = setup.cache.lock(&name, setup)?;
    if let Some(installed) =
        machine_wide(profile).filter(|installed| installed.version.agrees_with(version))
    {
        std::fs::create_dir_all(&folder).map_err(ProvisionError::files(&folder))?;
        return record::store(&folder, profile, &installed);
    }
    if !folder.is_dir() {
        setup.tell(&format!("downloading {}", packages.join(", ")));
        let unpacked = setup.cache.temporary()?;
        download_and_unpack(setup, packages, unpacked.path())?;
        setup.cache.make("packages")?;
        move_into_place(unpacked, &folder)?;
    }
    record::make(&folder, profile)
}

/// The command that the machine has, whatever its version.
fn machine_wide(profile: &Profile) -> Option<record::Installed> {
    let name = profile.executable.file_name()?.to_str()?;
    record::probe(profile, &find_program(name).ok()?, Vec::new()).ok()
}

/// Downloads the packages, and unpacks them all into `folder`.
pub(super) fn download_and_unpack(
    setup: &Setup<'_>,
    packages: &[String],
    folder: &Path,
) -> Result<(), ProvisionError> {
    let purpose = format!("download {}", packages.join(", "));
    let apt = tool::find("apt-get", &purpose)?;
    let dpkg = tool::find("dpkg-deb", &purpose)?;
    let downloads = setup.cache.temporary()?;
    let run = |options: &[String], words: &[String]| {
        let command =
            Command::new(&apt).arg("--quiet").args(options).args(words).in_folder(downloads.path());
        tool::succeed(command, &purpose, setup.interrupt)
    };
    let download = [&["download".to_owned()], packages].concat();
    if let Err(error) = run(&[], &download) {
        if !matches!(error, ProvisionError::ToolFailed { .. }) {
            return Err(error);
        }
        // The machine's lists of packages are missing or old, and only root may update them.
        let _lock = setup.cache.lock("apt", setup)?;
        let lists = setup.cache.make("apt/lists")?;
        let lists = std::path::absolute(&lists).map_err(ProvisionError::files(&lists))?;
        let private = [
            format!("-oDir::State::Lists={}", lists.display()),
            "-oDir::Cache::pkgcache=".to_owned(),
            "-oDir::Cache::srcpkgcache=".to_owned(),
        ];
        run(&private, &["update".to_owned()])?;
        for package in packages {
            let get = |name: String| run(&private, &["download".to_owned(), name]);
            // Debian 13 and Ubuntu 24.04 renamed many libraries, and `download` follows no provided
            // name.
            get(package.clone())
                .or_else(|error| get(format!("{package}t64")).map_err(|_| error))?;
        }
    }
    for file in record::files(downloads.path()) {
        check_hash(
            setup,
            &file.file_name().unwrap_or_default().display().to_string(),
            None,
            &hash_file(&file)?,
        )?;
        let command = Command::new(&dpkg).arg("-x").arg(&file).arg(folder.as_os_str());
        tool::succeed(command, &format!("unpack {}", file.display()), setup.interrupt)?;
    }
    Ok(())
}
