//! Z3's build by `mk_make.py`: its configuration, and its makefile as far as our build reads and
//! changes it.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use super::super::compiler::Compiler;
use super::super::{ProvisionError, Setup, tool};
use super::header;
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

/// Configures the source in `core` to be built in `work`, its `build` folder, and adapts the flags.
/// `compat` becomes the folder of what Python lacks.
///
/// # Errors
/// When there is no Python, or Z3's script fails.
pub(super) fn configure(
    setup: &Setup<'_>,
    compiler: &Compiler,
    core: &Path,
    work: &Path,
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
    tool::succeed(command, "configure Z3", setup.interrupt)?;
    header::write(work)?;
    write(work.join(CONFIG), &adapt(&read(work, CONFIG)?, &header::path(work)))
}

/// What the compiler is called with for the sources of `z3`.
pub(super) fn flags(work: &Path) -> Result<String, ProvisionError> {
    Ok(variable(&read(work, CONFIG)?, "CXXFLAGS").to_owned())
}

/// The objects and archives of `z3`, relative to the build's folder, in the order in which they are
/// linked.
///
/// # Errors
/// When the makefile cannot be read, or has no rule for `z3`.
pub(super) fn link_inputs(work: &Path) -> Result<Vec<String>, ProvisionError> {
    let inputs = inputs(&read(work, MAKEFILE)?);
    if inputs.is_empty() {
        let source = io::Error::new(io::ErrorKind::InvalidData, "no rule for the z3 executable");
        return Err(ProvisionError::files(&work.join(MAKEFILE))(source));
    }
    Ok(inputs)
}

/// The text of a file of the build's folder.
fn read(work: &Path, file: &str) -> Result<String, ProvisionError> {
    let path = work.join(file);
    fs::read_to_string(&path).map_err(ProvisionError::files(&path))
}

/// Z3's `config.mk` with our flags: optimised as little as the counts allow, not
/// position-independent, with the standard headers included first.
fn adapt(config: &str, header: &Path) -> String {
    let adapted = config.lines().map(|line| {
        if line.starts_with("CXXFLAGS=") || line.starts_with("CFLAGS=") {
            let flags: Vec<_> = line
                .split(' ')
                .filter(|flag| *flag != "-fPIC")
                .map(|flag| if matches!(flag, "-O2" | "-O3") { "-O1" } else { flag })
                .collect();
            let flags = flags.join(" ");
            // The C flags serve nothing that we build.
            if line.starts_with("CXX") {
                format!("{flags} -fno-pie -include {}\n", header.display())
            } else {
                format!("{flags}\n")
            }
        } else {
            format!("{line}\n")
        }
    });
    adapted.collect()
}

/// The prerequisites of the `z3` rule in Z3's makefile.
fn inputs(makefile: &str) -> Vec<String> {
    let rule = makefile.lines().find_map(|line| line.strip_prefix("z3$(EXE_EXT):"));
    let inputs = rule.unwrap_or_default().split_whitespace();
    inputs.map(|input| input.replace("$(OBJ_EXT)", ".o").replace("$(LIB_EXT)", ".a")).collect()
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
        let config = "CXX=g++\nCXXFLAGS= -DNDEBUG --coverage -g0 -c -O3 -D_LINUX_ -fPIC\nAR=ar\n";
        let expected = "CXX=g++\n\
                        CXXFLAGS= -DNDEBUG --coverage -g0 -c -O1 -D_LINUX_ -fno-pie -include \
                        /b/standard.h\nAR=ar\n";
        assert_eq!(adapt(config, Path::new("/b/standard.h")), expected);
    }

    #[test]
    fn a_variable_is_found_by_its_whole_name() {
        assert_eq!(variable("CXX=g++\nCXXFLAGS= -c -O1 \n", "CXXFLAGS"), "-c -O1");
        assert_eq!(variable("CXX=g++\n", "CX"), "");
    }

    #[test]
    fn the_inputs_of_the_link_come_from_the_makefiles_rule() {
        let makefile = "all: x\nz3$(EXE_EXT): shell/main$(OBJ_EXT) api/api$(LIB_EXT)\n\t@$(LINK)\n\
                        z3_tptp$(EXE_EXT): y\n";
        assert_eq!(inputs(makefile), ["shell/main.o", "api/api.a"]);
        assert!(inputs("").is_empty());
    }
}
