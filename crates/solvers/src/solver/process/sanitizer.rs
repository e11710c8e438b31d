//! Programs that are built with a sanitizer. It reserves terabytes of address space, and must be
//! the first library that is loaded.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::fs::File;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use memchr::memmem;
use object::{Object, ObjectSection, ReadCache};
use parking_lot::Mutex;

/// The functions that start `AddressSanitizer`, `MemorySanitizer` and `ThreadSanitizer`, as a table
/// of names has them.
const STARTS: [&str; 3] = ["__asan_init\0", "__msan_init\0", "__tsan_init\0"];
const OPTIONS: &str = "ASAN_OPTIONS";

/// The variable with the sanitizer's options. Solvers leave memory to the system when they end,
/// which is no crash. The user's own options come last, and so count.
pub(super) fn options() -> (OsString, OsString) {
    let mut options = OsString::from("detect_leaks=0:");
    options.extend(std::env::var_os(OPTIONS));
    (OPTIONS.into(), options)
}

/// A file is read once, and again after it is rebuilt.
pub fn is_sanitized(program: &Path) -> bool {
    static KNOWN: Mutex<BTreeMap<(PathBuf, SystemTime), bool>> = Mutex::new(BTreeMap::new());
    let Ok(modified) = program.metadata().and_then(|it| it.modified()) else { return false };
    let mut known = KNOWN.lock();
    *known
        .entry((program.to_owned(), modified))
        .or_insert_with(|| File::open(program).is_ok_and(starts_sanitizer))
}

fn starts_sanitizer(file: File) -> bool {
    let bytes = ReadCache::new(file);
    let Ok(file) = object::File::parse(&bytes) else { return false };
    // A runtime that GCC links statically is named only among the program's own symbols.
    let mut names = [".dynstr", ".strtab"]
        .into_iter()
        .filter_map(|table| file.section_by_name(table)?.data().ok());
    names.any(|names| STARTS.iter().any(|start| memmem::find(names, start.as_bytes()).is_some()))
}
