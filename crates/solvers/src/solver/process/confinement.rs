//! Keeps a solver's writes in its folder, by the kernel's Landlock.
//!
//! The rules are made here, before the child exists, and the child takes them on with two system
//! calls. They bind all its descendants, so a fork server's children cost nothing. Pipes, memory
//! files and descriptors that are already open need no rule.

use std::io;
use std::os::fd::OwnedFd;
use std::path::{Path, PathBuf};

use landlock::{
    ABI, AccessFs, Ruleset, RulesetAttr, RulesetCreatedAttr, RulesetError, path_beneath_rules,
};

use super::Command;

/// The first version that governs every change of a file's content. Later ones add sockets and
/// devices, which a wrapper may need. An older kernel enforces the part that it knows.
const VERSION: ABI = ABI::V3;

/// The rules for `command`; `None` if it may write anywhere, or the kernel has no Landlock.
pub(super) fn make_rules(command: &Command) -> io::Result<Option<OwnedFd>> {
    let Some(further) = &command.writable else { return Ok(None) };
    // Even rules that allow every write forbid mounts and setuid programs, which a wrapper around a
    // container needs.
    if further.iter().any(|folder| folder == Path::new("/")) {
        return Ok(None);
    }

    let writes = AccessFs::from_write(VERSION);
    let mut rules =
        Ruleset::default().handle_access(writes).and_then(Ruleset::create).map_err(to_io)?;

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
