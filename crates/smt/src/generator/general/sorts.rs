//! Draws a script's sorts, and operators at these sorts.

use super::construct::Construct;
use super::draft::{Draft, Rule};
use super::vocabulary::{Operator, SortGroup, Use};
use crate::smtlib::fragment::NEVER_CHAINED;
use crate::smtlib::signature::{Bindings, Signature, SortPattern};
use crate::smtlib::sort::Sort;
use msf_support::random::pick;

/// Most indices of a new sort are among these. The others are any number up to the last.
const INDICES: [u32; 8] = [1, 2, 4, 8, 8, 16, 32, 64];
const LARGEST_INDEX: u32 = 128;
const LARGEST_SORT: u32 = 7;
/// Guesses of an operator's indices. Few fit where a condition ties them together.
const GUESSES: usize = 64;

impl<'a> Draft<'a> {
    /// A sort for the script to be about.
    pub(super) fn topic(&mut self) -> Option<Sort> {
        let kinds =
            self.kinds(|kind| kind.operators.iter().any(|it| !it.signature.parameters.is_empty()));
        let is_first = self.sorts.len() == self.own_sorts.len();
        let given =
            kinds.iter().copied().find(|kind| is_first && Some(kind.name) == self.vocabulary.topic);
        // The earlier kinds are the more basic ones, so the lower of two draws counts.
        let last = u32::try_from(kinds.len().checked_sub(1)?).ok()?;
        let place = if is_first {
            self.between(0, last)
        } else {
            self.between(0, last).min(self.between(0, last))
        };
        let kind = given.unwrap_or(kinds[place as usize]);
        self.sort_of(kind)
    }

