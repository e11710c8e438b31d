//! Where a solver is stuck, without an instrumented build: its sampled stacks and the counters that
//! grow.

use std::fmt::{self, Write};
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::advice::Advice;
use super::counters::{self, Counter, Counters};
use super::memory::MemoryGrowth;
use super::sampler::Sampler;
use super::stacks::{LEAST_SAMPLES, Stacks};
use crate::defects::excerpts::MOST_LISTED;
use crate::defects::oracle::OracleError;
use crate::defects::reduce::property::Meter;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::written::text_for;
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::Interrupt;
use msf_support::markdown::{Table, cell, code, plain, plain_cell};

/// The flame graph, beside a report.
pub(crate) const FLAME_GRAPH: &str = "flamegraph.svg";
/// Two shares of a few hundred samples differ by less than this by chance.
const LEAST_LEAD: f64 = 0.1;

/// Where the target is stuck on one script.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Location {
    target: String,
    /// Or why there are none.
    stacks: Result<Stacks, String>,
    /// The reference and its stacks, if it is another version of the target.
    reference: Option<(String, Stacks)>,
    counters: Vec<Counter>,
    /// The command of a time limit that the target ignores.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    ignored_limit: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) memory: Option<MemoryGrowth>,
    /// Terms that show a missing rewrite, each with what the target and the reference simplify it
    /// to.
    #[serde(default)]
    pub(crate) rewrites: Vec<[String; 3]>,
    /// The function whose cost grows with the script's size. It stands for the looping one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) growing: Option<String>,
    /// Of the user's script that this one was reduced from.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) advice: Option<Advice>,
}

impl Location {
    /// Samples the target for `limit` of CPU time.
    pub(crate) fn of(
        script: &Script,
        target: &Solver,
        reference: &Solver,
        sampler: &Sampler,
        limit: Duration,
        meter: &Meter,
        interrupt: &Interrupt,
    ) -> Result<Self, OracleError> {
        let sample = |solver| {
            let text = text_for(script, solver).unwrap_or_default();
            sampler.sample(solver, &text, limit, meter, interrupt).map(|it| it.stacks)
        };
        let is_other_version =
            target.is_version_of(reference) && target.label() != reference.label();
        let beside = is_other_version.then(|| sample(reference)).transpose()?.and_then(Result::ok);

        let stacks = sample(target)?;
        Ok(Location {
            reference: beside.map(|stacks| (reference.label(), stacks)),
            ..Location::new(target, stacks)
        })
    }

    /// The stacks of a target that gives up show its start, and no loop.
    pub(crate) fn of_giving_up(target: &Solver) -> Self {
        Location::new(target, Err("it gives up instead of looping".to_owned()))
    }

    fn new(target: &Solver, stacks: Result<Stacks, String>) -> Self {
        Location {
            target: target.label(),
            stacks,
            reference: None,
            counters: Vec::new(),
            ignored_limit: None,
            memory: None,
            rewrites: Vec::new(),
            growing: None,
            advice: None,
        }
    }

    /// Runs the target under its own time limits, to see which counters grow.
    pub(crate) fn add_counters(
        &mut self,
        script: &Script,
        target: &Solver,
        meter: &Meter,
        interrupt: &Interrupt,
    ) -> Result<(), OracleError> {
        let counters = Counters::measure(target, script, meter, interrupt)?;
        self.counters = counters.growing;
        self.ignored_limit = counters.ignored_limit;
        Ok(())
    }

    pub(crate) fn function(&self) -> Option<&str> {
        self.growing.as_deref().or_else(|| self.looping_function())
    }

    fn looping_function(&self) -> Option<&str> {
        let stacks =
            self.stacks.as_ref().ok().filter(|stacks| stacks.samples() >= LEAST_SAMPLES)?;
        // A solver's start takes as long in the reference.
        let is_own = |name: &&str| {
            self.reference
                .iter()
                .all(|(_, beside)| 1.5 * beside.samples_in(name) < stacks.samples_in(name))
        };
        stacks.looping_function().filter(is_own)
    }

