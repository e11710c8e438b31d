//! What a reduction leaves: the result, and, of one that was interrupted, the smaller script that
//! is not sure.

use std::path::Path;
use std::time::Duration;

use anyhow::Context;

use super::Workshop;
use super::summary::{Summary, Unsure, described};
use crate::commands::job::place::free_name;
use crate::defects::reduce::property::Spent;
use crate::defects::reduce::{Ended, Reduction};
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::profile::SolverSpec;
use msf_support::storage::file::is_stream;
use msf_support::storage::write_atomically;

/// What a reduction came to.
#[derive(Debug)]
pub(crate) struct Reduced {
    /// The scripts that are in no file.
    pub text: String,
    summary: Summary,
    /// The reference of `slow` and `memory`, which the user need not have named.
    reference: Option<SolverSpec>,
}

impl Reduced {
    pub(super) fn with_reference(self, reference: SolverSpec) -> Self {
        Reduced { reference: Some(reference), ..self }
    }

    pub(crate) fn reference(&self) -> Option<&SolverSpec> {
        self.reference.as_ref()
    }

    /// The limit of each run, if it follows from a crash's time.
    pub(crate) fn run_limit(&self) -> Option<Duration> {
        self.summary.crash.map(|crash| Duration::from_millis((1e3 * crash.limit_seconds) as u64))
    }

    /// What was done, as JSON.
    pub(crate) fn json(&self) -> serde_json::Result<String> {
        serde_json::to_string_pretty(&self.summary)
    }

    /// The same in words.
    pub(crate) fn words(&self) -> String {
        described(&self.summary)
    }

    /// Whether the user interrupted it.
    pub(crate) fn is_interrupted(&self) -> bool {
        self.summary.ended == Ended::Interrupted
    }

    /// The end of the budget stops the solvers as an interrupt does, but it is none.
    pub(super) fn stopped_by_budget(mut self) -> Self {
        if self.summary.ended != Ended::Fixpoint {
            self.summary.ended = Ended::Limits;
            self.summary.is_out_of_time = true;
        }
        self
    }
}

impl Workshop<'_> {
    /// Writes the result, and says what was done.
    pub(super) fn finish(
        &self,
        reduction: &Reduction,
        dialect: Dialect,
        summary: Summary,
    ) -> anyhow::Result<Reduced> {
        self.console.close();
        let mut summary = Summary { total: self.meter.spent(), ..summary };
        let mut text = String::new();
        match &self.args.out {
            Some(out) => write_best(out, &reduction.script, dialect)?,
            None => text.push_str(&printed(&reduction.script, dialect)?),
        }
        if let Some((script, size)) = &reduction.unsure {
            let file = self.args.out.as_deref().filter(|out| !is_stream(out));
            let file = file.map(|out| free_name(out, "unsure"));
            match &file {
                Some(file) => write_best(file, script, dialect)?,
                None => text.push_str(&remark(&printed(script, dialect)?)),
            }
            summary.unsure = Some(Unsure { file, size: *size });
        }
        Ok(Reduced { text, summary, reference: None })
    }

    /// What was done, as far as every property knows it.
    pub(super) fn summary(&self, kept: String, reduction: &Reduction) -> Summary {
        Summary {
            file: self.args.file.clone(),
            kept: self.args.good.iter().fold(kept, |kept, good| format!("{kept}, {good} answers")),
            ended: reduction.ended,
            is_out_of_time: false,
            before: reduction.before,
            after: reduction.after,
            unsure: None,
            assertions: reduction.script.assertions().count(),
            tests: reduction.tally,
            spent: self.meter.spent(),
            total: Spent::default(),
            confirmed_runs: None,
            seeds: None,
            slow_seeds: None,
            slow_seeds_of_input: None,
            model_checked: None,
            crash: None,
            command_said: None,
        }
    }
}

fn printed(script: &Script, dialect: Dialect) -> anyhow::Result<String> {
    script.to_file_text(dialect).context("the result cannot be written in this dialect")
}

/// Replaces the file by the script.
pub(super) fn write_best(out: &Path, script: &Script, dialect: Dialect) -> anyhow::Result<()> {
    Ok(write_atomically(out, printed(script, dialect)?.as_bytes())?)
}

/// A script as a remark, so that it may stand below another one.
fn remark(text: &str) -> String {
    let lines = text.lines().map(|line| format!("; {line}\n"));
    std::iter::once("; Smaller, but not verified:\n".to_owned()).chain(lines).collect()
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_remark_is_no_command() {
        assert_eq!(
            super::remark("(check-sat)\n(exit)\n"),
            "; Smaller, but not verified:\n; (check-sat)\n; (exit)\n"
        );
    }
}
