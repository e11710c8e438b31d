//! The standard headers, compiled once for all of Z3's sources: a fifth of the CPU time of a build.

use std::fs;
use std::path::{Path, PathBuf};

use super::super::compiler::Compiler;
use super::super::{ProvisionError, Setup, tool};
use crate::solver::process::Command;

/// The standard headers that most of Z3's sources include, and `<cstdint>`, which older ones forget
/// and GCC 13 no longer includes by the way.
const STANDARD_HEADERS: &str = "#include <algorithm>
#include <atomic>
#include <climits>
#include <cstdint>
#include <cstring>
#include <fstream>
#include <functional>
#include <iomanip>
#include <iostream>
#include <limits>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <sstream>
#include <string>
#include <thread>
#include <unordered_map>
#include <vector>
";

/// The header of a build whose makefile works in `work`; every source includes it first.
pub(super) fn path(work: &Path) -> PathBuf {
    work.join("standard.h")
}

/// Writes the header, before the objects' flags name it.
pub(super) fn write(work: &Path) -> Result<(), ProvisionError> {
    fs::write(path(work), STANDARD_HEADERS).map_err(ProvisionError::files(&path(work)))
}

/// Compiles it once, with the flags of all objects.
///
/// # Errors
/// When there is no compiler, or it refuses.
pub(super) fn precompile(
    setup: &Setup<'_>,
    purpose: &str,
    compiler: &Compiler,
    work: &Path,
    flags: &str,
) -> Result<(), ProvisionError> {
    let header = path(work);
    let target = header.with_extension("h.gch");
    if target.exists() {
        return Ok(());
    }
    // Without the `-include` of the header itself.
    let own = header.display().to_string();
    let flags = flags
        .split_whitespace()
        .filter(|flag| !["-c", "-include", &own].contains(flag))
        .map(str::to_owned);
    let new = work.join("standard.new");
    let command = Command::new(&compiler.path)
        .args(flags)
        .args(["-x", "c++-header"])
        .arg(&header)
        .arg("-o")
        .arg(&new)
        .in_folder(work);
    tool::succeed(command, purpose, setup.interrupt)?;
    fs::rename(&new, &target).map_err(ProvisionError::files(&target))
}
