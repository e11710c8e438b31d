//! Patterns as SMT-LIB text: each a `define-fun` whose parameters are its places.
//!
//! ```smt2
//! (define-fun substr ((s String) (from Int) (n Int)) String
//!   (str.substr s (! from :not-literal) n))
//! (define-fun square ((x (_ BitVec 64))) (_ BitVec 64)
//!   (! (bvmul x x) :or-wider))
//! (define-fun both ((s String)) Bool
//!   (! (and (> (str.to_int s) 0) (str.contains s "a")) :assertions))
//! ```

use std::fmt;

use anyhow::ensure;

use super::asserted;
use super::pattern::{Pattern, PlaceholderKind};
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::parser::{self, ParseOptions};
use msf_smt::smtlib::script::{Command, Definition, Script};
use msf_smt::smtlib::sort::Sort;
use msf_smt::smtlib::symbol::Symbol;
use msf_smt::smtlib::term::{Head, Parts, TermId, Terms};
use msf_support::markdown::fenced;
use msf_support::number::counted;

/// The attribute of an application that is slow at larger widths of bit-vectors, too.
const OR_WIDER: &str = ":or-wider";
/// The attribute of what a script has to assert, each part of a conjunction for itself.
const ASSERTIONS: &str = ":assertions";
/// The attributes of places.
const ATTRIBUTES: [(&str, PlaceholderKind); 2] =
    [(":not-literal", PlaceholderKind::NotLiteral), (":literal", PlaceholderKind::Literal)];

/// The text of patterns, which [`read`] reads.
pub(crate) fn write(patterns: &[&Pattern]) -> String {
    patterns.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n") + "\n"
}

/// The section of a report on a pattern with this text, and on how it did on fresh scripts; its
/// last sentence is left open, for what else it explains.
pub(crate) fn section(text: &str, slow: u32, tried: u32) -> String {
    let scripts = counted(tried as usize, "fresh script");
    format!(
        "\n## What is slow\n\n\
         {}The target is slow on {slow} of {scripts} with it, and quick on the \
         reduced script without it",
        fenced("smt2", text.trim_end())
    )
}

impl fmt::Display for Pattern {
    /// The definition, on one line.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut script = Script::new();
        let places: Vec<_> = self.places().collect();
        let annotation = |place: PlaceholderKind| {
            ATTRIBUTES.into_iter().find(|(_, kind)| *kind == place).map(|(name, _)| name)
        };
        let body = script.terms.rebuild(&self.terms, self.root, &mut |terms, term| {
            let Head::Bound(name) = self.terms.head(term) else { return None };
            let &(_, sort, place) = places.iter().find(|(each, ..)| *each == name)?;
            let bound = terms.bound(name, sort);
            Some(annotation(place).map_or(bound, |attribute| annotated(terms, bound, attribute)))
        });
        let said = [(ASSERTIONS, self.asserted), (OR_WIDER, self.wider)];
        let said: Vec<&str> =
            said.into_iter().filter_map(|(attribute, holds)| holds.then_some(attribute)).collect();
        let body = if said.is_empty() {
            body
        } else {
            annotated(&mut script.terms, body, &said.join(" "))
        };
        script.commands.push(Command::Define(Definition {
            name: self.name,
            parameters: places.iter().map(|&(name, sort, _)| (name, sort)).collect(),
            sort: script.terms.sort(body),
            body,
        }));
        // This dialect spells everything.
        let text = script.to_text(Dialect::SmtLib26).map_err(|_| fmt::Error)?;
        f.write_str(text.trim_end())
    }
}

/// `(! term attribute)`
fn annotated(terms: &mut Terms, term: TermId, attribute: &str) -> TermId {
    let (head, sort) = (Head::Annotation(Symbol::new(attribute)), terms.sort(term));
    terms.intern(Parts::plain(head, sort, &[term]))
}

/// The patterns of a text, in its order.
pub(crate) fn read(text: &str, file: &str) -> anyhow::Result<Vec<Pattern>> {
    let options = ParseOptions { dialect: Some(Dialect::SmtLib26) };
    let script = parser::parse(text, file, &options)?;
    let mut patterns = Vec::new();
    for command in &script.commands {
        if let Command::Define(definition) = command {
            patterns.push(pattern(definition, &script.terms, file)?);
        }
    }
    ensure!(
        !patterns.is_empty(),
        "{file} holds no pattern: expected (define-fun NAME ((PLACE SORT) …) SORT APPLICATION)"
    );
    Ok(patterns)
}

/// The one pattern of a text, of a test.
#[cfg(test)]
pub(in crate::defects::known) fn read_one(text: &str) -> Pattern {
    read(text, "test").expect("a pattern").remove(0)
}

fn pattern(definition: &Definition, terms: &Terms, file: &str) -> anyhow::Result<Pattern> {
    let mut places: Vec<_> =
        definition.parameters.iter().map(|&(name, _)| (name, PlaceholderKind::Any)).collect();
    let mut own = Terms::new();
    // What is said of the whole is no part of it.
    let (said, body) = match (terms.head(definition.body), terms.arguments(definition.body)) {
        (Head::Annotation(attributes), &[inner]) => (attributes.as_str(), inner),
        _ => ("", definition.body),
    };
    let says = |attribute: &str| said.split_whitespace().any(|each| each == attribute);
    let (wider, asserted) = (says(OR_WIDER), says(ASSERTIONS));
    let root = own.rebuild(terms, body, &mut |own, term| {
        let Head::Annotation(attributes) = terms.head(term) else { return None };
        let (_, kind) =
            ATTRIBUTES.into_iter().find(|(name, _)| *name == attributes.as_str().trim())?;
        let inner: TermId = *terms.arguments(term).first()?;
        let Head::Bound(name) = terms.head(inner) else { return None };
        places.iter_mut().filter(|(place, _)| *place == name).for_each(|(_, place)| *place = kind);
        Some(own.import(terms, inner))
    });

    let name = definition.name.as_str();
    ensure!(
        !own.arguments(root).is_empty(),
        "{file}: the pattern {name} is not an application, so it would match everywhere"
    );
    let is_predicate =
        |&part: &TermId| own.sort(part) == Sort::BOOL && !own.arguments(part).is_empty();
    ensure!(
        !asserted || asserted::parts(&own, root).iter().all(is_predicate),
        "{file}: the pattern {name} is an assertion pattern ({ASSERTIONS}): expected a predicate \
         with arguments, or `and` of such"
    );
    Ok(Pattern { name: definition.name, places, terms: own, root, wider, asserted })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_section_of_a_report_shows_the_pattern_and_counts_its_scripts() {
        for (slow, tried, counted) in
            [(1, 1, "1 of 1 fresh script"), (10, 13, "10 of 13 fresh scripts")]
        {
            let expected = format!(
                "\n## What is slow\n\n```smt2\n(pattern)\n```\n\
                 The target is slow on {counted} with it, and quick on the reduced script \
                 without it"
            );
            assert_eq!(section("(pattern)\n", slow, tried), expected);
        }
    }
}
