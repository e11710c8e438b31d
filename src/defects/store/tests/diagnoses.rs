//! Grouping and ranking between two releases.

use super::super::event::{Explained, Tried};
use super::super::examine::start_threads;
use super::super::steps::{Occasion, Step};
use super::examiner::out_of_time;
use super::unreduced::plan_search;
use super::*;
use crate::defects::cause::{Diagnosis, Robustness};
use crate::defects::explain::Component;
use crate::defects::oracle::performance::Verdict;
use crate::defects::oracle::support::Support;
use crate::defects::oracle::verification::{Trust, Verification};
use crate::defects::reports::issue::tests::confirmed;
use crate::defects::reports::{DefectReport, Doubt};
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::settings::{OptionChange, OptionChangeKind};

pub(super) fn strings_since(release: &str) -> Diagnosis {
    Diagnosis {
        last_good: "1".into(),
        first_bad: release.into(),
        first_bad_build: Some(release.into()),
        component: Some(Component::Strings),
        place: None,
        cure: None,
        robustness: Robustness::Stable,
        answer: Trust::Verified,
    }
}

pub(super) fn signature(atom: &str, diagnosis: Diagnosis) -> Signature {
    Signature {
        pairing: Pairing::Releases,
        diagnosis: Some(diagnosis),
        ..Signature::of(&script(atom))
    }
}

fn add_reduced(store: &mut Store, atom: &str, diagnosis: Diagnosis) -> usize {
    add_reduced_with(store, atom, |it| it.form.signature = Some(signature(atom, diagnosis)))
}

fn add_unreduced(store: &mut Store, atom: &str, diagnosis: Diagnosis) -> usize {
    let id =
        store.add(Found { name: atom.into(), script: Stored(script(atom)), ..Found::default() });
    store.note(id, Fact::Diagnosed(Box::new(signature(atom, diagnosis))));
    store.group();
    id
}

/// Confirms a reduced script whose answer this solver verifies. The target fails on so many of ten
/// seeds.
fn judge(store: &mut Store, id: usize, verifier: &str, target_fails: u32) {
    let mut confirmed = confirmed("z3@5.4.1");
    confirmed.verification = match verifier {
        "nobody" => Verification::Unverified,
        by => Verification::Agreed { by: by.into() },
    };

    let judgement = Judgement {
        script: Stored(store.entries[id].script().clone()),
        verdict: Some(Verdict::Confirmed(Box::new(confirmed))),
        report: Evidence::default(),
        comparison: Some(comparison(target_fails)),
    };
    store.note(id, Fact::Judged(Box::new(judgement)));
    store.group();
}

/// A night that knows one defect of the string solver, which this solver has verified.
fn second_night(verifier: &str) -> Store {
    let mut first = of(&[]);
    add_reduced(&mut first, AT, strings_since("2"));
    judge(&mut first, 0, verifier, 10);

    let mut second = of(&[]);
    know(&mut second, &first, "first", Scope::StillJudged);
    second
}

#[test]
fn a_cure_joins_first_and_then_release_and_component_whatever_the_operators() {
    let cure =
        Some(OptionChange { argument: "old".into(), kind: OptionChangeKind::ChangedDefault });
    let arrays = Some(Component::Arrays);
    let mut store = of(&[]);
    for (atom, diagnosis) in [
        (AT, strings_since("2")),
        (NUMBER, strings_since("2")),
        (BOTH, strings_since("3")),
        ("(= (str.at a n) a)", Diagnosis { component: arrays.clone(), ..strings_since("2") }),
        (ATOMS[5], Diagnosis { cure: cure.clone(), ..strings_since("2") }),
        (PRODUCT, Diagnosis { cure, component: arrays, ..strings_since("3") }),
    ] {
        add_reduced(&mut store, atom, diagnosis);
    }

    assert_eq!(groups(&store), [vec![0, 1], vec![2], vec![3], vec![4, 5]]);
}

