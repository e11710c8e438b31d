//! What the verbs that make many scripts share.

use anyhow::anyhow;
use clap::Subcommand;

/// The error for words that are none of the subcommands `S`, which it lists: "unknown kind …: the
/// kinds are …".
pub(super) fn unknown<S: Subcommand>(what: &str, plural: &str, words: &[String]) -> anyhow::Error {
    let command = S::augment_subcommands(clap::Command::new("mulstringfuzz"));
    let known: Vec<&str> = command.get_subcommands().map(clap::Command::get_name).collect();
    let word = words.first().map_or("", String::as_str);
    anyhow!("unknown {what} {word:?}: the {plural} are {}", known.join(", "))
}
