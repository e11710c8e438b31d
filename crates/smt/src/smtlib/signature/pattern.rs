//! Sort patterns: sorts with variables, as the signatures of overloaded operators have them, and
//! their matching.

use super::super::sort::Sort;
use super::super::symbol::Symbol;
use super::Signature;

/// How many sort variables, and how many numeral variables, one signature may have.
pub const MAX_VARIABLES: usize = 8;

/// A numeral in an index position: a constant, a variable of the signature, or arithmetic on them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum IndexPattern {
    Numeral(u32),
    /// The numeral variable with this position in [`Signature::index_variables`].
    Variable(u8),
    /// `(+ a b)`
    Sum(Box<IndexPattern>, Box<IndexPattern>),
    /// `(- a b)`
    Difference(Box<IndexPattern>, Box<IndexPattern>),
    /// `(* a b)`
    Product(Box<IndexPattern>, Box<IndexPattern>),
}

/// A sort of a signature: ground, a `par` variable, or a compound sort with variables inside.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SortPattern {
    /// A sort without variables.
    Sort(Sort),
    /// The sort variable with this position in [`Signature::variables`].
    Variable(u8),
    /// A compound sort: `(Array X Y)`, `(_ BitVec m)`.
    Application { name: Symbol, indices: Vec<IndexPattern>, arguments: Vec<SortPattern> },
}

/// A condition on the numerals of an indexed operator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Condition {
    /// `(< a b)`
    Less(IndexPattern, IndexPattern),
    /// `(<= a b)`
    AtMost(IndexPattern, IndexPattern),
    /// `(= a b)`
    Equal(IndexPattern, IndexPattern),
}

/// What the variables of a signature stand for, as far as matching has found out.
#[derive(Clone, Debug, Default)]
pub struct Bindings<'a> {
    pub(super) sorts: [Option<Sort>; MAX_VARIABLES],
    pub(super) numerals: [Option<u32>; MAX_VARIABLES],
    /// Equations whose variables were not all known yet.
    deferred: Vec<(&'a IndexPattern, u32)>,
}

impl IndexPattern {
    /// The numeral, if all variables are bound and the arithmetic stays within 32 unsigned bits.
    pub fn value(&self, bindings: &Bindings<'_>) -> Option<u32> {
        match self {
            IndexPattern::Numeral(numeral) => Some(*numeral),
            IndexPattern::Variable(variable) => bindings.numerals[usize::from(*variable)],
            // Signed 64-bit intermediates: `(+ (- i j) 1)` must not fail on the way.
            _ => u32::try_from(self.signed_value(bindings)?).ok(),
        }
    }

    fn signed_value(&self, bindings: &Bindings<'_>) -> Option<i64> {
        let value = |operand: &IndexPattern| operand.signed_value(bindings);
        match self {
            IndexPattern::Sum(a, b) => value(a)?.checked_add(value(b)?),
            IndexPattern::Difference(a, b) => value(a)?.checked_sub(value(b)?),
            IndexPattern::Product(a, b) => value(a)?.checked_mul(value(b)?),
            leaf => leaf.value(bindings).map(i64::from),
        }
    }

    pub(super) fn mentions(&self, variable: usize) -> bool {
        match self {
            IndexPattern::Numeral(_) => false,
            IndexPattern::Variable(own) => usize::from(*own) == variable,
            IndexPattern::Sum(a, b)
            | IndexPattern::Difference(a, b)
            | IndexPattern::Product(a, b) => a.mentions(variable) || b.mentions(variable),
        }
    }

    /// Makes the pattern equal to `numeral`, binding its variable if it is an unbound one.
    pub(crate) fn unify<'a>(&'a self, numeral: u32, bindings: &mut Bindings<'a>) -> bool {
        match (self, self.value(bindings)) {
            (_, Some(value)) => value == numeral,
            (IndexPattern::Variable(variable), None) => {
                bindings.numerals[usize::from(*variable)] = Some(numeral);
                true
            }
            _ => {
                bindings.deferred.push((self, numeral));
                true
            }
        }
    }
}

impl Condition {
    /// Whether the condition holds; not while a variable is unbound.
    pub fn holds(&self, bindings: &Bindings<'_>) -> bool {
        let values =
            |a: &IndexPattern, b: &IndexPattern| Some((a.value(bindings)?, b.value(bindings)?));
        match self {
            Condition::Less(a, b) => values(a, b).is_some_and(|(a, b)| a < b),
            Condition::AtMost(a, b) => values(a, b).is_some_and(|(a, b)| a <= b),
            Condition::Equal(a, b) => values(a, b).is_some_and(|(a, b)| a == b),
        }
    }
}

