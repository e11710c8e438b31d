//! The steps of evaluation: visiting a term, and finishing it when its arguments' outcomes are
//! there.

use super::super::apply::{Call, Connective, Rule, equal, rule};
use super::super::interpretation::{Function, Partial, name_overload};
use super::super::value::{Value, mentions_languages};
use super::connective::Progress;
use super::equality::{all_distinct, all_equal, has_twins};
use super::literal::literal;
use super::symbols::Defined;
use super::verbatim::qualified_name;
use super::{Arena, Context, Evaluator, Open, Outcome, Scopes};
use crate::smtlib::script::Definition;
use crate::smtlib::signature::{Associativity, Op};
use crate::smtlib::sort::Sort;
use crate::smtlib::symbol::Symbol;
use crate::smtlib::term::{Head, LiteralKind, TermId};

/// Arguments whose outcomes are known take no step of their own, but so many take one.
const LOOKUPS_PER_STEP: u64 = 8;

/// What is to be done. Terms are of the current context; `place` is where their outcome is kept.
#[derive(Clone, Copy, Debug)]
pub(super) enum Task {
    /// Find the term's outcome.
    Visit(TermId),
    /// The arguments' outcomes are there.
    Finish { term: TermId, place: Option<u32> },
    /// One more argument's outcome is there.
    Connect { term: TermId, place: Option<u32>, progress: Progress },
    /// Both branches' outcomes are there, but not the condition's.
    Branches { term: TermId, place: Option<u32>, why: Open },
    /// The outcomes of a `let`'s values are there.
    Bind { term: TermId, place: Option<u32> },
    /// The outcome of the term that a `match` takes apart is there.
    Match { term: TermId, place: Option<u32> },
    /// Close a scope: the outcome stays.
    CloseScope,
    /// Leave a function's body: the outcome stays.
    Return,
    /// Keep the last outcome as the term's.
    Keep { term: TermId, place: Option<u32> },
}

