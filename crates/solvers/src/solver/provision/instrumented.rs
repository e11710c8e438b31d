//! Builds a Z3 instrumented for coverage from its source distribution, once per machine.
//!
//! Three stages, each of which is skipped when it is done: *configure* (download, unpack,
//! `mk_make.py` or `CMake`, whichever the release has), *compile* (`make`, which continues where it
//! was interrupted; about ten minutes on two cores), and *link*, which is ours, so that a runtime
//! of our own can take the place of the compiler's; linking again when that runtime has changed
//! takes seconds.
//!
//! The recipe keeps what decides line counts (`-O1 --coverage`) and saves time elsewhere: a
//! precompiled header of the standard library (a fifth of the CPU time; the `.gcno` files stay the
//! same), no position-independent code (5%, and a faster start), no debug information.

mod cmake;
mod header;
mod makefile;

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::archive::{self, PackageKind, hash_text};
use super::c_source::{CSource, RUNTIME};
use super::compiler::{self, Compiler};
use super::record::{self, Installed};
use super::requirements::{self, Requirement};
use super::{Cache, ProvisionError, Setup, pypi, tool};
use crate::solver::process::{Command, Scratch};
use crate::solver::profile::{CounterSource, Profile};

/// Changes whenever the recipe does, so that old builds are made anew.
const RECIPE: &str = "1: -O1 --coverage -g0, precompiled standard headers, -no-pie";
/// Object files this much older than the newest were complete when a build was killed.
const UNSURE: Duration = Duration::from_secs(10);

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

    /// The object or source that make says is being compiled, in a line that it prints.
    fn compiled(self, line: &str) -> Option<&str> {
        match self {
            Generator::MkMake => line.starts_with("src/").then_some(line),
            Generator::CMake => cmake::compiled(line),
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
    let earlier = Build::load(&folder).filter(|build| build.state.recipe == RECIPE);
    // A build outlives the machine's default compiler, unless the user asks for another.
    let chosen = Compiler::chosen(setup.interrupt)?;
    if let (None, Some(name)) = (&chosen, compiler::chosen()) {
        setup.tell(&format!("CXX={name} is ignored: it is not a g++ of GCC 12 to 15"));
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
        build.state.compiled = true;
        build.save()?;
        build.clean()?;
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

    /// The folder in which Z3's makefile works. It must stay where it was when compiling began: the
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
            recipe: RECIPE.to_owned(),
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
                makefile::configure(setup, compiler, &core, &work, &folder.join("compat"))?;
            }
            Generator::CMake => cmake::configure(setup, compiler, &core, &work)?,
        }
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
        self.drop_unsure();
        let make = tool::find("make", purpose)?;
        let flags = match self.state.generator {
            Generator::MkMake => makefile::flags(&self.work())?,
            Generator::CMake => cmake::flags(&self.work())?,
        };
        header::precompile(setup, purpose, compiler, &self.work(), &flags)?;
        let inputs = self.link_inputs()?;
        let generator = self.state.generator;
        let targets = match generator {
            Generator::MkMake => inputs.clone(),
            Generator::CMake => vec![cmake::TARGET.to_owned()],
        };
        let command =
            || Command::new(&make).args(targets.iter().map(String::as_str)).in_folder(self.work());
        let planned = match generator {
            Generator::MkMake => {
                // What make would do: one line to echo per source.
                let plan = tool::succeed(command().arg("--dry-run"), purpose, setup.interrupt)?;
                String::from_utf8_lossy(&plan.stdout)
                    .lines()
                    .filter(|line| line.starts_with("echo src/"))
                    .count()
            }
            Generator::CMake => {
                inputs.iter().filter(|input| !self.work().join(input).exists()).count()
            }
        };
        tool::compile(setup, command(), purpose, planned, move |line| generator.compiled(line))
    }

    /// The objects and archives of the `z3` executable, in the order in which they are linked.
    fn link_inputs(&self) -> Result<Vec<String>, ProvisionError> {
        match self.state.generator {
            Generator::MkMake => makefile::link_inputs(&self.work()),
            Generator::CMake => cmake::link_inputs(&self.work()),
        }
    }

    /// Removes objects and archives that a killed compiler may have left incomplete: those written
    /// last.
    fn drop_unsure(&self) {
        let modified = |file: &PathBuf| file.metadata().and_then(|data| data.modified()).ok();
        let objects: Vec<_> = record::files(&self.work())
            .into_iter()
            .filter(|file| has_extension(file, &["o", "a"]))
            .collect();
        let Some(newest) = objects.iter().filter_map(modified).max() else { return };
        for file in &objects {
            if modified(file)
                .is_some_and(|time| newest.duration_since(time).unwrap_or_default() < UNSURE)
            {
                fs::remove_file(file).ok();
            }
        }
    }

    /// Removes what neither linking nor coverage needs: objects that are in archives, make's
    /// stamps, the header.
    fn clean(&self) -> Result<(), ProvisionError> {
        // CMake names objects by way of `..`, so only resolved paths can be compared.
        let resolved = |path: &Path| path.canonicalize().ok();
        let inputs: Vec<_> =
            self.link_inputs()?.iter().map(|input| resolved(&self.work().join(input))).collect();
        for file in record::files(&self.work()) {
            let stamp = has_extension(&file, &["node", "gch"])
                || file.to_string_lossy().ends_with("-pch.gcno");
            // What CMake's makefiles linked with the compiler's own runtime would be taken for
            // ours.
            let linked = file == self.work().join("z3");
            if stamp
                || linked
                || (has_extension(&file, &["o"]) && !inputs.contains(&resolved(&file)))
            {
                fs::remove_file(&file).map_err(ProvisionError::files(&file))?;
            }
        }
        Ok(())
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
            .args(self.link_inputs()?)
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

    #[test]
    fn cleaning_keeps_every_object_that_cmake_links() {
        let folder = tempfile::tempdir().expect("a folder");
        let state = State { generator: Generator::CMake, ..State::default() };
        let build = Build { folder: folder.path().to_owned(), state };
        let files = [
            "src/shell/CMakeFiles/shell.dir/objects1.rsp",
            "src/util/linked.o",
            "src/util/spare.o",
        ];
        let files = files.map(|name| build.work().join(name));
        for file in &files {
            fs::create_dir_all(file.parent().expect("a folder")).expect("room");
            fs::write(file, "../util/linked.o").expect("room");
        }
        build.clean().expect("cleaned");
        assert_eq!(files.map(|file| file.exists()), [true, true, false]);
    }
}
