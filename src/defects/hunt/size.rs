//! How large a script is, in the measures of STORM's Table 4.

use msf_smt::operator::storm::depth;
use msf_smt::smtlib::parser::{ParseOptions, parse};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ScriptSize {
    /// Bytes of its text.
    pub bytes: usize,
    pub assertions: usize,
    /// The deepest nesting of connectives in an assertion; predicates have depth 0.
    pub depth: u32,
}

impl ScriptSize {
    /// The size of the script with this text; `None` if it is no script.
    pub(crate) fn of(text: &str) -> Option<ScriptSize> {
        let script = parse(text, "instance", &ParseOptions::default()).ok()?;
        let assertions = script.assertions().count();
        Some(ScriptSize { bytes: text.len(), assertions, depth: depth(&script) })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn predicates_have_no_depth() {
        let text = "(declare-fun x () Int)\n(assert (= (+ x 1) 2))\n\
                    (assert (not (and (= x 1) (or (= x 2) (= x 3)))))\n";
        assert_eq!(
            ScriptSize::of(text),
            Some(ScriptSize { bytes: text.len(), assertions: 2, depth: 3 })
        );
        assert_eq!(ScriptSize::of("(assert"), None);
    }
}
