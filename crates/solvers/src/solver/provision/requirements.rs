//! What a setup needs of the machine. All of it is checked before anything is downloaded or built,
//! so that one command installs whatever is missing.

use std::collections::BTreeSet;

use super::compiler::Compiler;
use super::{ProvisionError, tool};
use crate::solver::gcc::MAJORS;
use crate::solver::process::{Command, Interrupt, find_program};
use crate::solver::profile::{Launcher, Source};

/// Something that the machine must have.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Requirement {
    /// A GCC whose coverage we read.
    Gcc,
    /// Any C compiler by the name `gcc`, with the headers of the C library.
    CCompiler,
    Pip,
    Program(&'static str),
}

impl Requirement {
    /// What it takes to get a solver from this source.
    pub(super) fn of(source: &Source) -> &'static [Requirement] {
        use Requirement::{CCompiler, Gcc, Pip, Program};
        match source {
            Source::Path { .. } => &[],
            Source::Pypi { launcher: Some(Launcher::Boolector | Launcher::Cvc5), .. } => {
                &[Pip, CCompiler]
            }
            Source::Pypi { .. } => &[Pip],
            Source::Debian { .. } => &[Program("apt-get"), Program("dpkg-deb")],
            Source::Instrumented { .. } => &[Pip, Gcc, Program("make"), Program("ar")],
            Source::Crate { .. } => {
                &[Gcc, Program("make"), Program("cargo"), Program("apt-get"), Program("dpkg-deb")]
            }
        }
    }

    /// What to call it and which packages bring it, if it is missing.
    fn missing(self, interrupt: &Interrupt) -> Result<Option<(String, String)>, ProvisionError> {
        let works = |program: &str, arguments: &[&str]| match find_program(program) {
            Ok(path) => {
                let command = Command::new(path).args(arguments.iter().copied()).in_folder("/");
                tool::printed(command, interrupt).map(|printed| printed.is_some())
            }
            Err(_) => Ok(false),
        };
        let named = |name: &str, packages: &str| (name.to_owned(), packages.to_owned());
        Ok(match self {
            Requirement::Gcc if Compiler::find(interrupt)?.is_some() => None,
            Requirement::Gcc => Some(missing_gcc(Compiler::named("g++", interrupt)?.as_ref())),
            Requirement::CCompiler => {
                (!works("gcc", &["-E", "-include", "stdio.h", "-x", "c", "/dev/null"])?)
                    .then(|| named("gcc with the C library's headers", "gcc libc6-dev"))
            }
            Requirement::Pip => (!works("python3", &["-c", "import pip"])?)
                .then(|| named("python3 with pip", tool::packages("python3"))),
            Requirement::Program(name) => {
                find_program(name).is_err().then(|| named(name, tool::packages(name)))
            }
        })
    }
}

/// The name and the package of a supported GCC, on a machine whose `g++` is this one.
fn missing_gcc(default: Option<&Compiler>) -> (String, String) {
    let (first, last) = (*MAJORS.start(), *MAJORS.end());
    match default {
        None => (format!("g++ of GCC {first} to {last}"), "g++".to_owned()),
        // A distribution has the versions next to its own.
        Some(Compiler { major, .. }) => (
            format!("g++ of GCC {first} to {last} (yours is {major}; CXX may name another)"),
            format!("g++-{}", (*major).clamp(first, last)),
        ),
    }
}

/// Checks all that is `required` to `purpose`.
///
/// # Errors
/// [`ProvisionError::MissingProgram`] names everything that is missing.
pub(super) fn check(
    required: &[Requirement],
    purpose: &str,
    interrupt: &Interrupt,
) -> Result<(), ProvisionError> {
    let mut missing = Vec::new();
    for requirement in required.iter().collect::<BTreeSet<_>>() {
        missing.extend(requirement.missing(interrupt)?);
    }
    if missing.is_empty() {
        return Ok(());
    }
    let (programs, packages): (Vec<String>, Vec<String>) = missing.into_iter().unzip();
    let program = if let [one] = &programs[..] {
        one.clone()
    } else {
        format!("missing software ({})", programs.join("; "))
    };
    Err(ProvisionError::MissingProgram {
        program,
        purpose: purpose.to_owned(),
        packages: packages.join(" "),
    })
}

/// The compiler of an instrumented build.
pub(super) fn compiler(purpose: &str, interrupt: &Interrupt) -> Result<Compiler, ProvisionError> {
    if let Some(compiler) = Compiler::find(interrupt)? {
        return Ok(compiler);
    }
    let (program, packages) = missing_gcc(Compiler::named("g++", interrupt)?.as_ref());
    Err(ProvisionError::MissingProgram { program, purpose: purpose.to_owned(), packages })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unsupported_gcc_gets_the_nearest_supported_package() {
        let package = |major| {
            missing_gcc(Some(&Compiler { path: "g++".into(), banner: String::new(), major })).1
        };
        assert_eq!([package(11), package(17), missing_gcc(None).1], ["g++-12", "g++-16", "g++"]);
    }
}
