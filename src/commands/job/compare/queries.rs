//! The files of a comparison. Each is read when its turn comes, because all together may be larger
//! than the memory.

use std::collections::HashSet;
use std::path::Path;

use anyhow::{bail, ensure};
use sha2::{Digest, Sha256};

use super::CompareRequest;
use crate::commands::job::input::{read, split_script_file};
use crate::commands::job::place::is_within;
use crate::commands::job::users_script::{Reader, Runnable};
use crate::defects::compare::{Compared, Outcome, Verdict};
use crate::defects::oracle::judge::digest_script;
use crate::defects::oracle::refusal::find_command;
use crate::defects::results::{ScriptFile, script_files_of};
use msf_smt::smtlib::script::Script;
use msf_smt::text::log::find_origin;
use msf_support::digest::half_of;

/// Words of our own messages that a query has too, and that tell nothing about it.
const OWN_WORDS: &str = "check sat unsat soft model a 1 2 3 4 5 6 7 8 9";

pub(super) struct Query {
    /// Equal for equal scripts.
    pub(super) digest: String,
    pub(super) script: Script,
    text: String,
    omissions: Vec<String>,
}

impl Query {
    /// A message with `…` for each number, and for each word that the query has. The names of the
    /// `solvers` stay.
    pub(super) fn blank_words(&self, message: &str, solvers: [&str; 2]) -> String {
        let is_in_word = |it: char| it.is_alphanumeric() || !it.is_ascii();
        let private: HashSet<&str> = self.text.split(|it| !is_in_word(it)).collect();

        let mut public = String::new();
        let mut rest = message;
        while let Some(first) = rest.chars().next() {
            let solver = solvers.into_iter().filter(|it| rest.starts_with(it)).max();
            let word = rest.split(|it| !is_in_word(it)).next().unwrap_or_default();
            let piece = solver.unwrap_or(&rest[..word.len().max(first.len_utf8())]);

            let is_plain = OWN_WORDS.split(' ').any(|it| it == word)
                || (word.chars().all(|it| it.is_ascii_alphabetic()) && !private.contains(word));
            public.push_str(if solver.is_some() || word.is_empty() || is_plain {
                piece
            } else {
                "…"
            });
            rest = &rest[piece.len()..];
        }
        public
    }

    /// Tells the outcome what was left out of the user's file, and in which line an error is.
    pub(super) fn complete(&self, outcome: &mut Outcome, path: &Path) {
        let (file, start) = find_origin(path);
        let file = file.file_name().unwrap_or_default().display();

        // One message may have the errors of both solvers.
        let locate = |message: &str| {
            let parts = message.split_inclusive("; ").map(|part| {
                let Some((bytes, place)) = find_command(part, &self.text) else {
                    return part.to_owned();
                };
                let line = start.advance(place).line;
                format!("{}{file}:{line}: {}", &part[..bytes.start], &part[bytes.end..])
            });
            parts.collect()
        };
        if outcome.verdict == Verdict::Refused {
            outcome.detail = locate(&outcome.detail);
        }
        outcome.notes.extend_from_slice(&self.omissions);
    }
}

/// The scripts at the inputs, without those that a comparison has written among them.
pub(super) fn list(request: &CompareRequest) -> anyhow::Result<Vec<ScriptFile>> {
    let mut files = script_files_of(&request.inputs)?;
    files.retain(|file| !is_within(&file.path, &request.out));

    for input in request.inputs.iter().filter(|it| it.is_dir()) {
        ensure!(
            files.iter().any(|file| file.path.starts_with(input)),
            "{} holds no queries: name a folder with .smt2 files",
            input.display()
        );
    }
    Ok(files.into_iter().flat_map(split_script_file).collect())
}

pub(super) fn load(file: &Path, reader: &Reader<'_>) -> anyhow::Result<Query> {
    let text = read(file)?;
    let Runnable { script, omissions } = reader.runnable(file, &text)?;

    // Verifiers write paths and line numbers into comments, which change no result.
    let digest = digest_script(&script).unwrap_or_else(|| half_of(Sha256::new_with_prefix(&text)));
    Ok(Query { digest, script, text, omissions })
}

pub(super) fn check_any_read(compared: &Compared) -> anyhow::Result<()> {
    match compared.left_out.first() {
        Some(first) if compared.queries.is_empty() => {
            bail!("no query can be read: {}", first.reason)
        }
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_for_others_has_no_word_and_no_number_of_the_query() {
        let text = "(declare-const acme_owner Int)(assert (= acme_owner 4111))".to_owned();
        let query =
            Query { digest: String::new(), script: Script::new(), text, omissions: Vec::new() };

        let message = "z3@5.5.0: sort mismatch for acme_owner at #x100f, née Müller";
        let public = query.blank_words(message, ["z3@5.5.0", "z3@5.4.2"]);
        assert_eq!(public, "z3@5.5.0: sort mismatch for …_… at #…, … …");
    }
}
