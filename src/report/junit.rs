//! Results in the XML of `JUnit`, which CI services display.

use maud::html;

use super::escape::finish;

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
    let failures = cases.iter().filter(|it| matches!(it.outcome, Outcome::Failed { .. })).count();
    let skipped = cases.iter().filter(|it| matches!(it.outcome, Outcome::Skipped(_))).count();

    let suites = html! {
        testsuites {
            testsuite name={ "mulstringfuzz " (suite) } tests=(cases.len()) failures=(failures)
                errors="0" skipped=(skipped)
            {
                @for Case { name, outcome } in cases {
                    "\n"
                    testcase classname={ "mulstringfuzz." (suite) } name=(name) {
                        @match outcome {
                            Outcome::Passed => {}
                            Outcome::Failed { why, text } => { failure message=(why) { (text) } }
                            Outcome::Skipped(why) => { skipped message=(why) {} }
                        }
                    }
                }
            }
        }
    };
    format!("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n{}\n", finish(suites))
}
