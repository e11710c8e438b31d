//! A script while it is written: the few features that it has drawn, and what it has declared.

use std::collections::BTreeSet;

use super::construct::Construct;
use super::vocabulary::{Use, Vocabulary};
use crate::smtlib::sort::Sort;
use msf_support::random::{FuzzRng, between, chance, pick};

/// A script has two to seven operators. Their number doubles again and again with this probability,
/// up to the second number.
const DOUBLING: f64 = 0.2;
const LARGEST: u32 = 96;

/// A way to make a term of others: an operator or a function, at ground sorts.
#[derive(Clone, Debug)]
pub(super) struct Rule {
    /// What stands behind the parenthesis: `+`, `(_ extract 7 0)`, `f0`.
    pub(super) head: String,
    pub(super) parameters: Vec<Sort>,
    pub(super) result: Sort,
    /// Whether the first parameter may be repeated.
    pub(super) is_variadic: bool,
    /// The arguments from this position on are literals.
    pub(super) literals_from: usize,
}

impl Rule {
    pub(super) fn function(head: String, parameters: Vec<Sort>, result: Sort) -> Self {
        Rule { head, parameters, result, is_variadic: false, literals_from: usize::MAX }
    }

    pub(super) fn applied(&self, arguments: &[String]) -> String {
        if arguments.is_empty() {
            self.head.clone()
        } else {
            format!("({} {})", self.head, arguments.join(" "))
        }
    }
}

/// A term, and its sort.
pub(super) type Sorted = (String, Sort);

pub(super) struct Draft<'a> {
    pub(super) vocabulary: &'a Vocabulary,
    pub(super) rng: &'a mut FuzzRng,
    pub(super) constructs: BTreeSet<Construct>,
    /// About how many operators its assertions have.
    pub(super) size: u32,
    /// How likely a leaf is a variable.
    pub(super) variable_likelihood: f64,
    /// The sorts of its terms, but `Bool`.
    pub(super) sorts: Vec<Sort>,
    /// Those among them that it declares.
    pub(super) own_sorts: Vec<Sort>,
    pub(super) rules: Vec<Rule>,
    /// Those among them that it declares without a definition.
    pub(super) functions: Vec<Rule>,
    pub(super) declarations: Vec<String>,
    pub(super) variables: Vec<Sorted>,
    /// The bound variables at this point, and terms of them that count as leaves.
    pub(super) scope: Vec<Sorted>,
    /// Closed terms so far. A script that repeats one is often decided by rewriting.
    pub(super) earlier: Vec<Sorted>,
    /// Whether other sorts contain only its first one.
    pub(super) has_one_sort: bool,
    /// The logic that one of its sorts needs.
    pub(super) logic: Option<&'static str>,
}

impl<'a> Draft<'a> {
    pub(super) fn new(vocabulary: &'a Vocabulary, rng: &'a mut FuzzRng) -> Self {
        let drawn =
            vocabulary.constructs.iter().filter(|(_, likelihood)| chance(rng, **likelihood));
        let mut constructs: BTreeSet<Construct> = drawn.map(|(construct, _)| *construct).collect();
        if constructs.contains(&Construct::Horn) {
            constructs.retain(|it| {
                [Construct::Horn, Construct::Logic, Construct::Linear, Construct::Options]
                    .contains(it)
            });
        }
        Draft {
            vocabulary,
            constructs,
            size: size(rng),
            variable_likelihood: if chance(rng, 0.5) { 0.95 } else { 0.65 },
            rng,
            sorts: Vec::new(),
            own_sorts: Vec::new(),
            rules: Vec::new(),
            functions: Vec::new(),
            declarations: Vec::new(),
            variables: Vec::new(),
            scope: Vec::new(),
            earlier: Vec::new(),
            has_one_sort: false,
            logic: None,
        }
    }

    pub(super) fn has(&self, construct: Construct) -> bool {
        self.constructs.contains(&construct)
    }

    pub(super) fn allows(&self, sort: Sort, wanted: Use) -> bool {
        let is_plain = sort == Sort::BOOL || self.own_sorts.contains(&sort);
        (is_plain && [Use::Variables, Use::Equality].contains(&wanted))
            || self.vocabulary.kind_of(sort).is_some_and(|kind| kind.uses.contains(&wanted))
    }

    pub(super) fn chance(&mut self, probability: f64) -> bool {
        chance(self.rng, probability)
    }

    pub(super) fn between(&mut self, low: u32, high: u32) -> u32 {
        between(self.rng, low, high)
    }

    pub(super) fn one_of<T: Clone>(&mut self, items: &[T]) -> Option<T> {
        pick(self.rng, items).cloned()
    }

    pub(super) fn add_sort(&mut self, sort: Sort) {
        if sort != Sort::BOOL && !self.sorts.contains(&sort) {
            self.sorts.push(sort);
            self.logic = self.logic.or(self.vocabulary.kind_of(sort).and_then(|kind| kind.logic));
        }
    }

    pub(super) fn add_rule(&mut self, rule: Rule) {
        rule.parameters.iter().chain([&rule.result]).for_each(|&sort| self.add_sort(sort));
        self.rules.push(rule);
    }

    /// One of its sorts that has this use.
    pub(super) fn sort_with(&mut self, wanted: Use) -> Option<Sort> {
        let fitting: Vec<Sort> =
            self.sorts.iter().copied().filter(|&sort| self.allows(sort, wanted)).collect();
        self.one_of(&fitting)
    }

    pub(super) fn new_variable(&mut self, sort: Sort) -> String {
        let name = format!("x{}", self.variables.len());
        self.declarations.push(format!("(declare-const {name} {sort})"));
        self.variables.push((name.clone(), sort));
        name
    }

    /// Brings a variable of each sort into scope, and returns the list of a binder.
    pub(super) fn bind(&mut self, sorts: &[Sort]) -> String {
        let mut list = Vec::new();
        for &sort in sorts {
            let name = format!("q{}", self.scope.len());
            list.push(format!("({name} {sort})"));
            self.scope.push((name, sort));
        }
        format!("({})", list.join(" "))
    }

    /// The names of the last variables that were bound.
    pub(super) fn last_bound(&self, count: usize) -> Vec<String> {
        self.scope[self.scope.len() - count..].iter().map(|(name, _)| name.clone()).collect()
    }
}

pub(super) fn of_sort(terms: &[Sorted], sort: Sort) -> Vec<String> {
    terms.iter().filter(|(_, its)| *its == sort).map(|(text, _)| text.clone()).collect()
}

fn size(rng: &mut FuzzRng) -> u32 {
    let mut size = between(rng, 2, 7);
    while 2 * size <= LARGEST && chance(rng, DOUBLING) {
        size *= 2;
    }
    size
}
