//! The template of a script that is slow by its size.

use std::time::Duration;

use crate::defects::explain::Sampler;
use crate::defects::growth::{Demand, Growing, SolverTimer, recognise};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::judge::{Source, Thresholds};
use crate::defects::reduce::property::Meter;
use crate::defects::reports::growth::{PRIVATE_PROGRAM, PROGRAM};
use crate::defects::reports::public::{PRIVATE_NAMES, name_kept_values};
use msf_smt::anonymous::{Renaming, find_needed_values};
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::Interrupt;

/// All that [`make_programs`] may make.
pub(super) const PROGRAMS: [&str; 3] = [PROGRAM, PRIVATE_PROGRAM, PRIVATE_NAMES];
/// CPU time that is kept for the chain of the reduced template.
const PROFILING: Duration = Duration::from_secs(8);

/// Finds the template and reduces it, as far as `budget` of CPU time allows.
pub(super) fn find(
    script: &Script,
    solvers: [&Solver; 2],
    limit: Duration,
    budget: Duration,
    interrupt: &Interrupt,
) -> Result<Option<Growing>, OracleError> {
    let paying = &interrupt.with_budget_for_own_work_too(Some(budget));
    let sampler = &Sampler::default();
    let meter = &Meter::default();
    let timer = SolverTimer { solvers, sampled: solvers[0], sampler, meter, interrupt: paying };
    let demand = demand_at(limit);

    let mut best = None;
    let mut search = || {
        best = recognise(script, demand, &timer)?;
        let Some(found) = &best else { return Ok(()) };

        // The reduced template must be timed again, which takes about as long as the first time.
        let timing = paying.spent() + PROFILING.min(budget / 3);
        let is_over = || paying.spent() + timing >= budget;
        let reduced = found.reduce_and_measure(demand, &timer, &is_over)?;
        best = reduced.ok().or(best.take());
        best.as_mut().map_or(Ok(()), |it| it.add_chain(&timer))
    };

    match search() {
        Err(OracleError::Interrupted) if !interrupt.is_set() => Ok(best),
        ended => ended.map(|()| best),
    }
}

fn demand_at(limit: Duration) -> Demand {
    Demand(Thresholds { source: Source::User, limit, confirm_limit: 2 * limit })
}

/// The files that print the template, by their names. Others may see `grow.py`, so it is missing if
/// the growth needs the user's words.
pub(super) fn make_programs(
    growing: &Growing,
    solvers: [&Solver; 2],
    limit: Duration,
    interrupt: &Interrupt,
) -> Result<Vec<(&'static str, String)>, OracleError> {
    let mut renaming = Renaming::default();
    drop(growing.template.rename(&mut renaming));
    if !renaming.has_met_words() {
        return Ok(vec![(PROGRAM, growing.template.python())]);
    }

    let sampler = &Sampler::default();
    let meter = &Meter::default();
    let timer = SolverTimer { solvers, sampled: solvers[0], sampler, meter, interrupt };

    let mut files = vec![(PRIVATE_PROGRAM, growing.template.python())];
    let needed = find_needed_values(renaming.values(), |kept| {
        let renamed = growing.template.rename(&mut Renaming::keeping(kept));
        growing.is_shown_by(&renamed, demand_at(limit), &timer)
    })?;

    if let Some(needed) = needed {
        let mut renaming = Renaming::keeping(&needed);
        let renamed = growing.template.rename(&mut renaming);
        name_kept_values(PROGRAM, &renaming);
        files.extend([(PROGRAM, renamed.python()), (PRIVATE_NAMES, renaming.table())]);
    }
    Ok(files)
}
