//! What a report and an issue say of a defect that grows with size.

use std::fmt::Write;

use serde::{Deserialize, Serialize};

use super::chain;
use super::evidence::seconds;
use crate::defects::excerpts::{MOST_IN_LINE, MOST_LISTED};
use crate::defects::growth::{Chain, Growing, Law, Measured, Point};
use crate::defects::oracle::performance::Confirmed;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::printer::assertions_in_brief;
use msf_smt::template::EXAMPLE_SIZE;
use msf_support::markdown::{Table, code, fenced, plain, plain_cell};
use msf_support::text::shortened;

/// The program in a defect's folder that prints its script at any size.
pub(crate) const PROGRAM: &str = "grow.py";
/// The same with the user's words, if that one has others.
pub(crate) const PRIVATE_PROGRAM: &str = "private-grow.py";
/// It shows the memory if that grows by so many megabytes.
const LEAST_MEGABYTES: u64 = 200;

/// The fields are the keys of `cause.growth` in `report.json`.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct GrowthReport {
    pub(crate) law: Law,
    /// What the size n is, in words.
    pub(crate) measure: String,
    /// The function whose cost grows.
    pub(crate) function: Option<String>,
    #[serde(default)]
    pub(crate) chain: Option<Chain>,
    /// The size of `reduced.smt2`.
    pub(crate) size: u32,
    pub(crate) sizes: Vec<Point>,
    /// The script at a small size, as the target reads it.
    pub(crate) example: String,
    /// Its commands that the size before does not have.
    #[serde(default)]
    growing_part: String,
    pub(crate) python: String,
    /// The target's dialect, if it does not read what that program prints.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    dialect: Option<String>,
}

impl GrowthReport {
    /// `None` until the template is timed.
    pub(crate) fn of(growing: &Growing, dialect: Dialect) -> Option<Self> {
        let series = growing.series.as_ref()?;
        let [smaller, example] = [EXAMPLE_SIZE - 1, EXAMPLE_SIZE]
            .map(|size| Growing { size, ..growing.clone() }.text(dialect));

        Some(GrowthReport {
            law: series.law,
            measure: growing.template.measure().to_string(),
            function: growing.looping_function().map(str::to_owned),
            chain: growing.chain.clone(),
            size: growing.size,
            sizes: series.points.clone(),
            growing_part: find_new_commands(&example, &smaller),
            example,
            python: growing.template.python(),
            dialect: (!growing.is_spelled_alike_in(dialect)).then(|| dialect.name().to_owned()),
        })
    }

    /// What a list shows of its script.
    pub(crate) fn in_brief(&self) -> String {
        match self.growing_part.as_str() {
            "" => assertions_in_brief(&self.example),
            part => shortened(part, MOST_IN_LINE),
        }
    }

    /// The law, the example, the table of sizes, the chain and the program.
    pub(crate) fn markdown(&self, target: &str, reference: &str) -> String {
        format!(
            "{} This is the script for n = {EXAMPLE_SIZE}:\n\n{}\n{}\n\
             Save this program as `{PROGRAM}` in an empty folder. {}:\n\n{}",
            self.describe_law(target),
            fenced("smt2", self.example.trim_end()),
            self.tables(target, reference),
            self.describe_command(),
            fenced("python", self.python.trim_end())
        )
    }

    /// The same with a sentence in place of the example and the program.
    pub(super) fn markdown_without_script(
        &self,
        target: &str,
        reference: &str,
        instead: &str,
    ) -> String {
        format!("{}\n\n{}\n{instead}\n", self.describe_law(target), self.tables(target, reference))
    }

    pub(super) fn describe_command(&self) -> String {
        // The program prints SMT-LIB 2.6.
        let spelling = match &self.dialect {
            Some(dialect) => format!(" | mulstringfuzz convert - --dialect {dialect}"),
            None => String::new(),
        };
        format!(
            "`python3 {PROGRAM} {}{spelling} > instance.smt2` then writes a slow script",
            self.size
        )
    }

    fn describe_law(&self, target: &str) -> String {
        let GrowthReport { law, measure, .. } = self;
        let words = match law {
            Law::Polynomial { .. } => "",
            Law::Exponential { .. } => " That is exponential.",
            Law::Jump { .. } => " It follows no law.",
            Law::Steep => " The measured sizes are too few or too irregular for a law.",
        };

        let mut out =
            format!("The CPU time of {} {law}, where n is {measure}.{words}", plain(target));
        if let Some(function) = self.function.as_ref().filter(|_| self.chain.is_none()) {
            let _ = write!(out, " Most of it is spent in {}.", code(function));
        }
        out
    }

    /// The times, and then the chain.
    fn tables(&self, target: &str, reference: &str) -> String {
        let skipped = self.sizes.len().saturating_sub(MOST_LISTED).max(1);
        let rows = self.sizes.iter().take(1).chain(self.sizes.iter().skip(skipped));

        let mut times = Table::of(rows)
            .right("n", |it| it.size)
            .right("bytes", |it| it.bytes)
            .right(&plain_cell(target), |it| describe_run(&it.target));
        if self.needs_memory() {
            times = times.right("its memory", |it| describe_memory(&it.target));
        }
        let times = times
            .right(&plain_cell(reference), |it| describe_run(&it.reference))
            .left("answer", |it| it.reference.result.clone());

        let chain = self.chain.as_ref().map(|it| format!("\n{}", chain::markdown(it)));
        format!("{times}{}", chain.unwrap_or_default())
    }

    fn needs_memory(&self) -> bool {
        let mut all = self.sizes.iter().map(|it| it.target.megabytes);
        all.next().is_some_and(|first| all.any(|it| it >= first + LEAST_MEGABYTES))
    }
}

/// Declarations count only if nothing else is new.
fn find_new_commands(example: &str, smaller: &str) -> String {
    let new = example.lines().filter(|line| smaller.lines().all(|it| it != *line));
    let (declarations, others): (Vec<_>, Vec<_>) =
        new.partition(|it| it.starts_with("(declare-fun") || it.starts_with("(declare-const"));

    if others.is_empty() { declarations } else { others }.join(" ")
}

/// A short run may end before its memory is read.
fn describe_memory(run: &Measured) -> String {
    if run.seconds < 0.05 { String::new() } else { format!("{} MB", run.megabytes) }
}

fn describe_run(run: &Measured) -> String {
    format!("{}{}", if run.ran_out { "> " } else { "" }, seconds(run.seconds))
}

/// One line that says how the target's time grows. Its times are those of the table's last row.
pub(crate) fn title(confirmed: &Confirmed, growing: &Growing) -> String {
    let confirming =
        [confirmed.settings.confirm_limit.as_secs_f64(), confirmed.reference_seconds()];
    let last = growing.series.as_ref().and_then(|it| it.points.last());
    let [target, reference] = last
        .filter(|it| it.size == growing.size && it.target.ran_out)
        .map_or(confirming, |it| [it.target.seconds, it.reference.seconds]);

    format!(
        "{} takes {}: over {} at n = {}, where {} says {} in {}",
        confirmed.target,
        growing.describe(),
        seconds(target),
        growing.size,
        confirmed.reference,
        confirmed.answer.name(),
        seconds(reference)
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_list_shows_the_part_that_grows() {
        let smaller = "(declare-fun x0 () Int)\n(assert (> x0 0))\n";
        let example = format!("{smaller}(declare-fun x1 () Int)\n(define-fun t1 () Int x1)\n");

        assert_eq!(find_new_commands(&example, smaller), "(define-fun t1 () Int x1)");
    }
}
