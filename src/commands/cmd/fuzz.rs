//! `fuzz`: one run — new, resumed, or replayed.

use std::collections::BTreeSet;
use std::io::Write;
use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, bail};
use clap::builder::{PossibleValue, PossibleValuesParser};

use crate::commands::exit::Status;
use crate::commands::job::decisions::DecisionsFile;
use crate::commands::job::fuzz::{self as job, Asked, Course, known_texts};
use crate::commands::job::place::first_free;
use crate::defects::oracle::model_search;
use crate::defects::store::import::Scope;
use crate::fuzzing::config::{
    ConfigError, ConfirmSettings, CoverageMode, CoverageSettings, Mutators, ObserveSettings,
    Rescore, RunOptions, SMALL, TraceSettings,
};
use crate::fuzzing::run::Extensions;
use crate::fuzzing::search::Variant;
use crate::migrations::read_options;
use msf_smt::generator;
use msf_solvers::evaluate::Fusion;
use msf_solvers::solver::likeness;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::trace::TraceLines;
use msf_support::duration::parse_duration;
use msf_support::note;
use msf_support::number::{positive, whole};

/// What `--help` prints below the options.
const EXAMPLES: &str = "\
Examples:
  # Z3's strings for an hour; the report of each defect is in runs/z3/defects
  mulstringfuzz fuzz --target z3 --reference cvc5 --budget 1h --out runs/z3
  # a build of your own on bit-vectors, without what an earlier run has found
  mulstringfuzz fuzz --target ./build/z3 --reference bitwuzla --generator qf-bv --known runs/bits \
                        --out runs/mine
  # the paper's algorithm on the paper's solvers
  mulstringfuzz fuzz --variant paper --no-learn --target z3str3 --reference cvc4 --budget 24h \
                        --out runs/paper
  # resume after Ctrl-C
  mulstringfuzz fuzz --resume runs/z3 --budget 2h";

/// The headings of the options.
const SOLVERS: &str = "Solvers";
const STOP: &str = "When to stop";
const SEARCH: &str = "Search";
const MEASURING: &str = "Measuring";
const AFTERWARDS: &str = "Confirmation, triage, hunt";
const OUTPUT: &str = "Output";

/// A kind of `generate` that writes no scripts.
const RANDOM_TEXT: &str = "stringfuzz-random-text";

fn generators() -> PossibleValuesParser {
    let names = generator::general::parts::generator_names()
        .into_iter()
        .chain([SMALL])
        .map(PossibleValue::new);
    PossibleValuesParser::new(names.chain([PossibleValue::new(RANDOM_TEXT).hide(true)]))
}

