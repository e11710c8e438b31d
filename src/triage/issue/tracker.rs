//! What each solver's tracker asks for, in its order: Z3's by a form of fields, cvc5's by a list in bold; the others ask for
//! nothing, and get what both want to know.

use std::fmt::{self, Write};

use super::{Issue, Regression};

impl Issue<'_> {
    /// The text, in Markdown; its first line is the title.
    pub fn markdown(&self) -> String {
        let mut out = String::new();
        // A string cannot fail to be written to.
        let _ = match self.family {
            "z3" | "z3seq" | "z3str3" => self.as_z3_asks(&mut out),
            "cvc5" => self.as_cvc5_asks(&mut out),
            _ => self.plainly(&mut out),
        };
        out
    }

    /// By the fields of Z3's form.
    fn as_z3_asks(&self, out: &mut String) -> fmt::Result {
        let kind = match self.regression() {
            Some(Regression { last_good: Some(_), .. }) => "Regression (was faster in previous version)",
            _ => "Timeout/infinite loop",
        };
        writeln!(out, "[Performance] {}\n", self.title())?;
        field(out, "Performance Issue Type", kind)?;
        field(out, "Issue Description", &self.description())?;
        field(out, "Input Formula", &self.input())?;
        let mut measured = format!("**Current performance:**\n{}\n", self.measurements());
        let _ = write!(measured, "\n**Expected performance:**\n- {}\n", self.expected());
        let _ = write!(measured, "\n**System specifications:**\n- {}", self.machine);
        field(out, "Performance Measurements", &measured)?;
        field(out, "Z3 Version", &self.version())?;
        let (is_one, last_good) = match self.regression() {
            None => ("I don't know", "no older version was asked".to_owned()),
            Some(Regression { last_good: Some(good), .. }) => ("Yes, this is slower than a previous version", good),
            Some(Regression { asked, .. }) => ("I don't know", format!("none of {asked}")),
        };
        field(out, "Is this a regression?", is_one)?;
        field(out, "Last Working Version (if regression)", &last_good)?;
        field(out, "Primary Theory", self.theory())?;
        field(out, "Solver Configuration", &format!("Command line: {}", self.command()))?;
        field(out, "Additional Context", &self.context())
    }

    /// By the list of cvc5's template.
    fn as_cvc5_asks(&self, out: &mut String) -> fmt::Result {
        writeln!(out, "{}\n\n**Describe the bug**\n{}\n", self.title(), self.description())?;
        writeln!(out, "{}\n\n{}\n", self.input(), self.measurements())?;
        writeln!(out, "Expected: {}\n\n{}\n", self.expected(), self.context())?;
        writeln!(out, "**Command line arguments**: {}", self.command())?;
        writeln!(out, "**cvc5 version/commit**: {}", self.version())?;
        writeln!(out, "**Operating system**: {}\n", self.machine.system)?;
        writeln!(out, "**`configure.sh` options**\nNot known: a released package, unless you built it yourself.")
    }

    /// For trackers that ask for nothing.
    fn plainly(&self, out: &mut String) -> fmt::Result {
        writeln!(out, "{}\n\n{}\n\n{}\n", self.title(), self.description(), self.input())?;
        writeln!(out, "{}\n- Version: {}", self.measurements(), self.version())?;
        writeln!(out, "- System: {}\n\nExpected: {}\n\n{}", self.machine, self.expected(), self.context())
    }
}

/// A field as a tracker's form shows it.
fn field(out: &mut String, name: &str, text: &str) -> fmt::Result {
    writeln!(out, "### {name}\n\n{text}\n")
}

#[cfg(test)]
mod tests {
    use super::super::tests::{issue, matrix};

