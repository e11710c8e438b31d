//! Whether a hunt found the defect that is known: the version that has it mended says `sat` to one
//! of the scripts (STORM's RQ2).

use std::time::Duration;

use anyhow::Context;

use super::shown::read;
use crate::defects::hunt::outcome::{Outcome, names};
use crate::defects::oracle::prover::{InstalledProver, Prover, Question};
use crate::experiments::task::Jobs;
use crate::experiments::{Defect, HuntRun, Rediscovery};
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::provision::{Cache, known_profiles};

/// The least CPU time that the fixed version has for a script. A hunt's limit is too short: a
/// wrong `unsat` often comes from a shortcut that the fixed version no longer takes, and its
/// timeout would count as another defect.
const LEAST_LIMIT: Duration = Duration::from_secs(30);

/// Asks the version without the defect about each script of a hunt that shows a defect of its
/// kind, and records what it says. An interrupt leaves no record.
pub(super) fn ask(
    defect: &Defect,
    outcome: &Outcome,
    run: &HuntRun,
    limit: Duration,
    jobs: &dyn Jobs,
    interrupt: &Interrupt,
) -> anyhow::Result<()> {
    let spec = defect.fixed.as_ref().context("the defect is fixed in no version")?;
    let profiles = known_profiles(jobs.profiles(), &Cache::locate()?)?;
    // The script is written as the solver with the defect reads it.
    let dialect = profiles.get(&defect.solver)?.0.dialect;
    let fixed = InstalledProver::new(jobs.solver(spec)?);
    let limit = limit.max(LEAST_LIMIT);
    let mut rediscovery = Rediscovery { fixed: fixed.name().to_owned(), ..Rediscovery::default() };
    for found in
        outcome.defects.iter().filter(|found| found.found_as.unwrap_or(found.kind) == defect.kind)
    {
        let script = read(&found.folder(&run.hunt()).join(names::SCRIPT), dialect)?;
        let question = Question::new(&script, limit);
        let timed = fixed.ask(&question, interrupt)?.timed;
        rediscovery.scripts += 1;
        rediscovery.sat += u64::from(timed.answer == Answer::Sat);
        rediscovery.cpu_seconds += timed.cpu_seconds;
    }
    Ok(run.keep_rediscovery(&rediscovery)?)
}
