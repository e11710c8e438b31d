//! Recognises a large script as one size of a template on which the target's time grows too fast.

use super::Result;
use super::function::is_surely_sat_search;
use super::growing::Growing;
use super::screening::SLOW_SECONDS;
use super::series::Demand;
use super::timer::{SizedScript, Timer};
use crate::defects::oracle::judge::thresholds::still_slower_than;
use crate::defects::oracle::role::Role;
use msf_smt::smtlib::script::Script;
use msf_smt::template::{EXAMPLE_SIZE, Template};
use msf_support::note;

/// `None` if nothing in the script repeats, or no template of it is conclusive.
pub(crate) fn recognise(
    script: &Script,
    demand: Demand,
    timer: &dyn Timer,
) -> Result<Option<Growing>> {
    for (template, size) in Template::find_in(script) {
        if !is_worth_measuring(SizedScript { template: &template, size }, demand, timer)? {
            continue;
        }

        let growing = Growing { template, size, ..Growing::default() };
        match growing.measure(demand, timer)? {
            Ok(measured) if measured.is_conclusive() => return Ok(Some(measured)),
            Ok(_) => tracing::info!(size, "a template of the script may only be hard or unlucky"),
            Err(why) => note::on_script(&format!(
                "a script repeats itself {size} times, but is examined as it is: {why}"
            )),
        }
    }
    Ok(None)
}

/// Whether the target is quick on the template's example, and slower than the reference at this
/// size. One short sample only rules out a run that is surely in the SAT search.
fn is_worth_measuring(sized: SizedScript<'_>, demand: Demand, timer: &dyn Timer) -> Result<bool> {
    if !is_quick_when_small(sized.template, timer)? {
        return Ok(false);
    }

    // A reference near its limit must not make the result a matter of load. Smaller sizes follow.
    let reference = timer.time(Role::Reference, sized, 2.0 * demand.reference_limit())?;
    if !reference.solved {
        return Ok(false);
    }

    let slower = still_slower_than(reference.seconds).as_secs_f64();
    let (target, stacks) = timer.sample(sized, 2.0 * slower)?;
    Ok(target.seconds >= slower && !is_surely_sat_search(&stacks))
}

pub(super) fn is_quick_when_small(template: &Template, timer: &dyn Timer) -> Result<bool> {
    let example = SizedScript { template, size: EXAMPLE_SIZE };
    Ok(timer.time(Role::Target, example, SLOW_SECONDS)?.solved)
}
