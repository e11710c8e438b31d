//! How many known defects hunts find again: the version in which one is mended says `sat` to a
//! script (STORM's RQ2).

use super::hunted::{FinishedHunt, Hunted};
use super::layout::Table;
use crate::experiments::Defect;
use msf_support::number::counted;

pub(super) fn table(hunted: &Hunted<'_>) -> Table {
    let known: Vec<&Defect> =
        hunted.hunts.defects.iter().filter(|defect| defect.fixed.is_some()).collect();
    let sum = |defect: &Defect, count: fn(&FinishedHunt<'_>) -> u64| -> u64 {
        hunted.runs.iter().filter(|run| run.defect.name == defect.name).map(count).sum()
    };

    let found_again = known.iter().filter(|defect| sum(defect, sat_when_fixed) > 0).count();
    let note = format!(
        "A run rediscovers a known defect if the version with the fix answers sat on one of the \
         run's unreduced findings. Found again: {found_again} of {}; in the paper 6 of 21 that \
         were reported in three months. {}.",
        counted(known.len(), "defect"),
        hunted.finished()
    );

    Table::new("rediscovered", "Known defects that were rediscovered (RQ2)", &note)
        .fill(known)
        .add("Defect", "defect", |it| &it.name)
        .add("Solver", "solver", |it| &it.solver)
        .add("Fixed in", "fixed", |it| it.fixed.as_ref().map_or(String::new(), ToString::to_string))
        .add_count("Runs", "runs", |it| sum(it, |_| 1))
        .add_count("Scripts", "instances", |it| sum(it, |run| run.scripts))
        .add_count("Runs with a wrong unsat", "runs_wrong", |it| sum(it, |run| run.found.into()))
        .add_count("Findings", "findings", |it| sum(it, findings))
        .add_count("Fixed: sat", "fixed_sat", |it| sum(it, sat_when_fixed))
        .add_count("Runs that find it again", "runs_again", |it| {
            sum(it, |run| (sat_when_fixed(run) > 0).into())
        })
        .finish()
}

fn findings(run: &FinishedHunt<'_>) -> u64 {
    run.rediscovery.as_ref().map_or(0, |it| it.scripts)
}

fn sat_when_fixed(run: &FinishedHunt<'_>) -> u64 {
    run.rediscovery.as_ref().map_or(0, |it| it.sat)
}
