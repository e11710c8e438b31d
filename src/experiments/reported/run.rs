//! One run on a pair of releases, and which of their reports its defects are.

use std::path::Path;
use std::time::Duration;

use anyhow::Context;
use serde::{Deserialize, Serialize};

use super::{Report, Reported, names};
use crate::experiments::Phase;
use crate::experiments::fuzz_process::{FuzzProcess, Times};
use crate::experiments::task::TaskRun;
use crate::fuzzing::config::absolute;
use crate::smt::generator::general::parts::ALL;
use crate::smt::smtlib::script::Script;
use crate::solvers::evaluate::runtime::ran_out;
use crate::solvers::evaluate::time;
use crate::support::duration::format_duration;
use crate::support::storage::names::{DEFECTS, REDUCED};
use crate::support::storage::{RunDirectory, read_json, write_atomically};

/// A script is slow on a release without an answer in this CPU time.
const SLOW: Duration = Duration::from_secs(1);

/// What a run has found of a report.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Outcome {
    pub(super) link: String,
    /// The run's confirmed defects, and how many of them have the report's features.
    pub(super) defects: usize,
    pub(super) with_features: usize,
    /// The first of those that is slow on the same releases, and the seconds after which it was
    /// confirmed.
    pub(super) found: Option<(String, f64)>,
}

pub(super) fn run(reported: &Reported, run: &TaskRun<'_>) -> anyhow::Result<()> {
    let root = absolute(&run.root());
    let _alone = RunDirectory::claim(&root)?;
    let (phase, out) = (run.phase()?, root.join(names::RUN));
    if phase == Phase::Finished {
        return Ok(());
    }
    let reports: Vec<&Report> = reported.reports_of(run.task.arm).collect();
    let first = reports.first().context("the arm has no report")?;
    if phase < Phase::Measuring {
        let [target, reference] = [&first.bad, &first.good].map(|version| first.release(version));
        for release in [&target, &reference] {
            run.jobs.solver(&release.parse()?)?;
        }
        let program = reported.program.as_deref();
        let fuzz = FuzzProcess {
            run,
            program,
            target: &target,
            reference: &reference,
            generator: Some(ALL),
            out: &out,
        };
        let (_, times) =
            fuzz.run(&format!("--budget {}", format_duration(reported.budget)), false)?;
        write_atomically(&root.join(names::TIMES), &serde_json::to_vec_pretty(&times)?)?;
    }
    let defects = defects(&out, read_json(&root.join(names::TIMES))?.unwrap_or_default(), run)?;
    let outcomes = reports
        .iter()
        .map(|report| report.outcome(&defects, run))
        .collect::<anyhow::Result<Vec<_>>>()?;
    Ok(write_atomically(&root.join(names::OUTCOMES), &serde_json::to_vec_pretty(&outcomes)?)?)
}

struct Defect {
    name: String,
    seconds: f64,
    script: Script,
}

/// The confirmed defects of the search in `out`, the earliest first. One that has merged with
/// another has no folder.
fn defects(out: &Path, times: Times, run: &TaskRun<'_>) -> anyhow::Result<Vec<Defect>> {
    let mut defects = Vec::new();
    for (name, seconds) in times {
        let file = out.join(DEFECTS).join(&name).join(REDUCED);
        if file.is_file() {
            defects.push(Defect { name, seconds, script: run.jobs.script(&file)? });
        }
    }
    defects.sort_by(|one, other| one.seconds.total_cmp(&other.seconds));
    Ok(defects)
}

impl Report {
    /// Its releases, each with whether the script is slow on it.
    pub(super) fn expected(&self) -> Vec<(&str, bool)> {
        let mut all = vec![(self.good.as_str(), false), (&self.bad, true), (&self.last_bad, true)];
        all.extend(self.good_again.as_deref().map(|version| (version, false)));
        all.dedup();
        all
    }

    fn outcome(&self, defects: &[Defect], run: &TaskRun<'_>) -> anyhow::Result<Outcome> {
        let alike: Vec<&Defect> = defects
            .iter()
            .filter(|it| self.needs.iter().all(|need| need.is_in(&it.script)))
            .collect();
        let mut found = None;
        for defect in &alike {
            if self.has_releases_of(&defect.script, run)? {
                found = Some((defect.name.clone(), defect.seconds));
                break;
            }
        }
        Ok(Outcome {
            link: self.link.clone(),
            defects: defects.len(),
            with_features: alike.len(),
            found,
        })
    }

    fn has_releases_of(&self, script: &Script, run: &TaskRun<'_>) -> anyhow::Result<bool> {
        for (version, is_slow) in self.expected() {
            let solver = run.jobs.solver(&self.release(version).parse()?)?;
            if ran_out(&time(script, &solver, SLOW, run.interrupt)?, SLOW) != is_slow {
                return Ok(false);
            }
        }
        Ok(true)
    }
}
