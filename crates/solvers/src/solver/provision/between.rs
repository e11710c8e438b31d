//! The releases of a solver that the cache has.

use std::collections::BTreeSet;

use super::newest::version_of;
use super::{Cache, find};
use crate::solver::installed::Solver;
use crate::solver::profile::{Profiles, SolverSpec, Version};
use msf_support::storage::rendered::list;

/// Oldest first, with the options of the two. There are none unless the two differ only in their
/// versions or builds.
pub fn installed_between(
    older: &Solver,
    newer: &Solver,
    profiles: &Profiles,
    cache: &Cache,
) -> Vec<Solver> {
    let are_alike = older.is_version_of(newer) && older.spec.options == newer.spec.options;
    let named = [&older.spec, &newer.spec].into_iter().find(|spec| are_alike && !spec.is_path());
    let Some(spec) = named else { return Vec::new() };
    let versions = versions(cache)
        .into_iter()
        .filter(|version| older.version < *version && *version < newer.version);
    versions.filter_map(|version| at(version, spec, profiles, cache)).collect()
}

/// The solver as it is named. If that is not installed and names no version, the newest one that
/// is.
pub fn find_any(spec: &SolverSpec, profiles: &Profiles, cache: &Cache) -> Option<Solver> {
    find(spec, profiles, cache).ok().or_else(|| {
        let versions = spec.version.is_none().then(|| versions(cache))?;
        versions.into_iter().rev().find_map(|version| at(version, spec, profiles, cache))
    })
}

/// The installed releases of the solver of this name, the newest first.
pub fn installed_releases(name: &str, profiles: &Profiles, cache: &Cache) -> Vec<Solver> {
    let spec = SolverSpec { name: name.to_owned(), version: None, options: Vec::new() };
    versions(cache).into_iter().rev().filter_map(|it| at(it, &spec, profiles, cache)).collect()
}

fn at(version: Version, spec: &SolverSpec, profiles: &Profiles, cache: &Cache) -> Option<Solver> {
    find(&SolverSpec { version: Some(version), ..spec.clone() }, profiles, cache).ok()
}

/// Those of all solvers. A folder is named PACKAGE-RELEASE.
fn versions(cache: &Cache) -> BTreeSet<Version> {
    let mut versions = BTreeSet::new();
    for (name, _) in list(&cache.folder().join("packages")) {
        let releases = name.split('-').filter_map(Version::find_in);
        versions.extend(releases.map(|release| version_of(&release)));
    }
    versions
}
