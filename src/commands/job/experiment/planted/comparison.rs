//! Runs each search several times with the same solver time: on a single plant until it has a defect, else to the end.

use std::path::{Path, PathBuf};

use rayon::prelude::*;

use super::{Experiment, RUN, begin};
use crate::commands::job::place::remove_folder;
use crate::experiments::Discovery;
use crate::experiments::planted::comparison::{Trials, table};
use crate::experiments::planted::{Arm, Planted, Scale};
use crate::solvers::solver::process::Interrupt;
use crate::support::duration::format_duration;
use crate::support::stderr::progress;
use crate::support::storage::{read_json, write_atomically};
use crate::support::threads::thread_pool;

/// In the folder of a run that has ended: the solver seconds to each cause.
const FOUND: &str = "found.json";
/// A defect is what is slow at the search's limit, and nothing else takes solver time.
const OPTIONS: &str = "--limit 1s --confirm-limit 1s --instrumented none --no-triage --no-hunt";

/// Makes the runs that have not ended, repeat by repeat.
pub(crate) fn run(
    spec: &Planted,
    scale: &Scale,
    (root, jobs): (&Path, usize),
    interrupt: &Interrupt,
) -> anyhow::Result<Vec<Trials>> {
    let unplanted = || vec![Arm { name: "unplanted".to_owned(), plants: Vec::new() }];
    let arms = if scale.reference.is_some() { unplanted() } else { spec.arms(&scale.arms)? };
    let (original, directory) = begin(scale, root, interrupt)?;
    let experiment = Experiment { scale, original: &original, root: directory.root(), interrupt };
    for arm in arms.iter().filter(|arm| !arm.plants.is_empty()) {
        experiment.plant(arm)?;
        experiment.check(arm)?;
    }
    let pairs = || arms.iter().flat_map(|arm| scale.searches.iter().map(move |search| (arm, search.as_str())));
    let repeats = 0..u64::from(scale.repeats.unwrap_or(1));
    let runs = repeats.clone().flat_map(|repeat| pairs().map(move |pair| (pair, repeat)));
    let pool = thread_pool(jobs)?;
    pool.install(|| runs.par_bridge().try_for_each(|(pair, repeat)| experiment.found(pair, repeat).map(drop)))?;
    let mut all = Vec::new();
    for (arm, search) in pairs() {
        let runs =
            repeats.clone().map(|repeat| experiment.found((arm, search), repeat)).collect::<anyhow::Result<_>>()?;
        all.push(Trials { arm: arm.name.clone(), search: search.to_owned(), runs });
    }
    directory.write("searches.md", table(&all, scale.budget.as_secs_f64()).as_bytes())?;
    Ok(all)
}

impl Experiment<'_> {
    /// The solver seconds to each cause of a run, which is made unless it has ended.
    fn found(&self, (arm, search): (&Arm, &str), repeat: u64) -> anyhow::Result<Vec<f64>> {
        let name = search.replace(|c: char| !c.is_alphanumeric(), "-");
        let folder: PathBuf = self.root.join(&arm.name).join(format!("{name}-{:03}", repeat + 1));
        if let Some(found) = read_json(&folder.join(FOUND))? {
            return Ok(found);
        }
        progress!("{}: {search}, run {}", arm.name, repeat + 1);
        remove_folder(&folder)?;
        let options = format!("{OPTIONS} --solver-budget {} --variant {search}", format_duration(self.scale.budget));
        let options: Vec<&str> = options.split_whitespace().collect();
        self.run_fuzz(arm, (self.scale.seed.wrapping_add(repeat), &options), &folder.join(RUN), arm.plants.len() == 1)?;
        let found = Discovery::of_store(&folder.join(RUN))?.found;
        write_atomically(&folder.join(FOUND), &serde_json::to_vec(&found)?)?;
        Ok(found)
    }
}
