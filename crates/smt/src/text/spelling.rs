//! Misspelt commands. Z3 skips a command that it does not know, and so answers another script.

use std::path::Path;

use super::log::place_in_file;
use crate::smtlib::lexer::line_and_column;
use crate::smtlib::parser::ParseError;
use crate::smtlib::script::{Command, Script};

/// A script means something else without one of these.
const COMMANDS: [&str; 6] =
    ["assert", "check-sat", "declare-const", "declare-fun", "define-fun", "set-logic"];

/// The only command of a solver that is one slip of the finger away from them.
const OF_CVC4: &str = "declare-funs";

/// Checks the commands of the `script` that was read from this text of a user's file.
///
/// # Errors
/// Names the first misspelt command.
pub fn check_spelling(file: &Path, text: &str, script: &Script) -> Result<(), ParseError> {
    let Some((written, meant)) = script.commands.iter().find_map(find_misspelling) else {
        return Ok(());
    };

    let is_there = |at: &usize| !text[at + written.len()..].starts_with(char::is_alphanumeric);
    let offset = text.match_indices(written).map(|(at, _)| at).find(is_there).unwrap_or(0);
    let (line, column) = line_and_column(text, offset);
    Err(place_in_file(ParseError {
        file: file.display().to_string(),
        line,
        column,
        found: format!("the unknown command {written}"),
        expected: "a command".to_owned(),
        help: Some(format!("did you mean {meant}?")),
    }))
}

fn find_misspelling(command: &Command) -> Option<(&str, &'static str)> {
    let Command::Other(text) = command else { return None };
    let is_end = |it: char| it.is_whitespace() || it == '(' || it == ')';
    let name = text.as_str().split(is_end).find(|it| !it.is_empty()).filter(|&it| it != OF_CVC4)?;

    let is_near =
        |it: &&str| it.len().abs_diff(name.len()) <= 1 && strsim::osa_distance(it, name) == 1;
    COMMANDS.into_iter().find(is_near).map(|meant| (name, meant))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(text: &str) -> Result<(), String> {
        check_spelling(Path::new("a"), text, &Script::read(text)).map_err(|it| it.to_string())
    }

    #[test]
    fn a_slip_of_the_finger_is_an_error_and_a_solvers_own_command_is_none() {
        assert_eq!(
            check("(assert true)\n (asert false)").expect_err("an error"),
            "a:2:3: found the unknown command asert, expected a command; did you mean assert?"
        );
        assert!(check("(chekc-sat)").is_err() && check("(check_sat)").is_err());
        assert_eq!(check("(assert-soft true)(declare-var x Int)(check-synth)(get-model)"), Ok(()));
    }
}