/// Search for scripts that are slow for the target and quick for the reference
#[derive(Clone, Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of the command line")]
pub(crate) struct Arguments {
    /// The solver under test, such as z3@5.5.0 or ./build/z3. Options may follow: "NAME@VERSION
    /// OPTION…", or "./build/mine like=NAME" [default: z3str3]
    #[arg(long, value_name = "SOLVER", help_heading = SOLVERS)]
    pub(crate) target: Option<String>,
    /// The known solver that an executable target is like, NAME or NAME@VERSION [default: what its
    /// --version says]
    #[arg(long, value_name = "NAME", requires = "target", help_heading = SOLVERS)]
    pub(crate) like: Option<String>,
    /// The solver to compare it with. May be repeated: the first answer counts. Beside a solver,
    /// small-models lets the built-in evaluator search for a model [default: cvc4]
    #[arg(long, value_name = "SOLVER", help_heading = SOLVERS)]
    pub(crate) reference: Vec<String>,
    /// The instrumented build of the target, or "none" [default: NAME-gcov at the target's version,
    /// if there is one]
    #[arg(long, value_name = "SOLVER", help_heading = SOLVERS)]
    pub(crate) instrumented: Option<String>,
    /// A file that describes further solvers
    #[arg(long, value_name = "FILE", help_heading = SOLVERS)]
    pub(crate) profiles: Option<PathBuf>,
    /// Stop after this elapsed time, such as 10m or 24h. It covers search, confirmation, triage and
    /// hunt, but not the installation of solvers. A run may overrun it by 5 s [default: until
    /// Ctrl-C]
    #[arg(long, value_name = "TIME", value_parser = parse_duration, help_heading = STOP)]
    pub(crate) budget: Option<Duration>,
    /// Stop once the solver runs that the variant needs have used this CPU time, however busy the
    /// machine is
    #[arg(long, value_name = "TIME", value_parser = parse_duration, help_heading = STOP)]
    pub(crate) solver_budget: Option<Duration>,
    /// Stop after N evaluations
    #[arg(long, value_name = "N", value_parser = whole::<u64>, help_heading = STOP)]
    pub(crate) evaluations: Option<u64>,
    /// Stop after N generations
    #[arg(long, value_name = "N", value_parser = whole::<u32>, help_heading = STOP)]
    pub(crate) generations: Option<u32>,
    /// Stop after N generations without a better mean t-score
    #[arg(long, value_name = "N", value_parser = whole::<u32>, help_heading = STOP)]
    pub(crate) stagnation: Option<u32>,
    /// How to search. work: NSGA-II on the solvers' work, with a corpus of scripts that reach rare
    /// blocks. corpus: the same without NSGA-II. fresh: random scripts. diverse: the best script of
    /// each set of operators survives. paper: the paper's search, which records call default; with
    /// --no-learn, its exact algorithm [default: work; diverse with --crossover, --mutation,
    /// --stagnation or --no-ladder]
    #[arg(long, value_name = "VARIANT", help_heading = SEARCH)]
    pub(crate) variant: Option<Variant>,
    /// The scripts to generate: strings, a logic such as qf-bv, or all for every theory.
    /// `generate --help` describes the names; a search also adds other scripts of the logic. seeds
    /// only mutates --seeds, and growth searches only scripts that grow [default: strings]
    #[arg(long, value_name = "NAME", value_parser = generators(), help_heading = SEARCH)]
    pub(crate) generator: Option<String>,
    /// Also mutate this script, or those below this folder. - is standard input
    #[arg(long, short = 'i', value_name = "DIR", help_heading = SEARCH)]
    pub(crate) seeds: Option<PathBuf>,
    /// Leave out the defects of an earlier run. PATH may also be a triage, a known.jsonl, a file of
    /// patterns or a script; may be repeated
    #[arg(
        long,
        value_name = "PATH",
        conflicts_with_all = ["resume", "no_learn"],
        help_heading = SEARCH
    )]
    pub(crate) known: Vec<PathBuf>,
    /// Do not learn what makes candidates slow. Otherwise the run avoids a cause while that costs
    /// much of its time, which the paper does not do
    #[arg(long, help_heading = SEARCH)]
    pub(crate) no_learn: bool,
    /// The random seed [default: 0, or one more than that of the --known runs]
    #[arg(long, value_name = "N", value_parser = whole::<u64>, help_heading = SEARCH)]
    pub(crate) seed: Option<u64>,
    /// Population size [default: 40]
    #[arg(long, value_name = "N", value_parser = positive::<u32>, help_heading = SEARCH)]
    pub(crate) pop: Option<u32>,
    /// Crossover probability [default: 0.75]
    #[arg(long, value_name = "P", help_heading = SEARCH)]
    pub(crate) crossover: Option<f64>,
    /// Mutation probability [default: 0.25]
    #[arg(long, value_name = "P", help_heading = SEARCH)]
    pub(crate) mutation: Option<f64>,
    /// Which mutations offspring get [default: variant]
    #[arg(long, value_name = "NAME", value_enum, help_heading = SEARCH)]
    pub(crate) mutators: Option<Mutators>,
    /// A file with the signatures of further operators; may be repeated
    #[arg(long, value_name = "FILE", help_heading = SEARCH)]
    pub(crate) theory: Vec<PathBuf>,
    /// CPU time of each solver run [default: 1s; 5s with the paper's variants]
    #[arg(long, value_name = "TIME", value_parser = parse_duration, help_heading = MEASURING)]
    pub(crate) limit: Option<Duration>,
    /// CPU time of the run that yields coverage and trace [default: 1s, or 500ms where the limit is
    /// 1s by default]
    #[arg(long, value_name = "TIME", value_parser = parse_duration, help_heading = MEASURING)]
    pub(crate) observe_limit: Option<Duration>,
    /// A deterministic limit for that run, in the target's own units (Z3: rlimit); 0 for none
    /// [default: what it usually reaches within --observe-limit]
    #[arg(long, value_name = "N", help_heading = MEASURING)]
    pub(crate) observe_soft_limit: Option<u64>,
    /// Whether coverage and trace come from one run or two [default: fused]
    #[arg(long, value_name = "RUNS", help_heading = MEASURING)]
    pub(crate) observe_runs: Option<Fusion>,
    /// With the `stringfuzz` variants: time the target N times on each script; the median counts
    /// [default: 8]
    #[arg(long, value_name = "N", value_parser = positive::<u32>, help_heading = MEASURING)]
    pub(crate) timings: Option<u32>,
    /// Cut traces after N lines, and end the run that writes them [default: never]
    #[arg(long, value_name = "N", help_heading = MEASURING)]
    pub(crate) trace_max_lines: Option<u64>,
    /// Which lines of traces are compared [default: raw]
    #[arg(long, value_name = "LINES", help_heading = MEASURING)]
    pub(crate) trace_lines: Option<TraceLines>,
    /// How the coverage archive is kept [default: snapshot]
    #[arg(long, value_name = "MODE", help_heading = MEASURING)]
    pub(crate) coverage_mode: Option<CoverageMode>,
    /// When coverage is scored again [default: each-generation]
    #[arg(long, value_name = "WHEN", help_heading = MEASURING)]
    pub(crate) coverage_rescore: Option<Rescore>,
    /// Scripts to try at once [default: all cores]
    #[arg(
        long,
        short,
        value_name = "N",
        value_parser = positive::<NonZeroUsize>,
        help_heading = MEASURING
    )]
    pub(crate) jobs: Option<NonZeroUsize>,
    /// Screen scripts in fork servers and at short limits with a variant of the paper too
    #[arg(long, conflicts_with = "no_ladder", help_heading = MEASURING)]
    pub(crate) ladder: bool,
    /// Do not screen: run both solvers as new processes on every script, and the target to the
    /// whole --limit. Screening runs the target briefly, and to an eighth of the limit only if a
    /// reference answers
    #[arg(long, help_heading = MEASURING)]
    pub(crate) no_ladder: bool,
    /// CPU time of confirmation runs [default: 4 times the limit, or 5s where the limit is 1s by
    /// default]
    #[arg(long, value_name = "TIME", value_parser = parse_duration, help_heading = AFTERWARDS)]
    pub(crate) confirm_limit: Option<Duration>,
    /// Do not confirm candidates
    #[arg(long, help_heading = AFTERWARDS)]
    pub(crate) no_confirm: bool,
    /// Do not explain the defects or write their list. After a search without --budget, that may
    /// take a tenth of the run's CPU time, or two minutes if that is more
    #[arg(long, help_heading = AFTERWARDS)]
    pub(crate) no_triage: bool,
    /// Do not check the scripts on which a solver may be wrong. After a search without --budget,
    /// that may take a twentieth of the run's CPU time, or one minute if that is more
    #[arg(long, help_heading = AFTERWARDS)]
    pub(crate) no_hunt: bool,
    /// Where to record the run; must not exist [default: runs/fuzz-001, or the next free number]
    #[arg(long, short, value_name = "DIR", conflicts_with = "resume", help_heading = OUTPUT)]
    pub(crate) out: Option<PathBuf>,
    /// Continue the run in DIR. Only when to stop and confirmation may change
    #[arg(long, value_name = "DIR", conflicts_with = "replay", help_heading = OUTPUT)]
    pub(crate) resume: Option<PathBuf>,
    /// Repeat the run in DIR on its recorded evaluations, without solvers
    #[arg(long, value_name = "DIR", requires = "out", help_heading = OUTPUT)]
    pub(crate) replay: Option<PathBuf>,
    /// A configuration file; options on the command line override it
    #[arg(long, value_name = "FILE", help_heading = OUTPUT)]
    pub(crate) config: Option<PathBuf>,
    /// Exit with code 1 if a defect is confirmed, or the run's hunt finds target or reference
    /// wrong; not for what is --known. Else exit with 5 if no script ran, or crashes ended the
    /// search
    #[arg(long, help_heading = OUTPUT)]
    pub(crate) fail_on_defect: bool,
    /// Exit with code 1 only for what is new and worse in the target than in the reference; --known
    /// then leaves out only confirmed causes. Code 5 is as with --fail-on-defect
    #[arg(long, conflicts_with_all = ["replay", "fail_on_defect"], help_heading = OUTPUT)]
    pub(crate) fail_on_regression: bool,
    #[command(flatten)]
    decisions: DecisionsFile,
    /// Print the summary as JSON
    #[arg(long, help_heading = OUTPUT)]
    pub(crate) json: bool,
}

