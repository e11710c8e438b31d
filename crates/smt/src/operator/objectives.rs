//! Gives the terms of objectives and soft assertions names. Our reader keeps these commands as
//! text, so only a term in a definition is reduced, named in a cause, and printed in a solver's
//! dialect.

use std::ops::Range;

use super::declarations::{take_name, taken_names};
use crate::smtlib::dialect::Dialect;
use crate::smtlib::lexer::{TokenKind, tokens};
use crate::smtlib::parser::{ParseOptions, parse};
use crate::smtlib::script::{Command, Definition, Script};
use crate::smtlib::symbol::Symbol;

/// The script with `(define-fun var0 () Int (+ a b)) (maximize var0)` for `(maximize (+ a b))`.
/// `None` if it has no such command, or our reader refuses a term.
pub fn with_defined_objectives(script: &Script) -> Option<Script> {
    let found: Vec<_> = script.commands.iter().map(compound_term).collect();
    found.iter().flatten().next()?;
    // The reader checks the terms of `get-value`, in the scope where they stand.
    let mut asking = script.clone();
    for (command, found) in asking.commands.iter_mut().zip(&found) {
        if let Some((text, term)) = found {
            *command =
                Command::Other(Symbol::new(&format!("(get-value ({}))", &text[term.clone()])));
        }
    }
    let text = asking.to_text(Dialect::SmtLib26).ok()?;
    let mut read = parse(&text, "", &ParseOptions::default())
        .ok()
        .filter(|it| it.commands.len() == found.len())?;
    let mut taken = taken_names(&read);
    for (command, found) in std::mem::take(&mut read.commands).into_iter().zip(found) {
        let Some((text, term)) = found else {
            read.commands.push(command);
            continue;
        };
        let body = *command.terms().first()?;
        let name = take_name(&mut taken);
        let definition =
            Definition { name, parameters: Vec::new(), sort: read.terms.sort(body), body };
        let named = format!("{}{name}{}", &text[..term.start], &text[term.end..]);
        read.commands.extend([Command::Define(definition), Command::Other(Symbol::new(&named))]);
    }
    Some(read)
}

/// The text of an objective or soft assertion, and the place of its term, if that is in
/// parentheses.
fn compound_term(command: &Command) -> Option<(&'static str, Range<usize>)> {
    let Command::Other(text) = command else { return None };
    let mut tokens = tokens(text.as_str());
    let first = tokens
        .nth(2)
        .filter(|it| command.is_optimised() && it.kind == TokenKind::LeftParenthesis)?;
    let mut depth = 1;
    let last = tokens.find(|token| {
        depth += i32::from(token.kind == TokenKind::LeftParenthesis);
        depth -= i32::from(token.kind == TokenKind::RightParenthesis);
        depth == 0
    })?;
    Some((text.as_str(), first.start as usize..last.end as usize))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn script(commands: &str) -> Script {
        Script::read(&format!("(declare-const a Int){commands}")).compacted()
    }

    #[test]
    fn each_term_in_parentheses_gets_a_name_and_the_rest_of_its_command_stays() {
        let before = script("(assert-soft (< a (- 1)) :weight 2)(minimize a)(maximize (mod a 2))");
        let after = "(define-fun var0 () Bool (< a (- 1)))(assert-soft var0 :weight 2)(minimize a)\
                     (define-fun var1 () Int (mod a 2))(maximize var1)";
        assert_eq!(with_defined_objectives(&before).map(|it| it.compacted()), Some(script(after)));
        assert_eq!(
            with_defined_objectives(&script("(minimize a)(check-sat-using (then qe smt))")),
            None
        );
        assert_eq!(with_defined_objectives(&script("(minimize (+ a b))")), None);
    }
}
