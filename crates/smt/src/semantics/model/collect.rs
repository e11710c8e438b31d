//! What a model that was parsed says: its definitions, elements and values as an interpretation.

use rustc_hash::FxHashMap;

use super::super::evaluate::Evaluator;
use super::super::evaluate::symbols::Symbols;
use super::super::interpretation::{Function, Interpretation, Partial, name_overload};
use super::super::value::Value;
use crate::smtlib::script::{Command, Definition, Script};
use crate::smtlib::signature::table;
use crate::smtlib::sort::Sort;
use crate::smtlib::symbol::Symbol;
use crate::smtlib::term::{Head, TermId, Terms};

/// What the commands after the first `preamble` ones say.
pub(super) fn interpretation(
    parsed: Script,
    preamble: usize,
    elements: &[(Symbol, Sort)],
    script: &Script,
) -> Interpretation {
    let Script { mut commands, mut terms } = parsed;
    predicates_of_bits(&mut commands, &mut terms, script);
    let symbols = Symbols::of(script);
    let mut values = Vec::new();
    let mut found = Interpretation::over(terms);
    for &(name, sort) in elements {
        found.set(name, Value::Abstract(sort, name));
    }
    for command in commands.into_iter().skip(preamble) {
        match command {
            Command::Declare(declared) if declared.parameters.is_empty() => {
                found.add_element(declared.sort, declared.name);
            }
            Command::GetValue(pair) => values.extend(<[TermId; 2]>::try_from(pair)),
            _ => {
                for definition in command.definitions() {
                    define(&mut found, definition.clone(), &symbols);
                }
            }
        }
    }
    evaluate_constants(&mut found, script);
    set_values(&mut found, &values, script);
    found
}

/// Boolector's predicates are functions to vectors of one bit: what the script declares as `Bool`
/// is whether that bit is 1.
fn predicates_of_bits(commands: &mut [Command], terms: &mut Terms, script: &Script) {
    let bit = Sort::bit_vec(1);
    let is_predicate = |name: Symbol| {
        script
            .declarations()
            .any(|each| each.name == name && each.sort == Sort::BOOL && !each.parameters.is_empty())
    };
    for command in commands {
        if let Command::Define(definition) = command
            && terms.sort(definition.body) == bit
            && is_predicate(definition.name)
            && let Ok((equals, sort)) = table().resolve("=", &[], &[bit, bit])
        {
            let one = Value::bits(1, 1).term(terms);
            definition.body = terms.apply(equals, &[definition.body, one], sort);
            definition.sort = sort;
        }
    }
}

fn define(found: &mut Interpretation, definition: Definition, symbols: &Symbols<'_>) {
    let Definition { mut name, parameters, sort, body } = definition;
    if symbols.is_overloaded(name) {
        let sorts: Vec<Sort> = parameters.iter().map(|&(_, sort)| sort).collect();
        name = name_overload(name, &sorts, sort);
    }

    match Partial::named(name.as_str()) {
        Some(partial) => found.set_free(partial, Function::Body { parameters, body }),
        None => found.set_function(name, Function::Body { parameters, body }),
    }
}

/// Turns constants that are given as terms into values, where these terms have values. A value of
/// another sort than the script declares says nothing.
fn evaluate_constants(found: &mut Interpretation, script: &Script) {
    let declared: FxHashMap<Symbol, Sort> = script
        .declarations()
        .filter(|each| each.parameters.is_empty())
        .map(|each| (each.name, each.sort))
        .collect();
    let functions = found.functions();
    let mut evaluator = Evaluator::new(script, found);
    let mut values = Vec::new();
    for &(name, function) in &functions {
        if let Function::Body { parameters, body } = function
            && parameters.is_empty()
        {
            values.push((name, evaluator.model_value(*body)));
        }
    }
    // Boolector's arrays: functions of the index.
    for &(name, function) in &functions {
        let is_unary =
            matches!(function, Function::Body { parameters, .. } if parameters.len() == 1);
        if is_unary && declared.contains_key(&name) {
            values.push((name, evaluator.model_array(name)));
        }
    }

    for (name, value) in values {
        let Ok(value) = value else { continue };
        let sort = declared.get(&name).copied();
        let value = sort.map_or(value.clone(), |sort| converted(value, sort));
        if sort.is_some_and(|sort| sort != value.sort()) {
            found.forget_function(name);
        } else {
            found.set(name, value);
        }
    }
}