impl Evaluator<'_> {
    pub(super) fn step(&mut self, task: Task) {
        match task {
            Task::Visit(term) => self.visit(term),
            Task::Finish { term, place } => self.finish(term, place),
            Task::Connect { term, place, progress } => self.connect(term, place, progress),
            Task::Branches { term, place, why } => {
                let (second, first) = (self.popped(), self.popped());
                let agree = matches!(
                    (&first, &second),
                    (Ok(a), Ok(b)) if equal(a, b, &self.work) == Ok(true)
                );
                self.found(term, place, if agree { first } else { Err(why) });
            }
            Task::Bind { term, place } => {
                let terms = self.terms();
                let binders = terms.parts(term).binders;
                let values = self.outcomes.split_off(self.outcomes.len() - binders.len());
                self.scopes().open(binders.iter().map(|&(name, _)| name).zip(values));
                self.tasks.extend([Task::Keep { term, place }, Task::CloseScope]);
                self.tasks.extend(terms.arguments(term).last().map(|&body| Task::Visit(body)));
            }
            Task::Match { term, place } => self.choose_case(term, place),
            Task::CloseScope => self.scopes().close(),
            Task::Return => drop(self.contexts.pop()),
            Task::Keep { term, place } => {
                let outcome = self.popped();
                self.found(term, place, outcome);
            }
        }
    }

    /// Hands an outcome to the task that waits for it, and keeps it.
    pub(super) fn found(&mut self, term: TermId, place: Option<u32>, outcome: Outcome) {
        self.keep(term, place, &outcome);
        self.hand_over(outcome);
    }

    fn hand_over(&mut self, outcome: Outcome) {
        let paid = outcome.as_ref().map_or(Ok(()), |value| self.work.pay_for_copy(value));
        self.outcomes.push(paid.and(outcome));
    }

    fn visit(&mut self, term: TermId) {
        let terms = self.terms();
        let head = terms.head(term);
        if let Head::Bound(name) = head {
            let outcome =
                self.context().scopes.get(name).cloned().unwrap_or(Err(Open::Silent(name)));
            return self.hand_over(outcome);
        }
        let place = self.place(term);
        if let Some(outcome) = self.kept(term, place) {
            return self.hand_over(outcome);
        }
        let arguments = terms.arguments(term);
        if let Err(why) = self.work.take_steps(1 + arguments.len() as u64 / LOOKUPS_PER_STEP) {
            return self.outcomes.push(Err(why));
        }
        let unsupported = |name: &str| Err(Open::Unsupported(Symbol::new(name)));
        let outcome = match head {
            Head::Literal(kind) => {
                let text = terms.text(term);
                let is_decimal = matches!(kind, LiteralKind::Numeral | LiteralKind::Decimal);
                let paid =
                    self.work.pay_for_decimal(if is_decimal { text.len() as u64 } else { 0 });
                paid.and_then(|()| literal(kind, text, terms.sort(term)))
            }
            Head::Constant(name) => return self.symbol(name, term, place),
            Head::Operator(op) => match rule(op) {
                Rule::Connective(it) => return self.begin_connective(it, term, place),
                Rule::Equal if arguments.iter().all(|&each| each == arguments[0]) => {
                    Ok(Value::Bool(true))
                }
                Rule::Distinct if has_twins(arguments) => Ok(Value::Bool(false)),
                Rule::Unsupported => unsupported(op.name()),
                _ => return self.visit_first(arguments, Task::Finish { term, place }),
            },
            Head::Function(_) | Head::Verbatim(_) => {
                return self.visit_first(arguments, Task::Finish { term, place });
            }
            Head::Let => {
                let values = &arguments[..arguments.len().saturating_sub(1)];
                return self.visit_first(values, Task::Bind { term, place });
            }
            Head::Annotation(_) => return self.visit_first(arguments, Task::Keep { term, place }),
            Head::Forall | Head::Exists => self.quantifier(term),
            Head::Match => return self.visit_first(&arguments[..1], Task::Match { term, place }),
            Head::Binder(name) => Err(Open::Unsupported(name)),
            Head::Application => unsupported("a term that is applied"),
            Head::Bound(_) => return,
        };
        self.found(term, place, outcome);
    }

    fn visit_first(&mut self, terms: &[TermId], then: Task) {
        self.tasks.push(then);
        self.tasks.extend(terms.iter().rev().copied().map(Task::Visit));
    }

    fn begin_connective(&mut self, connective: Connective, term: TermId, place: Option<u32>) {
        let arguments = self.terms().arguments(term);
        match arguments.first() {
            Some(&first) if connective != Connective::Ite || arguments.len() == 3 => {
                let progress = Progress::begun(connective);
                self.tasks.extend([Task::Connect { term, place, progress }, Task::Visit(first)]);
            }
            _ => self.found(term, place, Err(Open::Unsupported(Symbol::new("ite")))),
        }
    }

    /// Finishes an application whose arguments' outcomes are the last ones.
    fn finish(&mut self, term: TermId, place: Option<u32>) {
        let terms = self.terms();
        let arguments = terms.arguments(term);
        let outcomes = self.outcomes.split_off(self.outcomes.len() - arguments.len());
        match terms.head(term) {
            Head::Operator(op) => {
                let outcome = match rule(op) {
                    Rule::Equal => match all_equal(arguments, &outcomes, &self.work) {
                        Err(Open::Unsupported(_)) if self.any_arrays_differ(arguments) => {
                            Ok(Value::Bool(false))
                        }
                        outcome => outcome,
                    },
                    Rule::Distinct => match all_distinct(&outcomes, &self.work) {
                        Err(Open::Unsupported(_)) if self.all_arrays_differ(arguments) => {
                            Ok(Value::Bool(true))
                        }
                        outcome => outcome,
                    },
                    _ if op.name() == "select"
                        && matches!(outcomes[..], [Err(Open::Unsupported(_)), Ok(_)]) =>
                    {
                        self.selected(arguments[0], outcomes)
                    }
                    rule => outcomes
                        .into_iter()
                        .collect::<Result<Vec<Value>, Open>>()
                        .and_then(|values| self.strict(rule, op, terms.indices(term), &values))
                        .and_then(|value| self.with_room(value)),
                };
                self.found(term, place, outcome);
            }
            Head::Function(name) => {
                self.call(name, &terms.list_sorts(arguments), outcomes, term, place);
            }
            Head::Verbatim(text) => {
                if let Some(name) = qualified_name(text)
                    && self.symbols.is_overloaded(name)
                {
                    let sorts = terms.list_sorts(arguments);
                    // Definitions are not told apart by their results.
                    if matches!(self.symbols.defined(name, &sorts), Defined::Not) {
                        return self.call(name, &sorts, outcomes, term, place);
                    }
                }

                let sort = terms.sort(term);
                let of_datatype = self.datatypes.apply_written(text, sort, &outcomes);
                let outcome = of_datatype.unwrap_or_else(|| self.verbatim(text, sort, outcomes));
                self.found(term, place, outcome);
            }
            _ => self.outcomes.push(Err(Open::GaveUp("a term without arguments"))),
        }
    }

    fn strict(&mut self, rule: Rule, op: Op, indices: &[u32], arguments: &[Value]) -> Outcome {
        let is_left_associative = op.signature().associativity == Some(Associativity::LeftAssoc);
        match arguments {
            // Two numbers at a time, because the cost depends on the result so far.
            [first, rest @ ..] if first.is_number() && is_left_associative && rest.len() > 1 => {
                rest.iter().try_fold(first.clone(), |left, right| {
                    self.apply(rule, op, indices, &[left, right.clone()])
                })
            }
            _ => self.apply(rule, op, indices, arguments),
        }
    }

    fn apply(&mut self, rule: Rule, op: Op, indices: &[u32], arguments: &[Value]) -> Outcome {
        self.work.pay_for_operator(op.name(), arguments)?;

        let call = Call { op, indices, arguments, work: &self.work };
        let value = match (rule, arguments) {
            (Rule::Strict(apply), _) => apply(&call)?,
            (Rule::Partial(partial, apply), [_, _]) => match apply(&call) {
                Err(Open::Free) => self.at_free_point(partial, arguments)?,
                outcome => outcome?,
            },
            _ => return Err(call.unsupported()),
        };

        self.work.pay_for_reading([&value])?;
        Ok(value)
    }

    /// What the interpretation makes of a partial operation where the standard leaves it free.
    fn at_free_point(&mut self, partial: Partial, pair: &[Value]) -> Outcome {
        match self.interpretation.free(partial) {
            None => Err(Open::Free),
            Some(Function::Table { entries, default }) => {
                entries.get(pair).or(default.as_ref()).cloned().ok_or(Open::Free)
            }
            // It is said of one sort of sequences alone.
            Some(Function::Body { parameters, .. })
                if parameters
                    .iter()
                    .zip(pair)
                    .any(|(parameter, value)| parameter.1 != value.sort()) =>
            {
                Err(Open::Free)
            }
            Some(Function::Body { parameters, body }) => {
                // Old models give it as a function of the dividend alone.
                let values =
                    parameters.iter().map(|&(name, _)| name).zip(pair.iter().cloned().map(Ok));
                self.instance(*body, values)
            }
        }
    }

    /// The outcome of a term of the interpretation's arena with these variables bound.
    pub(super) fn instance(
        &mut self,
        body: TermId,
        bindings: impl Iterator<Item = (Symbol, Outcome)>,
    ) -> Outcome {
        self.in_model(|it| {
            it.scopes().open(bindings);
            it.run(body)
        })
    }

    /// A symbol without arguments.
    fn symbol(&mut self, name: Symbol, term: TermId, place: Option<u32>) {
        // A name that the script gives to a term means that term, whatever an interpretation says
        // of it.
        if !self.symbols.is_declared(name)
            && let Some(named) = self.symbols.named(name)
        {
            return self.enter(Arena::Script, &[], named, Vec::new(), term, place);
        }
        if let Some(value) = self.interpretation.value(name)
            && !self.symbols.is_overloaded(name)
            && matches!(self.symbols.defined(name, &[]), Defined::Not)
        {
            let expected = self.terms().sort(term);
            let fits = expected == Sort::UNKNOWN || value.sort() == expected;
            let outcome = if fits { Ok(value.clone()) } else { Err(Open::Silent(name)) };
            return self.found(term, place, outcome);
        }
        self.call(name, &[], Vec::new(), term, place);
    }

    /// A symbol applied to arguments: by the script's definition, by the interpretation, or by a
    /// term's name.
    fn call(
        &mut self,
        name: Symbol,
        sorts: &[Sort],
        outcomes: Vec<Outcome>,
        term: TermId,
        place: Option<u32>,
    ) {
        let expected = self.terms().sort(term);
        match self.symbols.defined(name, sorts) {
            // The term is of a declaration that differs from the definition only in its result.
            Defined::Once(it) if it.sort != expected && self.symbols.is_declared(name) => {
                return self.found(term, place, Err(Open::Unsupported(name)));
            }
            Defined::Once(Definition { parameters, body, .. }) => {
                return self.enter(Arena::Script, parameters, *body, outcomes, term, place);
            }
            Defined::Ambiguously => return self.found(term, place, Err(Open::Unsupported(name))),
            Defined::Not => {}
        }

        // Z3's models define a selector on the values of other constructors.
        let of_datatype = self.datatypes.apply(name, expected, &outcomes);
        if let Some(outcome) = of_datatype.filter(|_| !self.symbols.is_declared(name))
            && (outcome != Err(Open::Free)
                || outcomes[0].is_err()
                || !self.is_modelled(name, sorts))
        {
            return self.found(term, place, outcome);
        }

        let is_overloaded = self.symbols.is_overloaded(name);
        let key = if is_overloaded { name_overload(name, sorts, expected) } else { name };
        match self.interpretation.function(key) {
            Some(Function::Body { parameters, body }) if parameters.len() == outcomes.len() => {
                self.enter(Arena::Model, parameters, *body, outcomes, term, place);
            }
            Some(Function::Table { entries, default }) => {
                let outcome = outcomes.into_iter().collect::<Result<Vec<Value>, Open>>().and_then(
                    |arguments| {
                        self.work.pay_for_reading(&arguments)?;
                        let told_apart =
                            !arguments.iter().any(|argument| mentions_languages(argument.sort()));
                        let value =
                            entries.get(&arguments).or(default.as_ref().filter(|_| told_apart));
                        let fits =
                            |value: &&Value| expected == Sort::UNKNOWN || value.sort() == expected;
                        value.filter(fits).cloned().ok_or(Open::Silent(name))
                    },
                );
                self.found(term, place, outcome);
            }
            _ => match self.symbols.named(name).filter(|_| outcomes.is_empty()) {
                Some(named) => self.enter(Arena::Script, &[], named, outcomes, term, place),
                None => self.found(term, place, Err(Open::Silent(name))),
            },
        }
    }

    /// Whether the interpretation defines a function with parameters of these sorts.
    fn is_modelled(&self, name: Symbol, sorts: &[Sort]) -> bool {
        matches!(self.interpretation.function(name), Some(Function::Body { parameters, .. })
            if parameters.iter().map(|(_, sort)| sort).eq(sorts))
    }

    /// Goes on with the body of a function. Its arguments may be open: perhaps the body does not
    /// need them.
    fn enter(
        &mut self,
        arena: Arena,
        parameters: &[(Symbol, Sort)],
        body: TermId,
        outcomes: Vec<Outcome>,
        term: TermId,
        place: Option<u32>,
    ) {
        if self.contexts.len() >= self.limits.calls {
            return self.found(term, place, Err(Open::GaveUp("calls that nest deeply")));
        }
        self.tasks.extend([Task::Keep { term, place }, Task::Return, Task::Visit(body)]);
        let mut scopes = Scopes::default();
        if !parameters.is_empty() {
            scopes.open(parameters.iter().map(|&(name, _)| name).zip(outcomes));
        }
        self.contexts.push(Context { arena, scopes });
    }
}

