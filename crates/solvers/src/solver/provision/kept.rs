//! Copies of the user's own builds. A later night asks the build in which a cause was judged
//! whether a script has failed before.
//!
//! A build is named by the digest of its program and libraries, and a release by `NAME@VERSION`.
//! Results hold only such names, so a folder of results cannot make us run a program.

use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use sha2::{Digest, Sha256};

use super::{Cache, Installed, ProvisionError, find, known_profiles};
use crate::solver::installed::Solver;
use crate::solver::process::{Command, Interrupt, Limits, Permissions, Scratch, run};
use crate::solver::profile::SolverSpec;
use msf_support::digest::half_of;

/// The folder in the cache. It must have nothing else, because any of its folders may be deleted.
const BUILDS: &str = "targets";
/// The executable's name in the folder of a build.
const PROGRAM: &str = "program";
/// All builds together take at most so many bytes. Those that were used longest ago go first.
const MOST_BYTES: u64 = 2 << 30;
/// The libraries of C and C++ belong to the machine, and must fit its loader.
const RUNTIME: [&str; 7] =
    ["libc.", "libm.", "libdl.", "librt.", "libpthread.", "libstdc++.", "libgcc_s."];
/// CPU seconds for listing a program's libraries.
const LIMIT: f64 = 20.0;

/// The files of a build, each with its name in a copy.
struct Files(Vec<(String, PathBuf)>);

impl Files {
    /// `None` of a wrapper script, whose text says little about what it runs.
    fn list(program: &Path, libraries: Option<&Path>) -> Option<Self> {
        let mut magic = [0; 4];
        File::open(program).ok()?.read_exact(&mut magic).ok()?;
        if magic != *b"\x7fELF" {
            return None;
        }

        // The loader prints the libraries and ends. A static program prints its version.
        let scratch = Scratch::new().ok()?;
        let mut command = Command::new(program)
            .arg("--version")
            .in_folder(scratch.path())
            .confine(Permissions::default())
            .env("LD_TRACE_LOADED_OBJECTS", "1");
        command.clear_environment = true;
        if let Some(folder) = libraries {
            command = command.env("LD_LIBRARY_PATH", folder);
        }
        let [printed, _] =
            run(command, &Limits::cpu(LIMIT), &Interrupt::new()).ok()?.whole_output()?;

        let mut files = vec![(PROGRAM.to_owned(), program.to_owned())];
        files.extend(printed.lines().filter_map(parse_library));
        files.sort();
        Some(Files(files))
    }

    fn digest(&self) -> io::Result<String> {
        let mut hash = Sha256::new();
        let mut buffer = vec![0; 1 << 16];

        for (name, path) in &self.0 {
            hash.update(name);
            let mut file = File::open(path)?;
            while let count @ 1.. = file.read(&mut buffer)? {
                hash.update(&buffer[..count]);
            }
        }
        Ok(half_of(hash))
    }
}

/// Reads a line such as `libz3.so => /opt/libz3.so (0x7f…)`.
fn parse_library(line: &str) -> Option<(String, PathBuf)> {
    let (name, rest) = line.trim().split_once(" => ")?;
    let (path, _) = rest.rsplit_once(" (0x")?;

    let is_own = !name.contains('/') && !RUNTIME.iter().any(|it| name.starts_with(it));
    is_own.then(|| (name.to_owned(), path.into()))
}

/// The name of a solver's build as it is now; `None` of a wrapper script.
pub fn name_build(solver: &Solver) -> Option<String> {
    if !solver.is_own_build() {
        return Some(format!("{}@{}", solver.spec.name, solver.version));
    }
    Files::list(&solver.executable, None)?.digest().ok()
}

