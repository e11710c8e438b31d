//! `reduce`: a small script that keeps what is wrong with a large one.

use std::io::Write;
use std::path::Path;

use super::closing::{from_old_to_new, offer, see};
use crate::commands::exit::Status;
use crate::commands::job::reduce::{self as job, Goal, OUTPUT, Reduced, Request};
use crate::commands::job::reference::default_reference;
use crate::defects::reduce::property::Keeps;
use msf_solvers::solver::process::Interrupt;
use msf_support::offer::Offer;
use msf_support::stderr::say;

/// What `--help` prints below the options.
const EXAMPLES: &str = "\
Examples:
  # slow for one solver, quick for another
  mulstringfuzz reduce slow.smt2 --keep slow --target z3@5.4.1 --reference cvc5@1.5.0 --limit 5s \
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
    interrupt: &Interrupt,
    output: &mut dyn Write,
) -> anyhow::Result<Status> {
    let request = &args.request;
    let reduced = job::run(request, interrupt)?;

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
        next(request, &reduced, out).iter().for_each(offer);
    }
    Ok(Status::Done)
}

/// The command that shows the kept property on the result. A user's own test has none.
fn next(request: &Request, reduced: &Reduced, out: &Path) -> Option<Offer> {
    let Request { target, trusted, profiles, .. } = request;
    let limit = reduced.run_limit().unwrap_or(request.limit());
    let matrix = Offer::of_runs("matrix", limit, profiles.as_deref()).on([out]);

    let named = trusted.first().or(request.reference.as_ref()).or(reduced.reference());
    let reference = named.cloned().unwrap_or_else(default_reference);
    let both = from_old_to_new(target, &reference);

    Some(match request.keep {
        Goal::Script(_) => return None,
        Goal::Unstable => matrix.with("--perturb", [10]).with("--solver", [target]),
        Goal::Slow | Goal::Memory | Goal::Answer(Keeps::Result) => matrix.with("--solver", both),
        Goal::Answer(Keeps::Crash) => matrix.with("--solver", [target]),
        Goal::Answer(Keeps::InvalidModel) => {
            matrix.with_flag(Some("--answers")).with("--solver", [target])
        }
    })
}
