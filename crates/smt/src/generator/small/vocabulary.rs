//! What small scripts of a logic are made of: a few sorts, their literals, and the signature
//! table's operators on them.

use crate::semantics::value::Value;
use crate::smtlib::fragment::Fragment;
use crate::smtlib::signature::{Op, table};
use crate::smtlib::sort::Sort;
use crate::smtlib::symbol::Symbol;
use crate::smtlib::term::{TermId, Terms};

/// Operators that are another one with its arguments exchanged, or negated.
const MIRRORED: [&str; 3] = ["distinct", ">", ">="];
/// Literals of a sort that are taken from the table, such as rounding modes.
const MOST_CONSTANTS: usize = 3;

/// The place of `Bool` among the sorts.
pub(super) const BOOL: usize = 0;

/// A sort, and the terms of it that have no arguments or count as having none.
#[derive(Debug)]
pub(super) struct SortLeaves {
    pub(super) sort: Sort,
    pub(super) has_variables: bool,
    /// Whether a script must declare the sort.
    pub(super) is_declared: bool,
    pub(super) literals: Vec<Literal>,
}

impl SortLeaves {
    pub(super) fn literal(&self, number: usize, terms: &mut Terms) -> TermId {
        match &self.literals[number] {
            Literal::Value(value) => value.term(terms),
            Literal::Constant(op, indices) => terms.apply_indexed(*op, indices, &[], self.sort),
            Literal::Converted(op, value) => {
                let value = value.term(terms);
                terms.apply(*op, &[value], self.sort)
            }
        }
    }
}

#[derive(Debug)]
pub(super) enum Literal {
    Value(Value),
    /// An operator without arguments, with its indices.
    Constant(Op, Vec<u32>),
    /// The only way to write a value of a sort without literals: `(str.to_re "a")`.
    Converted(Op, Value),
}

/// A way to make a term of others. Sorts are places among the kinds.
#[derive(Debug)]
pub(super) struct Rule {
    /// `None`: the declared function.
    pub(super) op: Option<Op>,
    pub(super) indices: Vec<u32>,
    pub(super) parameters: Vec<usize>,
    pub(super) result: usize,
}

/// The sorts of a fragment's logic, `Bool` first.
pub(super) fn kinds(fragment: &Fragment) -> Vec<SortLeaves> {
    let logic = fragment.logic.as_str();
    let letters = logic.trim_prefix("QF_");
    let named = |name| Sort::named(Symbol::new(name));
    let has = |part: &str| letters.contains(part);
    // Each with whether it has variables.
    let mut sorts = vec![(Sort::BOOL, false)];
    let mut declared = Vec::new();
    if has("S") {
        sorts.extend([(Sort::STRING, true), (Sort::INT, true), (Sort::REGLAN, false)]);
    } else if has("BV") {
        sorts.extend([(Sort::bit_vec(32), true), (Sort::bit_vec(16), true)]);
    } else if has("FP") {
        sorts.extend([
            (Sort::new(Symbol::new("FloatingPoint"), &[8, 24], &[]), true),
            (named("RoundingMode"), false),
        ]);
    } else if has("RA") || has("RDL") {
        sorts.push((Sort::REAL, true));
    } else if has("IA") || has("IDL") {
        sorts.push((Sort::INT, true));
    } else {
        declared.push(named("Element"));
        sorts.push((declared[0], true));
    }
    if letters.starts_with('A') {
        sorts.push((Sort::array(sorts[1].0, sorts[1].0), true));
    }
    let kind = |(sort, has_variables)| SortLeaves {
        sort,
        has_variables,
        is_declared: declared.contains(&sort),
        literals: literals(sort, fragment),
    };
    sorts.into_iter().map(kind).collect()
}

fn literals(sort: Sort, fragment: &Fragment) -> Vec<Literal> {
    let values: Vec<Value> = match sort {
        Sort::BOOL => return Vec::new(),
        Sort::STRING => ["", "a", "0"].map(Value::string).into(),
        Sort::INT => [0, 1].map(Value::int).into(),
        Sort::REAL => {
            [0, 1].map(|number| Value::Real(num_bigint::BigInt::from(number).into())).into()
        }
        _ => {
            sort.width().map_or_default(|width| [0, 1].map(|bits| Value::bits(width, bits)).into())
        }
    };
    if !values.is_empty() {
        return values.into_iter().map(Literal::Value).collect();
    }
    let instances = table().instances(sort, &[sort]);
    let admitted = || instances.iter().filter(|instance| fragment.operators.contains(instance.op));
    let constants =
        admitted().filter(|instance| instance.parameters.is_empty()).take(MOST_CONSTANTS);
    let constants = constants
        .map(|each| Literal::Constant(each.op, each.indices.first().cloned().unwrap_or_default()));
    let conversion = admitted().find(|instance| instance.parameters == [Sort::STRING]);
    let converted = conversion
        .into_iter()
        .flat_map(|each| ["a", "0"].map(|word| Literal::Converted(each.op, Value::string(word))));
    constants.chain(converted).collect()
}

/// The fragment's operators on these kinds, without connectives: scripts negate and join assertions
/// by themselves.
pub(super) fn rules(fragment: &Fragment, kinds: &[SortLeaves]) -> Vec<Rule> {
    let place = |sort: &Sort| kinds.iter().position(|kind| kind.sort == *sort);
    let values: Vec<Sort> =
        kinds.iter().filter(|kind| kind.has_variables).map(|kind| kind.sort).collect();
    let mut rules = Vec::new();
    for (result, kind) in kinds.iter().enumerate() {
        for instance in table().instances(kind.sort, &values) {
            let Some(parameters) =
                instance.parameters.iter().map(place).collect::<Option<Vec<usize>>>()
            else {
                continue;
            };
            // A sort without variables holds constants, which are made of nothing else.
            let is_closed = result == BOOL
                || kind.has_variables
                || parameters.iter().all(|&each| each == result);
            let is_wanted = fragment.operators.contains(instance.op)
                // Solvers of linear logics refuse a division by a variable or by 0.
                && !(fragment.linear && instance.op.name() == "/")
                && !MIRRORED.contains(&instance.op.name())
                && parameters.iter().any(|&each| each != BOOL)
                && (
                    kind.has_variables || result == BOOL
                        || instance.op.signature().variables.is_empty()
                );
            // One choice of indices, the first that does more than nothing.
            let ordered = || instance.indices.iter().filter(|each| each.is_sorted());
            let indices = ordered().find(|each| each.iter().any(|&index| index > 1));
            let indices = indices.or(instance.indices.first()).cloned().unwrap_or_default();
            if is_closed && is_wanted {
                rules.push(Rule { op: Some(instance.op), indices, parameters, result });
            }
        }
    }
    if fragment.functions {
        rules.push(Rule { op: None, indices: Vec::new(), parameters: vec![1], result: 1 });
    }
    rules
}
