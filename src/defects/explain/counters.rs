//! The solver's own statistics at two time limits: the counters that grow show what it repeats.

use std::collections::BTreeMap;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::defects::oracle::OracleError;
use crate::defects::oracle::all_commands::with_only;
use crate::defects::reduce::property::Meter;
use crate::smt::smtlib::script::Script;
use crate::solvers::evaluate::written::text_for;
use crate::solvers::solver::answer::Answer;
use crate::solvers::solver::installed::Solver;
use crate::solvers::solver::process::{Interrupt, Limits, Stopped};
#[doc(hidden)]
pub use crate::solvers::solver::statistics::statistics;

/// The two limits, in milliseconds.
pub(super) const LIMITS: [u64; 2] = [50, 200];
/// CPU time after which a solver that ignores its own limit is stopped.
pub(super) const PATIENCE: Duration = Duration::from_secs(1);
const MOST_LISTED: usize = 12;
/// Parts of the names of counters that grow whatever is slow.
const GENERIC: [&str; 6] = ["alloc", "rlimit", "resource::", "memory", "::ee::", "cvc5::"];

/// A counter and its values at the two limits.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Counter {
    pub(crate) name: String,
    pub(crate) values: [u64; 2],
}

/// The counters that grow most on a script in the solver's dialect; none if it prints no
/// statistics.
pub(super) fn growing(
    solver: &Solver,
    text: &str,
    meter: &Meter,
    interrupt: &Interrupt,
) -> Result<Vec<Counter>, OracleError> {
    let Some(option) = time_option(solver) else { return Ok(Vec::new()) };
    let body = text.trim_end().trim_end_matches("(exit)");
    let at = |limit: u64| {
        let text = format!("(set-option :{option} {limit})\n{body}\n(get-info :all-statistics)\n");
        let (answer, run) = solver.solve(&text, &Limits::cpu(PATIENCE.as_secs_f64()), interrupt)?;
        meter.charge(run.cpu_seconds);
        if answer == Answer::Interrupted {
            Err(OracleError::Interrupted)
        } else {
            Ok(statistics(&run.stdout_text()))
        }
    };
    let early = at(LIMITS[0])?;
    Ok(if early.is_empty() { Vec::new() } else { grown(&early, at(LIMITS[1])?) })
}

/// The option by which a solver limits the milliseconds of each query.
fn time_option(solver: &Solver) -> Option<&'static str> {
    match solver.profile.family() {
        family if family.starts_with("z3") => Some("timeout"),
        family if family.starts_with("cvc") => Some("tlimit-per"),
        _ => None,
    }
}

/// The command that sets a time limit which the solver then ignores, if it does. Reading is not
/// limited, so it must be quick.
pub(super) fn ignored_limit(
    solver: &Solver,
    script: &Script,
    meter: &Meter,
    interrupt: &Interrupt,
) -> Result<Option<String>, OracleError> {
    let (Some(option), 1) = (time_option(solver), script.queries().count()) else {
        return Ok(None);
    };
    let command = format!("(set-option :{option} {})", LIMITS[0]);
    let runs_out = |script: &Script, limit: Duration| {
        let text = format!("{command}\n{}", text_for(script, solver).unwrap_or_default());
        let (answer, run) = solver.solve(&text, &Limits::cpu(limit.as_secs_f64()), interrupt)?;
        meter.charge(run.cpu_seconds);
        if answer == Answer::Interrupted {
            Err(OracleError::Interrupted)
        } else {
            Ok(run.stopped == Some(Stopped::Cpu))
        }
    };
    let mut script = with_only(script, &[]).into_owned();
    script.commands.retain(|it| !it.is_other(&format!("set-option :{option} ")));
    if !runs_out(&script, PATIENCE)? {
        return Ok(None);
    }
    // A solver that is slow even without the query is still reading the script, and does not ignore
    // its limit.
    script.commands.retain(|it| !it.is_query());
    Ok((!runs_out(&script, PATIENCE / 4)?).then_some(command))
}

fn grown(early: &BTreeMap<String, u64>, late: BTreeMap<String, u64>) -> Vec<Counter> {
    let counter =
        |(name, value)| Counter { values: [early.get(&name).copied().unwrap_or(0), value], name };
    let mut counters: Vec<Counter> = late.into_iter().map(counter).collect();
    counters.retain(|Counter { name, values: [early, late] }| {
        *late > early.saturating_add(early / 4).saturating_add(2)
            && !GENERIC.iter().any(|word| name.contains(word))
    });
    // Maintainers diagnose by the counters of a theory, which are smaller than those of the SAT
    // solver.
    let is_of_theory = |name: &str| {
        name.contains("inferences") || name.starts_with("seq-") || name.starts_with("str-")
    };
    counters
        .sort_by_key(|it| std::cmp::Reverse((is_of_theory(&it.name), it.values[1] - it.values[0])));
    counters.truncate(MOST_LISTED);
    counters
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counters_of_both_formats_are_read_and_those_of_a_theory_come_first() {
        let early = statistics("unknown\n(:conflicts 10\n :fixed 5 :num-allocs 1 :time 0.05)");
        let late = r#"(:conflicts 90 :fixed 6 :num-allocs 99) (("sat::decisions" 7) ("s::inferencesLemma" { A: 1, SPLIT: 30 }))"#;
        let listed: Vec<_> =
            grown(&early, statistics(late)).into_iter().map(|it| (it.name, it.values)).collect();
        let expected = [
            ("s::inferencesLemma SPLIT", [0, 30]),
            ("conflicts", [10, 90]),
            ("sat::decisions", [0, 7]),
        ];
        assert_eq!(listed, expected.map(|(name, values)| (name.to_owned(), values)));
    }
}
