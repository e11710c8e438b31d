//! A slow script beside a fast one: what differs in their text, and in the solver's stacks.

use std::collections::BTreeSet;
use std::fmt::{self, Write};
use std::time::Duration;

use serde::Serialize;

use super::stacks::Stacks;
use super::{Location, Sampler};
use crate::defects::excerpts::{MOST_IN_LINE, MOST_LISTED};
use crate::defects::oracle::OracleError;
use crate::defects::reduce::property::Meter;
use msf_smt::smtlib::canonical::canonical_hash;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::written::text_for;
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::Interrupt;
use msf_support::markdown::{Table, cell, code};
use msf_support::text::shortened;

/// The fields are the keys of `against` in the JSON of `explain`.
#[derive(Debug, Serialize)]
pub(crate) struct Contrast {
    /// Whether they are equal up to names and the order of assertions.
    same_meaning: bool,
    only_in_slow: Vec<String>,
    only_in_fast: Vec<String>,
    functions: Vec<Function>,
}

#[derive(Debug, Serialize)]
struct Function {
    name: String,
    slow_milliseconds: f64,
    fast_milliseconds: f64,
}

impl Contrast {
    /// `location` has the stacks of the slow script.
    pub(crate) fn of(
        [slow, fast]: [&Script; 2],
        location: &Location,
        (target, sampler): (&Solver, &Sampler),
        limit: Duration,
        interrupt: &Interrupt,
    ) -> Result<Self, OracleError> {
        let [slow_text, fast_text] =
            [slow, fast].map(|script| text_for(script, target).unwrap_or_default());
        let only = |one: &str, other: &str| -> Vec<String> {
            let others: BTreeSet<&str> = other.lines().collect();
            one.lines().filter(|line| !others.contains(line)).map(str::to_owned).collect()
        };
        let (only_in_slow, only_in_fast) =
            (only(&slow_text, &fast_text), only(&fast_text, &slow_text));
        let sampled =
            sampler.sample(target, &fast_text, limit, &Meter::default(), interrupt)?.stacks.ok();
        let functions = location.stacks().zip(sampled.as_ref()).map_or_default(hot_functions);
        let same_meaning = canonical_hash(slow) == canonical_hash(fast);
        Ok(Contrast { same_meaning, only_in_slow, only_in_fast, functions })
    }

    pub(crate) fn markdown(&self) -> String {
        let mut out = String::from("## Beside the fast script\n\n");
        // A string cannot fail to be written to.
        let _ = self.write(&mut out);
        out
    }

    fn write(&self, out: &mut String) -> fmt::Result {
        let sides = [("slow", &self.only_in_slow), ("fast", &self.only_in_fast)];
        if sides.iter().all(|(_, lines)| lines.is_empty()) {
            writeln!(
                out,
                "The scripts have the same commands, so only their order or number can differ.\n"
            )?;
        } else if self.same_meaning {
            writeln!(
                out,
                "The scripts differ only in names, in the order of assertions or in settings.\n"
            )?;
        }
        for (side, lines) in sides.into_iter().filter(|(_, lines)| !lines.is_empty()) {
            if lines.len() > MOST_LISTED {
                writeln!(out, "{} lines are only in the {side} script.\n", lines.len())?;
                continue;
            }
            let shown: Vec<String> =
                lines.iter().map(|line| code(&shortened(line, MOST_IN_LINE))).collect();
            writeln!(out, "Only the {side} script has {}.\n", shown.join(", "))?;
        }
        if self.functions.is_empty() {
            return writeln!(out, "There are no stacks of both scripts to compare.");
        }
        let table = Table::of(&self.functions)
            .left("function on a hot path", |it| code(&cell(&it.name)))
            .right("ms, slow", |it| it.slow_milliseconds)
            .right("ms, fast", |it| it.fast_milliseconds);
        write!(out, "{table}")
    }
}

/// The innermost functions of both hot paths, each with its time in both runs.
fn hot_functions((slow, fast): (&Stacks, &Stacks)) -> Vec<Function> {
    let mut seen = BTreeSet::new();
    let names =
        [slow, fast].into_iter().flat_map(|it| it.hot_path().into_iter().rev().take(MOST_LISTED));
    let function = |(name, _): (&str, f64)| {
        let [slow_milliseconds, fast_milliseconds] =
            [slow, fast].map(|it| it.samples_in(name).round());
        Function { name: name.to_owned(), slow_milliseconds, fast_milliseconds }
    };
    names.filter(|(name, _)| seen.insert(*name)).map(function).collect()
}
