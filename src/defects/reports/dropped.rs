//! The scripts that are in no defect, and why.

use std::collections::BTreeMap;
use std::fmt::{self, Write};

use serde::Serialize;

use super::Stopped;
use crate::defects::excerpts::MOST_LISTED;
use crate::defects::oracle::performance::Reason as Refusal;
use msf_solvers::solver::answer::Answer;
use msf_support::markdown::plain;

/// The fields are the keys of each of `dropped` in `triage.json`.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub(crate) struct Dropped {
    #[serde(rename = "instance")]
    pub(crate) name: String,
    pub(crate) reason: Reason,
    pub(crate) confirmed_by_run: bool,
}

/// Why a script is in no defect. Files have its text.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Reason {
    NotTried(Stopped),
    /// It was not examined, and has the place of the defect with this number.
    Probably(usize),
    /// It was not examined, and has the place of the script of this name, which is in no defect.
    Resembles(String),
    /// It was examined, but no script of its cause is reduced.
    Unreduced,
    /// It is the same script as the one of this name.
    SameAs(String),
    Answered,
    Luck,
    WrongReference,
    /// It is quick without the known pattern of this name.
    KnownPattern(String),
    /// It has the cause of the known script of this name.
    KnownCause(String),
    NotConfirmed(Refusal),
    /// The confirmation of another script with its cause has failed.
    OtherNotConfirmed(Refusal),
    /// It asks nothing, or its times do not fit. The text says which.
    Unfit(String),
    /// It cannot be read, or a solver refuses it or was killed. The text says which.
    NotRun(String),
    /// This program failed on it.
    Internal(String),
}

impl Reason {
    /// Whether no step has settled it.
    pub(crate) fn is_open(&self) -> bool {
        matches!(
            self,
            Reason::NotTried(_) | Reason::Probably(_) | Reason::Resembles(_) | Reason::Unreduced
        )
    }

    /// Whether the attempt to check it says nothing about the target's speed.
    pub(crate) fn is_failed_check(&self) -> bool {
        matches!(
            self,
            Reason::NotRun(_)
                | Reason::Internal(_)
                | Reason::NotConfirmed(
                    Refusal::TargetEnds(Answer::Killed)
                        | Refusal::ReferenceNotQuick(Answer::Killed)
                )
        )
    }

    /// The words under which scripts with this reason are counted.
    fn kind(&self) -> &'static str {
        match self {
            Reason::NotTried(_)
            | Reason::Probably(_)
            | Reason::Resembles(_)
            | Reason::Unreduced => "not tried",
            Reason::SameAs(_) => "the same as another",
            Reason::Answered => "not slow at the whole limit",
            Reason::Luck => "luck",
            Reason::WrongReference => "the reference has a fault",
            Reason::KnownPattern(_) | Reason::KnownCause(_) => "known",
            Reason::NotConfirmed(_) | Reason::OtherNotConfirmed(_) => "not confirmed",
            Reason::Unfit(_) | Reason::NotRun(_) => {
                "unreadable, refused, or not slow for the target alone"
            }
            Reason::Internal(_) => "internal error",
        }
    }
}

impl fmt::Display for Reason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let kind = self.kind();
        match self {
            Reason::NotTried(stopped) => write!(f, "{kind}: {}", stopped.told()),
            Reason::Probably(number) => write!(f, "{kind}: probably defect {number:03}"),
            Reason::Resembles(other) => write!(f, "{kind}: it resembles {other}"),
            Reason::Unreduced => write!(f, "{kind} further: its cause is not reduced yet"),
            Reason::SameAs(other) => write!(f, "the same as {other}"),
            Reason::Answered => f.write_str(kind),
            Reason::Luck => {
                write!(f, "{kind}: with other seeds or orders, the reference does no better")
            }
            Reason::WrongReference => {
                write!(f, "{kind}: its model is invalid, or a model refutes its `unsat`")
            }
            Reason::KnownPattern(name) => write!(f, "explained by the known pattern {name}"),
            Reason::KnownCause(name) => write!(f, "the same defect as the known {name}"),
            Reason::NotConfirmed(refusal) => write!(f, "{refusal}"),
            Reason::OtherNotConfirmed(refusal) => {
                write!(f, "another script of its cause was not confirmed: {refusal}")
            }
            Reason::Unfit(why) | Reason::NotRun(why) => f.write_str(why),
            Reason::Internal(message) => write!(f, "{kind}: {message}"),
        }
    }
}

