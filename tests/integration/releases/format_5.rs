//! Promise 2 for what 0.4.0 first stored: the search `corpus` on two generators, and `niches`.

use super::{Left, RELEASES};
use crate::support::installed::solver;

/// Checks that a stored run of this variant replays, and resumes after a kill.
fn assert_opens_whole(run: &str, variant: &str, solvers: [&str; 2]) {
    for name in solvers {
        solver(name);
    }
    let left = Left::by(RELEASES[3]);

    assert_eq!(left.printed_json(&format!("status {run}"))["runs"][0]["variant"], variant);
    left.assert_replays(run, "again");

    left.kill(run);
    left.assert_resumes(run);
}

#[test]
fn the_default_search_of_strings_replays_and_resumes() {
    assert_opens_whole("work", "corpus", ["z3@5.4.2", "cvc5@1.4.2"]);
}

#[test]
fn the_default_search_of_all_theories_replays_and_resumes() {
    assert_opens_whole("general", "corpus", ["z3@5.5.0", "z3@5.4.2"]);
}

#[test]
fn a_search_by_niches_replays_and_resumes() {
    assert_opens_whole("niches", "niches", ["z3str3", "cvc4"]);
}
