//! Solvers that are a few lines of the shell, for what no real solver does when it is asked to.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::Command;

/// What a solver answers to what it is asked before a run, in the shell.
const PROBED: &str = r#"if grep -q '^(assert (= x "a"))$' "$1"; then
  if grep -q '(distinct x x)' "$1"; then echo unsat; exit; fi
  echo sat
  if grep -q get-model "$1"; then echo '((define-fun x () String "a"))'; fi
  exit
fi"#;

/// As `MULSTRINGFUZZ_CACHE`, this leaves the program no solver but those that a test gives it.
pub(crate) const NO_CACHE: &str = "/dev/null/no-real-solvers";

/// The program, without the real solvers that it would ask about each made-up answer.
pub(crate) fn program_without_real_solvers() -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_mulstringfuzz"));
    command.env("MULSTRINGFUZZ_CACHE", NO_CACHE);
    command
}

pub(crate) fn write_executable(path: &Path, script: &str) {
    fs::write(path, script).expect("a file");
    fs::set_permissions(path, fs::Permissions::from_mode(0o755)).expect("an executable");
}

/// A solver of this name whose answers are lines of the shell, which have the script in `$1`, and
/// its profile. It may write into `folder` and the temporary ones, where tests count its runs.
pub(crate) fn solver_that(folder: &Path, name: &str, does: &str) -> String {
    let program = folder.join(name);
    let version = "if [ \"$1\" = --version ]; then echo Mine 1.2.3; exit; fi";
    write_executable(&program, &format!("#!/bin/sh\n{version}\n{PROBED}\n{does}\n"));
    format!(
        "[[solver]]\nname = \"{name}\"\nversion = \"1.2\"\n\
         source = {{ kind = \"path\", path = \"{}\" }}\nprobe = [\"--version\"]\n\
         dialect = \"smtlib-2.6\"\nwritable = [\"{}\", \"{}\"]\n",
        program.display(),
        folder.display(),
        std::env::temp_dir().display()
    )
}

/// An experiment of one short run, with such solvers named `mine` and `other`.
pub(crate) const EXPERIMENT: &str = r#"
title = "Tiny"
baseline = "only"
compute = ["results"]
settings = { target = "mine", reference = "other", variant = "no-coverage", population = 4, generations = 1, limit = "1s" }
scale.workstation = { repeats = 1, measure-limit = "1s" }
arm = [{ name = "only" }]
"#;
