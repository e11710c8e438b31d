//! The list of all defects: `triage.md`, and for programs `triage.json`.

use std::collections::BTreeMap;
use std::fmt::{self, Write};

use serde::{Deserialize, Serialize};

use super::DefectReport;
use super::expenses::{Expense, told};
use super::severity::{Class, Severity};
use crate::defects::oracle::machine::Machine;
use crate::smt::smtlib::printer::assertions_in_brief;
use crate::support::markdown::{cell, code, plain};
use crate::support::number::counted;

/// The fields are the keys of `triage.json`.
#[derive(Debug, Serialize)]
pub(crate) struct List {
    /// The version of this program.
    pub(crate) program: &'static str,
    pub(crate) instances: usize,
    /// The worst first.
    pub(crate) defects: Vec<DefectReport>,
    /// The instances that are in none of them.
    pub(crate) dropped: Vec<Dropped>,
    /// Why each defect that had a number is no longer listed.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) withdrawn: BTreeMap<u32, String>,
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
pub struct Conditions {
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

/// An instance that is in no defect.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Dropped {
    /// Its name.
    pub instance: String,
    /// Why.
    pub reason: Reason,
    /// Whether a run has confirmed it.
    pub confirmed_by_run: bool,
}

/// Why an instance is in no defect.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Reason {
    /// The triage was stopped before its turn.
    NotTried(Stopped),
    /// It is the same script as the instance of this name.
    SameAs(String),
    /// It cannot be read, or is not slow.
    Unfit(String),
    /// The program itself failed on it.
    Internal(String),
}

/// What stopped a triage.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, serde::Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Stopped {
    /// The user.
    Interrupted,
    /// Its budget, or the time by which it had to end.
    Budget,
}

impl Stopped {
    /// What happened, as the end of a sentence.
    fn told(self) -> &'static str {
        match self {
            Stopped::Interrupted => "the triage was interrupted",
            Stopped::Budget => "the budget was used up",
        }
    }

    /// What the list ends with: how a triage that was stopped goes on.
    fn advice(self) -> &'static str {
        match self {
            Stopped::Interrupted => {
                "Interrupted: run `mulstringfuzz triage` with the same inputs, options and `--out` \
                 to continue. Partial reductions are saved."
            }
            Stopped::Budget => {
                "The budget is used up: `mulstringfuzz triage INPUT --out TRIAGE_FOLDER --budget \
                 5m` continues. Partial reductions are saved."
            }
        }
    }
}

impl Reason {
    /// What the text of one begins with that was not tried.
    pub const NOT_TRIED: &str = "not tried";
}

impl Reason {
    /// Its words without the details of one instance.
    fn kind(&self) -> String {
        let words = self.to_string();
        match self {
            Reason::SameAs(_) => "the same as another".to_owned(),
            _ if words.contains(" the known ") => "known".to_owned(),
            _ => words.split(':').next().unwrap_or_default().to_owned(),
        }
    }
}

impl fmt::Display for Reason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Reason::NotTried(stopped) => write!(f, "{}: {}", Self::NOT_TRIED, stopped.told()),
            Reason::SameAs(other) => write!(f, "the same as {other}"),
            Reason::Unfit(reason) => f.write_str(reason),
            Reason::Internal(message) => write!(f, "internal error: {message}"),
        }
    }
}

impl Serialize for Reason {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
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

    pub(crate) fn markdown(&self) -> String {
        let unfinished = if self.stopped.is_some() { " (not finished)" } else { "" };
        let mut out = format!("# {}{unfinished}\n\n", self.heading());
        if !self.defects.is_empty() {
            out +=
                "| defect | class | times slower | instances | cause | stuck in | assertions |\n";
            out += "| ---: | --- | ---: | ---: | --- | --- | --- |\n";
        }
        out.extend(self.defects.iter().map(row));
        out.extend(
            self.withdrawn.iter().map(|(number, why)| {
                format!("\nDefect {number:03} is withdrawn: {}.\n", plain(why))
            }),
        );
        // A string cannot fail to be written to.
        let _ = write_ending(&mut out, self.taken_over, &self.dropped, &self.spent, self.stopped);
        out
    }

    /// Only a confirmed cause counts as a defect.
    fn heading(&self) -> String {
        let (confirmed, all, instances) =
            (self.confirmed(), self.defects.len(), counted(self.instances, "instance"));
        if all == 0 {
            return format!("No distinct defect in {instances}");
        }
        let others = (all > confirmed)
            .then(|| format!(", {} not confirmed", counted(all - confirmed, "possible cause")));
        format!(
            "{} in {instances}: {confirmed} confirmed{}",
            counted(confirmed, "distinct defect"),
            others.unwrap_or_default()
        )
    }
}

