//! What each solver's tracker asks for. cvc5 has a template and rules for fuzzers; Z3 and the
//! others have no form.

use std::fmt;

use super::regression::History;
use super::{Issue, MOST_INLINE};
use crate::defects::cause::Onset;
use crate::defects::oracle::performance::Confirmed;
use crate::defects::reports::CauseReport;
use crate::defects::reports::growth::{GrowthReport, PROGRAM};
use crate::defects::reports::public::Public;
use msf_solvers::solver::installed::SAFE_MODE;
use msf_solvers::solver::profile::{Profiles, SolverSpec, Source};
use msf_support::markdown::plain;

const FUZZING_CVC5: &str = "https://github.com/cvc5/cvc5/wiki/Fuzzing-cvc5";

impl Issue<'_> {
    /// The text, in Markdown; its first line is the title.
    pub(crate) fn markdown(&self, history: &History) -> String {
        if self.family == "cvc5" {
            fmt::from_fn(|f| self.as_cvc5_asks(f, history)).to_string()
        } else {
            fmt::from_fn(|f| self.plainly(f, history)).to_string()
        }
    }

    /// The text on a defect that grows with size. It fits one screen, and suits every tracker.
    pub(super) fn markdown_of_growth(
        &self,
        growth: &GrowthReport,
        cause: &CauseReport,
        history: &History,
    ) -> String {
        let Confirmed { target, reference, .. } = self.confirmed;
        let law = match self.public {
            Public::Withheld(why) => {
                growth.markdown_without_script(target, reference, why.describe())
            }
            _ if growth.example.len() + growth.python.len() > MOST_INLINE => {
                let attached = format!("Attached: `{PROGRAM}`. {}.", growth.describe_command());
                growth.markdown_without_script(target, reference, &attached)
            }
            _ => growth.markdown(target, reference),
        };
        let origin = match self.family {
            "cvc5" if self.is_fuzzed => {
                format!("\nA fuzzer found this ([guidelines]({FUZZING_CVC5})).\n")
            }
            _ => String::new(),
        };
        let earlier = cause.onset.as_ref().map_or_default(Onset::describe_earlier);
        let versions = format!("{history}{earlier}{}", self.describe_other_versions());
        let context = [vec![versions], cause.describe_quick_runs()].concat().join(" ");

        format!(
            "{}\n\n{law}\n- Command: {}\n{}\n- Version: {}\n- System: {}\n\n{context}{}\n{origin}",
            plain(self.title),
            self.command(),
            self.reference_command(),
            self.version(),
            self.machine,
            self.describe_renaming()
        )
    }

    /// By the list of cvc5's template.
    fn as_cvc5_asks(&self, out: &mut fmt::Formatter<'_>, history: &History) -> fmt::Result {
        writeln!(out, "{}\n\n**Describe the bug**\n{}\n", self.title(), self.description())?;
        writeln!(out, "{}\n\n{}\n", self.input(), self.measurements())?;
        writeln!(out, "{}\n\n{history}\n\n{}\n", self.expected(), self.context())?;
        if self.is_fuzzed {
            writeln!(out, "A fuzzer found this ([guidelines]({FUZZING_CVC5})).\n")?;
        }
        if let Some(fails) = self.fails_in_safe_mode {
            let shows = if fails { "also shows" } else { "does not show" };
            writeln!(out, "In one run it {shows} with `{SAFE_MODE}`.\n")?;
        }
        writeln!(out, "**Command line arguments**: {}", self.command())?;
        writeln!(out, "**cvc5 version/commit**: {}", self.version())?;
        writeln!(out, "**Operating system**: {}\n", self.machine.system)?;
        let released =
            SolverSpec::parse(&self.confirmed.target).ok().filter(|spec| !spec.is_path());
        let built_in = released.and_then(|spec| Profiles::built_in().get(&spec).ok());
        let build = match built_in.map(|(profile, _)| profile.source) {
            Some(Source::Pypi { .. }) => {
                "Those of cvc5's Python package. It has no executable, so a small program passed \
                 the options and the script to its library."
            }
            Some(Source::Debian { .. }) => "Those of Debian's package.",
            _ => "Not known: add those of your build.",
        };
        writeln!(out, "**`configure.sh` options**\n{build}")
    }

    fn plainly(&self, out: &mut fmt::Formatter<'_>, history: &History) -> fmt::Result {
        writeln!(out, "{}\n\n{}\n\n{}\n", self.title(), self.description(), self.input())?;
        writeln!(out, "{}\n- Version: {}", self.measurements(), self.version())?;
        writeln!(
            out,
            "- System: {}\n\n{}\n\n{history}\n\n{}",
            self.machine,
            self.expected(),
            self.context()
        )
    }
}

