//! The released `FuzzArgs`: the arguments of `fuzz` with one reference, the first ten variants, and
//! no choice of the ladder.

use std::io::Write;
use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::time::Duration;

use clap::error::ErrorKind;

use super::parse_as;
use crate::commands::cmd::fuzz::Arguments;
use crate::commands::exit::Status;
use crate::compat::convert;
use crate::compat::run::variant::Variant;
use crate::fuzzing::config::{CoverageMode, Mutators, Rescore};
use crate::fuzzing::search;
use crate::solvers::evaluate::Fusion;
use crate::solvers::solver::process::Interrupt;
use crate::solvers::trace::TraceLines;

/// The arguments of `fuzz`.
#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of the command line")]
#[expect(missing_docs, reason = "each is the option of its name in `fuzz --help`")]
pub struct FuzzArgs {
    pub target: Option<String>,
    pub like: Option<String>,
    pub reference: Option<String>,
    pub instrumented: Option<String>,
    pub profiles: Option<PathBuf>,
    pub budget: Option<Duration>,
    pub solver_budget: Option<Duration>,
    pub evaluations: Option<u64>,
    pub generations: Option<u32>,
    pub stagnation: Option<u32>,
    pub variant: Option<Variant>,
    pub generator: Option<String>,
    pub seeds: Option<PathBuf>,
    pub known: Vec<PathBuf>,
    pub no_learn: bool,
    pub seed: Option<u64>,
    pub pop: Option<u32>,
    pub crossover: Option<f64>,
    pub mutation: Option<f64>,
    pub mutators: Option<Mutators>,
    pub theory: Vec<PathBuf>,
    pub limit: Option<Duration>,
    pub observe_limit: Option<Duration>,
    pub observe_soft_limit: Option<u64>,
    pub observe_runs: Option<Fusion>,
    pub timings: Option<u32>,
    pub trace_max_lines: Option<u64>,
    pub trace_lines: Option<TraceLines>,
    pub coverage_mode: Option<CoverageMode>,
    pub coverage_rescore: Option<Rescore>,
    pub jobs: Option<NonZeroUsize>,
    pub confirm_limit: Option<Duration>,
    pub no_confirm: bool,
    pub no_triage: bool,
    pub no_hunt: bool,
    pub out: Option<PathBuf>,
    pub resume: Option<PathBuf>,
    pub replay: Option<PathBuf>,
    pub config: Option<PathBuf>,
    pub fail_on_defect: bool,
    pub json: bool,
}

/// Builds one of the two types from the other's fields of the same names, and from further ones.
macro_rules! from_shared_fields {
    ($to:ident, $from:expr, $($further:tt)*) => {
        convert!($to, $from, [
            target, like, instrumented, profiles, budget, solver_budget, evaluations, generations,
            stagnation, generator, seeds, known, no_learn, seed, pop, crossover,
            mutation, mutators, theory, limit, observe_limit, observe_soft_limit, observe_runs,
            timings, trace_max_lines, trace_lines, coverage_mode, coverage_rescore, jobs,
            confirm_limit, no_confirm, no_triage,
            no_hunt, out, resume, replay, config, fail_on_defect, json
        ], $($further)*)
    };
}

fn released(it: Arguments) -> Result<FuzzArgs, clap::Error> {
    if it.reference.len() > 1
        || it.ladder
        || it.no_ladder
        || it.fail_on_regression
        || it.variant.is_some_and(search::Variant::needs_ladder)
    {
        let why = "FuzzArgs cannot hold several references, --ladder, --no-ladder, \
                   --fail-on-regression or this variant: use CommandLine\n";
        return Err(clap::Error::raw(ErrorKind::InvalidValue, why));
    }

    Ok(nearest(it))
}

/// Drops what the released type cannot hold, as an update of it does in every release.
fn nearest(it: Arguments) -> FuzzArgs {
    let reference = it.reference.first().cloned();
    let variant = it.variant.map(Variant::nearest);
    from_shared_fields!(FuzzArgs, it, reference, variant)
}

parse_as!(FuzzArgs, Arguments, released, |it| Ok(nearest(it)));

impl From<FuzzArgs> for Arguments {
    fn from(it: FuzzArgs) -> Self {
        let (reference, variant) = (it.reference.into_iter().collect(), it.variant.map(Into::into));
        from_shared_fields!(
            Arguments, it, reference, variant, ladder: false, no_ladder: false,
            fail_on_regression: false
        )
    }
}

/// Runs the campaign and prints its summary to `output`.
///
/// # Errors
/// When the user asks for what cannot be had, a solver is missing, or results cannot be written.
pub fn run(
    args: &FuzzArgs,
    interrupt: &Interrupt,
    output: &mut dyn Write,
) -> anyhow::Result<Status> {
    Arguments::from(args.clone()).run(interrupt, output)
}

#[cfg(test)]
mod tests {
    use clap::{Args, Command, FromArgMatches};

    use super::*;

    #[test]
    fn an_update_drops_the_flag_that_parsing_refuses() {
        let command = FuzzArgs::augment_args(Command::new("fuzz"));
        let plain = command.clone().get_matches_from(["fuzz"]);
        let later = command.get_matches_from(["fuzz", "--ladder", "--seed", "7"]);
        assert!(FuzzArgs::from_arg_matches(&later).is_err());

        let mut arguments = FuzzArgs::from_arg_matches(&plain).expect("arguments");
        arguments.update_from_arg_matches(&later).expect("an update");
        assert_eq!(arguments.seed, Some(7));
    }
}
