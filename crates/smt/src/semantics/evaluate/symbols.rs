//! What a script itself says of its symbols: definitions, and the names of terms.

use rustc_hash::FxHashMap;

use crate::smtlib::annotation::name_in;
use crate::smtlib::script::{Command, Declaration, Definition, Script};
use crate::smtlib::sort::Sort;
use crate::smtlib::symbol::Symbol;
use crate::smtlib::term::{Head, TermId};

/// The definitions and named terms of a script. Which `push` level they belong to is not told
/// apart: a name that has two meanings has none.
#[derive(Debug, Default)]
pub(in crate::semantics) struct Symbols<'a> {
    definitions: FxHashMap<Symbol, Vec<&'a Definition>>,
    named: FxHashMap<Symbol, Option<TermId>>,
    /// The declared names, each with its declaration if it has only one.
    declared: FxHashMap<Symbol, Option<&'a Declaration>>,
}

/// What a script defines a symbol as.
#[derive(Clone, Copy, Debug)]
pub(super) enum Defined<'a> {
    Once(&'a Definition),
    /// Differently at different places.
    Ambiguously,
    Not,
}

impl<'a> Symbols<'a> {
    pub(in crate::semantics) fn of(script: &'a Script) -> Self {
        let mut symbols = Symbols::default();
        for command in &script.commands {
            if let Command::Declare(declaration) = command {
                let only = symbols.declared.entry(declaration.name).or_insert(Some(declaration));
                only.take_if(|earlier| *earlier != declaration);
            }

            for definition in command.definitions() {
                let known = symbols.definitions.entry(definition.name).or_default();
                if !known.contains(&definition) {
                    known.push(definition);
                }
            }
        }
        for term in script.terms.ids() {
            let Head::Annotation(attributes) = script.terms.head(term) else { continue };
            let Some(name) = name_in(attributes.as_str()) else { continue };
            let inner = script.terms.arguments(term).first().copied();
            let value = inner.filter(|&value| script.terms.is_closed(value));
            let known = symbols.named.entry(name).or_insert(value);
            if *known != value {
                *known = None;
            }
        }
        symbols
    }

    /// The definition of a symbol with parameters of these sorts.
    pub(super) fn defined(&self, name: Symbol, sorts: &[Sort]) -> Defined<'a> {
        let Some(known) = self.definitions.get(&name) else { return Defined::Not };
        let fits = |definition: &&&Definition| {
            let parameters = &definition.parameters;
            let same = |(&(_, parameter), &sort): (&(Symbol, Sort), &Sort)| {
                parameter == sort || sort == Sort::UNKNOWN
            };
            parameters.len() == sorts.len() && parameters.iter().zip(sorts).all(same)
        };
        let mut fitting = known.iter().filter(fits);
        match (fitting.next(), fitting.next()) {
            (Some(definition), None) => Defined::Once(definition),
            (None, _) => Defined::Not,
            (Some(_), Some(_)) => Defined::Ambiguously,
        }
    }

    pub(super) fn is_declared(&self, name: Symbol) -> bool {
        self.declared.contains_key(&name)
    }

    /// Whether the script declares this name with several signatures: what an interpretation says
    /// of the name alone is about none of them.
    pub(in crate::semantics) fn is_overloaded(&self, name: Symbol) -> bool {
        self.declared.get(&name) == Some(&None)
    }

    /// The closed term that `:named` gives this name.
    pub(super) fn named(&self, name: Symbol) -> Option<TermId> {
        self.named.get(&name).copied().flatten()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_overloaded_only_if_its_declarations_differ() {
        let text = "(declare-fun f (Int) Int)(declare-fun f (Bool) Int)(push 1)\
                    (declare-fun x () Int)(pop 1)(declare-fun x () Int)";
        let script = Script::read(text);
        let (symbols, names) = (Symbols::of(&script), ["f", "x", "y"].map(Symbol::new));
        assert_eq!(names.map(|name| symbols.is_declared(name)), [true, true, false]);
        assert_eq!(names.map(|name| symbols.is_overloaded(name)), [true, false, false]);
    }

    #[test]
    fn a_definition_is_found_by_the_sorts_of_its_parameters() {
        let script = Script::read("(define-fun-rec g ((n Int)) Int (g n))");
        let symbols = Symbols::of(&script);
        let found =
            |sorts: &[Sort]| matches!(symbols.defined(Symbol::new("g"), sorts), Defined::Once(_));
        assert!(found(&[Sort::INT]) && found(&[Sort::UNKNOWN]));
        assert!(!found(&[Sort::BOOL]) && !found(&[]));
    }
}
