//! `matrix`: the same scripts on many solvers, mostly versions of one.

use std::io::Write;

use anyhow::Context;

use super::closing::{offer, see};
use crate::commands::exit::Status;
use crate::commands::job::matrix::{self as job, MatrixRequest};
use crate::commands::job::stability;
use crate::defects::stability::Verdict;
use msf_solvers::solver::process::Interrupt;
use msf_support::offer::Offer;
use msf_support::stderr::progress;

/// What `--help` prints below the options.
const EXAMPLES: &str = "\
Examples:
  # since which version is it slow?
  mulstringfuzz matrix slow.smt2 --solver z3@4.8.10 --solver z3@4.13.4 --solver z3@5.4.1 --limit 20s
  # is my query unstable?
  mulstringfuzz matrix query.smt2 --solver z3@4.12.2 --perturb 10 --out stability
  # all findings of a hunt: wrong answers and models
  mulstringfuzz matrix hunts/storm --answers --solver cvc5@1.0.3 --solver cvc5@1.4.2 --out versions";

/// Run the same scripts on many solvers, usually versions of one, to see which are slow or wrong.
/// Missing solvers are installed first.
#[derive(Clone, Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct MatrixArgs {
    #[command(flatten)]
    request: MatrixRequest,
    /// Print the result as JSON
    #[arg(long, help_heading = "Output")]
    json: bool,
    /// Say whether each script is stable: run it with N random seeds, N renamings and N orders of
    /// its assertions. --out then gets the table and the quickest and slowest form
    #[arg(
        long,
        value_name = "N",
        conflicts_with = "answers",
        value_parser = clap::value_parser!(u32).range(1..=1000)
    )]
    perturb: Option<u32>,
}

impl MatrixArgs {
    /// Runs each script in `count` forms of each kind, and prints whether it is stable.
    fn perturb(
        &self,
        count: u32,
        interrupt: &Interrupt,
        output: &mut dyn Write,
    ) -> anyhow::Result<Status> {
        let all = stability::run(&self.request, count, interrupt)?;
        let text =
            if self.json { serde_json::to_string_pretty(&all)? + "\n" } else { all.markdown() };
        output.write_all(text.as_bytes()).context("cannot write the table")?;
        see(self.request.out.as_ref().map(|out| out.join(stability::TABLE)));
        match (all.rows.iter().position(|row| row.verdict == Verdict::Unstable), &self.request.out)
        {
            (Some(row), Some(out)) => {
                let ([quickest, slowest], solver) =
                    (stability::files_of(&all, row, out), &all.rows[row].solver);
                let explain =
                    self.offer("explain").on([slowest]).with_paths("--against", [quickest]);
                offer(&explain.with("--target", [solver]).with("--reference", [solver]));
            }
            (Some(_), None) => {
                progress!("add --out DIR to get the quickest and the slowest form as files");
            }
            (None, _) => {}
        }
        Ok(if all.interrupted { Status::Interrupted } else { Status::Done })
    }

    fn offer(&self, verb: &str) -> Offer {
        Offer::of_runs(verb, self.request.limit, self.request.profiles.as_deref())
    }
}

/// Runs all on all, and prints the table to `output`: after an interrupt that of what is finished.
pub(crate) fn run(
    args: &MatrixArgs,
    interrupt: &Interrupt,
    output: &mut dyn Write,
) -> anyhow::Result<Status> {
    if let Some(count) = args.perturb {
        return args.perturb(count, interrupt, output);
    }

    let matrix = job::run(&args.request, interrupt)?;
    let text =
        if args.json { serde_json::to_string_pretty(&matrix)? + "\n" } else { matrix.markdown() };
    output.write_all(text.as_bytes()).context("cannot write the table")?;
    if let Some(out) = &args.request.out {
        see(["matrix.md", "matrix.png", "releases.png"].map(|name| out.join(name)));
        if let Some((slow, quick)) = matrix.slow_and_quick() {
            let triage = args.offer("triage").on(&args.request.defects);
            offer(&triage.with("--target", [slow]).with("--reference", [quick]));
        }
    }
    Ok(if interrupt.is_set() { Status::Interrupted } else { Status::Done })
}