impl Arguments {
    /// What the command line sets.
    fn options(&self, scope: Scope) -> anyhow::Result<RunOptions> {
        if self.generator.as_deref() == Some(RANDOM_TEXT) {
            bail!(
                "{RANDOM_TEXT} writes no scripts, so a search cannot use it: see `generate \
                 {RANDOM_TEXT} --help`"
            );
        }

        let mut options = RunOptions {
            learn: self.no_learn.then_some(false),
            known: known_texts(&self.known, scope)?,
            target: self.target.as_ref().map(|target| match &self.like {
                Some(known) => format!("{target} {}", likeness::option(known)),
                None => target.clone(),
            }),
            further_references: (!self.reference.is_empty()).then(|| self.reference.clone()),
            instrumented: self.instrumented.clone(),
            variant: self.variant,
            screens: (self.ladder || self.no_ladder).then_some(self.ladder),
            seed: self.seed,
            population: self.pop,
            crossover: self.crossover,
            mutation: self.mutation,
            mutators: self.mutators,
            limit: self.limit,
            timings: self.timings,
            observe_limit: self.observe_limit,
            budget: self.budget,
            solver_budget: self.solver_budget,
            generations: self.generations,
            evaluations: self.evaluations,
            stagnation: self.stagnation,
            generator: self.generator.clone(),
            seeds: self.seeds.clone(),
            theories: (!self.theory.is_empty()).then(|| self.theory.clone()),
            trace_lines: self.trace_lines,
            observe: ObserveSettings {
                runs: self.observe_runs,
                soft_limit: self.observe_soft_limit,
            },
            trace: TraceSettings { max_lines: self.trace_max_lines },
            coverage: CoverageSettings { mode: self.coverage_mode, rescore: self.coverage_rescore },
            confirm: ConfirmSettings {
                enabled: self.no_confirm.then_some(false),
                limit: self.confirm_limit,
                share: None,
            },
            ..RunOptions::default()
        };
        options.relative_to(Path::new(""));
        if let Some(all) = &mut options.further_references {
            let mut seen = BTreeSet::new();
            all.retain(|name| seen.insert(name.clone()));
            // The search for small models cannot be the first reference. Alone, it is refused
            // later.
            let first = all.iter().position(|name| name != model_search::NAME).unwrap_or(0);
            options.reference = Some(all.remove(first));
        }
        options.with_small_as_variant()
    }

