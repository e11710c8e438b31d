//! A mutant is read back from its text as the same script, or it is no mutant.
//!
//! What the parser makes of a name can depend on its place: Z3 takes a function as an array, and a
//! declaration or a variable can hide an operator. Only the parser knows all of these rules, so it
//! decides. Plain scripts, which meet none of them, are spared that cost.

use rustc_hash::FxHashSet;

use crate::operator::declarations::{bound_names, declared_names, words_of};
use crate::smtlib::parser::{NamesInText, is_array, is_of_reals};
use crate::smtlib::script::{Command, Script};
use crate::smtlib::signature::table;
use crate::smtlib::sort::Sort;
use crate::smtlib::symbol::Symbol;
use crate::smtlib::term::{Head, Parts, TermId, Terms};

/// Whether the mutants of a seed are read back as they are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ReadBack {
    /// All are.
    Certain,
    /// Each must be printed and parsed to find out.
    Doubtful,
    /// The seed's own text does not parse, so no mutants are made.
    Impossible,
}

impl ReadBack {
    /// That of a seed which is itself read back as it is.
    pub(super) fn of(seed: &Script) -> Self {
        if is_plain(seed) { ReadBack::Certain } else { ReadBack::Doubtful }
    }
}

/// Whether each term of the script is read alike in every place of its sort. A wrong `false` costs
/// only time.
fn is_plain(script: &Script) -> bool {
    let in_text = NamesInText::of(script);
    if has_shared_names(script, &in_text) {
        return false;
    }

    let constants = constants(script);
    let has_logic_of_reals = script
        .commands
        .iter()
        .any(|command| matches!(command, Command::SetLogic(logic) if is_of_reals(logic.as_str())));
    let is_plain_term = |term: TermId| {
        let parts = script.terms.parts(term);
        // There the rest of the text decides whether a numeral, such as a length, is a real.
        let has_doubtful_numerals =
            has_logic_of_reals && matches!(parts.sort, Sort::INT | Sort::STRING);

        !has_doubtful_numerals
            && has_plain_sorts(&parts)
            && has_plain_head(&script.terms, &parts, &constants, &in_text)
    };

    script.terms.subterms(script.commands.iter().flat_map(Command::terms)).all(is_plain_term)
}

/// Whether a name of the script is also an operator's, or is declared both in and outside commands
/// that are kept as text.
fn has_shared_names(script: &Script, in_text: &NamesInText) -> bool {
    let is_operator = |name: Symbol| !table().readings(name).is_empty();

    declared_names(script).any(|name| is_operator(name) || in_text.all.contains(&name))
        || in_text.all.iter().copied().any(is_operator)
        || bound_names(script, in_text).into_iter().any(is_operator)
}

/// What the script declares or defines without parameters.
fn constants(script: &Script) -> FxHashSet<(Symbol, Sort)> {
    let declared = script.declarations().filter(|each| each.parameters.is_empty());
    let definitions = script.commands.iter().flat_map(Command::definitions);
    let defined = definitions.filter(|each| each.parameters.is_empty());

    declared
        .map(|each| (each.name, each.sort))
        .chain(defined.map(|each| (each.name, each.sort)))
        .collect()
}

/// Whether the sorts of a term and of its variables are known, and none is a function's.
fn has_plain_sorts(parts: &Parts<'_>) -> bool {
    let is_plain_sort = |sort: Sort| sort != Sort::UNKNOWN && !sort.is_function();

    is_plain_sort(parts.sort) && parts.binders.iter().all(|&(_, sort)| is_plain_sort(sort))
}

/// Whether a term's head is neither a solver's own nor a function that stands for an array.
fn has_plain_head(
    terms: &Terms,
    parts: &Parts<'_>,
    constants: &FxHashSet<(Symbol, Sort)>,
    in_text: &NamesInText,
) -> bool {
    match parts.head {
        Head::Literal(_)
        | Head::Bound(_)
        | Head::Function(_)
        | Head::Let
        | Head::Forall
        | Head::Exists => true,
        Head::Operator(op) => !op.signature().extension,
        Head::Constant(name) => constants.contains(&(name, parts.sort)) || !is_array(parts.sort),
        // A pattern does not say which of its variables are functions.
        Head::Match => {
            parts.arguments.iter().flat_map(|&it| terms.free(it)).all(|(_, sort)| !is_array(sort))
        }
        // Testers, qualified constructors, constant arrays and empty sequences.
        Head::Verbatim(text) => {
            let words: Vec<Symbol> = words_of(text).map(|(_, word)| word).collect();
            let texts: Vec<&str> = words.iter().map(|word| word.as_str()).collect();
            match texts.as_slice() {
                ["as", "const" | "seq.empty", ..] => true,
                ["as", _, ..] => in_text.constructors.contains(&words[1]),
                ["_", "is", _] => in_text.constructors.contains(&words[2]),
                _ => false,
            }
        }
        Head::Binder(_) | Head::Application | Head::Annotation(_) => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn mutants_of_ordinary_scripts_are_not_parsed() {
        for text in [
            "(set-logic QF_LRA)(declare-const r Real)(assert (let ((s (* 2 r))) (< s 1)))",
            "(declare-fun f (Int) Int)(define-fun g ((y Int)) Int (f y))\
             (assert (forall ((x Int)) (= (g x) (str.len \"a\"))))",
            "(declare-const a (Array Int Int))(assert (= a ((as const (Array Int Int)) 0)))",
            "(declare-datatypes ((L 0)) (((nil) (cons (head Int) (tail L)))))(declare-const l L)\
             (assert ((_ is cons) l))(assert (= nil (as nil L)))\
             (assert (= (head l) (match l ((nil 0) ((cons h t) h)))))",
        ] {
            let script = Script::read(text);
            assert_eq!(ReadBack::of(&script), ReadBack::Certain, "{text}");
        }
    }
}
