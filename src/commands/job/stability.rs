//! `matrix --perturb`: each script in many forms on each solver.

use std::path::{Path, PathBuf};

use super::matrix::{MatrixRequest, Prepared, prepared};
use crate::defects::matrix::LeftOut;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::commands::{computes, with_only};
use crate::defects::oracle::prover::{InstalledProver, Prover};
use crate::defects::oracle::queries::NO_QUERY;
use crate::defects::oracle::references::as_read;
use crate::defects::stability::{Stabilities, Stability};
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::process::Interrupt;
use msf_support::failure::NotWritten;
use msf_support::note;
use msf_support::stderr::progress;
use msf_support::storage::write_atomically;

pub(crate) const TABLE: &str = "stability.md";
const JSON: &str = "stability.json";

/// Runs `count` forms of each change. The files are written again after each row, so a kill loses
/// one row at most.
pub(crate) fn run(
    args: &MatrixRequest,
    count: u32,
    interrupt: &Interrupt,
) -> anyhow::Result<Stabilities> {
    let Prepared { subjects, left_out, provers } = prepared(args, interrupt)?;
    let pool = msf_support::threads::thread_pool(args.jobs.get())?;
    let mut all = Stabilities {
        limit_seconds: args.limit.as_secs_f64(),
        rows: Vec::new(),
        left_out,
        interrupted: false,
    };
    'subjects: for subject in &subjects {
        let script = with_only(&subject.script, &[]);
        if script.queries().next().is_none() {
            all.left_out
                .push(LeftOut { name: subject.name.clone(), reason: format!("it {NO_QUERY}") });
            continue;
        }
        if subject.script.commands.iter().any(computes) {
            note::once(&format!(
                "{}: only its queries run; `matrix` without --perturb times all commands",
                subject.name
            ));
        }
        for prover in &provers {
            progress!("{}: {} runs its forms", subject.name, prover.name());
            match pool.install(|| {
                Stability::of((&subject.name, &*script), prover, (count, args.limit), interrupt)
            }) {
                Err(OracleError::Interrupted) => {
                    all.interrupted = true;
                    break 'subjects;
                }
                row => all.rows.push(row?),
            }
            if let Some(out) = &args.out {
                write_forms(&all, &script, prover, out)?;
                write_table(&all, out)?;
            }
        }
    }
    args.out.iter().try_for_each(|out| write_table(&all, out))?;
    Ok(all)
}

/// The files of the quickest and the slowest form of a row. They begin with its number, because
/// names may be alike.
pub(crate) fn files_of(all: &Stabilities, row: usize, out: &Path) -> [PathBuf; 2] {
    let name = Path::new(&all.rows[row].name).file_name().unwrap_or_default().to_string_lossy();
    let name = &name[..name.floor_char_boundary(100)];
    ["quickest", "slowest"].map(|it| out.join(format!("forms/{:03}-{name}.{it}.smt2", row + 1)))
}

/// Writes those of the last row.
fn write_forms(
    all: &Stabilities,
    script: &Script,
    prover: &InstalledProver,
    out: &Path,
) -> anyhow::Result<()> {
    let Some(runs) = all.rows.last().and_then(Stability::extremes) else { return Ok(()) };
    let folder = out.join("forms");
    std::fs::create_dir_all(&folder).map_err(|source| NotWritten { path: folder, source })?;
    for (run, file) in runs.into_iter().zip(files_of(all, all.rows.len() - 1, out)) {
        let text = as_read(&run.form.standing_alone(script, prover.family()), prover).text;
        let (solver, answer) = (prover.name().replace(char::is_control, " "), run.answer.name());
        let head = format!(
            "; {solver} on {}: {answer} after {:.2} s of CPU time\n",
            run.form, run.seconds
        );
        write_atomically(&file, (head + &text).as_bytes())?;
    }
    Ok(())
}

fn write_table(all: &Stabilities, out: &Path) -> anyhow::Result<()> {
    write_atomically(&out.join(TABLE), all.markdown().as_bytes())?;
    Ok(write_atomically(&out.join(JSON), serde_json::to_string_pretty(all)?.as_bytes())?)
}
