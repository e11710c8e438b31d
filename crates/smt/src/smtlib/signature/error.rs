//! Why an application or a sort does not check.

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SortError {
    #[error("unknown operator {name}")]
    UnknownOperator { name: String },
    #[error("{name} does not take {found}; it takes {}", .expected.join(" or "))]
    Arguments {
        name: String,
        /// The arguments' sorts.
        found: String,
        /// The parameters of its signatures.
        expected: Vec<String>,
    },
    #[error("unknown sort {name}")]
    UnknownSort { name: String },
    #[error("the sort {name} takes {indices} indices and {arity} arguments")]
    SortArguments { name: String, indices: usize, arity: usize },
}
