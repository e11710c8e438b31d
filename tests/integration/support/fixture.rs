//! What several tests need, made once for all their processes: programs in C and C++ until their
//! sources change, and our own results for one run of the tests.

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
    fill_once(&scratch_folder().join(format!("{name}-{hash:x}")), build)
}

/// The folder that `make` has filled for this run of the tests.
#[allow(dead_code, reason = "the unit tests share no results")]
pub(crate) fn made_once_in_this_run(name: &str, make: impl FnOnce(&Path)) -> PathBuf {
    // Without cargo-nextest, all tests are one process.
    let run = std::env::var("NEXTEST_RUN_ID").unwrap_or_else(|_| std::process::id().to_string());
    fill_once(&std::env::temp_dir().join(format!("mulstringfuzz-tests-{run}/{name}")), make)
}

fn fill_once(folder: &Path, build: impl FnOnce(&Path)) -> PathBuf {
    fs::create_dir_all(folder).expect("a folder");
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
