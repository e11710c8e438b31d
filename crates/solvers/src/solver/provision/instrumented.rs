//! Builds a Z3 instrumented for coverage from its source distribution, once per machine.
//!
//! Three stages, each of which is skipped when it is done: *configure* (download, unpack,
//! `mk_make.py` or `CMake`, whichever the release has), *compile*, which continues where it was
//! interrupted, and *link*. We link ourselves, so that a runtime of our own can take the place of
//! the compiler's; linking again when that runtime has changed takes seconds.
//!
//! The flags that decide line counts are `-O1 --coverage`. Time is saved elsewhere: by unity units,
//! precompiled headers, no position-independent code (5%, and a faster start) and no debug
//! information.

mod cmake;
mod header;
mod makefile;
mod units;

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};

use self::header::Header;
use self::units::{OBJECTS, Sources};
use super::archive::{self, PackageKind, hash_text};
use super::c_source::{CSource, RUNTIME};
use super::compiler::{self, Compiler};
use super::record::{self, Installed};
use super::requirements::{self, Requirement};
use super::{Cache, ProvisionError, Setup, pypi, tool};
use crate::solver::process::{Command, Scratch};
use crate::solver::profile::{CounterSource, Profile};

/// The recipe that compiles many sources as one unit.
const UNITY: &str = "2: -O1 --coverage -g0, unity units, precompiled common headers, -no-pie";
/// The recipe that compiles each source alone. GCC inlines less then, so its lines differ a little,
/// and a run that has counted them goes on only with them.
const SEPARATE: &str = "1: -O1 --coverage -g0, precompiled standard headers, -no-pie";
/// The variable by which users choose between the two, as 1 or 0.
const VARIABLE: &str = "MULSTRINGFUZZ_UNITY";

/// The recipe that the user asks for.
fn chosen_recipe() -> Option<&'static str> {
    match std::env::var(VARIABLE).as_deref() {
        Ok("0") => Some(SEPARATE),
        Ok("1") => Some(UNITY),
        _ => None,
    }
}

/// What makes Z3's makefiles.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
enum Generator {
    /// `scripts/mk_make.py`, in older releases.
    #[default]
    MkMake,
    /// `CMakeLists.txt`, in newer ones.
    CMake,
}

impl Generator {
    /// The one that the source in the folder `core` is configured by; the older if it has both.
    fn of(core: &Path) -> Option<Self> {
        let is_there = |file: &str| core.join(file).is_file();
        match () {
            () if is_there("scripts/mk_make.py") => Some(Generator::MkMake),
            () if is_there("CMakeLists.txt") => Some(Generator::CMake),
            () => None,
        }
    }
}

/// What a build was made of and how far it has come; a build of something else is made anew.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct State {
    recipe: String,
    /// The first line of its `--version`, which ends with the version.
    compiler: String,
    #[serde(default)]
    compiler_path: String,
    package_sha256: String,
    #[serde(default)]
    generator: Generator,
    compiled: bool,
    /// The hash of the runtime that was linked; empty before the first link.
    linked: String,
}

impl State {
    /// Whether this compiler can go on with the build. For linking, one of the same major version
    /// will do.
    fn admits(&self, compiler: &Compiler) -> bool {
        let version = self.compiler.rsplit_once(") ").map_or("", |(_, version)| version);
        self.compiler == compiler.banner
            || (self.compiled && version.starts_with(&format!("{}.", compiler.major)))
    }
}

struct Build {
    folder: PathBuf,
    state: State,
}

fn place(cache: &Cache, package: &str, release: &str) -> PathBuf {
    cache.folder().join("builds").join(format!("{package}-{release}"))
}

/// The finished build, whatever was linked into it.
pub(super) fn find(
    cache: &Cache,
    package: &str,
    release: &str,
    profile: &Profile,
) -> Option<Installed> {
    record::load(&place(cache, package, release), profile)
}

