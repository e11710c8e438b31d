//! The solver's own statistics at two time limits: the counters that grow show what it repeats.

use std::collections::BTreeMap;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::defects::excerpts::MOST_LISTED;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::commands::with_only;
use crate::defects::reduce::property::Meter;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::written::text_for;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::{Interrupt, Limits, Run, Stopped};
use msf_solvers::solver::statistics::statistics;
use msf_support::order::Order;

/// The two limits, in milliseconds.
pub(super) const LIMITS: [u64; 2] = [50, 200];
/// CPU time after which a solver that ignores its own limit is stopped.
pub(super) const PATIENCE: Duration = Duration::from_secs(1);
/// Parts of the names of counters that grow whatever is slow.
const GENERIC: [&str; 6] = ["alloc", "rlimit", "resource::", "memory", "::ee::", "cvc5::"];

/// A counter and its values at the two limits.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Counter {
    pub(crate) name: String,
    pub(crate) values: [u64; 2],
}

/// What runs under the solver's own time limit show.
#[derive(Default)]
pub(super) struct Counters {
    /// Those that grow most; none if the solver prints no statistics.
    pub(super) growing: Vec<Counter>,
    /// The command that sets a time limit which the solver then ignores, if it does.
    pub(super) ignored_limit: Option<String>,
}

impl Counters {
    pub(super) fn measure(
        solver: &Solver,
        script: &Script,
        meter: &Meter,
        interrupt: &Interrupt,
    ) -> Result<Self, OracleError> {
        let Some(option) = time_option(solver) else { return Ok(Counters::default()) };
        let limited = Limited { solver, option, meter, interrupt };

        let first = limited.run(script, LIMITS[0], PATIENCE)?;
        let early = statistics(&first.stdout_text());
        let mut counters = Counters::default();
        if !early.is_empty() {
            let second = limited.run(script, LIMITS[1], PATIENCE)?;
            counters.growing = grown(&early, statistics(&second.stdout_text()));
        }

        // A solver that has printed counters has kept its limit.
        if counters.growing.is_empty() && is_stopped(&first) && limited.is_ignored(script)? {
            counters.ignored_limit = Some(limited.command(LIMITS[0]));
        }
        Ok(counters)
    }
}

/// A solver with the option that limits the milliseconds of each query.
struct Limited<'a> {
    solver: &'a Solver,
    option: &'static str,
    meter: &'a Meter,
    interrupt: &'a Interrupt,
}

impl Limited<'_> {
    fn command(&self, milliseconds: u64) -> String {
        format!("(set-option :{} {milliseconds})", self.option)
    }

    /// Runs the script under that limit, and asks for statistics. We stop it after `patience`.
    fn run(
        &self,
        script: &Script,
        milliseconds: u64,
        patience: Duration,
    ) -> Result<Run, OracleError> {
        let text = text_for(script, self.solver).unwrap_or_default();
        let body = text.trim_end().trim_end_matches("(exit)");
        let text = format!("{}\n{body}\n(get-info :all-statistics)\n", self.command(milliseconds));

        let limits = Limits::cpu(patience.as_secs_f64());
        let (answer, run) = self.solver.solve(&text, &limits, self.interrupt)?;
        self.meter.charge(run.cpu_seconds);
        if answer == Answer::Interrupted { Err(OracleError::Interrupted) } else { Ok(run) }
    }

    /// Whether we had to stop the solver on this script because its query ignores the limit.
    fn is_ignored(&self, stopped_on: &Script) -> Result<bool, OracleError> {
        if stopped_on.queries().count() != 1 {
            return Ok(false);
        }

        // Other commands have no limit, and the script's own limit replaces ours.
        let mut script = with_only(stopped_on, &[]).into_owned();
        script.commands.retain(|it| !it.is_other(&format!("set-option :{} ", self.option)));
        let has_changed = script.commands.len() < stopped_on.commands.len();
        if has_changed && !is_stopped(&self.run(&script, LIMITS[0], PATIENCE)?) {
            return Ok(false);
        }

        // Reading has no limit either, so the solver must be quick without the query.
        script.commands.retain(|it| !it.is_query());
        Ok(!is_stopped(&self.run(&script, LIMITS[0], PATIENCE / 4)?))
    }
}

fn is_stopped(run: &Run) -> bool {
    run.stopped == Some(Stopped::Cpu)
}

/// The option by which a solver limits the milliseconds of each query.
fn time_option(solver: &Solver) -> Option<&'static str> {
    match solver.profile.family() {
        family if family.starts_with("z3") => Some("timeout"),
        family if family.starts_with("cvc") => Some("tlimit-per"),
        _ => None,
    }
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
    counters.order_by_key(|it| {
        std::cmp::Reverse((is_of_theory(&it.name), it.values[1] - it.values[0]))
    });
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
