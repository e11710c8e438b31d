//! What a quantifier is called in Z3's trace, and where it stands in the user's file.

use std::collections::BTreeMap;
use std::hash::BuildHasher;

use rustc_hash::{FxBuildHasher, FxHashMap, FxHashSet};

use msf_smt::operator::declarations::{renamed_words, words_of};
use msf_smt::operator::perturbation::{names_in, new_name};
use msf_smt::smtlib::lexer::{Lexer, TokenKind};
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::symbol::Symbol;
use msf_smt::smtlib::term::{Head, Parts, TermId};

/// How the names begin that we give.
pub(super) const OURS: &str = "unnamed!";
/// Our renamings up to this number are recognised.
const MOST_RENAMINGS: u32 = 1000;

/// Numbers the declared and defined names that the `other` script lacks, so that a name and its
/// counterpart get the same number. Both are taken to have one order, unless `other` is one of our
/// renamings.
fn places_of_renamed(script: &Script, other: &Script) -> FxHashMap<Symbol, usize> {
    let only_in = |one: &Script, other: &Script| -> Vec<Symbol> {
        let shared: FxHashSet<Symbol> = names_in(other).collect();
        names_in(one).filter(|it| !shared.contains(it)).collect()
    };
    let ours = only_in(script, other);
    let theirs: FxHashMap<&str, usize> =
        only_in(other, script).into_iter().map(Symbol::as_str).zip(0..).collect();

    let by_renaming = |number| {
        let place = |name: &Symbol| theirs.get(new_name(name.as_str(), number).as_str());
        ours.iter().map(|name| Some((*name, *place(name)?))).collect()
    };
    (1..=MOST_RENAMINGS)
        .find_map(by_renaming)
        .unwrap_or_else(|| ours.into_iter().zip(0..).collect())
}

/// The script with a `:qid` for each quantifier, and the quantifiers by it. Z3 would name them by
/// their lines, but our names are the same in the `other` script after a renaming or in another
/// order.
pub(super) fn with_names(script: &Script, other: &Script) -> (Script, BTreeMap<String, TermId>) {
    let numbered = |(name, place)| (name, Symbol::new(&format!("@{place}")));
    let common_names: FxHashMap<Symbol, Symbol> =
        places_of_renamed(script, other).into_iter().map(numbered).collect();
    let common = |name: Symbol| common_names.get(&name).copied().unwrap_or(name);

    let (mut named, mut quantifiers) = (script.clone(), BTreeMap::new());
    let (mut hashes, mut results) = (Vec::<u64>::new(), Vec::<TermId>::new());
    for term in (0..script.terms.len() as u32).map(TermId) {
        let parts = script.terms.parts(term);
        let head = match parts.head {
            Head::Constant(name) | Head::Function(name) | Head::Bound(name) => {
                common(name).as_str().to_owned()
            }
            Head::Verbatim(text) => renamed_words(text, &common_names).as_str().to_owned(),
            Head::Annotation(_) => String::new(),
            head => format!("{head:?}"),
        };
        let below: Vec<u64> = parts.arguments.iter().map(|it| hashes[it.0 as usize]).collect();
        let hash = FxBuildHasher.hash_one((head, parts.words, below));
        let mut arguments: Vec<TermId> =
            parts.arguments.iter().map(|it| results[it.0 as usize]).collect();
        if let (Head::Forall | Head::Exists, [body]) = (parts.head, &mut arguments[..]) {
            let (attributes, inner) = match named.terms.head(*body) {
                Head::Annotation(text) => (text.as_str(), named.terms.arguments(*body)[0]),
                _ => ("", *body),
            };
            let (own, others) = split_qid(attributes);
            // Verifiers give one `:qid` to several quantifiers.
            let own = own.filter(|it| !quantifiers.contains_key(it.as_str()));
            let name = own.map_or_else(|| format!("{OURS}{hash:x}"), |it| it.to_string());

            if own.is_none() {
                let head = Head::Annotation(Symbol::new(&format!(":qid {name} {others}")));
                *body = named.terms.intern(Parts::plain(head, parts.sort, &[inner]));
            }
            quantifiers.entry(name).or_insert(term);
        }
        hashes.push(hash);
        results.push(named.terms.with_arguments(term, &arguments));
    }
    named
        .commands
        .iter_mut()
        .flat_map(Command::terms_mut)
        .for_each(|term| *term = results[term.0 as usize]);
    (named, quantifiers)
}

