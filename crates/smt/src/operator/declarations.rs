//! Declarations: keeping them in step with the assertions.

use std::ops::Range;

use rustc_hash::{FxHashMap, FxHashSet};

use crate::smtlib::annotation::name_in;
use crate::smtlib::lexer::tokens;
use crate::smtlib::parser::NamesInText;
use crate::smtlib::printer::spell_symbol;
use crate::smtlib::script::{Command, Declaration, Definition, Script};
use crate::smtlib::sort::Sort;
use crate::smtlib::symbol::Symbol;
use crate::smtlib::term::{Head, TermId, Terms};

/// Sets the logic `ALL`; `HO_ALL` where functions are values.
pub(super) fn widen_logic(commands: &mut [Command]) {
    for command in commands {
        if let Command::SetLogic(name) = command {
            *name = Symbol::new(if name.as_str().starts_with("HO_") { "HO_ALL" } else { "ALL" });
        }
    }
}

/// The symbols at the heads of the terms of a script's commands: variables, functions, and unknown
/// identifiers.
pub fn used_symbols(script: &Script) -> FxHashSet<Symbol> {
    symbols_under(script, script.commands.iter().flat_map(Command::terms))
}

/// The symbols at the heads of the subterms of `roots`.
pub fn symbols_under(script: &Script, roots: impl Iterator<Item = TermId>) -> FxHashSet<Symbol> {
    let mut symbols = FxHashSet::default();
    for term in script.terms.subterms(roots) {
        visit_symbols(script.terms.head(term), |name| _ = symbols.insert(name));
    }
    symbols
}

/// The same for one term, in a time that does not depend on the rest of the script. A symbol may
/// come several times.
pub fn list_symbols(script: &Script, root: TermId) -> Vec<Symbol> {
    let mut symbols = Vec::new();
    for term in script.terms.list_subterms(root) {
        visit_symbols(script.terms.head(term), |name| symbols.push(name));
    }
    symbols
}

fn visit_symbols(head: Head, mut visit: impl FnMut(Symbol)) {
    match head {
        Head::Constant(name) | Head::Function(name) => visit(name),
        Head::Verbatim(text) => {
            visit(text);
            // `(_ as-array f)` uses f.
            words_of(text).for_each(|(_, word)| visit(word));
        }
        Head::Annotation(text) if text.as_str().contains("pattern") => {
            words_of(text).for_each(|(_, word)| visit(word));
        }
        _ => {}
    }
}

/// The symbols that stand without arguments in a script's terms: variables, and functions that are
/// given as values.
pub fn standing_alone(script: &Script) -> FxHashSet<Symbol> {
    let mut symbols = FxHashSet::default();
    for term in script.terms.ids() {
        match script.terms.head(term) {
            Head::Constant(name) => _ = symbols.insert(name),
            Head::Verbatim(text) => symbols.extend(words_of(text).map(|(_, word)| word)),
            _ => {}
        }
    }
    symbols
}

/// The symbols in text that is kept as it is written, each with the place where it stands.
pub fn words_of(text: Symbol) -> impl Iterator<Item = (Range<usize>, Symbol)> {
    let text = text.as_str();
    tokens(text).filter_map(move |token| Some((token.bytes(), Symbol::new(token.symbol_in(text)?))))
}

/// Text that is kept as it is written, with other names for some of its symbols.
#[expect(clippy::implicit_hasher, reason = "the project has one hasher")]
pub fn renamed_words(text: Symbol, names: &FxHashMap<Symbol, Symbol>) -> Symbol {
    renamed_among(text, words_of(text), names)
}

/// [`renamed_words`] for only these words of the text.
pub(super) fn renamed_among(
    text: Symbol,
    words: impl Iterator<Item = (Range<usize>, Symbol)>,
    names: &FxHashMap<Symbol, Symbol>,
) -> Symbol {
    let mut renamed = String::new();
    let mut done = 0;
    for (place, word) in words {
        if let Some(new) = names.get(&word) {
            renamed.push_str(&text.as_str()[done..place.start]);
            renamed.push_str(&spell_symbol(new.as_str()));
            done = place.end;
        }
    }
    if done == 0 {
        return text;
    }
    renamed.push_str(&text.as_str()[done..]);
    Symbol::new(&renamed)
}

/// Drops the declarations and definitions that no assertion needs, and what the script said about
/// its status, which a change makes a lie.
pub fn tidy(script: &mut Script) {
    drop_unused(script);
    script.commands.retain(|command| !matches!(command, Command::Other(text) if is_status(*text)));
}

