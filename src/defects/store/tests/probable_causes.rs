//! Probable causes, the order of examination, avoidance and merging.

use super::super::pending::Pending;
use super::super::probable_causes::choose_varied;
use super::super::reuse::Inputs;
use super::super::steps::{Occasion, Uncertainty};
use super::diagnoses::{signature, strings_since};
use super::examiner::out_of_time;
use super::folders::candidate;
use super::*;
use crate::defects::explain::Frames;
use crate::defects::explain::stacks::Stacks;
use crate::defects::store::ProbableMembers;
use msf_solvers::solver::answer::Answer;

pub(super) const SPLIT: &str = "smt::theory_seq::split";
const DERIVE: &str = "smt::theory_seq::derive";
pub(super) const PIVOT: &str = "smt::theory_lra::pivot";
const ORDER: &str = "(str.< a a)";

fn sample(stack: [&str; 2]) -> Stacks {
    let mut stacks = Stacks::default();
    (0..50).for_each(|_| stacks.add(&stack.map(str::to_owned)));
    stacks
}

fn stuck_in(function: &str) -> Place {
    Place::of(&Answer::Timeout, Some(&Frames::Named(sample(["main", function]))), 0)
}

/// Adds a search's candidate, on which each solver has taken a second.
pub(super) fn find(store: &mut Store, atom: &str, function: &str) -> usize {
    let candidate = Candidate {
        text: format!("{atom} {}", store.entries.len()),
        place: Some(stuck_in(function)),
        ..candidate(store.entries.len() as u32, atom)
    };

    let id = store.add_candidate(candidate).expect("a new individual");
    store.group();
    id
}

/// Adds a confirmed defect that needs the operators of its script.
fn add_defect(store: &mut Store, atom: &str, function: &str) -> usize {
    let id = find(store, atom, function);
    reduce_to(store, id, atom);
    confirm(store, id);
    id
}

/// Adds a confirmed defect of the string solver that begins with this release.
pub(super) fn add_change(store: &mut Store, atom: &str, function: &str, release: &str) -> usize {
    let id = find(store, atom, function);
    let mut reduced = Reduced::imported(script(atom));
    reduced.form.signature = Some(signature(atom, strings_since(release)));
    store.note(id, Fact::Reduced(Box::new(reduced)));
    confirm(store, id);
    id
}

fn dismiss(store: &mut Store, atom: &str, function: &str, why: Dismissal) -> usize {
    let id = find(store, atom, function);
    store.note(id, Fact::Dismissed(why));
    store.group();
    id
}

pub(super) fn next(store: &Store, step: Step) -> Option<usize> {
    let plan = &Plan::of_triage(store, &out_of_time(), None, Goal::Evidence);
    let pending = Pending { store, examiner: &out_of_time(), plan };
    pending.next_for(step).map(|(_, id)| id)
}

#[test]
fn a_candidate_needs_the_component_and_the_operators_of_a_cause() {
    let mut store = of(&[]);
    let defect = add_defect(&mut store, AT, SPLIT);

    let found = [(BOTH, DERIVE), (NUMBER, SPLIT), (AT, PIVOT)].map(|(atom, function)| {
        let id = find(&mut store, atom, function);
        store.entries[id].like()
    });
    assert_eq!(found, [Some(defect), None, None]);
}

#[test]
fn the_cause_of_a_function_wins_over_a_nearer_one_of_a_predicate() {
    let mut store = of(&[]);
    let of_predicate = add_defect(&mut store, ORDER, SPLIT);
    let of_function = add_defect(&mut store, NUMBER, DERIVE);

    let found = [ORDER, "(str.< a (str.from_int n))"].map(|atom| find(&mut store, atom, SPLIT));
    assert_eq!(found.map(|id| store.entries[id].like()), [Some(of_predicate), Some(of_function)]);
}

#[test]
fn a_change_between_releases_covers_its_component_and_the_stacks_choose_among_changes() {
    let mut store = of(&[]);
    let early = find(&mut store, ORDER, DERIVE);
    let first = add_change(&mut store, AT, SPLIT, "2");
    assert_eq!(store.entries[early].like(), Some(first));

    let second = add_change(&mut store, NUMBER, DERIVE, "3");
    assert_eq!(store.entries[early].like(), Some(second));
}