/// Takes over what `get-value` says of constants, and of functions at some arguments. A value of
/// another sort says nothing.
fn set_values(found: &mut Interpretation, pairs: &[[TermId; 2]], script: &Script) {
    let mut said = Vec::new();
    let mut evaluator = Evaluator::new(script, found);
    for &[term, value] in pairs {
        let Ok(value) = evaluator.model_value(value) else { continue };
        let terms = evaluator.model_terms();
        let value = converted(value, terms.sort(term));
        if value.sort() != terms.sort(term) && terms.sort(term) != Sort::UNKNOWN {
            continue;
        }
        match terms.head(term) {
            Head::Constant(name) => said.push((name, Vec::new(), value)),
            Head::Function(name) => {
                let arguments = terms.arguments(term).iter().map(|&it| evaluator.model_value(it));
                if let Ok(arguments) = arguments.collect() {
                    said.push((name, arguments, value));
                }
            }
            _ => {}
        }
    }
    for (name, arguments, value) in said {
        if arguments.is_empty() {
            found.set(name, value);
        } else {
            found.set_at(name, arguments, value);
        }
    }
}

/// An integer that is the value of a term of sort real, as a real.
fn converted(value: Value, sort: Sort) -> Value {
    match value {
        Value::Int(value) if sort == Sort::REAL => Value::Real(value.into()),
        value => value,
    }
}

#[cfg(test)]
mod tests {
    use super::super::read;
    use super::super::tests::held;
    use super::*;
    use crate::smtlib::dialect::Dialect;

    #[test]
    fn a_value_of_another_sort_is_passed_over() {
        let script = Script::read("(declare-fun f (Int) Int)(declare-const x Int)");
        assert!(
            read("((f 5) (x true))", "model", &script, Dialect::SmtLib26)
                .unwrap()
                .values()
                .is_empty()
        );
    }

    #[test]
    fn each_overload_has_its_own_value() {
        let text = "(declare-const c Int)(declare-const c Real)(declare-fun f (Int) Int)\
                    (declare-fun f (Int) Bool)(declare-fun f (Real) Int)\
                    (assert (= (as c Int) 1))(assert (= (as c Real) 2.0))\
                    (assert ((as f Bool) ((as f Int) 0)))(assert (= (f 0.5) 7))";
        let model = "((define-fun c () Real 2.0)(define-fun c () Int 1)\
                     (define-fun f ((i Int)) Bool (= i 3))(define-fun f ((i Int)) Int 3)\
                     (define-fun f ((r Real)) Int 7))";
        assert_eq!(held(text, model), vec![Ok(Value::Bool(true)); 4]);
    }

    #[test]
    fn functions_stay_functions_of_their_sorts() {
        let text = "(declare-sort A 0)(declare-fun f (Int) (_ BitVec 1))(declare-fun g (Int) Int)\
                    (assert (= (f 0) #b1))(assert (= (g 2) 7))";
        let model = "((declare-fun h (A) A)(define-fun f ((i Int)) (_ BitVec 1) #b1)\
                     (define-fun-rec g ((i Int)) Int (ite (= i 0) 7 (g (- i 1)))))";
        let script = Script::read(text);
        let found = read(model, "model", &script, Dialect::SmtLib26).unwrap();
        assert!(found.values().is_empty(), "none of them is a constant or an element");
        assert_eq!(held(text, model), vec![Ok(Value::Bool(true)); 2]);
    }
}
