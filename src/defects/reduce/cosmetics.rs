//! The last step: short names, and no logic if it is not needed; checked once, together, with the
//! result.

use std::hash::Hash;

use rustc_hash::{FxHashMap, FxHashSet};

use super::search::{Search, Stop};
use super::signatures::{constructor_names, declared_datatypes, has_signatures};
use super::tokens::Tokens;
use msf_smt::anonymous::short_name;
use msf_smt::operator::declarations::{bound_names, renamed_words, taken_names, words_of};
use msf_smt::operator::perturbation::{OF_OWN_WORDS, is_built_in};
use msf_smt::smtlib::parser::NamesInText;
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::symbol::Symbol;
use msf_smt::smtlib::term::{Head, Parts, TermId, Terms};

/// Short words that mean something to a solver.
const RESERVED: [&str; 6] = ["as", "bv", "fp", "is", "or", "pi"];

impl Search<'_> {
    /// Polishes the best script, and makes sure that the result has the property wholly. If the
    /// polished form has not, less is polished, and at last nothing. Returns whether all that was
    /// accepted before stands.
    pub(crate) fn polish(&mut self, keep_logic: bool, keep_names: bool) -> Result<bool, Stop> {
        let plain = self.best().clone();
        let mut tried: Vec<Script> = vec![];
        for (logic, names) in
            [(keep_logic, keep_names), (true, keep_names), (keep_logic, true), (true, true)]
        {
            let mut candidate = plain.clone();
            if !logic {
                candidate.remove_logic();
            }
            if !names {
                candidate = all_renamed(&candidate).unwrap_or_else(|| renamed(&candidate));
            }
            if candidate == plain {
                break;
            }
            if !tried.contains(&candidate) {
                if self.attempt_wholly(&candidate)? {
                    return Ok(true);
                }
                // It may be what was polished that lacks it.
                if !self.settle()? {
                    return Ok(false);
                }
                tried.push(candidate);
            }
        }
        self.settle()
    }
}

/// The script with its declared symbols called `a`, `b`, `c`… in the order of their declarations.
pub(crate) fn renamed(script: &Script) -> Script {
    let old = renamable(script);
    let mut taken = taken_names(script);
    taken.extend(words_in_text(script));
    for name in &old {
        taken.remove(name);
    }
    taken.extend(bound_names(script, &NamesInText::of(script)));

    let map = shortened(old.into_iter(), |name| taken.contains(&name));
    let mut script = script.clone();
    rename(&mut script, &map);
    script
}

/// The declared symbols in order, without those whose name may mean something else in text that is
/// kept as it is written: a bound variable, a solver's own word, or what a command declares,
/// such as a sort.
pub(crate) fn renamable(script: &Script) -> Vec<Symbol> {
    let bound = bound_names(script, &NamesInText::of(script));
    let mut ambiguous = words_in_text(script);
    ambiguous.retain(|word| bound.contains(word) || is_built_in(*word));
    ambiguous.extend(kept_texts(script).into_iter().flat_map(indexed_names));
    for command in &script.commands {
        if let Command::Other(text) = command
            && (command.is_other("declare-") || command.is_other("define-"))
        {
            ambiguous.extend(words_of(*text).map(|(_, word)| word));
        }
    }

    script.declarations().map(|it| it.name).filter(|name| !ambiguous.contains(name)).collect()
}

/// The text of a command that is kept as it is written, and may name the script's symbols.
fn text_with_names(command: &Command) -> Option<Symbol> {
    match command {
        Command::Other(text) if !OF_OWN_WORDS.iter().any(|it| command.is_other(it)) => Some(*text),
        _ => None,
    }
}

/// The names of a text's indexed identifiers, such as `map` in `(_ map f)`.
fn indexed_names(text: Symbol) -> impl Iterator<Item = Symbol> {
    let is_indexed = move |start: usize| text.as_str()[..start].trim_end().ends_with("(_");
    words_of(text).filter(move |(place, _)| is_indexed(place.start)).map(|(_, word)| word)
}

fn words_in_text(script: &Script) -> FxHashSet<Symbol> {
    kept_texts(script).into_iter().flat_map(words_of).map(|(_, word)| word).collect()
}

/// All text in which [`rename`] replaces names.
fn kept_texts(script: &Script) -> Vec<Symbol> {
    let mut texts: Vec<Symbol> = script.commands.iter().filter_map(text_with_names).collect();
    for index in 0..script.terms.len() as u32 {
        if let Head::Verbatim(text) | Head::Annotation(text) = script.terms.head(TermId(index)) {
            texts.push(text);
        }
    }
    texts
}

