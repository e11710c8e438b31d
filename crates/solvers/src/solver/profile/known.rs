//! The profiles that are known: those that are built in, and those of a user's files.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};

use super::{Profile, SolverSpec, Version, inherit};

const BUILT_IN: &str = include_str!("../profiles.toml");

/// The SHA-256 that a download must have.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Pin {
    pub package: String,
    /// Its version.
    pub release: String,
    /// `wheel` or `source`.
    pub kind: String,
    /// The hash, in lower-case hexadecimal.
    pub sha256: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ProfileFile {
    #[serde(default)]
    solver: Vec<toml::Spanned<toml::Table>>,
    #[serde(default)]
    pin: Vec<Pin>,
}

#[derive(Clone, Debug)]
pub struct Profiles {
    by_name: BTreeMap<String, Profile>,
    pins: Vec<Pin>,
}

impl Profiles {
    /// The built-in profiles.
    ///
    /// # Panics
    /// Never: a test parses them.
    pub fn built_in() -> Self {
        let mut profiles = Profiles { by_name: BTreeMap::new(), pins: Vec::new() };
        profiles
            .add(BUILT_IN, Path::new("profiles.toml"))
            .expect("the built-in profiles are valid");
        profiles
    }

    /// The built-in profiles, and those of a user's file if there is one.
    pub fn with_file(path: Option<&Path>) -> Result<Self, ProfileError> {
        let mut profiles = Profiles::built_in();
        if let Some(path) = path {
            profiles.add_file(path)?;
        }
        Ok(profiles)
    }

    /// Adds the profiles of the file at `path`; one of a known name replaces it, and one may be
    /// `like` a known one.
    pub fn add_file(&mut self, path: &Path) -> Result<(), ProfileError> {
        let unreadable = |source| ProfileError::Unreadable { path: path.to_owned(), source };
        let text = msf_smt::text::read_settings(path).map_err(unreadable)?;
        self.add(&text, &std::path::absolute(path).map_err(unreadable)?)
    }

    fn add(&mut self, text: &str, path: &Path) -> Result<(), ProfileError> {
        let file: ProfileFile = toml::from_str(text).map_err(|source| ProfileError::Invalid {
            path: path.to_owned(),
            source: Box::new(source),
        })?;
        self.pins.extend(file.pin);
        for table in file.solver {
            let line = 1 + text[..table.span().start.min(text.len())].matches('\n').count();
            let refused =
                |reason| ProfileError::NotAProfile { path: path.to_owned(), line, reason };
            let mut profile =
                inherit::profile(table.into_inner(), &self.by_name).map_err(refused)?;
            if profile.crashes.iter().any(|message| message.trim().is_empty()) {
                let reason = format!(
                    "an empty message in `crashes` of {} would make every answer a crash",
                    profile.name
                );
                return Err(refused(reason));
            }
            // Solvers are started in a folder of their own, where a path as the user wrote it would
            // mean nothing.
            let folder = path.parent().unwrap_or(Path::new(""));
            profile.source.anchor(folder);
            profile
                .since
                .iter_mut()
                .filter_map(|change| change.source.as_mut())
                .for_each(|it| it.anchor(folder));
            for writable in &mut profile.writable {
                *writable = folder.join(&*writable);
            }
            if let Some(missing) = profile.writable.iter().find(|it| !it.is_dir()) {
                let reason = format!(
                    "solver {}: {} in `writable` is no folder: make it, or take it off the list",
                    profile.name,
                    missing.display()
                );
                return Err(refused(reason));
            }
            self.by_name.insert(profile.name.clone(), profile);
        }
        Ok(())
    }

    /// The profile of `spec` at its version, or at the default version, and that version; of an
    /// executable that is named by its path, those of what it is said to be like.
    pub fn get(&self, spec: &SolverSpec) -> Result<(Profile, Version), ProfileError> {
        if let Ok(Some(known)) = spec.likeness() {
            return self.get(&known);
        }
        let profile = self.by_name.get(&spec.name).ok_or_else(|| ProfileError::UnknownSolver {
            name: spec.name.clone(),
            known: self.by_name.keys().cloned().collect::<Vec<_>>().join(", "),
        })?;
        let version = spec.version.clone().unwrap_or_else(|| profile.version.clone());
        if let Some(change) = profile.since.iter().find(|it| it.gone && it.version <= version) {
            return Err(ProfileError::Gone {
                name: spec.name.clone(),
                since: change.version.clone(),
            });
        }
        Ok((profile.at(&version), version))
    }

    /// Gives each profile that follows a package's releases the newest version that is known.
    pub(in crate::solver) fn follow(&mut self, newest: impl Fn(&str) -> Option<Version>) {
        for profile in self.by_name.values_mut() {
            if let Some(version) = profile.follows.as_deref().and_then(&newest) {
                profile.version = version;
            }
        }
    }

