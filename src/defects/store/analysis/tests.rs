//! The steps on solvers that answer by a rule. `tests/integration/changes.rs` has real ones.

mod solvers;

use super::*;
use crate::defects::cause::operators::has_named;
use crate::defects::cause::{Diagnosis, Robustness};
use crate::defects::explain::Component;
use crate::defects::growth::{Growing, Law, Series};
use crate::defects::oracle::judge::Source;
use crate::defects::oracle::verification::Trust;
use crate::defects::store::event::{Dismissal, Fact};
use crate::defects::store::examine::Finding;
use crate::defects::store::tests::{AT, NUMBER, script};
use crate::defects::store::{Entry, Found, Reduced, Stored};
use msf_solvers::solver::answer::Answer;
use solvers::{Releases, Rule};

fn candidate(atom: &str) -> Entry {
    Entry::of(Found { script: Stored(script(atom)), ..Found::default() })
}

fn as_users(mut analysis: Analysis<'_>) -> Analysis<'_> {
    analysis.thresholds.source = Source::User;
    analysis
}

fn slow_if(is_slow: bool) -> Answer {
    if is_slow { Answer::Timeout } else { Answer::Sat }
}

fn attribute(atom: &str, rule: Rule) -> Fact {
    Releases::new(rule).analyse(|it| it.attribute(&candidate(atom))).fact
}

fn diagnose(rule: Rule) -> Diagnosis {
    match attribute(AT, rule) {
        Fact::Diagnosed(signature) => signature.diagnosis.expect("a diagnosis"),
        other => panic!("{other:?}"),
    }
}

fn cure(rule: Rule) -> Option<String> {
    diagnose(rule).cure.map(|it| it.argument)
}

#[test]
fn a_diagnosis_names_the_last_release_that_answers_and_the_component() {
    let early = diagnose(|it| slow_if(it.release >= 2));
    assert_eq!([early.last_good, early.first_bad], ["1.0", "2.0"]);
    assert_eq!(early.first_bad_build.as_deref(), Some("2.0"));
    assert_eq!(early.component, Some(Component::Strings));
    assert_eq!(early.robustness, Robustness::Stable);

    let twice = diagnose(|it| match it.release {
        2 | 4 => Answer::Unknown("(incomplete (theory array))".into()),
        _ => Answer::Sat,
    });
    assert_eq!([twice.last_good, twice.first_bad], ["3.0", "4.0"]);
    assert_eq!(twice.first_bad_build.as_deref(), Some("tonight"));
    assert_eq!(twice.component, Some(Component::Arrays));
}

#[test]
fn a_release_with_the_opposite_answer_is_not_the_last_good_one() {
    let diagnosis = diagnose(|it| match it.release {
        3 => Answer::Unsat,
        release => slow_if(release == 4),
    });
    assert_eq!([diagnosis.last_good, diagnosis.first_bad], ["2.0", "4.0"]);
}

#[test]
fn a_cure_is_found_among_many_switches_but_a_changed_default_comes_first() {
    assert_eq!(cure(|it| slow_if(it.release == 4 && !it.has("27"))).as_deref(), Some("27"));

    let both = cure(|it| slow_if(it.release == 4 && !it.has("3") && !it.has("old")));
    assert_eq!(both.as_deref(), Some("old"));

    let beside_refused = cure(|it| {
        if it.has("5") {
            Answer::Rejected(String::new())
        } else {
            slow_if(it.release == 4 && !it.has("27"))
        }
    });
    assert_eq!(beside_refused.as_deref(), Some("27"));
}

#[test]
fn an_option_is_no_cure_if_it_changes_the_answer_or_acts_like_a_seed() {
    assert_eq!(
        cure(|it| if it.has("old") { Answer::Unsat } else { slow_if(it.release == 4) }),
        None
    );
    assert_eq!(cure(|it| slow_if(it.release == 4 && it.has("old") == (it.seed % 2 == 1))), None);
}

#[test]
fn luck_dismisses_the_script_of_a_search_but_not_that_of_a_user() {
    let unlucky_target: Rule = |it| slow_if(it.release == 4 && it.seed == 0);
    let lucky_reference: Rule = |it| slow_if(it.release == 4 || it.seed != 0);

    for rule in [unlucky_target, lucky_reference] {
        std::assert_matches!(attribute(AT, rule), Fact::Dismissed(Dismissal::Luck));

        let of_user = Releases::new(rule).analyse(|it| as_users(it).attribute(&candidate(AT)));
        std::assert_matches!(of_user.fact, Fact::Diagnosed(_));
    }
}

#[test]
fn a_script_that_the_reference_answers_wrongly_is_dismissed() {
    let unsatisfiable = "(= (lambda ((i Int)) 0) (store (lambda ((i Int)) i) 0 0))";
    let fact = attribute(unsatisfiable, |it| slow_if(it.release == 4));
    std::assert_matches!(fact, Fact::Dismissed(Dismissal::WrongReference), "{fact:?}");
}

#[test]
fn a_growth_defect_gets_its_diagnosis_if_the_target_answers_just_within_its_limit() {
    let series = Series { law: Law::Steep, points: Vec::new() };
    let growing = Growing { series: Some(series), ..Growing::default() };
    let solvers = Releases::new(|it| slow_if(it.release >= 3)).answer_after(0.9);

    let explained = solvers
        .analyse(|it| it.explain_growth(&growing, &Signature::default(), &[], Trust::Verified));
    assert_eq!(explained.diagnosis.expect("a diagnosis").first_bad, "3.0");
}

#[test]
fn narrowing_keeps_one_cause_and_gives_the_other_as_a_part() {
    let solvers = Releases::new(|it| {
        slow_if(it.release == 4 && (it.text.contains("str.at") || it.text.contains("str.from_int")))
    });
    let both = candidate(&format!("{AT})(assert (> n 0))(assert {NUMBER}"));

    let Finding { fact, parts } = solvers.analyse(|it| it.narrow(&both));
    let Fact::Narrowed(form) = fact else { panic!("{fact:?}") };
    assert!(form.signature.expect("a signature").operators.iter().eq(["str.from_int"]));
    assert!(parts.iter().flat_map(|it| Signature::of(it).operators).eq(["str.at"]));
}

#[test]
fn a_reduced_script_of_a_search_has_its_own_diagnosis() {
    let solvers = Releases::new(|it| {
        let since = if it.text.contains("bvmul") { 2 } else { 4 };
        slow_if(it.release >= since && it.text.contains("str.at"))
    });
    let found = candidate(&format!("(or (= (bvmul v v) v) {AT})"));

    let fact = solvers.analyse(|it| it.reduce(&found)).map(|it| it.fact);
    let Some(Fact::Reduced(reduced)) = fact else { panic!("{fact:?}") };
    assert!(!reduced.unfinished && !reduced.ended_early);
    let diagnosis = reduced.form.signature.and_then(|it| it.diagnosis).expect("a diagnosis");
    assert_eq!(diagnosis.first_bad, "4.0");
}

#[test]
fn a_users_query_keeps_its_release_and_its_cure_and_another_defect_becomes_a_part() {
    let by_release: Rule = |it| {
        let since = if it.text.contains("bvmul") { 2 } else { 4 };
        slow_if(it.release >= since && it.text.contains("str.at"))
    };
    let by_cure: Rule = |it| {
        let is_cured = it.has("old") && it.text.contains("bvmul");
        slow_if(it.release == 4 && it.text.contains("str.at") && !is_cured)
    };

    for rule in [by_release, by_cure] {
        let solvers = Releases::new(rule);
        let mut entry = candidate(&format!("(or (= (bvmul v v) v) {AT}))(assert (> n 0)"));
        entry.apply(solvers.analyse(|it| as_users(it).attribute(&entry)).fact);
        let of_query = entry.diagnosis().cloned().expect("a diagnosis");

        entry.apply(solvers.analyse(|it| as_users(it).narrow(&entry)).fact);
        let reduced = solvers.analyse(|it| as_users(it).reduce(&entry)).expect("a reduction");
        entry.apply(reduced.fact);

        assert!(
            entry.script().print().contains("bvmul") && entry.script().assertions().count() == 1
        );
        assert_eq!(entry.diagnosis(), Some(&of_query));
        std::assert_matches!(&reduced.parts[..], [other] if !other.print().contains("bvmul"));
    }
}

#[test]
fn a_cure_of_the_reduced_script_alone_is_none_of_a_users_query() {
    let solvers = Releases::new(|it| {
        if it.has("wrong") { Answer::Unsat } else { slow_if(it.release == 4 && !it.has("both")) }
    });
    let check = |analysis: Analysis<'_>| {
        let cures = ["example", "wrong", "both"].map(str::to_owned);
        analysis.check_cures_on_query(&candidate(AT), cures.into())
    };

    assert_eq!(solvers.analyse(|it| check(as_users(it))), ["both"]);
    assert_eq!(solvers.analyse(check), ["example", "wrong", "both"]);
}

