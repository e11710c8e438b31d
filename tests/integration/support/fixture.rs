//! Programs in C and C++ that tests need: compiled once for all tests and processes, and again when
//! their sources change.

use std::fs;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher, Hash};
use std::path::{Path, PathBuf};
use std::process::Command;

/// Cargo's `target/tmp`. It tells that path only to integration tests, and unit tests use this too.
fn scratch_folder() -> PathBuf {
    let program = std::env::current_exe().expect("our own path");
    program.ancestors().nth(3).expect("a program in target/PROFILE/deps").join("tmp")
}

/// The folder that `build` has filled from these `inputs`, now or earlier.
pub(crate) fn built_once(name: &str, inputs: impl Hash, build: impl FnOnce(&Path)) -> PathBuf {
    let hash = BuildHasherDefault::<DefaultHasher>::new().hash_one(inputs);
    let folder = scratch_folder().join(format!("{name}-{hash:x}"));
    fs::create_dir_all(&folder).expect("a folder");
    let folder = folder.canonicalize().expect("a folder");
    let lock = fs::File::create(folder.join("lock")).expect("a file");
    lock.lock().expect("a lock");
    let done = folder.join("done");
    if !done.exists() {
        build(&folder);
        fs::write(done, "").expect("a file");
    }
    folder
}

/// The file `name`, compiled from this C source with these flags.
pub(crate) fn compiled_c(name: &str, source: &str, flags: &[&str]) -> PathBuf {
    let folder = built_once(name, (source, flags), |folder| {
        fs::write(folder.join("source.c"), source).expect("a file");
        let status = Command::new("gcc")
            .args(["-O1", "source.c", "-o", name])
            .args(flags)
            .current_dir(folder)
            .status();
        assert!(status.expect("gcc starts").success(), "{name}");
    });
    folder.join(name)
}
