//! Writes terms by a script's rules. A term's size is about its number of operators.

use super::construct::Construct;
use super::draft::{Draft, Rule, of_sort};
use super::vocabulary::Use;
use crate::smtlib::sort::Sort;
use msf_support::random::pick;

/// The most bound variables in scope.
const MOST_BOUND: usize = 4;

impl Draft<'_> {
    pub(super) fn term(&mut self, sort: Sort, size: u32) -> String {
        if size == 0 {
            return self.leaf(sort);
        }
        if self.chance(0.1)
            && let Some(earlier) = self.one_of(&of_sort(&self.earlier, sort))
        {
            return earlier;
        }
        let text =
            if sort == Sort::BOOL { self.formula(size) } else { self.application(sort, size) };
        if self.scope.is_empty() {
            self.earlier.push((text.clone(), sort));
        }
        text
    }

    pub(super) fn formula(&mut self, size: u32) -> String {
        let quantifies = if self.scope.is_empty() { 0.6 } else { 0.2 };
        let text = if self.has(Construct::Quantifiers)
            && self.scope.len() < MOST_BOUND
            && self.chance(quantifies)
        {
            self.quantified(size)
        } else if self.between(0, size + 8) > 9 {
            self.connected(size)
        } else {
            self.application(Sort::BOOL, size)
        };
        if self.chance(0.3) { format!("(not {text})") } else { text }
    }

    fn connected(&mut self, size: u32) -> String {
        let mut connectives = self.usable(&self.vocabulary.core);
        connectives.retain(|it| it.signature.parameters.len() > 1);
        match self.one_of(&connectives).and_then(|operator| self.rule(operator, Sort::BOOL)) {
            Some(rule) => self.applied(&rule, size),
            None => self.application(Sort::BOOL, size),
        }
    }

    fn quantified(&mut self, size: u32) -> String {
        let outside = self.scope.len();
        let trigger =
            self.one_of(&self.functions.clone()).filter(|_| self.has(Construct::Patterns));
        let sorts = match &trigger {
            Some(function) => function.parameters.clone(),
            None => (0..self.between(1, 2))
                .map(|_| self.sort_with(Use::Variables).unwrap_or(Sort::BOOL))
                .collect(),
        };
        let list = self.bind(&sorts);
        let pattern = trigger
            .map(|function| (function.applied(&self.last_bound(sorts.len())), function.result));
        self.scope.extend(pattern.clone());
        let body = self.formula(size);
        self.scope.truncate(outside);
        match pattern {
            Some((pattern, _)) => format!("(forall {list} (! {body} :pattern ({pattern})))"),
            None => {
                format!("({} {list} {body})", if self.chance(0.7) { "forall" } else { "exists" })
            }
        }
    }

    pub(super) fn lambda(&mut self, sort: Sort, size: u32) -> Option<String> {
        let (&result, parameters) =
            sort.expression().arguments.split_last().filter(|(_, rest)| !rest.is_empty())?;
        let outside = self.scope.len();
        let (list, body) = (self.bind(parameters), self.term(result, size));
        self.scope.truncate(outside);
        Some(format!("(lambda {list} {body})"))
    }

    fn application(&mut self, sort: Sort, size: u32) -> String {
        let rules: Vec<&Rule> =
            self.rules.iter().filter(|it| it.result == sort && !it.parameters.is_empty()).collect();
        let rule = pick(self.rng, &rules).map(|&rule| rule.clone());
        match rule {
            Some(rule) => self.applied(&rule, size),
            None => self.leaf(sort),
        }
    }

    /// The rule's application. The arguments that can be more than a leaf share the rest of the
    /// size.
    pub(super) fn applied(&mut self, rule: &Rule, size: u32) -> String {
        let mut sorts = rule.parameters.clone();
        while rule.is_variadic && sorts.len() < 5 && self.chance(0.2) {
            sorts.insert(0, sorts[0]);
        }
        let can_grow = |&place: &usize| self.rules.iter().any(|it| it.result == sorts[place]);
        let growing: Vec<usize> =
            (0..sorts.len().min(rule.literals_from)).filter(can_grow).collect();
        let mut sizes = vec![0; sorts.len()];
        for _ in 1..size {
            if let Some(place) = self.one_of(&growing) {
                sizes[place] += 1;
            }
        }
        let mut arguments = Vec::new();
        for (place, (sort, size)) in sorts.into_iter().zip(sizes).enumerate() {
            arguments.push(match sort {
                _ if place >= rule.literals_from => self.value(sort),
                // A Boolean variable as a condition tells little about a theory.
                Sort::BOOL if size == 0 && rule.result != Sort::BOOL && self.chance(0.5) => {
                    self.formula(1)
                }
                _ => self.term(sort, size),
            });
        }
        rule.applied(&arguments)
    }

    fn leaf(&mut self, sort: Sort) -> String {
        let is_closed = self.has(Construct::Horn);
        if self.chance(if is_closed { 0.75 } else { 0.55 })
            && let Some(bound) = self.one_of(&of_sort(&self.scope, sort))
        {
            return bound;
        }
        if self.has(Construct::Lambdas)
            && self.allows(sort, Use::Lambda)
            && self.scope.len() < MOST_BOUND
            && self.chance(0.4)
            && let Some(lambda) = self.lambda(sort, 1)
        {
            return lambda;
        }
        // Solvers give up on most variables that stand for regular expressions.
        let likelihood = if sort == Sort::REGLAN { 0.02 } else { self.variable_likelihood };
        let is_variable =
            !is_closed && self.allows(sort, Use::Variables) && self.chance(likelihood);
        let constant = if is_variable { None } else { self.constant(sort, false) };
        constant.unwrap_or_else(|| self.variable(sort))
    }

    /// A larger script has more variables of a sort, but far fewer than leaves.
    fn variable(&mut self, sort: Sort) -> String {
        let (known, number) =
            (of_sort(&self.variables, sort), self.between(0, (self.size * 2 / 3).isqrt()));
        known.get(number as usize).cloned().unwrap_or_else(|| self.new_variable(sort))
    }

    /// A term without variables, if the sort has one.
    pub(super) fn value(&mut self, sort: Sort) -> String {
        self.plain_literal(sort)
            .or_else(|| self.constant(sort, true))
            .unwrap_or_else(|| self.variable(sort))
    }

    /// A literal, an operator without arguments, or a constructor's application to leaves.
    fn constant(&mut self, sort: Sort, is_value: bool) -> Option<String> {
        let own = self.rules.iter().filter(|it| it.result == sort && it.parameters.is_empty());
        let own: Vec<String> = own.map(|rule| rule.head.clone()).collect();
        if !own.is_empty() && self.chance(0.5) {
            return self.one_of(&own);
        }
        if let Some(literal) = self.literal(sort) {
            return Some(literal);
        }
        let mut constructors = self.vocabulary.kind_of(sort)?.constructors.clone();
        if self.chance(0.6) && constructors.iter().any(|it| !it.signature.parameters.is_empty()) {
            constructors.retain(|it| !it.signature.parameters.is_empty());
        }
        let rule = self.one_of(&constructors).and_then(|operator| self.rule(operator, sort))?;
        // A logic may lack the operators of the arguments' sorts, even the minus sign.
        let is_value = is_value || self.vocabulary.is_limited || self.chance(0.7);
        Some(self.applied(
            &Rule { literals_from: if is_value { 0 } else { rule.literals_from }, ..rule },
            1,
        ))
    }
}
