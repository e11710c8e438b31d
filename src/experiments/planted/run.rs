//! One run on a planted solver: `fuzz` as a process of its own, and then the record of what it
//! found.

use std::num::NonZeroUsize;
use std::path::Path;

use super::{Planted, copy, labels, names};
use crate::experiments::fuzz_process::FuzzProcess;
use crate::experiments::task::TaskRun;
use crate::experiments::{Discovery, Phase, scored};
use crate::fuzzing::config::absolute;
use msf_support::duration::format_duration;
use msf_support::shell::quote;
use msf_support::storage::write_atomically;

/// Where searches are compared, a defect is what is slow at the search's limit, and nothing else
/// takes solver time.
const SEARCH_OPTIONS: &str =
    "--limit 1s --confirm-limit 1s --instrumented none --no-triage --no-hunt";

/// A search that was stopped begins again.
pub(super) fn run(
    planted: &Planted,
    run: &TaskRun<'_>,
    root: &Path,
    phase: Phase,
) -> anyhow::Result<()> {
    let set = planted.set_of(run.task.arm)?;
    let original = run.jobs.solver(&planted.solver.parse()?)?;
    // Only now, so that a mistyped solver can be corrected in the same folder.
    run.folder.write(
        Path::new(names::BEGUN),
        &serde_json::to_vec_pretty(&planted.begun(run.folder.plan.seed))?,
    )?;
    let (target, reference) = if let Some(reference) = &planted.reference {
        (planted.solver.clone(), reference)
    } else {
        let copy = copy::planted(
            &original,
            &set,
            &absolute(run.folder.root()).join(&set.name),
            run.interrupt,
        )?;
        (quote(&copy.executable.to_string_lossy()), &planted.solver)
    };

    let fuzz = FuzzProcess {
        run,
        program: planted.program.as_deref(),
        target: &target,
        reference,
        generator: set.plants.first().map(|plant| plant.generator.as_str()),
        jobs: NonZeroUsize::MIN,
        root,
    };
    if let (_, Some(search)) = planted.parts(run.task.arm) {
        let budget = format_duration(planted.budget);
        // One plant is one cause, so the rest of the budget would tell nothing.
        fuzz.run(
            &format!("{SEARCH_OPTIONS} --solver-budget {budget} --variant {search}"),
            set.plants.len() == 1,
        )?;
        let found = Discovery::of_store(&root.join(scored::RUN))?.found;
        return Ok(write_atomically(&root.join(names::FOUND), &serde_json::to_vec(&found)?)?);
    }
    if phase < Phase::Measuring {
        let ended = fuzz.run_for(planted.budget)?;
        let printed = ended.stderr_text() + &ended.stdout_text();
        write_atomically(&root.join(names::ENDED), printed.as_bytes())?;
    }
    let labels = labels::of(root, &original, &set, run)?;
    Ok(write_atomically(&root.join(names::LABELS), &serde_json::to_vec_pretty(&labels)?)?)
}
