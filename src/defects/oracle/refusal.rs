//! The place in a solver's error message. A solver counts the lines of the text that we printed,
//! which its user has never seen. So the message names the command instead.

use std::ops::Range;

use crate::defects::excerpts::MOST_IN_LINE;
use msf_smt::smtlib::lexer::line_and_column;
use msf_smt::smtlib::outline::{WrittenCommand, find_commands};
use msf_solvers::solver::process::SCRIPT;
use msf_support::text::shortened;

/// The message about the `printed` text, with the command in place of its line.
pub(crate) fn name_command(message: &str, printed: &str) -> String {
    let Some((place, line)) = find_place(message) else { return message.to_owned() };

    let label = line.and_then(|line| {
        let end: usize = printed.split_inclusive('\n').take(line).map(str::len).sum();
        label_commands(printed).take_while(|(start, _)| *start < end).last()
    });
    let label = label.map_or_default(|(_, label)| label);
    format!("{}{label}{}", &message[..place.start], &message[place.end..])
}

/// Where the command that a message names is in the message, and its line and column in the user's
/// `text`. `None` unless exactly one command fits.
pub(crate) fn find_command(message: &str, text: &str) -> Option<(Range<usize>, (usize, usize))> {
    let mut named = label_commands(text).filter_map(|(start, label)| {
        let place = message.find(&label)?;
        Some((place..place + label.len(), start))
    });

    let (place, start) = named.next().filter(|_| named.next().is_none())?;
    Some((place, line_and_column(text, start)))
}

/// The bytes of a message that name a place, up to the reason, and the line if they name one.
fn find_place(message: &str) -> Option<(Range<usize>, Option<usize>)> {
    let read_number = |text: &str| text.split(|it: char| !it.is_ascii_digit()).next()?.parse().ok();

    [&format!("{SCRIPT}:"), "at line ", "line "].into_iter().find_map(|beginning| {
        let start = message.find(beginning)?;
        let end = start + message[start..].find(": ")? + ": ".len();
        let line = read_number(&message[start + beginning.len()..]);
        (line.is_some() || beginning.starts_with(SCRIPT)).then_some((start..end, line))
    })
}

/// Each command's offset, and words for it that are the same in the user's text and in ours.
fn label_commands(text: &str) -> impl Iterator<Item = (usize, String)> {
    let mut assertions = 0;
    find_commands(text).into_iter().map(move |WrittenCommand { name, bytes }| {
        let written = &text[bytes.clone()];
        let symbol = || {
            let mut words = written.split(|it: char| it.is_whitespace() || it == '(');
            words.by_ref().find(|it| !it.is_empty());
            words.find(|it| !it.is_empty()).unwrap_or_default().trim_matches('|')
        };

        let label = match name {
            Some("assert") => {
                assertions += 1;
                format!("assertion {assertions}")
            }
            Some("declare-fun" | "declare-const") => format!("the declaration of {}", symbol()),
            Some("define-fun" | "define-const") => format!("the definition of {}", symbol()),
            _ => {
                let words: Vec<&str> = written.split_whitespace().take(MOST_IN_LINE).collect();
                shortened(&words.join(" ").replace(" )", ")"), MOST_IN_LINE)
            }
        };
        (bytes.start, label + ": ")
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    const PRINTED: &str = "(declare-fun b () Int)\n(assert true)\n(assert (f b))\n(meta\n 1)\n";

    #[test]
    fn each_solvers_place_becomes_the_command() {
        for (message, named) in [
            ("(error \"line 3 column 9: no f\")", "(error \"assertion 2: no f\")"),
            ("(error \"at line 1, column 2: no\")", "(error \"the declaration of b: no\")"),
            ("[error] instance.smt2:5:2: what?", "[error] (meta 1): what?"),
            ("Parse Error: instance.smt2:2.15: no", "Parse Error: assertion 1: no"),
            ("Parse Error: instance.smt2: no f", "Parse Error: no f"),
            ("bad command line option: -x", "bad command line option: -x"),
        ] {
            assert_eq!(name_command(message, PRINTED), named);
        }
    }

    #[test]
    fn the_command_is_found_in_the_users_text_if_only_one_fits() {
        let text = "; first\n(declare-const |b| Int)(assert true)\n\n  (assert\n(f b))(pop)(pop)";
        let find = |message| find_command(message, text).map(|(_, position)| position);

        assert_eq!(find("assertion 2: no f"), Some((4, 3)));
        assert_eq!(find("the declaration of b: no"), Some((2, 1)));
        assert_eq!([find("(pop): no level"), find("assertion 12: no")], [None, None]);
    }
}
