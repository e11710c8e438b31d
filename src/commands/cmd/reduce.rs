//! `reduce`: a small script that keeps what is wrong with a large one.

use std::io::Write;

use super::closing::{Next, see};
use crate::commands::exit::Status;
use crate::commands::job::reduce::{self as job, Goal, GoodVersion, OUTPUT, Request};
use crate::solvers::solver::process::Interrupt;
use crate::support::stderr::say;

/// What `--help` prints below the options.
const EXAMPLES: &str = "\
Examples:
  # slow for one solver, quick for another
  mulstringfuzz reduce slow.smt2 --keep slow --target z3@5.4.1 --reference cvc5@1.4.2 --limit 5s \
                        --out small.smt2
  # your own test: it must exit with the same code as for the input
  mulstringfuzz reduce big.smt2 --keep 'script:./check.sh' --out small.smt2";

/// Reduce a script while a property holds. Each smaller script is checked by running the solvers.
#[derive(Clone, Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Arguments {
    #[command(flatten)]
    pub(crate) request: Request,
    /// Print statistics as JSON; needs --out
    #[arg(long, requires = "out", help_heading = OUTPUT)]
    pub(crate) json: bool,
}

/// Reduces the file, and prints the result, unless it goes to a file.
pub(crate) fn run(
    args: &Arguments,
    good: &GoodVersion,
    interrupt: &Interrupt,
    output: &mut dyn Write,
) -> anyhow::Result<Status> {
    let request = &args.request;
    let reduced = job::run(request, good, interrupt)?;

    output.write_all(reduced.text.as_bytes())?;
    if args.json {
        writeln!(output, "{}", reduced.json()?)?;
    }
    say!("{}", reduced.words());
    if reduced.is_interrupted() {
        return Ok(Status::Interrupted);
    }

    if let Some(out) = &request.out {
        see([out.clone()]);
        let next = if request.keep == Goal::Unstable {
            Next::on("matrix --perturb 10", out).with("--solver", [&request.target])
        } else {
            let reference = request.trusted.first().unwrap_or(&request.reference);
            Next::on("matrix", out).with_solvers(&request.target, reference)
        };
        next.tell(request.profiles.as_deref());
    }
    Ok(Status::Done)
}
