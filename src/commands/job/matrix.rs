//! A matrix: the same scripts on many solvers, mostly versions of one.

use std::collections::BTreeSet;
use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::{bail, ensure};
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};

use crate::commands::job::input::{read, split_script_file, warn_of_escapes, with_query};
use crate::commands::job::place::new_folder;
use crate::commands::job::solvers::provers;
use crate::commands::job::users_script::Reader;
use crate::defects::matrix::{Cell, LeftOut, Matrix, Measure, Subject, Verdict};
use crate::defects::oracle::omissions::describe_queries_after_exit;
use crate::defects::oracle::prover::{InstalledProver, Prover};
use crate::defects::oracle::queries::NO_QUERY;
use crate::defects::results::{ScriptFile, script_files_of};
use crate::report;
use msf_smt::semantics::model;
use msf_smt::smtlib::dialect::Dialect;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::SolverSpec;
use msf_solvers::solver::provision::{Cache, known_profiles};
use msf_support::duration::parse_duration;
use msf_support::number::positive;
use msf_support::storage::{Table, internal_errors, names, write_atomically};

// No doc comment: it would replace the description of the subcommand.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct MatrixRequest {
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
    /// Write the table to this new folder, with its heat map (matrix.md, .json, .csv, .svg, .png,
    /// .pdf), the number of defects of each solver (releases.csv, .svg, .png, .pdf), their scores and
    /// times (cdf.csv, .svg, .png, .pdf), and each run as it ends (runs.csv; with --answers, script by script)
    #[arg(long, short, value_name = "DIR", help_heading = "Output")]
    pub out: Option<PathBuf>,
    /// The random seed of each solver [default: its own]
    #[arg(long, value_name = "N", help_heading = "Solvers")]
    pub seed: Option<u32>,
    /// A file with more solver profiles
    #[arg(long, value_name = "FILE", help_heading = "Solvers")]
    pub profiles: Option<PathBuf>,
}

/// The file that each run goes into as it ends.
const RUNS: &str = "runs.csv";

/// A row of that file.
#[derive(Debug, Serialize, Deserialize)]
struct RunRow {
    #[serde(rename = "instance")]
    name: String,
    solver: String,
    result: String,
    seconds: f64,
    verdict: Verdict,
    detail: String,
}

/// Runs all on all, and writes the table where it is to go: after an interrupt that of what is
/// finished.
pub(crate) fn run(args: &MatrixRequest, interrupt: &Interrupt) -> anyhow::Result<Matrix> {
    let Prepared { subjects, left_out, provers } = prepared(args, interrupt)?;
    let matrix = Matrix { left_out, ..measured(args, &subjects, &provers, interrupt)? };
    if let Some(folder) = &args.out {
        if !matrix.rows.is_empty() {
            report::write_matrix(&matrix, folder)?;
        }
        write_atomically(&folder.join("matrix.md"), matrix.markdown().as_bytes())?;
        write_atomically(
            &folder.join("matrix.json"),
            serde_json::to_string_pretty(&matrix)?.as_bytes(),
        )?;
    }
    Ok(matrix)
}

/// What is run, and on what.
pub(super) struct Prepared {
    pub(super) subjects: Vec<Subject>,
    pub(super) left_out: Vec<LeftOut>,
    pub(super) provers: Vec<InstalledProver>,
}

/// Reads the scripts, makes the folder of the results, and gets the solvers.
pub(super) fn prepared(args: &MatrixRequest, interrupt: &Interrupt) -> anyhow::Result<Prepared> {
    let solvers: Vec<_> = args.solvers.iter().map(|solver| solver.seeded(args.seed)).collect();
    refuse_twice(solvers.iter().map(ToString::to_string))?;
    let (subjects, left_out) =
        read_all(args, &Reader::new(&solvers, args.profiles.as_deref(), interrupt))?;
    if let Some(folder) = &args.out {
        new_folder(folder)?;
    }
    let profiles = known_profiles(args.profiles.as_deref(), &Cache::locate()?)?;
    let provers = provers(&solvers, &profiles, interrupt)?;
    refuse_twice(provers.iter().map(|prover| prover.name().to_owned()))?;
    Ok(Prepared { subjects, left_out, provers })
}

/// Runs all on all; each run is kept as it ends.
fn measured(
    args: &MatrixRequest,
    subjects: &[Subject],
    provers: &[InstalledProver],
    interrupt: &Interrupt,
) -> anyhow::Result<Matrix> {
    let provers: Vec<&dyn Prover> = provers.iter().map(|prover| prover as &dyn Prover).collect();
    let pool = msf_support::threads::thread_pool(args.jobs.get())?;
    let runs = args
        .out
        .as_ref()
        .map(|folder| Table::open(&folder.join(RUNS)))
        .transpose()?
        .map(Mutex::new);
    let failure = Mutex::new(None);
    let measure = if args.answers { Measure::Answers } else { Measure::Time };
    let matrix = interrupt.until(None, |halt| {
        let on_run = |name: &str, solver: &str, cell: &Cell| {
            if cell.is_internal_error() {
                tracing::warn!("internal error on {name} for {solver}: {}", cell.detail);
                keep_apart(args, subjects, name, &cell.detail);
            }
            let Cell { result, seconds, verdict, detail } = cell.clone();
            tracing::info!(instance = name, solver, result, seconds, "run");
            let Some(runs) = &runs else { return };
            let row = RunRow {
                name: name.to_owned(),
                solver: solver.to_owned(),
                result: result.to_owned(),
                seconds,
                verdict,
                detail,
            };
            if let Err(error) = runs.lock().append(&row) {
                // What cannot be kept need not be measured.
                failure.lock().get_or_insert(error);
                halt.set();
            }
        };
        Matrix::of(subjects, &provers, (measure, args.limit), &pool, &on_run, halt)
    });
    match failure.into_inner() {
        Some(failure) => Err(failure.into()),
        None => Ok(matrix),
    }
}