    #[test]
    fn z3_is_told_by_its_form() {
        let versions =
            matrix(&[("z3@4.12.2", None), ("z3@4.8.5", Some(0.2)), ("cvc5@1.4.2", Some(0.01)), ("z3@6.0", Some(0.1))]);
        insta::assert_snapshot!(issue("z3@5.4.1", "z3", Some(&versions)), @r#"
        [Performance] z3@5.4.1 gives no answer in 5 s of CPU time; bitwuzla@0.10.0 says unsat in 0.026 s; a QF_BV script of 14 bytes

        ### Performance Issue Type

        Regression (was faster in previous version)

        ### Issue Description

        z3@5.4.1 gives no answer within 5 s of CPU time in 3 of 3 runs; with 9 of 10 other random seeds it comes to no answer in 3 s either. bitwuzla@0.10.0 answers `unsat`, and so does cvc5@1.4.2.

        ### Input Formula

        ```smt2
        (assert true)
        ```

        ### Performance Measurements

        **Current performance:**
        - Time: 5.0 s, 5.0 s, 5.0 s of CPU time until it ended or was stopped
        - Memory: 81 MB at most
        - Command: `z3 instance.smt2`

        **Expected performance:**
        - `unsat`, for which bitwuzla@0.10.0 takes 0.026 s at most

        **System specifications:**
        - A, 2 cores, Debian 12

        ### Z3 Version

        5.4.1

        ### Is this a regression?

        Yes, this is slower than a previous version

        ### Last Working Version (if regression)

        4.8.5 (0.20 s)

        ### Primary Theory

        Bit-vectors (QF_BV)

        ### Solver Configuration

        Command line: `z3 instance.smt2`

        ### Additional Context

        Reduced from 443 bytes. Regression range: 4.8.5 (0.20 s) answers, 4.12.2 is the next version tried that is slow. Other solvers and versions, one run each: z3@4.12.2 timeout (5.00 s), z3@4.8.5 unsat (0.20 s), cvc5@1.4.2 unsat (0.01 s), z3@6.0 unsat (0.10 s).
        "#);
    }

    #[test]
    fn cvc5_is_told_what_its_template_asks_for() {
        insta::assert_snapshot!(issue("cvc5@1.4.2", "cvc5", None), @r#"
        cvc5@1.4.2 gives no answer in 5 s of CPU time; bitwuzla@0.10.0 says unsat in 0.026 s; a QF_BV script of 14 bytes

        **Describe the bug**
        cvc5@1.4.2 gives no answer within 5 s of CPU time in 3 of 3 runs; with 9 of 10 other random seeds it comes to no answer in 3 s either. bitwuzla@0.10.0 answers `unsat`, and so does cvc5@1.4.2.

        ```smt2
        (assert true)
        ```

        - Time: 5.0 s, 5.0 s, 5.0 s of CPU time until it ended or was stopped
        - Memory: 81 MB at most
        - Command: `cv instance.smt2`

        Expected: `unsat`, for which bitwuzla@0.10.0 takes 0.026 s at most

        Reduced from 443 bytes.

        **Command line arguments**: `cv instance.smt2`
        **cvc5 version/commit**: 1.4.2
        **Operating system**: Debian 12

        **`configure.sh` options**
        Not known: a released package, unless you built it yourself.
        "#);
    }

    #[test]
    fn trackers_without_a_template_are_told_the_same() {
        insta::assert_snapshot!(issue("boolector@3.2.4", "boolector", None), @r#"
        boolector@3.2.4 gives no answer in 5 s of CPU time; bitwuzla@0.10.0 says unsat in 0.026 s; a QF_BV script of 14 bytes

        boolector@3.2.4 gives no answer within 5 s of CPU time in 3 of 3 runs; with 9 of 10 other random seeds it comes to no answer in 3 s either. bitwuzla@0.10.0 answers `unsat`, and so does cvc5@1.4.2.

        ```smt2
        (assert true)
        ```

        - Time: 5.0 s, 5.0 s, 5.0 s of CPU time until it ended or was stopped
        - Memory: 81 MB at most
        - Command: `bo instance.smt2`
        - Version: 3.2.4
        - System: A, 2 cores, Debian 12

        Expected: `unsat`, for which bitwuzla@0.10.0 takes 0.026 s at most

        Reduced from 443 bytes.
        "#);
    }
}