/// The `:qid` among these attributes, and the others.
fn split_qid(attributes: &str) -> (Option<Symbol>, String) {
    let Some((before, after)) = attributes.split_once(":qid") else {
        return (None, attributes.to_owned());
    };
    let (place, name) = words_of(Symbol::new(after)).next().unzip();
    (name, format!("{before}{}", &after[place.map_or(0, |it| it.end)..]))
}

/// The line of each quantifier of a script in the `text` that it was read from. The text may have
/// further ones, so they are paired in order and by their first variable.
pub(super) fn find_lines(script: &Script, text: &str) -> FxHashMap<TermId, usize> {
    let mut written = list_written(text).into_iter();
    let mut lines = FxHashMap::default();

    let mut waiting: Vec<TermId> = script.commands.iter().flat_map(Command::terms).rev().collect();
    while let Some(term) = waiting.pop() {
        let parts = script.terms.parts(term);
        waiting.extend(parts.arguments.iter().rev());

        if let (Head::Forall | Head::Exists, [(variable, _), ..]) = (parts.head, parts.binders)
            && let Some((_, line)) = written.find(|(first, _)| *first == variable.as_str())
        {
            lines.entry(term).or_insert(line);
        }
    }
    lines
}

/// The first variable and the line of each quantifier in a text.
fn list_written(text: &str) -> Vec<(&str, usize)> {
    let mut lexer = Lexer::new(text, false);
    let mut written = Vec::new();
    let (mut line, mut counted) = (1, 0);
    let mut is_quantifier = false;

    while let Some(token) = lexer.next_token().ok().filter(|it| it.kind != TokenKind::End) {
        let start = token.start as usize;
        match &text[start..token.end as usize] {
            "forall" | "exists" => {
                line += text[counted..start].matches('\n').count();
                counted = start;
                is_quantifier = true;
            }
            "(" => {}
            word if std::mem::take(&mut is_quantifier) => {
                written.push((word.trim_matches('|'), line));
            }
            _ => {}
        }
    }
    written
}

#[cfg(test)]
mod tests {
    use super::*;
    use msf_smt::operator::perturbation::{renamed, shuffled};

    #[test]
    fn a_quantifier_has_one_name_in_all_forms() {
        let text = "(declare-fun f (Int) Int)(declare-const x Int)\
                    (define-fun g ((y Int)) Int (f y))\
                    (assert (forall ((x Int)) (> (f x) 0)))\
                    (assert (forall ((x Int)) (! (> (g x) 0) :pattern ((g x)))))\
                    (assert (forall ((x Int)) (! (< x x) :qid own)))";
        let script = Script::read(text);
        let other = shuffled(&renamed(&script, 1), 1);
        let names = |one, other| with_names(one, other).1.into_keys().collect::<Vec<_>>();
        assert_eq!(
            (names(&script, &other), 3),
            (names(&other, &script), names(&script, &script).len())
        );
    }

    #[test]
    fn two_quantifiers_with_one_qid_are_told_apart() {
        let text = "(assert (forall ((x Int)) (! (< x 1) :qid |a b| :weight 2)))\
                    (assert (forall ((x Int)) (! (< x 2) :qid |a b| :weight 2)))";
        let (named, quantifiers) = with_names(&Script::read(text), &Script::read(text));

        assert_eq!(quantifiers.len(), 2);
        assert_eq!([":qid |a b|", ":weight 2"].map(|it| named.print().matches(it).count()), [1, 2]);
    }

    #[test]
    fn a_quantifier_has_its_line_although_the_text_has_more() {
        let kept = "(assert (forall ((x Int))\n(exists ((|y z| Int)) (> x |y z|))))";
        let script = Script::read(kept);
        let text = format!("; (forall ((x\n(get-value ((forall ((a Int)) true)))\n{kept}");

        let mut lines = Vec::from_iter(find_lines(&script, &text).into_values());
        lines.sort_unstable();
        assert_eq!(lines, [3, 4]);
    }
}
