//! Names that are overloaded by their result. Beside `(declare-const c Int)`, the constant of
//! `(declare-const c Bool)` must be written `(as c Bool)`, also where a mutation has put it.

use rustc_hash::{FxHashMap, FxHashSet};

use super::super::script::{Command, Script};
use super::super::sort::Sort;
use super::super::symbol::Symbol;
use super::super::term::TermId;
use super::Printer;

/// The names with two declarations or definitions in force that differ only in their results.
pub(super) fn find_overloaded(script: &Script) -> FxHashSet<Symbol> {
    let mut overloaded = FxHashSet::default();
    let mut results: FxHashMap<(Symbol, Vec<Sort>), Sort> = FxHashMap::default();
    // The keys of `results` that a `pop` removes, each with the number of levels that were open.
    let mut scoped = Vec::new();
    let mut level = 0_u64;
    let mut is_global = false;

    for command in &script.commands {
        is_global = command.sets_global_declarations().unwrap_or(is_global);
        for (name, parameters, sort) in command.signatures() {
            let first = results.entry((name, parameters)).or_insert_with_key(|key| {
                scoped.extend((level > 0 && !is_global).then(|| (level, key.clone())));
                sort
            });
            if *first != sort {
                overloaded.insert(name);
            }
        }

        match command {
            Command::Push(count) => level += u64::from(*count),
            Command::Pop(count) => {
                level = level.saturating_sub(u64::from(*count));
                while let Some((_, key)) = scoped.pop_if(|(of, _)| *of > level) {
                    results.remove(&key);
                }
            }
            _ if is_global && command.is_other("reset-assertions") => level = 0,
            _ if command.is_other("reset") || command.is_other("exit") => {
                results.clear();
                scoped.clear();
                level = 0;
            }
            _ => {}
        }
    }
    overloaded
}

impl Printer<'_> {
    /// Prints the name of the constant or function at the head of a term.
    pub(super) fn write_declared(&mut self, name: Symbol, term: TermId) {
        if !self.overloaded.contains(&name) {
            return self.symbol(name);
        }

        self.out.push_str("(as ");
        self.symbol(name);
        self.out.push(' ');
        self.sort(self.terms.sort(term));
        self.out.push(')');
    }
}
