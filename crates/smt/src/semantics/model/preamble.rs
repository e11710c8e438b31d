//! What stands before a model's definitions, so that our parser can read them: sorts and
//! declarations.

use rustc_hash::FxHashSet;

use crate::smtlib::printer::spell_symbol;
use crate::smtlib::script::{Command, Script};
use crate::smtlib::sort::Sort;
use crate::smtlib::symbol::Symbol;

/// The sorts of the elements that have names such as `@uc_A_0` or `@A_0`: they have the sort's name
/// in them.
pub(super) fn elements(names: &FxHashSet<&str>, script: &Script) -> Vec<(Symbol, Sort)> {
    let mut names: Vec<&str> = names.iter().copied().collect();
    names.sort_unstable();
    let sort_of = |name: &str| {
        let inside = name.strip_prefix("@uc_").or_else(|| name.strip_prefix('@'))?;
        let (sort, _) = inside.rsplit_once('_')?;
        let declared = format!("(declare-sort {sort} ");
        let is_declared = |command: &Command| match command {
            Command::Other(text) => text.as_str().starts_with(&declared),
            _ => false,
        };
        let known = script.commands.iter().any(is_declared);
        known.then(|| (Symbol::new(name), Sort::named(Symbol::new(sort))))
    };
    names.into_iter().filter_map(sort_of).collect()
}

/// The commands before those of the model, and how many they are: sorts and declarations of the
/// script, elements, prototypes.
pub(super) fn preamble(
    script: &Script,
    elements: &[(Symbol, Sort)],
    prototypes: &[String],
) -> (String, usize) {
    let mut commands: Vec<String> = Vec::new();
    for command in &script.commands {
        let declares = ["(declare-sort", "(define-sort", "(declare-datatype"];
        if let Command::Other(text) = command
            && declares.iter().any(|start| text.as_str().starts_with(start))
        {
            commands.push(text.to_string());
        }
        for (name, parameters, sort) in command.signatures() {
            commands.push(declaration(name, &parameters, sort));
        }
    }
    commands.extend(elements.iter().map(|&(name, sort)| declaration(name, &[], sort)));
    commands.extend_from_slice(prototypes);
    let count = commands.len();
    (commands.join("\n") + "\n", count)
}

fn declaration(name: Symbol, parameters: &[Sort], sort: Sort) -> String {
    let parameters: Vec<String> = parameters.iter().map(ToString::to_string).collect();
    format!("(declare-fun {} ({}) {sort})", spell_symbol(name.as_str()), parameters.join(" "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_sorts_of_the_script_and_all_that_it_defines_are_declared() {
        let text = "(declare-sort A 0)(define-fun f ((e A)) Int 1)\
                    (define-fun-rec g ((n Int)) Bool (g n))(check-sat)";
        let script = Script::read(text);
        let expected = "(declare-sort A 0)\n(declare-fun f (A) Int)\n(declare-fun g (Int) Bool)\n";
        assert_eq!(preamble(&script, &[], &[]), (expected.to_owned(), 3));
    }
}
