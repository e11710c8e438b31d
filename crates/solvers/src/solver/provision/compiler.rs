//! The compiler of instrumented builds: a GCC whose coverage we read.

use std::path::PathBuf;

use super::{ProvisionError, tool};
use crate::solver::gcc::MAJORS;
use crate::solver::process::{Command, Interrupt, find_program};

/// The variable by which users choose the compiler, as in any build.
const VARIABLE: &str = "CXX";

/// A C++ compiler. It compiles our C too.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Compiler {
    pub(super) path: PathBuf,
    /// The first line of its `--version`: a build is of one compiler.
    pub(super) banner: String,
    pub(super) major: u32,
}

impl Compiler {
    /// The first supported one of `$CXX`, `g++`, and `g++-16` down to `g++-12`.
    pub(super) fn find(interrupt: &Interrupt) -> Result<Option<Self>, ProvisionError> {
        let versioned = MAJORS.rev().map(|major| format!("g++-{major}"));
        Self::first_of(chosen().into_iter().chain(["g++".to_owned()]).chain(versioned), interrupt)
    }

    /// The one that `$CXX` names, if it is supported.
    pub(super) fn chosen(interrupt: &Interrupt) -> Result<Option<Self>, ProvisionError> {
        Self::first_of(chosen(), interrupt)
    }

    fn first_of(
        names: impl IntoIterator<Item = String>,
        interrupt: &Interrupt,
    ) -> Result<Option<Self>, ProvisionError> {
        for name in names {
            if let Some(compiler) =
                Self::named(&name, interrupt)?.filter(|found| MAJORS.contains(&found.major))
            {
                return Ok(Some(compiler));
            }
        }
        Ok(None)
    }

    /// The GCC of this name or path, whatever its version; none if it is missing, broken or another
    /// compiler.
    pub(super) fn named(name: &str, interrupt: &Interrupt) -> Result<Option<Self>, ProvisionError> {
        // Builds run in other folders.
        let path = if name.contains('/') {
            std::path::absolute(name).ok()
        } else {
            find_program(name).ok()
        };
        let Some(path) = path else { return Ok(None) };
        let ask = |arguments: &[&str]| {
            tool::printed(Command::new(&path).args(arguments.iter().copied()), interrupt)
        };
        let macros = ask(&["-x", "c++", "-dM", "-E", "/dev/null"])?;
        let Some(major) = macros.as_deref().and_then(major_of) else { return Ok(None) };
        let banner =
            ask(&["--version"])?.unwrap_or_default().lines().next().unwrap_or_default().to_owned();
        Ok(Some(Compiler { path, banner, major }))
    }

    /// What lets it compile Z3's older sources. GCC 15 checks templates that nobody instantiates,
    /// and some of Z3's are wrong.
    pub(super) fn lenient_flags(&self) -> &'static str {
        if self.major >= 15 { " -Wno-template-body" } else { "" }
    }
}

/// What `$CXX` says.
pub(super) fn chosen() -> Option<String> {
    std::env::var(VARIABLE).ok().filter(|name| !name.is_empty())
}

/// GCC's major version, from the macros that a compiler defines. Clang defines GCC's too.
fn major_of(macros: &str) -> Option<u32> {
    let major = macros.lines().find_map(|line| line.strip_prefix("#define __GNUC__ "))?;
    major.trim().parse().ok().filter(|_| !macros.contains("__clang__"))
}

#[cfg(test)]
mod tests {
    use super::super::tests::executable;
    use super::*;

    #[test]
    fn the_first_gcc_of_a_supported_version_is_taken() {
        let folder = tempfile::tempdir().expect("a folder");
        let compiler = |name: &str, macros: &str| {
            let script =
                format!("if [ $1 = --version ]; then echo {name}; else printf '{macros}'; fi");
            executable(folder.path(), name, &script).display().to_string()
        };
        let names = [
            "no-such-compiler".to_owned(),
            compiler("clang", "#define __GNUC__ 13\\n#define __clang__ 1\\n"),
            compiler("old", "#define __GNUC__ 11\\n"),
            compiler("new", "#define __GNUC__ 17\\n"),
            compiler("good", "#define __GNUC_MINOR__ 2\\n#define __GNUC__ 14\\n"),
        ];
        let first_of = |names: &[String]| {
            Compiler::first_of(names.to_vec(), &Interrupt::new()).expect("no interrupt")
        };
        let found = first_of(&names).expect("the last is supported");
        assert_eq!((found.banner.as_str(), found.major), ("good", 14));
        assert_eq!(first_of(&names[..4]), None);
    }
}