impl Serialize for Reason {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

/// One line for each script that a run has confirmed. The others are counted if they are many, or
/// were not tried.
pub(super) fn write_dropped(out: &mut String, dropped: &[Dropped]) -> fmt::Result {
    if !dropped.is_empty() {
        writeln!(out, "\nNot listed above:\n")?;
    }
    let (untried, mut named): (Vec<&Dropped>, Vec<&Dropped>) =
        dropped.iter().partition(|it| it.reason.is_open() && !it.confirmed_by_run);

    if named.len() > MOST_LISTED {
        let is_usual =
            |it: &mut &Dropped| !it.confirmed_by_run && !matches!(it.reason, Reason::Internal(_));
        write_counts(out, &named.extract_if(.., is_usual).collect::<Vec<_>>())?;
    }

    for Dropped { name, reason, confirmed_by_run } in named {
        let confirmed = if *confirmed_by_run { "confirmed by the run, but here " } else { "" };
        writeln!(out, "- {}: {confirmed}{}", plain(name), plain(&reason.to_string()))?;
    }

    let mut write_count = |is_such: &dyn Fn(&Reason) -> bool, words: &str| {
        let count = untried.iter().filter(|it| is_such(&it.reason)).count();
        if count == 0 { Ok(()) } else { writeln!(out, "- {count} {words}") }
    };

    let unreduced = "with a cause that is not reduced yet: see the end of `triage.md`";
    write_count(&|it| *it == Reason::Unreduced, unreduced)?;
    write_count(&|it| matches!(it, Reason::Probably(_)), "not examined, but probably in a defect")?;
    let alike = "not examined, but like a script that is in no listed defect";
    write_count(&|it| matches!(it, Reason::Resembles(_)), alike)?;

    for stopped in [Stopped::Interrupted, Stopped::Budget] {
        let words = format!("more without a result: {}", stopped.told());
        write_count(&|it| *it == Reason::NotTried(stopped), &words)?;
    }
    Ok(())
}

fn write_counts(out: &mut String, dismissed: &[&Dropped]) -> fmt::Result {
    if dismissed.is_empty() {
        return Ok(());
    }

    let mut counts = BTreeMap::<&str, usize>::new();
    for dropped in dismissed {
        *counts.entry(dropped.reason.kind()).or_default() += 1;
    }
    let counts: Vec<String> =
        counts.iter().map(|(kind, count)| format!("{kind} ({count})")).collect();
    writeln!(
        out,
        "- {} were dismissed, and `triage.json` names each: {}",
        dismissed.len(),
        counts.join("; ")
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn many_dismissed_scripts_are_one_line_but_a_confirmed_one_keeps_its_own() {
        let dropped = |number: usize| Dropped {
            name: number.to_string(),
            reason: if number < 20 {
                Reason::Answered
            } else {
                Reason::SameAs("the known 0".into())
            },
            confirmed_by_run: number == 0,
        };

        let mut out = String::new();
        write_dropped(&mut out, &(0..23).map(dropped).collect::<Vec<_>>()).expect("a string");
        insta::assert_snapshot!(out.trim(), @r"
        Not listed above:

        - 22 were dismissed, and `triage.json` names each: not slow at the whole limit (19); the same as another (3)
        - 0: confirmed by the run, but here not slow at the whole limit
        ");
    }
}
