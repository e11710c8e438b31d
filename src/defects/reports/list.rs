//! The list of all defects: `triage.md`, and for programs `triage.json`.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::{self, Write};

use serde::{Deserialize, Serialize};

use super::DefectReport;
use super::dropped::{Dropped, write_dropped};
use super::expenses::{Expense, told};
use super::names::without_namespaces;
use super::rank::{count_ranked_last, split_ranked_last};
use super::unreduced::{UnreducedCause, describe_unreduced};
use crate::defects::oracle::machine::Machine;
use msf_smt::smtlib::printer::assertions_in_brief;
use msf_support::markdown::{Table, cell, code, plain, plain_cell};
use msf_support::number::counted;

/// The folder of the defects' folders, beside the list.
pub(crate) const CLUSTERS: &str = "clusters";
/// A defect's report, in its folder.
pub(crate) const REPORT: &str = "report.md";

/// The path of a defect's report in a triage's folder.
pub(crate) fn locate_report(number: usize) -> String {
    format!("{CLUSTERS}/{number:03}/{REPORT}")
}

/// The fields are the keys of `triage.json`.
#[derive(Debug, Serialize)]
pub(crate) struct List {
    /// The version of this program.
    pub(crate) program: &'static str,
    #[serde(rename = "instances")]
    pub(crate) scripts: usize,
    /// The worst first.
    pub(crate) defects: Vec<DefectReport>,
    /// The scripts that are in none of them.
    pub(crate) dropped: Vec<Dropped>,
    /// The causes of some of those. Those with a doubt come last, and the larger ones first.
    pub(crate) unreduced: Vec<UnreducedCause>,
    /// Why each defect that had a number is no longer listed.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) withdrawn: BTreeMap<u32, String>,
    /// The decision on each defect that is marked.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) marked: BTreeMap<usize, String>,
    /// The paths of the user's scripts in those defects that their decisions do not cover.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) uncovered: BTreeSet<String>,
    /// The wrong results that it has met, and those of merged runs, each once.
    pub(crate) findings: Vec<Finding>,
    /// Their suspect answers that are neither checked nor probably a repetition.
    pub(crate) unchecked_suspects: usize,
    /// Why steps are left, if any are.
    pub(crate) stopped: Option<Stopped>,
    pub(crate) conditions: Conditions,
    pub(crate) solver_seconds: f64,
    /// How many of the defects are as an earlier triage left them.
    pub(crate) taken_over: usize,
    pub(crate) spent: Vec<Expense>,
    #[serde(skip)]
    pub(crate) target: Target,
}

/// A wrong answer, invalid model or crash.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct Finding {
    pub(crate) because: String,
    /// The folder of the smallest example.
    pub(crate) folder: String,
    /// Its number in Markdown, as a link from the list to its report.
    #[serde(skip)]
    pub(crate) link: String,
    /// The operators that tell it from other findings.
    #[serde(skip)]
    pub(crate) operators: BTreeSet<String>,
    /// Whether another finding stands for its cause in the table.
    #[serde(skip)]
    pub(crate) is_repeat: bool,
    /// How many of the runs have found it.
    pub(crate) runs: usize,
    /// The decision on it, or that it is known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) excuse: Option<String>,
    /// Whether this triage has proved the target wrong by it.
    #[serde(skip)]
    pub(crate) fails_check: bool,
}

/// What the text of an issue says of the target.
#[derive(Debug)]
pub(crate) struct Target {
    pub(crate) family: String,
    /// Whether the reference is another version or build of it.
    pub(crate) has_versions: bool,
    pub(crate) machine: Machine,
}

/// What a triage finds out something with: under others, it is something else.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct Conditions {
    /// The target, with its version.
    pub target: String,
    /// The reference, with its version.
    pub reference: String,
    /// CPU time in which the target must fail to answer.
    pub limit_seconds: f64,
    /// CPU time of the runs that confirm.
    pub confirm_limit_seconds: f64,
    /// What was known beforehand: patterns, and the files of reduced scripts that have none.
    #[serde(default)]
    pub known: Vec<String>,
}