/// Gives declared symbols other names, none of which the script may have already. They change in
/// text that is kept as it is written too.
pub(crate) fn rename(script: &mut Script, map: &FxHashMap<Symbol, Symbol>) {
    let results = renamed_terms(&mut script.terms, map);
    for command in &mut script.commands {
        if let Command::Declare(declaration) = command {
            declaration.name = map.get(&declaration.name).copied().unwrap_or(declaration.name);
        }
        if let Some(text) = text_with_names(command) {
            *command = Command::Other(renamed_words(text, map));
        }
        for term in command.terms_mut() {
            *term = results[term.0 as usize];
        }
    }
    *script = script.compacted();
}

fn renamed_terms(terms: &mut Terms, map: &FxHashMap<Symbol, Symbol>) -> Vec<TermId> {
    let mut results: Vec<TermId> = Vec::with_capacity(terms.len());
    for index in 0..terms.len() as u32 {
        let parts = terms.parts(TermId(index));
        let head = match parts.head {
            Head::Constant(name) => Head::Constant(map.get(&name).copied().unwrap_or(name)),
            Head::Function(name) => Head::Function(map.get(&name).copied().unwrap_or(name)),
            Head::Verbatim(text) => Head::Verbatim(renamed_words(text, map)),
            Head::Annotation(text) => Head::Annotation(renamed_words(text, map)),
            other => other,
        };
        let arguments: Vec<TermId> =
            parts.arguments.iter().map(|argument| results[argument.0 as usize]).collect();
        let (words, binders, sort) = (parts.words.to_vec(), parts.binders.to_vec(), parts.sort);
        results.push(terms.intern(Parts {
            head,
            sort,
            arguments: &arguments,
            words: &words,
            binders: &binders,
        }));
    }
    results
}

/// Maps the old names, in order, to the shortest names that are not taken.
fn shortened<N: Eq + Hash>(
    old: impl Iterator<Item = N>,
    is_taken: impl Fn(Symbol) -> bool,
) -> FxHashMap<N, Symbol> {
    let names = (0..).map(|place| Symbol::new(&short_name(place)));
    old.zip(names.filter(|&name| !is_taken(name))).collect()
}

/// Short names for sorts, constructors and bound variables too, also in the text of patterns and
/// datatypes.
fn all_renamed(script: &Script) -> Option<Script> {
    let tokens = Tokens::of(Some(script).filter(|it| has_signatures(it))?)?;
    let mut places: Vec<usize> = tokens
        .lists(&["declare-fun", "declare-sort", "define-fun"])
        .map(|(at, _)| at + 2)
        .collect();
    places.extend(
        tokens
            .lists(&["let", "forall", "exists"])
            .flat_map(|(at, _)| tokens.items(at + 2))
            .map(|binding| binding + 1),
    );
    for datatype in declared_datatypes(&tokens) {
        places.push(datatype.name);
        places.extend(
            datatype.constructors.into_iter().flat_map(|it| constructor_names(&tokens, it)),
        );
    }
    places.sort_unstable();
    let mut old = FxHashSet::default();
    let in_order: Vec<&str> =
        places.iter().map(|&at| tokens.word(at)).filter(|&word| old.insert(word)).collect();
    let kept: FxHashSet<&str> = tokens
        .all()
        .map(|at| tokens.word(at))
        .filter(|it| !old.contains(it))
        .chain(RESERVED)
        .collect();
    let names = shortened(in_order.into_iter(), |name| kept.contains(name.as_str()));
    let new = |word: &str| match names.get(word) {
        Some(name) => Some(name.as_str().to_owned()),
        None => Some(format!("is-{}", names.get(word.strip_prefix("is-")?)?.as_str())),
    };
    tokens.patched([&tokens
        .all()
        .filter_map(|at| Some((at..at + 1, new(tokens.word(at))?)))
        .collect()])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_changes_in_patterns_and_objectives_but_not_in_a_tactic() {
        let script = |function: &str, variable: &str| {
            Script::read(&format!(
                "(declare-fun {function} (Int) Int)(declare-const {variable} Int)\
                 (assert (forall ((x Int)) (! (> ({function} x) 0) :pattern (({function} x)))))\
                 (maximize {variable})(check-sat-using smt)"
            ))
        };
        assert_eq!(renamed(&script("cost", "smt")), script("a", "b"));
    }

    #[test]
    fn a_name_stays_if_it_is_also_a_word_of_the_solver() {
        let script = Script::read(
            "(declare-fun f (Int) Int)(declare-const map (Array Int Int))\
             (assert (= map ((_ map f) map)))",
        );
        assert_eq!(renamable(&script), [Symbol::new("f")]);
    }

    #[test]
    fn a_name_stays_if_text_may_mean_something_else_by_it() {
        let script = Script::read(
            "(declare-sort U 0)(declare-fun U (Int) U)(declare-const x Int)\
             (assert (forall ((x Int)) (! (= (U x) (U 0)) :pattern ((U x)))))",
        );
        assert_eq!(renamed(&script), script);
    }
}
