//! The true causes of the defects that a run has reported, found by switching plants on and off.

use std::fs;
use std::path::Path;

use anyhow::Context;

use super::binary::Binary;
use super::score::{Label, Labelled};
use super::{Plant, PlantSet};
use crate::defects::store::views::SCRIPT;
use crate::experiments::fuzz_process::Times;
use crate::experiments::scored::{self, RUN, TIMES};
use crate::experiments::task::TaskRun;
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::installed::Solver;
use msf_support::storage::names::{DEFECTS, REDUCED};
use msf_support::storage::read_json;

/// The labels of the defects of the search that has ended in `root`.
pub(super) fn of(
    root: &Path,
    original: &Solver,
    set: &PlantSet,
    run: &TaskRun<'_>,
) -> anyhow::Result<Vec<Labelled>> {
    let (binary, mut solver) = (Binary::read(&original.executable, &set.plants)?, original.clone());
    solver.executable = root.join("labelling");
    let is_slow = |script: &Script, plants: &[Plant]| {
        binary.write(&solver.executable, plants)?;
        scored::is_slow(script, &solver, run)
    };
    let times: Times = read_json(&root.join(TIMES))?.unwrap_or_default();
    let mut labels = Vec::new();
    for defect in scored::entries(&root.join(RUN).join(DEFECTS)) {
        let Some(best) =
            [REDUCED, SCRIPT].map(|it| defect.join(it)).into_iter().find(|it| it.is_file())
        else {
            continue;
        };
        let script = run.jobs.script(&best)?;
        let mut label = alone(&script, &set.plants, &is_slow)?;
        if label.is_empty() {
            label.extend(together(&script, &set.plants, &is_slow)?);
        }
        let mut examples = Vec::new();
        if set.plants.len() > 1 {
            for file in scored::examples(&defect) {
                examples.push(alone(&run.jobs.script(&file)?, &set.plants, &is_slow)?);
            }
        }
        let seen = times.iter().find(|(name, _)| defect.ends_with(name));
        let (_, &seconds) =
            seen.with_context(|| format!("{} has no {TIMES}: choose a new --out", set.name))?;
        labels.push(Labelled { label, examples, seconds });
    }
    // It is not there if nothing was labelled.
    drop(fs::remove_file(&solver.executable));
    Ok(labels)
}

type IsSlow<'a> = &'a dyn Fn(&Script, &[Plant]) -> anyhow::Result<bool>;

/// The plants of which each alone makes the script slow.
fn alone(script: &Script, plants: &[Plant], is_slow: IsSlow<'_>) -> anyhow::Result<Label> {
    let mut label = Label::new();
    if !is_slow(script, &[])? {
        for plant in plants {
            label.extend(
                is_slow(script, std::slice::from_ref(plant))?.then(|| plant.name().to_owned()),
            );
        }
    }
    Ok(label)
}

/// A set of several plants that keeps the script slow, and from which none can be dropped.
fn together(
    script: &Script,
    plants: &[Plant],
    is_slow: IsSlow<'_>,
) -> anyhow::Result<Option<String>> {
    let mut kept = plants.to_vec();
    for plant in plants {
        let fewer: Vec<Plant> = kept.iter().filter(|it| *it != plant).cloned().collect();
        if is_slow(script, &fewer)? {
            kept = fewer;
        }
    }
    Ok((kept.len() > 1).then(|| kept.iter().map(Plant::name).collect::<Vec<_>>().join("+")))
}