impl Conditions {
    /// A solver in both roles stands for no reference. A library's examiner may name neither.
    pub(crate) fn has_reference(&self) -> bool {
        self.reference != self.target || self.target.is_empty()
    }
}

/// What stopped a triage.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, serde::Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Stopped {
    /// The user.
    Interrupted,
    /// Its budget, or the time by which it had to end.
    Budget,
}

impl Stopped {
    /// What happened, as the end of a sentence.
    pub(super) fn told(self) -> &'static str {
        match self {
            Stopped::Interrupted => "the triage was interrupted",
            Stopped::Budget => "the budget was used up",
        }
    }

    /// What the list ends with: how a triage that was stopped goes on.
    fn advice(self) -> &'static str {
        match self {
            Stopped::Interrupted => {
                "Interrupted. A triage of the same inputs into this folder continues, and partial \
                 reductions are saved."
            }
            Stopped::Budget => {
                "The budget is used up. A triage of the same inputs into this folder continues, \
                 and partial reductions are saved."
            }
        }
    }
}

impl List {
    /// How many defects are confirmed, by this triage or by the runs that found them.
    pub(crate) fn confirmed(&self) -> usize {
        self.defects.iter().filter(|defect| defect.is_confirmed()).count()
    }

    pub(crate) fn json(&self) -> String {
        serde_json::to_string_pretty(self).unwrap_or_default()
    }

    /// The text of `triage.md`, in which each number links to its report.
    pub(crate) fn markdown(&self) -> String {
        let link = |number| format!("[{number:03}]({})", locate_report(number));

        let (_, ranked_last) = split_ranked_last(&self.defects, |it| it.cause.doubt);
        let mut out = self.summarise(&link, &|it| it.link.clone());
        if !ranked_last.is_empty() {
            let count = counted(ranked_last.len(), "defect");
            let table = table(&ranked_last, &link);
            let _ = write!(
                out,
                "\n<details><summary>{count} ranked last</summary>\n\n{table}\n</details>\n"
            );
        }
        out + &describe_unreduced(&self.unreduced)
    }

    /// One item of Markdown for each reason for which defects are ranked last.
    pub(super) fn ranked_last_items(&self) -> String {
        let lines = count_ranked_last(self.defects.iter().map(|it| (it.number, it.cause.doubt)));
        if lines.is_empty() { String::new() } else { format!("\n- {}\n", lines.join("\n- ")) }
    }

    /// The list for a terminal, which only counts the defects that are ranked last.
    pub(crate) fn brief(&self) -> String {
        self.summarise(&|number| format!("{number:03}"), &|it| plain_cell(&it.folder))
    }

    fn summarise(
        &self,
        name: &dyn Fn(usize) -> String,
        name_finding: &dyn Fn(&Finding) -> String,
    ) -> String {
        let unfinished = if self.stopped.is_some() { " (not finished)" } else { "" };
        let mut out = format!("# {}{unfinished}\n\n", self.heading());

        let (shown, _) = split_ranked_last(&self.defects, |it| it.cause.doubt);
        out.extend(shown.iter().filter_map(|it| it.advise()).map(|it| it + "\n\n"));
        if !shown.is_empty() {
            out += &table(&shown, name);
        }
        out += &self.ranked_last_items();
        out += &self.findings_table(name_finding);
        if self.unchecked_suspects > 0 {
            let _ = writeln!(
                out,
                "\nThe runs have not checked {}. `mulstringfuzz hunt --strategy none --seeds \
                 RUN/suspects --solver TARGET --solver REFERENCE --out DIR` checks those of a run, \
                 and has a list of its own.",
                counted(self.unchecked_suspects, "suspect answer")
            );
        }

        // A string cannot fail to be written to.
        let _ = self.write_ending(&mut out);
        out
    }

