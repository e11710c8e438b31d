//! Runs the programs that a setup needs, with errors that say what to install or what went wrong.

use std::path::PathBuf;
use std::sync::Arc;

use super::{ProvisionError, Setup, Step};
use crate::solver::process::{Command, Exit, Interrupt, Limits, Run, Stopped, find_program, run};

/// Seconds after which a tool is taken to hang: above any build on a slow machine.
const PATIENCE_SECONDS: f64 = 4.0 * 3600.0;
/// Bytes of a failed tool's output that an error quotes, from its end.
const QUOTED_BYTES: usize = 1500;

/// The Debian packages that bring a program, where they have another name.
const PACKAGES: &[(&str, &str)] = &[
    ("python3", "python3 python3-pip"),
    ("ar", "binutils"),
    ("apt-get", "apt"),
    ("dpkg-deb", "dpkg"),
];

/// The Debian packages that bring `program`.
pub(super) fn packages(program: &str) -> &str {
    PACKAGES.iter().find(|(name, _)| *name == program).map_or(program, |(_, packages)| packages)
}

/// The path of `program`, which is needed to `purpose`.
pub(super) fn find(program: &str, purpose: &str) -> Result<PathBuf, ProvisionError> {
    find_program(program).map_err(|_| ProvisionError::MissingProgram {
        program: program.to_owned(),
        purpose: purpose.to_owned(),
        packages: packages(program).to_owned(),
    })
}

/// A command of Python, for absolute paths. It starts outside the user's working folder, because it
/// would import modules from there, and those files may be anybody's.
pub(super) fn python(purpose: &str) -> Result<Command, ProvisionError> {
    Ok(Command::new(find("python3", purpose)?).in_folder("/"))
}

/// Python's installer, which is needed to `purpose`.
pub(super) fn pip(purpose: &str) -> Result<Command, ProvisionError> {
    // We install nothing, so a user's demand for a virtual environment does not apply.
    let python =
        python(purpose)?.env("PIP_REQUIRE_VIRTUALENV", "false").env("PIP_REQUIRE_VENV", "false");
    Ok(python.args(["-m", "pip", "--disable-pip-version-check"]))
}

/// Runs `command`, which is to `purpose`, and returns its run if it succeeded.
pub(super) fn succeed(
    command: Command,
    purpose: &str,
    interrupt: &Interrupt,
) -> Result<Run, ProvisionError> {
    check(attempt(command, interrupt)?, purpose)
}

/// Runs `command`, which may fail.
pub(super) fn attempt(command: Command, interrupt: &Interrupt) -> Result<Run, ProvisionError> {
    let run = run(command, &Limits::wall(PATIENCE_SECONDS), interrupt)?;
    if run.stopped == Some(Stopped::Interrupted) {
        return Err(ProvisionError::Interrupted);
    }
    Ok(run)
}

/// The run of a command that was to `purpose`, if it succeeded.
pub(super) fn check(run: Run, purpose: &str) -> Result<Run, ProvisionError> {
    if run.succeeded() && run.whole_output().is_some() {
        return Ok(run);
    }
    let exit = match run.exit {
        Exit::Code(0) => "too much output".to_owned(),
        Exit::Code(code) => format!("exit code {code}"),
        Exit::Signal(signal) => format!("signal {signal}"),
    };
    let printed = format!("{}\n{}", run.stdout_text().trim(), run.stderr_text().trim());
    let output = printed[printed.ceil_char_boundary(printed.len().saturating_sub(QUOTED_BYTES))..]
        .trim()
        .to_owned();
    Err(ProvisionError::tool_failed(purpose, &exit, output))
}

/// What `command` prints; none if it fails or cannot be started.
pub(super) fn printed(
    command: Command,
    interrupt: &Interrupt,
) -> Result<Option<String>, ProvisionError> {
    match succeed(command, "", interrupt) {
        Ok(run) => Ok(Some(run.stdout_text())),
        Err(ProvisionError::Interrupted) => Err(ProvisionError::Interrupted),
        Err(_) => Ok(None),
    }
}

/// Runs `make` on all jobs, and reports each of the `planned` objects: `compiled` finds its name in
/// a line that is printed.
pub(super) fn compile(
    setup: &Setup<'_>,
    make: Command,
    purpose: &str,
    planned: usize,
    compiled: impl Fn(&str) -> Option<&str> + Send + 'static,
) -> Result<(), ProvisionError> {
    setup.tell(&format!("compiling {planned} objects, {} at a time", setup.jobs));
    let progress = Arc::clone(&setup.progress);
    let (mut line, mut done) = (Vec::new(), 0);
    let mut building = make.arg(format!("--jobs={}", setup.jobs));
    building.observer = Some(Box::new(move |bytes| {
        for &byte in bytes {
            if byte != b'\n' {
                line.push(byte);
                continue;
            }
            let text = String::from_utf8_lossy(&line);
            if let Some(name) = compiled(&text) {
                done += 1;
                progress(Step::Object { done, total: planned.max(done), name });
            }
            line.clear();
        }
    }));
    succeed(building, purpose, setup.interrupt).map(drop)
}
