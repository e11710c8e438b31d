//! Runs `fuzz` as a user would, in a process of its own, so that an experiment can also measure
//! another release of it.

use std::collections::BTreeMap;
use std::num::NonZeroUsize;
use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::{bail, ensure};

use super::scored::{RUN, TIMES};
use super::task::TaskRun;
use crate::defects::oracle::OracleError;
use msf_solvers::solver::process::{self, Command, Interrupt, Limits};
use msf_support::duration::format_duration;
use msf_support::storage::file::remove_folder;
use msf_support::storage::names::DEFECTS;
use msf_support::storage::rendered::list;
use msf_support::storage::write_atomically;

const POLL: Duration = Duration::from_millis(250);

/// The seconds after which each folder of `defects/` was first seen.
pub(super) type Times = BTreeMap<String, f64>;

/// A call of `fuzz` with the run's seed.
pub(super) struct FuzzProcess<'a> {
    pub(super) run: &'a TaskRun<'a>,
    /// Another `mulstringfuzz` than this one.
    pub(super) program: Option<&'a Path>,
    pub(super) target: &'a str,
    pub(super) reference: &'a str,
    pub(super) generator: Option<&'a str>,
    pub(super) jobs: NonZeroUsize,
    /// The folder of the run.
    pub(super) root: &'a Path,
}

impl FuzzProcess<'_> {
    /// Runs it anew for this wall time, and stores when each defect appeared.
    pub(super) fn run_for(&self, budget: Duration) -> anyhow::Result<process::Run> {
        let (ended, times) = self.run(&format!("--budget {}", format_duration(budget)), false)?;
        write_atomically(&self.root.join(TIMES), &serde_json::to_vec_pretty(&times)?)?;
        Ok(ended)
    }

    /// Runs it anew with these options; only until its first defect if `wants_one`.
    pub(super) fn run(
        &self,
        options: &str,
        wants_one: bool,
    ) -> anyhow::Result<(process::Run, Times)> {
        let out = self.root.join(RUN);
        remove_folder(&out)?;

        let command = self.command()?.arg("--out").arg(&out).args(options.split_whitespace());
        let interrupt = self.run.interrupt;
        let (ended, times) = interrupt.until(None, |halt| {
            watched(&out.join(DEFECTS), wants_one.then_some(halt), || {
                process::run(command, &Limits::wall(f64::INFINITY), halt)
            })
        });
        let ended = ended?;
        ensure!(!interrupt.is_set(), OracleError::Interrupted);
        if ended.succeeded() || (wants_one && !times.is_empty()) {
            return Ok((ended, times));
        }
        let said = ended.stderr_text();
        let error = said.lines().rev().find_map(|line| line.strip_prefix("error: "));
        bail!("{}", error.unwrap_or("fuzz was killed"))
    }

    fn command(&self) -> anyhow::Result<Command> {
        let profiles = self.run.jobs.profiles();
        Ok(Command::new(self.program.map(Path::to_owned).map_or_else(std::env::current_exe, Ok)?)
            .args(["fuzz", "--target", self.target, "--reference", self.reference])
            .args(["--jobs", &self.jobs.to_string()])
            .args(["--seed", &self.run.seed().to_string()])
            .args(self.generator.into_iter().flat_map(|generator| ["--generator", generator]))
            .args(profiles.into_iter().flat_map(|file| [Path::new("--profiles"), file])))
    }
}

/// Does the work, and notes when each entry of the folder appears. Dates of files would not do: a
/// run writes its reports again. `halt` is set after the first entry.
fn watched<T: Send>(
    folder: &Path,
    halt: Option<&Interrupt>,
    work: impl FnOnce() -> T + Send,
) -> (T, Times) {
    std::thread::scope(|scope| {
        let (worker, begun, mut times) = (scope.spawn(work), Instant::now(), Times::new());
        loop {
            let has_ended = worker.is_finished();
            for (name, _) in list(folder) {
                times.entry(name).or_insert(begun.elapsed().as_secs_f64());
            }
            if has_ended {
                let result = worker.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic));
                return (result, times);
            }
            std::thread::sleep(POLL);
            halt.filter(|_| !times.is_empty()).inspect(|halt| halt.set());
        }
    })
}
