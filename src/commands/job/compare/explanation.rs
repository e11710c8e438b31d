//! Explains the verdicts: a triage of the losses and wrong answers, the cures of the losses, and
//! a further comparison for each option that restores some.

mod cures;
mod suspects;
mod losses;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Instant;

use super::rounds::Rounds;
use super::solvers::Build;
use crate::defects::compare::{Compared, Pair};
use cures::Speed;
use msf_solvers::solver::process::Interrupt;
use msf_support::order::Order;

/// So many of the best options are tried on all queries. Each costs about half a comparison. The
/// triage can change which are the best.
const MOST_OPTIONS: usize = 3;

/// Whether a step came to its end. The worse one is the greater.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Progress {
    Finished,
    Cut,
}

/// No step is cut while there is time. Cures and their trials can take any amount. So they pause
/// after a third of it, and then get what the triage leaves.
pub(super) fn explain(
    compared: &mut Compared,
    rounds: &Rounds<'_>,
    builds: &Pair<Build>,
    deadline: Instant,
    interrupt: &Interrupt,
) -> anyhow::Result<Progress> {
    let now = Instant::now();
    let pause = now + deadline.saturating_duration_since(now) / 3;

    let mut tried = BTreeSet::new();
    let mut cures = Progress::Cut;
    let mut try_cures = |compared: &mut Compared, end| {
        interrupt.until(Some(end), |halt| {
            if cures == Progress::Cut {
                cures = cures::find(compared, rounds, builds, Speed::OfReference, halt)?;
            }

            let trials = try_options(compared, rounds, &builds.target, &mut tried, halt)?;
            anyhow::Ok(cures.max(trials))
        })
    };

    try_cures(compared, pause)?;
    let triage = losses::triage(compared, rounds, builds, deadline, interrupt)?;
    let cures = try_cures(compared, deadline)?;

    let slow_cures = interrupt.until(Some(deadline), |halt| {
        cures::find(compared, rounds, builds, Speed::WithinLimit, halt)
    })?;
    Ok(triage.max(cures).max(slow_cures))
}

/// Runs all queries with each of the best options, unless it is among the finished ones in `tried`.
fn try_options(
    compared: &mut Compared,
    rounds: &Rounds<'_>,
    target: &Build,
    tried: &mut BTreeSet<String>,
    halt: &Interrupt,
) -> anyhow::Result<Progress> {
    let losses = compared.name_losses();

    for option in list_options(compared) {
        if tried.contains(&option) {
            continue;
        }
        if halt.is_set() {
            return Ok(Progress::Cut);
        }

        rounds.console.say(&format!("running all queries with {option}"));
        let changed = target.with_option(&option, halt);
        let builds = Pair { target: &changed, reference: target };

        // An option's effect is only advice, and rates would take most of its time.
        let rounds = Rounds { compares_rates: false, urgent: &losses, ..*rounds };
        let with_option = rounds.compare(builds, &|_| Ok(()), halt)?;

        // The losses go first, so a cut comparison mostly says how many the option restores.
        if !halt.is_set() || with_option.has_settled(&losses) {
            compared.set_effect(&option, &with_option);
        }
        if halt.is_set() {
            return Ok(Progress::Cut);
        }
        tried.insert(option);
    }
    Ok(Progress::Finished)
}

/// The options that cure most queries, or their causes.
fn list_options(compared: &Compared) -> Vec<String> {
    let of_change =
        |number| compared.changes.iter().find(|it| it.number == number)?.option.as_ref();

    let mut queries = BTreeMap::<&String, usize>::new();
    for row in &compared.queries {
        let cure = row.cure.as_ref().map(|it| &it.option);
        let options: BTreeSet<&String> =
            cure.into_iter().chain(row.change.and_then(of_change)).collect();
        for option in options {
            *queries.entry(option).or_default() += 1;
        }
    }

    let mut options: Vec<&String> = queries.keys().copied().collect();
    options.order_by_key(|option| Reverse(queries[option]));
    options.into_iter().take(MOST_OPTIONS).cloned().collect()
}