#[test]
fn a_known_change_hides_no_script_with_other_operators() {
    let mut first = of(&[]);
    add_change(&mut first, AT, SPLIT, "2");
    let mut second = of(&[]);
    know(&mut second, &first, "first", Scope::StillJudged);
    let met = add_change(&mut second, AT, SPLIT, "2");

    let found = [BOTH, NUMBER].map(|atom| find(&mut second, atom, SPLIT));
    assert_eq!(found.map(|id| second.entries[id].like()), [Some(met), None]);
}

#[test]
fn it_takes_three_scripts_that_show_no_regression_to_give_another_a_probable_cause() {
    for why in [Dismissal::Answered, Dismissal::Luck] {
        let mut store = of(&[]);
        let waiting = find(&mut store, AT, SPLIT);

        let likes = [AT, BOTH, NUMBER].map(|atom| {
            dismiss(&mut store, atom, SPLIT, why.clone());
            store.entries[waiting].like()
        });
        assert_eq!(likes, [None, None, Some(1)], "{why:?}");
    }
}

#[test]
fn a_users_script_gets_no_probable_cause() {
    let mut store = of(&[AT]);
    let id = store.add(Found { script: Stored(script(BOTH)), ..Found::default() });
    store.group();

    assert_eq!(next(&store, Step::Attribute), Some(id));
    assert_eq!(next(&store, Step::Check(Uncertainty::High)), None);
}

#[test]
fn a_new_component_is_examined_first_and_the_most_unusual_member_is_checked_first() {
    let mut store = of(&[]);
    add_defect(&mut store, AT, SPLIT);
    find(&mut store, "(= (str.at a 1) a)", SPLIT);
    find(&mut store, NUMBER, SPLIT);
    let unusual = find(&mut store, BOTH, DERIVE);
    let elsewhere = find(&mut store, BOTH, PIVOT);

    assert_eq!(next(&store, Step::Attribute), Some(elsewhere));
    assert_eq!(next(&store, Step::Check(Uncertainty::High)), Some(unusual));
}

proptest! {
    #[test]
    fn a_store_that_is_read_again_has_the_same_probable_causes(
        found in prop::collection::vec((0..ATOMS.len(), 0..3_usize, 0..5_u8), 1..40),
    ) {
        let folder = tempfile::tempdir().expect("a folder");
        let mut store = empty(folder.path());
        for (atom, function, fate) in found {
            let atom = ATOMS[atom];
            let function = [SPLIT, DERIVE, PIVOT][function];
            match fate {
                0 => add_defect(&mut store, atom, function),
                1 => dismiss(&mut store, atom, function, Dismissal::Answered),
                _ => find(&mut store, atom, function),
            };
        }
        store.save().expect("writable");

        let probable_causes = |store: &Store| store.entries.iter().map(Entry::like).collect::<Vec<_>>();
        let read = Store::read(folder.path()).expect("sound").expect("there");
        prop_assert_eq!(probable_causes(&read), probable_causes(&store));
    }
}

#[test]
fn a_sample_has_each_kind_of_script_before_a_second_of_one_kind() {
    let mut store = of(&[]);
    let kinds = [(ORDER, SPLIT), (ORDER, SPLIT), (ORDER, SPLIT), (BOTH, SPLIT), (ORDER, DERIVE)];
    let ids = kinds.map(|(atom, function)| find(&mut store, atom, function));

    let mut chosen = choose_varied(&ids, 3, &store.entries);
    chosen.sort_unstable();
    assert_eq!(chosen, [0, 3, 4]);
}

