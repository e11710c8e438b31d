//! Gets solvers: downloads or builds them into the user's cache folder, verifies them, and finds
//! them there again.
//!
//! Every step is idempotent and leaves nothing half-done: a download or an unpacked package is made
//! beside its place and renamed into it, a build continues where it was interrupted, and a solver
//! counts as installed only once it has told its version and solved a small script.

mod archive;
mod c_source;
mod compiler;
mod crates;
mod debian;
mod error;
mod executable;
mod instrumented;
mod kept;
mod launcher;
mod newest;
mod between;
mod preload;
mod probe;
mod pypi;
mod recipe;
mod record;
mod requirements;
mod tool;
mod unpack;

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use super::installed::Solver;
use super::process::{Interrupt, ProcessError, find_program};
use super::profile::{Profile, Profiles, SolverSpec, Source, Version};
pub use between::{find_any, installed_between, installed_releases};
pub use error::ProvisionError;
pub use kept::{find_build, keep_build, name_build};
pub use newest::releases;
pub use newest::{known_profiles, provide_newest};
pub use preload::preload_library;
pub use probe::{probe, self_test};
pub use record::Installed;
pub(super) use record::join;
use requirements::Requirement;

/// How often one that waits for another's setup looks again.
const LOCK_POLL: Duration = Duration::from_millis(200);

/// What a setup is doing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step<'a> {
    /// A new stage, for people.
    Stage(&'a str),
    /// Object file number `done` of `total` is being compiled.
    Object {
        /// Its number, from 1.
        done: usize,
        /// All that have to be compiled.
        total: usize,
        /// Its source file.
        name: &'a str,
    },
}

/// Receives the steps of a setup.
pub type Progress = Arc<dyn Fn(Step<'_>) + Send + Sync>;

#[derive(Clone)]
pub struct Setup<'a> {
    /// The known profiles, with their pinned hashes.
    pub profiles: &'a Profiles,
    /// Where solvers are kept.
    pub cache: &'a Cache,
    /// Receives the steps.
    pub progress: Progress,
    /// Ends the setup early; it can be continued.
    pub interrupt: &'a Interrupt,
    /// Compilers to run at once.
    pub jobs: usize,
}

impl Setup<'_> {
    fn tell(&self, stage: &str) {
        (self.progress)(Step::Stage(stage));
    }

    fn lacks(&self, spec: &SolverSpec) -> bool {
        matches!(find(spec, self.profiles, self.cache), Err(ProvisionError::NotInstalled { .. }))
    }
}

/// The user's folder of solvers.
#[derive(Clone, Debug)]
pub struct Cache {
    folder: PathBuf,
}

impl Cache {
    /// The cache of this user: `$MULSTRINGFUZZ_CACHE`, else `mulstringfuzz` in `$XDG_CACHE_HOME`,
    /// else in `~/.cache`.
    ///
    /// # Errors
    /// When none of the variables, nor `$HOME`, is set.
    pub fn locate() -> Result<Self, ProvisionError> {
        let set = |name: &str| {
            std::env::var_os(name).filter(|value| !value.is_empty()).map(PathBuf::from)
        };
        set("MULSTRINGFUZZ_CACHE")
            .or_else(|| set("XDG_CACHE_HOME").map(|folder| folder.join("mulstringfuzz")))
            .or_else(|| set("HOME").map(|folder| folder.join(".cache/mulstringfuzz")))
            .map(Cache::at)
            .ok_or(ProvisionError::NoCache)
    }

    /// A cache in `folder`, which need not exist.
    pub fn at(folder: impl Into<PathBuf>) -> Self {
        Cache { folder: folder.into() }
    }

    pub fn folder(&self) -> &Path {
        &self.folder
    }

    /// Makes the folder `name` in the cache, and its parents.
    fn make(&self, name: &str) -> Result<PathBuf, ProvisionError> {
        let folder = self.folder.join(name);
        fs::create_dir_all(&folder).map_err(ProvisionError::files(&folder))?;
        Ok(folder)
    }

    /// A folder for unfinished work, in the cache, so that a rename can move it into place.
    fn temporary(&self) -> Result<tempfile::TempDir, ProvisionError> {
        let parent = self.make("unfinished")?;
        tempfile::tempdir_in(&parent).map_err(ProvisionError::files(&parent))
    }

    /// Locks the item `name` against other setups, waiting for them; unlocked when dropped.
    fn lock(&self, name: &str, setup: &Setup<'_>) -> Result<File, ProvisionError> {
        let path = self.make("locks")?.join(format!("{name}.lock"));
        let lock = File::create(&path).map_err(ProvisionError::files(&path))?;
        let mut said = false;
        loop {
            match lock.try_lock() {
                Ok(()) => return Ok(lock),
                Err(fs::TryLockError::WouldBlock) if setup.interrupt.is_set() => {
                    return Err(ProvisionError::Interrupted);
                }
                Err(fs::TryLockError::WouldBlock) => {
                    if !said {
                        setup.tell("waiting for another setup of the same solver");
                        said = true;
                    }
                    std::thread::sleep(LOCK_POLL);
                }
                Err(fs::TryLockError::Error(source)) => {
                    return Err(ProvisionError::files(&path)(source));
                }
            }
        }
    }
}