/// Drops the declarations and definitions that no assertion needs. A definition that ends the
/// script after a query stays, because it can only be there for its own sake.
pub fn drop_unused(script: &mut Script) {
    let mut roots: Vec<TermId> = Vec::new();
    let mut verbatim: Vec<Symbol> = Vec::new();
    let mut defines = false;
    for command in &script.commands {
        match command {
            Command::Assert(term) => roots.push(*term),
            Command::CheckSatAssuming(list) | Command::GetValue(list) => {
                roots.extend_from_slice(list);
            }
            Command::Define(_) | Command::DefineRecursive(_) => defines = true,
            Command::Other(text) => verbatim.push(*text),
            _ => {}
        }
    }

    // A command that is kept as text may name anything.
    let words: FxHashSet<&str> =
        verbatim.iter().flat_map(|text| text.as_str().split(separates)).collect();
    // A name that is no single word needs bars; it is looked for as it is.
    let is_quoted = |name: &str| {
        name.contains(separates) && verbatim.iter().any(|text| text.as_str().contains(name))
    };
    let last = script.commands.last().filter(|_| script.queries().next().is_some());
    let last = last.and_then(|command| command.definitions().first()).map(|each| each.name);
    let is_named = |name: Symbol| {
        last == Some(name) || words.contains(name.as_str()) || is_quoted(name.as_str())
    };

    for definitions in script.commands.iter().map(Command::definitions) {
        if definitions.iter().any(|each| is_named(each.name)) {
            roots.extend(definitions.iter().map(|each| each.body));
        }
    }
    let used = if defines {
        symbols_with_definitions(script, roots)
    } else {
        symbols_under(script, roots.into_iter())
    };

    let is_used = |name: Symbol| used.contains(&name) || is_named(name);
    let script_terms = &script.terms;
    script.commands.retain(|command| match command {
        Command::Declare(declaration) => is_used(declaration.name),
        Command::Define(definition) => {
            is_used(definition.name)
                || list_named(script_terms, definition.body).any(|name| used.contains(&name))
        }
        Command::DefineRecursive(list) => list.iter().any(|each| is_used(each.name)),
        _ => true,
    });
}

/// The definitions that a command names which is kept as text, as in `(maximize cost)`.
pub(super) fn named_by_commands(script: &Script) -> impl Iterator<Item = &Definition> {
    let texts = script
        .commands
        .iter()
        .filter_map(|it| if let Command::Other(text) = it { Some(*text) } else { None });
    let words: FxHashSet<Symbol> = texts.flat_map(words_of).map(|(_, word)| word).collect();
    script.commands.iter().filter_map(move |command| match command {
        Command::Define(definition) if words.contains(&definition.name) => Some(definition),
        _ => None,
    })
}

/// The symbols under `roots`, and under the bodies of the definitions that those need.
fn symbols_with_definitions(script: &Script, mut waiting: Vec<TermId>) -> FxHashSet<Symbol> {
    let terms = &script.terms;

    // A name needs all definitions of its command, and so does a name that `:named` gives there.
    let mut needs: FxHashMap<Symbol, Vec<&[Definition]>> = FxHashMap::default();
    for definitions in script.commands.iter().map(Command::definitions) {
        for each in definitions {
            for name in list_named(terms, each.body).chain([each.name]) {
                needs.entry(name).or_default().push(definitions);
            }
        }
    }

    let mut symbols = FxHashSet::default();
    let mut seen = vec![false; terms.len()];
    while let Some(term) = waiting.pop() {
        if std::mem::replace(&mut seen[term.0 as usize], true) {
            continue;
        }
        waiting.extend_from_slice(terms.arguments(term));
        visit_symbols(terms.head(term), |name| {
            symbols.insert(name);
            waiting.extend(needs.remove(&name).into_iter().flatten().flatten().map(|it| it.body));
        });
    }
    symbols
}

/// The names that `:named` gives to terms inside `body`.
fn list_named(terms: &Terms, body: TermId) -> impl Iterator<Item = Symbol> {
    terms.list_subterms(body).into_iter().filter_map(|term| match terms.head(term) {
        Head::Annotation(text) => name_in(text.as_str()),
        _ => None,
    })
}

fn separates(character: char) -> bool {
    character.is_whitespace() || "()|\"".contains(character)
}

/// Whether a command is `(set-info :status …)`.
pub fn is_status(command: Symbol) -> bool {
    let mut words = command
        .as_str()
        .split(|c: char| c.is_whitespace() || c == '(' || c == ')')
        .filter(|w| !w.is_empty());
    words.next() == Some("set-info") && words.next() == Some(":status")
}

/// The declared variables of a script (declarations without parameters), in order.
pub fn variables(script: &Script) -> Vec<(Symbol, Sort)> {
    script
        .declarations()
        .filter(|each| each.parameters.is_empty())
        .map(|each| (each.name, each.sort))
        .collect()
}

/// A name `varN` that nothing in `script` has.
pub fn fresh_name(script: &Script) -> Symbol {
    let names = taken_names(script);
    untaken_name(|name| names.contains(&name))
}

/// Declares a variable whose name is not among the `taken` ones, and adds it to them.
#[expect(clippy::implicit_hasher, reason = "the project has one hasher")]
pub fn fresh_variable(script: &mut Script, taken: &mut FxHashSet<Symbol>, sort: Sort) -> TermId {
    let name = take_name(taken);
    declare(script, name, sort);
    script.terms.constant(name, sort)
}

/// A name `varN` that is not among the `taken` ones, and is added to them.
pub(super) fn take_name(taken: &mut FxHashSet<Symbol>) -> Symbol {
    let name = untaken_name(|name| taken.contains(&name));
    taken.insert(name);
    name
}

