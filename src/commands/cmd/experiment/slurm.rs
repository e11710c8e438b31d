//! `experiment cancel`: takes an experiment's jobs out of the cluster's queue.

use std::io::Write;

use anyhow::Context;

use super::Which;
use crate::experiments::slurm;

/// Cancel an experiment's cluster jobs.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct CancelArgs {
    #[command(flatten)]
    which: Which,
    /// Print the jobs' numbers as JSON
    #[arg(long)]
    json: bool,
}

/// Cancels the jobs, and says on `output` which.
pub(super) fn cancel(args: &CancelArgs, output: &mut dyn Write) -> anyhow::Result<()> {
    let cancelled = slurm::cancel(&args.which.folder()?)?;
    writeln!(output, "{}", said_of_cancelled(&cancelled, args.json))
        .context("cannot print the cancelled jobs")
}

fn said_of_cancelled(jobs: &[u64], json: bool) -> String {
    let numbers: Vec<String> = jobs.iter().map(u64::to_string).collect();
    match jobs {
        _ if json => serde_json::json!({ "cancelled": jobs }).to_string(),
        [] => "no job to cancel".to_owned(),
        _ => format!("cancelled {}", numbers.join(", ")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_was_cancelled_is_said() {
        assert_eq!(said_of_cancelled(&[12, 13], false), "cancelled 12, 13");
        assert_eq!(said_of_cancelled(&[], false), "no job to cancel");
        assert_eq!(said_of_cancelled(&[12, 13], true), r#"{"cancelled":[12,13]}"#);
        assert_eq!(said_of_cancelled(&[], true), r#"{"cancelled":[]}"#);
    }
}