#[cfg(test)]
mod tests {
    use super::super::tests::{issue, matrix};

    #[test]
    fn z3_is_told_the_regression_range() {
        let versions = matrix(&[
            ("z3@4.12.2", None),
            ("z3@4.8.5", Some(0.2)),
            ("cvc5@1.4.2", Some(0.01)),
            ("z3@6.0", Some(0.1)),
        ]);
        insta::assert_snapshot!(issue("z3@5.4.1", "z3", Some(&versions)), @r"
        z3@5.4.1 gives no answer in 5 s of CPU time; bitwuzla@0.10.0 says unsat in 0.026 s; a QF_BV script of 14 bytes

        z3@5.4.1 gives no answer within 5 s of CPU time in 3 of 3 runs; with 9 of 10 random seeds it gives no answer in 3 s. bitwuzla@0.10.0 answers `unsat`, and so does cvc5@1.4.2.

        ```smt2
        (assert true)
        ```

        - Time: 5.0 s, 5.0 s, 5.0 s of CPU time until it ended or was stopped
        - Memory: 81 MB when it was stopped
        - Command: `z3 instance.smt2`, with this script in that file
        - Command of bitwuzla@0.10.0: `bi instance.smt2`
        - Version: 5.4.1
        - System: A, 2 cores, Debian 12

        Expected: `unsat`, for which bitwuzla@0.10.0 takes 0.026 s

        Is this a regression? Perhaps, by single runs. Last working version: 4.8.5 (0.20 s); 4.12.2 is the next version tried that fails.

        Reduced from 443 bytes. Other solvers and versions, one run each: z3@4.12.2 timeout (5.00 s), z3@4.8.5 unsat (0.20 s), cvc5@1.4.2 unsat (0.01 s), z3@6.0 unsat (0.10 s).
        ");
    }

    #[test]
    fn cvc5_is_told_what_its_template_asks_for() {
        insta::assert_snapshot!(issue("cvc5@1.4.2", "cvc5", None), @r"
        cvc5@1.4.2 gives no answer in 5 s of CPU time; bitwuzla@0.10.0 says unsat in 0.026 s; a QF_BV script of 14 bytes

        **Describe the bug**
        cvc5@1.4.2 gives no answer within 5 s of CPU time in 3 of 3 runs; with 9 of 10 random seeds it gives no answer in 3 s. bitwuzla@0.10.0 answers `unsat`, and so does cvc5@1.4.2.

        ```smt2
        (assert true)
        ```

        - Time: 5.0 s, 5.0 s, 5.0 s of CPU time until it ended or was stopped
        - Memory: 81 MB when it was stopped
        - Command: `cv instance.smt2`, with this script in that file
        - Command of bitwuzla@0.10.0: `bi instance.smt2`

        Expected: `unsat`, for which bitwuzla@0.10.0 takes 0.026 s

        Is this a regression? I don't know: no older version of cvc5 was tried with these options.

        Reduced from 443 bytes.

        A fuzzer found this ([guidelines](https://github.com/cvc5/cvc5/wiki/Fuzzing-cvc5)).

        In one run it does not show with `--safe-mode=safe`.

        **Command line arguments**: `cv instance.smt2`
        **cvc5 version/commit**: 1.4.2
        **Operating system**: Debian 12

        **`configure.sh` options**
        Those of cvc5's Python package. It has no executable, so a small program passed the options and the script to its library.
        ");
    }

    #[test]
    fn trackers_without_a_template_are_told_the_same() {
        let text = issue("boolector@3.2.4", "boolector", None);
        assert_eq!(text, issue("boolector@3.2.4", "z3", None));

        let end = "Is this a regression? I don't know: no older version of boolector was tried with \
                   these options.\n\nReduced from 443 bytes.\n";
        assert!(text.ends_with(end), "{text}");
    }
}