    /// The package whose newest release `spec` means.
    pub(in crate::solver) fn followed(&self, spec: &SolverSpec) -> Option<&str> {
        self.by_name.get(&spec.name).filter(|_| spec.version.is_none())?.follows.as_deref()
    }

    /// All profiles, by name.
    pub fn iter(&self) -> impl Iterator<Item = &Profile> {
        self.by_name.values()
    }

    /// The pinned hash of a download.
    pub fn pin(&self, package: &str, release: &str, kind: &str) -> Option<&str> {
        let found = self
            .pins
            .iter()
            .rev()
            .find(|pin| (&*pin.package, &*pin.release, &*pin.kind) == (package, release, kind));
        found.map(|pin| pin.sha256.as_str())
    }
}

/// What is wrong with a profile, or with a name of one.
#[derive(Debug, thiserror::Error)]
pub enum ProfileError {
    #[error("cannot read {}: {source}", path.display())]
    Unreadable { path: PathBuf, source: std::io::Error },
    #[error("{} is not a file of solver profiles: {source}", path.display())]
    Invalid { path: PathBuf, source: Box<toml::de::Error> },
    #[error("{}:{line}: {reason}", path.display())]
    NotAProfile {
        path: PathBuf,
        /// The line at which the profile begins.
        line: usize,
        reason: String,
    },
    #[error(
        "no solver named {name}; known: {known}; an executable of your own is named by its path, \
         such as ./{name}, or described in a file that --profiles names"
    )]
    UnknownSolver { name: String, known: String },
    #[error(
        "releases from {since} on no longer have {name}; name an earlier one, or another solver"
    )]
    Gone { name: String, since: Version },
}

#[cfg(test)]
mod tests {
    use super::*;
    use msf_smt::smtlib::dialect::Dialect;

    #[test]
    fn the_built_in_profiles_parse_and_name_the_papers_solvers() {
        let profiles = Profiles::built_in();
        let names: Vec<_> = profiles.iter().map(|profile| profile.name.as_str()).collect();
        assert_eq!(
            names,
            [
                "bitwuzla",
                "bitwuzla-gcov",
                "boolector",
                "boolector-gcov",
                "cvc4",
                "cvc5",
                "yices",
                "yices-gcov",
                "z3",
                "z3-gcov",
                "z3seq",
                "z3seq-gcov",
                "z3str3",
                "z3str3-gcov",
                "z3str3-libgcov"
            ]
        );
        let (target, at) =
            profiles.get(&SolverSpec::parse("z3str3").expect("spec")).expect("profile");
        assert_eq!((at.as_str(), target.dialect), ("4.8.10", Dialect::SmtLib25));
        let rejects = |name: &str| target.rejects.values().flatten().any(|it| it == name);
        assert!(rejects("str.replace_all") && !rejects("str.replace"));
        assert!(
            profiles
                .pin("z3-solver", "4.8.10.0", "source")
                .is_some_and(|hash| hash.starts_with("cd022a66"))
        );
        assert_eq!(profiles.pin("z3-solver", "4.8.5.0", "wheel"), None);
    }

    #[test]
    fn a_users_file_adds_and_replaces_profiles_and_its_errors_are_located() {
        let folder = tempfile::tempdir().expect("folder");
        let file = folder.path().join("profiles.toml");
        let text = "[[solver]]\nname = \"mine\"\nversion = \"1.0\"\n\
                    source = { kind = \"path\", path = \"/opt/mine\" }\nprobe = [\"--version\"]\n\
                    dialect = \"smtlib-2.6\"\n";
        std::fs::write(&file, text).expect("write");
        let mut profiles = Profiles::built_in();
        profiles.add_file(&file).expect("profiles");
        assert!(profiles.get(&SolverSpec::parse("mine").expect("spec")).is_ok());
        std::fs::write(&file, text.replace("probe", "prob")).expect("write");
        let error = profiles.add_file(&file).expect_err("unknown field");
        assert!(error.to_string().contains("prob"), "{error}");
        let unknown =
            profiles.get(&SolverSpec::parse("z4").expect("spec")).expect_err("unknown solver");
        assert!(unknown.to_string().contains("z3str3"), "{unknown}");
    }

    #[test]
    fn a_release_that_has_lost_a_solver_is_refused_under_its_name() {
        let get = |name: &str| Profiles::built_in().get(&name.parse().expect("a spec")).map(drop);

        for name in ["z3str3@4.15.3", "z3str3-gcov@5.5.0"] {
            std::assert_matches!(get(name), Err(ProfileError::Gone { .. }), "{name}");
        }
        for name in ["z3str3@4.15.1", "z3seq@5.5.0", "z3@5.5.0"] {
            assert!(get(name).is_ok(), "{name}");
        }
    }
}
