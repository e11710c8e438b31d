//! Values of datatypes.

use super::{Count, Value, count, mentions_languages};
use crate::smtlib::sort::Sort;
use crate::smtlib::symbol::Symbol;

/// Comparing, printing and dropping a value take a frame of the stack for each level.
const MOST_CONSTRUCTORS: usize = 1000;

/// A constructor that is applied to values.
#[derive(Clone, PartialEq, Eq, Hash, PartialOrd, Ord, Debug)]
pub struct Constructed {
    pub sort: Sort,
    pub constructor: Symbol,
    pub fields: Vec<Value>,
    /// How many constructors it has when it is written out.
    size: usize,
}

impl Constructed {
    /// The error says why there is no such value here.
    pub(crate) fn new(
        sort: Sort,
        constructor: Symbol,
        fields: Vec<Value>,
    ) -> Result<Self, &'static str> {
        if !fields.iter().all(|field| has_one_form(field.sort())) {
            return Err("a datatype with languages, or with arrays over a small sort");
        }

        let size = fields.iter().map(count_constructors).fold(1, usize::saturating_add);
        if size > MOST_CONSTRUCTORS {
            return Err("a value of 1,000 constructors");
        }
        Ok(Constructed { sort, constructor, fields, size })
    }
}

/// Whether equal values of the sort are the same value. Only then are they keys of tables.
fn has_one_form(sort: Sort) -> bool {
    let (name, _, arguments) = sort.split();
    let has_unknown_index =
        name == "Array" && arguments.first().map(|&it| count(it)) == Some(Count::Unknown);

    !mentions_languages(sort) && !has_unknown_index && arguments.iter().all(|&it| has_one_form(it))
}

fn count_constructors(value: &Value) -> usize {
    match value {
        Value::Constructed(value) => value.size,
        Value::Sequence(sequence) => sequence.items.iter().map(count_constructors).sum(),
        Value::Array(array) => {
            let parts = array.entries().keys().chain(array.entries().values());
            parts.chain([array.default()]).map(count_constructors).sum()
        }
        _ => 0,
    }
}
