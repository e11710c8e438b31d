//! The words for each symptom.

use super::evidence::seconds;
use crate::defects::oracle::commands::computes;
use crate::defects::oracle::judge::Symptom;
use crate::defects::oracle::performance::Confirmed;
use msf_smt::smtlib::expression::expression_length;
use msf_smt::smtlib::script::Command;
use msf_smt::smtlib::symbol::Symbol;
use msf_support::duration::round_seconds;
use msf_support::markdown::code;

const QUERY: &str = "(check-sat";

/// The name of the last command of `script`, if that is no query and the target is stuck. Such a
/// command is only kept if it is the slow one.
pub(super) fn stuck_command<'a>(confirmed: &Confirmed, script: &'a str) -> Option<&'a str> {
    let mut last = script.trim();
    while let Some(length) = expression_length(last).filter(|&it| 0 < it && it < last.len()) {
        last = last[length..].trim_start();
    }

    let name = last.split(['(', ')', ' ', '\n']).find(|word| !word.is_empty())?;
    let has_term =
        ["assert", "define-", "minimize", "maximize"].iter().any(|it| name.starts_with(it));
    let is_further =
        computes(&Command::Other(Symbol::new(last))) || (has_term && script.contains(QUERY));
    (confirmed.symptom() == Symptom::NoAnswer && is_further).then_some(name)
}

/// What a target does that uses up its time on `script`.
fn words_for_stuck(confirmed: &Confirmed, script: &str) -> String {
    match stuck_command(confirmed, script).map(code) {
        Some(name) if script.contains(QUERY) => {
            format!("does not finish the {name} after its answer")
        }
        Some(name) => format!("does not finish the {name}"),
        None => "gives no answer".to_owned(),
    }
}

impl Symptom {
    /// What the target does, without a measurement.
    pub(crate) fn describe(self) -> &'static str {
        match self {
            Symptom::NoAnswer | Symptom::Slower => "is slow",
            Symptom::GivesUp => "gives up",
            Symptom::Memory => "takes much memory",
            Symptom::Growth => "is slow on larger scripts",
        }
    }

    /// The same with the looping function, or the reason for `unknown`.
    pub(crate) fn describe_at(self, place: Option<&str>) -> String {
        match (self, place.map(code)) {
            (Symptom::NoAnswer, Some(function)) => format!("is stuck in {function}"),
            (Symptom::NoAnswer, None) => "gives no answer".to_owned(),
            (Symptom::GivesUp, Some(reason)) => format!("gives up with {reason}"),
            _ => self.describe().to_owned(),
        }
    }

    /// The class of a defect in a list, unless its seeds decide that.
    pub(super) fn name_class(self) -> Option<&'static str> {
        match self {
            Symptom::NoAnswer | Symptom::GivesUp => None,
            Symptom::Slower => Some("slower"),
            Symptom::Memory => Some("memory"),
            Symptom::Growth => Some("growth"),
        }
    }
}

/// What the target does in a confirmation.
pub(super) struct Words {
    pub(super) in_title: String,
    pub(super) in_issue: String,
    /// What an issue adds to the reference's time.
    pub(super) of_reference: String,
}

impl Words {
    fn new(in_title: String, in_issue: String) -> Self {
        Words { in_title, in_issue, of_reference: String::new() }
    }

    pub(super) fn of(confirmed: &Confirmed, script: &str) -> Self {
        let runs = confirmed.target_runs();
        match confirmed.symptom() {
            Symptom::NoAnswer | Symptom::Growth => {
                let fails = words_for_stuck(confirmed, script);
                let limit = round_seconds(confirmed.settings.confirm_limit.as_secs_f64());
                let time = format!("{limit} s of CPU time");
                Words::new(format!("{fails} in {time}"), format!("{fails} within {time}"))
            }
            Symptom::Slower => {
                let answered = runs.filter(|run| run.answer.is_solved());
                let time = answered.map(|run| run.cpu_seconds).fold(f64::INFINITY, f64::min);
                Words::new(
                    format!("needs {} of CPU time", seconds(time)),
                    format!("needs {time:.1} s of CPU time or more"),
                )
            }
            Symptom::GivesUp => {
                let reason = confirmed.reason_unknown().map(code);
                let reason = reason.map_or_default(|reason| format!(", with the reason {reason}"));
                Words::new("gives up".to_owned(), format!("gives up (`unknown`{reason})"))
            }
            Symptom::Memory => {
                let least = runs.map(|run| run.peak_memory_bytes).min().unwrap_or_default();
                let takes = format!("takes {:.1} GB of memory", least as f64 / 1e9);
                let of_reference = match confirmed.runs.first().map(|it| it.timed.peak_memory_bytes)
                {
                    None | Some(0) => String::new(),
                    Some(bytes) => format!(" and {} MB", bytes.div_ceil(1_000_000)),
                };
                Words { in_issue: format!("{takes} or more"), in_title: takes, of_reference }
            }
        }
    }
}