#[test]
fn a_defect_that_is_related_to_a_higher_one_follows_the_unrelated_ones() {
    let cure =
        Some(OptionChange { argument: "old".into(), kind: OptionChangeKind::ChangedDefault });
    let within = |component| Diagnosis { component: Some(component), ..strings_since("2") };

    let mut store = of(&[]);
    for (atom, diagnosis, cures) in [
        (AT, strings_since("2"), &["narrow", "sat.smt=true"][..]),
        (NUMBER, within(Component::Arrays), &["narrow"]),
        (BOTH, Diagnosis { cure, ..strings_since("2") }, &["old"]),
        // Another release outweighs a shared cure, and another core says nothing.
        (ATOMS[6], strings_since("3"), &["narrow"]),
        (ATOMS[5], within(Component::Quantifiers), &["sat.smt=true"]),
    ] {
        let id = add_reduced(&mut store, atom, diagnosis);
        judge(&mut store, id, "cvc5", 10);

        let cures = cures.iter().map(|&it| it.to_owned()).collect();
        store.note(id, Fact::Explained(Box::new(Explained { cures, ..Explained::default() })));
    }
    // The most scripts put the first defect at the top.
    add_unreduced(&mut store, AT, strings_since("2"));

    let list = List::of(&store, None);
    let related = list.defects.iter().map(|it| it.cause.related.as_ref().map(|it| it.defect));
    assert!(related.eq([None, None, None, Some(1), Some(1)]), "{}", list.markdown());
    assert_eq!(list.markdown().matches("; related to 001 |").count(), 2);

    let reports: String = list.defects.iter().map(DefectReport::markdown).collect();
    assert!(reports.contains("defect 001: the target answers both with `narrow`."), "{reports}");
    assert!(reports.contains("defect 001: both fail in the string solver (1 → 2)."), "{reports}");
}

#[test]
fn a_defect_shows_the_simplest_script_of_up_to_five_symptoms() {
    let stuck_in = |place: &str| Diagnosis { place: Some(place.into()), ..strings_since("2") };
    let mut store = of(&[]);
    add_reduced(&mut store, AT, stuck_in("a"));
    for (atom, place) in [
        (BOTH, "b"),
        (NUMBER, "b"),
        (NUMBER, "a"),
        (BOTH, "c"),
        (BOTH, "d"),
        (BOTH, "e"),
        (BOTH, "f"),
    ] {
        add_unreduced(&mut store, atom, stuck_in(place));
    }

    let defect = &List::of(&store, None).defects[0];
    assert_eq!(defect.members.len(), 8);
    assert!(defect.examples.iter().map(|it| &it.name).eq([NUMBER, BOTH, BOTH, BOTH]));
    assert_eq!(defect.examples[0].symptom, "the target is stuck in `b`");
}

#[test]
fn a_known_defect_covers_its_component_only_if_its_build_fails_too() {
    for (result, is_new) in [
        (Tried::Fails, [false, false]),
        (Tried::Missing, [false, true]),
        (Tried::Passes, [true, true]),
    ] {
        let has_new_cause = ["(distinct (str.at a n) a)", NUMBER].map(|atom| {
            let mut store = second_night("cvc5");
            let id = add_reduced(&mut store, atom, strings_since("2"));
            store.note(id, Fact::TriedOn { build: "first".into(), result });
            store.group();
            store.causes().count() == 1
        });
        assert_eq!(has_new_cause, is_new, "{result:?}");
    }
}

#[test]
fn a_large_query_that_merely_has_a_known_operator_is_a_new_cause() {
    let mut store = second_night("cvc5");
    let rough = Signature { is_rough: true, ..signature(BOTH, strings_since("3")) };

    add_reduced_with(&mut store, BOTH, |it| it.form.signature = Some(rough));
    assert_eq!(store.causes().count(), 1);
}

#[test]
fn a_known_defect_that_is_ranked_last_or_fixed_hides_no_regression() {
    let mut ranked_last = second_night("nobody");
    add_reduced(&mut ranked_last, BOTH, strings_since("2"));
    assert_eq!(ranked_last.causes().count(), 1);

    let mut fixed = second_night("cvc5");
    add_unreduced(&mut fixed, BOTH, strings_since("2"));
    assert_eq!(import::unreduced_beside(&fixed, &[&script(AT)]), [script(BOTH)]);
    fixed.note(0, Fact::Dismissed(Dismissal::Answered));
    add_reduced(&mut fixed, BOTH, strings_since("2"));
    assert_eq!(groups(&fixed), [[1, 2]]);
}

