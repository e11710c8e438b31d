//! The objectives of given scripts, with the coverage archive empty.

mod again;
mod print;

use std::collections::BTreeSet;
use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use serde::Serialize;

use crate::commands::job::input::{read_script, split_file, with_query};
use crate::commands::job::instrumented::{for_evaluation, soft_limit};
use crate::defects::oracle::prover::{InstalledProver, Prover, Question};
use crate::defects::results::scripts_at;
use msf_smt::smtlib::canonical::canonical_hash;
use msf_smt::smtlib::script::Script;
use msf_solvers::coverage::{Archive, CoverageMap, CoverageTotals, Mode, reward};
use msf_solvers::evaluate::evaluation::{BredScript, Evaluated, Origin, Timed};
use msf_solvers::evaluate::{Evaluator, Fusion, Instrumented, Observe, evaluate_batch, runtime};
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::SolverSpec;
use msf_solvers::solver::provision::{Cache, find, find_working, known_profiles};
use msf_solvers::trace::TraceLines;
use msf_support::duration::parse_duration;
use msf_support::number::positive;
use msf_support::stderr::say;

// No doc comment: it would replace the description of the subcommand.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct EvaluateRequest {
    /// Scripts, or folders of scripts, searched recursively; - is standard input
    #[arg(value_name = "FILE", required = true)]
    pub files: Vec<PathBuf>,
    /// The solver under test: "NAME OPTION…", "NAME@VERSION OPTION…", or an executable, "./build/z3
    /// like=NAME"
    #[arg(long, value_name = "SOLVER", default_value = "z3str3", help_heading = "Solvers")]
    pub target: SolverSpec,
    /// The reference solver, which the target is compared with
    #[arg(long, value_name = "SOLVER", default_value = "cvc4", help_heading = "Solvers")]
    pub reference: SolverSpec,
    /// The instrumented build of the target [default: NAME-gcov at the target's version]
    #[arg(long, value_name = "SOLVER", conflicts_with = "no_coverage", help_heading = "Solvers")]
    pub instrumented: Option<SolverSpec>,
    /// CPU time of the target and of the reference
    #[arg(
        long,
        value_name = "TIME",
        default_value = "5s",
        value_parser = parse_duration,
        help_heading = "Limits"
    )]
    pub limit: Duration,
    /// CPU time of the run that yields coverage and trace [default: the limit]
    #[arg(long, value_name = "TIME", value_parser = parse_duration, help_heading = "Limits")]
    pub observe_limit: Option<Duration>,
    /// A deterministic resource limit for that run, in the target's own units (Z3: rlimit); 0 for
    /// none [default: what it usually reaches within --observe-limit]
    #[arg(long, value_name = "N", help_heading = "Limits")]
    pub observe_soft_limit: Option<u64>,
    /// Run each FILE once more, without a trace, and write its .gcda files to DIR/NAME, with links
    /// to their .gcno files, for gcov, lcov and gcovr
    #[arg(long, value_name = "DIR", conflicts_with = "no_coverage", help_heading = "Output")]
    pub gcda: Option<PathBuf>,
    /// Run each FILE once more, without a trace, and print how many of the target's lines,
    /// functions and branches the files cover together (with --json, as the last object of the
    /// array)
    #[arg(long, conflicts_with = "no_coverage", help_heading = "Output")]
    pub totals: bool,
    /// Do not measure coverage; no instrumented solver is needed
    #[arg(long)]
    pub no_coverage: bool,
    /// Scripts to evaluate at once
    #[arg(
        long,
        short,
        value_name = "N",
        default_value = "1",
        value_parser = positive::<NonZeroUsize>,
        help_heading = "Limits"
    )]
    pub jobs: NonZeroUsize,
    /// The random seed of the target [default: its own]
    #[arg(long, value_name = "N", help_heading = "Solvers")]
    pub seed: Option<u32>,
    /// A file with more solver profiles
    #[arg(long, value_name = "FILE", help_heading = "Solvers")]
    pub profiles: Option<PathBuf>,
}

