//! Draws what a script is made of: its topics and their operators, and the sorts and functions that
//! it declares or defines.

use super::construct::Construct;
use super::draft::{Draft, Rule};
use super::vocabulary::Use;
use crate::smtlib::sort::Sort;
use crate::smtlib::symbol::Symbol;

/// The first constructor of a datatype, which has no arguments.
const EMPTY: &str = "c0";

/// How the first parameter of a recursive function, `q0`, gets smaller.
struct Descent {
    sort: Sort,
    /// Whether it is the smallest.
    end: String,
    next: String,
}

impl Draft<'_> {
    pub(super) fn draw_rules(&mut self) {
        self.declare_sort();
        for _ in 0..if self.chance(0.25) { 2 } else { 1 } {
            let Some(topic) = self.topic() else { continue };
            self.add_sort(topic);
            // Without a product or quotient, a script of a nonlinear logic would be one of the
            // linear logic.
            if self.vocabulary.is_limited && !self.has(Construct::Linear) {
                self.add_operator(topic, |it| it.linear);
            }
            let needs_function = self.size > 3;
            self.add_operator(topic, |it| {
                let fits = !needs_function || it.result.ground() != Some(Sort::BOOL);
                fits && !it.parameters.is_empty()
            });
            for _ in 0..self.between(0, 3 + self.size / 12) {
                self.add_operator(topic, |_| true);
            }
        }
        let selector = if self.has(Construct::Datatype) { self.declare_datatype() } else { None };
        // The first operators have brought in further sorts.
        for _ in 0..self.between(0, 2) {
            let sort = self.one_of(&self.sorts.clone());
            sort.map(|sort| self.add_operator(sort, |_| true));
        }
        if let Some(sort) = self.sort_with(Use::Variables).filter(|_| self.chance(0.15)) {
            self.add_rule(Rule::function("ite".to_owned(), vec![Sort::BOOL, sort, sort], sort));
        }
        if self.has(Construct::Functions) {
            (0..self.between(1, 2)).for_each(|_| self.declare_function());
        }
        for (place, sort) in self.sorts.clone().into_iter().enumerate() {
            if place == 0 || self.rules.iter().any(|rule| rule.result == sort) {
                (0..self.between(1, 2)).for_each(|_| self.add_predicate(sort));
            }
        }
        if self.has(Construct::Definition) {
            self.define_function();
        }
        if self.has(Construct::Recursion) {
            self.define_recursion(selector);
        }
    }

    pub(super) fn declare_sort(&mut self) {
        if self.has(Construct::DeclaredSort) {
            self.declarations.push("(declare-sort U 0)".to_owned());
            self.add_own_sort("U");
        }
    }

    fn add_own_sort(&mut self, name: &str) -> Sort {
        let sort = Sort::named(Symbol::new(name));
        self.own_sorts.push(sort);
        self.add_sort(sort);
        sort
    }

    /// Returns a selector that gives the datatype again, if it has one.
    fn declare_datatype(&mut self) -> Option<Rule> {
        let elements: Vec<Sort> = (0..2).filter_map(|_| self.element()).collect();
        let sort = self.add_own_sort("D");
        let (mut constructors, mut recursive) = (vec![format!("({EMPTY})")], None);
        self.add_rule(Rule::function(EMPTY.to_owned(), Vec::new(), sort));
        for number in 1..=self.between(1, 2) {
            let (mut fields, mut parameters) = (Vec::new(), Vec::new());
            for place in 0..self.between(1, 3) {
                let field = self
                    .one_of(&elements)
                    .filter(|_| place == 0 || self.chance(0.3))
                    .unwrap_or(sort);
                let selector = Rule::function(format!("s{number}{place}"), vec![sort], field);
                fields.push(format!("({} {field})", selector.head));
                parameters.push(field);
                recursive = recursive.or_else(|| (field == sort).then(|| selector.clone()));
                self.add_rule(selector);
            }
            constructors.push(format!("(c{number} {})", fields.join(" ")));
            self.add_rule(Rule::function(format!("c{number}"), parameters, sort));
        }
        self.add_rule(Rule::function("(_ is c1)".to_owned(), vec![sort], Sort::BOOL));
        self.declarations
            .push(format!("(declare-datatypes ((D 0)) (({})))", constructors.join(" ")));
        recursive
    }

    /// A function from and to sorts that the script has.
    fn prototype(&mut self, name: String) -> Rule {
        let mut sorts: Vec<Sort> = (0..self.between(2, 3))
            .map(|_| self.sort_with(Use::Variables).unwrap_or(Sort::BOOL))
            .collect();
        let result = sorts.pop().filter(|_| self.chance(0.75)).unwrap_or(Sort::BOOL);
        Rule::function(name, sorts, result)
    }

    fn declare_function(&mut self) {
        let function = self.prototype(format!("f{}", self.functions.len()));
        self.declare(&function);
        self.functions.push(function.clone());
        self.add_rule(function);
    }

    pub(super) fn declare(&mut self, Rule { head, parameters, result, .. }: &Rule) {
        let parameters: Vec<String> = parameters.iter().map(Sort::to_string).collect();
        self.declarations.push(format!("(declare-fun {head} ({}) {result})", parameters.join(" ")));
    }

    fn define_function(&mut self) {
        let function = self.prototype("g".to_owned());
        let (list, size) = (self.bind(&function.parameters), self.between(1, 3));
        let body = self.term(function.result, size);
        self.scope.clear();
        self.declarations.push(format!("(define-fun g {list} {} {body})", function.result));
        self.add_rule(function);
    }

    /// One or two functions that call themselves or each other. Most count down or follow a
    /// `selector`; the others may never end.
    fn define_recursion(&mut self, selector: Option<Rule>) {
        let counts = self.vocabulary.kind_of(Sort::INT).is_some() && self.chance(0.6);
        let descent = match selector {
            Some(Rule { head, result, .. }) => Some(Descent {
                sort: result,
                end: format!("((_ is {EMPTY}) q0)"),
                next: format!("({head} q0)"),
            }),
            None => counts.then(|| Descent {
                sort: Sort::INT,
                end: "(<= q0 0)".into(),
                next: "(- q0 1)".into(),
            }),
        };
        let mut function = self.prototype(String::new());
        if let Some(descent) = &descent {
            function.parameters[0] = descent.sort;
        }
        let names = if self.chance(0.2) { &["r0", "r1"][..] } else { &["r0"] };
        let (mut prototypes, mut bodies) = (Vec::new(), Vec::new());
        for name in names {
            prototypes.push(format!(
                "({name} {} {})",
                self.bind(&function.parameters),
                function.result
            ));
            let callee =
                Rule { head: self.one_of(names).unwrap_or(name).to_string(), ..function.clone() };
            bodies.push(self.recursive_body(&callee, descent.as_ref()));
            self.scope.clear();
        }
        self.declarations.push(format!(
            "(define-funs-rec ({}) ({}))",
            prototypes.join(" "),
            bodies.join(" ")
        ));
        // Twice, because a definition that no assertion uses tests little.
        for _ in 0..2 {
            self.add_rule(Rule { head: names[0].to_owned(), ..function.clone() });
        }
        self.add_predicate(function.result);
    }

    fn recursive_body(&mut self, callee: &Rule, descent: Option<&Descent>) -> String {
        let mut arguments: Vec<String> =
            callee.parameters.iter().map(|&sort| self.small_term(sort)).collect();
        let end = match descent {
            Some(Descent { end, next, .. }) => {
                next.clone_into(&mut arguments[0]);
                Some(end.clone())
            }
            None => self.chance(0.7).then(|| self.formula(2)),
        };
        let (base, call, size) =
            (self.small_term(callee.result), callee.applied(&arguments), self.between(1, 3));
        self.scope.extend(std::iter::repeat_n((call.clone(), callee.result), 2));
        let step = (0..4)
            .map(|_| self.term(callee.result, size))
            .find(|it| it.contains(&call))
            .unwrap_or(call);
        end.map_or_else(|| step.clone(), |end| format!("(ite {end} {base} {step})"))
    }

    pub(super) fn small_term(&mut self, sort: Sort) -> String {
        let size = self.between(0, 1);
        self.term(sort, size)
    }
}
