//! What a fork server reads before it forks: the first lines of a script, and a command that makes
//! the solver set itself up.

/// A solver executes nothing until it has filled its buffer, so a preamble is padded to a multiple
/// of the known buffers.
const PADDED_BYTES: usize = 1 << 16;
/// A longer header is not shared by many scripts.
const LONGEST_HEADER: usize = 1 << 12;

/// How a family of solvers is made to set itself up without a trace in later answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct WarmUp {
    command: &'static str,
    /// All that it prints for that.
    pub(super) prints: &'static str,
    /// If not 0, the solver has executed a script when it has read so many blanks behind it, and
    /// need not tidy up.
    pub(super) blanks: usize,
}

impl WarmUp {
    /// That of a family. An assertion would not do: it changes what cvc5 answers.
    pub(super) fn of(family: &str) -> Option<Self> {
        match family {
            "z3str3" | "z3seq" => Some(WarmUp {
                command: "(define-sort |warm up| () Bool)",
                prints: "",
                blanks: 2048,
            }),
            "cvc5" => Some(WarmUp { command: "(simplify true)", prints: "true\n", blanks: 0 }),
            _ => None,
        }
    }

    /// The preamble of scripts with this header. It has the header's lines, so errors name the same
    /// ones.
    pub(super) fn preamble(self, header: &str) -> String {
        let text = format!("{header}{}", self.command);
        let padding = " ".repeat(PADDED_BYTES.saturating_sub(text.len()));
        text + &padding
    }
}

/// The beginning of a script up to its last `set-logic` or `set-option`: these must come before the
/// solver sets itself up. `None` if something else than settings stands before that.
pub(super) fn header(script: &str) -> Option<&str> {
    if script.contains("(reset") {
        return None;
    }

    let last = script.rfind("(set-logic").max(script.rfind("(set-option"));
    let Some(last) = last else { return Some("") };
    let header = &script[..last + script[last..].find('\n')?];
    let is_one_setting = |line: &str| {
        line.starts_with("(set-")
            && line.ends_with(')')
            && line.matches(['(', ')', '"', '|', ';']).count() == 2
    };
    let is_plain = header.len() <= LONGEST_HEADER && header.lines().all(is_one_setting);
    is_plain.then_some(header)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_header_is_all_settings_and_nothing_else() {
        let settings =
            "(set-option :produce-models true)\n(set-info :status sat)\n(set-logic QF_S)";
        assert_eq!(header(&format!("{settings}\n(set-info :a b)\n(check-sat)\n")), Some(settings));
        assert_eq!(header("(check-sat)\n"), Some(""));
        for script in [
            "(declare-const a Int)\n(set-option :a b)\n",
            "(set-logic QF_S)(assert false)\n",
            "(set-info :source |\n(set-logic QF_S)\n|)\n",
            "(set-logic QF_S)\n(check-sat)\n(reset)\n",
            "(set-logic QF_S)",
        ] {
            assert_eq!(header(script), None, "{script}");
        }
    }
}