/// Builds, or does what is left of it.
pub(super) fn provide(
    setup: &Setup<'_>,
    package: &str,
    release: &str,
    profile: &Profile,
) -> Result<(), ProvisionError> {
    let purpose = format!("build {package} {release} with coverage");
    let folder = place(setup.cache, package, release);
    let _lock = setup.cache.lock(&format!("{package}-{release}-build"), setup)?;
    let is_there = find(setup.cache, package, release, profile).is_some();
    let shares =
        profile.instrumented.as_ref().is_none_or(|it| it.counters == CounterSource::SharedMemory);
    let wanted = hash_text(&RUNTIME.whole_text());
    // A build stays, whichever recipe made it: stored runs need its lines.
    let earlier = Build::load(&folder)
        .filter(|build| chosen_recipe().is_none_or(|recipe| build.state.recipe == recipe))
        .filter(|build| build.state.compiled || build.work().join(Header::Common.name()).exists());
    // A build outlives the machine's default compiler, unless the user asks for another.
    let chosen = Compiler::chosen(setup.interrupt)?;
    if let (None, Some(name)) = (&chosen, compiler::chosen()) {
        setup.tell(&format!("CXX={name} is ignored: it is not a g++ of GCC 12 to 16"));
    }
    let earlier =
        earlier.filter(|build| chosen.as_ref().is_none_or(|chosen| build.state.admits(chosen)));
    // With the compiler's own runtime there is nothing of ours in it that could be outdated.
    if is_there && earlier.as_ref().is_some_and(|build| !shares || build.state.linked == wanted) {
        return Ok(());
    }
    let own = match earlier.as_ref().filter(|_| chosen.is_none()) {
        Some(Build { state, .. }) => {
            Compiler::named(&state.compiler_path, setup.interrupt)?.filter(|own| state.admits(own))
        }
        None => None,
    };
    let compiler = own.map_or_else(|| requirements::compiler(&purpose, setup.interrupt), Ok)?;
    let mut build = if let Some(build) = earlier.filter(|build| build.state.admits(&compiler)) {
        build
    } else {
        requirements::check(Requirement::of(&profile.source), &purpose, setup.interrupt)?;
        Build::configure(setup, package, release, &folder, &compiler)?
    };
    if !build.state.compiled {
        build.compile(setup, &purpose, &compiler)?;
        build.clean()?;
        build.state.compiled = true;
        build.save()?;
    }
    build.link(setup, &compiler, shares.then_some(RUNTIME), profile)?;
    if shares {
        build.state.linked = wanted;
        build.save()?;
    }
    Ok(())
}

impl Build {
    fn load(folder: &Path) -> Option<Self> {
        let state =
            serde_json::from_str(&fs::read_to_string(folder.join("state.json")).ok()?).ok()?;
        Some(Build { folder: folder.to_owned(), state })
    }

    fn save(&self) -> Result<(), ProvisionError> {
        record::write_json(&self.folder.join("state.json"), &self.state)
    }

    /// The folder in which the compiler works. It must stay where it was when compiling began: the
    /// objects name it.
    fn work(&self) -> PathBuf {
        self.folder.join("core/build")
    }

    /// Downloads, unpacks and configures; replaces what was in `folder`.
    fn configure(
        setup: &Setup<'_>,
        package: &str,
        release: &str,
        folder: &Path,
        compiler: &Compiler,
    ) -> Result<Self, ProvisionError> {
        let download = pypi::download(setup, package, release, PackageKind::Source, false)?;
        setup.tell(&format!(
            "unpacking and configuring {package} {release} for {}",
            compiler.banner
        ));
        let unpacked = setup.cache.temporary()?;
        archive::unpack(setup, &download.file, unpacked.path(), PackageKind::Source)?;
        // The archive holds one folder, named after the package.
        let inner = fs::read_dir(unpacked.path())
            .ok()
            .and_then(|mut entries| entries.find_map(Result::ok))
            .map(|entry| entry.path());
        let found = inner.and_then(|inner| {
            Generator::of(&inner.join("core")).map(|generator| (inner, generator))
        });
        let (inner, generator) = found.ok_or_else(|| ProvisionError::NoExecutable {
            package: format!("{package} {release}"),
            executable: "core/scripts/mk_make.py and no core/CMakeLists.txt".to_owned(),
        })?;
        // Z3's Python package, which stands where the executable is to come.
        let python = inner.join("z3");
        if python.is_dir() {
            fs::remove_dir_all(&python).map_err(ProvisionError::files(&python))?;
        }
        if folder.exists() {
            fs::remove_dir_all(folder).map_err(ProvisionError::files(folder))?;
        }
        setup.cache.make("builds")?;
        fs::rename(&inner, folder).map_err(ProvisionError::files(folder))?;
        let state = State {
            recipe: chosen_recipe().unwrap_or(UNITY).to_owned(),
            compiler: compiler.banner.clone(),
            compiler_path: compiler.path.display().to_string(),
            package_sha256: download.sha256.clone(),
            generator,
            compiled: false,
            linked: String::new(),
        };
        let build = Build { folder: folder.to_owned(), state };
        let (core, work) = (folder.join("core"), build.work());
        match generator {
            Generator::MkMake => {
                makefile::configure(setup, compiler, &core, &folder.join("compat"))?;
            }
            Generator::CMake => cmake::configure(setup, compiler, &core, &work)?,
        }
        header::guard_all(&core)?;
        header::write(&work, &core.join("src"))?;
        build.save()?;
        Ok(build)
    }

