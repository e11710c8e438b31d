//! Delete variable: other variables of its sort take its places.

use rustc_hash::FxHashSet;

use super::Named;
use crate::operator::declarations;
use crate::smtlib::script::{Command, Script};
use crate::smtlib::symbol::Symbol;
use crate::smtlib::term::{Head, TermId};
use msf_support::random::pick;

/// "We delete a variable and replace the place where the variable is used in the assert statement
/// with other variables"; one of each sort stays.
pub const DELETE_VARIABLE: Named = Named("delete-variable", |script, rng, _| {
    let variables = declarations::variables(script);
    let has_other = |&&(name, sort): &&(_, _)| {
        variables.iter().any(|&(other, own)| own == sort && other != name)
    };
    let pinned = find_pinned(script);
    let deletable: Vec<_> = variables
        .iter()
        .filter(has_other)
        .filter(|(name, _)| !pinned.contains(name))
        .copied()
        .collect();
    let &(name, sort) = pick(rng, &deletable)?;
    let others: Vec<TermId> = variables
        .iter()
        .filter(|&&(other, own)| own == sort && other != name)
        .map(|&(other, _)| script.terms.constant(other, sort))
        .collect();
    let deleted = script.terms.constant(name, sort);
    let Script { commands, terms } = script;
    // Definitions may be used by several assertions and cannot name a variable that is declared
    // after them, so the choice for them is the first variable that is declared; assertions
    // choose each for themselves.
    for command in commands.iter_mut() {
        let is_assertion = matches!(command, Command::Assert(_));
        let other = if is_assertion { *pick(rng, &others)? } else { others[0] };
        for root in command.terms_mut() {
            *root = terms.substitute(*root, |_, term| (term == deleted).then_some(other));
        }
    }
    commands.retain(|command| !matches!(command, Command::Declare(each) if each.name == name));
    hoist_declarations(commands);
    Some(())
});

/// The names whose uses we cannot all replace: those in text that is kept as it is written, such as
/// `(as x Int)`, and those with overloads.
fn find_pinned(script: &Script) -> FxHashSet<Symbol> {
    let mut seen = FxHashSet::default();
    let names = script.declarations().map(|it| it.name);
    let mut pinned: FxHashSet<Symbol> = names.filter(|&name| !seen.insert(name)).collect();

    for index in 0..script.terms.len() as u32 {
        if let Head::Verbatim(text) = script.terms.head(TermId(index)) {
            pinned.extend(declarations::words_of(text).map(|(_, word)| word));
        }
    }
    pinned
}

/// Moves the declarations of variables of built-in sorts before the first definition, so that any
/// may be named there.
fn hoist_declarations(commands: &mut Vec<Command>) {
    let Some(first) = commands.iter().position(Command::is_definition) else { return };
    let mut target = first;
    for index in first..commands.len() {
        if matches!(&commands[index], Command::Declare(each) if each.parameters.is_empty()) {
            let declaration = commands.remove(index);
            commands.insert(target, declaration);
            target += 1;
        }
    }
}