fn row(defect: &DefectReport) -> String {
    let cause = &defect.cause;
    let members = defect.severity.members;
    let times = times_slower(&defect.severity);
    let (number, class, summary, function) =
        (defect.number, defect.label(), &cause.summary, cause.function_cell());
    let line = code(&cell(&assertions_in_brief(&defect.instance)));
    format!("| {number:03} | {class} | {times} | {members} | {summary} | {function} | {line} |\n")
}

/// A target that gives up may do so sooner than the reference answers, so its ratio says nothing.
fn times_slower(severity: &Severity) -> String {
    let gives_up = matches!(Class::of_number(severity.class), Some(Class::GivesUp));
    let is_slower = !gives_up && severity.ratio > 0.0;
    if is_slower { format!("> {:.0}", severity.ratio) } else { "-".to_owned() }
}

/// What follows the table.
pub(crate) fn write_ending(
    out: &mut String,
    taken_over: usize,
    dropped: &[Dropped],
    spent: &[Expense],
    stopped: Option<Stopped>,
) -> fmt::Result {
    if taken_over > 0 {
        let (noun, verb) = if taken_over == 1 { ("defect", "is") } else { ("defects", "are") };
        writeln!(out, "\n{taken_over} {noun} {verb} unchanged from an earlier triage.")?;
    }
    write_dropped(out, dropped)?;
    if let Some(spent) = told(spent) {
        writeln!(out, "\n{spent}")?;
    }
    if let Some(stopped) = stopped {
        writeln!(out, "\n{}", stopped.advice())?;
    }
    Ok(())
}

/// With more dismissed instances than this, the list only counts them.
const MOST_DROPPED: usize = 10;

/// One line for each that a run has confirmed. The others are counted if they are many, or were not
/// tried.
fn write_dropped(out: &mut String, dropped: &[Dropped]) -> fmt::Result {
    let (untried, others): (Vec<&Dropped>, Vec<&Dropped>) = dropped.iter().partition(|dropped| {
        matches!(dropped.reason, Reason::NotTried(_)) && !dropped.confirmed_by_run
    });
    if !dropped.is_empty() {
        writeln!(out, "\nNot listed above:\n")?;
    }
    let are_many = others.len() > MOST_DROPPED;
    let (many, others): (Vec<&Dropped>, Vec<&Dropped>) = others.into_iter().partition(|it| {
        are_many && !it.confirmed_by_run && !matches!(it.reason, Reason::Internal(_))
    });
    let mut counts = BTreeMap::<String, usize>::new();
    for dropped in &many {
        *counts.entry(dropped.reason.kind()).or_default() += 1;
    }
    if !many.is_empty() {
        let counts: Vec<String> =
            counts.iter().map(|(kind, count)| format!("{} ({count})", plain(kind))).collect();
        writeln!(
            out,
            "- {} were dismissed, and `triage.json` names each: {}",
            many.len(),
            counts.join(", ")
        )?;
    }
    for Dropped { instance, reason, confirmed_by_run } in others {
        let confirmed = if *confirmed_by_run { "confirmed by the run, but here " } else { "" };
        writeln!(out, "- {}: {confirmed}{}", plain(instance), plain(&reason.to_string()))?;
    }
    for stopped in [Stopped::Interrupted, Stopped::Budget] {
        let count =
            untried.iter().filter(|dropped| dropped.reason == Reason::NotTried(stopped)).count();
        let verb = if count == 1 { "was" } else { "were" };
        if count > 0 {
            writeln!(out, "- {count} more {verb} not tried: {}", stopped.told())?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_target_that_gives_up_is_not_called_slower() {
        let times = |class: u8, ratio: f64| {
            times_slower(&Severity { class, other_versions: 0, ratio, complexity: 1, members: 1 })
        };

        assert_eq!(times(Class::Stable as u8, 82.0), "> 82");
        assert_eq!(times(Class::GivesUp as u8, 0.4), "-");
        assert_eq!(times(0, 0.0), "-");
    }

    #[test]
    fn many_dismissed_scripts_are_one_line_but_a_confirmed_one_keeps_its_own() {
        let dropped = |number: usize| Dropped {
            instance: number.to_string(),
            reason: if number < 20 {
                Reason::Unfit(format!("z3 is not slow: {number}"))
            } else {
                Reason::SameAs("0".into())
            },
            confirmed_by_run: number == 0,
        };
        let mut out = String::new();
        write_dropped(&mut out, &(0..23).map(dropped).collect::<Vec<_>>()).expect("a string");
        insta::assert_snapshot!(out.trim(), @r"
        Not listed above:

        - 22 were dismissed, and `triage.json` names each: the same as another (3), z3 is not slow (19)
        - 0: confirmed by the run, but here z3 is not slow: 0
        ");
    }
}