impl Bindings<'_> {
    /// Gives a sort variable this value, unless it has one.
    pub(crate) fn bind_sort(&mut self, variable: usize, sort: Sort) {
        self.sorts[variable].get_or_insert(sort);
    }

    /// Gives a numeral variable this value, unless it has one.
    pub(crate) fn bind_numeral(&mut self, variable: usize, numeral: u32) {
        self.numerals[variable].get_or_insert(numeral);
    }

    /// Whether every equation that had to wait holds now.
    pub fn settled(&self) -> bool {
        self.deferred.iter().all(|(pattern, numeral)| pattern.value(self) == Some(*numeral))
    }
}

impl SortPattern {
    /// Whether the numeral variable occurs in an index of this sort or of its arguments.
    pub(super) fn mentions(&self, variable: usize) -> bool {
        match self {
            SortPattern::Sort(_) | SortPattern::Variable(_) => false,
            SortPattern::Application { indices, arguments, .. } => {
                indices.iter().any(|index| index.mentions(variable))
                    || arguments.iter().any(|argument| argument.mentions(variable))
            }
        }
    }

    /// The name of the sorts that fit it; `None` if any sort does.
    pub(crate) fn name(&self) -> Option<Symbol> {
        match self {
            SortPattern::Sort(sort) => Some(sort.expression().name),
            SortPattern::Application { name, .. } => Some(*name),
            SortPattern::Variable(_) => None,
        }
    }

    /// The sort, if the pattern has no variables.
    pub fn ground(&self) -> Option<Sort> {
        match self {
            SortPattern::Sort(sort) => Some(*sort),
            _ => None,
        }
    }

    /// Makes the pattern equal to `sort`, binding unbound variables.
    pub(crate) fn unify<'a>(&'a self, sort: Sort, bindings: &mut Bindings<'a>) -> bool {
        match self {
            SortPattern::Sort(own) => *own == sort,
            SortPattern::Variable(variable) => {
                *bindings.sorts[usize::from(*variable)].get_or_insert(sort) == sort
                    && sort != Sort::UNKNOWN
            }
            SortPattern::Application { name, indices, arguments } => {
                let own = sort.expression();
                own.name == *name
                    && own.indices.len() == indices.len()
                    && own.arguments.len() == arguments.len()
                    && indices.iter().zip(&own.indices).all(|(it, &own)| it.unify(own, bindings))
                    && arguments
                        .iter()
                        .zip(&own.arguments)
                        .all(|(it, &own)| it.unify(own, bindings))
            }
        }
    }

    /// The sort that the pattern stands for, if all its variables are bound.
    pub(crate) fn instantiate(&self, bindings: &Bindings<'_>) -> Option<Sort> {
        match self {
            SortPattern::Sort(sort) => Some(*sort),
            SortPattern::Variable(variable) => bindings.sorts[usize::from(*variable)],
            SortPattern::Application { name, indices, arguments } => {
                let indices: Option<Vec<u32>> =
                    indices.iter().map(|index| index.value(bindings)).collect();
                let arguments: Option<Vec<Sort>> =
                    arguments.iter().map(|each| each.instantiate(bindings)).collect();
                Some(Sort::new(*name, &indices?, &arguments?))
            }
        }
    }
}

impl Signature {
    /// A pattern as theory files write it, with the names that this signature gives its variables.
    pub(super) fn show(&self, pattern: &SortPattern) -> String {
        match pattern {
            SortPattern::Sort(sort) => sort.to_string(),
            SortPattern::Variable(variable) => self.variables[usize::from(*variable)].to_string(),
            SortPattern::Application { name, indices, arguments } => {
                let mut words = vec![name.to_string()];
                words.extend(indices.iter().map(|index| self.show_index(index)));
                words.extend(arguments.iter().map(|argument| self.show(argument)));
                format!("({}{})", if indices.is_empty() { "" } else { "_ " }, words.join(" "))
            }
        }
    }

    fn show_index(&self, index: &IndexPattern) -> String {
        let (operator, a, b) = match index {
            IndexPattern::Numeral(numeral) => return numeral.to_string(),
            IndexPattern::Variable(it) => {
                return self.index_variables[usize::from(*it)].to_string();
            }
            IndexPattern::Sum(a, b) => ('+', a, b),
            IndexPattern::Difference(a, b) => ('-', a, b),
            IndexPattern::Product(a, b) => ('*', a, b),
        };
        format!("({operator} {} {})", self.show_index(a), self.show_index(b))
    }
}