    /// What follows the tables.
    fn write_ending(&self, out: &mut String) -> fmt::Result {
        for (number, why) in &self.withdrawn {
            writeln!(out, "\nDefect {number:03} is withdrawn: {}.", plain(why))?;
        }
        for (number, decision) in &self.marked {
            writeln!(out, "\nDefect {number:03} is marked: {}", plain(decision))?;
        }
        if let count @ 1.. = self.uncovered.len() {
            let scripts = counted(count, "script");
            writeln!(out, "\nNot excused, for lack of the marked operators: {scripts}.")?;
        }
        if let count @ 1.. = self.taken_over {
            let defects_are = if count == 1 { "defect is" } else { "defects are" };
            writeln!(out, "\n{count} {defects_are} unchanged from an earlier triage.")?;
        }
        write_dropped(out, &self.dropped)?;
        if let Some(spent) = told(&self.spent) {
            writeln!(out, "\n{spent}")?;
        }
        self.stopped.map_or(Ok(()), |stopped| writeln!(out, "\n{}", stopped.advice()))
    }

    fn distinct_findings(&self) -> impl Iterator<Item = &Finding> {
        self.findings.iter().filter(|it| !it.is_repeat)
    }

    fn findings_table(&self, name: &dyn Fn(&Finding) -> String) -> String {
        if self.findings.is_empty() {
            return String::new();
        }

        let mut table = Table::of(self.distinct_findings())
            .left("finding", name)
            .left("what is wrong", |it| {
                let excuse = it.excuse.as_ref().map(|excuse| format!(" ({excuse})"));
                plain_cell(&(it.because.clone() + &excuse.unwrap_or_default()))
            })
            .left("operators", |it| {
                it.operators.iter().map(|it| code(&cell(it))).collect::<Vec<_>>().join(" ")
            });
        if self.findings.iter().any(|it| it.runs > 1) {
            table = table.right("runs", |it| it.runs);
        }
        format!("\n{table}")
    }

    /// Only a confirmed cause counts as a defect.
    fn heading(&self) -> String {
        let confirmed = self.confirmed();
        let all = self.defects.len();
        let scripts = counted(self.scripts, "script");
        if all == 0 && !self.findings.is_empty() {
            let findings = counted(self.distinct_findings().count(), "finding");
            return format!("{findings} in {scripts}, and no slow defect");
        }
        if all == 0 {
            return format!("No distinct defect in {scripts}");
        }
        if !self.conditions.has_reference() {
            let causes = counted(all, "cause");
            return format!("No defect without a quick reference, but {causes} in {scripts}");
        }

        let (_, ranked_last) = split_ranked_last(&self.defects, |it| it.cause.doubt);
        let ranked_last = ranked_last.iter().filter(|it| it.is_confirmed()).count();
        let last = (ranked_last > 0).then(|| format!(", {ranked_last} of them ranked last"));
        let others = (all > confirmed)
            .then(|| format!(", {} not confirmed", counted(all - confirmed, "possible cause")));
        format!(
            "{} in {scripts}: {confirmed} confirmed{}{}",
            counted(confirmed, "distinct defect"),
            last.unwrap_or_default(),
            others.unwrap_or_default()
        )
    }
}

fn table(defects: &[&DefectReport], name: &dyn Fn(usize) -> String) -> String {
    let first = if defects.iter().all(|it| it.has_reference) { "defect" } else { "number" };

    let mut table = Table::of(defects)
        .right(first, |it| name(it.number))
        .left("cause", |it| it.cause.headline_cell())
        .left("stuck in", |it| {
            let function = it.cause.function.as_deref().map(without_namespaces);
            function.map_or_else(|| "-".to_owned(), |it| code(&cell(it)))
        })
        .left("fails on", |it| match &it.cause.growth {
            Some(growth) => format!("n = {}", growth.size),
            None => code(&cell(&assertions_in_brief(&it.script))),
        })
        .left("class", |it| it.label())
        .right("scripts", |it| it.severity.members);
    if defects.iter().any(|it| it.cause.probable > 0) {
        table = table.right("probable", |it| it.cause.probable);
    }
    table.to_string()
}
