//! Promise 2 for what only cec9afd stored: a run whose variant and ladder are in `screening.toml`.

use super::{Left, RELEASES};
use crate::support::installed::solver;

fn left() -> Left {
    for name in ["z3@5.4.2", "cvc5@1.4.2"] {
        solver(name);
    }
    Left::by(RELEASES[2])
}

const NO_SEARCH: &str = "--generations 0 --pop 2 --no-confirm --no-triage --no-hunt";

#[test]
fn the_default_search_replays_and_goes_on_as_it_began() {
    let left = left();
    assert!(
        left.read("work/config.toml").contains(r#"variant = "diverse""#),
        "the release could not name it"
    );
    assert_eq!(left.printed_json("status work")["runs"][0]["variant"], "work");
    left.assert_replays("work", "again");
    assert_eq!(
        left.printed_json(&format!("fuzz --config work/config.toml {NO_SEARCH} --out same"))["variant"],
        "work"
    );

    left.assert_resumes("work");
    std::fs::rename(left.path("work/config.toml"), left.path("copy.toml")).expect("a move");
    assert_eq!(
        left.printed_json(&format!("fuzz --config copy.toml {NO_SEARCH} --out copy"))["variant"],
        "work"
    );
    assert!(left.read("copy/config.toml").contains(r#"further-references = ["small-models"]"#));
}

#[test]
fn a_killed_run_of_the_default_search_resumes() {
    let left = left();
    left.kill("work");
    left.assert_resumes_and_replays("work");
}

#[test]
fn a_report_gives_the_whole_configuration() {
    let left = left();
    left.printed("report work");
    assert!(left.read("work/report/report.html").contains("further-references"));
}