    /// The function whose share is furthest above its share in all the `others`, if that is more
    /// than noise.
    pub(crate) fn function_unlike(&self, others: &[&Location]) -> Option<String> {
        if others.is_empty() {
            return None;
        }
        let lead = |name: &str, own: u8| {
            let most = others
                .iter()
                .filter_map(|it| it.stacks())
                .map(|it| it.share(name))
                .fold(0.0, f64::max);
            f64::from(own) / 100.0 - most
        };
        let leads = self.stacks()?.shares().into_iter().map(|(name, own)| (lead(&name, own), name));
        let clear = leads.filter(|(lead, _)| *lead >= LEAST_LEAD);
        clear.max_by(|one, other| one.0.total_cmp(&other.0)).map(|(_, name)| name)
    }

    /// The functions that have a measurable share of the samples.
    pub(crate) fn list_functions(&self) -> Vec<String> {
        self.stacks().map_or_default(Stacks::shares).into_keys().collect()
    }

    pub(super) fn stacks(&self) -> Option<&Stacks> {
        self.stacks.as_ref().ok()
    }

    /// The sentence that says that the target ignores its own time limit, if it does.
    pub(crate) fn ignored_limit(&self) -> Option<String> {
        let (command, seconds) = (code(self.ignored_limit.as_ref()?), counters::PATIENCE.as_secs());
        Some(format!(
            "The solver ignores its own timeout: with {command} it still runs after {seconds} s \
             of CPU time."
        ))
    }

    pub(crate) fn flame_graph(&self) -> Option<String> {
        self.stacks.as_ref().ok()?.flame_graph(&self.target)
    }

    /// The hot path, with each function's share of all samples. That includes its other callers, as
    /// the sentence above the table and the reference's column do.
    fn listed(&self) -> Vec<(&str, f64)> {
        let Some(stacks) = self.stacks() else { return Vec::new() };
        let path = stacks.hot_path().into_iter().rev().take(MOST_LISTED);
        path.map(|(name, _)| (name, stacks.share(name))).collect()
    }

    /// What `--json` and `report.json` say of it.
    pub(crate) fn json(&self) -> serde_json::Value {
        let function = |(name, share): (&str, f64)| {
            let beside = self.reference.as_ref().map(|(_, stacks)| stacks.share(name));
            serde_json::json!({ "name": name, "share": share, "reference_share": beside })
        };
        serde_json::json!({
            "function": self.function(),
            "functions": self.listed().into_iter().map(function).collect::<Vec<_>>(),
            "not_sampled": self.stacks.as_ref().err(),
            "counters": self.counters,
            "memory": self.memory,
            "ignores_timeout": self.ignored_limit.is_some(),
        })
    }

    /// The section of a report. `has_graph` says whether the flame graph lies beside it.
    pub(crate) fn markdown(&self, has_graph: bool) -> String {
        let mut out = String::from("## Where the solver is stuck\n\n");
        // A string cannot fail to be written to.
        let _ = self.write_stacks(&mut out, has_graph).and_then(|()| self.write_counters(&mut out));
        out
    }

    fn write_stacks(&self, out: &mut String, has_graph: bool) -> fmt::Result {
        let (stacks, samples) = match &self.stacks {
            Ok(stacks) => (stacks, stacks.samples()),
            Err(why) => return writeln!(out, "{} gives no stacks: {why}.", plain(&self.target)),
        };
        if let Some(function) = self.function() {
            let percent = (100.0 * stacks.share(function)).round();
            let function = code(function);

            // The loop of a growth defect comes from smaller sizes, at which the search may differ.
            if percent == 0.0 {
                writeln!(out, "Smaller sizes loop in {function}, but this one does not.\n")?;
            } else {
                let share = format!("{percent} % of the samples");
                writeln!(out, "It is in {function} in {share}. The fix may be elsewhere.\n")?;
            }
        }
        writeln!(
            out,
            "The hot path of {samples} stacks, sampled every millisecond. Each function runs \
             inside the one below it.\n"
        )?;

        let mut table = Table::of(self.listed())
            .left("function", |(name, _)| code(&cell(name)))
            .right("share", |(_, share)| format!("{:.0} %", 100.0 * share))
            .right("ms", |(_, share)| format!("{:.0}", share * samples as f64));
        if let Some((reference, stacks)) = &self.reference {
            let heading = format!("ms, {}", plain_cell(reference));
            table = table.right(&heading, |(name, _)| format!("{:.0}", stacks.samples_in(name)));
        }
        write!(out, "{table}")?;

        let path = stacks.hot_path();
        let is_beside =
            |name: &str| self.function() != Some(name) && path.iter().all(|it| it.0 != name);
        if let Some(other) = stacks.hottest_of_a_theory(is_beside) {
            let share = 100.0 * stacks.share(other);
            writeln!(out, "\nBeside that path, {} has {share:.0} % of the samples.", code(other))?;
        }

        if has_graph {
            writeln!(out, "\nThe [flame graph]({FLAME_GRAPH}) has all stacks.")
        } else {
            Ok(())
        }
    }

