//! Promise 2 for what 0.4.0 first stored: the search `corpus` on two generators, and `niches`.

use super::{Left, RELEASES};

#[test]
fn the_default_search_of_strings_replays_and_resumes() {
    Left::by(RELEASES[3]).assert_opens_whole("work", "corpus", ["z3@5.4.2", "cvc5@1.4.2"]);
}

#[test]
fn the_default_search_of_all_theories_replays_and_resumes() {
    Left::by(RELEASES[3]).assert_opens_whole("general", "corpus", ["z3@5.5.0", "z3@5.4.2"]);
}

#[test]
fn a_search_by_niches_replays_and_resumes() {
    Left::by(RELEASES[3]).assert_opens_whole("niches", "niches", ["z3str3", "cvc4"]);
}
