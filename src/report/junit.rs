//! Results in the XML of `JUnit`, which CI services display.

use std::fmt::Write;

use super::escape::escape;

pub(crate) struct Case {
    pub(crate) name: String,
    pub(crate) outcome: Outcome,
}

pub(crate) enum Outcome {
    Passed,
    Failed { why: String, text: String },
    Skipped(String),
}

/// One suite, named after the subcommand.
pub(crate) fn junit(suite: &str, cases: &[Case]) -> String {
    let (mut body, mut failures, mut skipped) = (String::new(), 0, 0);
    for Case { name, outcome } in cases {
        let inside = match outcome {
            Outcome::Passed => String::new(),
            Outcome::Failed { why, text } => {
                failures += 1;
                format!("<failure message=\"{}\">{}</failure>", escape(why), escape(text))
            }
            Outcome::Skipped(why) => {
                skipped += 1;
                format!("<skipped message=\"{}\"/>", escape(why))
            }
        };
        let _ = writeln!(
            body,
            "<testcase classname=\"mulstringfuzz.{suite}\" name=\"{}\">{inside}</testcase>",
            escape(name)
        );
    }
    let counts = format!(
        "tests=\"{}\" failures=\"{failures}\" errors=\"0\" skipped=\"{skipped}\"",
        cases.len()
    );
    format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n\
         <testsuite name=\"mulstringfuzz {suite}\" {counts}>\n{body}</testsuite>\n</testsuites>\n"
    )
}