/// Copies a user's build into the cache, unless it is there. A release is there already.
///
/// # Errors
/// When the cache cannot be written.
pub fn keep_build(solver: &Solver, cache: &Cache) -> Result<(), ProvisionError> {
    let files = solver.is_own_build().then(|| Files::list(&solver.executable, None));
    let Some(files) = files.flatten() else { return Ok(()) };

    let builds = cache.make(BUILDS)?;
    let name = files.digest().map_err(ProvisionError::files(&solver.executable))?;
    let folder = builds.join(name);
    if !folder.is_dir() {
        let copy = cache.temporary()?;
        for (name, path) in &files.0 {
            fs::copy(path, copy.path().join(name)).map_err(ProvisionError::files(path))?;
        }

        // Another run may have kept the same build meanwhile.
        let moved = fs::rename(copy.path(), &folder);
        moved
            .or_else(|error| if folder.is_dir() { Ok(()) } else { Err(error) })
            .map_err(ProvisionError::files(&folder))?;
    }

    touch(&folder);
    evict(&builds, MOST_BYTES).map_err(ProvisionError::files(&builds))
}

/// The build of this name with the options of `like`, if the cache has it.
pub fn find_build(name: &str, like: &Solver, cache: &Cache) -> Option<Solver> {
    if !name.bytes().all(|it| it.is_ascii_hexdigit()) {
        let named = SolverSpec::parse(name).ok().filter(|it| !it.is_path())?;
        let spec = SolverSpec { options: like.spec.arguments().cloned().collect(), ..named };
        let release = find(&spec, &known_profiles(None, cache).ok()?, cache).ok();
        return release.filter(|it| !it.is_own_build());
    }

    // A program with a fixed path to its libraries would load those of a later build.
    let folder = std::path::absolute(cache.folder.join(BUILDS).join(name)).ok()?;
    let executable = folder.join(PROGRAM);
    if Files::list(&executable, Some(&folder))?.digest().ok()? != name {
        return None;
    }

    touch(&folder);
    let installed =
        Installed { executable, version: like.version.clone(), libraries: vec![folder] };
    Some(Solver::new(like.spec.clone(), like.profile.clone(), installed))
}

/// Notes a use. A cache that cannot be written still serves its builds.
fn touch(folder: &Path) {
    drop(File::open(folder).and_then(|it| it.set_modified(SystemTime::now())));
}

/// Deletes the builds that were used longest ago, until the others take at most so many bytes.
fn evict(builds: &Path, most_bytes: u64) -> io::Result<()> {
    let mut folders = Vec::new();
    for entry in fs::read_dir(builds)? {
        let entry = entry?;
        folders.push((entry.metadata()?.modified()?, entry.path()));
    }
    folders.sort();

    let mut bytes = 0;
    for (_, folder) in folders.iter().rev() {
        let sizes = fs::read_dir(folder)?.map(|file| Ok(file?.metadata()?.len()));
        let size = sizes.sum::<io::Result<u64>>()?;
        if bytes + size <= most_bytes {
            bytes += size;
        } else {
            fs::remove_dir_all(folder)?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn a_build_has_its_own_libraries_and_not_those_of_the_machine() {
        let printed = "\tlinux-vdso.so.1 (0x7ffc)\n\tlibz3.so => /my (old)/libz3.so (0x7f01)\n\
                       \tlibc.so.6 => /lib/libc.so.6 (0x7f02)\n\tlibgone.so => not found\n";

        let libraries: Vec<_> = printed.lines().filter_map(parse_library).collect();
        assert_eq!(libraries, [("libz3.so".to_owned(), "/my (old)/libz3.so".into())]);
    }

    #[test]
    fn the_builds_that_were_used_longest_ago_make_room() {
        let builds = tempfile::tempdir().expect("a folder");
        let names = ["b", "c", "a"];
        for (name, hours) in names.into_iter().zip(1..) {
            let folder = builds.path().join(name);
            fs::create_dir(&folder).expect("a folder");
            fs::write(folder.join(PROGRAM), [0; 10]).expect("a file");

            let used = SystemTime::UNIX_EPOCH + Duration::from_hours(hours);
            File::open(folder).and_then(|it| it.set_modified(used)).expect("a time");
        }

        touch(&builds.path().join("b"));
        evict(builds.path(), 25).expect("a folder");
        assert_eq!(names.map(|it| builds.path().join(it).exists()), [true, false, true]);
    }
}
