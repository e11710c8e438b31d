//! Datatypes: constructors, selectors, testers and `match`.

use std::sync::Arc;

use rustc_hash::FxHashMap;

use super::super::value::{Constructed, Value};
use super::step::Task;
use super::verbatim::qualified_name;
use super::{Evaluator, Open, Outcome};
use crate::smtlib::expression::children;
use crate::smtlib::script::{Command, Script};
use crate::smtlib::sort::Sort;
use crate::smtlib::symbol::Symbol;
use crate::smtlib::term::TermId;

/// The selectors of each constructor, by its datatype and its name. One that is declared in two
/// ways has none.
#[derive(Debug, Default)]
pub(super) struct Datatypes(FxHashMap<(Symbol, Symbol), Option<Vec<Symbol>>>);

impl Datatypes {
    pub(super) fn of(script: &Script) -> Self {
        let mut datatypes = Datatypes::default();
        for command in script.commands.iter().filter(|it| it.is_other("declare-datatype")) {
            if let Command::Other(text) = command {
                datatypes.read(text.as_str());
            }
        }
        datatypes
    }

    fn read(&mut self, command: &'static str) -> Option<()> {
        let [head, names, bodies] = children(command)?[..] else { return None };
        if head == "declare-datatype" {
            return self.add(names, &list_constructors(bodies)?);
        }

        let sorts = children(names)?;
        for (place, body) in children(bodies)?.into_iter().enumerate() {
            if let Some(sort) = sorts.get(place).and_then(|it| children(it)) {
                self.add(sort.first()?, &list_constructors(body)?)?;
            } else {
                // Before SMT-LIB 2.6, the first list has parameters, and a body begins with its name.
                let parts = children(body)?;
                self.add(parts.first()?, &parts[1..])?;
            }
        }
        Some(())
    }

    fn add(&mut self, datatype: &str, constructors: &[&str]) -> Option<()> {
        for constructor in constructors {
            let parts = split(constructor);
            let selectors = parts.get(1..)?.iter().map(|it| Some(name_of(split(it).first()?)));
            let selectors: Option<Vec<Symbol>> = selectors.collect();

            let key = (name_of(datatype), name_of(parts[0]));
            let known = self.0.entry(key).or_insert_with(|| selectors.clone());
            known.take_if(|earlier| Some(&*earlier) != selectors.as_ref());
        }
        Some(())
    }

    fn find_selectors(&self, sort: Sort, constructor: Symbol) -> Option<&[Symbol]> {
        self.0.get(&(sort.expression().name, constructor))?.as_deref()
    }

    fn is_constructor(&self, sort: Sort, name: Symbol) -> bool {
        self.0.contains_key(&(sort.expression().name, name))
    }

    /// The place of a selector's field in a value, which is open if another constructor has it.
    /// `None` if the name is no selector of this datatype.
    fn find_field(&self, value: &Constructed, selector: Symbol) -> Option<Result<usize, Open>> {
        let own = self.find_selectors(value.sort, value.constructor)?;
        if let Some(place) = own.iter().position(|&it| it == selector) {
            return Some(Ok(place));
        }

        let datatype = value.sort.expression().name;
        let mut all = self.0.iter().filter(|((of, _), _)| *of == datatype).flat_map(|it| it.1);
        all.any(|selectors| selectors.contains(&selector)).then_some(Err(Open::Free))
    }

    /// The value of a constructor, selector or tester with a result of this sort; `None` if the name
    /// is none of these.
    pub(super) fn apply(&self, name: Symbol, sort: Sort, outcomes: &[Outcome]) -> Option<Outcome> {
        if self.0.is_empty() {
            return None;
        }
        if self.find_selectors(sort, name).is_some_and(|it| it.len() == outcomes.len()) {
            let fields: Result<Vec<Value>, Open> = outcomes.iter().cloned().collect();
            return Some(fields.and_then(|fields| construct(sort, name, fields)));
        }

        let value = match outcomes {
            [Ok(Value::Constructed(value))] => value,
            [Err(why)] => return Some(Err(*why)),
            _ => return None,
        };
        match self.find_field(value, name) {
            Some(place) => Some(place.map(|it| value.fields[it].clone())),
            None => self.test(value, Symbol::new(name.as_str().strip_prefix("is-")?)),
        }
    }

    /// The same for `(as c S)`, `(_ is c)` and `(_ update s)`.
    pub(super) fn apply_written(
        &self,
        text: Symbol,
        sort: Sort,
        outcomes: &[Outcome],
    ) -> Option<Outcome> {
        if let Some(name) = qualified_name(text) {
            return self.is_constructor(sort, name).then(|| self.apply(name, sort, outcomes))?;
        }

        let ["_", operation, index] = children(text.as_str())?[..] else { return None };
        // Z3 also takes a constructor with its signature.
        let name = name_of(split(index).first()?);
        match (operation, outcomes) {
            ("is" | "update" | "update-field", [Err(why), ..]) => Some(Err(*why)),
            ("is", [Ok(Value::Constructed(value))]) => self.test(value, name),
            ("update" | "update-field", [Ok(Value::Constructed(value)), Ok(new)]) => {
                let mut fields = value.fields.clone();
                if let Ok(place) = self.find_field(value, name)? {
                    fields[place] = new.clone();
                }
                Some(construct(value.sort, value.constructor, fields))
            }
            _ => None,
        }
    }

