//! Changes that keep a script's meaning: other names, and another order of its commands.

use std::hash::BuildHasher;

use rustc_hash::{FxBuildHasher, FxHashSet};

use super::declarations::{used_symbols, words_of};
use crate::smtlib::annotation::name_in;
use crate::smtlib::dialect::Dialect;
use crate::smtlib::lexer::{Lexer, TokenKind};
use crate::smtlib::parser::{ParseOptions, parse_keeping};
use crate::smtlib::script::{Command, Script};
use crate::smtlib::signature::table;
use crate::smtlib::symbol::Symbol;
use crate::smtlib::term::Head;
use msf_support::random::{choose_front, mix, rng_for};

/// Commands whose words are a solver's own, even if the script declares the same ones.
pub const OF_OWN_WORDS: [&str; 5] =
    ["set-option", "set-info", "set-logic", "check-sat-using", "apply"];

/// Whether a word in text may be a solver's operator or sort, even if the script declares it too.
pub fn is_built_in(word: Symbol) -> bool {
    !table().readings(word).is_empty()
        || word.as_str() == "const"
        || table().sort_names().contains(&word)
}

/// The script with other names for its declared and defined functions and constants. A new name
/// depends only on the old one and the number, so it survives a reduction.
pub fn renamed(script: &Script, number: u32) -> Script {
    renamed_text(script, number)
        .and_then(|text| {
            parse_keeping(&text, "", ParseOptions { dialect: Some(Dialect::SmtLib26) }).ok()
        })
        .map_or_else(|| script.clone(), |(renamed, _)| renamed)
}

/// The words of the text are replaced, because patterns, datatypes and unchecked commands are text
/// too.
fn renamed_text(script: &Script, number: u32) -> Option<String> {
    let text = script.to_text(Dialect::SmtLib26).ok()?;
    let mut names: FxHashSet<&str> = names_in(script).map(Symbol::as_str).collect();
    names.retain(|name| !is_built_in(Symbol::new(name)));
    let (mut lexer, mut words) = (Lexer::new(&text, false), Vec::new());
    let (mut depth, mut command, mut previous) = (0_usize, "", "");
    loop {
        let token = lexer.next_token().ok()?;
        let word = text[token.bytes()].trim_matches('|');
        match token.kind {
            TokenKind::End => break,
            TokenKind::LeftParenthesis => depth += 1,
            TokenKind::RightParenthesis => depth = depth.saturating_sub(1),
            TokenKind::Symbol | TokenKind::QuotedSymbol => {
                let is_command = depth == 1 && previous == "(";
                command = if is_command { word } else { command };
                if is_command || previous == "_" || OF_OWN_WORDS.contains(&command) {
                    names.remove(word);
                }
                // The tester of a constructor would no longer fit its name.
                if let Some(constructor) = word.strip_prefix("is-") {
                    names.remove(constructor);
                }
                words.push((token.bytes(), word));
            }
            _ => {}
        }
        previous = word;
    }
    let (mut out, mut done) = (String::with_capacity(text.len()), 0);
    for (place, word) in words.into_iter().filter(|(_, word)| names.contains(word)) {
        out.extend([&text[done..place.start], &new_name(word, number)]);
        done = place.end;
    }
    Some(out + &text[done..])
}

/// What the renaming of this number makes of a name.
pub fn new_name(name: &str, number: u32) -> String {
    let hash = mix(FxBuildHasher.hash_one(name) ^ mix(u64::from(number)));
    format!("v{hash:016x}")
}

/// The names that a renaming may change, in the order of the script.
pub fn names_in(script: &Script) -> impl Iterator<Item = Symbol> {
    script.commands.iter().flat_map(Command::names)
}

/// The script with its assertions and its declarations in another order. Order 1 reverses the
/// declarations, so that it differs even if there are only two.
pub fn shuffled(script: &Script, number: u32) -> Script {
    let mut rng = rng_for(u64::from(number), 0, 0);
    let mut script = reorder_assertions(script, |all| choose_front(&mut rng, all, usize::MAX));

    for declarations in script.commands.split_mut(|it| !matches!(it, Command::Declare(_))) {
        if number == 1 {
            declarations.reverse();
        } else {
            choose_front(&mut rng, declarations, usize::MAX);
        }
    }
    script
}

