//! Smaller S-expressions in the commands that are kept as text, of which we know no sorts.

use super::search::{Search, Stop};
use super::size::Size;
use super::tokens::Tokens;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::parser::{ParseOptions, parse_keeping};
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::sort::Sort;
use msf_smt::smtlib::term::Head;

impl Search<'_> {
    /// Replaces lists by their items and drops items, outermost first, while that keeps the
    /// property.
    pub(super) fn simplify_expressions(&mut self) -> Result<(), Stop> {
        let mut tried = 0;
        while self.best().commands.iter().any(|it| is_text(self.best(), it))
            && let Some(tokens) = Tokens::of(self.best())
        {
            let mut edits = edits(self.best(), &tokens).into_iter().enumerate().skip(tried);
            loop {
                let Some((number, (place, by))) = edits.next() else { return Ok(()) };
                let patch =
                    vec![(tokens.span(place), by.map_or_default(|it| tokens.words(it).join(" ")))];
                let options = ParseOptions { dialect: Some(Dialect::SmtLib26) };
                let Ok((candidate, _)) = parse_keeping(&tokens.patched_text([&patch]), "", options)
                else {
                    continue;
                };
                // Text counts as one symbol, so a script that now checks looks larger than it was.
                let has_grown = Size::of(&candidate, Dialect::SmtLib26).tokens > self.size().tokens;
                if if has_grown {
                    self.attempt_wholly(&candidate)?
                } else {
                    self.attempt(candidate)?
                } {
                    tried = number;
                    break;
                }
            }
        }
        Ok(())
    }
}

fn is_text(script: &Script, command: &Command) -> bool {
    match command {
        Command::Assert(term) => {
            let parts = script.terms.parts(*term);
            let is_list =
                matches!(parts.head, Head::Verbatim(text) if text.as_str().starts_with('('));
            is_list && parts.arguments.is_empty() && parts.sort == Sort::UNKNOWN
        }
        _ => ["rule", "query", "define-fun", "define-const"]
            .iter()
            .any(|name| command.is_other(name)),
    }
}

/// Each expression that may go, with the one that takes its place, if any.
fn edits(script: &Script, tokens: &Tokens) -> Vec<(usize, Option<usize>)> {
    let starts = std::iter::successors(Some(0), |&at| {
        Some(tokens.span(at).end).filter(|it| tokens.all().contains(it))
    });
    let texts = script.commands.iter().zip(starts).filter(|(command, _)| is_text(script, command));
    let mut edits = Vec::new();
    for list in texts.flat_map(|(_, start)| tokens.span(start).skip(1)) {
        let items = tokens.items(list);
        let arguments = || items.iter().copied().skip(1);
        edits.extend(arguments().map(|item| (list, Some(item))));
        edits.extend(arguments().map(|item| (item, None)));
    }
    edits
}