    fn asked(&self) -> anyhow::Result<Asked<'_>> {
        let scope = self.scope();
        let options = if self.replay.is_some() {
            RunOptions::default()
        } else {
            let file = self.config.as_deref().map(read_options).transpose()?.unwrap_or_default();
            self.options(scope)?.over_file(file)
        };
        Ok(Asked {
            options,
            extensions: Extensions::default(),
            known: &self.known,
            scope,
            profiles: self.profiles.as_deref(),
            jobs: self.jobs.unwrap_or_else(msf_support::threads::cores),
            triages: !self.no_triage,
            hunts: !self.no_hunt,
        })
    }

    /// A job that can fail must not pass over a defect that an earlier night had no time to confirm.
    fn scope(&self) -> Scope {
        match &self.resume {
            Some(root) => job::scope_of(root),
            None if self.fail_on_regression => Scope::StillJudged,
            None if self.fail_on_defect => Scope::Reported,
            None => Scope::Unrefuted,
        }
    }

    /// Adds file and line to an error about a value in `--config`.
    fn with_line(&self, error: anyhow::Error) -> anyhow::Error {
        if let Some(file) = &self.config
            && let Some(line) = error.downcast_ref::<ConfigError>().and_then(|it| it.line_in(file))
        {
            return error.context(format!("{}:{line}", file.display()));
        }
        error
    }
}

/// Runs the search and prints its summary to `output`.
pub(crate) fn run(
    args: &Arguments,
    interrupt: &Interrupt,
    output: &mut dyn Write,
) -> anyhow::Result<Status> {
    note::show_only_a_few();
    args.decisions.put_in_force()?;

    let out = args.out.clone().unwrap_or_else(|| first_free("runs/fuzz"));
    let course = match (&args.resume, &args.replay) {
        (Some(root), _) => Course::Resumed(root),
        (None, Some(root)) => Course::Replayed { root, out: &out },
        (None, None) => Course::New(&out),
    };
    let fuzzed = args.asked().and_then(|asked| job::run(asked, course, interrupt));
    let fuzzed = fuzzed.map_err(|error| args.with_line(error))?;
    fuzzed.print(args.json, output).context("cannot write the summary")?;

    let is_asked = args.fail_on_defect || args.fail_on_regression;
    Ok(fuzzed.sum_up(args.fail_on_regression).close(is_asked, fuzzed.is_interrupted))
}
