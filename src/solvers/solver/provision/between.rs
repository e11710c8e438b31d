//! The releases between two versions of a solver that the cache has.

use std::collections::BTreeSet;
use std::fs;

use super::newest::version_of;
use super::{Cache, find};
use crate::solvers::solver::installed::Solver;
use crate::solvers::solver::profile::{Profiles, SolverSpec, Version};

/// Oldest first, with the options of the two. There are none unless the two differ only in their versions or builds.
pub(crate) fn installed_between(older: &Solver, newer: &Solver, profiles: &Profiles, cache: &Cache) -> Vec<Solver> {
    let are_alike = older.profile.family() == newer.profile.family() && older.spec.options == newer.spec.options;
    let named = [&older.spec, &newer.spec].into_iter().find(|spec| are_alike && !spec.is_path());
    let Some(spec) = named else { return Vec::new() };
    // A folder is named PACKAGE-RELEASE. `find` says whether a release is one of this solver.
    let mut versions = BTreeSet::<Version>::new();
    for folder in fs::read_dir(cache.folder().join("packages")).into_iter().flatten().flatten() {
        let name = folder.file_name().to_string_lossy().into_owned();
        versions.extend(name.split('-').filter_map(Version::find_in).map(|release| version_of(&release)));
    }
    let versions = versions.into_iter().filter(|version| older.version < *version && *version < newer.version);
    let specs = versions.map(|version| SolverSpec { version: Some(version), ..spec.clone() });
    specs.filter_map(|spec| find(&spec, profiles, cache).ok()).collect()
}