#[test]
fn a_large_query_is_named_after_its_operators_only_once_it_is_reduced() {
    let solvers = Releases::new(|it| slow_if(it.release == 4 && it.text.contains("str.at")));
    let axioms = format!(")(assert {NUMBER}").repeat(400);
    let mut entry = candidate(&format!("{AT}{axioms}"));
    let name = |entry: &Entry| entry.signature().expect("a signature").to_string();

    entry.apply(solvers.analyse(|it| as_users(it).attribute(&entry)).fact);
    entry.apply(solvers.analyse(|it| as_users(it).narrow(&entry)).fact);
    assert_eq!(name(&entry), "strings, not fully reduced");

    entry.apply(solvers.analyse(|it| as_users(it).reduce(&entry)).expect("a reduction").fact);
    assert_eq!(name(&entry), "`str.at`");
}

#[test]
fn a_reduced_script_contains_the_rewrite_that_it_is_named_after() {
    let mut solvers = Releases::new(|it| {
        slow_if(it.release == 4 && (it.text.contains("str.at") || it.text.contains("str.substr")))
    });
    solvers.simplified = |term| match term {
        "(str.at a n)" | "(str.substr a n 1)" => ["(str.substr a n 1)", "a"],
        _ => [term, term],
    };

    let (form, _) = solvers.analyse(|it| it.describe_reduced(&script(AT), &[]));
    assert!(form.signature.expect("a signature").rewrites.operators.iter().eq(["str.substr"]));
    assert!(has_named(&form.script.0, "str.substr"));
}

