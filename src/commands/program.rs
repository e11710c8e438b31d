//! Parses the command line, runs the verb, and turns its result into an exit code.

use std::process::ExitCode;

use super::args::CommandLine;
use super::cmd;
use super::cmd::output::StandardOutput;
use super::exit::{self, Status};
use msf_solvers::solver::process::Interrupt;
use msf_support::failure::{self, AlreadyReported};
use msf_support::stderr;

/// The definition of the command line.
pub fn command() -> clap::Command {
    CommandLine::command()
}

/// Does what the arguments of this process ask for.
pub fn main() -> ExitCode {
    stderr::explain_panics();
    let result = match CommandLine::try_parse() {
        Ok(line) => run(&line),
        // `git bisect run` would take the usual code of a usage error for a bad commit.
        Err(told) if told.use_stderr() && std::env::args_os().any(|word| word == "--bisect") => {
            drop(told.print());
            return 128.into();
        }
        Err(told) => StandardOutput::default().tell_usage(&told),
    };
    match result {
        Ok(status) => status.code().into(),
        Err(error) => {
            if !error.is::<AlreadyReported>() {
                stderr::tell(format_args!("error: {}", failure::message(&error)));
            }
            exit::code(&error).into()
        }
    }
}

fn run(line: &CommandLine) -> anyhow::Result<Status> {
    stderr::set_quiet(line.quiet);
    cmd::log_to_stderr(line.verbose);
    let interrupt = Interrupt::on_signals()?;
    let mut output = StandardOutput::default();
    let result = line.run(&interrupt, &mut output);
    output.finish(result)
}
