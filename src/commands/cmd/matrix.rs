//! `matrix`: the same scripts on many solvers, mostly versions of one.

use std::io::Write;
use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::Context;

use super::closing::{offer, see};
use crate::commands::exit::Status;
use crate::commands::job::matrix::{self as job, MatrixRequest};
use crate::commands::job::stability;
use crate::defects::stability::Verdict;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::SolverSpec;
use msf_support::duration::parse_duration;
use msf_support::number::positive;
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
    /// Scripts, folders of scripts, run directories or hunts (their defects, reduced if possible)
    #[arg(value_name = "DEFECT", required = true)]
    pub defects: Vec<PathBuf>,
    /// A solver: "NAME OPTION…", "NAME@VERSION OPTION…", or the path of an executable; repeat it,
    /// from old to new
    #[arg(long = "solver", value_name = "SOLVER", required = true, help_heading = "Solvers")]
    pub solvers: Vec<SolverSpec>,
    /// Check answers and models, as `hunt` does, instead of times. A solver fails if it is wrong or
    /// crashes. A finding's assignment.smt2 shows that its script is satisfiable
    #[arg(long)]
    pub answers: bool,
    /// CPU time of each solver run
    #[arg(
        long,
        value_name = "TIME",
        default_value = "5s",
        value_parser = parse_duration,
        help_heading = "Limits"
    )]
    pub limit: Duration,
    /// Runs at once
    #[arg(
        long,
        short,
        value_name = "N",
        default_value = "1",
        value_parser = positive::<NonZeroUsize>,
        help_heading = "Limits"
    )]
    pub jobs: NonZeroUsize,
    /// Write the table to this new folder, with its heat map (matrix.md, .json, .csv, .svg, .png),
    /// the number of defects of each solver (releases.csv, .svg, .png), and each run as it ends
    /// (runs.csv; with --answers, script by script)
    #[arg(long, short, value_name = "DIR", help_heading = "Output")]
    pub out: Option<PathBuf>,
    /// The random seed of each solver [default: its own]
    #[arg(long, value_name = "N", help_heading = "Solvers")]
    pub seed: Option<u32>,
    /// A file with more solver profiles
    #[arg(long, value_name = "FILE", help_heading = "Solvers")]
    pub profiles: Option<PathBuf>,
    /// Print the result as JSON
    #[arg(long, help_heading = "Output")]
    pub json: bool,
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
        let all = stability::run(&self.request(), count, interrupt)?;
        let text =
            if self.json { serde_json::to_string_pretty(&all)? + "\n" } else { all.markdown() };
        output.write_all(text.as_bytes()).context("cannot write the table")?;
        see(self.out.as_ref().map(|out| out.join(stability::TABLE)));
        match (all.rows.iter().position(|row| row.verdict == Verdict::Unstable), &self.out) {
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
        Offer::of_runs(verb, self.limit, self.profiles.as_deref())
    }

    fn request(&self) -> MatrixRequest {
        MatrixRequest {
            defects: self.defects.clone(),
            solvers: self.solvers.iter().map(|solver| solver.seeded(self.seed)).collect(),
            answers: self.answers,
            limit: self.limit,
            jobs: self.jobs,
            out: self.out.clone(),
            profiles: self.profiles.clone(),
        }
    }
}

/// Runs all on all, and prints the table to `output`: after an interrupt that of what is finished.
///
/// # Errors
/// No script that can be read, a solver that is named twice or cannot be got, or a result that
/// cannot be written.
pub(crate) fn run(
    args: &MatrixArgs,
    interrupt: &Interrupt,
    output: &mut dyn Write,
) -> anyhow::Result<Status> {
    if let Some(count) = args.perturb {
        return args.perturb(count, interrupt, output);
    }

    let matrix = job::run(&args.request(), interrupt)?;
    let text =
        if args.json { serde_json::to_string_pretty(&matrix)? + "\n" } else { matrix.markdown() };
    output.write_all(text.as_bytes()).context("cannot write the table")?;
    if let Some(out) = &args.out {
        see(["matrix.md", "matrix.png", "releases.png"].map(|name| out.join(name)));
        if let Some((slow, quick)) = matrix.slow_and_quick() {
            let triage = args.offer("triage").on(&args.defects);
            offer(&triage.with("--target", [slow]).with("--reference", [quick]));
        }
    }
    Ok(if interrupt.is_set() { Status::Interrupted } else { Status::Done })
}
