//! Commands that do not sort-check, kept as they are written: a solver may read more than we do.

use super::super::script::{Command, Script};
use super::super::sort::Sort;
use super::super::symbol::Symbol;
use super::declaration::is_declaration;
use super::{ParseError, ParseOptions, Parser};
use crate::smtlib::expression::expression_length;

/// Reads a script and keeps each command that does not check as text. Also gives the error of the
/// first such command.
///
/// # Errors
/// Text that is no sequence of commands in parentheses.
#[doc(hidden)]
pub fn parse_keeping(
    text: &str,
    source: &str,
    options: ParseOptions,
) -> Result<(Script, Option<ParseError>), ParseError> {
    let (mut parser, mut first) = (Parser::new(text, options, false), None);
    while let Some((start, fault)) = parser.read_to_fault() {
        let first = first.get_or_insert_with(|| fault.located(text, source));
        parser.suggests_names = false;
        parser.keep_command(start).ok_or_else(|| first.clone())?;
    }
    Ok((parser.finish(), first))
}

impl Parser<'_> {
    /// Adds the command at `start` without checking it. An assertion stays one, so that nobody
    /// takes it for true.
    fn keep_command(&mut self, start: usize) -> Option<()> {
        let end = start + expression_length(&self.text[start..])?;
        self.lexer.seek(start);
        let (open, head) = (self.token().ok()?, self.token().ok()?);
        if self.text(open) != "(" || !self.text(head).starts_with(char::is_alphabetic) {
            return None;
        }
        let command = match self.text(head) {
            "assert" => {
                let inside = &self.text[head.end as usize..end - 1];
                let term = &inside[..expression_length(inside)?];
                let text = self.verbatim_text(head.end, head.end + term.len() as u32);
                let kept =
                    self.verbatim(Symbol::new(text.as_str().trim_start()), Sort::UNKNOWN, &[]);
                // With more than one term it is no assertion.
                expression_length(&inside[term.len()..]).is_none().then_some(Command::Assert(kept))
            }
            name if is_declaration(name) => {
                self.declare_unknown().ok();
                None
            }
            _ => None,
        };
        self.commands.push(
            command.unwrap_or_else(|| Command::Other(self.verbatim_text(open.start, end as u32))),
        );
        self.lexer.seek(end);
        Some(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::smtlib::parser::parse_all;

    #[test]
    fn what_does_not_check_is_printed_as_it_was_written() {
        let text = "(declare-fun x () Own)\n(assert (own x 1x))\n(assert true)\n\
                    (check-sat-assuming ((own x)))\n";
        let (script, error) = parse_keeping(text, "a", ParseOptions::default()).expect("commands");
        assert_eq!(script.print(), text);
        assert_eq!((script.assertions().count(), script.queries().count()), (2, 1));
        assert_eq!(error.map(|it| it.found).as_deref(), Some("the unknown sort Own"));
    }

    #[test]
    fn what_is_no_command_stays_an_error() {
        for text in ["(assert (own x)", "own", "(assert true))", "((own))", "(assert \"a)"] {
            assert!(parse_keeping(text, "a", ParseOptions::default()).is_err(), "{text}");
        }
    }

    #[test]
    fn forms_of_z3_and_cvc5_check_and_keep_their_spelling() {
        for command in [
            "(assert (= (div r 4) 3))",
            "(assert (= (to_real r) (~ r)))",
            "(assert (fp.isZero ((_ to_fp 5 11) RTZ 1.5 2)))",
            "(assert (= #f1m5 (ff.add #f3m5 #f3m5)))",
            "(assert (= (mod_total (piand 4 1 2) 2) @v))",
            "(declare-fun l () (List Int))\n(assert (and ((_ is nil) (tail l)) (= (head l) 9)))",
            "(declare-datatypes ((A 0) (B 0)) (((none)) ((none))))",
        ] {
            let text = format!("(declare-fun r () Real)\n{command}\n");
            let (script, errors) = parse_all(&text, "a", &ParseOptions::default(), 1);
            assert_eq!((script.print(), errors), (text, Vec::new()));
        }
    }
}