/// Finds `spec` where [`provide`] put it; downloads and builds nothing.
///
/// # Errors
/// [`ProvisionError::NotInstalled`], or what is wrong with the profile.
pub fn find(
    spec: &SolverSpec,
    profiles: &Profiles,
    cache: &Cache,
) -> Result<Solver, ProvisionError> {
    if spec.is_path() {
        return executable::solver(spec, profiles);
    }
    let (profile, version) = profiles.get(spec)?;
    let missing = || ProvisionError::NotInstalled { spec: spec.to_string() };
    let installed = match &profile.source {
        Source::Path { path } => record::probe(&profile, &search(path)?, Vec::new())?,
        Source::Pypi { package, release, launcher } => {
            let folder = pypi::place(cache, package, &fill(release, &version));
            // An upgrade of this program may bring another launcher, and must not make an installed
            // solver missing.
            let renewed = || {
                let setup = Setup {
                    profiles,
                    cache,
                    progress: Arc::new(|_| {}),
                    interrupt: &Interrupt::new(),
                    jobs: 1,
                };
                record::load(&folder, &profile).is_some()
                    && pypi::provide(&setup, package, &fill(release, &version), *launcher, &profile)
                        .is_ok()
            };
            let is_current = launcher
                .is_none_or(|launcher| launcher::is_current(&folder, launcher) || renewed());
            record::load(&folder, &profile).filter(|_| is_current).ok_or_else(missing)?
        }
        Source::Debian { packages, .. } => {
            record::load(&debian::place(cache, packages, &version), &profile).ok_or_else(missing)?
        }
        Source::Instrumented { package, release } => {
            instrumented::find(cache, package, &fill(release, &version), &profile)
                .ok_or_else(missing)?
        }
        Source::Crate { recipe } if version.as_str() != recipe.version() => {
            return Err(ProvisionError::OneVersion {
                name: profile.name,
                only: recipe.version(),
                asked: version,
            });
        }
        Source::Crate { recipe } => recipe::find(cache, *recipe, &profile).ok_or_else(missing)?,
    };
    check_version(&installed, &version, &profile)?;
    Ok(Solver::new(spec.clone(), profile, installed))
}

/// Finds `spec`, and lets it show that it works, with the options that it is named with.
pub fn find_working(
    spec: &SolverSpec,
    profiles: &Profiles,
    cache: &Cache,
    interrupt: &Interrupt,
) -> Result<Solver, ProvisionError> {
    let solver = find(spec, profiles, cache)?;
    self_test(&solver, interrupt)?;
    Ok(solver)
}

/// Checks that the machine has all that it takes to get those of `specs` that are not there yet.
///
/// # Errors
/// [`ProvisionError::MissingProgram`] names everything that is missing, and the command that
/// installs it.
pub fn check_requirements(specs: &[SolverSpec], setup: &Setup<'_>) -> Result<(), ProvisionError> {
    let (mut names, mut required) = (Vec::new(), Vec::new());
    for spec in specs {
        if setup.lacks(spec)
            && let Ok((profile, _)) = setup.profiles.get(spec)
        {
            names.push(spec.to_string());
            required.extend_from_slice(Requirement::of(&profile.source));
        }
    }
    requirements::check(&required, &format!("set up {}", names.join(", ")), setup.interrupt)
}

/// Gets `spec`: finds it, or downloads or builds it, and checks that it works.
///
/// # Errors
/// When it cannot be got, is not what it should be, or does not work; when the user interrupts.
pub fn provide(spec: &SolverSpec, setup: &Setup<'_>) -> Result<Solver, ProvisionError> {
    // An executable of the user's is there, or is not.
    if spec.is_path() {
        return find_working(spec, setup.profiles, setup.cache, setup.interrupt);
    }
    check_requirements(std::slice::from_ref(spec), setup)?;
    let (profile, version) = setup.profiles.get(spec)?;
    match &profile.source {
        // Cheap when nothing is left to do, and relinks when the extra objects have changed.
        Source::Instrumented { package, release } => {
            instrumented::provide(setup, package, &fill(release, &version), &profile)?;
        }
        Source::Crate { recipe } if version.as_str() == recipe.version() => {
            recipe::provide(setup, *recipe, &profile)?;
        }
        Source::Pypi { package, release, launcher } if setup.lacks(spec) => {
            pypi::provide(setup, package, &fill(release, &version), *launcher, &profile)?;
        }
        Source::Debian { packages, .. } if setup.lacks(spec) => {
            debian::provide(setup, packages, &version, &profile)?;
        }
        _ => {}
    }

    find_working(spec, setup.profiles, setup.cache, setup.interrupt)
}

/// The release of a package for `version`: the template filled in. A version of more parts than the
/// template's default (`4.5.1.0.post2`) is a release already.
fn fill(release: &str, version: &Version) -> String {
    const PARTS_OF_A_VERSION: usize = 3;
    if version.part_count() > PARTS_OF_A_VERSION {
        version.to_string()
    } else {
        release.replace("{version}", version.as_str())
    }
}

/// A user's executable: a path, or a name to look up.
fn search(path: &Path) -> Result<PathBuf, ProcessError> {
    match path.to_str() {
        Some(name) if path.components().count() == 1 => find_program(name),
        _ => Ok(path.to_owned()),
    }
}

fn check_version(
    installed: &Installed,
    wanted: &Version,
    profile: &Profile,
) -> Result<(), ProvisionError> {
    if installed.version.agrees_with(wanted) {
        return Ok(());
    }
    Err(ProvisionError::WrongVersion {
        executable: profile.name.clone(),
        expected: wanted.to_string(),
        actual: installed.version.to_string(),
    })
}

#[cfg(test)]
mod tests;