#[test]
fn doubtful_defects_are_counted_after_the_others_and_claim_nothing() {
    let mut store = of(&[]);
    let experimental =
        Signature { support: Support::Experimental, ..signature(AT, strings_since("2")) };
    add_reduced_with(&mut store, AT, |it| it.form.signature = Some(experimental));
    add_reduced(&mut store, NUMBER, strings_since("3"));
    add_reduced(&mut store, ATOMS[5], strings_since("4"));
    let mut probe = signature(BOTH, strings_since("5"));
    probe.rewrites.operators.insert("str.at".into());
    add_reduced_with(&mut store, BOTH, |it| it.form.signature = Some(probe));
    store.entries[3].found.origin = Origin::Probe;
    add_reduced(&mut store, "(str.prefixof a a)", strings_since("6"));
    for (id, verifier, fails) in
        [(0, "cvc5", 10), (1, "cvc5", 1), (2, "nobody", 10), (3, "cvc5", 10), (4, "cvc5", 10)]
    {
        judge(&mut store, id, verifier, fails);
    }

    let list = List::of(&store, None);
    insta::assert_snapshot!(list.brief(), @r"
    # 5 distinct defects in 5 scripts: 5 confirmed, 4 of them ranked last

    | defect | cause | stuck in | fails on | class | scripts |
    | ---: | --- | --- | --- | --- | ---: |
    | 005 | the string solver (1 → 6): `str.prefixof` | - | `(assert (str.prefixof a a))` | no answer | 1 |

    - 1 defect ranked last, because the lost rewrite is slow only in a costly context that the fuzzer built: 004
    - 1 defect ranked last, because nobody has verified the reference's answer: 003
    - 1 defect ranked last, because the difference may be luck: 002
    - 1 defect ranked last, because the script uses an experimental or unsupported feature: 001
    ");
    assert!(list.markdown().contains("| [003]("));
    assert_eq!(list.combined_issue().concat().matches("\n## ").count(), 1);

    let unverified = &list.defects[2];
    assert_eq!(unverified.cause.doubt, Some(Doubt::Unverified));
    let issue = list.issue(unverified).expect("an issue");
    assert!(!issue.contains("Expected") && !issue.contains("regression"), "{issue}");
}

#[test]
fn a_search_reduces_no_further_script_of_a_cause_while_a_new_one_waits() {
    let reduces_further = |store: &Store| {
        let steps = plan_search(store, 1e3).steps;
        [Occasion::Doubtful, Occasion::Example, Occasion::Spare]
            .map(|occasion| steps.contains(&Step::Reduce(occasion)))
    };

    let mut store = of(&[]);
    add_reduced(&mut store, AT, strings_since("2"));
    add_unreduced(&mut store, NUMBER, strings_since("2"));
    assert_eq!(reduces_further(&store), [true; 3]);

    store.add(Found { script: Stored(script(BOTH)), ..Found::default() });
    assert_eq!(reduces_further(&store), [false; 3]);
}

#[test]
fn a_script_that_gives_up_hides_no_timeout_of_its_cause() {
    let better = |symptom| {
        let reported = Signature { symptom, ..signature(AT, strings_since("2")) };
        let mut store = of(&[]);
        add_reduced_with(&mut store, AT, |it| it.form.signature = Some(reported));
        add_unreduced(&mut store, BOTH, strings_since("2"));

        let cause = store.causes().next().expect("a cause");
        // The defect itself is reported as a regression, so the next night need not try the script.
        assert!(cause.hidden_regressions(&store.entries).is_empty());
        cause.better_examples(&store.entries)
    };

    assert_eq!([Symptom::GivesUp, Symptom::NoAnswer].map(better), [vec![1], vec![]]);
}

#[test]
fn a_known_defect_is_named_by_its_change() {
    let headline = signature(AT, strings_since("2")).headline();
    assert_eq!(headline, "the string solver (1 → 2): `str.at`");
}

#[test]
fn a_switch_to_another_procedure_joins_nothing() {
    let cure =
        Some(OptionChange { argument: "other".into(), kind: OptionChangeKind::NewSwitchOff });
    let mut store = of(&[]);
    add_reduced(&mut store, AT, Diagnosis { cure: cure.clone(), ..strings_since("2") });
    add_reduced(&mut store, NUMBER, Diagnosis { cure, ..strings_since("3") });

    assert_eq!(groups(&store), [[0], [1]]);
}

#[test]
fn a_good_script_behind_a_lucky_reduced_one_is_left_to_the_next_night() {
    let mut store = of(&[]);
    add_reduced(&mut store, AT, strings_since("2"));
    judge(&mut store, 0, "cvc5", 1);
    add_unreduced(&mut store, NUMBER, strings_since("2"));

    assert_eq!(import::unconfirmed(&store, &import::Standing::default()), [script(NUMBER)]);
}

#[test]
fn a_confirmation_stands_without_its_test_for_luck_if_the_quick_one_was_clear() {
    for (robustness, stands) in [(Robustness::Stable, true), (Robustness::Sensitive, false)] {
        let mut store = of(&[]);
        add_reduced(&mut store, AT, Diagnosis { robustness, ..strings_since("2") });
        let threads = start_threads(1).expect("a thread");

        let interrupt = Interrupt::new();
        let ran =
            Work::new(&threads, &interrupt).run(Step::Confirm, &store.entries[0], &out_of_time());
        assert_eq!(ran.is_ok(), stands);
    }
}
