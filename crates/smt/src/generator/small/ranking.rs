//! Counts the terms of each sort and size, so that a number names one of them without the others
//! being made.
//!
//! A term's size is the number of arguments in it: its symbols and literals, less one. Every
//! operator has a variable below it, except in sorts without variables.

use super::vocabulary::{BOOL, Rule, SortLeaves, kinds, rules};
use crate::smtlib::fragment::Fragment;
use crate::smtlib::script::{Command, Declaration, Script};
use crate::smtlib::signature::table;
use crate::smtlib::sort::Sort;
use crate::smtlib::symbol::Symbol;
use crate::smtlib::term::{Head, Parts, TermId};

const VARIABLES: u128 = 2;
/// The largest size. No run comes near it.
pub(super) const LARGEST: usize = 12;
/// What a further assertion adds to the size beside its own: as much as `and` would.
const JOINING: usize = 2;

#[derive(Debug)]
pub(super) struct Ranking {
    logic: Symbol,
    kinds: Vec<SortLeaves>,
    rules: Vec<Rule>,
    /// By kind and size: how many terms there are, literals apart.
    terms: Vec<Vec<u128>>,
    /// By size: how many scripts there are.
    scripts: Vec<u128>,
    /// By rule and size: the ways to share the size among the arguments, each with its number of
    /// terms.
    shapes: Vec<Vec<Vec<Shape>>>,
}

/// What the arguments of an operator are, and how many terms have such.
type Shape = (Vec<Argument>, u128);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Argument {
    Literal,
    Term(usize),
}

impl Ranking {
    pub(super) fn new(fragment: &Fragment) -> Self {
        let kinds = kinds(fragment);
        let rules = rules(fragment, &kinds);
        let terms =
            kinds.iter().map(|kind| vec![if kind.has_variables { VARIABLES } else { 0 }]).collect();
        let shapes = rules.iter().map(|_| vec![Vec::new()]).collect();
        let mut ranking =
            Ranking { logic: fragment.logic, kinds, rules, terms, scripts: vec![0], shapes };
        for size in 1..=LARGEST {
            let shapes: Vec<_> =
                ranking.rules.iter().map(|rule| ranking.shapes_of(rule, size)).collect();
            ranking.terms.iter_mut().for_each(|counts| counts.push(0));
            for (number, shapes) in shapes.into_iter().enumerate() {
                ranking.terms[ranking.rules[number].result][size] +=
                    shapes.iter().map(|(_, count)| count).sum::<u128>();
                ranking.shapes[number].push(shapes);
            }
            ranking.scripts.push(ranking.splits(size).map(|(_, count)| count).sum());
        }
        ranking
    }

    /// The sort that the logic is about.
    pub(super) fn main_kind(&self) -> &SortLeaves {
        &self.kinds[BOOL + 1]
    }

    fn count(&self, kind: usize, argument: Argument) -> u128 {
        match argument {
            Argument::Literal => self.kinds[kind].literals.len() as u128,
            Argument::Term(size) => self.terms[kind][size],
        }
    }

    fn shapes_of(&self, rule: &Rule, size: usize) -> Vec<Shape> {
        // Each with the size that is left.
        let mut shapes = Vec::from_iter(
            size.checked_sub(rule.parameters.len()).map(|left| (Vec::new(), 1, left)),
        );
        for &kind in &rule.parameters {
            let longer = |(arguments, count, left): (Vec<Argument>, u128, usize)| {
                let choices = (0..=left).map(move |size| (Argument::Term(size), left - size));
                choices.chain([(Argument::Literal, left)]).map(move |(argument, left)| {
                    (
                        [&arguments[..], &[argument]].concat(),
                        count * self.count(kind, argument),
                        left,
                    )
                })
            };
            shapes =
                shapes.into_iter().flat_map(longer).filter(|(_, count, _)| *count > 0).collect();
        }
        let can_vary = |kind: usize| kind == BOOL || self.kinds[kind].has_variables;
        let is_wanted = |arguments: &[Argument]| {
            let mut all = arguments.iter().zip(&rule.parameters);
            let varies =
                all.any(|(argument, &kind)| *argument != Argument::Literal && can_vary(kind));
            // An equation has its larger side first.
            let is_ordered =
                rule.op.is_none_or(|op| op.name() != "=") || arguments[0] >= arguments[1];
            (varies || !can_vary(rule.result)) && is_ordered
        };
        let whole =
            shapes.into_iter().filter(|(arguments, _, left)| *left == 0 && is_wanted(arguments));
        whole.map(|(arguments, count, _)| (arguments, count)).collect()
    }

    /// How many assertions have this size: each atom, and its negation.
    fn assertions(&self, size: usize) -> u128 {
        2 * self.terms[BOOL][size]
    }

    pub(super) fn scripts(&self, size: usize) -> u128 {
        self.scripts[size]
    }

