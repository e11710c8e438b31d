//! The store, the grouping and the views. `tests/integration/causes.rs` has them on real solvers.

use std::fs;
use std::path::Path;

use proptest::prelude::*;

use super::import::Scope;
use super::masking::hidden;
use super::signature::Pairing;
use super::views::List;
use super::*;
use crate::defects::cause::{Culprit, Onset};
use crate::defects::oracle::comparison::Comparison;
use crate::defects::oracle::judge::Symptom;
use crate::defects::reports::{Conditions, Evidence};
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::script::Script;

mod changes;
mod diagnoses;
pub(super) mod examiner;
mod folders;
mod probable_causes;
mod published;
mod rewrites;
mod unreduced;

pub(super) const AT: &str = r#"(= (str.at a n) "x")"#;
pub(super) const NUMBER: &str = "(= (str.from_int n) a)";
const BOTH: &str = "(= (str.at a n) (str.from_int n))";
const PRODUCT: &str = "(= (bvmul v v) v)";
const ATOMS: [&str; 7] =
    [AT, NUMBER, BOTH, PRODUCT, "(bvult (bvurem v v) v)", "(str.< a a)", r#"(str.<= "b" a)"#];

pub(super) fn script(atom: &str) -> Script {
    let text = format!(
        "(declare-const a String)(declare-const n Int)(declare-const v (_ BitVec 64))\
         (assert {atom})(check-sat)"
    );
    Script::read(&text)
}

pub(super) fn empty(folder: &Path) -> Store {
    let conditions = Conditions {
        target: "slow".into(),
        reference: "quick".into(),
        limit_seconds: 1.0,
        confirm_limit_seconds: 4.0,
        known: Vec::new(),
    };
    Store::new(folder, Setting::of(conditions, Dialect::SmtLib26))
}

fn add_reduced_with(store: &mut Store, atom: &str, change: impl FnOnce(&mut Reduced)) -> usize {
    let id = store.add(Found {
        name: atom.into(),
        text: atom.into(),
        script: Stored(script(atom)),
        ..Found::default()
    });
    let mut reduced = Reduced::imported(script(atom));
    change(&mut reduced);
    store.note(id, Fact::Reduced(Box::new(reduced)));
    store.group();
    id
}

fn add_with_signature(store: &mut Store, atom: &str, change: impl FnOnce(&mut Signature)) -> usize {
    add_reduced_with(store, atom, |it| change(it.form.signature.as_mut().expect("one")))
}

/// The judgement of a run that has kept only its report.
fn judgement(script: Script) -> Judgement {
    let report = Evidence::Markdown("# Slow\n".into());
    Judgement { script: Stored(script), comparison: None, verdict: None, report }
}

fn confirm(store: &mut Store, id: usize) {
    let judged = judgement(store.entries[id].script().clone());
    store.note(id, Fact::Judged(Box::new(judged)));
    store.group();
}

fn reduce_to(store: &mut Store, id: usize, atom: &str) {
    store.note(id, Fact::Reduced(Box::new(Reduced::imported(script(atom)))));
}

/// A test for luck in which only the target fails, on so many of ten forms.
fn comparison(target_fails: u32) -> Comparison {
    Comparison { forms: 10, target_fails, significant: target_fails > 4, ..Comparison::default() }
}

fn of(atoms: &[&str]) -> Store {
    let mut store = empty(Path::new(""));
    for atom in atoms {
        let id = add_reduced_with(&mut store, atom, |_| {});
        confirm(&mut store, id);
    }
    store
}

/// Makes the causes of the night `name` known.
fn know(store: &mut Store, earlier: &Store, name: &str, scope: Scope) {
    let standing = import::Standing { build: Some(name.to_owned()), ..Default::default() };
    import::as_known(store, earlier, Path::new(name), scope, &standing);
    store.group();
}

fn groups(store: &Store) -> Vec<Vec<usize>> {
    let mut groups: Vec<Vec<usize>> =
        store.causes().map(|cause| cause.members().map(|(id, _)| id).collect()).collect();
    for group in &mut groups {
        group.sort_unstable();
    }
    groups.sort();
    groups
}

proptest! {
    #[test]
    fn in_any_order_each_reduced_script_has_one_cause_and_a_vague_one_joins_no_two(
        atoms in Just(ATOMS).prop_shuffle(),
    ) {
        let store = of(&atoms);
        prop_assert_eq!((store.defects().count(), groups(&store).concat().len()), (4, ATOMS.len()));
        let numbers: std::collections::BTreeSet<_> =
            store.defects().filter_map(|cause| cause.number).collect();
        prop_assert_eq!(numbers.len(), 4);
    }
}

#[test]
fn without_diagnoses_each_theory_is_listed_before_a_second_defect_of_one() {
    let store = of(&[AT, AT, AT, NUMBER, NUMBER, "(= (mod n 7) n)"]);

    let list = List::of(&store, None);
    let scripts = list.defects.iter().map(|it| it.members.len());
    assert!(scripts.eq([3, 1, 2]), "{}", list.markdown());
}

#[test]
fn a_confirmed_defect_that_is_joined_later_leaves_a_line_that_says_why() {
    let mut store = of(&[AT, NUMBER]);
    let (last_good, first_bad, subject) = ("a".to_owned(), "b".to_owned(), Some(String::new()));
    let culprit = Culprit { last_good, skipped: Vec::new(), first_bad, subject, is_merge: false };
    for id in [0, 1] {
        store.note(id, Fact::Bisected(culprit.clone()));
    }
    store.group();
    let (list, out) = (List::of(&store, None), tempfile::tempdir().expect("a folder"));
    assert!(
        list.markdown().contains("Defect 002 is withdrawn: it has the cause of defect 001."),
        "{list:?}"
    );
    views::write_triage(&store, &list, out.path()).expect("a triage");
    assert_eq!(views::withdrawn_in(out.path()), list.withdrawn);
}

#[test]
fn a_known_limit_keeps_its_number_and_comes_last() {
    insta::assert_snapshot!(List::of(&of(&[PRODUCT, ATOMS[4], BOTH, AT]), None).markdown(), @r#"
    # 2 distinct defects in 4 scripts: 2 confirmed

    | defect | cause | stuck in | fails on | class | scripts |
    | ---: | --- | --- | --- | --- | ---: |
    | [002](clusters/002/report.md) | `str.at` | - | `(assert (= (str.at a n) "x"))` | by the run | 2 |
    | [001](clusters/001/report.md) | wide multiplication or division (known to be hard) | - | `(assert (= (bvmul v v) v))` | by the run | 2 |
    "#);
}

#[test]
fn a_reduced_script_whose_literal_shrinks_is_confirmed_again() {
    let long = AT.replace('x', "xyz");
    let mut store = of(&[&long]);
    for (atom, is_old) in [(&long[..], false), (AT, true)] {
        reduce_to(&mut store, 0, atom);
        assert_eq!(store.entries[0].is_judgement_old, is_old);
    }
}

#[test]
fn a_missing_rewrite_decides_before_the_operators() {
    let mut store = empty(Path::new(""));
    let lacking =
        |name: &'static str| move |it: &mut Signature| it.rewrites.operators.extend([name.into()]);
    add_with_signature(&mut store, NUMBER, lacking("str.from_int"));
    add_reduced_with(&mut store, "(str.< a (str.from_int n))", |_| {});
    // The only missing rewrite explains all that needs its operator.
    assert_eq!(groups(&store), [[0, 1]]);
    add_with_signature(&mut store, BOTH, lacking("str.at"));
    add_with_signature(&mut store, AT, lacking("str.at"));
    assert_eq!(groups(&store), [vec![0], vec![1], vec![2, 3]]);
}

#[test]
fn between_releases_scripts_without_a_diagnosis_must_need_the_same() {
    let mut store = empty(Path::new(""));
    let mut add = |atom, change: &dyn Fn(&mut Signature)| {
        add_reduced_with(&mut store, atom, |it| {
            it.stacks = [("split".into(), 60)].into();
            let signature = it.form.signature.as_mut().expect("one");
            signature.pairing = Pairing::Releases;
            change(signature);
        });
    };
    add(NUMBER, &|it| it.rewrites.operators.extend(["=".into()]));
    add(AT, &|_| {});
    add(BOTH, &|_| {});
    add(ATOMS[5], &|_| {});
    add("(= (str.at a 1) a)", &|it| it.symptom = Symptom::GivesUp);
    add("(= (str.at a n) a)", &|it| {
        it.needs.extend([crate::defects::oracle::needs::Need::Objective]);
    });
    assert_eq!(groups(&store), [vec![0], vec![1, 2], vec![3], vec![4], vec![5]]);
}

#[test]
fn scripts_that_turn_slow_at_different_releases_have_different_causes() {
    let mut store = empty(Path::new(""));
    for (atom, good, bad, earlier) in [
        (AT, "4.9", "4.10", [None, None]),
        ("(distinct (str.at a n) a)", "4.10", "5.0", [Some("4.8"), None]),
        (BOTH, "4.12", "4.13", [None, None]),
        ("(str.prefixof (str.at a n) a)", "4.12", "4.13", [None, Some("4.8")]),
    ] {
        add_with_signature(&mut store, atom, |signature| {
            let [good, bad] = [good, bad].map(|version| version.parse().expect("a version"));
            let [also_good, also_bad] =
                earlier.map(|it| it.iter().map(|it| it.parse().expect("a version")).collect());
            signature.pairing = Pairing::Releases;
            signature.onset = Some(Onset { good, bad, also_good, also_bad });
        });
    }
    assert_eq!(groups(&store), [vec![0], vec![1, 2], vec![3]]);
}

#[test]
fn the_two_parts_of_a_single_script_are_not_joined_by_a_guess() {
    let mut store = empty(Path::new(""));
    add_with_signature(&mut store, NUMBER, |it| {
        it.rewrites.operators.extend(["str.from_int".into()]);
    });
    let part = store.add(Found { part_of: Some(0), ..store.entries[0].found.clone() });
    reduce_to(&mut store, part, BOTH);
    store.group();
    assert_eq!(groups(&store), [[0], [1]]);
}

#[test]
fn reduced_scripts_with_one_shared_operator_are_joined_only_by_their_stacks() {
    for (function, causes) in [("split", 1), ("pivot", 2)] {
        let mut store = empty(Path::new(""));
        add_reduced_with(&mut store, BOTH, |it| it.stacks = [("split".into(), 60)].into());
        add_reduced_with(&mut store, "(str.< a (str.from_int n))", |it| {
            it.stacks = [(function.into(), 50)].into();
        });
        assert_eq!(groups(&store).len(), causes);
    }
}

#[test]
fn known_causes_are_not_reported_and_stay_known_the_next_night() {
    let (mut second, mut third) = (of(&[BOTH, PRODUCT]), of(&[AT, ATOMS[4], ATOMS[5]]));
    know(&mut second, &of(&[AT]), "first", Scope::StillJudged);
    let reason = List::of(&second, None).dropped[0].reason.to_string();
    assert_eq!(reason, "the same defect as the known defect 001 of first");
    know(&mut third, &second, "second", Scope::StillJudged);
    assert_eq!(groups(&third), [[2]]);
}

#[test]
fn an_unconfirmed_cause_is_either_known_or_left_to_confirm() {
    let mut first = of(&[AT]);
    add_reduced_with(&mut first, NUMBER, |_| {});
    assert_eq!(import::unconfirmed(&first, &import::Standing::default()), [script(NUMBER)]);
    for (scope, new) in [(Scope::Unrefuted, 0), (Scope::StillJudged, 1)] {
        let mut second = of(&[AT, NUMBER]);
        know(&mut second, &first, "first", scope);
        assert_eq!(second.defects().count(), new);
    }
    // A run that took it as known has not reported it either.
    let mut second = of(&[]);
    know(&mut second, &first, "first", Scope::Unrefuted);
    assert_eq!(import::unconfirmed(&second, &import::Standing::default()), [script(NUMBER)]);
}

#[test]
fn a_smaller_script_that_is_no_regression_does_not_replace_one_that_is() {
    let judged = |fails| Judgement { comparison: Some(comparison(fails)), ..judgement(script(AT)) };
    let (clear, doubtful) = (judged(7), judged(3));
    let reduced_further = Entry { is_judgement_old: true, ..Entry::default() };
    assert!(judging::stands(&clear, &reduced_further, &doubtful));
    assert!(!judging::stands(&clear, &reduced_further, &clear));
    assert!(!judging::stands(&doubtful, &reduced_further, &doubtful));
    // More runs of the same script count.
    assert!(!judging::stands(&clear, &Entry::default(), &doubtful));
}

#[test]
fn a_store_that_is_cut_behind_its_first_save_opens_and_goes_on_and_damage_names_its_line() {
    let folder = tempfile::tempdir().expect("a folder");
    let (mut store, file) = (empty(folder.path()), folder.path().join("defects.jsonl"));
    let id = add_reduced_with(&mut store, AT, |_| {});
    store.save().expect("writable");
    confirm(&mut store, id);
    store.save().expect("writable");
    let whole = fs::read_to_string(&file).expect("the store");
    let read = || Store::read(folder.path());
    let saved = read().expect("sound").expect("there");
    assert_eq!(List::of(&saved, None).json(), List::of(&store, None).json());
    let first_save = whole.find("\"saved\"\n").expect("a mark") + "\"saved\"\n".len();
    for length in (0..whole.len()).step_by(37) {
        fs::write(&file, &whole.as_bytes()[..length]).expect("writable");
        if length < first_save {
            assert!(read().expect_err("damage").to_string().contains("no record left"));
            continue;
        }

        let mut cut = read().expect("sound").expect("there");
        add_reduced_with(&mut cut, NUMBER, |_| {});
        cut.save().expect("writable");
        assert_eq!(groups(&read().expect("sound").expect("there")), groups(&cut));
    }
    for damaged in [whole.replacen("[0,", "[7,", 1), whole.replacen("{\"fact", "{\"x", 1)] {
        fs::write(&file, damaged).expect("writable");
        assert!(read().expect_err("damage").to_string().contains("line 3"));
    }
}

#[test]
fn a_script_falls_into_the_assertions_that_share_variables_or_else_into_halves() {
    let sizes = |atoms: &[&str]| -> Vec<usize> {
        let pieces = masking::pieces(&script(&atoms.join(")(assert ")));
        pieces.iter().map(|it| it.assertions().count()).collect()
    };
    assert_eq!(sizes(&["(< n 0)", PRODUCT, ATOMS[5], AT]), [1, 3]);
    assert_eq!(sizes(&[AT, NUMBER, BOTH]), [2, 1]);
    assert!(sizes(&[AT]).is_empty());
}

#[test]
fn a_hidden_operator_has_only_fresh_arguments() {
    let text = hidden(&script("(= a (str.from_int 7))"), "str.from_int").expect("a script").print();
    for part in ["(= a (str.from_int var1))", "(or var0 (= var1 7))", "(or (not var0) (= var1 7))"]
    {
        assert!(text.contains(part), "{text}");
    }
}

#[test]
fn hiding_a_membership_leaves_the_literal_bounds_of_a_range() {
    let hidden = hidden(&script(r#"(str.in_re a (re.range "a" "c"))"#), "str.in_re");
    let text = Stored(hidden.expect("a script")).print().expect("text");

    assert!(text.contains(r#"(str.in_re var1 (re.range "a" "c"))"#), "{text}");
    assert!(!text.contains("var2"), "{text}");
}

#[test]
fn a_script_that_cannot_be_stored_is_dismissed_and_keeps_its_text() {
    let text = "(declare-const str.to_int String)(assert (= 1 (str.to.int str.to_int)))";
    let script = Stored(Script::read_as(text, Dialect::SmtLib25));
    let folder = tempfile::tempdir().expect("a folder");
    let mut store = empty(folder.path());
    store.add(Found { text: text.into(), script, ..Found::default() });
    store.save().expect("writable");

    let store = Store::read(folder.path()).expect("sound").expect("there");
    let reason = List::of(&store, None).dropped[0].reason.to_string();
    assert!(reason.starts_with("the script declares str.to_int"), "{reason}");
    assert_eq!(store.entries[0].found.text, text);
}

#[test]
fn the_name_of_a_known_script_tells_its_origin_only_in_an_old_store() {
    let origin = |key: &str| {
        let line = format!(
            r#"{{"found":{{"name":"candidate 7","path":"","text":"","script":"",
            "individual":[1,""],"part_of":null,"confirmed_by_run":false,{key}}}}}"#
        );
        let Ok(Event::Found(found)) = serde_json::from_str(&line) else { panic!("{line}") };
        found.origin
    };

    assert_eq!(origin(r#""is_known":true"#), Origin::KnownCandidate);
    assert_eq!(origin(r#""is_known":false"#), Origin::Input);
    assert_eq!(origin(r#""origin":"known-script""#), Origin::KnownScript);
}
