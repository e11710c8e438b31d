//! Each real solver gets a script in a form that it reads with the same meaning.

use std::time::Duration;

use mulstringfuzz::{Answer, solve};

use crate::support::installed::{script, solver, text};

fn answer(name: &str, commands: &str) -> Answer {
    solve(&script(commands), &solver(name), Duration::from_secs(20)).expect("the solver starts")
}

#[test]
fn a_loop_with_reversed_bounds_is_empty_for_an_old_solver_too() {
    let member =
        |bounds| format!(r#"(assert (str.in.re "aaa" (re.loop (str.to.re "a") {bounds})))"#);
    let answers = ["3 1", "3 3", "1 3"].map(|bounds| answer("cvc4@1.6", &member(bounds)));
    assert_eq!(answers, [Answer::Unsat, Answer::Sat, Answer::Sat]);
}

#[test]
fn z3_reads_a_complement_before_and_after_its_renaming() {
    for (name, spelling) in [("z3@4.8.8", "(re.complement "), ("z3@4.8.9", "(re.comp ")] {
        let member = |word| format!(r#"(assert (str.in.re "{word}" (re.comp (str.to.re "a"))))"#);
        assert_eq!(
            ["a", "b"].map(|word| answer(name, &member(word))),
            [Answer::Unsat, Answer::Sat],
            "{name}"
        );
        assert!(text(&script(&member("a")), &solver(name)).contains(spelling), "{name}");
    }
}

#[test]
fn an_option_is_dropped_only_where_the_solver_refuses_it() {
    let (option, z3) = ("(set-option :produce-proofs true)", solver("z3@5.5.0"));
    let is_kept = |commands: String| text(&script(&commands), &z3).contains(option);
    assert!(is_kept(format!("{option}(assert true)")));
    assert!(!is_kept(format!("(assert true){option}")));
    assert!(!is_kept(format!("(check-sat){option}")));
}

#[test]
fn a_command_that_needs_an_earlier_query_is_not_dropped() {
    assert!(text(&script("(check-sat)(get-proof)"), &solver("z3@5.5.0")).contains("(get-proof)"));
}

#[test]
fn only_a_solver_without_tactics_gets_a_plain_query() {
    let script = script("(assert true)(check-sat-using smt)");
    let queries = |name| text(&script, &solver(name)).matches("(check-sat)").count();
    assert_eq!(["z3@5.5.0", "cvc4@1.6"].map(queries), [1, 2]);
}
