//! The arguments of the verbs that make many scripts.

use std::num::NonZeroUsize;
use std::path::PathBuf;

use anyhow::anyhow;
use clap::Subcommand;

use crate::commands::job::batch::Batch;
use msf_support::number::positive;

/// Arguments of the subcommands that make many scripts. They may come before or after the kind or
/// strategy.
#[derive(Debug, clap::Args)]
#[command(next_help_heading = "Scripts")]
pub(super) struct BatchArgs {
    /// Number of scripts
    #[arg(
        short = 'n',
        long,
        default_value = "1",
        global = true,
        value_parser = positive::<NonZeroUsize>
    )]
    count: NonZeroUsize,
    /// An empty or new folder for the scripts, 000001.smt2 and so on [default: standard output,
    /// separated by (reset)]
    #[arg(long, short, global = true)]
    out: Option<PathBuf>,
    /// The random seed. The same seed gives the same scripts, whatever --jobs is
    #[arg(long, default_value_t = 0, global = true)]
    seed: u64,
    /// Number of threads
    #[arg(long, short, default_value = "1", global = true, value_parser = positive::<NonZeroUsize>)]
    jobs: NonZeroUsize,
}

impl BatchArgs {
    /// What is asked for.
    pub(super) fn batch(&self) -> Batch {
        Batch { count: self.count, out: self.out.clone(), seed: self.seed, jobs: self.jobs }
    }
}

/// The error for words that are none of the subcommands `S`, which it lists: "unknown kind …: the
/// kinds are …".
pub(super) fn unknown<S: Subcommand>(what: &str, plural: &str, words: &[String]) -> anyhow::Error {
    let command = S::augment_subcommands(clap::Command::new("mulstringfuzz"));
    let known: Vec<&str> = command.get_subcommands().map(clap::Command::get_name).collect();
    let word = words.first().map_or("", String::as_str);
    anyhow!("unknown {what} {word:?}: the {plural} are {}", known.join(", "))
}
