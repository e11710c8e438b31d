//! The headers that all of Z3's units begin with, compiled once.

use std::fs;
use std::io::Write;
use std::path::Path;

use super::super::{ProvisionError, Setup, record, tool};
use super::has_extension;
use super::units::Sources;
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

/// With all that they include, these are the headers that a fifth or more of Z3's sources need.
const Z3_HEADERS: [&str; 6] = [
    "ast/ast.h",
    "ast/ast_pp.h",
    "ast/rewriter/rewriter.h",
    "model/model.h",
    "tactic/tactic.h",
    "solver/solver.h",
];
const GUARD: &str = "#pragma once";

/// What a unit includes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Header {
    /// The standard library's headers.
    Standard,
    /// Those, and Z3's own common ones.
    Common,
}

impl Header {
    /// Its file, in the compiler's working folder.
    pub(super) fn name(self) -> &'static str {
        match self {
            Header::Standard => "standard.h",
            Header::Common => "common.h",
        }
    }

    /// Compiles it with the flags of the sources, unless that is done.
    pub(super) fn precompile(
        self,
        setup: &Setup<'_>,
        purpose: &str,
        sources: &Sources<'_>,
    ) -> Result<(), ProvisionError> {
        let target = sources.work.join(self.name()).with_added_extension("gch");
        if target.exists() {
            return Ok(());
        }

        let unfinished = sources.work.join("header.unfinished");
        let command = Command::new(&sources.compiler.path)
            .args(sources.flags.iter().map(String::as_str))
            .args(["-w", "-x", "c++-header", self.name(), "-o"])
            .arg(&unfinished)
            .in_folder(sources.work);
        tool::succeed(command, purpose, setup.interrupt)?;
        fs::rename(&unfinished, &target).map_err(ProvisionError::files(&target))
    }
}

/// Writes both headers into `work`, for the sources in `source`.
pub(super) fn write(work: &Path, source: &Path) -> Result<(), ProvisionError> {
    let own = Z3_HEADERS.into_iter().filter(|name| source.join(name).is_file());
    let own: Vec<String> = own.map(|name| format!("#include \"{name}\"\n")).collect();

    record::write_whole(&work.join(Header::Standard.name()), STANDARD_HEADERS)?;
    let common = format!("{STANDARD_HEADERS}{}", own.concat());
    record::write_whole(&work.join(Header::Common.name()), &common)
}

/// Lets the sources of one unit include the same header. Z3 guards none that a single source
/// includes only once, such as `rewriter_def.h`. The guard comes last, so no line moves.
pub(super) fn guard_all(folder: &Path) -> Result<(), ProvisionError> {
    let guard = |path: &Path| {
        if String::from_utf8_lossy(&fs::read(path)?).contains(GUARD) {
            return Ok(());
        }
        writeln!(fs::File::options().append(true).open(path)?, "\n{GUARD}")
    };

    let mut headers = record::files(folder).into_iter().filter(|it| has_extension(it, &["h"]));
    headers.try_for_each(|path| guard(&path).map_err(ProvisionError::files(&path)))
}
