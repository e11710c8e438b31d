//! Z3's build by `CMake`, for source distributions that have no makefile generator of their own.

use std::collections::BTreeSet;
use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use super::super::compiler::Compiler;
use super::super::pypi;
use super::super::{ProvisionError, Setup, tool};
use crate::solver::process::Command;

/// The release of `CMake`'s Python package that configures; it is fetched so that nothing need be
/// installed.
const CMAKE_RELEASE: &str = "4.4.5";
/// The folder, in the build, of the command `z3`.
const SHELL: &str = "src/shell";

/// The folder, in the build, of what the compiler's library may lack.
const COMPAT: &str = "compat";
/// `<format>` where there is none (GCC before 13), as far as Z3 uses it: each `{}` is the next
/// argument.
const FORMAT: &str = "#pragma once
#if __has_include_next(<format>)
#include_next <format>
#else
#include <sstream>
#include <string>
#include <string_view>
namespace std {
namespace compat {
inline void fill(ostream &out, string_view pattern) { out << pattern; }
template <class First, class... Rest>
void fill(ostream &out, string_view pattern, const First &first, const Rest &...rest) {
  auto place = pattern.find(\"{}\");
  if (place == string_view::npos) return fill(out, pattern);
  out << pattern.substr(0, place) << first;
  fill(out, pattern.substr(place + 2), rest...);
}
}
template <class... Arguments> string format(string_view pattern, const Arguments &...arguments) {
  ostringstream out;
  compat::fill(out, pattern, arguments...);
  return out.str();
}
}
#endif
";

/// Configures the source in `core` to be built in `work`, and generates the sources that it lacks.
pub(super) fn configure(
    setup: &Setup<'_>,
    compiler: &Compiler,
    core: &Path,
    work: &Path,
) -> Result<(), ProvisionError> {
    let purpose = "configure Z3";
    fs::create_dir_all(work).map_err(ProvisionError::files(work))?;
    let cmake = pypi::unpacked(setup, "cmake", CMAKE_RELEASE, false)?.join("cmake/data/bin/cmake");
    // Python's archives come without the right to execute.
    fs::set_permissions(&cmake, fs::Permissions::from_mode(0o755))
        .map_err(ProvisionError::files(&cmake))?;
    let compat = work.join(COMPAT);
    fs::create_dir_all(&compat)
        .and_then(|()| fs::write(compat.join("format"), FORMAT))
        .map_err(ProvisionError::files(&compat))?;
    let lenient = compiler.lenient_flags();
    let compat = msf_support::shell::quote(&compat.display().to_string());
    let flags = format!("--coverage -g0 -fno-pie{lenient} -isystem {compat}");
    let make = tool::find("make", purpose)?;
    let define = |name: &str, value: &dyn std::fmt::Display| format!("-D{name}={value}");
    let mut command = Command::new(cmake)
        .arg("-S")
        .arg(core)
        .arg("-B")
        .arg(work)
        .args(["-G", "Unix Makefiles"])
        .arg(define("CMAKE_MAKE_PROGRAM", &make.display()))
        .arg(define("CMAKE_CXX_COMPILER", &compiler.path.display()))
        .arg(define("CMAKE_CXX_FLAGS", &flags))
        .args([
            "-DCMAKE_BUILD_TYPE=Release",
            "-DCMAKE_CXX_FLAGS_RELEASE=-O1 -DNDEBUG",
            "-DCMAKE_EXE_LINKER_FLAGS=-no-pie",
        ]);
    for off in [
        "BUILD_SHARED_LIBS",
        "Z3_BUILD_TEST_EXECUTABLES",
        "Z3_ENABLE_EXAMPLE_TARGETS",
        "Z3_INCLUDE_GIT_DESCRIBE",
        "Z3_INCLUDE_GIT_HASH",
    ] {
        command = command.arg(define(off, &"OFF"));
    }
    tool::succeed(command, purpose, setup.interrupt)?;

    // A component's target `depend` generates its files, and compiles nothing.
    let mut done = BTreeSet::new();
    for (component, _) in list_objects(work)?.iter().filter_map(|it| it.split_once(".dir/")) {
        if done.insert(component) {
            let command = Command::new(&make)
                .arg(format!("--file={component}.dir/build.make"))
                .arg(format!("{component}.dir/depend"))
                .in_folder(work);
            tool::succeed(command, purpose, setup.interrupt)?;
        }
    }
    Ok(())
}

/// What the compiler is called with for the sources of `z3`. Z3's targets ask for
/// position-independent code whatever the options say.
pub(super) fn flags(work: &Path) -> Result<Vec<String>, ProvisionError> {
    let text = read_of_shell(work, "flags.make")?;
    let values = text.lines().filter_map(|line| line.strip_prefix("CXX_")?.split_once(" = "));
    let flags = values.flat_map(|(_, value)| shlex::Shlex::new(value));
    Ok(flags.filter(|flag| flag != "-fPIC" && flag != "-fPIE").collect())
}

/// The sources of `z3`, as seen from `work`. A generated one lies there, and any other above it.
pub(super) fn sources(work: &Path) -> Result<Vec<PathBuf>, ProvisionError> {
    let locate = |source: PathBuf| {
        if work.join(&source).is_file() { source } else { Path::new("..").join(source) }
    };
    Ok(list_objects(work)?.iter().filter_map(|it| source_of(it)).map(locate).collect())
}

/// The objects that `CMake` would link into `z3`, as seen from `work`.
fn list_objects(work: &Path) -> Result<Vec<String>, ProvisionError> {
    let in_work = |object: &str| match object.strip_prefix("../") {
        Some(other) => format!("src/{other}"),
        None => format!("{SHELL}/{object}"),
    };
    let response = read_of_shell(work, "objects1.rsp")?;
    Ok(response.split_whitespace().filter(|it| it.contains(".dir/")).map(in_work).collect())
}

/// `src/util/mpf.cpp` of `src/util/CMakeFiles/util.dir/mpf.cpp.o`.
fn source_of(object: &str) -> Option<PathBuf> {
    let (folder, rest) = object.split_once("/CMakeFiles/")?;
    let (_, name) = rest.strip_suffix(".o")?.split_once(".dir/")?;
    Some(Path::new(folder).join(name.replace("__/", "../")))
}

fn read_of_shell(work: &Path, name: &str) -> Result<String, ProvisionError> {
    let path = work.join(SHELL).join("CMakeFiles/shell.dir").join(name);
    fs::read_to_string(&path).map_err(ProvisionError::files(&path))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn flags_and_sources_are_read_from_cmakes_files() {
        let folder = tempfile::tempdir().expect("a folder");
        let work = folder.path();
        let shell = work.join("src/shell/CMakeFiles/shell.dir");
        fs::create_dir_all(&shell).expect("room");
        let write = |path: PathBuf, text: &str| fs::write(path, text).expect("room");

        write(
            shell.join("flags.make"),
            "# made\nCXX_DEFINES = -D_A\n\nCXX_FLAGS = -O1 -fPIC -Wall\n",
        );
        assert_eq!(flags(work).expect("flags"), ["-D_A", "-O1", "-Wall"]);

        write(work.join("src/shell/made.cpp"), "");
        write(
            shell.join("objects1.rsp"),
            "CMakeFiles/shell.dir/made.cpp.o ../util/CMakeFiles/util.dir/mpf.cpp.o -lpthread\n",
        );
        let expected = ["src/shell/made.cpp", "../src/util/mpf.cpp"].map(PathBuf::from);
        assert_eq!(sources(work).expect("sources"), expected);
    }
}