/// The first name `varN` that `taken` does not refuse.
pub fn untaken_name(mut taken: impl FnMut(Symbol) -> bool) -> Symbol {
    let mut names = (0..u32::MAX).map(|number| Symbol::new(&format!("var{number}")));
    names.find(|&name| !taken(name)).expect("no script has all names")
}

/// The names that a new variable of `script` cannot have.
pub fn taken_names(script: &Script) -> FxHashSet<Symbol> {
    let in_text = NamesInText::of(script);
    let mut names = used_symbols(script);
    names.extend(declared_names(script));
    // A bound variable of the same name would capture the new one.
    names.extend(bound_names(script, &in_text));
    names.extend(in_text.all);
    names
}

/// The names that a script declares or defines, but for those in commands that are kept as text.
pub fn declared_names(script: &Script) -> impl Iterator<Item = Symbol> {
    script.commands.iter().flat_map(Command::names)
}

/// The names of the parameters of definitions, and of the variables of binders and patterns.
pub fn bound_names(script: &Script, in_text: &NamesInText) -> FxHashSet<Symbol> {
    let definitions = script.commands.iter().flat_map(Command::definitions);
    let mut names: FxHashSet<Symbol> =
        definitions.flat_map(|each| &each.parameters).map(|(name, _)| *name).collect();

    for index in 0..script.terms.len() as u32 {
        let parts = script.terms.parts(TermId(index));
        if parts.head != Head::Match {
            names.extend(parts.binders.iter().map(|(name, _)| *name));
            continue;
        }
        for (&(pattern, _), &body) in parts.binders.iter().zip(&parts.arguments[1..]) {
            let is_used = |name| script.terms.free(body).any(|(free, _)| free == name);
            let variables = pattern_variables(pattern, in_text, is_used);
            names.extend(variables.into_iter().map(|(_, name)| name));
        }
    }
    names
}

/// The variables of a pattern, each with its place in the text. A single word is a variable if it
/// names no constructor, or if its case uses it as a variable.
pub(super) fn pattern_variables(
    pattern: Symbol,
    in_text: &NamesInText,
    is_used: impl Fn(Symbol) -> bool,
) -> Vec<(Range<usize>, Symbol)> {
    if pattern.as_str().starts_with('(') {
        return words_of(pattern).skip(1).collect();
    }
    words_of(pattern)
        .filter(|(_, name)| !in_text.constructors.contains(name) || is_used(*name))
        .collect()
}

/// Where new declarations and definitions go: before the first command that they could serve.
pub fn declaration_point(script: &Script) -> usize {
    let serves = |command: &Command| {
        matches!(
            command,
            Command::Assert(_)
                | Command::CheckSat
                | Command::CheckSatAssuming(_)
                | Command::Push(_)
                | Command::Pop(_)
                | Command::GetValue(_)
        )
    };
    script.commands.iter().position(serves).unwrap_or(script.commands.len())
}

/// Where a new assertion goes: after the last one that the first check sees.
pub fn assertion_point(script: &Script) -> usize {
    let is_check =
        |command: &Command| matches!(command, Command::CheckSat | Command::CheckSatAssuming(_));
    let end = script.commands.iter().position(is_check).unwrap_or(script.commands.len());
    let last =
        script.commands[..end].iter().rposition(|command| matches!(command, Command::Assert(_)));
    last.map_or(end, |last| last + 1)
}

pub fn declare(script: &mut Script, name: Symbol, sort: Sort) {
    let at = declaration_point(script);
    script
        .commands
        .insert(at, Command::Declare(Declaration { name, parameters: Vec::new(), sort }));
}

pub fn assertion_indices(script: &Script) -> Vec<usize> {
    let is_assertion = |index: &usize| matches!(script.commands[*index], Command::Assert(_));
    (0..script.commands.len()).filter(is_assertion).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_definition_that_only_an_objective_names_keeps_its_variables() {
        let read = |text: &str| Script::read(text).compacted();
        let needed = "(declare-const a Int)(define-fun cost () Int (+ a 1))(maximize cost)";
        let mut script = read(&format!("(declare-const b Int)(define-fun other () Int b){needed}"));
        drop_unused(&mut script);
        assert_eq!(script.compacted(), read(needed));
    }

    #[test]
    fn a_long_chain_of_definitions_is_kept_up_to_the_link_that_is_used() {
        let link = |i: u32| format!("(define-fun d{} () Int (- d{i}))", i + 1);
        let links: String = (0..5000).map(link).collect();
        let mut script =
            Script::read(&format!("(declare-const d0 Int){links}(assert (= d4000 0))"));

        drop_unused(&mut script);
        assert_eq!(script.commands.len(), 4002);
    }

    #[test]
    fn a_recursive_definition_that_only_an_objective_names_keeps_its_variables() {
        let text = "(declare-const a Int)(define-fun-rec cost () Int (+ a 1))(maximize cost)";
        let mut script = Script::read(text);
        drop_unused(&mut script);
        assert_eq!(script.declarations().count(), 1);
    }
}
