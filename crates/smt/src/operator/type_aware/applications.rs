//! What makes a term of a sort: the operators of the table at the sorts of a seed, and the seed's
//! own functions.

use std::rc::Rc;

use rustc_hash::{FxHashMap, FxHashSet};

use super::expressions::Expressions;
use crate::smtlib::fragment::Fragment;
use crate::smtlib::operator_set::OperatorSet;
use crate::smtlib::script::{Command, Script};
use crate::smtlib::signature::{Op, table};
use crate::smtlib::sort::Sort;
use crate::smtlib::term::Head;

/// The first sorts of a seed at which operators such as `=` are instantiated, beside the sort that
/// is wanted. An operator with two sort variables has the square of it as instances.
const MOST_SORTS: usize = 64;

/// An operator or function at ground sorts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Application {
    pub(super) head: Head,
    /// The index vectors that it may have: one empty vector if it takes no indices.
    pub(super) indices: Vec<Vec<u32>>,
    /// The sorts of the arguments, in the number in which the signature is written.
    pub(super) parameters: Vec<Sort>,
    /// The sort of a further argument, where the operator takes any number of them to the same
    /// result.
    pub(super) further: Option<Sort>,
}

/// All ways to make a term of one sort: for each operator, its instances.
pub(super) type Ways = Rc<[Vec<Rc<Application>>]>;

/// The operators by the sort that they make, found when they are first asked for.
#[derive(Clone, Debug)]
pub(super) struct Applications<'a> {
    /// The operators that are made; all if `None`, and the functions of the seed only then.
    only: Option<&'a OperatorSet>,
    functions: Vec<(Application, Sort)>,
    of_sort: FxHashMap<Sort, Ways>,
}

impl<'a> Applications<'a> {
    /// Those of a seed, with its functions: declared ones, and whatever is applied in the
    /// assertions (constructors, selectors and testers of datatypes among them).
    pub(super) fn of(script: &Script, only: Option<&'a OperatorSet>) -> Self {
        let mut functions: Vec<(Application, Sort)> = Vec::new();
        let mut known = FxHashSet::default();
        let mut add = |head: Head, parameters: Vec<Sort>, sort: Sort| {
            let is_sorted = sort != Sort::UNKNOWN && !parameters.contains(&Sort::UNKNOWN);
            if is_sorted && !parameters.is_empty() && known.insert((head, parameters.clone(), sort))
            {
                let indices = vec![Vec::new()];
                functions.push((Application { head, indices, parameters, further: None }, sort));
            }
        };
        let plain = script.commands.iter().filter(|it| !matches!(it, Command::DefineRecursive(_)));
        for (name, parameters, sort) in plain.flat_map(Command::signatures) {
            add(Head::Function(name), parameters, sort);
        }
        for term in script.terms.subterms(script.assertions()) {
            let parts = script.terms.parts(term);
            if matches!(parts.head, Head::Function(_) | Head::Verbatim(_))
                && takes_any_term(parts.head)
            {
                add(parts.head, script.terms.list_sorts(parts.arguments), parts.sort);
            }
        }
        Applications { only, functions, of_sort: FxHashMap::default() }
    }

    /// The ways to make a term of `sort` from expressions of the seed with what `fragment` admits.
    /// An operator of which some argument's sort no expression has is none: drawing it could only
    /// fail.
    pub(super) fn making(
        &mut self,
        sort: Sort,
        expressions: &Expressions,
        fragment: &Fragment,
    ) -> Ways {
        if let Some(known) = self.of_sort.get(&sort) {
            return known.clone();
        }
        let mut ways: Vec<Vec<Rc<Application>>> = Vec::new();
        let mut add = |application: Application| {
            if !application.parameters.iter().all(|&it| expressions.has(it)) {
                return;
            }
            match ways.last_mut() {
                Some(same) if same[0].head == application.head => same.push(application.into()),
                _ => ways.push(vec![application.into()]),
            }
        };
        let mut sorts: Vec<Sort> = expressions.sorts().iter().copied().take(MOST_SORTS).collect();
        if expressions.has(sort) && !sorts.contains(&sort) {
            sorts.push(sort);
        }
        for instance in table().instances(sort, &sorts) {
            // Values are no replacements: the paper's operators take arguments.
            let is_wanted = self.only.is_none_or(|only| only.contains(instance.op));
            let is_admitted = is_wanted
                && !instance.parameters.is_empty()
                && fragment.operators.contains(instance.op);
            if is_admitted && !is_read_as_another(instance.op, &instance.parameters) {
                let further = instance.further();
                let head = Head::Operator(instance.op);
                add(Application {
                    head,
                    indices: instance.indices,
                    parameters: instance.parameters,
                    further,
                });
            }
        }
        if fragment.functions && self.only.is_none() {
            self.functions
                .iter()
                .filter(|(_, result)| *result == sort)
                .for_each(|(each, _)| add(each.clone()));
        }
        let ways: Ways = ways.into();
        self.of_sort.insert(sort, ways.clone());
        ways
    }
}

/// Whether the parser takes `op` at these sorts for another operator of the same name. A curried
/// function fits both signatures of `@`, and a mutant must be read again as what it is.
fn is_read_as_another(op: Op, parameters: &[Sort]) -> bool {
    table().resolve(op.name(), &[], parameters).is_ok_and(|(read, _)| read != op)
}

/// Whether any term of the sort may be an argument. Not so for constant arrays, whose element must
/// be a value.
pub(super) fn takes_any_term(head: Head) -> bool {
    !matches!(head, Head::Verbatim(name) if name.as_str().starts_with("(as const"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_curried_function_is_applied_with_one_signature_of_the_two_that_fit() {
        let text = "(declare-const f (-> Int Int Int)) (assert (= (@ f 0) (@ f 1)))";
        let script = Script::read(text);
        let terms = &script.terms;
        let applied = terms
            .parts(terms.parts(script.assertions().next().expect("an assertion")).arguments[0]);
        let sorts: Vec<Sort> = applied.arguments.iter().map(|&it| terms.sort(it)).collect();
        let mut fitting = table().instances(applied.sort, &[sorts[0], sorts[1], applied.sort]);
        fitting.retain(|each| each.op.name() == "@" && each.parameters == sorts);
        assert_eq!(fitting.len(), 2);
        fitting.retain(|each| !is_read_as_another(each.op, &each.parameters));
        assert_eq!(
            fitting.iter().map(|each| Head::Operator(each.op)).collect::<Vec<_>>(),
            [applied.head]
        );
    }
}
