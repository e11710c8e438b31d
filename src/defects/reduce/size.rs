//! How large a script is: what a reduction makes smaller.

use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::script::Script;
use msf_smt::smtlib::term::TermId;
use msf_solvers::evaluate::complexity::complexity_of_all_terms;

/// A script with more tokens is large: edits that take quadratic time wait until it has shrunk.
pub(crate) const MANY_TOKENS: u64 = 2000;
/// A script with no more is reduced as it is. A larger one is first searched for repetition, and
/// is too large to be narrowed by runs.
pub(crate) const FEW_TOKENS: u64 = 1000;

/// The size of a script. Sizes compare field by field: what makes it hard to read comes
/// first.
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, serde::Serialize, serde::Deserialize,
)]
pub(crate) struct Size {
    /// The complexity measure of the search (Eq. 2): the sum over all nodes of the applications
    /// that enclose them. Definitions count too.
    pub complexity: u64,
    /// Symbols and literals of all terms, an expanded subterm counted each time that it occurs;
    /// saturates.
    pub tokens: u64,
    /// Commands, declarations among them.
    pub commands: usize,
    /// Bytes of the text.
    pub bytes: usize,
}

impl Size {
    /// The size of `script`; its bytes are those of `dialect`, and `usize::MAX` if that cannot
    /// spell it.
    pub(crate) fn of(script: &Script, dialect: Dialect) -> Size {
        let text = script.to_text(dialect);
        Size {
            complexity: complexity_of_all_terms(script),
            tokens: script.tokens(),
            commands: script.commands.len(),
            bytes: text.map_or(usize::MAX, |text| text.len()),
        }
    }
}

/// The deepest nesting of applications in an assertion.
pub(crate) fn depth(script: &Script) -> usize {
    let mut depths: Vec<usize> = Vec::with_capacity(script.terms.len());
    for index in 0..script.terms.len() as u32 {
        let arguments = script.terms.arguments(TermId(index)).iter();
        depths.push(arguments.map(|argument| depths[argument.0 as usize] + 1).max().unwrap_or(0));
    }
    script.assertions().map(|root| depths[root.0 as usize]).max().unwrap_or(0)
}
