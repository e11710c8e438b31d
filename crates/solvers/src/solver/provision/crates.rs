//! Crates that carry a solver's source: downloaded by `cargo`, which knows the user's registry, and
//! verified by hash.

use std::fs;
use std::path::{Path, PathBuf};

use super::archive::{self, PackageKind};
use super::{ProvisionError, Setup, record, tool};
use crate::solver::process::Command;

/// What the pin of a crate has as its `kind`.
pub(super) const KIND: &str = "crate";

/// Downloads a crate and unpacks it as the folder `name` in `parent`.
pub(super) fn unpack(
    setup: &Setup<'_>,
    name: &str,
    version: &str,
    parent: &Path,
) -> Result<(), ProvisionError> {
    let purpose = format!("download the crate {name} {version}");
    setup.tell(&format!("downloading {name} {version} ({KIND})"));
    // `info` fetches this one crate, without its dependencies, and runs nothing of it.
    let command =
        Command::new(tool::find("cargo", &purpose)?).arg("info").arg(format!("{name}@{version}"));
    tool::succeed(command.in_folder(parent), &purpose, setup.interrupt)?;
    let (file, downloads) = (format!("{name}-{version}.crate"), downloads());
    let archive = record::files(&downloads).into_iter().find(|path| path.ends_with(&file));
    let archive = archive.ok_or_else(|| ProvisionError::ToolFailed {
        purpose,
        exit: "no file was downloaded".to_owned(),
        output: format!(
            "expected {file} below {}; set CARGO_HOME to Cargo's folder",
            downloads.display()
        ),
    })?;
    archive::check_hash(
        setup,
        &file,
        setup.profiles.pin(name, version, KIND),
        &archive::hash_file(&archive)?,
    )?;
    archive::unpack(setup, &archive, parent, PackageKind::Source)?;
    let unpacked = parent.join(format!("{name}-{version}"));
    fs::rename(&unpacked, parent.join(name)).map_err(ProvisionError::files(&unpacked))
}

/// Where Cargo keeps the crates that it has downloaded.
fn downloads() -> PathBuf {
    let usual = || std::env::home_dir().unwrap_or_default().join(".cargo");
    std::env::var_os("CARGO_HOME")
        .filter(|home| !home.is_empty())
        .map_or_else(usual, PathBuf::from)
        .join("registry/cache")
}
