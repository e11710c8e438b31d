//! Parses the command line, runs the verb, and turns its result into an exit code.

#![warn(clippy::print_stderr)]

use std::process::ExitCode;

use mulstringfuzz::args::CommandLine;
use mulstringfuzz::cmd::output::StandardOutput;
use mulstringfuzz::exit::{self, AlreadyReported, Status};
use mulstringfuzz::solver::process::Interrupt;
use mulstringfuzz::{cmd, console};

fn main() -> ExitCode {
    console::explain_panics();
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
                console::tell(format_args!("error: {}", exit::message(&error)));
            }
            exit::code(&error).into()
        }
    }
}

fn run(line: &CommandLine) -> anyhow::Result<Status> {
    console::set_quiet(line.quiet);
    cmd::log_to_stderr(line.verbose);
    let interrupt = Interrupt::on_signals()?;
    let mut output = StandardOutput::default();
    let result = line.run(&interrupt, &mut output);
    output.finish(result)
}
