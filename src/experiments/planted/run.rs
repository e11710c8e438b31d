//! One run on a planted solver: `fuzz` as a process of its own, and then the record of what it found.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use anyhow::{bail, ensure};

use super::{PlantSet, Planted, copy, labels, names};
use crate::defects::oracle::OracleError;
use crate::experiments::task::TaskRun;
use crate::experiments::{Discovery, Phase};
use crate::fuzzing::config::absolute;
use crate::solvers::solver::installed::Solver;
use crate::solvers::solver::process::{self, Command, Interrupt, Limits};
use crate::support::duration::format_duration;
use crate::support::shell::quote;
use crate::support::storage::file::remove_folder;
use crate::support::storage::names::DEFECTS;
use crate::support::storage::{RunDirectory, write_atomically};

const POLL: Duration = Duration::from_millis(250);
/// Where searches are compared, a defect is what is slow at the search's limit, and nothing else takes solver time.
const SEARCH_OPTIONS: &str = "--limit 1s --confirm-limit 1s --instrumented none --no-triage --no-hunt";

/// The seconds after which each folder of `defects/` was first seen.
pub(super) type Times = BTreeMap<String, f64>;

/// A search that was stopped begins again.
pub(super) fn run(planted: &Planted, run: &TaskRun<'_>) -> anyhow::Result<()> {
    let root = absolute(&run.root());
    let _alone = RunDirectory::claim(&root)?;
    let phase = run.phase()?;
    if phase == Phase::Finished {
        return Ok(());
    }
    let (set, original) = (planted.set_of(run.task.arm)?, run.jobs.solver(&planted.solver.parse()?)?);
    // Only now, so that a mistyped solver can be corrected in the same folder.
    run.folder.write(Path::new(names::BEGUN), &serde_json::to_vec_pretty(&planted.begun(run.folder.plan.seed))?)?;
    let fuzz = Fuzz { planted, run, set: &set, original: &original, out: root.join(names::RUN) };
    let budget = format_duration(planted.budget);
    if let (_, Some(search)) = planted.parts(run.task.arm) {
        // One plant is one cause, so the rest of the budget would tell nothing.
        fuzz.run(&format!("{SEARCH_OPTIONS} --solver-budget {budget} --variant {search}"), set.plants.len() == 1)?;
        let found = Discovery::of_store(&fuzz.out)?.found;
        return Ok(write_atomically(&root.join(names::FOUND), &serde_json::to_vec(&found)?)?);
    }
    if phase < Phase::Measuring {
        let (ended, times) = fuzz.run(&format!("--budget {budget}"), false)?;
        write_atomically(&root.join(names::TIMES), &serde_json::to_vec_pretty(&times)?)?;
        write_atomically(&root.join(names::ENDED), (ended.stderr_text() + &ended.stdout_text()).as_bytes())?;
    }
    let labels = labels::of(&root, &original, &set, run)?;
    Ok(write_atomically(&root.join(names::LABELS), &serde_json::to_vec_pretty(&labels)?)?)
}

/// A call of `fuzz`.
struct Fuzz<'a> {
    planted: &'a Planted,
    run: &'a TaskRun<'a>,
    set: &'a PlantSet,
    original: &'a Solver,
    out: PathBuf,
}

impl Fuzz<'_> {
    /// Runs it with these options; only until its first defect if `wants_one`.
    fn run(&self, options: &str, wants_one: bool) -> anyhow::Result<(process::Run, Times)> {
        remove_folder(&self.out)?;
        let (command, interrupt) = (self.command()?.args(options.split_whitespace()), self.run.interrupt);
        let (ended, times) = interrupt.until(None, |halt| {
            watched(&self.out.join(DEFECTS), wants_one.then_some(halt), || {
                process::run(command, &Limits::wall(f64::INFINITY), halt)
            })
        });
        let ended = ended?;
        ensure!(!interrupt.is_set(), OracleError::Interrupted);
        if ended.succeeded() || (wants_one && !times.is_empty()) {
            return Ok((ended, times));
        }
        let said = ended.stderr_text();
        bail!("{}", said.lines().rev().find_map(|line| line.strip_prefix("error: ")).unwrap_or("fuzz was killed"))
    }

    fn command(&self) -> anyhow::Result<Command> {
        let Planted { solver, reference, program, .. } = self.planted;
        let (target, reference) = if let Some(reference) = reference {
            (solver.clone(), reference)
        } else {
            let folder = absolute(self.run.folder.root()).join(&self.set.name);
            let copy = copy::planted(self.original, self.set, &folder, self.run.interrupt)?;
            (quote(&copy.executable.to_string_lossy()), solver)
        };
        let profiles =
            self.run.jobs.profiles().into_iter().flat_map(|file| [OsString::from("--profiles"), file.into()]);
        Ok(Command::new(program.clone().map_or_else(std::env::current_exe, Ok)?)
            .args(["fuzz", "--target", &target, "--reference", reference, "--jobs", "1"])
            .args(["--seed", &self.run.seed().to_string()])
            .args(self.set.plants.iter().take(1).flat_map(|plant| ["--generator", &plant.generator]))
            .args(profiles)
            .arg("--out")
            .arg(&self.out))
    }
}

/// Does the work, and notes when each entry of the folder appears. Dates of files would not do: a run writes its reports again.
/// `halt` is set after the first entry.
fn watched<T: Send>(folder: &Path, halt: Option<&Interrupt>, work: impl FnOnce() -> T + Send) -> (T, Times) {
    std::thread::scope(|scope| {
        let (worker, begun, mut times) = (scope.spawn(work), Instant::now(), Times::new());
        loop {
            let has_ended = worker.is_finished();
            for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
                times.entry(entry.file_name().to_string_lossy().into_owned()).or_insert(begun.elapsed().as_secs_f64());
            }
            if has_ended {
                return (worker.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)), times);
            }
            std::thread::sleep(POLL);
            halt.filter(|_| !times.is_empty()).inspect(|halt| halt.set());
        }
    })
}
