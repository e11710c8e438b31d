//! Builds a solver that is instrumented for coverage from the source that a crate carries, by a
//! makefile of ours (`gcov-tools/recipes/`). The libraries that it needs are unpacked from Debian's
//! packages: nothing is installed.

use std::fs;
use std::path::{Path, PathBuf};

use super::archive::{self, hash_text};
use super::c_source::RUNTIME;
use super::compiler::Compiler;
use super::record::{self, Installed};
use super::requirements::{self, Requirement};
use super::{Cache, ProvisionError, Setup, crates, debian, tool};
use crate::solver::process::Command;
use crate::solver::profile::{Profile, Recipe};

/// What every makefile includes.
const RULES: &str = include_str!("../../../gcov-tools/recipes/rules.mk");
/// What [`RULES`] prints before the name of each source that it compiles.
const COMPILING: &str = "compiling ";
/// The file with the hash of all that a build is made of: a build of anything else is made anew.
const MADE_OF: &str = "made-of";

/// What a recipe needs.
#[derive(Debug)]
struct Ingredients {
    makefile: &'static str,
    /// Names and versions, the solver's own crate first.
    crates: &'static [(&'static str, &'static str)],
    debian: &'static [&'static str],
}

fn ingredients(recipe: Recipe) -> Ingredients {
    match recipe {
        Recipe::Bitwuzla => Ingredients {
            makefile: include_str!("../../../gcov-tools/recipes/bitwuzla.mk"),
            crates: &[("bitwuzla-sys", "0.8.0")],
            debian: &["libcadical-dev", "libsymfpu-dev", "libgmp-dev"],
        },
        Recipe::Boolector => Ingredients {
            makefile: include_str!("../../../gcov-tools/recipes/boolector.mk"),
            crates: &[("boolector-sys", "0.7.2"), ("btor2tools-sys", "1.1.0")],
            debian: &["libcadical-dev"],
        },
        Recipe::Yices => Ingredients {
            makefile: include_str!("../../../gcov-tools/recipes/yices.mk"),
            crates: &[("yices2-sys", "2.6.4")],
            debian: &["libgmp-dev"],
        },
    }
}

fn place(cache: &Cache, recipe: Recipe) -> PathBuf {
    let (name, version) = ingredients(recipe).crates[0];
    cache.folder().join("builds").join(format!("{name}-{version}"))
}

/// The finished build.
pub(super) fn find(cache: &Cache, recipe: Recipe, profile: &Profile) -> Option<Installed> {
    record::load(&place(cache, recipe), profile)
}

/// Builds, or does what is left of it.
pub(super) fn provide(
    setup: &Setup<'_>,
    recipe: Recipe,
    profile: &Profile,
) -> Result<(), ProvisionError> {
    let purpose = format!("build {}", profile.name);
    let (ingredients, folder) = (ingredients(recipe), place(setup.cache, recipe));
    let _lock = setup.cache.lock(&format!("{}-build", ingredients.crates[0].0), setup)?;
    let compiler = requirements::compiler(&purpose, setup.interrupt)?;
    let made_of = hash_text(&format!(
        "{ingredients:?}\n{RULES}\n{}\n{}",
        RUNTIME.whole_text(),
        compiler.banner
    ));
    if !fs::read_to_string(folder.join(MADE_OF)).is_ok_and(|text| text == made_of) {
        requirements::check(Requirement::of(&profile.source), &purpose, setup.interrupt)?;
        ingredients.lay_out(setup, &compiler, &folder)?;
        record::write_whole(&folder.join(MADE_OF), &made_of)?;
    }
    if find(setup.cache, recipe, profile).is_some() {
        return Ok(());
    }
    let make = tool::find("make", &purpose)?;
    let variables =
        [format!("VERSION={}", recipe.version()), format!("CXX={}", compiler.path.display())];
    let command = || Command::new(&make).args(&variables).in_folder(&folder);
    let plan = tool::succeed(command().arg("--dry-run"), &purpose, setup.interrupt)?;
    let planned = plan.stdout_text().matches(COMPILING).count();
    tool::compile(setup, command(), &purpose, planned, |line| line.strip_prefix(COMPILING))?;
    record::make(&folder, profile)
}

impl Ingredients {
    /// Replaces what is in `folder` by all that the makefile expects there.
    fn lay_out(
        &self,
        setup: &Setup<'_>,
        compiler: &Compiler,
        folder: &Path,
    ) -> Result<(), ProvisionError> {
        let new = setup.cache.temporary()?;
        for (name, version) in self.crates {
            crates::unpack(setup, name, version, new.path())?;
        }
        setup.tell(&format!("downloading {}", self.debian.join(", ")));
        let packages: Vec<String> = self.debian.iter().map(ToString::to_string).collect();
        debian::download_and_unpack(setup, &packages, &new.path().join("debian"))?;
        let runtime = new.path().join("runtime.o");
        RUNTIME.compile(&compiler.path, &["-fno-pie", "-c"], &runtime, setup.interrupt)?;
        record::write_whole(&new.path().join("rules.mk"), RULES)?;
        record::write_whole(&new.path().join("Makefile"), self.makefile)?;
        if folder.exists() {
            fs::remove_dir_all(folder).map_err(ProvisionError::files(folder))?;
        }
        setup.cache.make("builds")?;
        archive::move_into_place(new, folder)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::solver::profile::{Profiles, Source};

    #[test]
    fn every_crate_is_pinned_and_every_profile_names_the_version_in_it() {
        let profiles = Profiles::built_in();
        for name in ["bitwuzla-gcov", "boolector-gcov", "yices-gcov"] {
            let (profile, version) =
                profiles.get(&name.parse().expect("a name")).expect("a profile");
            let Source::Crate { recipe } = profile.source else { panic!("{name} has no recipe") };
            assert_eq!(version.as_str(), recipe.version());
            for (name, version) in ingredients(recipe).crates {
                assert!(profiles.pin(name, version, crates::KIND).is_some(), "{name}");
            }
        }
    }

    #[test]
    fn another_version_is_refused_with_the_name_of_the_one_that_there_is() {
        let spec = "bitwuzla-gcov@0.10.0".parse().expect("a name");
        let error = super::super::find(&spec, &Profiles::built_in(), &Cache::at("none"))
            .expect_err("no such source");
        assert_eq!(
            error.to_string(),
            "bitwuzla-gcov can only be built in version 0.8.0, not 0.10.0"
        );
    }
}