/// Gives `order` each run of assertions. They move behind declarations of new names, but past no
/// other command.
pub fn reorder_assertions(script: &Script, mut order: impl FnMut(&mut [Command])) -> Script {
    let gives_name = giving_used_names(script);
    let mut commands = Vec::with_capacity(script.commands.len());
    let mut waiting = Vec::new();
    let mut add_waiting = |commands: &mut Vec<Command>, waiting: &mut Vec<Command>| {
        order(waiting);
        commands.append(waiting);
    };

    let mut used = FxHashSet::default();
    for command in script.commands.iter().cloned() {
        // A second meaning of a name would make the assertions before it ambiguous.
        let introduced = introduced_names(&command);
        if introduced.iter().any(|name| used.contains(name) || is_built_in(*name)) {
            add_waiting(&mut commands, &mut waiting);
        }
        used.extend(introduced);

        match command {
            Command::Assert(term) if !gives_name[term.0 as usize] => {
                waiting.push(command);
                continue;
            }
            Command::Assert(_)
            | Command::Declare(_)
            | Command::Define(_)
            | Command::DefineRecursive(_) => {}
            _ if ["declare-", "define-", "set-info"].iter().any(|name| command.is_other(name)) => {}
            _ => add_waiting(&mut commands, &mut waiting),
        }
        commands.push(command);
    }
    add_waiting(&mut commands, &mut waiting);
    Script { commands, terms: script.terms.clone() }
}

/// The names that a command declares or defines. Of one that is kept as text, it may be any word
/// but a sort of the standard.
fn introduced_names(command: &Command) -> Vec<Symbol> {
    match command {
        Command::Other(text) if command.is_other("declare-") || command.is_other("define-") => {
            let words = words_of(*text).skip(1).map(|(_, word)| word);
            words.filter(|word| !table().sort_names().contains(word)).collect()
        }
        _ => command.names().collect(),
    }
}

/// For each term, whether it names a term (`:named`) that another one uses. Such an assertion must
/// stay before those.
fn giving_used_names(script: &Script) -> Vec<bool> {
    let (used, mut gives) = (used_symbols(script), Vec::<bool>::with_capacity(script.terms.len()));
    for parts in script.terms.ids().map(|term| script.terms.parts(term)) {
        let itself = match parts.head {
            Head::Annotation(text) => {
                name_in(text.as_str()).is_some_and(|name| used.contains(&name))
            }
            Head::Verbatim(text) => text.as_str().contains(":named"),
            _ => false,
        };
        gives.push(itself || parts.arguments.iter().any(|it| gives[it.0 as usize]));
    }
    gives
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn a_name_changes_in_patterns_too_but_not_where_a_solver_owns_the_word() {
        let before = Script::read(
            "(declare-fun |my f| (Int) Int)(declare-const smt Int)\
             (assert (forall ((x Int)) (! (> (|my f| x) smt) :pattern ((|my f| x)))))\
             (check-sat-using smt)",
        );
        let after = renamed(&before, 1);
        let name = after.declarations().next().expect("a function").name;
        assert_eq!(after.print(), before.print().replace("|my f|", name.as_str()));
        assert!(name.as_str() != "my f" && after != renamed(&before, 2));
    }

    #[test]
    fn an_assertion_stays_in_its_scope_and_behind_the_names_that_it_uses() {
        let before = Script::read(
            "(declare-const a Int)(assert (! (> a 0) :named first))(assert (not first))\
             (declare-const b Int)(assert (> b 1))(assert (> b 2))(push 1)(assert (> a 3))\
             (assert (> a 4))(check-sat)(pop 1)(check-sat)",
        );
        let parts = |script: &Script| -> Vec<BTreeSet<String>> {
            let sorted = |part: &str| part.lines().map(str::to_owned).collect::<BTreeSet<_>>();
            script.print().split("(push 1)").map(sorted).collect()
        };
        let forms: Vec<Script> =
            (1..20).map(|number| Script::read(&shuffled(&before, number).print())).collect();
        assert!(forms.iter().all(|form| parts(form) == parts(&before)));
        assert!(forms.iter().any(|form| *form != forms[0]));
    }

    #[test]
    fn an_assertion_stays_before_a_second_meaning_of_its_name() {
        let text = "(declare-const v Bool)(assert v)(declare-const v Int)(assert (= (as v Int) 1))";
        let (before, _) = parse_keeping(text, "", ParseOptions::default()).expect("commands");

        for number in 1..10 {
            assert_eq!(shuffled(&before, number), before);
        }
    }

    #[test]
    fn declarations_change_places_but_stay_behind_their_sorts() {
        let before = Script::read(
            "(declare-const a Int)(assert (> a 0))(declare-const b Int)\
             (declare-sort S 0)(declare-const c S)(declare-const d S)",
        );
        let names = |number| -> String {
            shuffled(&before, number).declarations().map(|it| it.name.as_str()).collect()
        };

        assert_eq!(names(1), "badc");
        let all: BTreeSet<String> = (1..30).map(names).collect();
        assert_eq!(Vec::from_iter(all), ["abcd", "abdc", "bacd", "badc"]);
    }
}
