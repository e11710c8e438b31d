//! Scripts of a chosen difficulty in the theories beyond strings and bit-vectors, by the grammars of `graded/grammar.toml`.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::sync::LazyLock;

use serde::Deserialize;

use super::Generator;

use crate::smt::smtlib::parser::{ParseOptions, parse};
use crate::smt::smtlib::script::Script;
use crate::support::random::{FuzzRng, below, between, chance, pick};

/// The generator of all theories, and that which only mutates the user's seeds.
pub(crate) const ALL: &str = "all";
pub(crate) const SEEDS: &str = "seeds";
/// The logic of a search by a generator that has only graded scripts.
pub(crate) const LOGIC: &str = "ALL";

#[derive(Deserialize)]
struct Grammars {
    terms: BTreeMap<String, Nonterminal>,
    family: Vec<Family>,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Nonterminal {
    sort: Option<String>,
    leaves: Vec<String>,
    rules: Vec<String>,
}

/// A kind of script.
#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct Family {
    pub(crate) name: String,
    pub(crate) theory: String,
    logic: String,
    prelude: String,
    atoms: Vec<String>,
    bound: Option<String>,
    incremental: bool,
}

static GRAMMARS: LazyLock<Grammars> =
    LazyLock::new(|| toml::from_str(include_str!("graded/grammar.toml")).expect("the built-in grammars"));

/// The names of all generators that a search can have.
pub(crate) fn generator_names() -> Vec<&'static str> {
    let mut names: Vec<&str> = super::names().chain([ALL, SEEDS]).collect();
    for name in GRAMMARS.family.iter().flat_map(|family| [family.theory.as_str(), &family.name]) {
        if !names.contains(&name) {
            names.push(name);
        }
    }
    names
}

/// The families of a generator.
pub(crate) fn families(generator: &str) -> Vec<&'static Family> {
    GRAMMARS.family.iter().filter(|family| [ALL, &family.name, &family.theory].contains(&generator)).collect()
}

/// How hard a script is meant to be.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Grade {
    /// About the number of variables, from 1 on. Terms, clauses and numerals grow with it.
    pub(crate) size: f64,
    /// Assertions for each unit of size.
    pub(crate) density: f64,
}

impl Grade {
    pub(crate) const EASY: Grade = Grade { size: 2.0, density: 1.0 };
}

impl Family {
    pub(crate) fn script(&self, Grade { size, density }: Grade, rng: &mut FuzzRng) -> Script {
        let (size, assertions) = (size as u32, ((size * density) as u32).max(1));
        // Each script leaves out some rules, so that the costliest one does not hide the others.
        let rules = GRAMMARS.terms.iter().map(|(name, it)| (name.as_str(), some_of(&it.rules, rng))).collect();
        let (atoms, depth) = (some_of(&self.atoms, rng), between(rng, 1, (2 + size / 3).min(4)));
        let mut writer = Writer {
            rng,
            rules,
            size,
            declared: BTreeMap::new(),
            bound: Vec::new(),
            earlier: Vec::new(),
            text: String::new(),
        };
        for _ in 0..assertions {
            let is_popped =
                self.incremental && writer.text.matches("(check-sat)").count() < 8 && chance(writer.rng, 0.4);
            if is_popped {
                writer.text += "(push 1)";
                writer.assertion(self, &atoms, depth);
                writer.text += "(check-sat)(pop 1)";
            }
            writer.assertion(self, &atoms, depth);
        }
        let declarations: String = writer.declared.into_values().collect();
        let (Family { logic, prelude, .. }, push) = (self, if self.incremental { "(push 1)" } else { "" });
        let text = format!("(set-logic {logic}){prelude}{declarations}{push}{}(check-sat)", writer.text);
        parse(&text, &self.name, &ParseOptions::default()).expect("the grammar is well-sorted")
    }
}

/// Small scripts of any of these families.
#[derive(Debug)]
pub(crate) struct Easy(pub(crate) Vec<&'static Family>);

impl Generator for Easy {
    fn generate_into(&self, script: &mut Script, rng: &mut FuzzRng) {
        *script = pick(rng, &self.0).map(|family| family.script(Grade::EASY, rng)).unwrap_or_default();
    }
}

/// A random part of the rules; one at least, if there are any.
fn some_of<'a>(rules: &'a [String], rng: &mut FuzzRng) -> Vec<&'a str> {
    pick(rng, rules).into_iter().chain(rules.iter().filter(|_| chance(rng, 0.55))).map(String::as_str).collect()
}