    fn test(&self, value: &Constructed, constructor: Symbol) -> Option<Outcome> {
        let is_known = self.is_constructor(value.sort, constructor);
        is_known.then(|| Ok(Value::Bool(value.constructor == constructor)))
    }
}

fn construct(sort: Sort, constructor: Symbol, fields: Vec<Value>) -> Outcome {
    let value = Constructed::new(sort, constructor, fields).map_err(Open::GaveUp)?;
    Ok(Value::Constructed(Arc::new(value)))
}

/// Those of `(constructor…)` or `(par (T…) (constructor…))`.
fn list_constructors(body: &str) -> Option<Vec<&str>> {
    match children(body)? {
        parts if let ["par", _, inner] = parts[..] => children(inner),
        constructors => Some(constructors),
    }
}

/// The parts of a list, or else the one word.
fn split(text: &str) -> Vec<&str> {
    children(text).unwrap_or_else(|| vec![text])
}

fn name_of(word: &str) -> Symbol {
    Symbol::new(word.trim_matches('|'))
}

impl Evaluator<'_> {
    /// Goes on with the first case of a `match` that fits the last outcome.
    pub(super) fn choose_case(&mut self, term: TermId, place: Option<u32>) {
        let unsupported = Open::Unsupported(Symbol::new("match"));
        let value = match self.popped() {
            Ok(Value::Constructed(value)) => value,
            other => return self.found(term, place, other.and(Err(unsupported))),
        };

        let parts = self.terms().parts(term);
        for (&(pattern, _), &body) in parts.binders.iter().zip(&parts.arguments[1..]) {
            let words: Vec<Symbol> = split(pattern.as_str()).into_iter().map(name_of).collect();
            let bindings: Vec<(Symbol, Value)> = match words[..] {
                [head, ref variables @ ..] if head == value.constructor => {
                    variables.iter().copied().zip(value.fields.iter().cloned()).collect()
                }
                [variable] if !self.datatypes.is_constructor(value.sort, variable) => {
                    vec![(variable, Value::Constructed(Arc::clone(&value)))]
                }
                _ => continue,
            };

            self.scopes().open(bindings.into_iter().map(|(name, value)| (name, Ok(value))));
            return self.tasks.extend([
                Task::Keep { term, place },
                Task::CloseScope,
                Task::Visit(body),
            ]);
        }
        self.found(term, place, Err(unsupported));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::semantics::model;
    use crate::smtlib::dialect::Dialect;

    const LISTS: &str = "(declare-datatypes ((L 1) (Colour 0))
        ((par (T) ((nil) (cons (hd T) (tl (L T))))) ((red) (green)))) ; and an old form
        (declare-datatypes () ((Box empty (box (inside Real)))))
        (declare-const l (L Int))(declare-const c Colour)";
    const MODEL: &str = "((define-fun l () (L Int) ((as cons (L Int)) 7 (as nil (L Int))))
        (define-fun c () Colour green))";

    fn evaluate(term: &str) -> Outcome {
        let script = Script::read(&format!("{LISTS}(assert {term})"));
        let given = model::read(MODEL, "model", &script, Dialect::SmtLib26).expect("a model");
        Evaluator::new(&script, &given).value(script.assertions().next().expect("an assertion"))
    }

    #[test]
    fn the_laws_of_datatypes_hold() {
        for law in [
            "(= l (cons 7 (as nil (L Int))))",
            "(and (= (hd l) 7) ((_ is nil) (tl l)) (is-cons l))",
            "(distinct c red)",
            "(= (inside (box 2.0)) 2.0)",
            "(distinct empty (box 1.0) (box 2.0))",
            "(= (hd ((_ update hd) l 8)) 8)",
            "(match l ((nil false) ((cons first rest) (= first 7))))",
            "(match c ((red false) (other (= other green))))",
        ] {
            assert_eq!(evaluate(law), Ok(Value::Bool(true)), "{law}");
            assert_eq!(evaluate(&format!("(not {law})")), Ok(Value::Bool(false)), "{law}");
        }
    }

    #[test]
    fn a_selector_of_another_constructor_is_free() {
        assert_eq!(evaluate("(= (hd (tl l)) 0)"), Err(Open::Free));
    }

    #[test]
    fn a_quantifier_tries_no_made_up_value_of_a_datatype() {
        let third = "(exists ((a (Array Int Colour))) (distinct (select a 0) red green))";
        assert_eq!(evaluate(third), Err(Open::Quantifier));
    }
}