    /// The sizes that the first assertion may have, each with the number of scripts.
    fn splits(&self, size: usize) -> impl Iterator<Item = (usize, u128)> {
        let rest = move |first: usize| {
            if first == size { 1 } else { self.scripts[size.saturating_sub(first + JOINING)] }
        };
        (1..=size).map(move |first| (first, self.assertions(first) * rest(first)))
    }

    /// The script of this size and number; `None` if it is another one with its variables renamed,
    /// or says something twice.
    pub(super) fn script(&self, mut size: usize, mut number: u128) -> Option<Script> {
        let mut build = Build {
            script: Script::new(),
            variables: vec![Vec::new(); self.kinds.len()],
            declared: Vec::new(),
        };
        let mut atoms = Vec::new();
        let mut assertions = Vec::new();
        while size > 0 {
            let first = choose(self.splits(size), &mut number)?;
            let is_negated = digit(&mut number, 2) == 1;
            let atom =
                self.term(&mut build, BOOL, first, digit(&mut number, self.terms[BOOL][first]))?;
            if atoms.contains(&atom) {
                return None;
            }
            atoms.push(atom);
            let not = table().canonical("not")?;
            assertions.push(if is_negated {
                build.script.terms.apply(not, &[atom], Sort::BOOL)
            } else {
                atom
            });
            size = size.saturating_sub(first + JOINING);
        }
        let Build { mut script, declared, .. } = build;
        script.commands.push(Command::SetLogic(self.logic));
        for kind in self.kinds.iter().filter(|kind| kind.is_declared) {
            let name = kind.sort.expression().name.as_str();
            script.commands.push(Command::Other(Symbol::new(&format!("(declare-sort {name} 0)"))));
        }
        script.commands.extend(declared.into_iter().map(Command::Declare));
        script.commands.extend(assertions.into_iter().map(Command::Assert));
        script.commands.push(Command::CheckSat);
        Some(script)
    }

    fn term(
        &self,
        build: &mut Build,
        kind: usize,
        size: usize,
        mut number: u128,
    ) -> Option<TermId> {
        let sort = self.kinds[kind].sort;
        if size == 0 {
            return build.variable(kind, sort, number as usize);
        }
        let rules = self.rules.iter().zip(&self.shapes).filter(|(rule, _)| rule.result == kind);
        let shapes = rules.flat_map(|(rule, all)| {
            all[size].iter().map(move |(shape, count)| ((rule, shape), *count))
        });
        let (rule, shape) = choose(shapes, &mut number)?;
        let mut arguments = Vec::with_capacity(shape.len());
        for (&argument, &kind) in shape.iter().zip(&rule.parameters) {
            let which = digit(&mut number, self.count(kind, argument));
            arguments.push(match argument {
                Argument::Literal => {
                    self.kinds[kind].literal(which as usize, &mut build.script.terms)
                }
                Argument::Term(size) => self.term(build, kind, size, which)?,
            });
        }
        match rule.op {
            Some(op) if op.name() == "=" && arguments[0] == arguments[1] => None,
            Some(op) => Some(build.script.terms.apply_indexed(op, &rule.indices, &arguments, sort)),
            None => Some(build.call(sort, &arguments)),
        }
    }
}

/// The alternative in whose range `number` lies; `number` becomes the place within it.
fn choose<T>(alternatives: impl Iterator<Item = (T, u128)>, number: &mut u128) -> Option<T> {
    for (alternative, count) in alternatives {
        if *number < count {
            return Some(alternative);
        }
        *number -= count;
    }
    None
}

/// Takes the lowest digit off a number.
fn digit(number: &mut u128, base: u128) -> u128 {
    let digit = *number % base;
    *number /= base;
    digit
}

/// A script that is being made.
struct Build {
    script: Script,
    /// By kind, in the order of their first occurrence.
    variables: Vec<Vec<TermId>>,
    declared: Vec<Declaration>,
}

impl Build {
    /// `None` if the variable occurs before the one below it does: one of all renamings is enough.
    fn variable(&mut self, kind: usize, sort: Sort, number: usize) -> Option<TermId> {
        if number == self.variables[kind].len() {
            let name =
                Symbol::new(&format!("var{}", self.variables.iter().map(Vec::len).sum::<usize>()));
            self.declared.push(Declaration { name, parameters: Vec::new(), sort });
            self.variables[kind].push(self.script.terms.constant(name, sort));
        }
        self.variables[kind].get(number).copied()
    }

    fn call(&mut self, sort: Sort, arguments: &[TermId]) -> TermId {
        let name = Symbol::new("f");
        if self.declared.iter().all(|each| each.name != name) {
            self.declared.push(Declaration { name, parameters: vec![sort], sort });
        }
        self.script.terms.intern(Parts::plain(Head::Function(name), sort, arguments))
    }
}
