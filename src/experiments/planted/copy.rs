//! The planted copy of a solver, which all runs on one set of plants share.

use std::fs::{self, File};
use std::path::Path;
use std::time::Duration;

use anyhow::ensure;

use super::binary::Binary;
use super::{Plant, PlantSet, names};
use msf_smt::generator::{Generator, PRESETS, Swarm};
use msf_solvers::evaluate::time;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::fragments::{LOGIC, shared_fragment};
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::Interrupt;
use msf_support::failure::NotWritten;
use msf_support::random::rng_for;
use msf_support::storage::file::unless_missing;
use msf_support::storage::{read_json, write_atomically};

/// Scripts on which a planted copy must not contradict the original, and the limit of each. A plant
/// may only cost time: one that changes answers is no cause of slowness.
const CHECKS: u32 = 40;
const CHECK_LIMIT: Duration = Duration::from_millis(100);

/// The copy of `original` in `folder`. The first process that needs it makes and checks it, and the
/// others wait.
pub(super) fn planted(
    original: &Solver,
    set: &PlantSet,
    folder: &Path,
    interrupt: &Interrupt,
) -> anyhow::Result<Solver> {
    let not_written = |source| NotWritten { path: folder.to_owned(), source };
    let mut copy = original.clone();
    copy.executable = folder.join(names::COPY);
    let _lock =
        File::open(folder).and_then(|lock| lock.lock().map(|()| lock)).map_err(not_written)?;
    let checked = folder.join(names::CHECKED);
    if copy.executable.is_file() && read_json::<Vec<Plant>>(&checked)?.as_ref() == Some(&set.plants)
    {
        return Ok(copy);
    }
    let binary = Binary::read(&original.executable, &set.plants)?;
    for stale in [&checked, &copy.executable] {
        unless_missing(fs::remove_file(stale)).map_err(not_written)?;
    }
    binary.write(&copy.executable, &set.plants).map_err(not_written)?;
    check(original, &copy, set, interrupt)?;
    write_atomically(&checked, &serde_json::to_vec_pretty(&set.plants)?)?;
    Ok(copy)
}

/// Some functions return false for a conflict, so that their plant makes the solver wrong instead
/// of slow.
fn check(
    original: &Solver,
    planted: &Solver,
    set: &PlantSet,
    interrupt: &Interrupt,
) -> anyhow::Result<()> {
    let logic = PRESETS
        .iter()
        .find(|preset| preset.name == set.plants[0].generator)
        .map_or(LOGIC, |preset| preset.logic);
    let swarm = Swarm::new(&shared_fragment(original, original, logic)?, 0);
    for slot in 0..CHECKS {
        let script = swarm.generate(&mut rng_for(0, 0, slot));
        let answer =
            |solver| time(&script, solver, CHECK_LIMIT, interrupt).map(|timed| timed.answer);
        let (right, given) = (answer(original)?, answer(planted)?);
        let is_wrong = right.is_solved()
            && given != right
            && (given.is_solved() || matches!(given, Answer::Crash(_)));
        ensure!(
            !is_wrong,
            "{} makes the solver wrong ({given} for {right}): remove it from `plants`",
            set.name
        );
    }
    Ok(())
}