    /// Compiles all objects that are not there yet.
    fn compile(
        &self,
        setup: &Setup<'_>,
        purpose: &str,
        compiler: &Compiler,
    ) -> Result<(), ProvisionError> {
        let work = self.work();
        let (flags, mut files) = match self.state.generator {
            Generator::MkMake => (makefile::flags(&work)?, makefile::sources(&work)?),
            Generator::CMake => (cmake::flags(&work)?, cmake::sources(&work)?),
        };
        // Z3 lists them in the file system's order. Ours gives every machine the same units, and
        // so the same lines.
        files.sort_by(|a, b| (a.parent(), a).cmp(&(b.parent(), b)));

        let sources = Sources { compiler, work: &work, flags: &flags, files: &files };
        let shared = (self.state.recipe == UNITY).then_some(Header::Common);
        shared.unwrap_or(Header::Standard).precompile(setup, purpose, &sources)?;
        sources.compile(setup, purpose, shared)
    }

    /// Removes the precompiled header, and all objects and notes that are not the program's.
    fn clean(&self) -> Result<(), ProvisionError> {
        let mut files = record::files(&self.work());
        files.retain(|it| has_extension(it, &["gch", "gcno", "o", "a"]));
        files.retain(|it| !it.starts_with(self.work().join(OBJECTS)));
        files.iter().try_for_each(|it| fs::remove_file(it).map_err(ProvisionError::files(it)))
    }

    /// All objects of the build, and then all its archives.
    fn link_inputs(&self) -> Vec<PathBuf> {
        let mut files = record::files(&self.work());
        files.retain(|it| has_extension(it, &["o", "a"]));
        files.sort_by_key(|it| (has_extension(it, &["a"]), it.clone()));
        files
    }

    /// Links the profile's executable with `runtime` before the compiler's coverage runtime, lays
    /// the `.gcno` files where the profile says they are, and records the result.
    fn link(
        &self,
        setup: &Setup<'_>,
        compiler: &Compiler,
        runtime: Option<CSource<'_>>,
        profile: &Profile,
    ) -> Result<(), ProvisionError> {
        setup.tell("linking");
        let scratch = Scratch::new()?;
        let mut extra = None;
        if let Some(source) = runtime {
            let target = scratch.path().join(source.name).with_extension("o");
            source.compile(&compiler.path, &["-fno-pie", "-c"], &target, setup.interrupt)?;
            extra = Some(target);
        }
        let executable = self.folder.join(&profile.executable);
        let new = executable.with_added_extension("new");
        let command = Command::new(&compiler.path)
            .args(["-no-pie", "-o"])
            .arg(&new)
            .arg("-Wl,--start-group")
            .args(self.link_inputs())
            .arg("-Wl,--end-group")
            .args(extra)
            .args(["-lpthread", "--coverage"])
            .in_folder(self.work());
        tool::succeed(command, "link the instrumented Z3", setup.interrupt)?;
        let notes = self.folder.join("notes");
        fs::set_permissions(&new, fs::Permissions::from_mode(0o755))
            .and_then(|()| fs::rename(&new, &executable))
            .and_then(|()| {
                if notes.is_symlink() {
                    Ok(())
                } else {
                    std::os::unix::fs::symlink("core/build", &notes)
                }
            })
            .map_err(ProvisionError::files(&self.folder))?;
        record::make(&self.folder, profile)
    }
}

fn has_extension(file: &Path, extensions: &[&str]) -> bool {
    file.extension().is_some_and(|extension| extensions.iter().any(|wanted| extension == *wanted))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_compiled_build_is_linked_by_any_compiler_of_its_major_version() {
        let state = |compiled| State {
            compiler: "g++ (Debian 12.2.0-14) 12.2.0".into(),
            compiled,
            ..State::default()
        };
        let gcc = |major| Compiler {
            path: "g++".into(),
            banner: format!("g++ (Other) {major}.4.0"),
            major,
        };
        assert!(
            state(true).admits(&gcc(12))
                && !state(true).admits(&gcc(15))
                && !state(false).admits(&gcc(12))
        );
    }
}