/// The result for one file, under the column names of `evaluations.csv`.
#[derive(Clone, Debug, Serialize)]
struct Row {
    file: PathBuf,
    valid: bool,
    target_result: &'static str,
    /// None where the run says nothing about speed.
    target_seconds: Option<f64>,
    reference_result: &'static str,
    /// The reference's message, if it does not answer.
    #[serde(skip_serializing_if = "str::is_empty")]
    reference_detail: String,
    reference_seconds: Option<f64>,
    /// The answer to each query, if there are several.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    target_answers: Vec<&'static str>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    reference_answers: Vec<&'static str>,
    t_score: f64,
    coverage_score: Option<f64>,
    lines_covered: Option<usize>,
    complexity: u64,
    bytes: u64,
    trace_lines: Option<u64>,
    /// The target's message, if it does not answer.
    #[serde(skip_serializing_if = "str::is_empty")]
    detail: String,
}

/// What is printed of one file.
#[derive(Clone, Debug, Serialize)]
#[serde(untagged)]
enum Entry {
    Evaluated(Box<Row>),
    /// It cannot be read, or is no sound script.
    Failed {
        file: PathBuf,
        error: String,
    },
    /// What all files cover.
    Together {
        together: CoverageTotals,
    },
}

/// A sound script, and where it stands among all files.
struct Input {
    index: usize,
    file: PathBuf,
    script: Script,
    bytes: u64,
}

/// What became of the files.
#[derive(Debug)]
pub(crate) struct EvaluatedFiles {
    /// An entry for each file, in the order in which they are named; none if it was not evaluated.
    entries: Vec<Option<Entry>>,
    /// What ended the evaluation before its time.
    pub ended: anyhow::Result<()>,
}

impl EvaluatedFiles {
    /// Whether some file is no sound script.
    pub(crate) fn has_failed(&self) -> bool {
        self.entries.iter().flatten().any(|entry| matches!(entry, Entry::Failed { .. }))
    }
}

/// Finds the objectives of each file. One that is no sound script keeps none of the others from
/// being evaluated.
///
/// # Errors
/// When a solver is missing. What ends it later, as when the user interrupts, is told beside what
/// is finished.
pub(crate) fn run(args: &EvaluateRequest, interrupt: &Interrupt) -> anyhow::Result<EvaluatedFiles> {
    let (inputs, mut entries) = read_all(args);
    if args.gcda.is_some() {
        let names: BTreeSet<_> = inputs.iter().map(|input| input.file.file_stem()).collect();
        anyhow::ensure!(
            names.len() == inputs.len(),
            "--gcda needs files of different names, because each name becomes a folder"
        );
    }
    if inputs.is_empty() {
        return Ok(EvaluatedFiles { entries, ended: Ok(()) });
    }
    let evaluator = evaluator(args, interrupt)?;
    let pool = msf_support::threads::thread_pool(args.jobs.get())?;
    let ended = evaluate(&evaluator, &inputs, &mut entries, &pool, interrupt)
        .and_then(|()| again::run_again(args, &evaluator, &inputs, &pool, interrupt));
    let ended = ended
        .map(|totals| entries.extend(totals.map(|together| Some(Entry::Together { together }))));
    Ok(EvaluatedFiles { entries, ended })
}

/// Reads the files, and has an entry for each that is no sound script.
fn read_all(args: &EvaluateRequest) -> (Vec<Input>, Vec<Option<Entry>>) {
    let (mut inputs, mut entries) = (Vec::new(), Vec::new());
    let failed = |file: &Path, error: &anyhow::Error| {
        let error = format!("{error:#}");
        say!("error: {error}");
        Some(Entry::Failed { file: file.to_owned(), error })
    };
    for path in &args.files {
        let files = scripts_at(path).and_then(|files| {
            anyhow::ensure!(!files.is_empty(), "{} contains no .smt2 files", path.display());
            Ok(files)
        });
        entries.extend(files.as_ref().err().map(|error| failed(path, error)));

        for file in files.unwrap_or_default().into_iter().flat_map(split_file) {
            match read_script(&file)
                .and_then(|(script, bytes)| Ok((with_query(&file, script)?, bytes)))
            {
                Ok((script, bytes)) => {
                    inputs.push(Input { index: entries.len(), file, script, bytes });
                    entries.push(None);
                }
                Err(error) => entries.push(failed(&file, &error)),
            }
        }
    }
    (inputs, entries)
}

