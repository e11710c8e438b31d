//! One run on a pair of releases, and which of their reports its defects are.

use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};

use anyhow::Context;
use serde::{Deserialize, Serialize};

use super::{OUTCOMES, Report, Reported};
use crate::defects::store::views::SCRIPT;
use crate::experiments::Phase;
use crate::experiments::fuzz_process::{FuzzProcess, Times};
use crate::experiments::scored::{self, RUN, TIMES};
use crate::experiments::task::TaskRun;
use msf_smt::generator::general::parts::ALL;
use msf_smt::smtlib::script::Script;
use msf_support::order::Order;
use msf_support::storage::names::{DEFECTS, REDUCED};
use msf_support::storage::{read_json, write_atomically};

/// What a run has found of a report.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Outcome {
    pub(super) link: String,
    /// The run's confirmed defects, and those whose reduced script has the report's features.
    pub(super) defects: usize,
    pub(super) with_features: usize,
    /// The first of those that is slow on the same releases, and the seconds after which it was
    /// confirmed.
    pub(super) found: Option<(String, f64)>,
    /// The same for all stored scripts of the defects. Folders of a release lack it.
    pub(super) stored: Option<Stored>,
}

/// The stored scripts that have a report's features.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Stored {
    pub(super) with_features: usize,
    /// The first that is slow on the same releases, as a path within `defects/`.
    pub(super) found: Option<PathBuf>,
}

pub(super) fn run(
    reported: &Reported,
    run: &TaskRun<'_>,
    root: &Path,
    phase: Phase,
) -> anyhow::Result<()> {
    let reports: Vec<&Report> = reported.reports_of(run.task.arm).collect();
    let first = reports.first().context("the arm has no report")?;
    if phase < Phase::Measuring {
        let [target, reference] = [&first.bad, &first.good].map(|version| first.release(version));
        for release in [&target, &reference] {
            run.jobs.solver(&release.parse()?)?;
        }
        let fuzz = FuzzProcess {
            run,
            program: reported.program.as_deref(),
            target: &target,
            reference: &reference,
            generator: Some(ALL),
            jobs: reported.jobs.unwrap_or(NonZeroUsize::MIN),
            root,
        };
        fuzz.run_for(reported.budget)?;
    }

    let defects = defects(root, run)?;
    let outcomes = reports
        .iter()
        .map(|report| report.outcome(&defects, run))
        .collect::<anyhow::Result<Vec<_>>>()?;
    Ok(write_atomically(&root.join(OUTCOMES), &serde_json::to_vec_pretty(&outcomes)?)?)
}

struct Defect {
    name: String,
    seconds: f64,
    reduced: Script,
    /// Its other scripts, each with its path within `defects/`.
    others: Vec<(PathBuf, Script)>,
}

/// The confirmed defects of the search in `root`, the earliest first. One that has merged with
/// another has no folder.
fn defects(root: &Path, run: &TaskRun<'_>) -> anyhow::Result<Vec<Defect>> {
    let times: Times = read_json(&root.join(TIMES))?.unwrap_or_default();
    let all = root.join(RUN).join(DEFECTS);
    let mut defects = Vec::new();
    for (name, seconds) in times {
        let folder = all.join(&name);
        let reduced = folder.join(REDUCED);
        if !reduced.is_file() {
            continue;
        }

        let mut others = Vec::new();
        let files = [
            vec![folder.join(SCRIPT)],
            scored::examples(&folder),
            scored::probable_members(&folder),
        ];
        for file in files.into_iter().flatten().filter(|file| file.is_file()) {
            others.push((file.strip_prefix(&all)?.to_owned(), run.jobs.script(&file)?));
        }
        defects.push(Defect { name, seconds, reduced: run.jobs.script(&reduced)?, others });
    }

    defects.order_by(|one, other| one.seconds.total_cmp(&other.seconds));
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
        let alike: Vec<&Defect> =
            defects.iter().filter(|it| self.has_features_of(&it.reduced)).collect();
        let found = self.first_match(alike.iter().map(|it| (*it, &it.reduced)), run)?;

        let others: Vec<(&PathBuf, &Script)> = defects
            .iter()
            .flat_map(|it| &it.others)
            .filter(|(_, script)| self.has_features_of(script))
            .map(|(file, script)| (file, script))
            .collect();
        let with_features = alike.len() + others.len();
        let found_in_any = match found {
            Some(defect) => Some(Path::new(&defect.name).join(REDUCED)),
            None => self.first_match(others, run)?.cloned(),
        };

        Ok(Outcome {
            link: self.link.clone(),
            defects: defects.len(),
            with_features: alike.len(),
            found: found.map(|it| (it.name.clone(), it.seconds)),
            stored: Some(Stored { with_features, found: found_in_any }),
        })
    }

    fn has_features_of(&self, script: &Script) -> bool {
        self.needs.iter().all(|need| need.is_in(script))
    }

    /// The owner of the first script that is slow on the report's releases.
    fn first_match<'s, T>(
        &self,
        scripts: impl IntoIterator<Item = (T, &'s Script)>,
        run: &TaskRun<'_>,
    ) -> anyhow::Result<Option<T>> {
        for (owner, script) in scripts {
            if self.has_releases_of(script, run)? {
                return Ok(Some(owner));
            }
        }
        Ok(None)
    }

    fn has_releases_of(&self, script: &Script, run: &TaskRun<'_>) -> anyhow::Result<bool> {
        for (version, is_slow) in self.expected() {
            let solver = run.jobs.solver(&self.release(version).parse()?)?;
            if scored::is_slow(script, &solver, run)? != is_slow {
                return Ok(false);
            }
        }
        Ok(true)
    }
}
