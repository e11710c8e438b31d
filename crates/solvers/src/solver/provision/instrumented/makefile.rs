//! Z3's build by `mk_make.py`: its configuration, and the flags and sources that its makefile
//! names.

use std::collections::BTreeMap;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use super::super::compiler::Compiler;
use super::super::{ProvisionError, Setup, tool};
use crate::solver::process::Command;

/// The configuration, in the folder of the build.
const CONFIG: &str = "config.mk";
/// The makefile, beside it.
const MAKEFILE: &str = "Makefile";
/// What `scripts/mk_util.py` wants of a module that Python 3.12 dropped.
const DISTUTILS: &str = "import sysconfig, platform
def get_python_lib(plat_specific=0, standard_lib=0, prefix=None): return \
                         sysconfig.get_path('purelib')
def get_python_version(): return '.'.join(platform.python_version_tuple()[:2])
";

/// Configures the source in `core` to be built in its folder `build`, and generates the sources
/// that it lacks. `compat` becomes the folder of what Python lacks.
///
/// # Errors
/// When there is no Python, or Z3's script fails.
pub(super) fn configure(
    setup: &Setup<'_>,
    compiler: &Compiler,
    core: &Path,
    compat: &Path,
) -> Result<(), ProvisionError> {
    let distutils = compat.join("distutils");
    let write =
        |path: PathBuf, text: &str| fs::write(&path, text).map_err(ProvisionError::files(&path));
    fs::create_dir_all(&distutils).map_err(ProvisionError::files(&distutils))?;
    write(distutils.join("__init__.py"), "")?;
    write(distutils.join("sysconfig.py"), DISTUTILS)?;
    let command = Command::new(tool::find("python3", "configure Z3")?)
        .arg("scripts/mk_make.py")
        .in_folder(core)
        .env("PYTHONPATH", compat)
        .env("CXX", &compiler.path)
        // The script wants a C compiler, and compiles nothing of `z3` with it.
        .env("CC", &compiler.path)
        .env("CXXFLAGS", format!("--coverage -g0{}", compiler.lenient_flags()))
        .env("LDFLAGS", "--coverage");
    tool::succeed(command, "configure Z3", setup.interrupt).map(drop)
}

/// What the compiler is called with for the sources of `z3`.
pub(super) fn flags(work: &Path) -> Result<Vec<String>, ProvisionError> {
    Ok(adapt(variable(&read(work, CONFIG)?, "CXXFLAGS")))
}

/// The sources of `z3`, as seen from `work`.
///
/// # Errors
/// When the makefile cannot be read, or has no rule for `z3`.
pub(super) fn sources(work: &Path) -> Result<Vec<PathBuf>, ProvisionError> {
    let sources = list_sources(&read(work, MAKEFILE)?);
    if sources.is_empty() {
        let source = io::Error::new(io::ErrorKind::InvalidData, "no rule for the z3 executable");
        return Err(ProvisionError::files(&work.join(MAKEFILE))(source));
    }
    Ok(sources)
}

/// The text of a file of the build's folder.
fn read(work: &Path, file: &str) -> Result<String, ProvisionError> {
    let path = work.join(file);
    fs::read_to_string(&path).map_err(ProvisionError::files(&path))
}

/// Z3's flags, but optimised as little as the counts allow, and not position-independent.
fn adapt(flags: &str) -> Vec<String> {
    let kept = flags.split_whitespace().filter(|it| !["-c", "-fPIC", "-O2", "-O3"].contains(it));
    kept.chain(["-O1", "-fno-pie", "-I../src"]).map(str::to_owned).collect()
}

/// The sources that the rule for `z3` leads to, through its archives and objects.
fn list_sources(makefile: &str) -> Vec<PathBuf> {
    let rules: BTreeMap<&str, &str> =
        makefile.lines().filter_map(|it| it.split_once(':')).collect();
    let needs = |target: &str| rules.get(target).copied().unwrap_or_default().split_whitespace();

    let objects = needs("z3$(EXE_EXT)").flat_map(|input| {
        if input.ends_with("$(LIB_EXT)") { needs(input).collect() } else { vec![input] }
    });
    objects.filter_map(|object| needs(object).next()).map(PathBuf::from).collect()
}

/// The value of a variable; empty if it is not set.
fn variable<'a>(config: &'a str, name: &str) -> &'a str {
    let value = config.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix('='));
    value.unwrap_or_default().trim()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_flags_of_z3s_configuration_are_adapted() {
        assert_eq!(
            adapt("-DNDEBUG --coverage -g0 -c -O3 -D_LINUX_ -fPIC").join(" "),
            "-DNDEBUG --coverage -g0 -D_LINUX_ -O1 -fno-pie -I../src"
        );
    }

    #[test]
    fn a_variable_is_found_by_its_whole_name() {
        assert_eq!(variable("CXX=g++\nCXXFLAGS= -c -O1 \n", "CXXFLAGS"), "-c -O1");
        assert_eq!(variable("CXX=g++\n", "CX"), "");
    }

    #[test]
    fn the_sources_are_those_that_the_executable_is_made_of() {
        let makefile = "z3$(EXE_EXT): main$(OBJ_EXT) api$(LIB_EXT)\n\t@$(LINK)\n\
                        main$(OBJ_EXT): ../src/main.cpp util.h.node\n\
                        api$(LIB_EXT): log$(OBJ_EXT)\nlog$(OBJ_EXT): ../src/log.cpp\n\
                        test$(OBJ_EXT): ../src/test.cpp\n";
        assert_eq!(
            list_sources(makefile),
            ["../src/main.cpp", "../src/log.cpp"].map(PathBuf::from)
        );
        assert!(list_sources("").is_empty());
    }
}