fn evaluate(
    evaluator: &Evaluator,
    inputs: &[Input],
    entries: &mut [Option<Entry>],
    pool: &rayon::ThreadPool,
    interrupt: &Interrupt,
) -> anyhow::Result<()> {
    let scripts: Vec<Arc<BredScript>> = (0..)
        .zip(inputs)
        .map(|(id, Input { file, script, .. })| bred_script(id, file, script))
        .collect();
    evaluate_batch(evaluator, &scripts, pool, interrupt, &mut |evaluated| {
        let Some(input) = inputs.get(evaluated.bred.id.0 as usize) else { return };
        let row = row_of(input, &evaluated, evaluator);
        entries[input.index] = Some(Entry::Evaluated(Box::new(row)));
    })?;
    for input in inputs.iter().filter(|input| input.script.queries().nth(1).is_some()) {
        if let Some(Some(Entry::Evaluated(row))) = entries.get_mut(input.index) {
            // An evaluation keeps one answer for all queries.
            let question = Question::new(&input.script, evaluator.limit);
            for (solver, answers) in [
                (&evaluator.target, &mut row.target_answers),
                (&evaluator.reference, &mut row.reference_answers),
            ] {
                let reply = InstalledProver::new(solver.clone()).ask(&question, interrupt)?;
                answers.extend(reply.answers(&input.script).iter().map(Answer::name));
            }
        }
    }
    Ok(())
}

fn bred_script(id: u32, file: &Path, script: &Script) -> Arc<BredScript> {
    Arc::new(BredScript {
        origin: Origin::Seed(file.display().to_string()),
        fingerprint: canonical_hash(script),
        ..BredScript::new(id, script.clone())
    })
}

fn evaluator(args: &EvaluateRequest, interrupt: &Interrupt) -> anyhow::Result<Evaluator> {
    let cache = Cache::locate()?;
    let profiles = known_profiles(args.profiles.as_deref(), &cache)?;
    let target = find_working(&args.target.seeded(args.seed), &profiles, &cache, interrupt)?;
    let reference = find_working(&args.reference, &profiles, &cache, interrupt)?;
    let solver = match &args.instrumented {
        _ if args.no_coverage => None,
        Some(spec) => Some(find(spec, &profiles, &cache)?),
        None => for_evaluation(&target, &profiles, &cache)?,
    };
    let instrumented = solver
        .map(|solver| Instrumented::open(solver, &cache.folder().join("coverage"), interrupt))
        .transpose()?;
    let observed = instrumented.as_ref().map_or(&target, |it| &it.solver);
    let trace = (!observed.profile.trace.is_empty()).then_some(TraceLines::default());
    let limit = args.observe_limit.unwrap_or(args.limit);
    let soft_limit = soft_limit(observed, args.observe_soft_limit, limit)?;
    let observe = Observe {
        instrumented,
        trace,
        fusion: Fusion::default(),
        limit,
        soft_limit: Some(soft_limit).filter(|&limit| limit > 0),
        max_trace_lines: None,
    };
    Ok(Evaluator { target, reference, observe, limit: args.limit, timings: 1, frugal: false })
}

fn row_of(input: &Input, evaluated: &Evaluated, evaluator: &Evaluator) -> Row {
    let Evaluated { observation, t_score, complexity, valid, .. } = evaluated;
    let map = evaluator.observe.instrumented.as_ref().map(|instrumented| &*instrumented.map);
    let score = |map: &CoverageMap| {
        let archive = Archive::new(map.file_of_slot());
        observation.coverage.as_ref().map(|counts| reward(counts, &archive, Mode::default()))
    };
    Row {
        file: input.file.clone(),
        valid: *valid,
        target_result: observation.target.answer.name(),
        target_seconds: seconds_of(&observation.target, evaluator.limit),
        reference_result: observation.reference.answer.name(),
        reference_detail: observation.reference.answer.detail().to_owned(),
        reference_seconds: seconds_of(&observation.reference, evaluator.limit),
        target_answers: Vec::new(),
        reference_answers: Vec::new(),
        t_score: *t_score,
        coverage_score: map.and_then(score),
        lines_covered: observation.coverage.as_ref().map(|counts| counts.len()),
        complexity: *complexity,
        bytes: input.bytes,
        trace_lines: observation.trace.as_ref().map(|trace| trace.len()),
        detail: observation.target.answer.detail().to_owned(),
    }
}

/// The CPU seconds that a run took, the limit at most; none if the solver refused the script or was
/// killed, for which Eq. 1 charges seconds that nobody measured.
fn seconds_of(run: &Timed, limit: Duration) -> Option<f64> {
    let seconds = limit.as_secs_f64();
    let time =
        if runtime::ran_out(run, limit) { seconds } else { run.cpu_seconds.clamp(0.0, seconds) };
    runtime::is_valid(run).then_some(time)
}