struct Writer<'a> {
    rng: &'a mut FuzzRng,
    rules: BTreeMap<&'a str, Vec<&'a str>>,
    size: u32,
    /// The declaration of each variable that was used.
    declared: BTreeMap<String, String>,
    /// The nonterminal of each bound variable in scope.
    bound: Vec<&'a str>,
    /// Closed terms so far, with their nonterminal and depth. Repeating them makes scripts that rewriting decides.
    earlier: Vec<(&'a str, u32, std::ops::Range<usize>)>,
    text: String,
}

impl<'a> Writer<'a> {
    fn assertion(&mut self, family: &'a Family, atoms: &[&'a str], depth: u32) {
        self.text += "(assert ";
        if let Some(bound) = family.bound.as_deref().filter(|_| !self.text.contains("forall") || chance(self.rng, 0.4))
        {
            for number in 0..between(self.rng, 1, 2) {
                let quantifier = if number > 0 && chance(self.rng, 0.5) { "exists" } else { "forall" };
                let _ = write!(
                    self.text,
                    "({quantifier} ((q{number} {}))",
                    GRAMMARS.terms[bound].sort.as_deref().unwrap_or_default()
                );
                self.bound.push(bound);
            }
        }
        let widest = (1 + self.size / 4 + u32::from(!self.bound.is_empty())).min(3);
        let width = between(self.rng, (1 + self.size / 12).min(widest), widest);
        self.text += if width > 1 { "(or " } else { "" };
        for _ in 0..width {
            let (atom, is_negated) = (atoms[below(self.rng, atoms.len())], chance(self.rng, 0.3));
            self.text += if is_negated { "(not " } else { "" };
            self.fill(atom, depth);
            self.text += if is_negated { ")" } else { "" };
        }
        self.text += &")".repeat(1 + usize::from(width > 1) + self.bound.drain(..).count());
    }

    fn fill(&mut self, rule: &'a str, depth: u32) {
        let largest = if chance(self.rng, 0.8) { 4 } else { 8 * self.size + 8 };
        for (place, piece) in rule.split(['{', '}']).enumerate() {
            match piece {
                _ if place % 2 == 0 => self.text += piece,
                "n" | "k" => self.text += &between(self.rng, u32::from(piece == "k"), largest).to_string(),
                name => self.term(name, depth),
            }
        }
    }

    fn term(&mut self, name: &'a str, depth: u32) {
        let (Nonterminal { sort, leaves, .. }, start) = (&GRAMMARS.terms[name], self.text.len());
        let repeated =
            pick(self.rng, &self.earlier).filter(|(of, deep, _)| *of == name && *deep <= depth + 1 && depth > 0);
        if let Some((.., text)) = repeated.filter(|_| chance(self.rng, 0.15)) {
            self.text.extend_from_within(text.clone());
        } else if let Some(&rule) = pick(self.rng, &self.rules[name]).filter(|_| depth > 0 && chance(self.rng, 0.7)) {
            self.fill(rule, depth - 1);
            self.earlier.extend((self.bound.is_empty() && self.text.len() - start < 200).then_some((
                name,
                depth,
                start..self.text.len(),
            )));
        } else if let Some(leaf) = pick(self.rng, leaves).filter(|_| sort.is_none() || chance(self.rng, 0.2)) {
            self.fill(leaf, 0);
        } else if self.bound.contains(&name) && chance(self.rng, 0.5) {
            let _ = write!(self.text, "q{}", below(self.rng, self.bound.len()));
        } else {
            let variable = format!("{}{}", &name[..3], between(self.rng, 0, self.size));
            self.text += &variable;
            let declaration = format!("(declare-const {variable} {})", sort.as_deref().unwrap_or_default());
            self.declared.insert(variable, declaration);
        }
    }
}

/// Whether a schedule makes all scripts of this generator.
pub(crate) fn is_scheduled(generator: &str) -> bool {
    generator == SEEDS || !families(generator).is_empty()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::support::random::rng_for;

    #[test]
    fn every_family_is_well_sorted_and_grows_with_its_grade() {
        for family in families(ALL) {
            let tokens = |size| {
                (0..60)
                    .map(|slot| family.script(Grade { size, density: 1.5 }, &mut rng_for(1, 0, slot)).tokens())
                    .sum::<u64>()
            };
            assert!(tokens(12.0) > 10 * tokens(1.0), "{}", family.name);
            assert_eq!(tokens(3.0), tokens(3.0));
        }
    }
}