#[cfg(test)]
mod tests {
    use super::super::tests::{evaluate_assertions, under};
    use super::*;
    use crate::semantics::interpretation::Interpretation;
    use crate::smtlib::script::Script;
    use crate::smtlib::signature::table;

    #[test]
    fn an_operator_that_lacks_an_argument_has_no_value() {
        let mut script = Script::read("(assert true)");
        let one = script.terms.numeral(1);
        for (name, sorts) in
            [("ite", vec![Sort::BOOL, Sort::INT, Sort::INT]), ("div", vec![Sort::INT, Sort::INT])]
        {
            let (op, sort) = table().resolve(name, &[], &sorts).unwrap();
            let term = script.terms.apply(op, &[one, one][..sorts.len() - 1], sort);
            let outcome = Evaluator::new(&script, &Interpretation::new()).value(term);
            assert_eq!(outcome, Err(Open::Unsupported(Symbol::new(name))));
        }
    }

    #[test]
    fn what_does_not_fit_a_declaration_says_nothing_of_the_symbol() {
        let (x, f) = (Symbol::new("x"), Symbol::new("f"));
        let text =
            "(declare-fun x () Int)(declare-fun f (Int) Int)(assert (= (f 1) 1))(assert (= x 1))";
        let script = Script::read(text);
        let mut interpretation = Interpretation::new();
        interpretation.set(x, Value::string("a"));
        interpretation.set_at(f, vec![Value::int(1)], Value::string("a"));
        let outcomes = evaluate_assertions(&script, &interpretation);
        assert_eq!(outcomes, [Err(Open::Silent(f)), Err(Open::Silent(x))]);
        assert_eq!(under(text, "(define-fun f ((i Int) (j Int)) Int 1)"), Err(Open::Silent(f)));
    }
}
