//! Keeps a solver's writes in its folder and the solver off the network, by the kernel's Landlock.
//!
//! The rules are made here, before the child exists, and the child takes them on with two system
//! calls. They bind all its descendants, so a fork server's children cost nothing. Pipes, memory
//! files and descriptors that are already open need no rule.

use std::io;
use std::os::fd::OwnedFd;
use std::path::{Path, PathBuf};
use std::sync::Once;

use landlock::{
    ABI, Access, AccessFs, AccessNet, CompatLevel, Compatible, Ruleset, RulesetAttr,
    RulesetCreatedAttr, RulesetError, path_beneath_rules,
};
use msf_support::note;

use super::Command;

/// The first version that governs every change of a file's content. Later ones add Unix sockets and
/// devices, which a wrapper may need. An older kernel enforces the part that it knows.
const OF_WRITES: ABI = ABI::V3;
/// The first versions that govern TCP, and UDP too.
const OF_TCP: ABI = ABI::V4;
const OF_UDP: ABI = ABI::V10;

/// What a solver may do beside writing to its own folder.
#[derive(Clone, Debug, Default)]
pub struct Permissions {
    pub writable: Vec<PathBuf>,
    pub network: bool,
}

/// What this kernel cannot keep a solver from, as a sentence; `None` if it confines solvers.
pub fn describe_missing_confinement() -> Option<&'static str> {
    // The library asks the kernel for its version, which needs no descriptor.
    let strict = || Ruleset::default().set_compatibility(CompatLevel::HardRequirement);

    if strict().handle_access(AccessFs::from_write(ABI::V1)).is_err() {
        Some(
            "solvers are not confined, because Landlock is off or missing here: they can write \
             all your files and use the network, so run only solvers and scripts that you trust",
        )
    } else if strict().handle_access(AccessNet::from_all(OF_TCP)).is_err() {
        Some("solvers can use the network, because Landlock denies it only from Linux 6.7")
    } else {
        None
    }
}

/// The rules for `command`; `None` if it may do anything, or the kernel has no Landlock.
pub(super) fn make_rules(command: &Command) -> io::Result<Option<OwnedFd>> {
    static WARNING: Once = Once::new();

    let Some(Permissions { writable: further, network }) = &command.permissions else {
        return Ok(None);
    };
    // Even rules that allow every write forbid mounts and setuid programs, which a wrapper around a
    // container needs.
    if further.iter().any(|folder| folder == Path::new("/")) {
        return Ok(None);
    }
    WARNING.call_once(|| describe_missing_confinement().into_iter().for_each(note::warn_once));

    let writes = AccessFs::from_write(OF_WRITES);
    let mut handled = Ruleset::default().handle_access(writes).map_err(to_io)?;
    if !network {
        handled = handled.handle_access(AccessNet::from_all(OF_UDP)).map_err(to_io)?;
    }
    let mut rules = handled.create().map_err(to_io)?;

    let folders = command.folder.iter().chain(further).map(PathBuf::as_path);
    for path in folders.chain([Path::new("/dev/null")]) {
        // The library passes over a path that it cannot open. For lack of descriptors, the solver
        // would then be locked out of its own folder, and seem to fail.
        let rule = path_beneath_rules([path], writes).next();
        let rule = rule.ok_or_else(io::Error::last_os_error)?;
        rules = rule.and_then(|rule| rules.add_rule(rule)).map_err(to_io)?;
    }
    Ok(rules.into())
}

/// Keeps the system's error, by which a passing shortage is recognised.
fn to_io(error: RulesetError) -> io::Error {
    io::Error::from_raw_os_error(*landlock::Errno::from(error))
}