#[test]
fn a_list_counts_probable_members_apart_and_a_defect_keeps_a_sample() {
    let mut store = of(&[]);
    add_defect(&mut store, AT, SPLIT);
    for (atom, function) in [(BOTH, SPLIT), (AT, DERIVE), (NUMBER, SPLIT)] {
        find(&mut store, atom, function);
    }

    let list = List::of(&store, None);
    insta::assert_snapshot!(list.markdown(), @r#"
    # 1 distinct defect in 4 scripts: 1 confirmed

    | defect | cause | stuck in | fails on | class | scripts | probable |
    | ---: | --- | --- | --- | --- | ---: | ---: |
    | [001](clusters/001/report.md) | `str.at` | - | `(assert (= (str.at a n) "x"))` | by the run | 1 | 2 |

    Not listed above:

    - 2 not examined, but probably in a defect
    - 1 more without a result: the budget was used up
    "#);
    assert_eq!(list.dropped[0].reason.to_string(), "not tried: probably defect 001");

    let out = tempfile::tempdir().expect("a folder");
    views::write_triage(&store, &list, out.path()).expect("writable");
    let sample = fs::read_dir(out.path().join("clusters/001/probable")).expect("a sample");
    assert_eq!(sample.count(), 2);
}

#[test]
fn a_cause_is_avoided_only_while_its_scripts_are_costly() {
    let mut store = of(&[]);
    add_defect(&mut store, AT, SPLIT);
    for atom in [BOTH, BOTH, NUMBER] {
        find(&mut store, atom, SPLIT);
    }

    // Three scripts have `str.at`, and have taken 6 s.
    let avoided = |searched| Avoided::default().with_costly(&store, searched);
    assert_eq!([BOTH, NUMBER].map(|atom| avoided(190.0).covers(&script(atom))), [true, false]);
    assert!(!avoided(210.0).covers(&script(BOTH)));

    let without = avoided(190.0).remove_operators(&script(BOTH)).expect("it has the operator");
    assert!(Signature::of(&without).operators.iter().eq(["str.from_int"]));
}

#[test]
fn of_a_change_between_releases_the_costliest_operators_are_avoided_first() {
    let mut store = of(&[]);
    add_change(&mut store, ORDER, SPLIT, "2");
    for atom in [AT, AT, NUMBER, NUMBER, NUMBER] {
        find(&mut store, atom, SPLIT);
    }

    // The three operators have taken 6, 4 and 2 s.
    let avoided = |searched| {
        let avoided = Avoided::default().with_costly(&store, searched);
        [NUMBER, AT, ORDER].map(|atom| avoided.covers(&script(atom)))
    };
    assert_eq!(avoided(100.0), [true, true, false]);
    assert_eq!(avoided(300.0), [true, false, false]);
    assert_eq!(avoided(500.0), [false; 3]);
}

#[test]
fn the_members_of_a_well_examined_cause_are_checked_last() {
    let mut store = of(&[]);
    let waiting = find(&mut store, BOTH, SPLIT);
    add_defect(&mut store, AT, SPLIT);
    let checked = |store: &Store| {
        [Uncertainty::High, Uncertainty::Low].map(|it| next(store, Step::Check(it)))
    };
    assert_eq!(checked(&store), [Some(waiting), None]);

    for _ in 0..7 {
        add_defect(&mut store, AT, SPLIT);
    }
    assert_eq!(checked(&store), [None, Some(waiting)]);
}

#[test]
fn a_merge_keeps_a_few_scripts_of_each_cause_and_all_without_a_probable_cause() {
    let mut run = of(&[]);
    add_defect(&mut run, AT, SPLIT);
    let probable: Vec<usize> = (0..20).map(|_| find(&mut run, BOTH, SPLIT)).collect();
    let unlike_any = find(&mut run, AT, PIVOT);
    let paths: Vec<String> = run.entries.iter().map(|it| it.found.path.clone()).collect();

    let counted = |treatment| {
        let mut inputs = Inputs::new(treatment);
        inputs.add_run(run.clone()).expect("no triage to read");
        assert!(inputs.take_from_run(&paths[unlike_any]).is_some());
        probable.iter().filter(|&&id| inputs.is_counted(&paths[id])).count()
    };
    assert_eq!([ProbableMembers::Checked, ProbableMembers::Counted].map(counted), [0, 17]);
}

#[test]
fn a_run_without_symbols_has_no_component_but_its_stacks_still_count() {
    let stacks = sample(["4a10", "5b20"]);
    let place = Place::of(&Answer::Timeout, Some(&Frames::Stripped(stacks)), 0);

    assert_eq!((&place.component, place.describe()), (&None, None));
    assert!(place.stacks.distance_to(&stuck_in(SPLIT).stacks) > 0.99);
    assert_eq!(
        stuck_in(SPLIT).describe().as_deref(),
        Some("The target was stuck in the string solver, in `smt::theory_seq::split`.")
    );
}

#[test]
fn after_three_reductions_to_another_change_the_scripts_like_them_are_left_to_spare_time() {
    let mut store = of(&[]);
    let diagnosed = || Fact::Diagnosed(Box::new(signature(BOTH, strings_since("3"))));
    let waiting = find(&mut store, BOTH, SPLIT);
    store.note(waiting, diagnosed());

    let reduced_next = [AT, NUMBER, ORDER].map(|atom| {
        let id = add_change(&mut store, atom, SPLIT, "2");
        store.note(id, diagnosed());
        store.group();
        next(&store, Step::Reduce(Occasion::New))
    });
    assert_eq!(reduced_next, [Some(waiting), Some(waiting), None]);
    assert_eq!(next(&store, Step::Reduce(Occasion::Retry)), Some(waiting));
}
