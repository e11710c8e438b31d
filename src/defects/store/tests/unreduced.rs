//! Causes that wait for their first reduction: their order, their cost and their rows in the list.

use super::super::steps::{Occasion, Uncertainty};
use super::diagnoses::{signature, strings_since};
use super::examiner::out_of_time;
use super::probable_causes::{PIVOT, SPLIT, add_change, find, next};
use super::*;
use crate::defects::reduce::property::Spent;
use crate::defects::reports::Doubt;
use crate::defects::reports::expenses::{Expense, Purpose};
use crate::defects::store::ProbableMembers;

/// Adds a candidate that fails since this release.
fn diagnose(store: &mut Store, atom: &str, release: &str, doubt: Option<Doubt>) -> usize {
    let id = find(store, atom, SPLIT);
    let diagnosed = Signature { doubt, ..signature(atom, strings_since(release)) };
    store.note(id, Fact::Diagnosed(Box::new(diagnosed)));
    store.group();
    id
}

pub(super) fn plan_search(store: &Store, seconds: f64) -> Plan {
    let searched = Searched {
        hunts: false,
        seconds,
        learns: true,
        confirms: true,
        reports: true,
        generation: Some(9),
    };
    Plan::of_search(store, searched)
}

fn next_reductions(store: &Store) -> [Option<usize>; 2] {
    [Occasion::New, Occasion::RankedLast].map(|it| next(store, Step::Reduce(it)))
}

#[test]
fn the_list_has_a_row_for_each_and_those_with_a_doubt_come_last() {
    let mut store = of(&[]);
    diagnose(&mut store, NUMBER, "3", Some(Doubt::Unverified));
    diagnose(&mut store, AT, "2", Some(Doubt::Luck));
    diagnose(&mut store, BOTH, "2", None);
    find(&mut store, BOTH, SPLIT);

    insta::assert_snapshot!(List::of(&store, None).markdown(), @r"
    # No distinct defect in 4 scripts


    Not listed above:

    - 3 with a cause that is not reduced yet: see the end of `triage.md`
    - 1 not examined, but like a script that is in no listed defect

    <details><summary>2 possible causes not reduced yet</summary>

    Only short runs have shown them. `triage RUN --out RUN/triage` reduces and confirms those of a run.

    | possible cause | likely ranked last, because | scripts | probable | example |
    | --- | --- | ---: | ---: | --- |
    | the string solver (1 → 2): `str.at` and `str.from_int` | - | 2 | 1 | candidates/003/instance.smt2 |
    | the string solver (1 → 3): `str.from_int` | nobody has verified the reference's answer | 1 | 0 | candidates/001/instance.smt2 |

    </details>
    ");

    add_change(&mut store, AT, SPLIT, "2");
    let left = List::of(&store, None).unreduced;
    assert_eq!(left.iter().flat_map(|it| &it.members).collect::<Vec<_>>(), ["001"]);
}

#[test]
fn a_script_that_would_be_ranked_last_takes_no_job_of_the_search() {
    let mut store = of(&[]);
    let is_urgent =
        |store: &Store| store.is_pending(&out_of_time(), &plan_search(store, 100.0).only_urgent());

    let ranked_last = diagnose(&mut store, AT, "2", Some(Doubt::Unverified));
    assert_eq!(next_reductions(&store), [None, Some(ranked_last)]);
    assert!(!is_urgent(&store));

    diagnose(&mut store, NUMBER, "3", None);
    assert!(is_urgent(&store));
}

#[test]
fn a_probe_waits_only_when_another_defect_fails_the_night() {
    let mut store = of(&[]);
    let probe = diagnose(&mut store, AT, "2", None);
    store.entries[probe].found.origin = Origin::Probe;
    assert_eq!(next_reductions(&store), [Some(probe), None]);

    add_change(&mut store, NUMBER, PIVOT, "3");
    assert_eq!(next_reductions(&store), [None, Some(probe)]);
}

#[test]
fn beside_a_sure_defect_those_ranked_last_get_a_share_of_a_search_and_nothing_of_a_merge() {
    let mut store = of(&[]);
    let spent = Spent { solver_seconds: 30.0, ..Spent::default() };
    store.append(Event::Spent(Expense { purpose: Purpose::Reductions, spent }));
    let allowed = |store: &Store| {
        let triage = Plan::of_triage(store, &out_of_time(), None, Goal::Reports);
        let merge = triage.clone().for_inputs(ProbableMembers::Counted, store);
        [plan_search(store, 190.0), plan_search(store, 210.0), merge, triage]
            .map(|plan| plan.reduces_ranked_last())
    };
    assert_eq!(allowed(&store), [true; 4]);

    add_change(&mut store, NUMBER, PIVOT, "3");
    assert_eq!(allowed(&store), [false, true, false, true]);

    store.append(Event::SpentOnTemplate(Expense { purpose: Purpose::Reductions, spent }));
    assert_eq!(allowed(&store), [false, true, false, true], "templates have their own share");
    assert_eq!([store.template_seconds(), store.seconds()], [30.0, 60.0]);
}

#[test]
fn a_frequent_one_is_avoided_and_its_members_are_checked_last() {
    let mut store = of(&[]);
    for _ in 0..8 {
        diagnose(&mut store, AT, "2", Some(Doubt::Experimental));
    }
    let probable = find(&mut store, AT, SPLIT);

    let checked = [Uncertainty::High, Uncertainty::Low].map(|it| next(&store, Step::Check(it)));
    assert_eq!(checked, [None, Some(probable)]);
    assert!(Avoided::default().with_costly(&store, 100.0).covers(&script(AT)));
    assert_eq!(store.first_script_ids().count(), 0, "a folded cause earns its source no time");
}

#[test]
fn a_merge_continues_the_paused_reduction_of_a_users_script_but_not_of_a_runs() {
    let mut store = of(&[]);
    let continues = |store: &Store, treatment| {
        let plan = Plan::of_triage(store, &out_of_time(), None, Goal::Reports);
        let mut plan = plan.for_inputs(treatment, store);
        plan.steps.retain(|&it| it == Step::Reduce(Occasion::Unfinished));
        store.is_pending(&out_of_time(), &plan)
    };

    let id = find(&mut store, AT, SPLIT);
    let paused = Reduced { unfinished: true, ..Reduced::imported(script(AT)) };
    store.note(id, Fact::Reduced(Box::new(paused)));
    store.group();
    assert_eq!(
        [ProbableMembers::Checked, ProbableMembers::Counted].map(|it| continues(&store, it)),
        [true, false]
    );

    add_reduced_with(&mut store, NUMBER, |it| it.unfinished = true);
    assert!(continues(&store, ProbableMembers::Counted));
}

#[test]
fn a_second_merge_takes_over_what_a_run_has_reduced_since() {
    let mut run = of(&[]);
    let id = diagnose(&mut run, AT, "2", Some(Doubt::Unverified));
    let mut merge = run.clone();
    reduce_to(&mut run, id, AT);
    confirm(&mut run, id);

    import::adopt(&mut merge, vec![run], &[]);
    merge.group();
    assert_eq!((merge.defects().count(), merge.entries.len()), (1, 1));
}