    fn kinds(&self, is_wanted: impl Fn(&SortGroup) -> bool) -> Vec<&'a SortGroup> {
        let kinds = self.vocabulary.kinds.iter();
        kinds.filter(|kind| is_wanted(kind) && !self.usable(&kind.operators).is_empty()).collect()
    }

    /// Those among the operators that this script may have.
    pub(super) fn usable(&self, operators: &[Operator]) -> Vec<Operator> {
        let has_extensions = self.has(Construct::Extensions);
        operators.iter().filter(|it| has_extensions || !it.signature.extension).copied().collect()
    }

    /// A sort of this kind that one of its operators takes.
    pub(super) fn sort_of(&mut self, kind: &SortGroup) -> Option<Sort> {
        if let Some(sort) = self.one_of(&kind.defined) {
            return Some(sort);
        }
        let signature = self.one_of(&self.usable(&kind.operators))?.signature;
        let mut bindings = Bindings::default();
        for variable in 0..signature.index_variables.len() {
            let index = if self.chance(0.7) {
                self.one_of(&INDICES)?
            } else {
                self.between(1, *INDICES.last()?)
            };
            bindings.bind_numeral(variable, index);
        }
        self.bind_sorts(signature, &mut bindings)?;
        let patterns: Vec<&SortPattern> = kind.patterns(signature).collect();
        self.one_of(&patterns)?.instantiate(&bindings).filter(|&sort| self.is_valid(sort))
    }

    /// A sort for a variable, a parameter or the inside of another sort: mostly one that the script
    /// has.
    pub(super) fn element(&mut self) -> Option<Sort> {
        if self.has_one_sort {
            return self.sorts.first().copied();
        }
        let simple = self.kinds(|kind| kind.is_simple() && kind.logic.is_none());
        let kind = match self.between(0, 9) {
            0 if !self.vocabulary.is_limited => {
                // Each level of nesting is as unlikely as the first, so this ends.
                let any =
                    self.kinds(|kind| kind.uses.contains(&Use::Variables) && kind.logic.is_none());
                self.one_of(&any)
            }
            1 if !self.vocabulary.is_limited && self.chance(0.5) => return Some(Sort::BOOL),
            2 => self.one_of(&simple),
            _ => None,
        };
        if let Some(kind) = kind {
            return self.sort_of(kind);
        }
        let is_simple = |sort: &Sort| sort.expression().arguments.is_empty();
        let own = self
            .sort_with(Use::Variables)
            .filter(|it| is_simple(it) || !self.vocabulary.is_limited);
        own.or_else(|| self.sort_of(simple.first()?)).or(self.own_sorts.first().copied())
    }

    fn bind_sorts(&mut self, signature: &Signature, bindings: &mut Bindings<'_>) -> Option<()> {
        for variable in 0..signature.variables.len() {
            if SortPattern::Variable(variable as u8).instantiate(bindings).is_none() {
                bindings.bind_sort(variable, self.element()?);
            }
        }
        Some(())
    }

    fn is_valid(&self, sort: Sort) -> bool {
        let expression = sort.expression();
        let has_valid_indices = match self.vocabulary.kind_of(sort) {
            Some(kind) if !kind.defined.is_empty() => kind.defined.contains(&sort),
            _ => expression.indices.iter().all(|index| (1..=LARGEST_INDEX).contains(index)),
        };
        has_valid_indices
            && sort.size() <= LARGEST_SORT
            && expression
                .arguments
                .iter()
                .all(|&it| self.allows(it, Use::Variables) && self.is_valid(it))
    }

    /// An application of the operator that takes or gives this sort; `None` if none was found.
    pub(super) fn rule(&mut self, operator: Operator, sort: Sort) -> Option<Rule> {
        let signature = operator.signature;
        let patterns = signature.parameters.iter().chain([&signature.result]);
        let fitting: Vec<&SortPattern> = match self.vocabulary.kind_of(sort) {
            Some(kind) if kind.patterns(signature).next().is_some() => {
                kind.patterns(signature).collect()
            }
            // The sort of `ite` is that of its branches.
            _ => patterns
                .filter(|pattern| signature.variables.is_empty() || pattern.name().is_none())
                .collect(),
        };
        (0..GUESSES).find_map(|_| {
            let (pattern, mut bindings) = (*pick(self.rng, &fitting)?, Bindings::default());
            pattern.unify(sort, &mut bindings).then_some(())?;
            self.guess(operator, bindings, sort)
        })
    }

    /// Binds the rest of the signature's variables at random, and checks the result.
    fn guess(
        &mut self,
        operator: Operator,
        mut bindings: Bindings<'static>,
        sort: Sort,
    ) -> Option<Rule> {
        let signature = operator.signature;
        let patterns = || signature.parameters.iter().chain([&signature.result]);
        // Numerals alone would seldom give a defined sort.
        for pattern in patterns() {
            let kind = self.vocabulary.kinds.iter().find(|kind| Some(kind.name) == pattern.name());
            if let (None, Some(kind)) = (pattern.instantiate(&bindings), kind)
                && let Some(defined) = self.one_of(&kind.defined)
            {
                pattern.unify(defined, &mut bindings).then_some(())?;
            }
        }
        let largest = sort.expression().indices.iter().sum::<u32>().max(4);
        for variable in 0..signature.index_variables.len() {
            bindings.bind_numeral(variable, self.between(0, largest));
        }
        self.bind_sorts(signature, &mut bindings)?;
        (bindings.settled() && signature.conditions.iter().all(|it| it.holds(&bindings)))
            .then_some(())?;
        let mut parameters =
            patterns().map(|it| it.instantiate(&bindings)).collect::<Option<Vec<Sort>>>()?;
        parameters.iter().all(|&it| self.is_valid(it)).then_some(())?;
        let result = parameters.pop()?;
        let indices =
            signature.indices.iter().map(|it| it.value(&bindings)).collect::<Option<Vec<u32>>>()?;
        let is_linear = signature.linear && self.has(Construct::Linear);
        let literals_from = if is_linear { 1 } else { operator.literals_from };
        let longer = [&parameters[..parameters.len().min(1)], &parameters[..]].concat();
        Some(Rule {
            head: head(signature, &indices, &parameters, result),
            is_variadic: literals_from >= parameters.len()
                && signature.associativity.is_some()
                && signature.apply(&indices, &longer) == Some(result)
                && !NEVER_CHAINED.contains(&signature.name.as_str()),
            parameters,
            result,
            literals_from,
        })
    }

    /// Adds an operator on this sort, of those that are wanted. Says whether it has found one.
    pub(super) fn add_operator(
        &mut self,
        sort: Sort,
        is_wanted: impl Fn(&Signature) -> bool,
    ) -> bool {
        let mut operators = self
            .vocabulary
            .kind_of(sort)
            .map_or_else(Vec::new, |kind| self.usable(&kind.operators));
        operators.retain(|it| is_wanted(it.signature));
        let rule = self.one_of(&operators).and_then(|operator| self.rule(operator, sort));
        rule.map(|rule| self.add_rule(rule)).is_some()
    }

    /// Adds a predicate on this sort, so that its terms can occur in assertions.
    pub(super) fn add_predicate(&mut self, sort: Sort) {
        let has_equality = self.allows(sort, Use::Equality);
        let is_predicate = |it: &Signature| it.result.ground() == Some(Sort::BOOL);
        let has_predicate =
            (!has_equality || self.chance(0.5)) && self.add_operator(sort, is_predicate);
        if has_equality && !has_predicate {
            let head = if self.chance(0.2) { "distinct" } else { "=" };
            self.add_rule(Rule {
                is_variadic: true,
                ..Rule::function(head.to_owned(), vec![sort; 2], Sort::BOOL)
            });
        }
    }
}

/// The name with its indices, and with the result's sort if the arguments do not tell it.
fn head(signature: &Signature, indices: &[u32], parameters: &[Sort], result: Sort) -> String {
    let name = signature.name;
    if !indices.is_empty() {
        format!("(_ {name} {})", indices.iter().map(u32::to_string).collect::<Vec<_>>().join(" "))
    } else if signature.apply(indices, parameters).is_none() {
        format!("(as {name} {result})")
    } else {
        name.to_string()
    }
}