/// Keeps a script on which this program itself failed, if there is a folder for
/// the result.
fn keep_apart(args: &MatrixRequest, subjects: &[Subject], name: &str, message: &str) {
    let Some(folder) = args.out.as_ref().map(|out| out.join(names::INTERNAL_ERRORS)) else {
        return;
    };
    let Some(subject) = subjects.iter().find(|subject| subject.name == name) else { return };
    // One that cannot be printed has its file.
    let text = subject.script.to_text(Dialect::SmtLib26).unwrap_or_default();
    if let Err(error) =
        internal_errors::keep(&folder, &internal_errors::file_name(name), message, &text)
    {
        tracing::warn!("the script of {name} is not kept: {error}");
    }
}

/// Reads the scripts, and says of the others why they cannot be read: one of these keeps none of
/// the others from being run.
fn read_all(
    args: &MatrixRequest,
    reader: &Reader<'_>,
) -> anyhow::Result<(Vec<Subject>, Vec<LeftOut>)> {
    for path in &args.defects {
        let words = "holds no scripts: it contains no .smt2 files";
        ensure!(!script_files_of(&[path])?.is_empty(), "{} {words}", path.display());
    }
    let (mut subjects, mut left_out) = (Vec::new(), Vec::new());
    for script_file in script_files_of(&args.defects)?.into_iter().flat_map(split_script_file) {
        let reason = match read_subject(&script_file, args.answers, reader) {
            Ok((subject, omission)) => {
                subjects.push(subject);
                omission
            }
            Err(error) => Some(format!("{error:#}")),
        };
        left_out.extend(reason.map(|reason| LeftOut { name: script_file.name, reason }));
    }
    match left_out.first() {
        Some(first) if subjects.is_empty() && !first.reason.ends_with(NO_QUERY) => {
            bail!("no script can be read: {}", first.reason)
        }
        _ => Ok((subjects, left_out)),
    }
}

/// Reads a script, and if it is wanted the assignment that a hunt has left beside it. One that
/// cannot be read proves nothing. The script comes with what of its file is not run.
fn read_subject(
    script_file: &ScriptFile,
    with_assignment: bool,
    reader: &Reader<'_>,
) -> anyhow::Result<(Subject, Option<String>)> {
    let (file, text) = (script_file.best(), read(&script_file.best())?);
    let script = reader.runnable(&file, &text)?.script;
    let script = if with_assignment { with_query(&file, script)? } else { script };
    if script_file.reduced.is_none() {
        warn_of_escapes(&file, &text, "(set-info :smt-lib-version VERSION)");
    }
    let model_in = |path: &PathBuf| {
        let printed = read(path)?;
        let dialect = model::literal_dialect(&printed, &text);
        anyhow::Ok(model::read(&printed, &path.display().to_string(), &script, dialect)?)
    };
    let assignment = match script_file.assignment.as_ref().filter(|_| with_assignment).map(model_in)
    {
        Some(Err(error)) => {
            tracing::warn!(error = format!("{error:#}"), "the assignment is not used");
            None
        }
        assignment => assignment.transpose()?,
    };

    let subject = Subject { name: script_file.name.clone(), script, assignment };
    Ok((subject, describe_queries_after_exit(&text)))
}

/// Refuses names of which one comes twice: a column that is there already says nothing new.
fn refuse_twice(names: impl Iterator<Item = String>) -> anyhow::Result<()> {
    let mut seen = BTreeSet::new();
    for name in names {
        ensure!(!seen.contains(&name), "--solver {name} is given twice");
        seen.insert(name);
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use msf_smt::smtlib::script::Script;

    #[test]
    fn a_script_on_which_the_program_failed_is_kept_beside_the_table() {
        let folder = tempfile::tempdir().expect("a folder");
        let args = MatrixRequest {
            defects: Vec::new(),
            solvers: Vec::new(),
            answers: false,
            limit: Duration::ZERO,
            jobs: NonZeroUsize::MIN,
            out: Some(folder.path().to_owned()),
            seed: None,
            profiles: None,
        };
        let script = Script::read("(check-sat)\n");
        keep_apart(
            &args,
            &[Subject { name: "in/a".to_owned(), script, assignment: None }],
            "in/a",
            "no rule (src/x.rs:1)",
        );
        let kept = std::fs::read_to_string(folder.path().join("internal-errors/in-a.smt2"))
            .expect("it is kept");
        assert!(
            kept.starts_with("; no rule (src/x.rs:1)\n") && kept.contains("(check-sat)"),
            "{kept}"
        );
    }
}