#[test]
fn a_script_on_which_the_target_gives_up_late_is_not_lost() {
    let solvers = Releases::new(|it| {
        if it.release == 4 && it.text.contains("str.at") {
            Answer::Unknown(String::new())
        } else {
            Answer::Sat
        }
    });

    let fact = solvers
        .analyse(|it| Analysis { symptom: Symptom::GivesUp, ..it }.reduce(&candidate(AT)))
        .map(|it| it.fact);
    std::assert_matches!(fact, Some(Fact::Reduced(_)), "{fact:?}");
}

#[test]
fn solvers_that_disagree_on_a_value_lack_no_rewrite() {
    let mut solvers = Releases::new(|_| Answer::Sat);
    solvers.simplified = |term| match term {
        "(< 1 2)" => ["true", "false"],
        "(str.at a n)" => [term, "a"],
        _ => [term, term],
    };

    let both = script(&format!("(and (< 1 2) {AT})"));
    assert!(solvers.analyse(|it| it.differing_operators(&both)).iter().eq(["str.at"]));
}

#[test]
fn a_script_is_reduced_whole_if_narrowing_has_dropped_an_option_that_it_needs() {
    let solvers = Releases::new(|it| match it.release {
        4 if it.text.contains(":relevancy") => Answer::Timeout,
        4 => Answer::Unknown(String::new()),
        _ => Answer::Sat,
    });
    let mut entry = candidate("true)(set-option :relevancy 0");
    entry.apply(solvers.analyse(|it| it.narrow(&entry)).fact);
    assert!(entry.signature().expect("a signature").needs.is_empty());

    let fact = solvers.analyse(|it| it.reduce(&entry)).map(|it| it.fact);
    std::assert_matches!(fact, Some(Fact::Reduced(_)), "{fact:?}");
}

#[test]
fn a_reduced_script_of_an_older_store_stays_grouped_by_its_operators() {
    let solvers = Releases::new(|it| slow_if(it.release == 4 && it.text.contains("str.at")));
    let mut entry = candidate(AT);
    entry.apply(Fact::Reduced(Box::new(Reduced::imported(script(AT)))));

    entry.apply(solvers.analyse(|it| it.reduce(&entry)).expect("a reduction").fact);
    assert_eq!(entry.diagnosis(), None);
}

#[test]
fn a_users_unsat_stays_unsat() {
    let solvers = Releases::new(|it| match it.release {
        4 if it.text.contains("str.at") => Answer::Timeout,
        _ if it.text.contains("str.from_int") => Answer::Unsat,
        _ => Answer::Sat,
    });
    let mut entry = candidate(&format!("{AT})(assert (> n 0))(assert {NUMBER}"));

    entry.apply(solvers.analyse(|it| as_users(it).narrow(&entry)).fact);
    entry.apply(solvers.analyse(|it| as_users(it).reduce(&entry)).expect("a reduction").fact);
    assert!(entry.tokens < entry.found.script.0.tokens());
    assert!(has_named(entry.script(), "str.from_int"));
}