    fn write_counters(&self, out: &mut String) -> fmt::Result {
        if let Some(growth) = self.memory {
            writeln!(out, "\n{growth}")?;
        }
        if let Some(sentence) = self.ignored_limit() {
            return writeln!(out, "\n{sentence}");
        }
        if self.counters.is_empty() && self.memory.is_some() {
            return Ok(());
        }
        if self.counters.is_empty() {
            return writeln!(out, "\nThe solver printed no counter that grows.");
        }
        let [early, late] = counters::LIMITS;
        let table = Table::of(&self.counters)
            .left("counter that grows", |it| code(&cell(&it.name)))
            .right(&format!("after {early} ms"), |it| &it.values[0])
            .right(&format!("after {late} ms"), |it| &it.values[1]);
        write!(out, "\n{table}")
    }
}

#[cfg(test)]
mod tests {
    use super::super::stacks::tests::stacks;
    use super::*;

    fn location(own: &[(&str, u32)], of_reference: &[(&str, u32)]) -> Location {
        Location {
            target: "new".into(),
            stacks: Ok(stacks(own)),
            reference: Some(("old".into(), stacks(of_reference))),
            counters: Vec::new(),
            ignored_limit: None,
            memory: None,
            rewrites: Vec::new(),
            growing: None,
            advice: None,
        }
    }

    #[test]
    fn a_function_in_which_the_reference_is_as_long_is_not_named() {
        assert_eq!(location(&[("main;start", 50)], &[("main;start", 45)]).function(), None);
    }

    #[test]
    fn defects_that_are_stuck_in_one_function_are_told_apart_by_another() {
        let [one, other] = ["split", "merge"]
            .map(|it| location(&[("main;check", 80), (&format!("main;check;{it}"), 20)], &[]));
        assert_eq!(one.function(), other.function());
        assert_eq!(one.function_unlike(&[&other]).as_deref(), Some("split"));
        assert_eq!([one.function_unlike(&[&one]), one.function_unlike(&[])], [None, None]);
    }

    #[test]
    fn a_function_with_two_callers_has_one_share() {
        let own = [("main;check;split", 60), ("main;other;split", 10), ("main", 30)];
        let report = location(&own, &[]).markdown(false);

        assert!(report.contains("`split` in 70 % of"), "{report}");
        assert!(report.contains("| `split` | 70 % | 70 |"), "{report}");
    }

    #[test]
    fn a_report_names_the_innermost_function_first_beside_the_reference() {
        let location = Location {
            target: "new".into(),
            stacks: Ok(stacks(&[("main;split", 30), ("main", 10)])),
            reference: Some(("old".into(), stacks(&[("main", 4)]))),
            counters: vec![Counter { name: "splits".into(), values: [3, 40] }],
            ignored_limit: None,
            memory: None,
            rewrites: Vec::new(),
            growing: None,
            advice: None,
        };
        assert_eq!(location.function(), Some("split"));
        insta::assert_snapshot!(location.markdown(true), @r"
        ## Where the solver is stuck

        It is in `split` in 75 % of the samples. The fix may be elsewhere.

        The hot path of 40 stacks, sampled every millisecond. Each function runs inside the one below it.

        | function | share | ms | ms, old |
        | --- | ---: | ---: | ---: |
        | `split` | 75 % | 30 | 0 |
        | `main` | 100 % | 40 | 4 |

        The [flame graph](flamegraph.svg) has all stacks.

        | counter that grows | after 50 ms | after 200 ms |
        | --- | ---: | ---: |
        | `splits` | 3 | 40 |
        ");
    }
}
